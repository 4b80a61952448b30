import {
  type Effect,
  type Input,
  type NodeId,
  type ProtocolTypes,
  type Model,
  runOutcome,
} from "../../../protocols/core/index.ts";
import { PairMap } from "../engine/collections.ts";
import type { SearchTables } from "../engine/search-tables.ts";
import type { NumberedStep } from "../engine/space.ts";
import { crashStride, effectsDone, outcomeOf, stepKind } from "../engine/step-kind.ts";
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
  /**
   * The messages that the step sends, if the network is a message set, where sending a message demands its delivery. Empty on
   * other networks, which demand delivery for as long as a message is in flight.
   */
  readonly sent: readonly number[];
}

/** Converts a message id to the condition that the message is sent. It is its own inverse. */
export const sendCondition = (message: number): number => -3 - message;

/** Interns the steps of a model together with their fairness conditions. */
export class FairSteps<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  readonly #tables: SearchTables<V>;
  /** Map (host, action id) to an input number, and (input number, action code) to a step id. */
  readonly #inputs = new PairMap();
  readonly #ids = new PairMap();
  readonly #steps: FairStep[] = [];

  constructor(model: Model<V>, tables: SearchTables<V>) {
    this.#model = model;
    this.#tables = tables;
  }

  get size(): number {
    return this.#steps.length;
  }

  get(id: number): FairStep {
    return this.#steps[id]!;
  }

  /** The id of a step taken in this state. */
  id(actionCode: number, actionId: number, vector: Int32Array): number {
    const isCrash = actionCode % crashStride === stepKind.crash;
    const host = this.#tables.locals.host(vector[isCrash ? actionId : this.#tables.events.node[actionId]!]!);
    if (this.#inputs.get(host, actionId) < 0) this.#inputs.add(host, actionId, this.#steps.length);
    const input = this.#inputs.get(host, actionId);
    const known = this.#ids.get(input, actionCode);
    if (known >= 0) return known;
    const id =
      this.#steps.push({ actionCode, actionId, host, ...this.#conditions(actionCode, actionId, host) }) - 1;
    this.#ids.add(input, actionCode, id);
    return id;
  }

  #conditions(actionCode: number, actionId: number, host: number): Pick<FairStep, "met" | "sent"> {
    const { events, hosts, kind } = this.#tables;
    const code = actionCode % crashStride;
    // Losing a message at a crashed node counts as its delivery.
    if (code === stepKind.drop) return { met: hosts.isUp[host]! ? [] : [actionId], sent: [] };
    if (code === stepKind.crash) return { met: [], sent: [] };
    const node = events.node[actionId]!;
    const effects = this.#effects(actionCode, actionId, host);
    const timers = effects.flatMap((effect) =>
      effect.kind === "set-timer" || effect.kind === "cancel-timer"
        ? [events.id({ kind: "timer", node, timer: effect.timer })]
        : [],
    );
    const own = code === stepKind.restart ? events.id({ kind: "restart", node, disk: "kept" }) : actionId;
    const sent = effects.flatMap((effect) =>
      effect.kind === "send"
        ? [events.id({ kind: "message", node: effect.to, from: node, message: effect.message })]
        : [],
    );
    // A duplicate does not count as the delivery of the original, which stays in flight. No fair run can therefore duplicate one
    // message forever without delivering it.
    if (code === stepKind.duplicate) return { met: timers, sent: [] };
    if (kind !== "set") return { met: [own, ...timers], sent: [] };
    return { met: [own, ...timers, ...sent.map(sendCondition)], sent };
  }

  /** The effects that the node performs before it crashes, if it does. */
  #effects(actionCode: number, actionId: number, host: number): readonly Effect<V>[] {
    const { self, state, input } = this.argumentsOf(host, actionId);
    checkpoint();
    const { result } = runOutcome(outcomeOf(actionCode), (choose) =>
      muted(() => this.#model.protocol.step(state, input, { self, now: 0, choose })),
    );
    return result.effects.slice(0, effectsDone(actionCode) || undefined);
  }

  /** The arguments of `step` when this host handles this event. */
  argumentsOf(
    host: number,
    event: number,
  ): { readonly self: NodeId; readonly state: V["state"]; readonly input: Input<V> } {
    const { events, hosts } = this.#tables;
    const { node, state, disk } = hosts.value(host);
    return {
      self: node,
      state: events.isRestart(event) ? this.#model.protocol.initial(node) : hosts.states.value(state),
      input: events.input(event, hosts.disks.value(disk)),
    };
  }
}
