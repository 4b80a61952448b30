import { randomUUID } from "node:crypto";
import {
  describeExit,
  KernelInterruptError,
  type Channel,
  type ExitReason,
  type JsonObject,
  type Kernel,
  type Message,
  type RequestChannel,
} from "../../../kernel/client/index.ts";
import { newMessage } from "../../../kernel/messaging/index.ts";
import { HttpError } from "../http.ts";
import { Executions } from "../../shared/executions.ts";

/** Receives a kernel's messages on behalf of one WebSocket connection. */
export type KernelClient = (channel: Channel, message: Message) => void;

/**
 * A kernel whose process is started lazily. Merely reading a lesson needs no process, because the page only sends a
 * `kernel_info_request`, which is answered from `info`.
 */
export interface KernelOnDemand {
  /** The content of its kernel_info_reply. */
  readonly info: JsonObject;
  readonly start: () => Promise<Kernel>;
}

/** The kernel as the REST API describes it. */
export interface KernelModel {
  readonly id: string;
  readonly name: string;
  readonly last_activity: string;
  readonly execution_state: string;
  readonly connections: number;
}

/** Multiplexes one kernel among its clients. It outlives the kernel's process, which may die and be restarted. */
export class SharedKernel {
  readonly id = randomUUID();
  readonly executions = new Executions();
  readonly #name: string;
  readonly #onDemand: KernelOnDemand | undefined;
  #kernel: Kernel | undefined;
  /** Resolves once the process is running or has failed to start. */
  #starting: Promise<void> | undefined;
  /** Requests received while the process was starting. */
  readonly #queuedRequests: [RequestChannel, Message][] = [];
  readonly #clients = new Set<KernelClient>();
  /** The sender of each pending request, by message id. Replies go only to the sender, whereas iopub is broadcast. */
  readonly #senders = new Map<string, KernelClient>();
  #state = "idle";
  #lastActivity = new Date();
  /** The kernel's session id, for the messages that we synthesise. Clients drop messages from unknown sessions. */
  #session: string = randomUUID();

  constructor(name: string, kernel: Kernel | KernelOnDemand) {
    this.#name = name;
    if ("start" in kernel) this.#onDemand = kernel;
    else this.#attach(kernel);
  }

  get model(): KernelModel {
    return {
      id: this.id,
      name: this.#name,
      last_activity: this.#lastActivity.toISOString(),
      execution_state: this.#state,
      connections: this.#clients.size,
    };
  }

  /** Whether this is a lazy kernel whose process has not been needed yet. */
  get isUnstarted(): boolean {
    return !this.#kernel && !this.#starting && this.#state !== "dead";
  }

  /** Returns a function that disconnects the client. */
  connect(client: KernelClient): () => void {
    this.#clients.add(client);
    return () => {
      this.#clients.delete(client);
      for (const [request, sender] of this.#senders) if (sender === client) this.#senders.delete(request);
    };
  }

  /** Forwards a client's message to the kernel. If the kernel is dead, the client gets a "dead" status instead. */
  send(client: KernelClient, channel: RequestChannel, message: Message): void {
    this.#lastActivity = new Date();
    if (channel !== "stdin") this.#senders.set(message.header.msg_id, client);
    this.#record(message);
    if (this.#kernel ? this.#kernel.isAlive : this.#state !== "dead") return this.#forward(channel, message);
    this.executions.kernelEnded();
    // After `close`, a request can still arrive before its socket is closed. A client that heard "dead" would not reconnect.
    if (this.#clients.has(client)) client("iopub", this.#deadStatus());
  }

  /** @throws HttpError 501 if an interrupt would kill the kernel. */
  async interrupt(): Promise<void> {
    await this.#starting;
    await this.#kernel?.interrupt().catch((error: unknown) => {
      throw error instanceof KernelInterruptError ? new HttpError(501, error.message) : error;
    });
  }

  async restart(): Promise<void> {
    await this.#starting;
    const wasDead = this.#kernel?.isAlive === false;
    this.#state = "restarting";
    await this.#kernel?.restart();
    this.executions.kernelEnded();
    this.#senders.clear();
    this.#state = "idle";
    if (wasDead) this.#watch();
  }

  async shutdown(): Promise<void> {
    await this.#starting;
    if (this.#kernel) await this.#kernel.shutdown();
    else this.#onDeath({ kind: "shut-down" });
  }

  /** Stops the kernel when the server shuts down. Clients see a lost connection rather than a dead kernel. */
  async close(): Promise<void> {
    this.#clients.clear();
    await this.shutdown();
  }

  #forward(channel: RequestChannel, request: Message): void {
    if (this.#kernel) return this.#kernel.send(channel, request);
    const { info, start } = this.#onDemand!;
    if (request.header.msg_type === "kernel_info_request") {
      const publish = (on: Channel, type: string, content: JsonObject): void =>
        this.#onMessage(on, newMessage(type, this.#session, content, request));
      publish("iopub", "status", { execution_state: "busy" });
      publish(channel, "kernel_info_reply", info);
      return publish("iopub", "status", { execution_state: "idle" });
    }
    this.#queuedRequests.push([channel, request]);
    this.#starting ??= start()
      .then((kernel) => this.#attach(kernel))
      .catch((error: Error) => {
        this.#queuedRequests.length = 0;
        this.#starting = undefined;
        this.#onDeath({ kind: "died", code: null, signal: null, lastOutput: error.message });
      });
  }

  #attach(kernel: Kernel): void {
    this.#kernel = kernel;
    kernel.onMessage((channel, message) => this.#onMessage(channel, message));
    this.#watch();
    for (const [channel, message] of this.#queuedRequests.splice(0)) kernel.send(channel, message);
  }

  /** Records input replies, and starts a recording for each execute request that names its cell in `metadata.cellId`. */
  #record({ header, metadata, content }: Message): void {
    const { cellId } = metadata;
    if (header.msg_type === "input_reply") this.executions.answer({ date: header.date, content });
    if (header.msg_type === "execute_request" && typeof cellId === "string")
      this.executions.begin(cellId, header.msg_id);
  }

  #onMessage(channel: Channel, message: Message): void {
    this.#lastActivity = new Date();
    this.#session = message.header.session;
    if (channel === "iopub" || channel === "stdin") {
      const { msg_id: id, msg_type: type, date } = message.header;
      const { content } = message;
      this.executions.add(message.parent_header.msg_id ?? "", { id, type, date, content });
    }
    if (channel === "iopub") {
      this.#trackState(message);
      for (const client of this.#clients) client(channel, message);
      return;
    }
    const request = message.parent_header.msg_id ?? "";
    this.#senders.get(request)?.(channel, message);
    if (channel !== "stdin") this.#senders.delete(request);
  }

  /** Tracks the state of execute requests only, since a kernel also reports "busy" briefly for every other request. */
  #trackState({ header, parent_header: parent, content }: Message): void {
    const { execution_state: state } = content;
    if (header.msg_type !== "status" || parent.msg_type !== "execute_request") return;
    if (typeof state === "string") this.#state = state;
  }

  #watch(): void {
    void this.#kernel?.whenDead.then((reason) => this.#onDeath(reason));
  }

  #onDeath(reason: ExitReason): void {
    this.#state = "dead";
    this.executions.kernelEnded();
    if (reason.kind === "died") process.emitWarning(`The kernel ${describeExit(reason)}.`);
    for (const client of this.#clients) client("iopub", this.#deadStatus());
  }

  #deadStatus(): Message {
    return newMessage("status", this.#session, { execution_state: "dead" });
  }
}
