import { setTimeout as sleep } from "node:timers/promises";
import { withUnixLineEnds } from "../../platform/files/index.ts";
import {
  startKernel,
  type KernelSpec,
  describeExit,
  KernelDiedError,
  type ExecuteReply,
  type Kernel,
  type Message,
} from "../client/index.ts";
import { isRecord } from "../../text/index.ts";
import { FactCheck, type FalseFact } from "./fact-check.ts";
import { tagsOf, type CodeCell, type Notebook, type JsonObject, type Output } from "./types.ts";

export interface RunOptions {
  readonly kernel: KernelSpec;
  /** The working directory, against which imports and relative paths are resolved. */
  readonly cwd: string;
  /** The time limit of each cell, in milliseconds; unlimited by default. */
  readonly timeoutPerCell?: number;
  /** Interrupts the running cell and ends the run. */
  readonly signal?: AbortSignal;
  readonly onCell?: (progress: CellProgress) => void;
  /** Whether to check the lesson's fact comments against the run (see fact-check.ts). */
  readonly checkFacts?: boolean;
  /** Whether to continue after any cell that fails. A timeout or a dead kernel still ends the run. */
  readonly allowErrors?: boolean;
}

/** The progress of a run. `number` starts at 1, and both counts include only the cells that will run. */
export interface CellProgress {
  readonly state: "started" | "finished";
  readonly number: number;
  readonly total: number;
  /** In milliseconds. */
  readonly elapsed: number;
}

/** The notebook with new outputs, and how the run ended. */
export interface RunResult {
  readonly notebook: Notebook;
  readonly end: RunEnd;
  /** How many cells failed without the tag `raises-exception`. */
  readonly failed: number;
  /** With `checkFacts`, the facts that do not match the run. */
  readonly untrue: readonly FalseFact[];
}

export type RunEnd =
  | { readonly kind: "completed"; readonly cells: number }
  | (Exclude<CellEnd, { readonly kind: "ok" }> & StoppedAt);

/** The cell at which a run ended. */
interface StoppedAt {
  readonly number: number;
  readonly total: number;
  readonly source: string;
}

/**
 * Runs a notebook's code cells in order in a new kernel, stopping at the first failure. A cell tagged
 * `raises-exception` may fail, and one tagged `skip-execution` is skipped. Cells that the run does not reach keep their
 * outputs but lose their execution count, which belongs to an earlier run.
 *
 * What a cell's timers and promises print while later cells run belongs to that cell, and so does an uncaught error, which
 * counts as its failure. The run does not wait for them after the last cell.
 *
 * @throws KernelStartError
 */
export async function runNotebook(notebook: Notebook, options: RunOptions): Promise<RunResult> {
  const kernel = await startKernel(options.kernel, {
    cwd: options.cwd,
    // The input history is only for code that the user typed.
    env: { PAXOSLAB_KERNEL_HISTORY: "off" },
  });
  return runCells(notebook, kernel, options).finally(async () => kernel.shutdown());
}

