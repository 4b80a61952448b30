import type {
  Effect,
  Input,
  NodeId,
  Observation,
  Time,
  ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { Events } from "./hosts.ts";
import { type Interner, PairMap } from "./collections.ts";
import type { Stepper } from "./stepper.ts";

export interface NodeObservation<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly event: Observation<V>;
}

/** One outcome of `step` for a state and an input. */
export interface HandlerResult<V extends ProtocolTypes> {
  readonly input: Input<V>;
  /** The id of the input at its node. */
  readonly inputId: number;
  /** The id of the next state. */
  readonly state: number;
  readonly effects: readonly Effect<V>[];
  readonly effectsId: number;
  /** For each effect, the message it sends, or -1. */
  readonly sent: readonly number[];
  /** Whether the step read its clock, so that the result may depend on the time. */
  readonly hasReadClock: boolean;
}

/** Memoises the protocol's `step`, so that it runs only once for each pair of state and input. */
export class HandlerCache<V extends ProtocolTypes> {
  readonly states: Interner<V["state"]>;
  readonly disks: Interner<V["persisted"] | null>;
  readonly #effects: Interner<readonly Effect<V>[]>;
  readonly #stepper: Stepper<V>;
  readonly #events: Events<V>;
  /** Maps (event, disk) to an input id. The disk matters because a restart input contains it. */
  readonly #inputIds = new PairMap();
  readonly #inputs: Input<V>[] = [];
  readonly #known = new PairMap();
  /** Maps (node, effects) to the messages sent. */
  readonly #sentIds = new PairMap();
  readonly #sent: (readonly number[])[] = [];
  readonly #results: (readonly HandlerResult<V>[])[] = [];

  constructor(
    stepper: Stepper<V>,
    events: Events<V>,
    tables: {
      readonly states: Interner<V["state"]>;
      readonly disks: Interner<V["persisted"] | null>;
      readonly effects: Interner<readonly Effect<V>[]>;
    },
  ) {
    this.#stepper = stepper;
    this.#events = events;
    this.states = tables.states;
    this.disks = tables.disks;
    this.#effects = tables.effects;
  }

  get bytes(): number {
    return this.#effects.bytes + this.#inputIds.bytes + this.#known.bytes + 100 * this.#results.length;
  }

  /** The distinct values of {@link HandlerResult.sent}. */
  get sent(): readonly (readonly number[])[] {
    return this.#sent;
  }

  /** Every input and effect seen so far. Each message appears once as an input and once as an effect. */
  *observations(): Generator<NodeObservation<V>> {
    const inputs = this.#inputIds.entries();
    for (let at = 0; at < inputs.length; at += 3)
      yield { node: this.#events.node[inputs[at]!]!, event: this.#inputs[inputs[at + 2]!]! };
    const lists = this.#sentIds.entries();
    const messages = new Set<number>();
    for (let at = 0; at < lists.length; at += 3) {
      for (const [index, message] of this.#sent[lists[at + 2]!]!.entries()) {
        if (message >= 0 && messages.has(message)) continue;
        messages.add(message);
        yield { node: lists[at]!, event: this.#effects.value(lists[at + 1]!)[index]! };
      }
    }
  }

  /** The id of a node's state before it starts. */
  initial(node: number): number {
    return this.#stepper.initial(node);
  }

  /**
   * Returns every outcome of a step.
   * @param now the reading of the node's clock, in a model with `time`.
   * @throws StepFault
   */
  of(state: number, event: number, disk: number, now?: Time): readonly HandlerResult<V>[] {
    const inputId = this.#inputId(event, disk);
    const known = this.#known.get(state, inputId);
    if (known >= 0) return this.#results[known]!;
    const outcomes = this.#compute(state, event, inputId, now);
    // A result that depends on the clock cannot be reused at another time.
    if (now === undefined || !outcomes.some(({ hasReadClock }) => hasReadClock))
      this.#known.add(state, inputId, this.#results.push(outcomes) - 1);
    return outcomes;
  }

  #compute(state: number, event: number, inputId: number, now?: Time): readonly HandlerResult<V>[] {
    const node = this.#events.node[event]!;
    const input = this.#inputs[inputId]!;
    return this.#stepper
      .step(node, this.states.value(state), input, now)
      .map(({ state: next, effectsId, hasReadClock }) => {
        const [effects, sent] = [this.#effects.value(effectsId), this.#sentBy(node, effectsId)];
        return { input, inputId, state: next, effectsId, hasReadClock, effects, sent };
      });
  }

  #sentBy(node: number, effectsId: number): readonly number[] {
    const known = this.#sentIds.get(node, effectsId);
    if (known >= 0) return this.#sent[known]!;
    const sent = this.#effects.value(effectsId).map((effect) => {
      if (effect.kind !== "send") return -1;
      return this.#events.id({ kind: "message", node: effect.to, from: node, message: effect.message });
    });
    this.#sentIds.add(node, effectsId, this.#sent.push(sent) - 1);
    return sent;
  }

  #inputId(event: number, disk: number): number {
    const found = this.#events.isRestart(event) ? disk : 0;
    const known = this.#inputIds.get(event, found);
    if (known >= 0) return known;
    const input = Object.freeze(this.#events.input(event, this.disks.value(disk)));
    const id = this.#inputs.push(input) - 1;
    this.#inputIds.add(event, found, id);
    return id;
  }
}
