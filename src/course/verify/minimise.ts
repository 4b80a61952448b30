import { explorer, startProblem, type Limits, type Model, type Violation } from "../../engine/check/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { separateRoles } from "../../protocols/single-decree/index.ts";
import { swarm, type SwarmReport } from "../../engine/sim/index.ts";
import { verify } from "./verify.ts";
import { asStorms } from "./storms.ts";
import { formatCount } from "../../text/index.ts";

/** A reduced model that still violates the property, with a shortest counterexample in it. */
export interface Minimised<V extends ProtocolTypes> {
  readonly model: Model<V>;
  readonly violation: Violation<V>;
}

/**
 * Simplifies a counterexample. Breadth-first search minimises steps, but readers also want as few faults as possible.
 * This removes crashes, losses, duplicates and requests from the model one at a time, as long as it still violates the
 * same property.
 * @param limits the limits for each reduced model. A model that reaches them is rejected.
 */
export function minimise<V extends ProtocolTypes>(
  model: Model<V>,
  violation: Violation<V>,
  limits: Limits,
): Minimised<V> {
  for (const smaller of smallerModels(model)) {
    if (limits.shouldStop?.() === true) break;
    if (startProblem(smaller) !== null) continue;
    const found = findViolation(smaller, violation.property, limits);
    if (found !== null) return minimise(smaller, found, limits);
  }
  return { model, violation };
}

function findViolation<V extends ProtocolTypes>(
  model: Model<V>,
  property: string,
  limits: Limits,
): Violation<V> | null {
  const search = explorer(model, limits);
  while (search.advance(10_000));
  const { violation } = search.report();
  return violation?.property === property ? violation : null;
}

/** Every model with one fault or request fewer, starting with the most disruptive faults. */
function smallerModels<V extends ProtocolTypes>(model: Model<V>): readonly Model<V>[] {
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
    ...networksWithFewerFaults(network).map((calmer) => ({ ...model, network: calmer })),
    // Removing a request from one of the symmetric nodes breaks the symmetry.
    ...requests.map(({ node }, index) => ({
      ...(symmetry?.nodes.includes(node) === true ? asymmetric : model),
      requests: requests.toSpliced(index, 1),
    })),
  ];
}

type NetworkModel = NonNullable<Model<ProtocolTypes>["network"]>;

function networksWithFewerFaults(network: NetworkModel): readonly NetworkModel[] {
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
  /** Whether the search was exhaustive. If it was not, the chart hatches the bar and labels it "more than". */
  readonly isAll: boolean;
}

/**
 * Counts the states of Paxos with three acceptors and two proposers, for each pair of bounds. `statesExplored` draws
 * the result.
 */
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
      const { outcome, report } = await verify(separateRoles(bounds), {
        states: most,
        walks: "off",
        exact: true,
      });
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
 * Runs random fault schedules with the model's requests and kinds of fault, until one violates a property. After the
 * faults, every node receives the model's first request again.
 */
export function randomNights<V extends ProtocolTypes>(model: Model<V>, runs: number): SwarmReport<V> {
  const { protocol, properties = [], stepInvariants = [], requests = [] } = model;
  const [first] = requests;
  const late = first === undefined ? {} : { late: (): V["request"] => first.request };
  return swarm<V>({ protocol, properties, stepInvariants, storms: { ...asStorms(model), ...late }, runs });
}
