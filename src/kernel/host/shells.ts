import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type Envelope,
  type JsonObject,
  RequestError,
  type Message,
  type Publish,
} from "../messaging/message.ts";
import { interrupted, plainError } from "../worker/protocol.ts";
import { shellCount } from "../worker/running-cells.ts";
import type { Executor } from "./executor.ts";
import { log } from "./log.ts";

/**
 * The main shell and its subshells (JEP 91), each with its own queue. All their cells share one set of variables and
 * one thread, so another shell's cell can run while one awaits, but a loop without an `await` blocks every shell.
 */
export class Shells {
  readonly main: CellQueue;
  readonly #executor: Executor;
  readonly #responder: Responder;
  readonly #subshells = new Map<string, CellQueue>();

  constructor(executor: Executor, responder: Responder) {
    this.#executor = executor;
    this.#responder = responder;
    this.main = new CellQueue(executor, responder, 0);
  }

  get ids(): readonly string[] {
    return [...this.#subshells.keys()];
  }

  find(id: unknown): CellQueue | undefined {
    return typeof id === "string" ? this.#subshells.get(id) : undefined;
  }

  /** Returns the id of a new subshell. @throws RequestError if there are too many. */
  create(): string {
    const taken = new Set([...this.#subshells.values()].map(({ shell }) => shell));
    const free = Array.from({ length: shellCount }, (_, shell) => shell).find(
      (shell) => shell !== this.main.shell && !taken.has(shell),
    );
    if (free === undefined) {
      throw new RequestError(
        `There are ${taken.size} subshells already; delete one before creating another.`,
      );
    }
    const id = randomUUID();
    this.#subshells.set(id, new CellQueue(this.#executor, this.#responder, free));
    return id;
  }

  /**
   * Interrupts the running cell of one subshell, or of all shells if the id is null.
   *
   * @param sentBefore the msg_ids of execute_requests that the client sent before the interrupt. There is no ordering
   * between sockets, so the interrupt may arrive first, in which case the cell is interrupted on arrival.
   * @throws RequestError
   */
  interrupt(id: unknown, sentBefore: readonly unknown[]): void {
    const named = this.find(id);
    if (id !== null && !named) throw noSuchSubshell(id);
    for (const queue of named ? [named] : [this.main, ...this.#subshells.values()]) {
      queue.stopOnArrival(sentBefore);
    }
    this.#executor.interrupt(named?.shell);
  }

  /**
   * Interrupts the subshell's cells, and resolves once it is deleted.
   *
   * @throws RequestError
   */
  async delete(id: unknown): Promise<void> {
    const queue = this.find(id);
    if (!queue) throw noSuchSubshell(id);
    await queue.close();
    this.#subshells.delete(String(id));
  }
}

export function noSuchSubshell(id: unknown): RequestError {
  return new RequestError(`There is no subshell with the id ${JSON.stringify(id ?? null).slice(0, 80)}.`);
}

/**
 * After this many milliseconds without a new request, we assume that everything sent together with a failed cell has
 * arrived.
 */
const quietPeriodMs = 5;

const earlierFailure = "an earlier cell failed";
const subshellDeleted = "its subshell was deleted";

/** Runs the execute_requests of one shell in order. */
class CellQueue {
  readonly shell: number;
  readonly #executor: Executor;
  readonly #responder: Responder;
  #queue: Envelope[] = [];
  /** The ids of requests that an interrupt may have overtaken. */
  #overtaken: ReadonlySet<unknown> = new Set();
  /** The requests that arrived after the interrupt that was meant for them. */
  readonly #late = new WeakSet<Envelope>();
  #work: Promise<void> | undefined;
  #isClosed = false;

  constructor(executor: Executor, responder: Responder, shell: number) {
    this.#executor = executor;
    this.#responder = responder;
    this.shell = shell;
  }

  add(request: Envelope): void {
    if (this.#isClosed) return void this.#abort([request], subshellDeleted);
    if (this.#overtaken.has(request.message.header.msg_id)) this.#late.add(request);
    this.#queue.push(request);
    this.#work ??= this.#drain();
  }

  /** Arranges for any of these requests that have not arrived yet to be interrupted as soon as they start. */
  stopOnArrival(ids: readonly unknown[]): void {
    if (ids.length > 0) this.#overtaken = new Set(ids);
  }

  /** Interrupts the running cell and aborts the queued ones. Resolves when all of them have been replied to. */
  async close(): Promise<void> {
    this.#isClosed = true;
    const skipped = this.#queue.splice(0);
    this.#executor.interrupt(this.shell);
    await this.#work;
    await this.#abort(skipped, subshellDeleted);
  }

  async #drain(): Promise<void> {
    for (let next = this.#queue.shift(); next; next = this.#queue.shift()) await this.#run(next).catch(log);
    this.#work = undefined;
  }

  /** Runs one request. With `stop_on_error`, a failure aborts the requests that were sent together with it. */
  async #run(request: Envelope): Promise<void> {
    let skipped: readonly Envelope[] = [];
    let reason = earlierFailure;
    await this.#responder.respond("shell", request, async () => {
      const executed = this.#executor.execute(request, this.shell);
      if (this.#late.has(request)) this.#executor.interrupt(this.shell);
      const reply = await executed;
      if (reply["status"] === "error" && request.message.content["stop_on_error"] !== false) {
        await this.#untilQuiet();
        skipped = this.#queue.splice(0);
        if (reply["ename"] === interrupted.ename) reason = "an earlier cell was interrupted";
      }
      return reply;
    });
    this.#executor.hint(request).catch(log);
    await this.#abort(skipped, reason);
  }

  /**
   * Replies to requests that did not run. A null execution count makes JupyterLab clear the cell's busy indicator. The
   * status is "error", because "aborted" has been deprecated since version 5.1 of the protocol.
   */
  async #abort(requests: readonly Envelope[], reason: string): Promise<void> {
    const error = plainError("NotRun", `The cell did not run: ${reason}.`);
    for (const request of requests) {
      await this.#responder.respond("shell", request, () => {
        // Do not publish the error if an earlier cell simply failed, or it would appear under every later cell of a "Run All".
        if (reason !== earlierFailure) this.#executor.publishError(error, request);
        return { status: "error", execution_count: null, ...error };
      });
    }
  }

  async #untilQuiet(): Promise<void> {
    for (let before = -1; before !== this.#queue.length;) {
      before = this.#queue.length;
      await sleep(quietPeriodMs);
    }
  }
}

