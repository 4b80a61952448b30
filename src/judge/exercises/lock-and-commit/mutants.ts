import type { ChainChoices } from "../../../course/scenarios/index.ts";
import { variationsOf } from "../../core/exercise.ts";

export const reference: ChainChoices = {
  locks: ({ b1 }) => b1,
  commits: ({ b2, b1, b0 }) => (b1?.view === b2.view - 1 && b0?.view === b2.view - 2 ? b0 : null),
};

export const mutants = variationsOf(reference, {
  "executes at the second certificate, before a quorum is locked": {
    commits: ({ b2, b1 }) => (b1?.view === b2.view - 1 ? b1 : null),
  },
  "executes a block as soon as it is certified": { commits: ({ b2 }) => b2 },
  "locks at the first certificate, which no other replica may have seen": { locks: ({ b2 }) => b2 },
  "uses the two-chain rule, which is safe but not responsive": {
    locks: ({ b2 }) => b2,
    commits: ({ b2, b1 }) => (b1?.view === b2.view - 1 ? b1 : null),
  },
  "locks only when it executes": { locks: ({ b0 }) => b0 },
  "treats a block of view 0 as missing": {
    locks: (chain) => (chain.b1?.view ? chain.b1 : null),
    commits: (chain) => (chain.b0?.view ? reference.commits(chain) : null),
  },
  "tolerates one skipped view in a chain": {
    commits: ({ b2, b1, b0 }) => (b1 !== null && b0 !== null && b2.view - b0.view <= 3 ? b0 : null),
  },
  "never locks": { locks: () => null },
  "never executes anything": { commits: () => null },
  "executes the first of three blocks, even if their views are not consecutive": { commits: ({ b0 }) => b0 },
  "ignores a skipped view between b0 and b1": {
    commits: ({ b2, b1, b0 }) => (b1?.view === b2.view - 1 ? b0 : null),
  },
  "ignores a skipped view between b1 and b2": {
    commits: ({ b1, b0 }) => (b1 !== null && b0?.view === b1.view - 1 ? b0 : null),
  },
});
