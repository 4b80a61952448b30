import { dataKey, isStartCrash, type ProtocolTypes } from "../../../../src/protocols/core/index.ts";
import { initialOutcome, type Eventually, type Model } from "../../../../src/engine/check/index.ts";
import type { FairGraph } from "../../../../src/engine/check/liveness/fair-components.ts";
import { isWithin } from "../../../../src/engine/check/reference/actions.ts";
import {
  demandedIn,
  demandsOf,
  fairSteps,
  weakDemands,
  type Demands,
} from "../../../../src/engine/check/reference/endless-run.ts";
import type { SystemState } from "../../../../src/protocols/core/model.ts";
import { edgesOf, naiveFairStates, reachability } from "./naive-fairness.ts";

interface Edge extends Demands {
  readonly to: number;
}

interface Node<V extends ProtocolTypes> {
  readonly state: SystemState<V>;
  readonly edges: readonly Edge[];
  readonly demanded: readonly string[];
  readonly weak: readonly string[];
  readonly isCut: boolean;
}

/** All states of a small model; null if there are more than `most`. */
function statesOf<V extends ProtocolTypes>(model: Model<V>, most: number): readonly Node<V>[] | null {
  const numbers = new Map<string, number>();
  const found: SystemState<V>[] = [];
  const numberOf = (state: SystemState<V>): number => {
    const key = dataKey(state);
    if (!numbers.has(key)) numbers.set(key, found.push(state) - 1);
    return numbers.get(key)!;
  };
  numberOf(initialOutcome(model).state);
  const nodes: Node<V>[] = [];
  for (const state of found) {
    if (found.length > most) return null;
    const steps = fairSteps(model, state);
    const within = steps.filter(({ outcome }) => isWithin(model, outcome.state));
    // A crash during a first start leads to another initial state, so it is not an edge of any run.
    for (const { outcome } of within) numberOf(outcome.state);
    const inRuns = within.filter(({ action }) => !isStartCrash(action));
    nodes.push({
      state,
      demanded: demandedIn(model, state),
      weak: weakDemands(model, state),
      isCut: within.length < steps.length,
      edges: inRuns.map(({ action, outcome }) => ({
        to: numberOf(outcome.state),
        ...demandsOf(model, action, outcome),
      })),
    });
  }
  return nodes;
}

export type Verdict = "held" | "violated" | "cut off";

/** The verdict on one property, by trying everything; null if the model is too large for that. */
export function naiveLiveness<V extends ProtocolTypes>(
  model: Model<V>,
  { holds, whenever = () => true }: Eventually<V>,
  most: { readonly states: number; readonly conditions: number },
): Verdict | null {
  const nodes = statesOf(model, most.states);
  if (nodes === null) return null;
  const graph = graphOf(nodes);
  const waiting = [...nodes.keys()].filter((index) => !holds(nodes[index]!.state));
  const edges = waiting.flatMap((state) => edgesOf(graph, state)).filter(({ to }) => waiting.includes(to));
  const reached = reachability(waiting, edges);
  const begins = waiting.filter((index) => whenever(nodes[index]!.state));
  const region = waiting.filter((state) => begins.some((begin) => reached.get(begin)!.has(state)));
  if (conditionsIn(graph, region).size > most.conditions) return null;
  if (naiveFairStates(graph, region).size > 0) return "violated";
  return region.some((state) => nodes[state]!.isCut) ? "cut off" : "held";
}

const conditionsIn = (graph: FairGraph, states: readonly number[]): ReadonlySet<number> =>
  new Set(
    states.flatMap((state) => [
      ...graph.demandedAt(state),
      ...edgesOf(graph, state).flatMap(({ edge }) => graph.demandedBy(edge)),
    ]),
  );

function graphOf<V extends ProtocolTypes>(nodes: readonly Node<V>[]): FairGraph {
  const ids = new Map<string, number>();
  const idsOf = (names: readonly string[]): readonly number[] =>
    names.map((name) => {
      if (!ids.has(name)) ids.set(name, ids.size);
      return ids.get(name)!;
    });
  const weak = new Set(nodes.flatMap((node) => node.weak));
  const edges = nodes
    .flatMap((node) => node.edges)
    .map((edge) => {
      const impossible = [...weak].filter((one) => !nodes[edge.to]?.demanded.includes(one));
      return { ...edge, met: [...edge.met, ...impossible] };
    });
  const starts = [0];
  for (const node of nodes) starts.push(starts.at(-1)! + node.edges.length);
  return {
    size: nodes.length,
    starts: Int32Array.from(starts),
    targets: Int32Array.from(edges, ({ to }) => to),
    demandedAt: (state) => idsOf(nodes[state]!.demanded),
    demandedBy: (edge) => idsOf(edges[edge]!.demanded),
    metBy: (edge) => idsOf(edges[edge]!.met),
  };
}
