import { isUtf8 } from "node:buffer";
import { randomUUID } from "node:crypto";
import { nextTick } from "node:process";
import { getSystemErrorMessage } from "node:util";
import { SerialQueue } from "../../platform/files/serial-queue.ts";
import { Debugger } from "../debugger/debugger.ts";
import { address, BindError, type ConnectionInfo, type Socket } from "../messaging/connection.ts";
import {
  decode,
  DigestHistory,
  encode,
  WireError,
  type Envelope,
  newMessage,
  type Message,
  type RequestChannel,
  type Publish,
} from "../messaging/message.ts";
import { Publisher, Router } from "../zmtp/sockets.ts";
import type { CellSupervisor } from "./cell-supervisor.ts";
import { CellTypes } from "./cell-types.ts";
import { Executor } from "./executor.ts";
import { openHistory } from "./input-history.ts";
import { log } from "./log.ts";
import { findHandler, type Handler } from "./requests.ts";
import { Responder, noSuchSubshell, Shells } from "./shells.ts";
import { Stdin } from "./stdin.ts";
import { Comms } from "./comms.ts";
import { valueKeys } from "./value-keys.ts";
import type { KeysAt } from "../service/member-access.ts";

/** How long after a reply the type checker is started, in milliseconds, so that it does not delay the first replies. */
const warmUpDelayMs = 40;

/** How long the first shell requests wait for an IOPub subscriber, in milliseconds. */
const subscriberWaitMs = 1_000;

/**
 * The kernel's side of Jupyter's five sockets. Execute requests are queued in shells.ts, and requests.ts handles the
 * rest.
 */
