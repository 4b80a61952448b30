/**
 * Runs a lesson's cells one at a time, and keeps their outputs in sync with the kernel, which other tabs may share.
 *
 * After a reload, a reconnection or another tab's run, `#catchUp` replays the host's record of each execution. For
 * example, if the page reloads after a cell has printed lines 1 and 2, the record supplies those two. Line 3 may arrive
 * live during the fetch, so it is buffered, applied afterwards, and dropped if the record has it too.
 *
 * Invariant: this page has at most one execute request in flight (`#current`), and the other cells wait in `#queue`.
 */

import { batch, signal } from "@preact/signals";
import type { Kernel, KernelEvent, KernelListener, KernelStatus } from "../../host/kernel.ts";
import type { ExecutionSummary } from "../../host/lessons.ts";
import { applyMessage, updateDisplay, withoutQuestion, type Question } from "../outputs/reduce.ts";
import {
  rememberResult,
  showResult,
  type CellModel,
  type CodeCellModel,
  type RunState,
  hasError,
  isPending,
} from "./cell.ts";
import { Execution, type Change } from "./execution.ts";

export interface RunnerOptions {
  readonly cells: () => readonly CellModel[];
  /** Called when outputs have changed and need saving. */
  readonly changed: () => void;
  /** Called when a cell that this page started has finished. */
  readonly ended: (cell: CodeCellModel) => void;
  readonly failed: (message: string) => void;
  /** The current fingerprint of a cell and its dependencies, or null if unknown. */
  readonly fingerprint: (cell: CodeCellModel) => string | null;
}

interface QueuedCell {
  readonly cell: CodeCellModel;
  readonly code: string;
  readonly fingerprint: string | null;
  /** The state to restore if the cell is dequeued without running. */
  readonly before: RunState;
}

export class Runner {
  readonly kernel: Kernel;
  readonly status = signal<KernelStatus>("connecting");
  /** Whether a server restart has replaced the kernel, and no cell has run since. */
  readonly isReplaced = signal(false);
  /** A progress announcement for screen readers. */
  readonly announcement = signal("");
  /** Resolves once the page has caught up with the kernel's executions. */
  readonly ready: Promise<void>;
  #resolveReady = (): void => undefined;
  readonly #options: RunnerOptions;
  readonly #executions = new Map<string, Execution>();
  #queue: readonly QueuedCell[] = [];
  #current: string | null = null;

