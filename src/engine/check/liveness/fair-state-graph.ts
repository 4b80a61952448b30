import type { ProtocolTypes, Model } from "../../../protocols/core/index.ts";
import { crashStride, stepKind } from "../engine/step-kind.ts";
import { checkpoint } from "../interruption.ts";
import type { FairGraph } from "./fair-components.ts";
import { sendCondition } from "./fair-steps.ts";
import type { Edges, StateGraph } from "./state-graph.ts";

/** The condition that the counters increase. */
const rise = -1;
/** A condition that nothing meets. */
const impossible = -2;

/**
 * The state graph of a model, annotated with fairness conditions. A condition is the id of an event that must happen:
 *
 * - A message in flight is delivered, or is lost because its receiver is down. In a message set, where messages stay
 *   forever, it is delivered infinitely often exactly if it is sent infinitely often to a node that is up.
 * - A running timer fires, unless it is reset or cancelled.
 * - An enabled request is submitted.
 * - A crashed node restarts, if the model says so.
 *
 * If the counters increase in every cycle, each message that carries one is eventually consumed, or else its counter
 * would remain the minimum. The remaining demands concern messages that are equal up to a counter offset. So two graphs
 * are checked: one in which counters never increase, with messages as they are, and one in which they increase
 * infinitely often.
 */
export class FairStateGraph<V extends ProtocolTypes> implements FairGraph {
  readonly size: number;
  readonly starts: Int32Array;
  readonly targets: Int32Array;
  readonly #edges: Edges;
  readonly #isRising: boolean;
  readonly #model: Model<V>;
  readonly #graph: StateGraph<V>;
  readonly #strengths = new Map<number, "strong" | "weak" | "none">();
  /** The conditions that are only weakly fair. */
  readonly #weak: ReadonlySet<number>;

  constructor(model: Model<V>, graph: StateGraph<V>, counters: "stay" | "rise") {
    const edges = graph.edges();
    this.size = graph.size;
    this.starts = edges.starts;
    this.targets = edges.targets;
    this.#edges = edges;
    this.#isRising = counters === "rise";
    this.#model = model;
    this.#graph = graph;
    const states = model.fairness === undefined ? 0 : graph.expanded;
    const demanded = Array.from({ length: states }, (_, state) => this.demandedAt(state)).flat();
    this.#weak = new Set(demanded.filter((condition) => this.#strength(condition) === "weak"));
  }

  /** The strength of fairness that the model gives this event. */
  #strength(condition: number): "strong" | "weak" | "none" {
    const { fairness } = this.#model;
    if (fairness === undefined) return "strong";
    const known = this.#strengths.get(condition);
    if (known !== undefined) return known;
    const event = this.#graph.space.tables.events.value(condition);
    const strength = fairness(
      event.kind === "message"
        ? { kind: "deliver", from: event.from, to: event.node, message: event.message }
        : event,
    );
    this.#strengths.set(condition, strength);
    return strength;
  }

  #demanded(conditions: readonly number[]): readonly number[] {
    if (this.#model.fairness === undefined) return conditions;
    return conditions.filter((condition) => this.#strength(condition) !== "none");
  }

  demandedBy(edge: number): readonly number[] {
    const { actionCode, actionId, sent } = this.#graph.steps.get(this.#edges.steps[edge]!);
    const arrivals =
      sent.length === 0
        ? sent
        : this.#demanded(this.#toNodesThatAreUp(sent, this.#graph.vector(this.targets[edge]!)));
    const isArrival =
      this.#graph.space.tables.kind === "set" && actionCode % crashStride === stepKind.deliver;
    const demanded = isArrival ? [...arrivals, sendCondition(actionId)] : arrivals;
    if (this.#isRising) return this.#normalised(demanded);
    return this.#edges.rises[edge] === 0 ? demanded : [impossible];
  }

  metBy(edge: number): readonly number[] {
    const { met } = this.#graph.steps.get(this.#edges.steps[edge]!);
    if (this.#weak.size > 0) {
      // Weak fairness is satisfied if the event is disabled infinitely often.
      const possible = new Set(this.demandedAt(this.targets[edge]!));
      return [...met, ...[...this.#weak].filter((condition) => !possible.has(condition))];
    }
    if (!this.#isRising) return met;
    return this.#edges.rises[edge] === 0 ? this.#normalised(met) : [...this.#normalised(met), rise];
  }

  demandedAt(state: number): readonly number[] {
    checkpoint();
    const { nodes, budgets, events, hosts, budgetSlot } = this.#graph.space.tables;
    const vector = this.#graph.vector(state);
    const demanded = this.#arrivals(vector);
    const { timers, crashes } = this.#model;
    const firesTimers = timers === "when quiet" ? !this.#graph.isBusy(state) : timers !== "off";
    for (let node = 0; node < nodes; node++) {
      const host = vector[node]!;
      if (firesTimers) demanded.push(...hosts.timers[host]!);
      if (!hosts.isUp[host]! && crashes?.restart === "sooner or later")
        demanded.push(hosts.restarts[host]![0]!);
    }
    for (const { event } of budgets.submissions(vector[budgetSlot]!)) {
      if (hosts.isUp[vector[events.node[event]!]!]!) demanded.push(event);
    }
    return this.#isRising ? [...this.#normalised(demanded), rise] : this.#demanded(demanded);
  }

  #normalised(events: readonly number[]): readonly number[] {
    const normalised = (event: number): number => this.#graph.relative!.normalisedEvent(event);
    return events.map((event) =>
      event < 0 ? sendCondition(normalised(sendCondition(event))) : normalised(event),
    );
  }

  /** The messages in flight whose delivery fairness may require. */
  #arrivals(vector: Int32Array): number[] {
    const { base, events, kind } = this.#graph.space.tables;
    if (kind === "set") return [];
    const messages = vector.subarray(base);
    // On a FIFO link, a message that need not be delivered blocks those behind it.
    const isAlone = kind === "fifo" && this.#model.fairness !== undefined;
    const isFirst = (message: number, index: number): boolean =>
      events.link[messages[index - 1] ?? -1] !== events.link[message];
    return Array.from(isAlone ? messages.filter(isFirst) : messages);
  }

  #toNodesThatAreUp(messages: ArrayLike<number>, vector: Int32Array): number[] {
    const { events, hosts } = this.#graph.space.tables;
    return Array.from(messages).filter((message) => hosts.isUp[vector[events.node[message]!]!]);
  }
}
