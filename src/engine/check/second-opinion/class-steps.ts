// Random runs can miss a rare step of a class. This file therefore leads a twin of each node from its start through all the steps that
// the search has recorded for it, once for each version of a state that a twin can tell from the others.
import {
  eachOutcome,
  sameData,
  TwinError,
  type Context,
  type Twins,
  type Model,
  type NodeId,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import type { RecordedCalls } from "../report.ts";
import { stepFault } from "../step.ts";
import { callPurely, muted } from "../surroundings.ts";
import type { BranchingTwins } from "./branching-twins.ts";

type Step<V extends ProtocolTypes> = RecordedCalls<V>["steps"][number];

/** Rebuilding a twin repeats only its handlers, which costs about this much of a step that is compared. */
const costOfRepeat = 0.1;

export class ClassSteps<V extends ProtocolTypes> {
  /** The steps whose state is all the class's own, so that the twin has left nothing in them to try. */
  readonly covered = new Set<Step<V>>();
  readonly #model: Model<V>;
  readonly #calls: RecordedCalls<V>;
  readonly #twins: BranchingTwins;
  readonly #tried = new Set<Step<V>>();
  #isComplete = true;

  constructor(model: Model<V>, calls: RecordedCalls<V>, twins: BranchingTwins) {
    this.#model = model;
    this.#calls = calls;
    this.#twins = twins;
  }

  /**
   * Returns whether the budget has sufficed to take every step of these nodes.
   * @throws StepFault if the pure step differs from the class.
   */
  takeAll(nodes: readonly NodeId[], budget: number): boolean {
    const twins = this.#twins;
    const cost = (): number => twins.steps + costOfRepeat * twins.repeats;
    const byNode = Map.groupBy(this.#calls.steps, ({ node }) => node);
    const total = nodes.reduce((sum, node) => sum + (byNode.get(node)?.length ?? 0), 0);
    for (const node of nodes) {
      const steps = byNode.get(node) ?? [];
      const limit = cost() + (budget * steps.length) / total;
      muted(() => this.#explore(node, steps, () => cost() > limit));
    }
    return this.#isComplete && this.#tried.size === total;
  }

  #explore(node: NodeId, steps: readonly Step<V>[], isSpent: () => boolean): void {
    const starts = steps.filter(({ input }) => input.kind === "start");
    const from = Map.groupBy(steps, ({ state, input }): unknown => (input.kind === "start" ? starts : state));
    const initial = this.#model.protocol.initial(node);
    const queue = starts.map((step) => ({ state: initial, steps: [step] }));
    const versions = new Map<unknown, Set<string>>();
    for (const { state, steps: next } of queue) {
      for (const step of this.#afterIdleSteps(state, next)) {
        checkpoint();
        if (isSpent()) return void (this.#isComplete = false);
        for (const [outcome, result] of this.#outcomesOf(step, state).entries()) {
          const after = this.#calls.outcomesOf!(step)[outcome]!.state;
          const version = this.#twins.beyondData(result.state);
          if (version !== undefined) this.covered.add(step);
          const known = versions.get(after) ?? versions.set(after, new Set()).get(after)!;
          if (known.size < known.add(version ?? "").size)
            queue.push({ state: result.state, steps: from.get(after) ?? [] });
        }
      }
    }
  }

  /** Most steps change nothing, and are tried together. Returns those that are left to compare one by one. */
  #afterIdleSteps(state: V["state"], steps: readonly Step<V>[]): readonly Step<V>[] {
    if (this.#twins.beyondData(state) === undefined) return steps;
    const [idle, changing]: [Step<V>[], Step<V>[]] = [[], []];
    for (const step of steps) (this.#isIdle(step) ? idle : changing).push(step);
    if (this.#twins.passing((twins) => idle.every((step) => this.#passes(step, state, twins)))) {
      for (const set of [this.#tried, this.covered]) for (const step of idle) set.add(step);
      return changing;
    }
    // One of them may have left hidden state for another.
    idle.reduce((before, step) => this.#outcomesOf(step, before)[0]?.state ?? before, state);
    return steps;
  }

  #isIdle(step: Step<V>): boolean {
    const outcomes = this.#calls.outcomesOf!(step);
    return outcomes.length === 1 && outcomes[0]!.state === step.state;
  }

  #passes(step: Step<V>, state: V["state"], twins: Twins): boolean {
    const [expected] = this.#calls.outcomesOf!(step);
    const context: Context = { self: step.node, now: step.now, choose: refuseToChoose, twins };
    try {
      const { answer } = callPurely(() => this.#model.protocol.step(state, step.input, context), step);
      return answer.state === state && sameData(answer.effects, expected!.effects);
    } catch {
      // The step is compared on its own, which reports the error.
      return false;
    }
  }

  #outcomesOf(step: Step<V>, state: V["state"]) {
    const [{ protocol }, twins, { node: self, now, input }] = [this.#model, this.#twins, step];
    this.#tried.add(step);
    try {
      return callPurely(
        () => [...eachOutcome((choose) => protocol.step(state, input, { self, now, choose, twins }))],
        step,
      ).answer;
    } catch (error) {
      if (!(error instanceof TwinError)) throw error;
      throw stepFault(protocol, step, "is not deterministic", error.message, error);
    }
  }
}

const refuseToChoose = (): never => {
  throw new RangeError("A step that chooses is compared on its own.");
};
