import {
  milliseconds,
  nodes,
  seconds,
  type Ballot,
  type NodeId,
  type Protocol,
} from "../../../protocols/core/index.ts";
import {
  allRules,
  noRules,
  repairedVote,
  type RepairedVote,
  type Vote,
  type VotingRules,
} from "../../../protocols/naive-votes/index.ts";
import { agreement, validity } from "../../../protocols/properties/index.ts";
import { simulate, type Scheduled, type Setup } from "../../../engine/sim/index.ts";
import { ballotOf, findFailingCase, sameRound, type TestCase } from "../learner-functions.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import type { YourTurn } from "../scene.ts";
import { crashBeforeSending, steadyNetwork, submit } from "../schedule.ts";
import { committee, corporators, drains, pumps, representativeOf } from "../wards.ts";
import { assembly, type VoteSummary } from "./naive.ts";

/** A vote as it is passed to `counts`, the learner's second rule. Its `attempt` field is an older name for `ballot`. */
export type ReportedVote = Vote & { readonly ballot: Ballot };

export type Rules = Partial<
  Omit<VotingRules, "counts"> & { readonly counts: (vote: ReportedVote, other: ReportedVote) => boolean }
>;

const noPlan = "no plan";
const withBallot = (vote: Vote): ReportedVote => ({ ...vote, ballot: vote.attempt });

function vote(rules: Rules, everyone = nodes(3), askAgainAfter = milliseconds(300)): Protocol<RepairedVote> {
  const { planToPropose, counts, mayAnswer } = { ...noRules, ...rules };
  const own: VotingRules = {
    planToPropose(...args) {
      // A learner's function may return nothing. Substitute a placeholder, because voters would mistake a null result for "not
      // decided yet" and the run would never finish.
      const plan = planToPropose(...args);
      return typeof plan === "string" && plan !== "" ? plan : noPlan;
    },
    counts: (a, b) => counts(withBallot(a), withBallot(b)),
    mayAnswer,
  };
  return repairedVote({ everyone, rules: own, askAgainAfter });
}

/** The scripted runs, one for each of the three rules in order. Each goes wrong if its rule is missing. */
export type VoteStory = "a dead phone" | "two old votes" | "a late proposal";

/** @param seats - The nodes that act as first, second and third proposer. Reports are read in node order. */
export function voteAmong(
  names: readonly string[],
  story: VoteStory,
  rules: Rules,
  seats: Seats = [0, 1, 2],
) {
  return simulate<RepairedVote>({
    protocol: vote(rules),
    nodes: names,
    seed: 1,
    network: steadyNetwork,
    properties: [agreement<RepairedVote>(), validity<RepairedVote>()],
    ...stories[story](...seats),
  });
}

type Seats = readonly [first: NodeId, second: NodeId, third: NodeId];

const threeNames = committee.slice(0, 3);

const propose = (node: NodeId, ms: number, value: string): Scheduled<RepairedVote> =>
  submit(node, { kind: "propose", value }, milliseconds(ms));

const crashBeforeAnnouncing = (node: NodeId) => crashBeforeSending<RepairedVote>(node, "result");

type RunScript = Pick<Setup<RepairedVote>, "schedule" | "crashBefore" | "messageFaults">;

const stories: Record<VoteStory, (...seats: Seats) => RunScript> = {
  "a dead phone": (first, second) => ({
    schedule: [propose(first, 0, "drains"), propose(second, 60, "pumps")],
    crashBefore: [crashBeforeAnnouncing(first)],
  }),
  // Only the first proposer votes for "drains", and the other two choose "pumps".
  "two old votes": (first, second, third) => ({
    schedule: [propose(first, 0, "drains"), propose(second, 40, "pumps"), propose(third, 100, "a promenade")],
    crashBefore: [crashBeforeAnnouncing(second)],
    messageFaults: [
      { from: first, to: second, message: drainsProposal(first) },
      { from: first, to: third, message: drainsProposal(first) },
      { from: second, to: first, message: secondRoundQuery(second) },
      { from: second, to: first, message: { ...secondRoundQuery(second), kind: "proposal", plan: "pumps" } },
    ],
  }),
  // The first proposal reaches the third voter between the second proposer's query and its proposal.
  "a late proposal": (first, second, third) => ({
    schedule: [propose(first, 0, "drains"), propose(second, 40, "pumps")],
    messageFaults: [
      { from: first, to: second, message: drainsProposal(first) },
      { from: first, to: third, message: drainsProposal(first), delay: milliseconds(35) },
      { from: second, to: first, message: secondRoundQuery(second) },
    ],
  }),
};

const drainsProposal = (node: NodeId) =>
  ({ kind: "proposal", attempt: { round: 1, node }, plan: "drains" }) as const;

const secondRoundQuery = (node: NodeId) => ({ kind: "ask", attempt: { round: 2, node } }) as const;

