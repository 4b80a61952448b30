import { milliseconds, type Ballot, type NodeId } from "../../../../protocols/core/index.ts";
import type { RepairedVote } from "../../../../protocols/naive-votes/index.ts";
import { agreement, validity } from "../../../../protocols/properties/index.ts";
import { simulate, type Setup } from "../../../../engine/sim/index.ts";
import {
  ballotOf,
  findFailingCase,
  sameRound,
  type TestCase,
} from "../../../../course/scenarios/learner-functions.ts";
import type { YourTurn } from "../../../../course/scenarios/scene.ts";
import { steadyNetwork } from "../../../../course/scenarios/schedule.ts";
import { committee } from "../../../../course/scenarios/wards.ts";
import {
  type Rules,
  noValue,
  vote,
  propose,
  crashBeforeAnnouncing,
} from "../../../../course/scenarios/voting/repaired-vote.ts";
import { allRules } from "../../protocols/naive-votes.ts";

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
    title: "Bandra asked for votes and then fell silent. Make sure that only one value is decided.",
    goal: "You are Kurla, and you take over from Bandra, which has fallen silent. You would like the pumps, but above all only one value may be decided.",
    success: "Everybody decides on the drains, which Bandra had already paid for.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "report" },
        nth: 2,
        question:
          "You want the pumps, but the reports show that you and Andheri have both voted for the drains. What do you propose?",
        choices: {
          "The pumps, since Bandra has announced no result.": vote({
            ...allRules,
            planToPropose: (own) => own,
          }),
        },
        right: "The drains, since they already have votes.",
        rule: "if any voter reports a vote, propose that value instead of your own.",
        outcomes: {
          "The pumps, since Bandra has announced no result.":
            "Bandra had already paid for the drains, and now you pay for the pumps: two values are decided.",
        },
      },
    ],
  },
  "two old votes": {
    title: "You want a promenade, but only one value may be decided.",
    goal: "You are Andheri, the third proposer. You would like a promenade, but above all only one value may be decided.",
    success: "Everybody decides on the pumps, which Kurla had already paid for.",
    you: "Andheri",
    ask: [
      {
        on: { kind: "report" },
        nth: 2,
        question:
          "Bandra voted for the drains at ballot 1:0, and you voted for the pumps at ballot 2:1. What do you propose?",
        choices: {
          "The drains, since their ballot came first.": vote({ ...allRules, counts: () => true }),
          "A promenade, since the reports conflict.": vote({ ...allRules, planToPropose: (own) => own }),
        },
        right: "The pumps, since their ballot is higher.",
        rule: "among the reported votes, adopt the one with the highest ballot.",
        outcomes: {
          "The drains, since their ballot came first.":
            "Kurla had already paid for the pumps, and now you pay for the drains: two values are decided.",
          "A promenade, since the reports conflict.":
            "Kurla had already paid for the pumps, and now you pay for a promenade: two values are decided.",
        },
      },
    ],
  },
  "a late proposal": {
    title: "Bandra and Kurla are both proposing, and only one value may be decided.",
    goal: "You are Andheri, a voter between two rival proposers. Make sure that only one value is decided.",
    success: "Bandra’s late proposal fails, and everybody decides on the pumps.",
    keyMoment: {
      step: "Kurla receives the report",
      label: "Kurla relies on your report",
      text: "Kurla proposed the pumps because you had reported no vote, while Bandra knew nothing of that higher ballot when it proposed the drains.",
    },
    you: "Andheri",
    ask: [
      {
        on: { kind: "proposal", plan: "drains" },
        question:
          "You have told Kurla, at ballot 2:1, that you have not voted. Now Bandra’s proposal of the drains, at ballot 1:0, finally arrives. Do you vote for it?",
        choices: {
          "Yes, since I have not voted at any ballot yet.": vote({ ...allRules, mayAnswer: () => true }),
        },
        right: "No, since I have answered a higher ballot.",
        rule: "answering a ballot is a promise never to vote at a lower one.",
        outcomes: {
          "Yes, since I have not voted at any ballot yet.":
            "With your vote Bandra decides on the drains, while Kurla, which relies on your report, decides on the pumps.",
        },
      },
    ],
  },
};

/** A three-node vote in which the learner plays one node. */
export const yourVote = (story: VoteStory): YourTurn<RepairedVote> => [
  voteAmong(threeNames, story, allRules),
  turns[story],
];

/** Tabulates what each scripted run decides under the given rules. */
export function tryRules(
  rules: Rules,
): readonly Readonly<Record<"evening" | "decided" | "verdict", string>>[] {
  return (Object.keys(stories) as VoteStory[]).map((story) => {
    // Try both orders, since a rule must not depend on whose report is read first.
    const outcomes = [[0, 1, 2] as const, [2, 1, 0] as const].map((seats) => [
      ...new Set(voteAmong(threeNames, story, rules, seats).decisions.map(({ decision }) => decision.value)),
    ]);
    if (outcomes.flat().includes(noValue))
      return { evening: story, decided: "nothing", verdict: "no value was proposed!" };
    const values = outcomes.find(({ length }) => length !== 1) ?? outcomes[0]!;
    const verdict = values.length === 1 ? "one value" : values.length === 0 ? "no decision" : "two values!";
    return { evening: story, decided: values.join(" and "), verdict };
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
const mayBeDecided = "The reported value may already have been decided.";
const noReport = "Nobody reports a vote, so you are free to propose your own value.";
const higherVote = "The vote with the higher ballot counts.";

const testCases: Readonly<Record<string, readonly TestCase[]>> = {
  planToPropose: [
    [["pumps", "drains"], "drains", mayBeDecided],
    [["pumps", null], "pumps", noReport],
    // A rule that names the values of the first two cases must not pass.
    [["drains", "a promenade"], "a promenade", mayBeDecided],
    [["a promenade", null], "a promenade", noReport],
  ],
  counts: [
    [[voteFor("drains", ballotOf(1, 2)), voteFor("pumps", ballotOf(2, 1))], false, higherVote],
    [[voteFor("drains", ballotOf(10, 0)), voteFor("pumps", ballotOf(9, 1))], true, higherVote],
    [[voteFor("pumps", ballotOf(2, 1)), voteFor("drains", ballotOf(2, 0))], true, sameRound],
    [[voteFor("pumps", ballotOf(2, 0)), voteFor("drains", ballotOf(2, 1))], false, sameRound],
  ],
  mayAnswer: [
    [[ballotOf(1, 2), ballotOf(2, 1)], false, "The proposer of the higher ballot relies on your answer."],
    [
      [ballotOf(2, 1), ballotOf(2, 1)],
      true,
      "You must be able to vote at the ballot that you have answered.",
    ],
    [[ballotOf(10, 0), ballotOf(9, 1)], true, "Taking part in a higher ballot breaks no promise."],
    [[ballotOf(2, 0), ballotOf(2, 1)], false, sameRound],
  ],
};
