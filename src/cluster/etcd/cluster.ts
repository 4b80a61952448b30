import { execFile } from "node:child_process";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { nodes as allNodes, type NodeId } from "../../protocols/core/index.ts";
import { describeUnexpectedExit, Processes, freePorts } from "../processes.ts";
import {
  type SystemOptions,
  NodeFailed,
  SystemMissing,
  type LinkFault,
  type NumberedCommand,
  type Reply,
  type Target,
} from "../target.ts";
import { MemberLinks } from "./links.ts";
import { EtcdGateway } from "./gateway.ts";

export interface EtcdTarget extends Target {
  /** The client port of each node. */
  readonly clientPorts: readonly number[];
}

/**
 * Starts a cluster of etcd servers on 127.0.0.1, each with a temporary data folder that is deleted when the cluster
 * ends.
 */
export async function startEtcd(options: SystemOptions): Promise<EtcdTarget> {
  const version = await etcdVersion();
  const ports = await freePorts(3 * options.nodes);
  const cluster = new EtcdCluster(options, version, ports);
  return cluster.whenStarted(cluster.startAll());
}

class EtcdCluster extends Processes implements EtcdTarget {
  readonly description: string;
  readonly nodes: number;
  readonly #options: SystemOptions;
  readonly #gateway = new EtcdGateway();
  readonly clientPorts: readonly number[];
  readonly #memberPorts: readonly number[];
  /** The ports at which members reach each other, which are those of the proxies if there are any. */
  readonly #peerPorts: readonly number[];
  readonly #links: MemberLinks | null;
  #leader: NodeId = 0;
  #leaderPoll: NodeJS.Timeout | undefined;

  constructor(options: SystemOptions, version: string, ports: readonly number[]) {
    super();
    const { nodes, reads, nemesis } = options;
    this.#options = options;
    this.nodes = nodes;
    this.description = `etcd ${version}${reads === "serializable" ? " with serializable reads" : ""}`;
    this.clientPorts = ports.slice(0, nodes);
    this.#memberPorts = ports.slice(nodes, 2 * nodes);
    const breaksLinks = nemesis.includes("cut") || nemesis.includes("delay");
    this.#peerPorts = breaksLinks ? ports.slice(2 * nodes) : this.#memberPorts;
    this.#links = breaksLinks ? new MemberLinks(this.#peerPorts, this.#memberPorts) : null;
  }

  /** Resolves when every member knows a leader. */
  async startAll(): Promise<void> {
    await this.#links?.listen();
    await this.restart(allNodes(this.nodes));
    const until = performance.now() + startTimeout;
    while (!(await this.#findLeader())) {
      if (this.isEnding) return;
      if (performance.now() > until)
        throw new NodeFailed("The etcd servers did not elect a leader within a minute.");
      await sleep(100, undefined, { signal: this.#options.signal });
    }
    this.#leaderPoll = setInterval(() => void this.#findLeader(), 500).unref();
  }

  async restart(nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) this.#start(node);
  }

  presumedLeader(): NodeId {
    return this.#leader;
  }

  pause(nodes: readonly NodeId[]): void {
    this.signal(nodes, "SIGSTOP");
  }

  resume(nodes: readonly NodeId[]): void {
    this.signal(nodes, "SIGCONT");
  }

  setLinks(faults: readonly LinkFault[]): void {
    if (this.#links !== null) this.#links.faults = faults;
  }

  ask(node: NodeId, { command }: NumberedCommand, timeout: number): Promise<Reply> {
    return this.#gateway.execute(this.clientPorts[node]!, command, this.#options.reads, timeout);
  }

  /** etcd does not deduplicate requests, so only reads are safe to retry. */
  canRepeat(command: unknown): boolean {
    return (command as { readonly kind: string }).kind === "get";
  }

  override async end(): Promise<void> {
    clearInterval(this.#leaderPoll);
    this.#gateway.close();
    this.#links?.close();
    await super.end();
  }

  #start(node: NodeId, attempts = 5): void {
    if (this.isEnding || this.processOf(node) !== undefined) return;
    const child = this.start(node, "etcd", this.#flags(node), {
      stdio: ["ignore", "ignore", "pipe"],
      env: environment(),
    });
    let log = "";
    child.stderr?.on("data", (text: Buffer) => (log = (log + text.toString()).slice(-4_000)));
    child.on("error", (error) => this.fail(error));
    child.once("close", (code) => {
      if (this.wasKilled(child)) return;
      if (code !== null && attempts > 0 && log.includes("address already in use")) {
        setTimeout(() => this.#start(node, attempts - 1), 200);
      } else {
        const lastLines = log.trim() === "" ? "" : ` Its log ends with:\n${log.trim()}`;
        this.fail(new NodeFailed(describeUnexpectedExit(node, child) + lastLines));
      }
    });
  }

  #flags(node: NodeId): readonly string[] {
    const address = (port: number | undefined): string => `http://127.0.0.1:${port}`;
    const flags = {
      name: `node-${node}`,
      "data-dir": join(this.folder, `node-${node}`),
      "listen-client-urls": address(this.clientPorts[node]),
      "advertise-client-urls": address(this.clientPorts[node]),
      "listen-peer-urls": address(this.#memberPorts[node]),
      "initial-advertise-peer-urls": address(this.#peerPorts[node]),
      "initial-cluster": this.#peerPorts.map((port, other) => `node-${other}=${address(port)}`).join(","),
      logger: "zap",
      "log-level": "error",
    };
    return Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  }

  /** Updates the known leader. Returns false if any member knows no leader or does not respond. */
  async #findLeader(): Promise<boolean> {
    const answers = await Promise.all(
      this.clientPorts.map((port) => this.#gateway.post(port, "/v3/maintenance/status", {}, 400)),
    );
    let term = 0;
    for (const [node, answer] of answers.entries()) {
      if (typeof answer === "string" || answer.leader !== answer.header.member_id) continue;
      if (Number(answer.raftTerm) < term) continue;
      term = Number(answer.raftTerm);
      this.#leader = node;
    }
    return answers.every((answer) => typeof answer !== "string" && answer.leader !== undefined);
  }
}

/** In milliseconds. */
const startTimeout = 60_000;

/** The environment without the ETCD_ variables, which belong to another etcd on this machine. */
function environment(): NodeJS.ProcessEnv {
  const kept = Object.entries(process.env).filter(([name]) => !name.startsWith("ETCD_"));
  // etcd 3.4 refuses to start on ARM without `ETCD_UNSUPPORTED_ARCH`.
  return { ...Object.fromEntries(kept), ETCD_UNSUPPORTED_ARCH: process.arch };
}

const installHints: Partial<Record<NodeJS.Platform, string>> = {
  linux: "`sudo apt install etcd-server` installs it on Debian and Ubuntu",
  darwin: "`brew install etcd` installs it",
  win32: "`scoop install etcd` installs it",
};

/**
 * The version of the installed etcd, such as "3.4.23".
 *
 * @throws SystemMissing
 */
async function etcdVersion(): Promise<string> {
  try {
    const { stdout } = await promisify(execFile)("etcd", ["--version"], { windowsHide: true });
    return /\d+\.\d+\.\S+/.exec(stdout)?.[0] ?? "of an unknown version";
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
    const hint = installHints[process.platform];
    const page = "https://etcd.io/docs/latest/install";
    throw new SystemMissing(
      `etcd was not found on the PATH: ${hint === undefined ? `see ${page}` : `${hint}; for other ways, see ${page}`}.`,
      { cause: error },
    );
  }
}
