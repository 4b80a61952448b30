import {
  KernelAPI,
  KernelConnection,
  ServerConnection,
  SessionAPI,
  type KernelMessage,
} from "@jupyterlab/services";
import type {
  Kernel,
  KernelEvent,
  KernelListener,
  KernelStatus,
  Completions,
  Explanation,
  TypeProblem,
} from "../../host/kernel.ts";
import type { ExecutionRecord, ExecutionSummary, RecordedMessage } from "../../host/lessons.ts";
import { labPath } from "../address.ts";
import {
  completionsOf,
  explanationOf,
  problemsOf,
  toCodePoints,
  lab,
  unauthorizedText,
  latestOnly,
} from "./lab-server.ts";
import { RefusedError } from "../server.ts";

/** Signs that the learner is there. */
const activity = ["pointermove", "keydown", "scroll"] as const;
/** The type checker of a kernel sleeps when it has not been asked for twice this time, in milliseconds. */
const callDelayMs = 20_000;

/** The page's end of one kernel: found by the lesson's session, kept through lost connections and restarts. */
export class KernelLink implements Kernel {
  readonly #settings = ServerConnection.makeSettings({ baseUrl: location.origin + labPath, appUrl: "" });
  readonly #path: string;
  readonly #listener: KernelListener;
  readonly #complete = latestOnly();
  readonly #inspect = latestOnly();
  readonly #problems = latestOnly();
  #connection: KernelConnection | null = null;
  #closed = false;
  #isLost = false;
  /** When the kernel was last asked for something by this page. Null before the first cell: then nothing needs to be awake. */
  #lastCall: number | null = null;
  /** Counts what was heard of executions, to tell whether an answer about them is out of date. */
  #executionNews = 0;