  constructor(kernelFor: (listener: KernelListener) => Kernel, options: RunnerOptions) {
    this.#options = options;
    this.ready = new Promise((resolve) => (this.#resolveReady = resolve));
    const onMessage = batchPerFrame<KernelEvent>((events) =>
      batch(() => events.forEach((event) => this.#onMessage(event))),
    );
    this.kernel = kernelFor((notification) => {
      if (notification.kind === "status") this.status.value = notification.status;
      else if (notification.kind === "published") onMessage(notification.event);
      else if (notification.kind === "connected") void this.#catchUp(false);
      else this.#abandon(notification.kind === "died" ? "the kernel died" : "the lab was restarted");
      if (notification.kind === "replaced") this.isReplaced.value = true;
    });
  }

  /** Queues cells in the order given. An unexpected error, an interrupt or a restart empties the queue. */
  run(cells: readonly CodeCellModel[]): void {
    const idle = cells.filter((cell) => !isPending(cell));
    if (idle.length > 0) this.isReplaced.value = false;
    const waiting = idle.map((cell): QueuedCell => {
      const fingerprint = this.#options.fingerprint(cell);
      return { cell, code: cell.source.peek(), fingerprint, before: cell.run.peek() };
    });
    this.#queue = [...this.#queue, ...waiting];
    batch(() => {
      for (const cell of idle) {
        rememberResult(cell);
        cell.run.value = { kind: "queued" };
        cell.note.value = null;
      }
    });
    this.#next();
  }

  /** Replies to a running cell's input request. Null cancels it. */
  answer(cell: CodeCellModel, question: Question, value: string | null): void {
    if (cell.outputs.peek().question !== question) return;
    this.kernel.answer(question.id, value);
    const content = value === null ? { status: "aborted" } : { status: "ok", value };
    const reply = { id: `answer-${question.id}`, type: "input_reply", content };
    cell.outputs.value = applyMessage(cell.outputs.peek(), reply);
    this.#options.changed();
  }

  async interrupt(): Promise<void> {
    const running = this.#current === null ? undefined : this.#executions.get(this.#current);
    this.#emptyQueue(`${running ? this.#nameOf(running.cell) : "the kernel"} was interrupted`);
    await this.#attempt(this.kernel.interrupt());
  }

  async reconnect(): Promise<void> {
    await this.#attempt(this.kernel.reconnect());
  }

  async restart(): Promise<void> {
    this.#abandon("the kernel was restarted");
    await this.#attempt(this.kernel.restart());
  }

  async #attempt(work: Promise<void>): Promise<void> {
    try {
      await work;
    } catch (error) {
      this.#options.failed((error as Error).message);
    }
  }

  #next(): void {
    const [first, ...rest] = this.#queue;
    if (!first || this.#current !== null || !this.kernel.isConnected) return;
    const { cell, code, fingerprint } = first;
    this.#queue = rest;
    const requestId = this.kernel.execute(code, cell.id);
    this.#current = requestId;
    const execution = new Execution(requestId, cell, false);
    this.#executions.set(requestId, execution);
    execution.begin();
    cell.runFingerprint.value = fingerprint;
    this.announcement.value = `Running ${this.#nameOf(cell)}.`;
    this.#options.changed();
  }

  #onMessage(event: KernelEvent): void {
    const execution = this.#executions.get(event.parentId);
    if (event.type === "update_display_data") this.#updateDisplays(event);
    else if (execution) this.#onChange(execution, execution.show(event));
    // Another client, such as a second tab, has started a cell on this kernel.
    else if (event.type === "execute_input") void this.#catchUp(true);
  }

  /** Applies a display update. The display may be in any cell, including one whose outputs are being fetched. */
  #updateDisplays(event: KernelEvent): void {
    for (const execution of this.#executions.values()) execution.holdBack(event);
    for (const cell of this.#options.cells()) {
      if (cell.kind === "code") cell.outputs.value = updateDisplay(cell.outputs.peek(), event.content);
    }
    this.#options.changed();
  }

  #onChange({ requestId, cell, isForeign }: Execution, change: Change | null): void {
    if (change !== null && !isForeign) this.#options.changed();
    if (this.#current !== requestId) return;
    // A failure cancels the cells queued so far, but not those that the learner queues afterwards.
    if (change === "threw" && !cell.mayFail) this.#emptyQueue(`${this.#nameOf(cell)} failed`);
    if (change !== "ended") return;
    this.announcement.value = `${hasError(cell) ? "Error in" : "Finished"} ${this.#nameOf(cell)}.`;
    this.#current = null;
    this.#next();
    this.#options.ended(cell);
  }

  /** Replays the messages that this page missed. @param isForeign whether another tab's run triggered this. */
  async #catchUp(isForeign: boolean): Promise<void> {
    try {
      const summaries = await this.kernel.executions();
      // The kernel is gone, which it reports through a separate event.
      if (summaries === null) return;
      for (const summary of summaries) await this.#replay(summary, isForeign);
      batch(() => this.#reconcile(summaries));
    } catch (error) {
      this.#options.failed((error as Error).message);
    }
    this.#resolveReady();
    this.#next();
  }

  async #replay(summary: ExecutionSummary, isForeign: boolean): Promise<void> {
    const { cellId, requestId } = summary;
    const cell = this.#options.cells().find(({ id }) => id === cellId);
    if (cell?.kind !== "code" || !this.#hasUnseenMessages(cell, summary, isForeign)) return;
    const execution = new Execution(requestId, cell, isForeign);
    this.#executions.set(requestId, execution);
    execution.hold();
    const record = await this.kernel.execution(requestId);
    batch(() => {
      const held = execution.release();
      // Another tab has run the cell again meanwhile.
      if (record === null) return;
      const run = cell.run.peek();
      const isKnown = run.kind === "running" && run.requestId === requestId;
      execution.begin();
      if (!isKnown) cell.runFingerprint.value = null;
      for (const message of [...record.messages, ...held]) this.#onChange(execution, execution.show(message));
      // If the kernel died during the execution, the record has no final "idle" message.
      if (record.finished && cell.run.peek().kind === "running")
        this.#onChange(execution, execution.end(null));
    });
  }

  /** Whether the execution has messages that its cell does not show yet. */
  #hasUnseenMessages(
    cell: CodeCellModel,
    { requestId, finished }: ExecutionSummary,
    isForeign: boolean,
  ): boolean {
    const run = cell.run.peek();
    if (run.kind === "never") return true;
    if (run.kind === "queued") return false;
    if (run.requestId === requestId) return run.kind === "running" && !(isForeign && !finished);
    // The cell may have been run again since this list was made.
    return !(run.kind === "running" && this.#executions.has(run.requestId));
  }

  #reconcile(summaries: readonly ExecutionSummary[]): void {
    const known = new Map(summaries.map((summary) => [summary.requestId, summary]));
    for (const cell of this.#options.cells()) {
      if (cell.kind !== "code") continue;
      const before = cell.run.peek();
      if (before.kind === "running" && !known.has(before.requestId)) {
        // Our own request may still be in flight. Any other unknown run will never finish.
        const isInFlight = before.requestId === this.#current && this.#executions.has(before.requestId);
        if (!isInFlight) abandonRun(cell);
      }
      const run = cell.run.peek();
      // Outputs outlive their kernel, so flag those whose variables are gone.
      if (run.kind === "finished")
        cell.isOld.value = known.get(run.requestId)?.isOld ?? !known.has(run.requestId);
    }
  }

  /** @param why completes the sentence "Not run, because …". */
  #emptyQueue(why: string): void {
    batch(() => {
      for (const { cell, before } of this.#queue) {
        cell.run.value = before;
        const shown = before.kind === "finished" ? " The output is from the previous run." : "";
        cell.note.value = `Not run, because ${why}.${shown}`;
      }
    });
    this.#queue = [];
  }

