/** Byzantine scenarios, kept for notebooks from earlier releases. */
import { lying } from "../../../protocols/byzantine/index.ts";
import { equivocating } from "../protocols/byzantine.ts";
import { milliseconds, sameData, seconds, type NodeId } from "../../../protocols/core/index.ts";
import { type Rules, pbftLies, pbftAmongLiars, type AmongLiars } from "../../../protocols/pbft/index.ts";
import type { Trace } from "../../../engine/sim/index.ts";
import { shortestStory, type FoundViolation } from "./byzantine/lying-paxos.ts";
import { cutOff } from "./byzantine/lying-primary.ts";
import { resolutions, type ResolutionPbft, type ResolutionSummary } from "./byzantine/resolutions.ts";
import {
  requireIntegerInRange,
  scenario,
  type Scenario,
  type SeededOptions,
  type Story,
} from "../../../course/scenarios/scenario.ts";
import { committee } from "../../../course/scenarios/wards.ts";

export interface TooFewReplicas {
  /** The number of replicas, 3 or 4. The first is the primary. */
  readonly replicas: number;
  /**
   * The number of Byzantine replicas: the primary, and then the last ones. At least two replicas must be
   * correct.
   */
  readonly liars: number;
}

/**
 * Searches one view of PBFT with an equivocating primary for the shortest run in which two correct replicas
 * execute different requests at sequence number 1. Returns null if there is none. Three replicas cannot
 * tolerate one Byzantine fault, and four cannot tolerate two.
 *
 * Quorums are 2 of 3, or 3 of 4.
 */
export function splitByPrimary({
  replicas,
  liars,
}: TooFewReplicas): Story<ResolutionPbft, FoundViolation> | null {
  if (!Number.isInteger(replicas) || replicas < 3 || replicas > 4) {
    throw new RangeError(`replicas must be 3 or 4; got ${replicas}.`);
  }
  requireIntegerInRange("liars", liars, 1, replicas - 2);
  const title = `${replicas} wards, ${liars === 1 ? "of which the primary lies" : `${liars} of them liars`}`;
  const bounds: AmongLiars = {
    names: committee.slice(0, replicas),
    liars,
    plans: ["drains", "pumps"],
    numbers: 1,
  };
  const found = shortestStory<ResolutionPbft>(title, pbftAmongLiars(bounds));
  if (found === null) return null;
  const trimmed = shortestStory<ResolutionPbft>(
    title,
    pbftAmongLiars({ ...bounds, said: arrivingIn(found.trace) }),
  );
  return trimmed && { ...trimmed, summary: { ...trimmed.summary, states: found.summary.states } };
}

/** Keeps only the Byzantine messages that are delivered in the trace. */
function arrivingIn({ events }: Trace<ResolutionPbft>): NonNullable<AmongLiars["said"]> {
  const arrived = events.filter((event) => event.kind === "deliver");
  return ({ to, message }) => arrived.some((event) => event.node === to && sameData(event.message, message));
}

export interface NightOptions extends SeededOptions {
  readonly rules: Partial<Rules<string>>;
}

export interface NightSummary extends ResolutionSummary {
  readonly liar: string;
  /** The correct replica that is partitioned for a while. */
  readonly cutOff: string;
}

const lies = pbftLies<readonly string[], string, string>();

/**
 * A run with four requests, random delays, one temporarily partitioned replica and one Byzantine replica, which is the first or
 * second primary. For a third of the seeds the Byzantine replica sends the same lie to everybody; for the other seeds it lies to
 * only two replicas.
 */
export const nightWithLiar: Scenario<NightOptions, ResolutionPbft, NightSummary> = scenario({
  name: "night-with-liar",
  title: "A night with a liar",
  defaults: { seed: 1, rules: {} },
  story({ seed, rules }) {
    const liar: NodeId = seed % 2;
    const correct = [0, 1, 2, 3].filter((node) => node !== liar);
    const correctReplica = (index: number): NodeId => correct[index % correct.length]!;
    const partitioned = correctReplica(Math.floor(seed / 4));
    const story = resolutions.run({
      seed,
      rules,
      faulty: {
        [liar]:
          seed % 3 === 0 ? lying(lies) : equivocating(lies, [correctReplica(seed), correctReplica(seed + 1)]),
      },
      motions: ["drains", "pumps", "roads", "lights"].map((plan, index) => ({
        plan,
        node: correctReplica(index),
        at: milliseconds(40 * index),
      })),
      happenings: cutOff(
        partitioned,
        milliseconds(10 + 20 * (seed % 7)),
        milliseconds(200 + 60 * (seed % 5)),
      ),
      jitter: milliseconds(30),
      checkpointEvery: 2,
      timing: { status: milliseconds(60) },
      untilTime: seconds(3),
    });
    const summary = { ...story.summary, liar: committee[liar]!, cutOff: committee[partitioned]! };
    return { run: story.run, summary };
  },
});
