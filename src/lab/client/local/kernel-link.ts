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
import { pageKey } from "./page-key.ts";

/** Events that show that the learner is active. */
const activity = ["pointermove", "keydown", "scroll"] as const;
/** The interval between keep-alive requests. The kernel's type checker stops after twice this long without a request. */
const keepAliveMs = 20_000;

/** The client's connection to a lesson's kernel. It survives lost connections and restarts of the kernel or server. */
export class KernelLink implements Kernel {
  readonly #settings: ServerConnection.ISettings = {
    // A WebSocket cannot send a header, so `appendToken` puts the key into its URL.
    ...ServerConnection.makeSettings({ baseUrl: location.origin + labPath, appUrl: "", appendToken: true }),
    get token() {
      return pageKey() ?? "";
    },
  };
  readonly #path: string;
  readonly #listener: KernelListener;
  readonly #complete = latestOnly();
  readonly #inspect = latestOnly();
  readonly #problems = latestOnly();
  #connection: KernelConnection | null = null;
  #closed = false;
  #isLost = false;
  /** The time of the last execution or keep-alive request. It is null, and no keep-alives are sent, until a cell has run. */
  #lastRequestAt: number | null = null;
  /** Counts execution status messages, to detect that a fetched state is already stale. */
  #statusCount = 0;

  /** @param path the notebook path that identifies the lesson's session. */
  constructor(path: string, listener: KernelListener) {
    this.#path = path;
    this.#listener = listener;
    for (const type of activity) addEventListener(type, this.#keepAlive, { passive: true, capture: true });
  }

  get isConnected(): boolean {
    return this.#connection?.connectionStatus === "connected" && !this.#connection.isDisposed;
  }

  async open(): Promise<void> {
    this.#setStatus("starting");
    const path = this.#path;
    const session = await SessionAPI.startSession(
      // An empty name selects the server's default kernel.
      { path, name: path, type: "notebook", kernel: { name: "" } },
      this.#settings,
    ).catch((error: unknown) => this.#fail(error));
    if (!session.kernel) throw new Error("The lab opened a session without a kernel.");
    this.#attach(session.kernel);
  }

  /** Sends a cell; what it publishes arrives as events whose parentId is the returned id. */
  execute(code: string, cellId: string): string {
    if (!this.#connection) throw new Error("The kernel is not connected yet.");
    this.#lastRequestAt = performance.now();
    const future = this.#connection.requestExecute({ code, allow_stdin: true, stop_on_error: true }, true, {
      cellId,
    });
    future.onStdin = (message) => this.#listener({ kind: "published", event: eventOf(message) });
    // Completion is reported on iopub, so a future that is cancelled by a restart can be ignored.
    future.done.catch(() => undefined);
    return future.msg.header.msg_id;
  }

  /** Replies to an input request. Null cancels it. */
  answer(questionId: string, value: string | null): void {
    const content = value === null ? { status: "aborted" as const } : { status: "ok" as const, value };
    // The kernel only needs these fields of the request's header.
    const question = { msg_id: questionId, msg_type: "input_request" };
    this.#connection?.sendInputReply(content, question as KernelMessage.IHeader<"input_request">);
  }

  /** The completions at `cursor`, in code units. Our kernel also answers while a cell is running. */
  async complete(code: string, cursor: number): Promise<Completions | null> {
    return this.#complete(async () => {
      const request = { code, cursor_pos: toCodePoints(code, cursor) };
      const reply = await this.#connection?.requestComplete(request);
      return reply ? completionsOf(reply.content, code) : null;
    });
  }

  /** The documentation at `cursor`, in code units. */
  async inspect(code: string, cursor: number): Promise<Explanation | null> {
    return this.#inspect(async () => {
      const request = { code, cursor_pos: toCodePoints(code, cursor), detail_level: 0 as const };
      const reply = await this.#connection?.requestInspect(request);
      return reply ? explanationOf(reply.content) : null;
    });
  }

  /** Uses our kernel's extension to `inspect_request`. Other kernels ignore it, and the result is then null. */
  async problems(code: string): Promise<readonly TypeProblem[] | null> {
    return this.#problems(async () => {
      const request = { code, cursor_pos: 0, detail_level: 0 as const, problems: true };
      const reply = await this.#connection?.requestInspect(request);
      return reply ? problemsOf(reply.content, code) : null;
    });
  }

  async interrupt(): Promise<void> {
    if (this.#connection) await KernelAPI.interruptKernel(this.#connection.id, this.#settings);
  }

  async reconnect(): Promise<void> {
    await this.#tryReconnect();
  }

  async restart(): Promise<void> {
    const old = this.#connection;
    if (!old) return this.open();
    this.#setStatus("restarting");
    old.dispose();
    try {
      await KernelAPI.restartKernel(old.id, this.#settings);
    } catch (error) {
      // The server has restarted and no longer has this kernel.
      if (statusOf(error) === 404) return this.open();
      this.#fail(error);
    }
    this.#attach({ id: old.id, name: old.name });
  }

  async executions(): Promise<readonly ExecutionSummary[] | null> {
    return this.#fetchExecutions("");
  }

  async execution(requestId: string): Promise<ExecutionRecord | null> {
    return this.#fetchExecutions(`/${encodeURIComponent(requestId)}`);
  }

  close(): void {
    this.#closed = true;
    for (const type of activity) removeEventListener(type, this.#keepAlive, { capture: true });
    this.#connection?.dispose();
  }

  /** Keeps the type checker running while the learner reads, so that their next cell does not wait for it to restart. */
  readonly #keepAlive = (): void => {
    const now = performance.now();
    if (this.#lastRequestAt === null || now - this.#lastRequestAt < keepAliveMs || !this.isConnected) return;
    this.#lastRequestAt = now;
    const nothing = { code: "", cursor_pos: 0, detail_level: 0 as const, problems: true };
    this.#connection?.requestInspect(nothing).catch(() => undefined);
  };

  /** Fetches from the executions API. Returns null if the server refuses the request, as it does for an unknown id. */
  async #fetchExecutions<T>(path: string): Promise<T | null> {
    if (!this.#connection) return null;
    try {
      return await lab.request("GET", `/lab/api/kernels/${this.#connection.id}/executions${path}`);
    } catch (error) {
      if (error instanceof RefusedError) return null;
      throw error;
    }
  }

  #fail(error: unknown): never {
    this.#setStatus("dead");
    throw statusOf(error) === 401 ? new RefusedError(401, unauthorizedText) : error;
  }

  #setStatus(status: KernelStatus): void {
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
    void this.#fetchState(connection);
    this.#listener({ kind: "connected" });
  }

  /** Fetches the kernel's state after connecting, because iopub only reports changes. */
  async #fetchState(connection: KernelConnection): Promise<void> {
    const before = this.#statusCount;
    const model = await KernelAPI.getKernelModel(connection.id, this.#settings).catch(() => undefined);
    const isOutdated = connection !== this.#connection || before !== this.#statusCount;
    if (model && !isOutdated) this.#setStatus(model.execution_state === "busy" ? "busy" : "idle");
  }

  /** Tracks the status of execute requests only, since other requests, such as completions, also report busy and idle. */
  #followExecutions({ header, parent_header: parent, content }: KernelMessage.IIOPubMessage): void {
    if (header.msg_type !== "status" || !("msg_type" in parent)) return;
    if (parent.msg_type !== "execute_request" || !("execution_state" in content)) return;
    this.#statusCount += 1;
    if (content.execution_state === "busy" || content.execution_state === "idle")
      this.#setStatus(content.execution_state);
  }

  #onStatus(connection: KernelConnection, status: string): void {
    if (connection !== this.#connection) return;
    if (status === "dead") {
      this.#setStatus("dead");
      this.#listener({ kind: "died" });
    } else if (status === "starting") {
      this.#setStatus(status);
    } else if (status === "autorestarting" || status === "restarting") {
      this.#setStatus("restarting");
    }
  }

  /** Retries every second, because the library's own backoff waits for up to half a minute. */
  #onLost(connection: KernelConnection): void {
    if (connection !== this.#connection || this.#isLost) return;
    this.#setStatus("lost");
    const attempt = async (): Promise<void> => {
      if (connection !== this.#connection || !this.#isLost) return;
      await this.#tryReconnect();
      setTimeout(() => void attempt(), 1000);
    };
    setTimeout(() => void attempt(), 500);
  }

  /** Reconnects if the server is reachable, to a new kernel if the old one is gone. */
  async #tryReconnect(): Promise<void> {
    const connection = this.#connection;
    if (this.#closed || !connection || connection.isDisposed || this.isConnected) return;
    const answer = await lab.send("GET", `/api/kernels/${connection.id}`).catch(() => null);
    if (connection !== this.#connection || !this.#isLost) return;
    if (answer === null) this.#setStatus("lost");
    else if (answer.status === 401) this.#setStatus("refused");
    else if (answer.status === 404) await this.#replace(connection);
    // The connection may drop again, in which case the next attempt retries.
    else await connection.reconnect().catch(() => undefined);
  }

  /** Opens a new kernel after the server has restarted. */
  async #replace(gone: KernelConnection): Promise<void> {
    try {
      await this.open();
    } catch {
      // The server may have stopped again. The next attempt retries.
      this.#setStatus("lost");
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