  /** @param path the name under which the lesson has its session. */
  constructor(path: string, listener: KernelListener) {
    this.#path = path;
    this.#listener = listener;
    for (const type of activity) addEventListener(type, this.#keepAwake, { passive: true, capture: true });
  }

  get isConnected(): boolean {
    return this.#connection?.connectionStatus === "connected" && !this.#connection.isDisposed;
  }

  async open(): Promise<void> {
    this.#say("starting");
    const path = this.#path;
    const session = await SessionAPI.startSession(
      // Without a name it is the kernel that the server runs lessons on.
      { path, name: path, type: "notebook", kernel: { name: "" } },
      this.#settings,
    ).catch((error: unknown) => this.#fail(error));
    if (!session.kernel) throw new Error("The lab opened a session without a kernel.");
    this.#attach(session.kernel);
  }

  /** Sends a cell; what it publishes arrives as events whose parentId is the returned id. */
  execute(code: string, cellId: string): string {
    if (!this.#connection) throw new Error("The kernel is not connected yet.");
    this.#lastCall = performance.now();
    const future = this.#connection.requestExecute({ code, allow_stdin: true, stop_on_error: true }, true, {
      cellId,
    });
    future.onStdin = (message) => this.#listener({ kind: "published", event: eventOf(message) });
    // Every end of an execution is heard on iopub; a future cancelled by a restart is no news.
    future.done.catch(() => undefined);
    return future.msg.header.msg_id;
  }

  /** Answers a cell's question; null declines to. */
  answer(questionId: string, value: string | null): void {
    const content = value === null ? { status: "aborted" as const } : { status: "ok" as const, value };
    // Of the question's header the kernel needs no more than this.
    const question = { msg_id: questionId, msg_type: "input_request" };
    this.#connection?.sendInputReply(content, question as KernelMessage.IHeader<"input_request">);
  }

  /** What could stand at `cursor`, in code units. Kernels such as ours answer while a cell runs, too. */
  async complete(code: string, cursor: number): Promise<Completions | null> {
    return this.#complete(async () => {
      const place = { code, cursor_pos: toCodePoints(code, cursor) };
      const reply = await this.#connection?.requestComplete(place);
      return reply ? completionsOf(reply.content, code) : null;
    });
  }

  /** What is known about the place `cursor`, in code units. */
  async inspect(code: string, cursor: number): Promise<Explanation | null> {
    return this.#inspect(async () => {
      const place = { code, cursor_pos: toCodePoints(code, cursor), detail_level: 0 as const };
      const reply = await this.#connection?.requestInspect(place);
      return reply ? explanationOf(reply.content) : null;
    });
  }

  /** Only our kernel knows; the others answer an ordinary inspection. */
  async problems(code: string): Promise<readonly TypeProblem[] | null> {
    return this.#problems(async () => {
      const place = { code, cursor_pos: 0, detail_level: 0 as const, problems: true };
      const reply = await this.#connection?.requestInspect(place);
      return reply ? problemsOf(reply.content, code) : null;
    });
  }

  async interrupt(): Promise<void> {
    if (this.#connection) await KernelAPI.interruptKernel(this.#connection.id, this.#settings);
  }

  async reconnect(): Promise<void> {
    await this.#findAgain();
  }

  async restart(): Promise<void> {
    const old = this.#connection;
    if (!old) return this.open();
    this.#say("restarting");
    old.dispose();
    try {
      await KernelAPI.restartKernel(old.id, this.#settings);
    } catch (error) {
      // The server was restarted, and knows nothing of this kernel.
      if (statusOf(error) === 404) return this.open();
      this.#fail(error);
    }
    this.#attach({ id: old.id, name: old.name });
  }

  async executions(): Promise<readonly ExecutionSummary[] | null> {
    return this.#ask("");
  }

  async execution(requestId: string): Promise<ExecutionRecord | null> {
    return this.#ask(`/${encodeURIComponent(requestId)}`);
  }

  close(): void {
    this.#closed = true;
    for (const type of activity) removeEventListener(type, this.#keepAwake, { capture: true });
    this.#connection?.dispose();
  }

  /** The next cell of somebody who reads on does not wait until the type checker has started again. */
  readonly #keepAwake = (): void => {
    const now = performance.now();
    if (this.#lastCall === null || now - this.#lastCall < callDelayMs || !this.isConnected) return;
    this.#lastCall = now;
    const nothing = { code: "", cursor_pos: 0, detail_level: 0 as const, problems: true };
    this.#connection?.requestInspect(nothing).catch(() => undefined);
  };

  /** Null if the server knows nothing of it. */
  async #ask<T>(path: string): Promise<T | null> {
    if (!this.#connection) return null;
    try {
      return await lab.request("GET", `/lab/api/kernels/${this.#connection.id}/executions${path}`);
    } catch (error) {
      if (error instanceof RefusedError) return null;
      throw error;
    }
  }

  #fail(error: unknown): never {
    this.#say("dead");
    throw statusOf(error) === 401 ? new RefusedError(401, unauthorizedText) : error;
  }

  #say(status: KernelStatus): void {
    this.#isLost = status === "lost" || status === "refused";
    this.#listener({ kind: "status", status });
  }

  #attach(model: { readonly id: string; readonly name: string }): void {
    if (this.#closed) return;
    const connection = new KernelConnection({ model, serverSettings: this.#settings, handleComms: false });
    this.#connection = connection;
    connection.statusChanged.connect((_, status) => this.#onStatus(connection, status));
    connection.connectionStatusChanged.connect((_, status) => {
      if (status === "connected") this.#onConnected(connection);
      else if (!connection.isDisposed) this.#onLost(connection);
    });
    connection.iopubMessage.connect((_, message) => {
      this.#followExecutions(message);
      this.#listener({ kind: "published", event: eventOf(message) });
    });
  }

  #onConnected(connection: KernelConnection): void {
    void this.#learnState(connection);
    this.#listener({ kind: "connected" });
  }

  /** What the kernel was doing when the page came: it tells of changes only. */
  async #learnState(connection: KernelConnection): Promise<void> {
    const before = this.#executionNews;
    const model = await KernelAPI.getKernelModel(connection.id, this.#settings).catch(() => undefined);
    const isOutdated = connection !== this.#connection || before !== this.#executionNews;
    if (model && !isOutdated) this.#say(model.execution_state === "busy" ? "busy" : "idle");
  }

  /** The kernel is busy with other requests, too, even while a cell runs: with completions, say. */
  #followExecutions({ header, parent_header: parent, content }: KernelMessage.IIOPubMessage): void {
    if (header.msg_type !== "status" || !("msg_type" in parent)) return;
    if (parent.msg_type !== "execute_request" || !("execution_state" in content)) return;
    this.#executionNews += 1;
    if (content.execution_state === "busy" || content.execution_state === "idle")
      this.#say(content.execution_state);
  }

  #onStatus(connection: KernelConnection, status: string): void {
    if (connection !== this.#connection) return;
    if (status === "dead") {
      this.#say("dead");
      this.#listener({ kind: "died" });
    } else if (status === "starting") {
      this.#say(status);
    } else if (status === "autorestarting" || status === "restarting") {
      this.#say("restarting");
    }
  }

  /** The library waits up to half a minute between attempts; a learner should not. */
  #onLost(connection: KernelConnection): void {
    if (connection !== this.#connection || this.#isLost) return;
    this.#say("lost");
    const attempt = async (): Promise<void> => {
      if (connection !== this.#connection || !this.#isLost) return;
      await this.#findAgain();
      setTimeout(() => void attempt(), 1000);
    };
    setTimeout(() => void attempt(), 500);
  }

  /** Goes back to the kernel, if the server answers and still has it. */
  async #findAgain(): Promise<void> {
    const connection = this.#connection;
    if (this.#closed || !connection || connection.isDisposed || this.isConnected) return;
    const answer = await lab.send("GET", `/api/kernels/${connection.id}`).catch(() => null);
    if (connection !== this.#connection || !this.#isLost) return;
    if (answer === null) this.#say("lost");
    else if (answer.status === 401) this.#say("refused");
    else if (answer.status === 404) await this.#replace(connection);
    // It may be lost again before it is there.
    else await connection.reconnect().catch(() => undefined);
  }

  /** The server was started again: it answers, but knows nothing of this kernel. */
  async #replace(gone: KernelConnection): Promise<void> {
    try {
      await this.open();
    } catch {
      // It may be stopped again; the next attempt will tell.
      this.#say("lost");
      return;
    }
    gone.dispose();
    this.#listener({ kind: "replaced" });
  }
}

const statusOf = (error: unknown): number | undefined =>
  error instanceof ServerConnection.ResponseError ? error.response.status : undefined;

function eventOf(message: KernelMessage.IIOPubMessage | KernelMessage.IStdinMessage): KernelEvent {
  const parent = message.parent_header;
  return {
    id: message.header.msg_id,
    parentId: "msg_id" in parent ? parent.msg_id : "",
    type: message.header.msg_type,
    date: message.header.date,
    content: message.content as unknown as RecordedMessage["content"],
  };
}
