import { interrupted, type CellError, type FromWorker } from "../../../../kernel/worker/protocol.ts";
import { Executions } from "../../../shared/executions.ts";
import type { Kernel, KernelListener, Language } from "../../../host/kernel.ts";
import type { ExecutionRecord, ExecutionSummary, RecordedMessage } from "../../../host/lessons.ts";
import { findDependencies } from "../../../shared/needed-cells.ts";
import type { CellText } from "./cell-process.ts";
import { CellOutputs } from "../../../../kernel/host/cell-outputs.ts";
import type { PageWorker } from "../start-worker.ts";

/** A cell that has run successfully. */
interface HistoryEntry {
  readonly source: string;
  /** Whether its variables exist in the current worker. */
  isLoaded: boolean;
}

/** A request to run a cell. `execution` is null for a silent rerun that only restores variables. */
interface Run extends CellText {
  readonly execution: string | null;
}

/**
 * The static site's kernel, which runs a lesson's cells in a web worker. The only way to interrupt a worker is to
 * terminate it, which loses all variables, so the next cell first silently reruns the cells that it depends on.
 */
export class BrowserKernel implements Kernel {
  readonly #start: () => PageWorker;
  readonly #listener: KernelListener;
  readonly #language: Language;
  readonly #events = new CellOutputs((cellId, type, content) => this.#publish(cellId, type, content));
  readonly #executions = new Executions();
  #isOpen = false;
  /** Null after a failure until the next cell runs, so that a worker that cannot load is not restarted in a loop. */
  #worker: PageWorker | null = null;
  /** The cells that have run without an error, oldest first. */
  #history: readonly HistoryEntry[] = [];
  /** The execution's request id for each run id. Entries are never removed, since a timer may print after its cell ends. */
  readonly #executionOf = new Map<number, string>();
  #queue: readonly Run[] = [];
  #current: Run | null = null;
  #count = 0;
  #ids = 0;

  /** @param language creates the language service, given a function that returns the sources run so far. */
  constructor(
    listener: KernelListener,
    start: () => PageWorker,
    language: (earlier: () => readonly string[]) => Language,
  ) {
    this.#listener = listener;
    this.#start = start;
    this.#language = language(() => this.#history.map(({ source }) => source));
  }

  get isConnected(): boolean {
    return this.#isOpen;
  }

  async open(): Promise<void> {
    this.#isOpen = true;
    this.#startWorker();
    this.#listener({ kind: "status", status: "idle" });
    this.#listener({ kind: "connected" });
  }

