/** `nextBallot`, in duels between proposers. */
import * as fc from "fast-check";
import {
  formatBallot,
  highestBallot,
  isAbove,
  type Ballot,
  type NodeId,
} from "../../../protocols/core/index.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import { generated } from "../../core/generated.ts";
import { ballotText } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import { labels, numbers, overflows, seeded, timestamp, type Label } from "./labels.ts";
import type { BallotsCalls } from "./port.ts";

interface Duel {
  /** The ballot that all nodes have seen at the start. */
  readonly start: Ballot | null;
  /** Each node knows its own ballots. If it `hears`, it also knows the highest ballot of the others. */
  readonly turns: readonly { readonly self: NodeId; readonly hears: boolean }[];
}

const duel = (start: Ballot | null, hears: boolean, ...selves: readonly NodeId[]): Duel => ({
  start,
  turns: selves.map((self) => ({ self, hears })),
});

const examples: readonly Duel[] = [
  duel(null, true, 1, 2, 1, 1),
  duel(null, false, 1, 2, 0, 226, 70_000),
  ...[1, 0, timestamp].flatMap((round) =>
    [2, 0].flatMap((node) => [1, 2, 3, 0].map((self) => duel(ballotOf(round, node), true, self))),
  ),
  ...overflows.map((limit) => duel(ballotOf(limit - 1, 10), true, 9, 9, 9)),
  // As text, 9 sorts after 10. Packed into one number, the large ballots are rounded.
  ...[9, 10, 100, 10 ** 15].flatMap((node) =>
    [1, 10 ** 15].flatMap((round) =>
      [0, 9, 10, node - 1, node + 1].map((self) => duel(ballotOf(round, node), true, self)),
    ),
  ),
  duel(ballotOf(seeded, 2 ** 32), false, 0, 256, 65_536, 2 ** 32),
  duel(null, true, ...Array.from({ length: 110 }, (_, turn) => turn % 2)),
];

const situation = (self: NodeId, seen: Ballot | null): string =>
  `node ${self}, having seen ${seen === null ? "no ballot" : ballotText(seen)}`;

function next(module: BallotsCalls, self: NodeId, seen: Ballot | null, trial: Trial): Ballot {
  const ballot = module.nextBallot(self, seen);
  const explain = (problem: string) => () => ({
    sentence: `For ${situation(self, seen)}, nextBallot returns ${ballotText(ballot)}, which ${problem}.`,
    expected: `any ballot of node ${self} ${seen === null ? "in round 1 or above" : `above ${formatBallot(seen)}`}`,
  });
  trial.check("own node", ballot.node === self, explain(`belongs to node ${ballot.node}`));
  if (seen === null) trial.check("first", ballot.round >= 1, explain("is below round 1"));
  else trial.check("higher", isAbove(ballot, seen), explain("is not higher"));
  return ballot;
}

function play(module: BallotsCalls, { start, turns }: Duel, trial: Trial, label: Label): void {
  const initial = start && label(start);
  const known = new Map<NodeId, Ballot | null>();
  const used = new Map<string, readonly [self: NodeId, seen: Ballot | null]>();
  let highest = initial;
  for (const { self, hears } of turns) {
    const seen = hears ? highest : (known.get(self) ?? initial);
    const ballot = trial.probe(() => next(module, self, seen, trial));
    const earlier = used.get(formatBallot(ballot));
    if (earlier !== undefined) {
      module.nextBallot(...earlier);
      trial.note(
        () => `Node ${earlier[0]} completes phase 1 and proposes "drains", but its accepts are delayed.`,
      );
      module.nextBallot(self, seen);
      trial.note(
        () => `The acceptors take this prepare for a duplicate, so node ${self} may propose "pumps".`,
      );
      trial.note(() => "Both accepts carry the promised ballot, so both values are chosen.");
    }
    const isFresh = trial.invariant("unique", earlier === undefined, () => ({
      sentence: `The ${ballotText(ballot)} is used twice: first by ${situation(...earlier!)}, and then by ${situation(self, seen)}.`,
      expected: "a ballot that has not been used before",
    }));
    // Stop after a reused ballot, and after a negative one, which the solution need not be able to handle as `seen`.
    if (!isFresh || ballot.round < 0 || ballot.node < 0) return;
    used.set(formatBallot(ballot), [self, seen]);
    known.set(self, highestBallot(seen, ballot));
    highest = highestBallot(highest, ballot);
  }
}

const node = fc.constantFrom(1, 2, 0, 10);

export const duels = generated<BallotsCalls, Duel, Label>({
  labels,
  examples,
  inputs: fc.record({
    start: fc.option(fc.record({ round: fc.constantFrom(...numbers.filter((round) => round > 0)), node })),
    turns: fc.array(fc.record({ self: node, hears: fc.boolean() }), { minLength: 1, maxLength: 5 }),
  }),
  count: 50,
  faults: { nextBallot: "higher" },
  play,
});
