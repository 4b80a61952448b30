import { sameData, type NodeSet } from "../../../protocols/core/index.ts";
import { portOfFunctions } from "../../core/port.ts";
import type { ByPhase } from "../../core/quorums.ts";

export interface QuorumModule {
  readonly majoritySize: (count: number) => number;
  readonly crashesTolerated: (count: number) => number;
  /** Whether any two sets of these sizes among `count` nodes intersect. */
  readonly mustMeet: (first: number, second: number, count: number) => boolean;
  readonly findDisjoint: (phase1: readonly NodeSet[], phase2: readonly NodeSet[]) => ByPhase<NodeSet> | null;
}

export const port = portOfFunctions<QuorumModule>(
  "quorum.ts",
  ["majoritySize", "crashesTolerated", "mustMeet", "findDisjoint"],
  {
    solvedBy: ["majoritySize", "majority", "flexible", "explicit"],
    calls: {
      // Equal lists are passed as one object, as a caller would if both phases had the same quorums.
      findDisjoint: ({ findDisjoint }, phase1, phase2) =>
        findDisjoint(phase1, sameData(phase1, phase2) ? phase1 : phase2),
    },
  },
);
