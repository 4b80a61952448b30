import {
  type Effect,
  type Input,
  type NodeId,
  type Vocabulary,
  type Model,
  inOutcome,
} from "../../../protocols/core/index.ts";
import { PairMap } from "../engine/collections.ts";
import type { Parts } from "../engine/parts.ts";
import type { NumberedStep } from "../engine/space.ts";
import { cutShort, effectsDone, outcomeOf, stepKind } from "../engine/step-kind.ts";
import { checkpoint } from "../interruption.ts";
import { muted } from "../surroundings.ts";

/**
 * A step with its fairness conditions. A condition is an event id ("this message is delivered", "this timer fires") or
 * {@link sendCondition} of a message.
 */
interface FairStep extends NumberedStep {
  /** The host that takes the step. */
  readonly host: number;
  readonly met: readonly number[];
  /** In a message set, the messages that it sends. Other networks require delivery for as long as a message is in flight. */
  readonly sent: readonly number[];
}

/** Converts a message id to the condition that the message is sent. It is its own inverse. */
export const sending = (message: number): number => -3 - message;

/** Interns the steps of a model together with their fairness conditions. */
export class FairSteps<V extends Vocabulary> {
  readonly #model: Model<V>;
  readonly #parts: Parts<V>;
  /** Map (host, action id) to an input number, and (input number, action code) to a step id. */
  readonly #inputs = new PairMap();
  readonly #ids = new PairMap();
  readonly #steps: FairStep[] = [];

  constructor(model: Model<V>, parts: Parts<V>) {
    this.#model = model;
    this.#parts = parts;
  }

  get size(): number {
    return this.#steps.length;
  }

  get(id: number): FairStep {
    return this.#steps[id]!;
  }

  /** The id of a step taken in this state. */
  id(how: number, what: number, vector: Int32Array): number {
    const isCrash = how % cutShort === stepKind.crash;
    const host = this.#parts.locals.host(vector[isCrash ? what : this.#parts.events.node[what]!]!);
    if (this.#inputs.get(host, what) < 0) this.#inputs.add(host, what, this.#steps.length);
    const input = this.#inputs.get(host, what);
    const known = this.#ids.get(input, how);
    if (known >= 0) return known;
    const id = this.#steps.push({ how, what, host, ...this.#conditions(how, what, host) }) - 1;
    this.#ids.add(input, how, id);
    return id;
  }

  #conditions(how: number, what: number, host: number): Pick<FairStep, "met" | "sent"> {
    const { events, hosts, kind } = this.#parts;
    const code = how % cutShort;
    // Losing a message at a crashed node counts as its delivery.
    if (code === stepKind.drop) return { met: hosts.isUp[host]! ? [] : [what], sent: [] };
    if (code === stepKind.crash) return { met: [], sent: [] };
    const node = events.node[what]!;
    const effects = this.#effects(how, what, host);
    const timers = effects.flatMap((effect) =>
      effect.kind === "set-timer" || effect.kind === "cancel-timer"
        ? [events.id({ kind: "timer", node, timer: effect.timer })]
        : [],
    );
    const own = code === stepKind.restart ? events.id({ kind: "restart", node, disk: "kept" }) : what;
    const sent = effects.flatMap((effect) =>
      effect.kind === "send"
        ? [events.id({ kind: "message", node: effect.to, from: node, message: effect.message })]
        : [],
    );
    // A duplicate leaves the original in flight, which must still be delivered, so no fair run duplicates one message
    // forever.
    if (code === stepKind.duplicate) return { met: timers, sent: [] };
    if (kind !== "set") return { met: [own, ...timers], sent: [] };
    return { met: [own, ...timers, ...sent.map(sending)], sent };
  }

  /** The effects that the node performs before it crashes, if it does. */
  #effects(how: number, what: number, host: number): readonly Effect<V>[] {
    const { self, state, input } = this.argumentsOf(host, what);
    checkpoint();
    const { result } = inOutcome(outcomeOf(how), (choose) =>
      muted(() => this.#model.protocol.step(state, input, { self, now: 0, choose })),
    );
    return result.effects.slice(0, effectsDone(how) || undefined);
  }

  /** The arguments of `step` when this host handles this event. */
  argumentsOf(
    host: number,
    event: number,
  ): { readonly self: NodeId; readonly state: V["state"]; readonly input: Input<V> } {
    const { events, hosts } = this.#parts;
    const { node, state, disk } = hosts.value(host);
    return {
      self: node,
      state: events.isRestart(event) ? this.#model.protocol.initial(node) : hosts.states.value(state),
      input: events.input(event, hosts.disks.value(disk)),
    };
  }
}
