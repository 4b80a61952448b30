// Random runs can miss a rare step of a class. This file therefore leads a twin of each node from its start through all the steps that
// the search has recorded for it, once for each version of a state that a twin can tell from the others.
import {
  dataKey,
  eachOutcome,
  groupedBy,
  TwinError,
  type Input,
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
  /** Whether sorting has changed what a step does. The way to that step may be one that no run takes, so this is not an error. */
  suspectsOrder = false;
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
    const byNode = groupedBy(this.#calls.steps, ({ node }) => node);
    const total = nodes.reduce((sum, node) => sum + (byNode.get(node)?.length ?? 0), 0);
    twins.keepsIdleSteps = false;
    for (const node of nodes) {
      const steps = byNode.get(node) ?? [];
      const limit = cost() + (budget * steps.length) / total;
      muted(() => this.#explore(node, steps, () => cost() > limit));
    }
    twins.keepsIdleSteps = true;
    return this.#isComplete && this.#tried.size === total;
  }

  #explore(node: NodeId, steps: readonly Step<V>[], isSpent: () => boolean): void {
    const starts = steps.filter(({ input }) => input.kind === "start");
    const from = groupedBy(steps, ({ state, input }): unknown => (input.kind === "start" ? starts : state));
    const restarts = groupedBy(starts, ({ input }) => dataKey(diskOf(input)));
    const disks = new Set<string>();
    const initial = this.#model.protocol.initial(node);
    const queue = starts.map((step) => ({ state: initial, steps: [step], disk: diskOf(step.input) }));
    const versions = new Map<unknown, Set<string>>();
    for (const { state, steps: next, disk } of queue) {
      for (const step of next) {
        checkpoint();
        if (isSpent()) return void (this.#isComplete = false);
        const input = step.input.kind === "start" ? { ...step.input, persisted: disk } : step.input;
        for (const [outcome, result] of this.#outcomesOf(step, state, input).entries()) {
          const after = this.#calls.stateAfter(step, outcome);
          const version = this.#twins.beyondData(result.state);
          if (version !== undefined) this.covered.add(step);
          const known = versions.get(after) ?? versions.set(after, new Set()).get(after)!;
          if (known.size < known.add(version ?? "").size)
            queue.push({ state: result.state, steps: from.get(after) ?? [], disk: null });
          for (const effect of result.effects) {
            if (effect.kind !== "persist" || this.#twins.asInserted(effect.value) === effect.value) continue;
            if (disks.size === disks.add(dataKey(this.#twins.asInserted(effect.value))).size) continue;
            queue.push({
              state: initial,
              steps: restarts.get(dataKey(effect.value)) ?? [],
              disk: effect.value,
            });
          }
        }
      }
    }
  }

  #outcomesOf(step: Step<V>, state: V["state"], input: Input<V>) {
    const [{ protocol }, twins, { node: self, now }] = [this.#model, this.#twins, step];
    this.#tried.add(step);
    try {
      return callPurely(
        () => [...eachOutcome((choose) => protocol.step(state, input, { self, now, choose, twins }))],
        step,
      ).answer;
    } catch (error) {
      if (!(error instanceof TwinError)) throw error;
      if (error.sortedPlace === null)
        throw stepFault(protocol, step, "is not deterministic", error.message, error);
      twins.sortedPlaces.add(error.sortedPlace);
      this.suspectsOrder = true;
      return [];
    }
  }
}

const diskOf = <V extends ProtocolTypes>(input: Input<V>): V["persisted"] | null =>
  input.kind === "start" ? input.persisted : null;
