import { sameData, type NodeSet } from "../../../protocols/core/index.ts";
import type { FastSizes, ListedQuorums } from "../../../protocols/fast-paxos/index.ts";
import { portOfFunctions } from "../../core/port.ts";

/** A quorum system given as explicit lists of quorums. */
export type Listed = Omit<ListedQuorums, "acceptors">;

/** Quorums that must have a common member but do not: a phase-1 quorum with either one classic or two fast quorums. */
export type Gap =
  | { readonly kind: "classic"; readonly phase1: NodeSet; readonly classic: NodeSet }
  | { readonly kind: "fast"; readonly phase1: NodeSet; readonly first: NodeSet; readonly second: NodeSet };

export interface FastQuorumModule {
  readonly smallestFast: (count: number, phase1: number) => number;
  readonly areSafe: (count: number, sizes: FastSizes) => boolean;
  readonly findGap: (listed: Listed) => Gap | null;
}

export const port = portOfFunctions<FastQuorumModule>(
  "fast-quorum.ts",
  ["smallestFast", "areSafe", "findGap"],
  {
    solvedBy: ["flexible", "explicit"],
    calls: {
      // Equal lists are passed as one object, as a caller would if all rounds had the same quorums.
      findGap({ findGap }, { phase1, classic, fast }) {
        const one = (list: readonly NodeSet[]): readonly NodeSet[] =>
          sameData(list, phase1) ? phase1 : list;
        return findGap({ phase1, classic: one(classic), fast: one(fast) });
      },
    },
  },
);