/** The learner's turn in each run. The other nodes follow all three rules. */
const turns: Record<VoteStory, YourTurn<RepairedVote>[1]> = {
  "a dead phone": {
    title: "Bandra has asked for votes, and you have not heard from it since.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "report" },
        nth: 2,
        question:
          "You want the pumps, and have asked how people voted. You and Andheri have voted for the drains. What do you propose?",
        choices: { "The pumps. Bandra is gone.": vote({ ...allRules, planToPropose: (own) => own }) },
        right: "The drains, although I want the pumps.",
        rule: "if somebody reports a vote, you propose that plan and not your own.",
      },
    ],
  },
  "two old votes": {
    title: "You want a promenade, and ask how the others have voted.",
    you: "Andheri",
    ask: [
      {
        on: { kind: "report" },
        nth: 2,
        question:
          "Bandra has voted for the drains at ballot 1:0, and you for the pumps at ballot 2:1. What do you propose?",
        choices: {
          "The drains: they were first.": vote({ ...allRules, counts: () => true }),
          "A promenade. The others do not agree.": vote({ ...allRules, planToPropose: (own) => own }),
        },
        right: "The pumps: they have the newer vote.",
        rule: "of several votes, the one with the highest ballot counts.",
      },
    ],
  },
  "a late proposal": {
    title: "Bandra and Kurla both ask you.",
    you: "Andheri",
    ask: [
      {
        on: { kind: "proposal", plan: "drains" },
        question:
          "You have told Kurla, at ballot 2:1, that you have no vote yet. Now Bandra's proposal of ballot 1:0 arrives: “the drains”. Do you vote for them?",
        choices: { "Yes. I have not voted yet.": vote({ ...allRules, mayAnswer: () => true }) },
        right: "No. I have answered a higher ballot.",
        rule: "if you have answered a ballot, you do not vote at a lower one.",
      },
    ],
  },
};

/** A three-node vote in which the learner plays one node. */
export const yourVote = (story: VoteStory): YourTurn<RepairedVote> => [
  voteAmong(threeNames, story, allRules),
  turns[story],
];

export interface RepairedMajorityOptions extends SeededOptions {
  /** The rules to apply. A rule that is left out is not enforced. */
  readonly rules: Rules;
}

/** The run of `naiveMajority` in which a second vote led to two decisions, now with voting rules. */
export const repairedMajority: Scenario<RepairedMajorityOptions, RepairedVote, VoteSummary> = scenario({
  name: "repaired-majority",
  title: "Asked again, with rules",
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

/** Tabulates what each scripted run decides under the given rules. */
export function tryRules(
  rules: Rules,
): readonly Readonly<Record<"evening" | "decided" | "verdict", string>>[] {
  return (Object.keys(stories) as VoteStory[]).map((story) => {
    // Try both orders, since a rule must not depend on whose report is read first.
    const outcomes = [[0, 1, 2] as const, [2, 1, 0] as const].map((seats) => [
      ...new Set(voteAmong(threeNames, story, rules, seats).decisions.map(({ decision }) => decision.value)),
    ]);
    if (outcomes.flat().includes(noPlan))
      return { evening: story, decided: "nothing", verdict: "no plan was proposed!" };
    const plans = outcomes.find(({ length }) => length !== 1) ?? outcomes[0]!;
    const verdict = plans.length === 1 ? "one plan" : plans.length === 0 ? "no decision" : "two plans!";
    return { evening: story, decided: plans.join(" and "), verdict };
  });
}

/** Tests the learner's rules. Returns one line per rule, which either confirms the rule or shows a test case that it fails. */
export const checkRules = (rules: Rules): string =>
  Object.entries(rules)
    .map(([name, own]) => {
      const wrong = findFailingCase(testCases[name], name, own);
      return wrong === null ? `${name} is right.` : `Not yet: ${wrong.name}. ${wrong.sentence}`;
    })
    .join("\n");

const voteFor = (plan: string, ballot: Ballot) => ({ plan, ballot, attempt: ballot });
const higherVote = "The vote with the higher ballot counts.";

const testCases: Readonly<Record<string, readonly TestCase[]>> = {
  planToPropose: [
    [["pumps", "drains"], "drains", "The reported plan may be decided already."],
    [["pumps", null], "pumps", "Nobody reports a vote, so you propose your own plan."],
  ],
  counts: [
    [[voteFor("drains", ballotOf(1, 2)), voteFor("pumps", ballotOf(2, 1))], false, higherVote],
    [[voteFor("drains", ballotOf(10, 0)), voteFor("pumps", ballotOf(9, 1))], true, higherVote],
    [[voteFor("pumps", ballotOf(2, 1)), voteFor("drains", ballotOf(2, 0))], true, sameRound],
    [[voteFor("pumps", ballotOf(2, 0)), voteFor("drains", ballotOf(2, 1))], false, sameRound],
  ],
  mayAnswer: [
    [[ballotOf(1, 2), ballotOf(2, 1)], false, "The higher ballot relies on your answer."],
    [
      [ballotOf(2, 1), ballotOf(2, 1)],
      true,
      "You must be able to vote at the ballot that you have answered.",
    ],
    [[ballotOf(10, 0), ballotOf(9, 1)], true, "A higher ballot makes no answer false."],
    [[ballotOf(2, 0), ballotOf(2, 1)], false, sameRound],
  ],
};
