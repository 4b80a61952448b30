import type { Protocol, Script, Vocabulary } from "../../../protocols/core/index.ts";
import type { Explorer, Limits, Ending, Report, Violation } from "../report.ts";
import { defaultMemory } from "../engine/limits.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import { guarded } from "../guards.ts";
import type { Eventually, Model } from "../../../protocols/core/model.ts";
import { StateGraph, type Edges, sending } from "./state-graph.ts";
import { cutShort, stepKind } from "../engine/step-kind.ts";
import { waitingProblem } from "../observe.ts";
import { lassoAmong, type Lasso, waitingFor } from "./lasso.ts";
import type { FairGraph } from "./fair-components.ts";

/**
 * Searches for a broken property, and for a run in which something never comes about. The second search needs the steps
 * between states as well. It begins when the first has found nothing, or at once if the model has no `properties`.
 */
export class LivenessExplorer<V extends Vocabulary> implements Explorer<V> {
  readonly #model: Model<V>;
  readonly #limits: Limits;
  readonly #safety: Explorer<V>;
  #graph: StateGraph<V> | null = null;
  #result: LivenessResult<V> | null = null;
  /** At how many states to look for an endless run, before all of them are known. */
  #nextLook = 5_000;
  /** Why the second search ended early, if it did. */
  #ended: Ending | null = null;

  /** @param safety the first search. */
  constructor(model: Model<V>, limits: Limits, safety: Explorer<V>) {
    this.#model = guarded(model);
    this.#limits = limits;
    this.#safety = safety;
  }

