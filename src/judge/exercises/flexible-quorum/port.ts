import { sameData, type NodeSet } from "../../../protocols/core/index.ts";
import { portOfFunctions } from "../../core/port.ts";
import type { ByPhase } from "../../core/quorums.ts";

export type Sizes = ByPhase<number>;
/** A quorum system given as explicit lists of quorums. */
export type Listed = ByPhase<readonly NodeSet[]>;

/** How many crashed acceptors must be tolerated: `steady` in phase 2, and `takeover` in phase 1. */
export interface Target {
  readonly steady: number;
  readonly takeover: number;
}

export interface FlexibleQuorumModule {
  readonly areSafe: (count: number, sizes: Sizes) => boolean;
  readonly smallestPhase2: (count: number, phase1: number) => number;
  /** Finds a phase-1 and a phase-2 quorum that are disjoint. */
  readonly findGap: (listed: Listed) => ByPhase<NodeSet> | null;
  readonly grid: (rows: number, columns: number) => Listed;
  /** Whether a quorum is still available when the acceptors in `down` have crashed. */
  readonly isAvailable: (quorums: readonly NodeSet[], down: NodeSet) => boolean;
  readonly tolerates: (quorums: readonly NodeSet[]) => number;
  readonly cheapest: (count: number, target: Target) => Sizes | null;
}

export const port = portOfFunctions<FlexibleQuorumModule>(
  "flexible-quorum.ts",
  ["areSafe", "smallestPhase2", "findGap", "grid", "isAvailable", "tolerates", "cheapest"],
  {
    solvedBy: ["flexible", "explicit"],
    calls: {
      // Equal lists are passed as one object, as a caller would if both phases had the same quorums.
      findGap: ({ findGap }, { phase1, phase2 }) =>
        findGap({ phase1, phase2: sameData(phase1, phase2) ? phase1 : phase2 }),
    },
  },
);
