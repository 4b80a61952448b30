import type { Model } from "../../engine/check/index.ts";
import { swarm, type Sentence, type SwarmReport, type Trace } from "../../engine/sim/index.ts";
import type { Phrasebook, ProtocolTypes } from "../../protocols/core/index.ts";
import { storyLines } from "../../tools/verify/drawn-run.ts";
import { statesIn } from "../../tools/verify/story.ts";
import { verify } from "../../tools/verify/verify.ts";
import { asStorms } from "../../tools/verify/storms.ts";
import { separateRoles } from "../../protocols/single-decree/index.ts";
import { formatCount } from "../../text/index.ts";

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

/** Lists the state changes apart from the narration, under its numbers, followed by the final states. */
export function stateLines<V extends ProtocolTypes>(
  trace: Trace<V>,
  story: readonly Sentence[],
  phrases: Partial<Phrasebook<V>> = {},
): readonly string[] {
  const { changes, ending } = statesIn(trace, story, phrases);
  const numbered = storyLines(changes.map(String)).filter((_, index) => changes[index] !== null);
  return [...(numbered.length === 0 ? [] : ["", "State changes:", ...numbered]), ...ending];
}
