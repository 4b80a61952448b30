/** `compareBallots`, on pairs and triples of ballots. */
import * as fc from "fast-check";
import { compareBallots, formatBallot, type Ballot } from "../../../protocols/core/index.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { generated } from "../../core/generated.ts";
import { ballotText } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { labels, numbers, overflows, timestamp, type Label } from "./labels.ts";
import type { BallotsCalls } from "./port.ts";

const examples: readonly (readonly Ballot[])[] = [
  [ballotOf(1, 1), ballotOf(2, 1), ballotOf(1, 2)],
  [ballotOf(1, 0), ballotOf(1, 1), ballotOf(2, 0)],
  [ballotOf(0, 0), ballotOf(0, 1), ballotOf(1, 0)],
  ...overflows.flatMap((limit) => [
    [ballotOf(limit - 1, 1), ballotOf(limit, 1)],
    [ballotOf(1, limit - 1), ballotOf(1, limit)],
    // Packed into one number, these two are equal.
    [ballotOf(1, limit), ballotOf(2, 0)],
  ]),
  // Each of these lists has ballots that look equal if their digits are joined, read as a decimal fraction, rounded, or cut to 32
  // bits.
  [ballotOf(1, 11), ballotOf(11, 1)],
  [ballotOf(1, 1), ballotOf(1, 10)],
  [ballotOf(10 ** 15, 1), ballotOf(10 ** 15, 2), ballotOf(timestamp, 1)],
  [ballotOf(2e15 - 1, 2e15), ballotOf(2e15, 2e15 - 1), ballotOf(2e15, 2e15)],
  [ballotOf(1, 1), ballotOf(2 ** 32 + 1, 1), ballotOf(1, 2 ** 32 + 1)],
];

const relation = (sign: number): string => ["lower than", "equal to", "higher than"][sign + 1]!;

function compare(module: BallotsCalls, a: Ballot, b: Ballot, trial: Trial): void {
  const [actual, expected] = [module.compareBallots(a, b), Math.sign(compareBallots(a, b))];
  const explain = () => ({
    sentence: `compareBallots says that round ${a.round} of node ${a.node} is ${relation(actual)} round ${b.round} of node ${b.node}, but ${["it is lower", "they are equal", "it is higher"][expected + 1]}.`,
    expected: String(expected),
  });
  if (expected !== 0) trial.check(a.round === b.round ? "nodes" : "rounds", actual === expected, explain);
  trial.check("total order", actual === expected, explain);
}

/**
 * Acceptors that use the solution's order promise these ballots in turn, and then receive the accepts of the first two. They
 * grant every request only if the order has a cycle: any total order is safe, even a wrong one.
 */
function runPaxos(module: BallotsCalls, ballots: readonly Ballot[], trial: Trial): void {
  const [first, second] = ballots as [Ballot, Ballot];
  let promised = first;
  const grants = (ballot: Ballot, outcome: string): boolean => {
    const isGranted = module.compareBallots(ballot, promised) >= 0;
    trial.note(() => `That is not negative, so they ${outcome} ${ballotText(ballot)}.`);
    promised = ballot;
    return isGranted;
  };
  trial.note(
    () => `All acceptors promise ${ballotText(first)}. They refuse only what is below their promise.`,
  );
  const choosesTwo =
    ballots.slice(1).every((ballot) => grants(ballot, "promise")) &&
    grants(first, `accept "drains" at`) &&
    grants(second, `accept "pumps" at`);
  trial.invariant("total order", !choosesTwo, () => ({
    sentence: `According to compareBallots, none of the ballots ${[...ballots, first].map(formatBallot).join(", ")} is lower than the one before it. Acceptors therefore break a promise, and both "drains" and "pumps" are chosen.`,
    expected: "at least one of these comparisons is negative",
  }));
}

const number = fc.constantFrom(...numbers);

export const order = generated<BallotsCalls, readonly Ballot[], Label>({
  labels,
  examples,
  inputs: fc.uniqueArray(fc.record({ round: number, node: number }), {
    minLength: 2,
    maxLength: 3,
    selector: formatBallot,
  }),
  count: 60,
  faults: { compareBallots: "rounds" },
  play(module, input, trial, label) {
    const ballots = input.map(label);
    for (const a of ballots) for (const b of ballots) trial.probe(() => compare(module, a, b, trial));
    // Proposers start in round 1, so no run contains a ballot of round 0.
    const used = ballots.filter(({ round }) => round > 0);
    if (used.length < 2) return;
    for (const cycle of [used.slice(0, 2), used.slice(-2), used, used.toReversed()])
      trial.probe(() => runPaxos(module, cycle, trial));
  },
});
