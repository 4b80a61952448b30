/** The steps of single nodes, by number. Each is computed once, because a step of a class costs as much as sixty lookups. */
import { callPurely, ModelFault } from "../../engine/check/index.ts";
import {
  eachOutcome,
  orderedKey,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type ProtocolTypes,
} from "../../protocols/core/index.ts";
import { kindOf } from "../../figures/index.ts";

type V = ProtocolTypes;

/** An input for one node. */
export interface Stimulus {
  readonly to: NodeId;
  readonly input: Input<V>;
  /** The remaining fields describe a message. */
  readonly from?: NodeId;
  readonly kind?: string;
  /** The same for all copies of a broadcast. */
  readonly body?: string;
  /** A bit for each of the requested values that it mentions. */
  readonly mentions: number;
}

interface Local {
  readonly state: unknown;
  readonly disk: unknown;
  readonly timers: readonly number[];
  readonly outcomes: Map<number, readonly Outcome[]>;
}

export interface Outcome {
  readonly local: number;
  readonly sends: readonly number[];
  readonly decisions: readonly (readonly [slot: number, value: string])[];
  /** The step cut short by a crash, just before a write that follows a message or a decision. */
  readonly torn?: Outcome & { readonly crashAfter: number };
}

export class LocalSteps {
  readonly stimuli: Stimulus[] = [];
  /** How often a handler has run. */
  calls = 0;
  readonly #protocol: Protocol<V>;
  readonly #values: readonly string[];
  readonly #locals: Local[] = [];
  readonly #ids = new Map<string, number>();

  constructor(protocol: Protocol<V>, values: readonly string[]) {
    [this.#protocol, this.#values] = [protocol, values];
  }

  /** A node that is down, and has this on its disk. */
  down(node: NodeId, disk: unknown = null): number {
    return this.#local(node, null, disk, []);
  }

  stimulus(to: NodeId, input: Input<V>): number {
    const key = orderedKey([to, input]);
    if (!this.#ids.has(key)) {
      const isMessage = input.kind === "message";
      const mentions = this.#values.reduce(
        (bits, value, nth) => bits | (Number(isMessage && key.includes(value)) << nth),
        0,
      );
      const about = isMessage && {
        from: input.from,
        kind: kindOf(input.message),
        body: orderedKey(input.message),
      };
      this.#ids.set(key, this.stimuli.push({ to, input, mentions, ...about }) - 1);
    }
    return this.#ids.get(key)!;
  }

  /** What a crash leaves of a node. */
  crashed(node: NodeId, local: number): number {
    return this.down(node, this.#locals[local]!.disk);
  }

  /** The stimuli that fire a node's running timers. */
  timersOf(local: number): readonly number[] {
    return this.#locals[local]!.timers;
  }

  /**
   * One outcome for each way to answer the step's calls of `choose`. A start discards the node's memory.
   * @throws ModelFault if the step is not a function of its state and its input.
   */
  outcomesOf(local: number, stimulus: number): readonly Outcome[] {
    const before = this.#locals[local]!;
    const known = before.outcomes.get(stimulus);
    if (known !== undefined) return known;
    const { to: self, input: given } = this.stimuli[stimulus]!;
    const isStart = given.kind === "start";
    const [state, input] = isStart
      ? [this.#protocol.initial(self), { ...given, persisted: before.disk }]
      : [before.state, given];
    const timers = isStart ? [] : before.timers.filter((timer) => timer !== stimulus);
    const { answer, impurity } = callPurely(
      () => [...eachOutcome((choose) => this.#protocol.step(state, input, { self, now: 0, choose }))],
      { node: self, state, input },
    );
    if (impurity !== null)
      throw new ModelFault(`${this.#protocol.name} ${impurity}. For a random wait, give setTimer a range.`);
    this.calls += answer.length;
    const outcomes = answer.map((next) =>
      this.#after(self, { ...before, state: next.state, timers }, next.effects),
    );
    before.outcomes.set(stimulus, outcomes);
    return outcomes;
  }

  #after(node: NodeId, { state, disk, timers }: Local, effects: readonly Effect<V>[]): Outcome {
    const [sends, decisions, running]: [number[], [number, string][], Set<number>] = [
      [],
      [],
      new Set(timers),
    ];
    let torn: Outcome["torn"];
    for (const [crashAfter, effect] of effects.entries())
      if (effect.kind === "send")
        sends.push(this.stimulus(effect.to, { kind: "message", from: node, message: effect.message }));
      else if (effect.kind === "decide") {
        const { slot = 0, value } = Object(effect.decision) as {
          readonly slot?: number;
          readonly value?: unknown;
        };
        decisions.push([slot, orderedKey(value)]);
      } else if (effect.kind === "persist") {
        if (sends.length + decisions.length > 0)
          torn ??= { local: this.down(node, disk), sends: [...sends], decisions: [...decisions], crashAfter };
        disk = effect.value;
      } else
        running[effect.kind === "set-timer" ? "add" : "delete"](
          this.stimulus(node, { kind: "timer", timer: effect.timer }),
        );
    return {
      local: this.#local(
        node,
        state,
        disk,
        [...running].sort((a, b) => a - b),
      ),
      sends,
      decisions,
      ...(torn && { torn }),
    };
  }

  #local(node: NodeId, state: unknown, disk: unknown, timers: readonly number[]): number {
    const key = orderedKey([node, state, disk, timers]);
    if (!this.#ids.has(key))
      this.#ids.set(key, this.#locals.push({ state, disk, timers, outcomes: new Map() }) - 1);
    return this.#ids.get(key)!;
  }
}
