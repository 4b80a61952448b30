import {
  type Protocol,
  type Script,
  type Vocabulary,
  constraintOf,
  type Eventually,
  type Model,
} from "../../../protocols/core/index.ts";
import type { Explorer, Limits, Ending, Report, Violation } from "../report.ts";
import { defaultMemory } from "../engine/limits.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import { guarded } from "../guards.ts";
import { StateGraph } from "./state-graph.ts";
import { cutShort, stepKind } from "../engine/step-kind.ts";
import { waitingProblem } from "../observe.ts";
import { lassoAmong, type Lasso, waitingFor } from "./lasso.ts";
import { fairComponents } from "./fair-components.ts";
import { FairStateGraph } from "./fair-state-graph.ts";
import { CounterCheck } from "./counter-check.ts";
import { whileWatched } from "../surroundings.ts";

/**
 * Checks safety and then liveness. The liveness search needs the edges between states, so it builds a separate graph.
 * It starts when the safety search has found no violation, or immediately if the model has no `properties`.
 */
export class LivenessExplorer<V extends Vocabulary> implements Explorer<V> {
  #model: Model<V>;
  readonly #limits: Limits;
  readonly #safety: Explorer<V>;
  #graph: StateGraph<V> | null = null;
  #result: LivenessResult<V> | null = null;
  /** The graph size at which to next look for a lasso, without waiting for the whole graph. */
  #nextLook = 5_000;
  /** Why the liveness search ended early, if it did. */
  #ended: Ending | null = null;

  /** @param safety the safety search. */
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
    const look = (): boolean => this.#result === null && this.#look(states);
    const isLooking = this.#limits.surroundings === "not watched" ? look() : whileWatched(look);
    return this.#result?.violation ? false : isSearching || isLooking;
  }

  askAgain(protocol: Protocol<V>): void {
    this.#safety.askAgain?.(protocol);
  }

  report(): Report<V> {
    const search = this.#safety.report();
    const { assumptions: ofSafety = [], ...report } = {
      ...search,
      bytes: search.bytes + (this.#graph?.bytes ?? 0),
    };
    const { violation = null, undecided, gaps = [], assumptions = [] } = this.#result ?? {};
    const all = [...ofSafety, ...assumptions];
    const assumed = all.length > 0 && { assumptions: all };
    if (violation !== null) {
      const { size: states, depth } = this.#graph!;
      const generated = this.#graph!.edges().starts[states]! + 1;
      const effort = { states, generated, depth: depth + 1 };
      return { ...report, ...effort, ...assumed, violation, ended: "violation", gaps: [] };
    }
    return {
      ...report,
      ...assumed,
      ended: report.ended === "exhausted" ? this.#ending() : report.ended,
      ...(undecided && { undecided }),
      gaps: [...report.gaps, ...gaps],
    };
  }

  /** Why the liveness search ended. */
  #ending(): Ending {
    if (this.#result === null) return "unfinished";
    return this.#ended ?? (this.#result.undecided.length > 0 ? "runs cut off" : "exhausted");
  }

  /** Advances the liveness search and returns whether it can continue. */
  #look(states: number): boolean {
    const isGoing = unlessInterrupted(() => this.#extendGraph(states), this.#limits.shouldStop);
    if (isGoing === undefined) {
      this.#ended = "stopped";
      this.#result = { violation: null, undecided: [], gaps: [], assumptions: [] };
    }
    // Free the graph, because the safety search may continue and need the memory.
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
    if (result === null) {
      const { counters: _, ...exact } = this.#model;
      [this.#model, this.#graph, this.#ended] = [exact, null, null];
      return true;
    }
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

/** The result of a liveness check. */
interface LivenessResult<V extends Vocabulary> {
  readonly violation: Violation<V> | null;
  /** The properties that are still pending in a run that the bounds cut off. */
  readonly undecided: readonly string[];
  /** As in a {@link Report}. */
  readonly gaps: readonly string[];
  readonly assumptions: readonly string[];
}

/**
 * Searches the expanded states for a fair run, infinite or quiescent, that violates an `eventually` property. Returns
 * null if the result would depend on a step for which `counters` cannot be normalised.
 * @throws ModelFault if anything depends on the absolute values of the `counters`.
 */
function livenessOf<V extends Vocabulary>(model: Model<V>, graph: StateGraph<V>): LivenessResult<V> | null {
  const { eventually = [] } = model;
  const counters = graph.isLowered ? new CounterCheck(model, graph) : null;
  const fair = new FairStateGraph(model, graph, "stay");
  const rising = graph.relative === null ? null : new FairStateGraph(model, graph, "rise");
  const isInside = (state: number): boolean => !graph.isBeyond(state);
  const undecided: string[] = [];
  const gaps: string[] = [];
  for (const property of eventually) {
    const waiting = waitingFor(graph, fair, counters?.checked(property) ?? property);
    const inside = { ...waiting, states: waiting.states.filter(isInside) };
    const lasso = lassoAmong(fair, inside) ?? (rising && lassoAmong(rising, inside));
    if (lasso !== null) {
      const { steps } = graph.edges();
      if ([...lasso.stem, ...lasso.lap].some((edge) => counters?.absolute.has(steps[edge]!))) return null;
      const violation = violationOf(model, graph, property, lasso);
      return { violation, undecided, gaps, assumptions: counters?.assumptions ?? [] };
    }
    if (!waiting.isEverDue)
      gaps.push(`"${property.name}" was never triggered: its \`whenever\` is never true.`);
    if (waiting.states.some((state) => graph.isCut(state))) undecided.push(property.name);
  }
  if (graph.expanded < graph.size)
    return { violation: null, undecided: eventually.map(({ name }) => name), gaps: [], assumptions: [] };
  if (counters !== null && counters.absolute.size > 0) return null;
  const states = model.constraint === undefined ? [] : [...Array(graph.size).keys()];
  const inside = states.filter(isInside);
  const hasFairRun = (one: FairStateGraph<V> | null): boolean =>
    one !== null && fairComponents(one, inside).length > 0;
  if (inside.length < states.length && !hasFairRun(fair) && !hasFairRun(rising)) {
    gaps.push(
      `No fair run stays inside the \`constraint\` ("${constraintOf(model)!.name}"), so there is no complete run in which to check \`eventually\`.`,
    );
  }
  return { violation: null, undecided, gaps, assumptions: counters?.assumptions ?? [] };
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

/** The script for these edges, with the counters shifted back to their real values. */
function scriptOf<V extends Vocabulary>(graph: StateGraph<V>, edges: readonly number[]): Script<V> {
  const { steps, rises } = graph.edges();
  let height = graph.initialHeight;
  const taken = edges.map((edge) => {
    const { how, what } = graph.steps.get(steps[edge]!);
    const isCrash = how % cutShort === stepKind.crash;
    const real = isCrash || graph.relative === null ? what : graph.relative.event(what, height);
    height += rises[edge]!;
    return { how, what: real };
  });
  return graph.space.script(taken);
}
