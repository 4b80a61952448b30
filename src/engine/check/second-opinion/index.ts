// A search runs the model's code on copies, caches its results and leaves out states. Before its verdict counts as a proof, the second
// opinion looks for a difference between that and the program as it was written. Its budgets count steps, so that it does the same
// work on every machine.
import {
  namesOf,
  runOutcome,
  type Model,
  type NodeId,
  type ProtocolTypes,
  type Twins,
} from "../../../protocols/core/index.ts";
import type { RecordedCalls, Report } from "../report.ts";
import { callPurely, muted } from "../surroundings.ts";
import { BranchingTwins } from "./branching-twins.ts";
import { ClassSteps } from "./class-steps.ts";
import { Originals } from "./originals.ts";
import { PlainRuns } from "./plain-runs.ts";

/** The calls that each repetition of the search's work may make: some for any model, and more for each call of the search. */
const budget = { min: 20_000, perCall: 1.5, max: 400_000 };

/** The steps of random runs for a class about which nothing has been proved. */
const stepsWithoutProof = 300;

const overruled =
  "The search had missed this violation, and one of the random runs that check its verdict found it; there may be a shorter counterexample. " +
  "Unless the search rested on an assumption or on fingerprints, that is a bug in paxoslab: please report it.";

export class SecondOpinion<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #twins: BranchingTwins;

  constructor(model: Model<V>) {
    this.#model = model;
    this.#twins = new BranchingTwins();
  }

  /**
   * Returns the report of an exhaustive search, with the violation that a random run has found or else with what was only sampled.
   * @throws StepFault or ModelFault if the model's code behaves differently on the original data.
   */
  on(report: Report<V>, calls: RecordedCalls<V>): Report<V> {
    const [model, twins] = [this.#model, this.#twins];
    const limit = Math.min(budget.max, budget.min + budget.perCall * report.handlerCalls);
    // The runs come first, because they can say how a faulty step is reached.
    const runs = new PlainRuns(model, report, twins);
    runs.play();
    const classSteps = new ClassSteps(model, calls, twins);
    const isClassComplete = runs.violation !== null || classSteps.takeAll(this.#classNodes(), limit);
    const { violation } = runs;
    if (violation !== null) return { ...report, ended: "violation", violation, gaps: [], warning: overruled };
    const originals = new Originals(model, calls, limit);
    const areStepsComplete = originals.repeatSteps(
      calls.steps.filter((step) => !classSteps.covered.has(step)),
    );
    const sampled = [
      !isClassComplete && "the class behaves the same when its fields are copied",
      !areStepsComplete && "no step compares objects by identity",
      !originals.repeatObservations() && "no property compares objects by identity",
    ].flatMap((clause) => (clause === false ? [] : `${clause} (checked on a sample only)`));
    const assumptions = [...(report.assumptions ?? []), ...twins.assumptions, ...sampled];
    return assumptions.length === 0 ? report : { ...report, assumptions };
  }

  /**
   * For a search that has proved nothing, which must still have searched the right program.
   * @throws StepFault if the model has a class whose pure step differs from it in a random run.
   */
  onClasses(): void {
    if (this.#classNodes().length === 0) return;
    const unjudged = { ...this.#model, properties: [], invariants: [], stepInvariants: [], eventually: [] };
    new PlainRuns(unjudged, { generated: 0, handlerCalls: 0 }, this.#twins).play(stepsWithoutProof);
  }

  /** Call this once pending promises have settled. @throws TwinError if a class has gone on after its step. */
  requireIdle(): void {
    this.#twins.requireIdle();
  }

  /** The nodes that start a class. Only a class asks its context for twins, whatever wraps it. */
  #classNodes(): readonly NodeId[] {
    const { protocol } = this.#model;
    const found = new Set<NodeId>();
    for (const self of namesOf(this.#model).keys()) {
      const twins: Twins = { step: () => void found.add(self) };
      const start = (): unknown =>
        runOutcome(0, (choose) =>
          protocol.step(
            protocol.initial(self),
            { kind: "start", persisted: null },
            { self, now: 0, choose, twins },
          ),
        );
      muted(() => callPurely(start));
    }
    return [...found];
  }
}