/** Like {@link runNotebook}, but in a kernel that the caller has started and can go on using afterwards. */
export async function runCells(
  notebook: Notebook,
  kernel: Kernel,
  options: Omit<RunOptions, "kernel" | "cwd"> = {},
): Promise<RunResult> {
  const outputs = new OutputCollector();
  const facts = options.checkFacts ? new FactCheck(notebook) : undefined;
  /** The execution counts of the cells that ran, by index in the notebook. */
  const counts = new Map<number, number | null>();
  const toRun = cellsToRun(notebook);
  const total = toRun.length;
  /** The listener for each execute_request, which stays after its cell has finished. */
  const listeners = new Map<unknown, (message: Message) => void>();
  const unsubscribe = kernel.onMessage((channel, message) => {
    if (channel === "iopub") listeners.get(message.parent_header.msg_id)?.(message);
  });
  let uncaught: RunEnd | undefined;
  const failed = new Set<CodeCell>();
  /** Records a cell's failure, and returns whether the run continues. */
  const tolerate = (cell: CodeCell): boolean => {
    if (tagsOf(cell).includes("raises-exception")) return true;
    failed.add(cell);
    return options.allowErrors === true;
  };

  const runAll = async (): Promise<RunEnd> => {
    const { onCell, timeoutPerCell: timeout, signal } = options;
    for (const [position, { cell, index }] of toRun.entries()) {
      const [number, source] = [position + 1, withUnixLineEnds(cell.source)];
      if (signal?.aborted) return { kind: "interrupted", number, total, source };
      await facts?.beforeCell(kernel, index);
      const start = Date.now();
      onCell?.({ state: "started", number, total, elapsed: 0 });
      const onMessage = (message: Message): void => {
        outputs.onMessage(index, message);
        if (message.metadata["uncaught"] !== true || tolerate(cell)) return;
        uncaught ??= {
          kind: "failed",
          traceback: String(message.content["text"]).trimEnd(),
          number,
          total,
          source,
        };
      };
      const { end, executionCount } = await runCell(kernel, source, {
        timeout,
        signal,
        onMessage,
        listeners,
      });
      counts.set(index, executionCount);
      onCell?.({ state: "finished", number, total, elapsed: Date.now() - start });
      if (uncaught) return uncaught;
      if (end.kind !== "ok" && !(end.kind === "failed" && tolerate(cell)))
        return { ...end, number, total, source };
    }
    await facts?.afterLastCell(kernel);
    return uncaught ?? { kind: "completed", cells: total };
  };
  const end = await runAll().finally(unsubscribe);

  const cells = [...notebook.cells];
  for (const { cell, index } of toRun) {
    const results = counts.has(index) ? outputs.outputsOf(index) : cell.outputs;
    cells[index] = { ...cell, execution_count: counts.get(index) ?? null, outputs: results };
  }
  return { notebook: { ...notebook, cells }, end, failed: failed.size, untrue: facts?.untrue ?? [] };
}

function cellsToRun(notebook: Notebook): readonly { readonly cell: CodeCell; readonly index: number }[] {
  return notebook.cells.flatMap((cell, index) => {
    const isToRun =
      cell.cell_type === "code" && cell.source.trim() !== "" && !tagsOf(cell).includes("skip-execution");
    return isToRun ? [{ cell, index }] : [];
  });
}

interface RunCellOptions {
  /** In milliseconds. */
  readonly timeout: number | undefined;
  readonly signal: AbortSignal | undefined;
  readonly onMessage: (message: Message) => void;
  /** Where to register for the IOPub messages of a request, by its id. */
  readonly listeners: Map<unknown, (message: Message) => void>;
}

type CellEnd =
  | { readonly kind: "ok" }
  | { readonly kind: "failed"; readonly traceback: string }
  | { readonly kind: "timed-out"; readonly timeout: number }
  | { readonly kind: "interrupted" }
  | { readonly kind: "died"; readonly how: string };

/** How long to wait for the last output of an interrupted cell, in milliseconds. */
const graceMs = 2_000;

/** Runs one cell, and interrupts it on timeout or when the signal is aborted. */
async function runCell(
  kernel: Kernel,
  code: string,
  options: RunCellOptions,
): Promise<{ readonly end: CellEnd; readonly executionCount: number | null }> {
  // tslab prints tracebacks to stderr instead of including them in its reply.
  let stderr = "";
  const onMessage = (message: Message): void => {
    const { name, text } = message.content;
    if (message.header.msg_type === "stream" && name === "stderr") stderr += String(text);
    options.onMessage(message);
  };
  const done = executeWithRetries(kernel, code, (id) => options.listeners.set(id, onMessage));
  const stopReason = await reasonToStop(done, options);
  if (stopReason) {
    // A kernel that ignores the interrupt is killed when it is shut down.
    const interrupted = kernel.interrupt().then(async () => done);
    await Promise.race([interrupted.catch(() => undefined), sleep(graceMs, undefined, { ref: false })]);
    return { end: stopReason, executionCount: null };
  }
  const result = await done;
  if (result instanceof KernelDiedError)
    return { end: { kind: "died", how: describeExit(result.reason) }, executionCount: null };
  const isOk = result.status === "ok";
  const end: CellEnd = isOk ? { kind: "ok" } : { kind: "failed", traceback: formatTraceback(result, stderr) };
  return { end, executionCount: result.execution_count };
}

