import type { CellMessage, CellOutcome, CellRun, RunReply, RunRequest } from "../../host/kernel.ts";
import { quickModule } from "./course-modules.ts";
import { CellOutputs } from "../../../../notebook/kernel/host/cell-outputs.ts";
import { CellProcess } from "./kernel/cell-process.ts";
import type { LoadModule } from "./kernel/modules.ts";
import {
  diagramMime,
  type Diagram,
  displayOf,
  spaceTime,
  withDisplay,
  type MimeBundle,
  type SpaceTimeFigure,
  type SpaceTimeOptions,
  tellChanges,
  tellResult,
  viewOf,
} from "../../../../course/figures/index.ts";
import { type Trace, whatIf, type Change } from "../../../../engine/sim/index.ts";

/** Runs a cell again and again, while its knobs turn. What it needs of earlier cells runs once. */
class CellRunner {
  readonly #cells: CellProcess;
  readonly #events = new CellOutputs((id, type, content) => {
    // What a timer shows later belongs to a run that is over.
    if (id === this.#id) this.#shown.push({ type, content });
  });
  /** The earlier cells that have run, in their order. */
  #ran: readonly string[] = [];
  #shown: CellMessage[] = [];
  #id = 0;

  constructor(importModule: LoadModule) {
    this.#cells = new CellProcess(importModule, (message) => this.#events.onMessage(message));
  }

  /** Runs the cell after those that have been prepared. */
  async run(code: string, knobs: CellRun["knobs"]): Promise<CellOutcome> {
    Reflect.set(globalThis, Symbol.for("paxoslab.knobs"), knobs);
    return this.#run(code, "this cell");
  }

  /** Runs the earlier cells that have not run yet, or not in this order. @returns why one failed, or null. */
  async prepare(earlier: readonly string[]): Promise<string | null> {
    const isContinued = this.#ran.every((source, place) => source === earlier[place]);
    if (!isContinued) this.#ran = [];
    Reflect.set(globalThis, Symbol.for("paxoslab.knobs"), {});
    for (const source of earlier.slice(this.#ran.length)) {
      const outcome = await this.#run(source, "an earlier cell");
      if (outcome.kind === "failed") return outcome.why;
      this.#ran = [...this.#ran, source];
    }
    return null;
  }

  async #run(source: string, label: string): Promise<CellOutcome> {
    this.#shown = [];
    this.#id += 1;
    const outcome = await this.#cells.run({ id: this.#id, label, source });
    this.#events.flush();
    if (outcome.kind === "error") {
      const { ename, evalue } = outcome.error;
      return { kind: "failed", why: `${ename}: ${evalue}` };
    }
    if (outcome.value) this.#shown.push({ type: "execute_result", content: { ...outcome.value } });
    return { kind: "done", messages: this.#shown };
  }
}

const runner = new CellRunner(async (specifier) => {
  const module = await quickModule(specifier);
  return specifier === "paxoslab/figures" ? { ...module, spaceTime: changeableSpaceTime } : module;
});

export const receive = (request: RunRequest): void => {
  void run(request).then((outcome) => postMessage({ id: request.id, outcome } satisfies RunReply));
};

async function run({ code, earlier, knobs, changes }: CellRun): Promise<CellOutcome> {
  // Diagrams of earlier cells do not count.
  const why = await runner.prepare(earlier);
  if (why !== null) return { kind: "failed", why };
  pending = [...changes];
  const outcome = await runner.run(code, knobs);
  try {
    // What cannot be sent, such as a function in a figure, shall fail here.
    return structuredClone(outcome);
  } catch (error) {
    return { kind: "failed", why: String(error) };
  }
}

/** What the reader has changed in each diagram that the cell has yet to show, in their order. */
let pending: (readonly Change[])[] = [];

/** Takes the place of `spaceTime`: it draws a run as it goes with the reader's changes. */
function changeableSpaceTime(trace: Trace, options: SpaceTimeOptions = {}): SpaceTimeFigure {
  const figure = spaceTime(trace, options);
  const draw = displayOf(figure);
  if (!figure.isChangeable || draw === null) return figure;
  return withDisplay(figure, () => {
    const changes = pending.shift() ?? [];
    return changes.length === 0 ? draw() : drawChanged(trace, options, changes);
  });
}

function drawChanged(trace: Trace, options: SpaceTimeOptions, changes: readonly Change[]): MimeBundle {
  const result = whatIf(trace, changes);
  if (result === null) throw new Error("this run cannot be repeated, so it cannot be changed.");
  const bundle = displayOf(spaceTime(result.trace, { ...options, before: trace }))!();
  const { words } = viewOf(trace, options);
  const told = tellChanges(result.changed, trace.names, words);
  const came = told.length === 0 ? null : tellResult(trace, result.trace, words);
  const diagram = bundle[diagramMime] as Diagram;
  return { ...bundle, [diagramMime]: { ...diagram, changes: came === null ? told : [...told, came] } };
}