  advance(states: number): boolean {
    if (this.#result?.violation) return false;
    const isSearching = this.#safety.advance(states);
    if (isSearching && (this.#model.properties?.length ?? 0) > 0) return true;
    const { ended, violation } = this.#safety.report();
    if (violation !== null || ended === "stopped") return false;
    const isLooking = this.#result === null && this.#look(states);
    return this.#result?.violation ? false : isSearching || isLooking;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#safety.askAgain?.(protocol);
  }

  report(): Report<V> {
    const search = this.#safety.report();
    const report = { ...search, bytes: search.bytes + (this.#graph?.bytes ?? 0) };
    if (this.#result === null) return report;
    const { violation, undecided, neverDue } = this.#result;
    if (violation !== null) {
      const { size: states, depth } = this.#graph!;
      const generated = this.#graph!.edges().starts[states]! + 1;
      return { ...report, states, generated, depth: depth + 1, violation, ended: "violation", gaps: [] };
    }
    const ended = this.#ended ?? (undecided.length > 0 ? "runs cut off" : "exhausted");
    return {
      ...report,
      ended: report.ended === "exhausted" ? ended : report.ended,
      undecided,
      gaps: [
        ...report.gaps,
        ...neverDue.map((name) => `"${name}" was never due: its \`whenever\` is never true.`),
      ],
    };
  }

  /** Returns whether there is more to look at. */
  #look(states: number): boolean {
    const isGoing = unlessInterrupted(() => this.#extendGraph(states), this.#limits.shouldStop);
    if (isGoing === undefined) {
      this.#ended = "stopped";
      this.#result = { violation: null, undecided: [], neverDue: [] };
    }
    // The first search may go on, and needs the memory.
    if (this.#ended !== null && this.#result?.violation === null) this.#graph = null;
    return isGoing ?? false;
  }

  #extendGraph(states: number): boolean {
    const graph = (this.#graph ??= new StateGraph(this.#model));
    const search = this.#safety.report();
    let isGoing = true;
    for (let count = 0; isGoing && count < states && graph.size < this.#nextLook; count++) {
      this.#ended = this.#reasonToStop(graph, search);
      isGoing = this.#ended === null && graph.advance(1);
    }
    if (isGoing && graph.size < this.#nextLook) return true;
    this.#nextLook = 4 * graph.size;
    const result = livenessOf(this.#model, graph);
    if (!isGoing || result.violation !== null) this.#result = result;
    return isGoing;
  }

  #reasonToStop({ size, bytes }: StateGraph<V>, search: Report<V>): Ending | null {
    checkpoint();
    const { memory = defaultMemory, states = Infinity } = this.#limits;
    const isCutShort = search.ended !== "exhausted" && search.ended !== "unfinished";
    if (isCutShort && size >= search.states) return search.ended;
    if (size >= states) return "state limit";
    return bytes + search.bytes > memory ? "memory limit" : null;
  }
}

/** What came of looking for runs in which something never comes about. */
interface LivenessResult<V extends Vocabulary> {
  readonly violation: Violation<V> | null;
  /** The properties for which a run is cut off while it still waits. */
  readonly undecided: readonly string[];
  /** The properties whose `whenever` is never true. */
  readonly neverDue: readonly string[];
}

/** Looks for a fair run, endless or at rest, that breaks an `eventually` of the model. */
function livenessOf<V extends Vocabulary>(model: Model<V>, graph: StateGraph<V>): LivenessResult<V> {
  const fair = new FairStateGraph(model, graph, "stay");
  const rising = graph.relative === null ? null : new FairStateGraph(model, graph, "rise");
  const undecided: string[] = [];
  const neverDue: string[] = [];
  for (const property of model.eventually ?? []) {
    const waiting = waitingFor(graph, fair, property);
    const lasso = lassoAmong(fair, waiting) ?? (rising && lassoAmong(rising, waiting));
    if (lasso !== null) return { violation: violationOf(model, graph, property, lasso), undecided, neverDue };
    if (!waiting.isEverDue) neverDue.push(property.name);
    if (waiting.states.some((state) => graph.isCut(state))) undecided.push(property.name);
  }
  return { violation: null, undecided, neverDue };
}

function violationOf<V extends Vocabulary>(
  model: Model<V>,
  graph: StateGraph<V>,
  { name }: Eventually<V>,
  { stem, lap, start }: Lasso,
): Violation<V> {
  const { rises } = graph.edges();
  const { hosts, nodes } = graph.space.parts;
  const isUp = Array.from(graph.vector(start).subarray(0, nodes), (host) => hosts.isUp[host]!);
  const isCircle = lap.length > 0;
  const rise = lap.reduce((sum, edge) => sum + rises[edge]!, 0);
  return {
    kind: "eventually",
    property: name,
    problem: waitingProblem(model, name, isUp, isCircle),
    script: scriptOf(graph, [...stem, ...lap]),
    ...(isCircle && { loop: { from: stem.length, ...(rise > 0 && { rise }) } }),
  };
}

/** The steps along these edges, with the counters as high as they are in a real run. */
function scriptOf<V extends Vocabulary>(graph: StateGraph<V>, edges: readonly number[]): Script<V> {
  const { steps, rises } = graph.edges();
  let height = 0;
  const taken = edges.map((edge) => {
    const { how, what } = graph.steps.get(steps[edge]!);
    const isCrash = how % cutShort === stepKind.crash;
    const real = isCrash || graph.relative === null ? what : graph.relative.event(what, height);
    height += rises[edge]!;
    return { how, what: real };
  });
  return graph.space.script(taken);
}

/** The condition that the counters rise. */
const rise = -1;
/** A condition that nothing meets. */
const impossible = -2;

/**
 * What is fair in a model. A condition is the id of an event:
 *
 * - a message under way arrives, or is lost because the node is down. In a message set, where it stays for ever, it arrives again and
 *   again exactly if somebody keeps sending it to a node that is up;
 * - a timer that runs rings, unless it is set again or cancelled;
 * - a request that can be submitted is submitted;
 * - a node that is down restarts, if the model says so.
 *
 * If counters rise in each lap, every message that bears one is consumed in time, or its counter would stay the least. What
 * is left to demand is about messages that are equal up to their height. So there are two graphs to look at: one in which
 * nothing rises, with the messages as they are, and one in which something rises again and again.
 */
class FairStateGraph<V extends Vocabulary> implements FairGraph {
  readonly size: number;
  readonly starts: Int32Array;
  readonly targets: Int32Array;
  readonly #edges: Edges;
  readonly #isRising: boolean;
  readonly #model: Model<V>;
  readonly #graph: StateGraph<V>;
  readonly #degrees = new Map<number, "strong" | "weak" | "none">();
  /** The conditions that only weak fairness demands. */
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
    const states = model.fairness === undefined ? 0 : graph.size;
    const demanded = Array.from({ length: states }, (_, state) => this.demandedAt(state)).flat();
    this.#weak = new Set(demanded.filter((condition) => this.#degree(condition) === "weak"));
  }

  /** How fair a run is to this event. */
  #degree(condition: number): "strong" | "weak" | "none" {
    const { fairness } = this.#model;
    if (fairness === undefined) return "strong";
    const known = this.#degrees.get(condition);
    if (known !== undefined) return known;
    const event = this.#graph.space.parts.events.value(condition);
    const degree = fairness(
      event.kind === "message"
        ? { kind: "deliver", from: event.from, to: event.node, message: event.message }
        : event,
    );
    this.#degrees.set(condition, degree);
    return degree;
  }

  #demanded(conditions: readonly number[]): readonly number[] {
    if (this.#model.fairness === undefined) return conditions;
    return conditions.filter((condition) => this.#degree(condition) !== "none");
  }

  demandedBy(edge: number): readonly number[] {
    const { how, what, sent } = this.#graph.steps.get(this.#edges.steps[edge]!);
    const arrivals =
      sent.length === 0
        ? sent
        : this.#demanded(this.#toNodesThatAreUp(sent, this.#graph.vector(this.targets[edge]!)));
    const isArrival = this.#graph.space.parts.kind === "set" && how % cutShort === stepKind.deliver;
    const demanded = isArrival ? [...arrivals, sending(what)] : arrivals;
    if (this.#isRising) return this.#lowered(demanded);
    return this.#edges.rises[edge] === 0 ? demanded : [impossible];
  }

  metBy(edge: number): readonly number[] {
    const { met } = this.#graph.steps.get(this.#edges.steps[edge]!);
    if (this.#weak.size > 0) {
      // Weak fairness is content if the event is impossible again and again.
      const possible = new Set(this.demandedAt(this.targets[edge]!));
      return [...met, ...[...this.#weak].filter((condition) => !possible.has(condition))];
    }
    if (!this.#isRising) return met;
    return this.#edges.rises[edge] === 0 ? this.#lowered(met) : [...this.#lowered(met), rise];
  }

  demandedAt(state: number): readonly number[] {
    checkpoint();
    const { nodes, budgets, events, hosts, budgetSlot } = this.#graph.space.parts;
    const vector = this.#graph.vector(state);
    const demanded = this.#arrivals(vector);
    const { timers, crashes } = this.#model;
    const ringsTimers = timers === "when quiet" ? !this.#graph.isBusy(state) : timers !== "off";
    for (let node = 0; node < nodes; node++) {
      const host = vector[node]!;
      if (ringsTimers) demanded.push(...hosts.timers[host]!);
      if (!hosts.isUp[host]! && crashes?.restart === "sooner or later")
        demanded.push(hosts.restarts[host]![0]!);
    }
    for (const { event } of budgets.submissions(vector[budgetSlot]!)) {
      if (hosts.isUp[vector[events.node[event]!]!]!) demanded.push(event);
    }
    return this.#isRising ? [...this.#lowered(demanded), rise] : this.#demanded(demanded);
  }

  #lowered(events: readonly number[]): readonly number[] {
    const lowered = (event: number): number => this.#graph.relative!.loweredEvent(event);
    return events.map((event) => (event < 0 ? sending(lowered(sending(event))) : lowered(event)));
  }

  /** The messages under way. On a fifo link, those in front demand to arrive too, and let them pass. */
  #arrivals(vector: Int32Array): number[] {
    const { base, events, kind } = this.#graph.space.parts;
    if (kind === "set") return [];
    const messages = vector.subarray(base);
    // What waits behind a message that need not arrive cannot arrive itself.
    const isAlone = kind === "fifo" && this.#model.fairness !== undefined;
    const isFirst = (message: number, index: number): boolean =>
      events.link[messages[index - 1] ?? -1] !== events.link[message];
    return Array.from(isAlone ? messages.filter(isFirst) : messages);
  }

  #toNodesThatAreUp(messages: ArrayLike<number>, vector: Int32Array): number[] {
    const { events, hosts } = this.#graph.space.parts;
    return Array.from(messages).filter((message) => hosts.isUp[vector[events.node[message]!]!]);
  }
}