/** Resolves with the reason for stopping the cell early, or with undefined if the cell finishes first. */
async function reasonToStop(done: Promise<unknown>, options: RunCellOptions): Promise<CellEnd | undefined> {
  const { timeout, signal } = options;
  const stop = Promise.withResolvers<CellEnd | undefined>();
  const abort = (): void => stop.resolve({ kind: "interrupted" });
  const timer =
    timeout === undefined
      ? undefined
      : setTimeout(() => stop.resolve({ kind: "timed-out", timeout }), timeout);
  signal?.addEventListener("abort", abort);
  if (signal?.aborted) abort();
  try {
    return await Promise.race([stop.promise, done.then(() => undefined)]);
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
}

/**
 * Retries aborted requests, because a kernel may briefly abort whatever follows a failure (tslab does so for 200 ms).
 */
async function executeWithRetries(
  kernel: Kernel,
  code: string,
  onRequest: (id: string) => void,
): Promise<ExecuteReply | KernelDiedError> {
  try {
    for (let attempt = 1; ; attempt += 1) {
      const execution = kernel.execute(code, { stopOnError: false });
      onRequest(execution.id);
      const reply = await execution.reply;
      if (reply.status === "ok" || reply.status === "error" || attempt === 10) return reply;
      await sleep(50);
    }
  } catch (error) {
    if (error instanceof KernelDiedError) return error;
    throw error;
  }
}

function formatTraceback({ traceback }: ExecuteReply, stderr: string): string {
  if (Array.isArray(traceback) && traceback.length > 0) return traceback.join("\n");
  return stderr.trimEnd() || "The kernel reported a failure and gave no reason.";
}

/** Collects the IOPub messages of a run into the outputs of each cell, in nbformat. */
export class OutputCollector {
  readonly #byCell = new Map<number, Entry[]>();
  /** Cells whose outputs are cleared when the next one arrives. */
  readonly #clearing = new Set<number>();

  outputsOf(cell: number): readonly Output[] {
    return (this.#byCell.get(cell) ?? []).map((entry) => entry.output);
  }

  /** @param cell the index of the running cell. */
  onMessage(cell: number, message: Message): void {
    const { content } = message;
    const type = message.header.msg_type;
    const id = isRecord(content["transient"]) ? content["transient"]["display_id"] : undefined;
    const output = toOutput(type, content);
    if (output) this.#add(cell, { output, displayId: id });
    else if (type === "clear_output" && content["wait"] === true) this.#clearing.add(cell);
    else if (type === "clear_output") this.#byCell.set(cell, []);
    else if (type === "update_display_data" && typeof id === "string") {
      // A later cell may update a display.
      for (const entry of [...this.#byCell.values()].flat()) {
        if (entry.displayId === id) entry.output = { ...entry.output, ...dataAndMetadataOf(content) };
      }
    }
  }

  #add(cell: number, entry: Entry): void {
    const entries = this.#clearing.delete(cell) ? [] : (this.#byCell.get(cell) ?? []);
    this.#byCell.set(cell, entries);
    const [last, next] = [entries.at(-1)?.output, entry.output];
    if (last?.output_type === "stream" && next.output_type === "stream" && last.name === next.name) {
      entries[entries.length - 1] = { output: { ...last, text: last.text + next.text } };
    } else entries.push(entry);
  }
}

interface Entry {
  output: Output;
  readonly displayId?: unknown;
}

/**
 * Converts an IOPub message to an output. Returns undefined for messages that a file does not store, such as
 * execute_input and comm messages.
 */
function toOutput(type: string, content: JsonObject): Output | undefined {
  const { name, text, execution_count: count, ename, evalue, traceback } = content;
  switch (type) {
    case "stream":
      return { output_type: type, name: name === "stderr" ? name : "stdout", text: String(text) };
    case "display_data":
      return { output_type: type, ...dataAndMetadataOf(content) };
    case "execute_result":
      return {
        output_type: type,
        execution_count: typeof count === "number" ? count : null,
        ...dataAndMetadataOf(content),
      };
    case "error": {
      const lines = Array.isArray(traceback) ? traceback.map(String) : [];
      return { output_type: type, ename: String(ename), evalue: String(evalue), traceback: lines };
    }
    default:
      return undefined;
  }
}

function dataAndMetadataOf({ data, metadata }: JsonObject): {
  readonly data: JsonObject;
  readonly metadata: JsonObject;
} {
  return { data: isRecord(data) ? data : {}, metadata: isRecord(metadata) ? metadata : {} };
}