/** The content of a reply, or undefined if there is no reply. */
export type ReplyContent = JsonObject | undefined | Promise<JsonObject | undefined>;

/** Sends a reply. The stdin channel is excluded, because the kernel receives no requests on it. */
type Reply = (channel: "shell" | "control", request: Envelope, content: JsonObject) => void;

/** Replies to every request, even if its handler throws, and brackets the reply with busy and idle status messages. */
export class Responder {
  readonly #publish: Publish;
  readonly #reply: Reply;
  readonly #inProgress = new Set<Message>();

  constructor(publish: Publish, reply: Reply) {
    this.#publish = publish;
    this.#reply = reply;
  }

  async respond(channel: "shell" | "control", request: Envelope, answer: () => ReplyContent): Promise<void> {
    this.#inProgress.add(request.message);
    this.#publish("status", { execution_state: "busy" }, request.message);
    try {
      const content = await answer();
      if (content) this.#reply(channel, request, content);
    } catch (error) {
      if (!(error instanceof RequestError)) log(error);
      const { name, message } = error instanceof Error ? error : new Error(String(error));
      this.#reply(channel, request, { status: "error", ...plainError(name, message) });
    } finally {
      this.#inProgress.delete(request.message);
      this.#publish("status", { execution_state: "idle" }, request.message);
      // A client shows the last status that it received, so report busy again if another request is still being
      // handled.
      const stillRunning = [...this.#inProgress].at(-1);
      if (stillRunning) this.#publish("status", { execution_state: "busy" }, stillRunning);
    }
  }
}
