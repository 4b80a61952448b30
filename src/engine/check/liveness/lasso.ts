import { isBarred, type FairGraph, type Subgraph, fairComponents } from "./fair-components.ts";
import type { ProtocolTypes, Eventually } from "../../../protocols/core/index.ts";
import type { StateGraph } from "./state-graph.ts";
import { checkpoint } from "../interruption.ts";
import { decode } from "../engine/search-tables.ts";
import { ModelFault } from "../step-fault.ts";
import { CachedPredicate } from "../engine/state-predicates.ts";

/**
 * An infinite path: the edges of `stem`, followed by those of `cycle` repeated forever. With an empty cycle, the path
 * stutters.
 */
export interface Lasso {
  readonly stem: readonly number[];
  readonly cycle: readonly number[];
  /** The state in which the cycle begins. */
  readonly start: number;
}

/** The states in which a liveness obligation is pending, and a shortest run to each. */
export interface PendingStates {
  readonly states: readonly number[];
  runTo(state: number): readonly number[];
}

/** How many starting states to try for the cycle, in search of a short counterexample. */
const attempts = 30;

/** A short fair lasso on which the obligation stays pending forever; null if there is none. */
export function findLasso(graph: FairGraph, waiting: PendingStates): Lasso | null {
  const { states } = waiting;
  const components = fairComponents(graph, states);
  if (components.length === 0) return null;
  const partOf = new Map(components.flatMap((part) => part.states.map((state) => [state, part] as const)));
  // `states` is ordered by distance from the initial state.
  const starts = states.filter((state) => partOf.has(state)).slice(0, attempts);
  let best: Lasso | null = null;
  for (const start of starts) {
    const lasso = { stem: waiting.runTo(start), cycle: cycleFrom(graph, partOf.get(start)!, start), start };
    if (best === null || lengthOf(lasso) < lengthOf(best)) best = lasso;
  }
  return best;
}

const lengthOf = ({ stem, cycle }: Lasso): number => stem.length + cycle.length;

/**
 * A cycle through `start`, inside a fair component, that meets every condition it demands. It is empty if stuttering at
 * `start` is fair. It greedily visits the nearest unmet demand, so it is short but not always the shortest.
 */
function cycleFrom(graph: FairGraph, part: Subgraph, start: number): readonly number[] {
  const isInside = new Set(part.states);
  const cycle: number[] = [];
  const demanded = new Set(graph.demandedAt(start));
  const met = new Set<number>();
  for (let at = start; ;) {
    const unmet = new Set([...demanded].filter((condition) => !met.has(condition)));
    if (unmet.size === 0 && at === start) return cycle;
    const path = shortestPathToGoal(graph, at, (edge) => {
      if (!isInside.has(graph.targets[edge]!) || isBarred(graph, part.barred, edge)) return "closed";
      const isGoal =
        unmet.size === 0
          ? graph.targets[edge] === start
          : graph.metBy(edge).some((condition) => unmet.has(condition));
      return isGoal ? "goal" : "open";
    });
    for (const edge of path) {
      at = graph.targets[edge]!;
      cycle.push(edge);
      for (const condition of [...graph.demandedBy(edge), ...graph.demandedAt(at)]) demanded.add(condition);
      for (const condition of graph.metBy(edge)) met.add(condition);
    }
  }
}

/**
 * The edges of a shortest path that ends with a goal edge.
 * @throws Error if there is none.
 */
function shortestPathToGoal(
  { starts, targets }: FairGraph,
  from: number,
  classify: (edge: number) => "closed" | "open" | "goal",
): readonly number[] {
  /** For each state, the state and the edge before it. */
  const before = new Map<number, readonly [number, number] | null>([[from, null]]);
  for (const [state] of before) {
    checkpoint();
    for (let edge = starts[state]!; edge < starts[state + 1]!; edge++) {
      const verdict = classify(edge);
      if (verdict === "goal") return pathTo(before, state, edge);
      if (verdict === "open" && !before.has(targets[edge]!)) before.set(targets[edge]!, [state, edge]);
    }
  }
  throw new Error("Internal error: a fair component of the state graph is not strongly connected.");
}

function pathTo(
  before: ReadonlyMap<number, readonly [number, number] | null>,
  last: number,
  edge: number,
): readonly number[] {
  const path = [edge];
  for (let at = before.get(last); at !== null && at !== undefined; at = before.get(at[0])) path.push(at[1]);
  return path.reverse();
}

export interface PendingResult extends PendingStates {
  /** Whether `whenever` was true in some state. */
  readonly isEverTriggered: boolean;
}

/**
 * Finds the expanded states in which a liveness obligation can be pending: `holds` is false, and has been since
 * `whenever` was true. States with shorter runs come first.
 */
export function findPendingStates<V extends ProtocolTypes>(
  graph: StateGraph<V>,
  { starts, targets }: FairGraph,
  { name, holds, whenever }: Eventually<V>,
): PendingResult {
  const { tables } = graph.space;
  const isDone = new CachedPredicate(tables.hosts, name, holds);
  const isTriggered = whenever && new CachedPredicate(tables.hosts, name, whenever);
  const holdsIn = (question: CachedPredicate<V>, state: number): boolean => {
    checkpoint();
    try {
      return question.holdsIn(graph.hosts(state), () => decode(tables, graph.vector(state)));
    } catch (error) {
      // A predicate may assume that the constraint holds, for example that a node is up. If it throws in a state outside the
      // constraint, it counts as false.
      if (error instanceof ModelFault && graph.isOutsideConstraint(state)) return false;
      throw error;
    }
  };
  const waits = Uint8Array.from({ length: graph.size }, (_, state) =>
    state >= graph.expanded || holdsIn(isDone, state) ? 0 : 1,
  );
  let isEverTriggered = isTriggered === undefined;
  const begins = (state: number): boolean => {
    const isIt = state < graph.expanded && (isTriggered === undefined || holdsIn(isTriggered, state));
    isEverTriggered ||= isIt;
    return isIt && waits[state] === 1;
  };
  /** For each state found, its pending predecessor and the edge from there; -1 where the obligation arises. */
  const before = new Map<number, readonly [number, number]>();
  const depths = depthsOf(graph);
  let level: number[] = [];
  for (let state = 0, depth = 0; state < graph.size || level.length > 0; depth++) {
    for (; state < graph.size && depths[state] === depth; state++) {
      if (begins(state) && !before.has(state)) {
        before.set(state, [-1, -1]);
        level.push(state);
      }
    }
    checkpoint();
    const next: number[] = [];
    for (const from of level) {
      for (let edge = starts[from]!; edge < starts[from + 1]!; edge++) {
        const to = targets[edge]!;
        if (waits[to] === 0 || before.has(to) || graph.replacesStart(edge)) continue;
        before.set(to, [from, edge]);
        next.push(to);
      }
    }
    level = next;
  }
  return {
    isEverTriggered,
    states: [...before.keys()],
    runTo(state) {
      const edges: number[] = [];
      let at = state;
      for (let [from, edge] = before.get(at)!; from >= 0; [from, edge] = before.get(at)!) {
        edges.push(edge);
        at = from;
      }
      return [...graph.runTo(at), ...edges.reverse()];
    },
  };
}

/** The distance of each state from the initial state. */
function depthsOf<V extends ProtocolTypes>(graph: StateGraph<V>): Int32Array {
  const depths = new Int32Array(graph.size);
  for (let state = 1; state < graph.size; state++) depths[state] = depths[graph.parent(state)]! + 1;
  return depths;
}