  execute(code: string, cellId: string): string {
    const requestId = `run-${crypto.getRandomValues(new Uint32Array(3)).join("-")}`;
    this.#executions.begin(cellId, requestId);
    this.#count += 1;
    const run = this.#newRun(code, `In [${this.#count}]`, requestId);
    const content = { code, execution_count: this.#count };
    // Defer the events until the caller has received the request id.
    queueMicrotask(() => {
      this.#emit(requestId, "status", { execution_state: "busy" });
      this.#emit(requestId, "execute_input", content);
      this.#queue = [...this.#queue, run];
      this.#next();
    });
    return requestId;
  }

  /** Does nothing, because cells cannot wait for input in the browser: see `docs/static-site.md`. */
  answer(): void {}

  async interrupt(): Promise<void> {
    if (this.#current === null) return;
    this.#abort(interrupted);
    this.#startWorker();
  }

  async reconnect(): Promise<void> {}

  async restart(): Promise<void> {
    this.#listener({ kind: "status", status: "restarting" });
    this.#stopWorker();
    this.#history = [];
    this.#executions.forget();
    this.#count = 0;
    await this.open();
  }

  async executions(): Promise<readonly ExecutionSummary[]> {
    return this.#executions.list();
  }

  async execution(requestId: string): Promise<ExecutionRecord | null> {
    return this.#executions.get(requestId) ?? null;
  }

  readonly complete: Language["complete"] = async (...args) => this.#language.complete(...args);
  readonly inspect: Language["inspect"] = async (...args) => this.#language.inspect(...args);
  readonly problems: Language["problems"] = async (code) => this.#language.problems(code);

  close(): void {
    this.#isOpen = false;
    // Terminating the worker also ends the running cell.
    if (this.#current) this.#listener({ kind: "status", status: "idle" });
    this.#stopWorker();
  }

  #startWorker(): PageWorker {
    const worker = this.#start();
    worker.onmessage = ({ data }: MessageEvent<FromWorker>) => this.#onMessage(data);
    worker.onerror = (event) => {
      const why = event.message || "its script could not be loaded";
      const sentence = `The worker that runs cells has stopped: ${why}. The next cell that you run restores the variables it needs.`;
      this.#abort({ ename: "WorkerEnded", evalue: sentence, traceback: [sentence] });
    };
    this.#worker = worker;
    return worker;
  }

  #stopWorker(): void {
    this.#events.flush();
    this.#worker?.terminate();
    this.#worker = null;
    this.#queue = [];
    this.#current = null;
    this.#events.markLost();
    for (const entry of this.#history) entry.isLoaded = false;
  }

  /** Terminates the worker, and fails the running and queued cells with this error. */
  #abort(error: CellError): void {
    const lost = [this.#current, ...this.#queue];
    this.#stopWorker();
    for (const run of lost) if (run?.execution) this.#fail(run.execution, error);
    this.#listener({ kind: "status", status: "idle" });
  }

  #newRun(source: string, label: string, execution: string | null): Run {
    const id = ++this.#ids;
    if (execution) this.#executionOf.set(id, execution);
    return { id, label, source, execution };
  }

  #next(): void {
    const [first, ...rest] = this.#queue;
    if (!first || this.#current || !this.#isOpen) return;
    const missing = first.execution ? this.#missingFor(first) : [];
    if (missing.length > 0) {
      for (const entry of missing) entry.isLoaded = true;
      const again = missing.map(({ source }) => this.#newRun(source, "an earlier cell", null));
      this.#queue = [...again, ...this.#queue];
      return this.#next();
    }
    this.#queue = rest;
    this.#current = first;
    this.#listener({ kind: "status", status: "busy" });
    const { id, label, source } = first;
    const worker = this.#worker ?? this.#startWorker();
    worker.postMessage({ id, label, source } satisfies CellText);
  }

  /** The cell's dependencies whose variables were lost with an earlier worker. */
  #missingFor({ source }: Run): readonly HistoryEntry[] {
    const wanted: HistoryEntry = { source, isLoaded: true };
    return findDependencies([...this.#history, wanted], wanted).filter(({ isLoaded: isThere }) => !isThere);
  }

  #remember(source: string): void {
    const others = this.#history.filter((entry) => entry.source !== source);
    this.#history = [...others, { source, isLoaded: true }];
  }

  #onMessage(message: FromWorker): void {
    if (message.kind !== "done") return this.#events.onMessage(message);
    this.#events.flush();
    const run = this.#current;
    if (run?.id !== message.cellId) return;
    this.#current = null;
    const { outcome } = message;
    if (run.execution) {
      if (outcome.kind === "ok") this.#remember(run.source);
      if (outcome.kind === "error") return this.#fail(run.execution, outcome.error);
      if (outcome.value) {
        const { data, metadata } = outcome.value;
        this.#emit(run.execution, "execute_result", { execution_count: this.#count, data, metadata });
      }
      this.#finish(run.execution);
    }
    this.#next();
  }

  #fail(execution: string, error: CellError): void {
    this.#emit(execution, "error", { ...error });
    this.#finish(execution);
    this.#next();
  }

  #finish(execution: string): void {
    if (this.#current === null && this.#queue.length === 0)
      this.#listener({ kind: "status", status: "idle" });
    this.#emit(execution, "status", { execution_state: "idle" });
  }

  /** Publishes an output under the execution that produced it, even if that has already finished. */
  #publish(cellId: number, type: string, content: RecordedMessage["content"]): void {
    const execution = this.#executionOf.get(cellId);
    if (execution) this.#emit(execution, type, content);
  }

  #emit(execution: string, type: string, content: RecordedMessage["content"]): void {
    const message = { id: `message-${++this.#ids}`, type, content, date: new Date().toISOString() };
    this.#executions.add(execution, message);
    this.#listener({ kind: "published", event: { ...message, parentId: execution } });
  }
}
