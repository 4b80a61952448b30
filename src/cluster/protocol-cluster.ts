import type { ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import type { Socket } from "node:net";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { nodes as allNodes, type Answered, type NodeId } from "../protocols/core/index.ts";
import { FileError } from "../tools/protocol-file/import.ts";
import type { Servers } from "../tools/protocol-file/servers.ts";
import { listenToGuard, overrunText, ranOutOfMemory } from "../tools/step-guard/index.ts";
import { connectTo, frame, onFrames } from "./node/links.ts";
import type { FromNode, Hello, ProtocolSource, ServiceName, ToNode } from "./node/messages.ts";
import { describeUnexpectedExit, entry, Processes } from "./processes.ts";
import { NodeFailed, type LinkFault, type NumberedCommand, type Reply, type Target } from "./target.ts";

interface PendingRequest {
  readonly sequence: number;
  readonly answered: (reply: Reply) => void;
}

/** The connections that all clients share, one to each node. */
class Gateway {
  readonly #secret: string;
  readonly #sockets = new Map<NodeId, Socket>();
  readonly #waiting = new Map<number, PendingRequest>();

  constructor(secret: string) {
    this.#secret = secret;
  }

  /** @param port null if the node is down. */
  ask(node: NodeId, port: number | null, request: NumberedCommand, timeout: number): Promise<Reply> {
    const { client, sequence } = request;
    const socket = this.#sockets.get(node) ?? (port === null ? null : this.#connect(node, port));
    return new Promise((resolve) => {
      const timer = setTimeout(() => finish("no answer"), socket === null ? Math.min(timeout, 20) : timeout);
      const finish = (reply: Reply): void => {
        clearTimeout(timer);
        this.#waiting.delete(client);
        socket?.off("close", onClose);
        resolve(reply);
      };
      const onClose = (): void => finish("no answer");
      socket?.on("close", onClose);
      // Wait even without a connection, because the node that an earlier attempt reached may still respond.
      this.#waiting.set(client, { sequence, answered: finish });
      socket?.write(frame({ kind: "execute", ...request }));
    });
  }

  /** Connects to every node, because any of them may respond to a client, whichever it contacted. */
  connectAll(ports: readonly (number | null)[]): void {
    for (const [node, port] of ports.entries()) {
      if (port !== null && !this.#sockets.has(node)) this.#connect(node, port);
    }
  }

  close(): void {
    for (const socket of this.#sockets.values()) socket.destroy();
  }

  #connect(node: NodeId, port: number): Socket {
    const hello: Hello = { secret: this.#secret, from: "clients" };
    const socket = connectTo(node, port, hello, this.#sockets);
    socket.setMaxListeners(0);
    onFrames(socket, (packet) => {
      const { client, sequence, result } = packet as Answered;
      const waiting = this.#waiting.get(client);
      if (waiting?.sequence === sequence) waiting.answered({ result });
    });
    return socket;
  }
}

export interface ProtocolClusterOptions {
  readonly nodes: number;
  readonly seed: number;
  readonly source: ProtocolSource;
  readonly service: ServiceName;
  /** The servers and clients that the protocol file defines, if any. */
  readonly servers?: Servers | undefined;
  /** Ends any wait for a node's step. */
  readonly signal?: AbortSignal;
}

/** Starts the nodes of a protocol, each as a process with its own journal and connections. */
export async function startProtocolCluster(options: ProtocolClusterOptions): Promise<Target> {
  const cluster = new ProtocolCluster(options);
  return cluster.whenStarted(cluster.restart(allNodes(options.nodes)));
}

/** Windows has no SIGSTOP, so there a paused node blocks itself instead. */
const canStop = process.platform !== "win32";

/** In milliseconds. */
const longSilence = 1_000;

class ProtocolCluster extends Processes implements Target {
  readonly nodes: number;
  readonly #options: ProtocolClusterOptions;
  readonly #secret = randomUUID();
  readonly #gateway = new Gateway(this.#secret);
  readonly #ports: (number | null)[];
  readonly #faults = new Map<NodeId, LinkFault>();
  /** The number of messages that each node sent between its last two reports. */
  readonly #sent: number[];
  readonly #stalled = new Set<NodeId>();
  /** When each running node last sent a message to this process, which it does several times a second between its steps. */
  readonly #heardAt = new Map<NodeId, number>();
  #starts = 0;
  #description = "";

  constructor(options: ProtocolClusterOptions) {
    super();
    this.#options = options;
    this.nodes = options.nodes;
    this.#sent = Array.from({ length: options.nodes }, () => 0);
    this.#ports = Array.from({ length: options.nodes }, () => null);
  }

  get description(): string {
    return this.#description;
  }

  /** Nodes deduplicate commands, so retries are safe, unless the file's own clients never retry. */
  canRepeat(): boolean {
    return this.#options.servers?.canRepeat ?? true;
  }

  serverFor(client: number, attempt: number): NodeId | null {
    return this.#options.servers?.serverFor?.(client, attempt) ?? null;
  }

  async restart(nodes: readonly NodeId[]): Promise<void> {
    if (this.isEnding) return;
    // Wait for all of them before sending the ports, because a node that started alone would campaign in vain.
    await Promise.all(
      nodes.filter((node) => this.processOf(node) === undefined).map((node) => this.#start(node)),
    );
    this.#sendPorts();
    this.#gateway.connectAll(this.#ports);
  }

  presumedLeader(): NodeId {
    return this.#sent.indexOf(Math.max(...this.#sent));
  }

  pause(nodes: readonly NodeId[], duration: number): void {
    if (canStop) this.signal(nodes, "SIGSTOP");
    else for (const node of nodes) this.#send(node, { kind: "sleep", duration });
  }

  resume(nodes: readonly NodeId[]): void {
    if (canStop) this.signal(nodes, "SIGCONT");
  }

  setLinks(faults: readonly LinkFault[]): void {
    this.#faults.clear();
    for (const fault of faults) this.#faults.set(fault.from, fault);
    for (const node of this.running) this.#sendFaults(node);
  }

  stallDisks(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#send(node, { kind: "disk", state: "stalls" });
  }

  hasUnsynced(): boolean {
    return this.#stalled.size > 0;
  }

  fillDisks(nodes: readonly NodeId[]): void {
    for (const node of nodes) this.#send(node, { kind: "disk", state: "is full" });
  }

  ask(node: NodeId, command: NumberedCommand, timeout: number): Promise<Reply> {
    return this.#gateway.ask(node, this.#ports[node] ?? null, command, timeout);
  }

  /** A kill would hide a step that hangs, so it waits for a node that has been silent for long. */
  override async kill(nodes: readonly NodeId[]): Promise<void> {
    const since = performance.now() - longSilence;
    while (this.#isSilentSince(nodes, since)) await sleep(50);
    await super.kill(nodes);
  }

  async finishSteps(): Promise<void> {
    const since = performance.now();
    while (this.#isSilentSince(allNodes(this.nodes), since)) await sleep(10);
  }

  #isSilentSince(nodes: readonly NodeId[], since: number): boolean {
    if (this.isEnding || this.#options.signal?.aborted === true) return false;
    return nodes.some((node) => (this.#heardAt.get(node) ?? Infinity) < since);
  }

  override async end(): Promise<void> {
    this.#gateway.close();
    await super.end();
  }

  async #start(self: NodeId): Promise<void> {
    const { nodes, seed, source, service } = this.#options;
    const child = this.start(self, process.execPath, [entry("node/main")], {
      stdio: ["ignore", "ignore", "inherit", "ipc", "pipe"],
    });
    void this.#watch(self, child);
    child.once("exit", () => {
      this.#ports[self] = null;
      this.#sent[self] = 0;
      this.#stalled.delete(self);
    });
    child.on("error", (error) => {
      if (child.pid === undefined)
        this.fail(new NodeFailed(`Node ${self} could not be started: ${error.message}.`));
    });
    const listening = new Promise<void>((resolve) => {
      child.once("exit", resolve);
      child.on("message", (message: FromNode) => {
        if (this.processOf(self) === child) this.#heardAt.set(self, performance.now());
        if (message.kind === "failed") this.fail(new NodeFailed(message.sentence));
        if (message.kind === "bad file") this.fail(new FileError(message.sentence));
        if (message.kind === "stalled") this.#stalled.add(self);
        if (message.kind === "sent") this.#sent[self] = message.messages;
        if (message.kind !== "listening") return;
        this.#ports[self] = message.port;
        this.#description = message.description;
        resolve();
      });
    });
    const journal = join(this.folder, `node-${self}.journal`);
    const setup = { kind: "setup", self, nodes, source, service, journal, secret: this.#secret } as const;
    // Each incarnation of a node gets a different seed for its timers.
    this.#send(self, { ...setup, seed: seed * 1_000 + this.#starts++ });
    this.#sendFaults(self);
    await listening;
  }

  async #watch(self: NodeId, child: ChildProcess): Promise<void> {
    // A node stops by itself when the nemesis has filled its disk.
    let isDiskFull = false;
    child.on("message", ({ kind }: FromNode) => (isDiskFull ||= kind === "full"));
    // This resolves after the node's last message, so a failure that the node has explained itself takes precedence.
    const overrun = await listenToGuard(child).overrun;
    if (overrun !== null) this.fail(new NodeFailed(overrunText(overrun)));
    else if (ranOutOfMemory(child)) this.fail(new NodeFailed(`Node ${self} ran out of memory.`));
    else if (!isDiskFull && !this.wasKilled(child))
      this.fail(new NodeFailed(describeUnexpectedExit(self, child)));
    if (this.processOf(self) === undefined) this.#heardAt.delete(self);
  }

  #sendPorts(): void {
    for (const node of this.running) this.#send(node, { kind: "ports", ports: this.#ports });
  }

  #sendFaults(node: NodeId): void {
    const { cut, delay } = this.#faults.get(node) ?? { cut: [], delay: 0 };
    this.#send(node, { kind: "faults", faults: { cut, delay } });
  }

  #send(node: NodeId, message: ToNode): void {
    const child = this.processOf(node);
    if (child?.connected === true) child.send(message, () => {});
  }
}