  #nameOf(cell: CodeCellModel): string {
    const code = this.#options.cells().filter(({ kind }) => kind === "code");
    return `code cell ${code.indexOf(cell) + 1}`;
  }

  /** Cancels the running and queued cells after the kernel has gone. */
  #abandon(why: string): void {
    batch(() => {
      this.#emptyQueue(why);
      this.#current = null;
      this.#executions.clear();
      for (const cell of this.#options.cells()) {
        if (cell.kind !== "code") continue;
        cell.isOld.value = cell.run.peek().kind === "finished";
        if (cell.run.peek().kind !== "running") continue;
        cell.run.value = { kind: "never" };
        cell.note.value = `Did not finish, because ${why}.`;
        cell.outputs.value = withoutQuestion(cell.outputs.peek());
      }
    });
    this.#options.changed();
  }
}

/** Abandons a run that will never finish, and restores the previous result if there is one. */
function abandonRun(cell: CodeCellModel): void {
  const earlier = cell.earlier.peek();
  if (earlier) showResult(cell, earlier);
  else cell.run.value = { kind: "never" };
  cell.note.value = earlier
    ? "The last run did not finish. The output is from the previous run."
    : "The last run did not finish.";
}

/** Batches items per animation frame, so that a flood of messages causes only one redraw per frame. */
function batchPerFrame<T>(handle: (items: readonly T[]) => void): (item: T) => void {
  let waiting: T[] = [];
  const flush = () => {
    if (waiting.length === 0) return;
    const items = waiting;
    waiting = [];
    handle(items);
  };
  return (item) => {
    waiting.push(item);
    if (waiting.length > 1) return;
    if (document.hidden) setTimeout(flush, 100);
    else requestAnimationFrame(flush);
    // Fallback for a page that becomes hidden, and so stops getting frames, before the frame arrives.
    setTimeout(flush, 400);
  };
}
