import {
  milliseconds,
  nodes,
  seconds,
  type Ballot,
  type NodeId,
  type Protocol,
} from "../../../protocols/core/index.ts";
import {
  noRules,
  repairedVote,
  type RepairedVote,
  type Vote,
  type VotingRules,
} from "../../../protocols/naive-votes/index.ts";
import type { Scheduled } from "../../../engine/sim/index.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { crashBeforeSending, submit } from "../schedule.ts";
import { corporators, drains, pumps, representativeOf } from "../wards.ts";
import { assembly, type VoteSummary } from "./naive.ts";

/** A vote as it is passed to the learner's `counts`. Its `attempt` field is an older name for `ballot`. */
export type ReportedVote = Vote & { readonly ballot: Ballot };

export type Rules = Partial<
  Omit<VotingRules, "counts"> & { readonly counts: (vote: ReportedVote, other: ReportedVote) => boolean }
>;

const noValue = "no plan";
const withBallot = (vote: Vote): ReportedVote => ({ ...vote, ballot: vote.attempt });

export function vote(
  rules: Rules,
  everyone = nodes(3),
  askAgainAfter = milliseconds(300),
): Protocol<RepairedVote> {
  const { planToPropose, counts, mayAnswer } = { ...noRules, ...rules };
  const own: VotingRules = {
    planToPropose(...args) {
      // A learner's function may return nothing. Substitute a placeholder, because voters would mistake a null result for "not
      // decided yet" and the run would never finish.
      const plan = planToPropose(...args);
      return typeof plan === "string" && plan !== "" ? plan : noValue;
    },
    counts: (a, b) => counts(withBallot(a), withBallot(b)),
    mayAnswer,
  };
  return repairedVote({ everyone, rules: own, askAgainAfter });
}

export const propose = (node: NodeId, ms: number, value: string): Scheduled<RepairedVote> =>
  submit(node, { kind: "propose", value }, milliseconds(ms));

export const crashBeforeAnnouncing = (node: NodeId) => crashBeforeSending<RepairedVote>(node, "result");

export interface RepairedMajorityOptions extends SeededOptions {
  /** The rules to apply. A rule that is left out is not enforced. */
  readonly rules: Rules;
}

/** The run of `naiveMajority` in which a second vote led to two decisions, now with voting rules. */
export const repairedMajority: Scenario<RepairedMajorityOptions, RepairedVote, VoteSummary> = scenario({
  name: "repaired-majority",
  title: "A second vote, with the rules of Paxos",
  defaults: { seed: 4, rules: {} },
  story({ rules }) {
    const plan = (ward: "Bandra" | "Dadar", ms: number, value: string) =>
      propose(representativeOf(ward), ms, value);
    return {
      ...assembly,
      protocol: vote(rules, corporators, seconds(2)),
      schedule: [plan("Bandra", 0, drains), plan("Dadar", 2000, pumps)],
      crashBefore: [crashBeforeAnnouncing(representativeOf("Bandra"))],
    };
  },
});
