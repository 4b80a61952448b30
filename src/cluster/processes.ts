import { spawn, type ChildProcess, type SpawnOptions } from "node:child_process";
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { extname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { removeTemporary } from "../platform/runtime/index.ts";
import type { NodeId } from "../protocols/core/index.ts";

/** The processes of a cluster and their temporary folder. Both are removed by `end`, or when this process exits. */
export class Processes {
  readonly folder = mkdtempSync(join(tmpdir(), "paxoslab-cluster-"));
  readonly #children = new Map<NodeId, ChildProcess>();
  /** Recorded here, because an exit status does not say who killed a process. */
  readonly #killed = new WeakSet<ChildProcess>();
  readonly #watchdog: ChildProcess;
  readonly #watchdogExited: Promise<number | null>;
  readonly #failed = Promise.withResolvers<never>();
  /** Rejects when the cluster has failed. */
  readonly failure = this.#failed.promise;
  protected readonly fail = this.#failed.reject;
  /** Once this is true, no process may be started, because nothing would stop it. */
  protected isEnding = false;

  constructor() {
    // Detached, so that signals to this program's process group do not reach the watchdog.
    this.#watchdog = spawn(process.execPath, [entry("watchdog"), this.folder], {
      stdio: ["pipe", "ignore", "ignore"],
      detached: true,
      windowsHide: true,
    });
    this.#watchdogExited = new Promise((resolve) => this.#watchdog.once("exit", resolve));
    this.#watchdog.stdin?.on("error", () => {});
    this.failure.catch(() => {});
  }

  /** Resolves with the cluster once it has started. If startup fails, stops whatever has started. */
  async whenStarted(starting: Promise<void>): Promise<this> {
    try {
      await Promise.race([starting, this.failure]);
      return this;
    } catch (error) {
      await this.end();
      throw error;
    }
  }

  /** Starts the process of a node. */
  protected start(
    node: NodeId,
    command: string,
    args: readonly string[],
    options: SpawnOptions,
  ): ChildProcess {
    const child = spawn(command, args, { windowsHide: true, cwd: process.cwd(), ...options });
    const { pid } = child;
    if (pid !== undefined) {
      this.#children.set(node, child);
      this.#watchdog.stdin?.write(`+${pid}\n`);
      child.once("exit", () => {
        this.#children.delete(node);
        this.#watchdog.stdin?.write(`-${pid}\n`);
      });
    }
    return child;
  }

  /** Undefined for a node that is down. */
  protected processOf(node: NodeId): ChildProcess | undefined {
    return this.#children.get(node);
  }

  /** The nodes whose processes are running. */
  protected get running(): readonly NodeId[] {
    return [...this.#children.keys()];
  }

  async kill(nodes: readonly NodeId[]): Promise<void> {
    const children = nodes.flatMap((node) => this.#children.get(node) ?? []);
    const ended = children.map((child) => once(child, "exit"));
    for (const child of children) {
      this.#killed.add(child);
      child.kill("SIGKILL");
    }
    await Promise.all(ended);
  }

  /** Whether `kill` ended this process, for the nemesis or at the end of the run. */
  protected wasKilled(child: ChildProcess): boolean {
    return this.#killed.has(child);
  }

  protected signal(nodes: readonly NodeId[], signal: "SIGSTOP" | "SIGCONT"): void {
    for (const node of nodes) this.#children.get(node)?.kill(signal);
  }

  async end(): Promise<void> {
    this.isEnding = true;
    await this.kill(this.running);
    this.#watchdog.stdin?.end();
    // A watchdog that was killed has not removed the folder.
    if ((await this.#watchdogExited) !== 0) removeTemporary(this.folder);
  }
}

/** Describes the end of a process that the cluster did not kill. On Windows, a kill from outside appears as an exit code. */
export function describeUnexpectedExit(node: NodeId, { exitCode, signalCode }: ChildProcess): string {
  return signalCode === null
    ? `Node ${node} exited unexpectedly with exit code ${exitCode}.`
    : `Node ${node} was killed by ${signalCode}, which did not come from the nemesis.`;
}

/** The path of an entry point in this folder, which is TypeScript in the sources and JavaScript in the package. */
export function entry(name: string): string {
  return fileURLToPath(new URL(`./${name}${extname(import.meta.url)}`, import.meta.url));
}

/**
 * Finds unused ports on 127.0.0.1. They are below the ephemeral range, so that a node's port is still free when it
 * restarts.
 */
export async function freePorts(count: number): Promise<readonly number[]> {
  const ports = new Set<number>();
  while (ports.size < count) {
    const port = randomInt(10_000, 32_000);
    if (!ports.has(port) && (await isFree(port))) ports.add(port);
  }
  return [...ports];
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  try {
    server.listen(port, "127.0.0.1");
    await once(server, "listening");
    return true;
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    // Windows reserves some ports for itself.
    if (code === "EADDRINUSE" || code === "EACCES") return false;
    throw error;
  } finally {
    server.close();
  }
}
