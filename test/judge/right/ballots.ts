import {
  compareBallots,
  compareData,
  isAbove,
  nextBallot,
  type Ballot,
  type NodeId,
} from "../../../src/protocols/core/index.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { parsing, parts, reference } from "../../../src/judge/exercises/ballots/mutants.ts";

export const padded = ({ round, node }: Ballot, digits: number): string =>
  `${String(round).padStart(digits, "0")}_${String(node).padStart(digits, "0")}`;

class BallotError extends RangeError {
  override readonly name = "BallotError";
}

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(reference, {
  "stays in the round that it has seen if its own id is higher": {
    nextBallot: (self: NodeId, seen) =>
      isAbove({ round: seen?.round ?? 0, node: self }, seen) && seen !== null
        ? { round: seen.round, node: self }
        : nextBallot(self, seen),
  },
  "skips a few rounds": {
    nextBallot: (self, seen) => ({ round: (seen?.round ?? 3) + 10, node: self }),
  },
  "pads both parts to 16 digits, and compares them as strings": {
    compareBallots: (a, b) => compareData(padded(a, 16), padded(b, 16)),
  },
  "weighs the signs of both differences": {
    compareBallots: (a, b) => 2 * Math.sign(a.round - b.round) + Math.sign(a.node - b.node),
  },
  "answers with infinities": {
    compareBallots: (a, b) => {
      const order = compareBallots(a, b);
      return order === 0 ? 0 : order * Infinity;
    },
  },
  "checks each character, and throws a subclass of RangeError": parsing((text) => {
    const [round, node] = parts(text);
    const isDigits = (part: string): boolean =>
      part !== "" && part.split("").every((one) => "0123456789".includes(one));
    if (text !== `${round}_${node}` || !isDigits(round) || !isDigits(node)) throw new BallotError(text);
    return { round: Number.parseInt(round, 10), node: Number.parseInt(node, 10) };
  }),
});
