import { Readable } from "node:stream";
import { SerialQueue } from "../../platform/files/serial-queue.ts";
import {
  newMessage,
  type Channel,
  type JsonObject,
  type Message,
  type RequestChannel,
} from "../messaging/message.ts";
import type { MessageListener } from "./channels.ts";
import { KernelDiedError, KernelInterruptError, type ExitReason } from "./errors.ts";
import { launch, type RunningKernel, type StartOptions } from "./running-kernel.ts";
import type { KernelSpec } from "./spec.ts";
import type { CellError } from "../worker/protocol.ts";

export interface ExecuteOptions {
  readonly silent?: boolean;
  readonly storeHistory?: boolean;
  /** Whether a failure aborts the requests queued after this one; true by default. */
  readonly stopOnError?: boolean;
  /**
   * Handles an input_request, and returns null to cancel it. If omitted, the request is sent with `allow_stdin: false`.
   */
  readonly onInput?: (prompt: string, isPassword: boolean) => InputValue | Promise<InputValue>;
}

/** The text that the user typed, or null if they cancelled. */
type InputValue = string | null;

export type ExecuteReply = { readonly execution_count: number | null; readonly [extra: string]: unknown } & (
  | { readonly status: "ok" | "aborted" }
  | ({ readonly status: "error" } & CellError)
);

/**
 * An execute_request in progress. It can be iterated once, and yields its IOPub messages in order, except for status
 * messages.
 */
export interface Execution extends AsyncIterable<Message> {
  /** The msg_id of the execute_request. */
  readonly id: string;
  /**
   * Resolves once both the execute_reply and the idle status have arrived, at which point the output is complete. If
   * the kernel exits first, this rejects with KernelDiedError, while the iteration simply ends.
   */
  readonly reply: Promise<ExecuteReply>;
}

/** A request that is waiting for its reply. */
interface Pending {
  readonly onReply: MessageListener;
  readonly reject: (error: Error) => void;
}

/**
 * Starts a kernel and waits until it is ready.
 *
 * @throws KernelStartError, with the kernel's last output, if it does not reply in time.
 */
export async function startKernel(spec: KernelSpec, options: StartOptions): Promise<Kernel> {
  const kernel = new Kernel(spec, options);
  await kernel.restart();
  return kernel;
}

/** A client's view of a running kernel of any language. */
export class Kernel {
  readonly spec: KernelSpec;
  readonly #options: StartOptions;
  readonly #listeners = new Set<MessageListener>();
  /** Pending requests by msg_id. */
  readonly #pending = new Map<unknown, Pending>();
  /**
   * The msg_ids of execute_requests to which the kernel has not reacted yet, and which may therefore still be in
   * flight.
   */
  readonly #inFlight = new Set<string>();
  #current: RunningKernel | undefined;
  /** Runs one start or shutdown at a time, so that two concurrent restarts do not leave two processes. */
  readonly #lifecycle = new SerialQueue();
  #lastReason: ExitReason = { kind: "shut-down" };
  #death = Promise.withResolvers<ExitReason>();

  constructor(spec: KernelSpec, options: StartOptions) {
    this.spec = spec;
    this.#options = options;
  }

  get isAlive(): boolean {
    return this.#current?.isRunning ?? false;
  }

  /** The process id while the kernel runs. */
  get pid(): number | undefined {
    return this.#current?.pid;
  }

  /**
   * Resolves when the kernel shuts down or dies, but not when it restarts. Restarting a dead kernel creates a new
   * promise.
   */
  get whenDead(): Promise<ExitReason> {
    return this.#death.promise;
  }

  /** @throws KernelDiedError */
  send(channel: RequestChannel, message: Message): void {
    this.#runningKernel().channels.send(channel, message);
    if (message.header.msg_type === "execute_request") this.#inFlight.add(message.header.msg_id);
  }

  /** Subscribes to every message from the kernel, across restarts. Returns a function that unsubscribes. */
  onMessage(listener: MessageListener): () => void {
    this.#listeners.add(listener);
    return () => {
      this.#listeners.delete(listener);
    };
  }