export class KernelServer {
  readonly executor: Executor;
  readonly debugger: Debugger;
  readonly comms: Comms;
  readonly history = openHistory();
  readonly shells: Shells;
  readonly types: CellTypes;
  readonly keysAt: KeysAt;
  readonly #connection: ConnectionInfo;
  readonly #session = randomUUID();
  readonly #sockets: Readonly<Record<Exclude<Socket, "iopub">, Router> & { iopub: Publisher }> = {
    iopub: new Publisher((topic) => this.#welcome(topic)),
    shell: new Router((frames) => this.#receiveOnShell(frames)),
    control: new Router((frames) => this.#receive("control", frames)),
    stdin: new Router((frames) => this.#receive("stdin", frames)),
    hb: new Router((frames) => this.#sockets.hb.send(frames)),
  };
  readonly #seen = new DigestHistory();
  readonly #stdin: Stdin;
  readonly #responder: Responder;
  /** Requests with the same handler are answered in order. */
  readonly #queues = new Map<Handler | undefined, SerialQueue>();
  readonly #unpublished: { readonly message: Message; readonly topic: string }[] = [];
  /** Shell requests that are held until IOPub has a subscriber; null once they have been released. */
  #heldRequests: (readonly Buffer[])[] | null = [];
  readonly #stopped = Promise.withResolvers<void>();

  /**
   * @param cells already started, so that the cell process boots while this one loads the compiler.
   * @param folder the folder against which imports in cells are resolved.
   */
  constructor(connection: ConnectionInfo, cells: CellSupervisor, folder: string) {
    this.#connection = connection;
    this.types = new CellTypes(folder, (warning) => this.executor.notify(warning));
    this.keysAt = valueKeys(cells);
    this.#stdin = new Stdin({
      session: this.#session,
      send: (identities, message) => this.#send("stdin", identities, message),
      answer: (answer) => cells.sendToWatchdog({ kind: "answer", ...answer }),
    });
    this.executor = new Executor({
      cells,
      types: this.types,
      history: this.history,
      stdin: this.#stdin,
      publish: this.publish,
      beforeCell: (cell) => this.debugger.beforeCell(cell),
    });
    // Create the comms and the debugger after the executor. Listeners are called in order of subscription, so the
    // executor then flushes printed text before either of them publishes anything.
    this.comms = new Comms(cells, this.executor.requests, this.publish);
    this.debugger = new Debugger(cells, this.publish, () => this.executor.interrupt());
    this.#responder = new Responder(this.publish, (channel, { identities, message }, content) => {
      const type = message.header.msg_type.replace(/_request$/, "_reply");
      this.#send(channel, identities, newMessage(type, this.#session, content, message));
    });
    this.shells = new Shells(this.executor, this.#responder);
  }

  /** Serves until the kernel is shut down. @throws BindError */
  async serve(): Promise<void> {
    // Bind IOPub first, so that the effects of the first request can be published.
    await this.#bind("iopub");
    this.publish("status", { execution_state: "starting" }, undefined);
    await Promise.all((["shell", "control", "stdin", "hb"] as const).map(async (name) => this.#bind(name)));
    await this.#stopped.promise;
    await this.executor.stop();
    this.types.service.stop();
    await this.history.close();
    this.#flush();
    await Promise.all(Object.values(this.#sockets).map(async (socket) => socket.close()));
  }

  /** Shuts the kernel down. Requests that are being handled still get their reply. */
  stop(): void {
    setImmediate(() => this.#stopped.resolve());
  }

  readonly publish: Publish = (type, content, parent, attached) =>
    this.#publishSoon({ ...newMessage(type, this.#session, content, parent), ...attached }, type);

  async #bind(name: Socket): Promise<void> {
    const endpoint = address(this.#connection, name);
    try {
      await this.#sockets[name].bind(endpoint);
    } catch (cause) {
      const { errno, message } = cause as NodeJS.ErrnoException;
      const reason = errno === undefined ? message : getSystemErrorMessage(errno);
      throw new BindError(`Cannot bind the ${name} socket to ${endpoint}: ${reason}.`, { cause });
    }
  }

  /** Decodes and dispatches a message. Invalid and replayed messages are logged and dropped. */
  #receive(channel: RequestChannel, frames: readonly Buffer[]): void {
    let request: Envelope;
    try {
      request = decode(frames, this.#connection.key, this.#seen);
    } catch (error) {
      return log(error instanceof WireError ? `Dropped a message on ${channel}. ${error.message}` : error);
    }
    const { msg_type: type, subshell_id: id = null } = request.message.header;
    if (channel === "stdin" && type === "input_reply") return this.#stdin.onReply(request);
    if (channel === "shell") {
      const shell = id === null ? this.shells.main : this.shells.find(id);
      if (!shell) return this.#dispatch(channel, request, rejectUnknownSubshell);
      if (type === "execute_request") return shell.add(request);
    }
    const handler = channel === "stdin" ? undefined : findHandler(channel, type);
    if (!handler) log(`Ignored a message of unknown type ${type} on ${channel}.`);
    if (channel !== "stdin") this.#dispatch(channel, request, handler);
  }

  #dispatch(channel: "shell" | "control", request: Envelope, handler: Handler | undefined): void {
    const queue = this.#queues.get(handler) ?? new SerialQueue();
    this.#queues.set(handler, queue);
    const answer = async (): Promise<void> => {
      await this.#responder.respond(channel, request, () => handler?.(request, this));
      const isIdle = request.message.header.msg_type === "kernel_info_request";
      setTimeout(() => this.types.warmUp(isIdle), warmUpDelayMs);
    };
    queue.run(answer).catch(log);
  }

  /** @returns false if no client with these routing identities is connected to the channel. */
  #send(channel: RequestChannel, identities: readonly Uint8Array[], message: Message): boolean {
    return this.#sockets[channel].send(encode(message, this.#connection.key, identities));
  }

  /** Tells a client that its subscription is active (JEP 65). */
  #welcome(topic: Buffer): void {
    if (!isUtf8(topic)) return log("Ignored the topic of a subscriber, which is not UTF-8.");
    const subscription = topic.toString();
    this.#publishSoon(newMessage("iopub_welcome", this.#session, { subscription }), subscription);
    this.#releaseHeldRequests();
  }

  /**
   * Holds back early requests. A client's sockets connect in any order, and `jupyter run` does not wait for IOPub, so
   * it would otherwise miss all output.
   */
  #receiveOnShell(frames: readonly Buffer[]): void {
    if (this.#heldRequests === null) return this.#receive("shell", frames);
    if (this.#heldRequests.push(frames) === 1)
      setTimeout(() => this.#releaseHeldRequests(), subscriberWaitMs).unref();
  }

  #releaseHeldRequests(): void {
    const held = this.#heldRequests ?? [];
    this.#heldRequests = null;
    for (const frames of held) this.#receive("shell", frames);
  }

  /** Defers signing and sending, so that a cell is already running while the messages that announce it are signed. */
  #publishSoon(message: Message, topic: string): void {
    const last = this.#unpublished.at(-1)?.message;
    if (!last || canWait(last)) (canWait(message) ? setImmediate : nextTick)(() => this.#flush());
    this.#unpublished.push({ message, topic });
  }

  #flush(): void {
    for (const { message, topic } of this.#unpublished.splice(0)) {
      const toFrames = (outgoing: Message): readonly Uint8Array[] =>
        encode(outgoing, this.#connection.key, [Buffer.from(topic)]);
      const notice = (text: string): readonly Uint8Array[] => {
        const header = { ...message.header, msg_type: "stream" };
        return toFrames({
          ...message,
          header,
          content: { name: "stderr", text: `\n${text}\n` },
          buffers: [],
        });
      };
      // Only outputs may be dropped for a slow client, which needs the other messages to know what has finished.
      const isOutput = /^(?:stream|(?:update_)?display_data|comm_msg)$/.test(message.header.msg_type);
      const missed = (): readonly Uint8Array[] =>
        notice("Some output was dropped because it was produced faster than this client could read it.");
      try {
        this.#sockets.iopub.publish(toFrames(message), canWait(message), isOutput ? missed : undefined);
      } catch (error) {
        // For example, the output may exceed the maximum length of a string.
        this.#sockets.iopub.publish(notice(`An output cannot be sent: ${String(error)}`));
      }
    }
  }
}

const rejectUnknownSubshell: Handler = ({ message }) => {
  throw noSuchSubshell(message.header["subshell_id"]);
};

/** Messages that only announce the start of a request can be delayed briefly and batched with its first output. */
function canWait({ header, content }: Message): boolean {
  return header.msg_type === "execute_input" || content["execution_state"] === "busy";
}
