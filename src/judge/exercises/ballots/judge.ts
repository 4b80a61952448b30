import { boolean, integer, number, object, picklist, pipe, unknown } from "valibot";
import type { Ballot } from "../../../protocols/core/index.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { exerciseWithPort } from "../../core/exercise.ts";
import { duels } from "./duels.ts";
import { mutants } from "./mutants.ts";
import { order } from "./order.ts";
import { parsing } from "./parsing.ts";
import { port } from "./port.ts";

/** Ballots are totally ordered, and none is used twice (*Paxos Made Simple*, sections 2.2 and 2.5). */
export const exercise = exerciseWithPort(port, {
  harm: "two different values are chosen",
  answers: {
    compareBallots: picklist([-1, 0, 1]),
    // The schema allows negative numbers, because the checks give better feedback on them than a schema error would.
    nextBallot: object({ round: pipe(number(), integer()), node: pipe(number(), integer()) }),
    parseBallot: object({ round: unknown(), node: unknown() }),
    parseBallotRejects: boolean(),
  },
  sources: {
    compareBallots: (source, a, b) => `Math.sign(compareBallots(${source(a)}, ${source(b)}))`,
    parseBallotRejects: (source, text) => `parseBallot(${source(text)})`,
  },
  points: 14,
  cases: [
    {
      name: "orders ballots by round first, as numbers",
      points: 2,
      hint: 1,
      why: "A proposer outbids a rival by moving to a later round. If acceptors do not regard that round as higher, it cannot take over.",
      run: order("rounds"),
    },
    {
      name: "orders the ballots of one round by node",
      points: 2,
      hint: 1,
      why: "Two proposers can start the same round at the same time, and all acceptors must agree on which of them wins.",
      run: order("nodes"),
    },
    {
      name: "puts all ballots in one total order",
      points: 2,
      hint: 1,
      why: "Every promise and every refusal rests on a comparison, so all nodes must use the same order, in which a ballot is equal only to itself.",
      run: order("total order"),
    },
    {
      name: "starts in round 1 or above",
      points: 1,
      needs: ["picks a ballot above the one that it has seen", "never uses a ballot twice"],
      hint: 2,
      why: "By the convention of this course, proposers start in round 1, which leaves round 0 below every ballot that they use.",
      run: duels("first"),
    },
    {
      name: "picks a ballot above the one that it has seen",
      points: 2,
      hint: 2,
      why: "Acceptors refuse ballots below their promise, so a proposer that does not outbid what it has seen may retry forever.",
      run: duels("higher"),
    },
    {
      name: "puts the node's own id into its ballots",
      points: 2,
      needs: ["picks a ballot above the one that it has seen", "never uses a ballot twice"],
      hint: 2,
      why: "The id is what keeps the ballots of different proposers apart, without any coordination between them.",
      run: duels("own node"),
    },
    {
      name: "never uses a ballot twice",
      points: 2,
      hint: 2,
      why: "Acceptors cannot tell a reused ballot from a duplicated message, so they may accept two different values at it.",
      run: duels("unique"),
    },
    {
      name: "parses valid strings, and rejects all others",
      points: 1,
      hint: 3,
      why: "A node must read exactly the ballot that was written. A guess from a damaged string may be another node's ballot.",
      run: parsing("parses"),
    },
  ],
  mutants,
  lessonFunctions: {
    isHigher: {
      build: (isHigher: (a: Ballot, b: Ballot) => boolean) => ({
        compareBallots: (a, b) => (isHigher(a, b) ? 1 : isHigher(b, a) ? -1 : 0),
      }),
      examples: [
        [[ballotOf(10, 0), ballotOf(9, 0)], true, "Round 10 comes after round 9."],
        [[ballotOf(2, 0), ballotOf(1, 226)], true, "Rounds count first, whatever the nodes are."],
        [[ballotOf(1, 226), ballotOf(2, 0)], false, "Rounds count first, whatever the nodes are."],
        [[ballotOf(3, 10), ballotOf(3, 9)], true, "Within a round, the node decides, as a number."],
        [[ballotOf(3, 9), ballotOf(3, 10)], false, "Within a round, the node decides, as a number."],
        [[ballotOf(2, 0), ballotOf(2, 0)], false, "No ballot is higher than itself."],
      ],
    },
  },
});
