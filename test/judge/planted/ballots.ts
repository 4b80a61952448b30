import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { reference, byOneNumber, parsing } from "../../../src/judge/exercises/ballots/mutants.ts";
import { compareData, nextBallot } from "../../../src/protocols/core/index.ts";
import { padded } from "../right/ballots.ts";

export const planted = variationsOf(reference, {
  "computes with 32 bits": {
    compareBallots: (a, b) => (a.round - b.round) | 0 || (a.node - b.node) | 0,
  },
  "wraps around after round 99": {
    nextBallot: (self, seen) => ({ round: ((seen?.round ?? 0) % 99) + 1, node: self }),
  },
  "pads both parts to six digits, and compares them as strings": {
    compareBallots: (a, b) => compareData(padded(a, 6), padded(b, 6)),
  },
  "packs round and node into one number, with 32 bits for the node": byOneNumber(
    ({ round, node }) => round * 2 ** 32 + node,
  ),
  "goes no higher than 32 bits": {
    nextBallot: (self, seen) => ({ round: Math.min(2 ** 31 - 1, (seen?.round ?? 0) + 1), node: self }),
  },
  "reads numbers of up to ten digits": parsing((text) => {
    if (!/^\d{1,10}_\d{1,10}$/.test(text)) throw new RangeError(text);
    return reference.parseBallot(text);
  }),
  "reads 16 bits of the node": parsing((text) => {
    const { round, node } = reference.parseBallot(text);
    return { round, node: node & 0xffff };
  }),
  "adds round and node": byOneNumber(({ round, node }) => round + node),
  "compares nodes as numbers, but rounds as strings": {
    compareBallots: (a, b) =>
      a.round === b.round ? a.node - b.node : String(a.round) < String(b.round) ? -1 : 1,
  },
  "regards node 0 as lower than itself": {
    compareBallots: (a, b) => a.round - b.round || (a.node ? a.node - b.node : -1),
  },
  "also accepts a colon or two underscores": parsing((text) =>
    reference.parseBallot(text.replace(/:|__/, "_")),
  ),
  "accepts every string": parsing((text) => ({ round: text.length, node: 0 })),
  "uses the other node's id if its own is 0": {
    nextBallot: (self, seen) => nextBallot(self || (seen?.node ?? 0), seen),
  },
  "begins in round 0 as node 0": {
    nextBallot: (self, seen) =>
      seen === null ? { round: Math.min(1, self), node: self } : nextBallot(self, seen),
  },
  "stays in round 0 once it has seen it": {
    nextBallot: (self, seen) => (seen?.round === 0 ? { round: 0, node: self } : nextBallot(self, seen)),
  },
  "treats a parsed 0 as a missing number": parsing((text) => {
    const ballot = reference.parseBallot(text);
    if (!ballot.round || !ballot.node) throw new RangeError(text);
    return ballot;
  }),
});
