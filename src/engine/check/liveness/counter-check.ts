import {
  dataKey,
  sameData,
  formatValue,
  formatThrown,
  type Input,
  type NodeId,
  type ProtocolTypes,
  type Eventually,
  type Model,
  type StatePredicate,
  type SystemState,
  runOutcome,
} from "../../../protocols/core/index.ts";
import { formatList } from "../../../text/index.ts";
import { crashStride, outcomeOf, stepKind } from "../engine/step-kind.ts";
import { checkpoint } from "../interruption.ts";
import { ModelFault } from "../step-fault.ts";
import { shiftCounters } from "./relative-states.ts";
import type { StateGraph } from "./state-graph.ts";

/**
 * The offsets to add to all counters. The small offsets expose code that compares a counter with a small constant, and the last
 * one exposes any threshold below a million.
 */
const offsets = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 1_000_003];

/** A predicate is tested with all offsets in this many states, and with one offset in each further state. */
const statesWithAllOffsets = 100;

/**
 * Tests the premise of `counters`: adding the same offset to all counters changes neither the behaviour of a step nor
 * the result of a predicate. There are infinitely many offsets, so this is only a sample, and the verdict says so.
 */
export class CounterCheck<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #graph: StateGraph<V>;
  readonly #keys: ReadonlySet<string>;
  #hasCheckedMemories = false;
  /**
   * The steps that take a counter from `initial` or from a request. Such a counter is an absolute value, which is not lowered
   * with the rest of the state, so the graph may have the wrong target for these steps.
   */
  readonly absolute = new Set<number>();

  /** Tests every step of the graph. @throws ModelFault */
  constructor(model: Model<V>, graph: StateGraph<V>) {
    this.#model = model;
    this.#graph = graph;
    this.#keys = new Set(model.counters);
    for (let step = 0; step < graph.steps.size; step++) this.#checkStep(step);
  }

  get assumptions(): readonly string[] {
    return [
      `adding the same amount to every ${formatList([...this.#keys])} changes nothing (checked on a sample only)`,
    ];
  }

  /** Wraps a property so that its predicates throw a ModelFault if their result depends on the offset. */
  checked({ name, holds, whenever }: Eventually<V>): Eventually<V> {
    return {
      name,
      holds: this.#checked(`the \`eventually\` property "${name}"`, holds),
      ...(whenever && { whenever: this.#checked(`\`whenever\` of "${name}"`, whenever) }),
    };
  }

  get #names(): string {
    return [...this.#keys].join(", ");
  }

  #checkStep(id: number): void {
    checkpoint();
    const { actionCode, actionId, host } = this.#graph.steps.get(id);
    if (actionCode % crashStride === stepKind.crash || actionCode % crashStride === stepKind.drop) return;
    const { self, state, input } = this.#graph.steps.argumentsOf(host, actionId);
    const outcome = outcomeOf(actionCode);
    const result = this.#resultOf(self, state, input, outcome);
    for (const by of offsets) {
      const [higher, onHigher] = [shiftCounters(state, this.#keys, by), shiftCounters(input, this.#keys, by)];
      const expected = dataKey(shiftCounters(result, this.#keys, by));
      const matches = (from: V["state"], on: Input<V>): boolean =>
        dataKey(this.#resultOf(self, from, on, outcome)) === expected;
      if (!matches(higher, onHigher))
        this.#fail(
          `node ${self} behaves differently`,
          by,
          `on ${formatValue(input)} in the state ${formatValue(state)}`,
        );
      if (
        input.kind === "start"
          ? !matches(state, onHigher)
          : input.kind === "request" && !matches(higher, input)
      )
        this.absolute.add(id);
    }
  }

  /**
   * The part of a step's result that a search can observe. That excludes timer durations, which may well grow with the
   * round.
   */
  #resultOf(self: NodeId, state: V["state"], input: Input<V>, outcome: number): unknown {
    try {
      const { result, next } = runOutcome(outcome, (choose) =>
        this.#model.protocol.step(state, input, { self, now: 0, choose }),
      );
      const effects = result.effects.map((one) => (one.kind === "set-timer" ? { ...one, after: null } : one));
      return [result.state, effects, next === null];
    } catch (error) {
      return formatThrown(error);
    }
  }

  #checked(subject: string, predicate: StatePredicate<V>): StatePredicate<V> {
    let calls = 0;
    return (state) => {
      const answer = predicate(state);
      for (const by of ++calls <= statesWithAllOffsets ? offsets : [offsets[calls % offsets.length]!]) {
        if (predicate(this.#raisedView(state, by)) !== answer)
          this.#fail(
            `${subject} returns a different result`,
            by,
            `with the nodes ${formatValue(state.nodes)}`,
          );
      }
      return answer;
    };
  }

  /**
   * A view of the state with `by` added to its counters. Each part is shifted only when it is read, because a predicate's result
   * can be cached only if it has read nothing but the nodes.
   */
  #raisedView(state: SystemState<V>, by: number): SystemState<V> {
    return new Proxy(state, {
      get: (_, key: keyof SystemState<V>) => {
        if (key === "memories" && !this.#hasCheckedMemories) this.#checkMemories();
        return key === "requestsLeft" ? state[key] : shiftCounters(state[key], this.#keys, by);
      },
    });
  }

  /**
   * Tests that the safety properties commute with the offsets. This is needed only once a predicate reads their memories, because
   * the monitor states do not otherwise affect liveness.
   */
  #checkMemories(): void {
    this.#hasCheckedMemories = true;
    const { parts, observations, lessons } = this.#graph.space.tables.monitors.lessons;
    for (const [index, property] of (this.#model.properties ?? []).entries()) {
      const entries = lessons[index]!;
      for (let at = 0; at < entries.length; at += 3) {
        const [memory, { node, event }] = [parts[index]![entries[at]!], observations[entries[at + 1]!]!];
        const next = property.observe(memory, node, event);
        for (const by of offsets) {
          const higher = property.observe(
            shiftCounters(memory, this.#keys, by),
            node,
            shiftCounters(event, this.#keys, by),
          );
          if (!sameData(higher, shiftCounters(next, this.#keys, by)))
            this.#fail(`"${property.name}" returns a different memory`, by, `on ${formatValue(event)}`);
        }
      }
    }
  }

  #fail(what: string, by: number, where: string): never {
    throw new ModelFault(
      `\`counters\` (${this.#names}) must only be compared and incremented, but ${what} when all of them are ` +
        `${by === 1 ? "one" : by.toLocaleString("en")} higher, ${where}.`,
    );
  }
}
