import type { Ballot, NodeId } from "../../../protocols/core/index.ts";
import type { Port } from "../../core/port.ts";

export interface BallotsModule {
  readonly compareBallots: (a: Ballot, b: Ballot) => number;
  readonly nextBallot: (self: NodeId, seen: Ballot | null) => Ballot;
  readonly parseBallot: (text: string) => Ballot;
}

export interface BallotsCalls {
  /** Only the sign: the contract says no more than "negative, 0 or positive". */
  compareBallots(a: Ballot, b: Ballot): -1 | 0 | 1;
  nextBallot(self: NodeId, seen: Ballot | null): Ballot;
  /** The fields may hold anything, so that the feedback can quote a `NaN`. */
  parseBallot(text: string): { readonly round: unknown; readonly node: unknown };
  /** Whether `parseBallot` throws a `RangeError`. */
  parseBallotRejects(text: string): boolean;
}

export const port: Port<BallotsModule, BallotsCalls> = {
  file: "ballots.ts",
  exports: ["compareBallots", "nextBallot", "parseBallot"],
  calls: {
    compareBallots: ({ compareBallots }, a, b) => {
      const order: unknown = compareBallots(a, b);
      return typeof order === "number" ? Math.sign(order) : order;
    },
    nextBallot: ({ nextBallot }, self, seen) => nextBallot(self, seen),
    parseBallot: ({ parseBallot }, text) => parseBallot(text),
    parseBallotRejects: ({ parseBallot }, text) => {
      try {
        parseBallot(text);
        return false;
      } catch (error) {
        return error instanceof RangeError;
      }
    },
  },
  provides: {},
  solvedBy: ["compareBallots", "isAbove", "sameBallot", "highestBallot", "nextBallot"],
};
