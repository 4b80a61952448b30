import type { CellMessage, CellOutcome, CellRun, RunReply, RunRequest } from "../../host/kernel.ts";
import { quickModule } from "./course-modules.ts";
import { CellOutputs } from "../../../kernel/host/cell-outputs.ts";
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
  describeChanges,
  describeResult,
  viewOf,
} from "../../../figures/index.ts";
import { type Trace, whatIf, type Change } from "../../../engine/sim/index.ts";

/** Reruns a cell whenever its knobs change. Its dependencies run only once. */
class CellRunner {
  readonly #cells: CellProcess;
  readonly #events = new CellOutputs((id, type, content) => {
    // Ignore output from timers that an earlier run started.
    if (id === this.#id) this.#shown.push({ type, content });
  });
  /** The sources of the dependencies that have run, in order. */
  #ran: readonly string[] = [];
  #shown: CellMessage[] = [];
  #id = 0;

  constructor(importModule: LoadModule) {
    this.#cells = new CellProcess(importModule, (message) => this.#events.onMessage(message));
  }

  /** Runs the cell. Call `prepare` first to run its dependencies. */
  async run(code: string, knobs: CellRun["knobs"]): Promise<CellOutcome> {
    Reflect.set(globalThis, Symbol.for("paxoslab.knobs"), knobs);
    // Otherwise `total += x` would add up the values that the slider has passed.
    const { variables } = this.#cells;
    const before = variables.snapshot();
    return this.#run(code, "this cell").finally(() => variables.restore(before));
  }

  /** Runs the remaining dependencies, or all of them if the list has changed. @returns an error message, or null. */
  async prepare(earlier: CellRun["earlier"]): Promise<string | null> {
    const isContinued = this.#ran.every((source, index) => source === earlier[index]?.source);
    if (!isContinued) this.#ran = [];
    Reflect.set(globalThis, Symbol.for("paxoslab.knobs"), {});
    for (const { source, mayFail } of earlier.slice(this.#ran.length)) {
      const outcome = await this.#run(source, "an earlier cell");
      if (outcome.kind === "failed" && !mayFail) return outcome.why;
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

// The lessons' scenes do not import `paxoslab/figures`, and find the replacement here: see course/scenes/output.ts.
Reflect.set(globalThis, Symbol.for("paxoslab.spaceTime"), changeableSpaceTime);

const runner = new CellRunner(async (specifier) => {
  const module = await quickModule(specifier);
  return specifier === "paxoslab/figures" ? { ...module, spaceTime: changeableSpaceTime } : module;
});

export const receive = (request: RunRequest): void => {
  void run(request).then((outcome) => postMessage({ id: request.id, outcome } satisfies RunReply));
};

async function run({ code, earlier, knobs, changes }: CellRun): Promise<CellOutcome> {
  // Run the dependencies before setting `pending`, so that their diagrams do not take the faults meant for this cell's.
  const why = await runner.prepare(earlier);
  if (why !== null) return { kind: "failed", why };
  pending = [...changes];
  const outcome = await runner.run(code, knobs);
  try {
    // Fail here, with a message, if the outcome cannot be posted, for example because a figure contains a function.
    return structuredClone(outcome);
  } catch (error) {
    return { kind: "failed", why: String(error) };
  }
}

/** The faults to inject into each diagram that the cell has yet to display, in order. */
let pending: (readonly Change[])[] = [];

/** Replaces `spaceTime` with a version that replays the run with the reader's injected faults. */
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
  if (result === null) throw new Error("this run cannot be replayed, so faults cannot be injected into it.");
  const bundle = displayOf(spaceTime(result.trace, { ...options, before: trace }))!();
  const { words } = viewOf(trace, options);
  const descriptions = describeChanges(result.changed, trace.names, words);
  const effect = descriptions.length === 0 ? null : describeResult(trace, result.trace, words);
  const diagram = bundle[diagramMime] as Diagram;
  return {
    ...bundle,
    [diagramMime]: { ...diagram, changes: effect === null ? descriptions : [...descriptions, effect] },
  };
}
