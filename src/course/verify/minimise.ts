import { explorer, type Limits, type Model, type Violation } from "../../engine/check/index.ts";
import type { Vocabulary } from "../../protocols/core/index.ts";
import { separateRoles } from "../../protocols/single-decree/index.ts";
import { swarm, type SwarmReport } from "../../engine/sim/index.ts";
import { verify } from "./verify.ts";
import { asStorms } from "./storms.ts";
import { formatCount } from "../../text/index.ts";

/** A model that still breaks the property although less can happen in it, and a shortest run that does. */
export interface Minimised<V extends Vocabulary> {
  readonly model: Model<V>;
  readonly violation: Violation<V>;
}

/**
 * Breadth-first search gives a run with the fewest steps; of several such, people want the one with the
 * least trouble in it. So faults and requests are taken out of the model, one at a time, as long as it
 * still breaks the same property: fewer crashes, fewer losses, fewer duplicates, fewer requests.
 *
 * @param limits how much each smaller model may be searched; one not decided within them is not taken.
 */
export function minimise<V extends Vocabulary>(
  model: Model<V>,
  violation: Violation<V>,
  limits: Limits,
): Minimised<V> {
  for (const smaller of smallerModels(model)) {
    if (limits.shouldStop?.() === true) break;
    const found = breaks(smaller, violation.property, limits);
    if (found !== null) return minimise(smaller, found, limits);
  }
  return { model, violation };
}

function breaks<V extends Vocabulary>(
  model: Model<V>,
  property: string,
  limits: Limits,
): Violation<V> | null {
  const search = explorer(model, limits);
  while (search.advance(10_000));
  const { violation } = search.report();
  return violation?.property === property ? violation : null;
}

/** Every model in which one thing less can happen, the worst trouble first. */
function smallerModels<V extends Vocabulary>(model: Model<V>): readonly Model<V>[] {
  const { crashes, network = { kind: "unordered" }, requests = [] } = model;
  const { symmetry, ...asymmetric } = model;
  return [
    ...(crashes?.disk === "may be lost"
      ? [{ ...model, crashes: { ...crashes, disk: "kept" as const } }]
      : []),
    ...(crashes?.strikes !== "between steps" && crashes !== undefined && crashes.most > 0
      ? [{ ...model, crashes: { ...crashes, strikes: "between steps" as const } }]
      : []),
    ...(crashes !== undefined && crashes.most > 0
      ? [{ ...model, crashes: { ...crashes, most: crashes.most - 1 } }]
      : []),
    ...calmerNetworks(network).map((calmer) => ({ ...model, network: calmer })),
    // Without one of its requests, a node is not like the others.
    ...requests.map(({ node }, index) => ({
      ...(symmetry?.nodes.includes(node) === true ? asymmetric : model),
      requests: requests.toSpliced(index, 1),
    })),
  ];
}

type NetworkModel = NonNullable<Model<Vocabulary>["network"]>;

function calmerNetworks(network: NetworkModel): readonly NetworkModel[] {
  if (network.kind === "set") return [];
  const { loss = 0, duplication = 0 } = network;
  const oneLess = (most: number): number => (most === Infinity ? 0 : most - 1);
  return [
    ...(duplication > 0 ? [{ ...network, duplication: oneLess(duplication) }] : []),
    ...(loss > 0 ? [{ ...network, loss: oneLess(loss) }] : []),
  ];
}

interface GrowthOptions {
  readonly ballots: readonly number[];
  readonly crashes: readonly number[];
  /** Each search stops at this number of states. */
  readonly most: number;
}

/** How many states one search has explored. */
export interface Explored {
  /** The group of bars: "2 ballots". */
  readonly group: string;
  /** The bar in its group: "one crash". */
  readonly series: string;
  readonly states: number;
  /** Whether the search was exhaustive; if not, the bar is hatched, and its number says "more than". */
  readonly isAll: boolean;
}

/** How many states Paxos with three acceptors and two proposers has, for each pair of bounds. For `statesExplored`. */
export async function stateGrowth({ ballots, crashes, most }: GrowthOptions): Promise<readonly Explored[]> {
  const explored: Explored[] = [];
  for (const ballot of ballots) {
    for (const crash of crashes) {
      const bounds = {
        acceptors: 3,
        proposers: 2,
        nacks: "unsaid",
        ballots: ballot,
        crashes: crash,
      } as const;
      const { outcome, report } = await verify(separateRoles(bounds), { states: most, walks: "off" });
      explored.push({
        group: formatCount(ballot, "ballot"),
        series: `${["no", "one", "two"][crash] ?? crash} ${crash < 2 ? "crash" : "crashes"}`,
        states: report.states,
        isAll: outcome.kind === "held",
      });
    }
  }
  return explored;
}

/**
 * Random storms with the requests and the kinds of faults of this model, until one goes wrong. When a storm is over, nodes
 * that come back ask once more.
 */
export function randomNights<V extends Vocabulary>(model: Model<V>, runs: number): SwarmReport<V> {
  const { protocol, properties = [], stepInvariants = [], requests = [] } = model;
  const [first] = requests;
  const late = first === undefined ? {} : { late: (): V["request"] => first.request };
  return swarm<V>({ protocol, properties, stepInvariants, storms: { ...asStorms(model), ...late }, runs });
}