  /** Sends a request and resolves with its reply on the same channel. Rejects with KernelDiedError. */
  async request(channel: "shell" | "control", type: string, content: JsonObject = {}): Promise<Message> {
    const request = newMessage(type, this.#runningKernel().session, content);
    const { promise, resolve, reject } = Promise.withResolvers<Message>();
    const onReply: MessageListener = (from, message) => {
      if (from !== channel) return;
      this.#pending.delete(request.header.msg_id);
      resolve(message);
    };
    this.#pending.set(request.header.msg_id, { onReply, reject });
    this.send(channel, request);
    return promise;
  }

  execute(code: string, options: ExecuteOptions = {}): Execution {
    const { silent = false, storeHistory = !silent, stopOnError = true, onInput } = options;
    const request = newMessage("execute_request", this.#runningKernel().session, {
      code,
      silent,
      store_history: storeHistory,
      user_expressions: {},
      allow_stdin: onInput !== undefined,
      stop_on_error: stopOnError,
    });
    const id = request.header.msg_id;
    const outputs = new Readable({ objectMode: true, read: () => undefined });
    const { promise, resolve, reject } = Promise.withResolvers<ExecuteReply>();
    let reply: ExecuteReply | undefined;
    let isIdle = false;
    const onReply: MessageListener = (channel, message) => {
      const { header, content } = message;
      if (channel === "stdin" && onInput) this.#replyToInput(message, onInput).catch(reject);
      else if (channel === "shell" && header.msg_type === "execute_reply")
        reply = { execution_count: null, ...content } as ExecuteReply;
      else if (header.msg_type === "status") isIdle ||= content["execution_state"] === "idle";
      else if (channel === "iopub") outputs.push(message);
      if (!reply || !isIdle) return;
      this.#pending.delete(id);
      resolve(reply);
    };
    const end = (): void => {
      this.#pending.delete(id);
      outputs.push(null);
    };
    // Handling the rejection here also keeps it from being reported as unhandled if the caller only reads the output.
    promise.then(end, end);
    this.#pending.set(id, { onReply, reject });
    this.send("shell", request);
    return { id, reply: promise, [Symbol.asyncIterator]: () => outputs[Symbol.asyncIterator]() };
  }

  /** The content of the kernel_info_reply. */
  async kernelInfo(): Promise<JsonObject> {
    return (await this.request("shell", "kernel_info_request")).content;
  }

  /**
   * Interrupts the running cell, using the kernelspec's interrupt mode.
   *
   * @throws KernelInterruptError if that would kill the kernel.
   */
  async interrupt(): Promise<void> {
    if (this.spec.interruptMode === "message") {
      // The interrupt uses the control channel, so it may overtake an execute_request on the shell channel. Listing the
      // requests in flight lets the kernel interrupt them when they arrive.
      await this.request("control", "interrupt_request", { sent_before: [...this.#inFlight] });
    } else if (process.platform === "win32") {
      // On Windows, any signal sent by Node kills the process.
      throw new KernelInterruptError(this.spec.name);
    } else this.#runningKernel().signal("SIGINT");
  }

  /** Stops the current process, if any, and starts a new one. Pending requests are rejected. */
  async restart(): Promise<void> {
    return this.#lifecycle.run(async () => this.#relaunch());
  }

  /** Stops the process with a shutdown_request, escalating to SIGTERM and SIGKILL, and removes the connection file. */
  async shutdown(): Promise<void> {
    return this.#lifecycle.run(async () => this.#current?.end("shut-down"));
  }

  async #relaunch(): Promise<void> {
    const wasDead = !this.isAlive;
    await this.#current?.end("restarted");
    if (wasDead) this.#death = Promise.withResolvers();
    const kernel = await launch(this.spec, this.#options, (channel, message) =>
      this.#onMessage(channel, message),
    );
    this.#current = kernel;
    kernel.whenEnded.then(
      (reason) => this.#onEnd(reason),
      (error: unknown) => this.#onEnd({ kind: "died", code: null, signal: null, lastOutput: String(error) }),
    );
  }

  #onMessage(channel: Channel, message: Message): void {
    this.#inFlight.delete(message.parent_header.msg_id ?? "");
    for (const listener of this.#listeners) listener(channel, message);
    this.#pending.get(message.parent_header.msg_id)?.onReply(channel, message);
  }

  #onEnd(reason: ExitReason): void {
    this.#lastReason = reason;
    this.#inFlight.clear();
    const error = new KernelDiedError(this.spec.name, reason);
    for (const { reject } of this.#pending.values()) reject(error);
    this.#pending.clear();
    if (reason.kind !== "restarted") this.#death.resolve(reason);
  }

  #runningKernel(): RunningKernel {
    if (!this.#current || !this.isAlive) {
      throw new KernelDiedError(this.spec.name, this.#lastReason);
    }
    return this.#current;
  }

  async #replyToInput(inputRequest: Message, onInput: NonNullable<ExecuteOptions["onInput"]>): Promise<void> {
    const { prompt, password } = inputRequest.content;
    const value = await onInput(typeof prompt === "string" ? prompt : "", password === true);
    const { session } = this.#runningKernel();
    const content = value === null ? { status: "abort", value: "" } : { status: "ok", value };
    this.send("stdin", newMessage("input_reply", session, content, inputRequest));
  }
}
