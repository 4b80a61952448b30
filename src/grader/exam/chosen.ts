import { learnerRole } from "../../protocols/single-decree/index.ts";
import { formatList } from "../../text/index.ts";
import {
  count,
  five,
  grid,
  nameOf,
  namesOf,
  notation,
  quorums,
  rankIn,
  renamed,
  type Answer,
  type Kind,
} from "./kind.ts";
import { ballotOf, runPaxos, type Vote } from "./paxos-run.ts";

const steps = 10;
const never = "never";

/** The first step whose vote passes the test, which is also given all the votes up to and including that one. */
function firstStep(votes: readonly Vote[], test: (vote: Vote, soFar: readonly Vote[]) => boolean): Answer {
  const index = votes.findIndex((vote, at) => test(vote, votes.slice(0, at + 1)));
  return [index === -1 ? never : String(index + 1)];
}

const lastOfEach = (votes: readonly Vote[]): readonly Vote[] =>
  five.flatMap((node) => votes.findLast(({ acceptor }) => acceptor === node) ?? []);
const isLate = (votes: readonly Vote[], at: number): boolean =>
  votes.slice(0, at).some(({ ballot }) => ballot > votes[at]!.ballot);
const hasMajority = (vote: Vote, votes: readonly Vote[]): boolean =>
  count(votes, ({ ballot }) => ballot === vote.ballot) >= 3;

function explain(votes: readonly Vote[]): string {
  const deciding = votes.find((vote, at) => hasMajority(vote, votes.slice(0, at + 1)));
  const votesAt = (ballot: number): readonly Vote[] => votes.filter((vote) => vote.ballot === ballot);
  if (deciding === undefined) {
    const ballots = [...new Set(votes.map(({ ballot }) => ballot))].sort((a, b) => a - b);
    const tally = ballots.map((ballot) => `ballot ${ballot} has ${votesAt(ballot).length}`);
    return `A value needs three votes at one ballot, but ${formatList(tally)}.`;
  }
  const quorum = votesAt(deciding.ballot).slice(0, 3);
  return (
    `${namesOf(quorum.map(({ acceptor }) => acceptor))} accept ${deciding.value} at ballot ${deciding.ballot} in steps ` +
    `${formatList(quorum.map((vote) => String(votes.indexOf(vote) + 1)))}, and no ballot has three votes before that.`
  );
}

/** When is a value chosen? The aim is the answer itself. */
export const chosen: Kind<readonly Vote[], string> = {
  title: "When is a value chosen?",
  introduction:
    "Five acceptors, S1 to S5, run single-decree Paxos, and any three are a quorum. Each table lists all the votes " +
    "(accepted proposals) of a separate run, in the order in which they were cast.",
  notation: [notation.nodes, notation.ballots, notation.values],
  height: 99,
  tables: 2,
  aim: (random) => random.pick(["5", "6", "7", "8", "9", "10", never]),
  draw: (choices) => runPaxos(choices, 6, 4).votes.slice(0, steps),
  goals: (votes, [answer], aim) => [
    answer === aim,
    votes.length === steps,
    // The deciding vote is often a late one, and must not be the only one.
    ...[2, 3].map((late) => count(votes, (_, at) => isLate(votes, at)) >= late),
    new Set(votes.map(({ value }) => value)).size >= 2,
  ],
  key(votes) {
    const learner = learnerRole<string>();
    let state = learner.initial;
    return firstStep(votes, ({ acceptor, ballot, value }) => {
      state = learner.onAccepted(
        state,
        acceptor,
        { kind: "accepted", ballot: ballotOf(ballot), value },
        quorums,
      );
      return state.learned !== null;
    });
  },
  rule: (votes) => firstStep(votes, hasMajority),
  reasons: (votes) => [explain(votes)],
  misconceptions: {
    "a majority at different ballots chooses": {
      answer: (votes) =>
        firstStep(votes, (vote, soFar) => count(lastOfEach(soFar), ({ value }) => value === vote.value) >= 3),
    },
    "an overwritten vote no longer counts": {
      answer: (votes) => firstStep(votes, (vote, soFar) => hasMajority(vote, lastOfEach(soFar))),
      canFail: (aim) => aim !== never,
    },
    "only the highest ballot so far can choose": {
      answer: (votes) =>
        firstStep(votes, (vote, soFar) => !isLate(soFar, soFar.length - 1) && hasMajority(vote, soFar)),
      canFail: (aim) => aim !== never,
    },
  },
  form(votes) {
    const ballots = votes.map(({ ballot }) => ballot);
    return [
      renamed(votes.map(({ acceptor }) => acceptor)),
      renamed(votes.map(({ value }) => value)),
      ballots.map((ballot) => rankIn(ballots, ballot)),
    ].join();
  },
  html: (votes) =>
    grid(
      ["step", ...votes.map((_, index) => index + 1)],
      [
        ["acceptor", ...votes.map(({ acceptor }) => nameOf(acceptor))],
        ["ballot", ...votes.map(({ ballot }) => ballot)],
        ["value", ...votes.map(({ value }) => value)],
      ],
    ),
  prompts: () => [
    `At which step is a value first chosen? Write “${never}” if none is chosen in these ten steps.`,
  ],
};
