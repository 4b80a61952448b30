import { signal } from "@preact/signals";
import { type KnobValue, diagramMime, type Diagram } from "../../../figures/index.ts";
import type { Change } from "../../../engine/sim/index.ts";
import type { CellMessage, CellOutcome, CellRun, RunReply, RunRequest } from "../../host/kernel.ts";
import type { MimeBundle, Output } from "../../host/lessons.ts";
import { applyMessage, noOutputs } from "../outputs/reduce.ts";
import type { CodeCellModel, CellOverrides } from "./cell.ts";
import { type PageWorker, startWorker } from "../in-browser/start-worker.ts";
import { dependenciesOf } from "./staleness.ts";
import { shownOutputs } from "./stored.ts";

const noOverrides: CellOverrides = { knobs: {}, changes: [], outputs: null, problem: null };

/** Reruns cells in a web worker when their knobs (input widgets) change, without involving the kernel. */
export class KnobRuns {
  readonly #cells: () => readonly CodeCellModel[];
  readonly #runner = new KnobWorker();
  /** The cell whose latest change has yet to show its result. */
  readonly pending = signal<CodeCellModel | null>(null);

  constructor(cells: () => readonly CodeCellModel[]) {
    this.#cells = cells;
  }

  /** Runs the cell and its dependencies in advance, so that the first change of a knob responds immediately. */
  async prepare(cell: CodeCellModel): Promise<void> {
    // This run would supersede a change that is still running.
    if (cell.overrides.peek() === null && this.pending.peek() === null) await this.#run(cell, noOverrides);
  }

  /** Sets a knob. That produces a different simulated run, so the injected faults are cleared. */
  async turn(cell: CodeCellModel, label: string, value: KnobValue): Promise<void> {
    const before = cell.overrides.peek() ?? noOverrides;
    await this.#show(cell, { ...before, knobs: { ...before.knobs, [label]: value }, changes: [] });
  }

  /** Injects a fault into a simulated run. @param diagram the data of the output that draws the run. */
  async change(cell: CodeCellModel, diagram: MimeBundle, change: Change): Promise<void> {
    const before = cell.overrides.peek() ?? noOverrides;
    const shown = (before.outputs ?? shownOutputs(cell)).flatMap(changeableIn);
    const changes = shown.map((data, index) => {
      const known = before.changes[index] ?? [];
      return data === diagram ? [...known, change] : known;
    });
    await this.#show(cell, { ...before, changes });
  }

  async #show(cell: CodeCellModel, overrides: CellOverrides): Promise<void> {
    cell.overrides.value = overrides;
    this.pending.value = cell;
    const outcome = await this.#run(cell, overrides);
    if (outcome !== null) this.pending.value = null;
    const current = cell.overrides.peek();
    // The run was superseded, or the kernel has rerun the cell in the meantime.
    if (outcome === null || current === null) return;
    cell.overrides.value =
      outcome.kind === "failed"
        ? { ...current, problem: outcome.why }
        : { ...current, outputs: outputsOf(outcome.messages), problem: null };
  }

  /** Returns to the kernel's outputs. */
  reset(cell: CodeCellModel): void {
    cell.overrides.value = null;
  }

  close(): void {
    this.#runner.close();
  }

  async #run(cell: CodeCellModel, { knobs, changes }: CellOverrides): ReturnType<KnobWorker["run"]> {
    const earlier = dependenciesOf(this.#cells(), [cell])
      .filter(({ isManual }) => !isManual)
      .map(({ source, mayFail }) => ({
        source: source.peek(),
        mayFail,
      }));
    return this.#runner.run({ code: cell.source.peek(), earlier, knobs, changes });
  }
}

function changeableIn(output: Output): readonly MimeBundle[] {
  if (!("data" in output)) return [];
  const diagram = output.data[diagramMime] as Diagram | undefined;
  return diagram?.isChangeable === true ? [output.data] : [];
}

function outputsOf(messages: readonly CellMessage[]): readonly Output[] {
  return messages.reduce((state, message) => applyMessage(state, { id: "", ...message }), noOutputs).outputs;
}

/** How long a cell may run with its dependencies, which may be searches. The limit is shorter if another run is waiting. */
const timeouts = { alone: 60_000, awaited: 1_000 } as const;

interface Job {
  readonly run: CellRun;
  /** Called with null if a later run superseded this one. */
  readonly done: (outcome: CellOutcome | null) => void;
}

/**
 * Runs cells in a lazily started web worker. Of the runs requested while one is in progress, only the latest is kept. A
 * run that times out is stopped by terminating the worker.
 */
export class KnobWorker {
  readonly #start: () => PageWorker;
  #worker: PageWorker | null = null;
  #current: (Job & { readonly id: number; readonly startedAt: number }) | null = null;
  #next: Job | null = null;
  #count = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(start: () => PageWorker = () => startWorker("knobs")) {
    this.#start = start;
  }

  /** Resolves to the cell's outputs, or to null if a later run superseded this one. */
  async run(run: CellRun): Promise<CellOutcome | null> {
    return new Promise((done) => {
      this.#next?.done(null);
      this.#next = { run, done };
      if (this.#current === null) this.#startNext();
      else this.#setTimeout(this.#current.startedAt + timeouts.awaited - performance.now());
    });
  }

  close(): void {
    this.#next?.done(null);
    this.#next = null;
    this.#terminate(null);
  }

  #startNext(): void {
    const job = this.#next;
    if (job === null) return;
    this.#next = null;
    const id = ++this.#count;
    this.#current = { ...job, id, startedAt: performance.now() };
    this.#setTimeout(timeouts.alone);
    this.#worker ??= this.#createWorker();
    this.#worker.postMessage({ ...job.run, id } satisfies RunRequest);
  }

  #createWorker(): PageWorker {
    const worker = this.#start();
    worker.onmessage = ({ data }: MessageEvent<RunReply>) => {
      if (data.id === this.#current?.id) this.#finish(data.outcome);
    };
    worker.onerror = (event) => {
      const why = event.message || "The worker that runs cells could not be loaded.";
      this.#terminate({ kind: "failed", why });
    };
    return worker;
  }

  #setTimeout(ms: number): void {
    clearTimeout(this.#timer);
    const why = `The cell timed out after ${timeouts.alone / 1000} seconds.`;
    const stop = () => this.#terminate(this.#next === null ? { kind: "failed", why } : null);
    this.#timer = setTimeout(stop, Math.max(0, ms));
  }

  /** Terminates the worker, and finishes the current job with this outcome. */
  #terminate(outcome: CellOutcome | null): void {
    this.#worker?.terminate();
    this.#worker = null;
    this.#finish(outcome);
  }

  #finish(outcome: CellOutcome | null): void {
    clearTimeout(this.#timer);
    const job = this.#current;
    this.#current = null;
    job?.done(outcome);
    this.#startNext();
  }
}
