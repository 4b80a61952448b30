import { compareBallots, compareData, nextBallot, type Ballot } from "../../../protocols/core/index.ts";
import { inPlaceOf, unchangedStub, variationsOf } from "../../core/exercise.ts";
import type { BallotsModule } from "./port.ts";

export const reference: BallotsModule = {
  compareBallots,
  nextBallot,
  parseBallot: matching(/^(\d+)_(\d+)$/),
};

/** Reads round and node with this pattern. */
function matching(pattern: RegExp): BallotsModule["parseBallot"] {
  return (text) => {
    const match = pattern.exec(text);
    if (match === null) throw new RangeError(`"${text}" is not a ballot.`);
    return { round: Number(match[1]), node: Number(match[2]) };
  };
}

const asStrings = (a: Ballot, b: Ballot): number =>
  compareData(`${a.round}_${a.node}`, `${b.round}_${b.node}`);

/** Builds a solution that compares ballots by mapping each to a single number. */
export const byOneNumber = (number: (ballot: Ballot) => number): Partial<BallotsModule> => ({
  compareBallots: (a, b) => number(a) - number(b),
});

export const parsing = (read: (text: string) => Ballot): Partial<BallotsModule> => ({ parseBallot: read });

export const parts = (text: string): readonly [round: string, node: string] => {
  const [round = "", node = ""] = text.split("_");
  return [round, node];
};

/** Wrong ideas about ballots, the most common ones first. */
export const mutants = variationsOf(reference, {
  [unchangedStub]: {
    compareBallots: asStrings,
    nextBallot: (self, seen) => seen ?? { round: 1, node: self },
    parseBallot: (text) => ({ round: text.length, node: 0 }),
  },
  "compares ballots as strings, so that 9 is higher than 10": { compareBallots: asStrings },
  "compares rounds only": byOneNumber(({ round }) => round),
  "compares nodes first, then rounds": {
    compareBallots: (a, b) => a.node - b.node || a.round - b.round,
  },
  "packs round and node into one number, with room for 1,000 nodes": byOneNumber(
    ({ round, node }) => round * 1_000 + node,
  ),
  "reverses the order of ballots": { compareBallots: (a, b) => compareBallots(b, a) },
  "returns 0 instead of a negative number for a lower ballot": {
    compareBallots: (a, b) => Number(compareBallots(a, b) > 0),
  },
  ...inPlaceOf("nextBallot", {
    "reuses the ballot that it has seen": (self, seen) => seen ?? { round: 1, node: self },
    "raises the round, but keeps the other node's id": (self, seen) =>
      seen === null ? nextBallot(self, seen) : nextBallot(seen.node, seen),
    "puts its own id on the round that it has seen": (self, seen) => ({
      round: seen?.round ?? 1,
      node: self,
    }),
    "always picks round 1, whatever it has seen": (self) => ({ round: 1, node: self }),
    "ignores a ballot of node 0 that it has seen": (self, seen) => nextBallot(self, seen?.node ? seen : null),
    "starts in round 0": (self, seen) => (seen === null ? { round: 0, node: self } : nextBallot(self, seen)),
  }),
  "ignores whatever follows the digits, as parseInt does": parsing((text) => {
    const [round, node] = parts(text).map((part) => Number.parseInt(part, 10));
    if (!(round! >= 0 && node! >= 0)) throw new RangeError(text);
    return { round: round!, node: node! };
  }),
  "parses with Number, which reads an empty string as 0": parsing((text) => {
    const [round, node] = parts(text).map(Number);
    if (!(Number.isInteger(round) && Number.isInteger(node) && round! >= 0 && node! >= 0))
      throw new RangeError(text);
    return { round: round!, node: node! };
  }),
  "looks for a ballot anywhere in the string": parsing(matching(/(\d+)_(\d+)/)),
  "accepts a string if one of its lines is a ballot": parsing(matching(/^(\d+)_(\d+)$/m)),
  "parses only numbers of one digit": parsing(matching(/^(\d)_(\d)$/)),
  "parses the node first": parsing((text) => {
    const { round, node } = reference.parseBallot(text);
    return { round: node, node: round };
  }),
  "treats node 0 as missing when it compares": {
    compareBallots: (a, b) => a.round - b.round || (a.node && b.node && a.node - b.node),
  },
  "trims the string before it parses it": parsing((text) => reference.parseBallot(text.trim())),
  "rejects leading zeros": parsing(matching(/^(0|[1-9]\d*)_(0|[1-9]\d*)$/)),
  "throws an error that is not a RangeError": parsing((text) => {
    try {
      return reference.parseBallot(text);
    } catch {
      throw new SyntaxError(text);
    }
  }),
});
