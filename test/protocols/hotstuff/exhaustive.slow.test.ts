import { it } from "vitest";
import { hotStuffModel, type HotStuffBounds } from "../../../src/protocols/hotstuff/index.ts";
import { expectBroken, expectHolds } from "../explored.ts";
import { twoPhases } from "./two-phases.ts";

const four = { names: ["the liar", "Bandra", "Kurla", "Andheri"], liars: 1 };

/** The views of the blocks of one branch, and of two short ones. */
const early = [1, 2, 3];
const pairs = [
  [1, 2],
  [3, 4],
];

/**
 * `paxoslab verify hotstuff` has one branch in views 1 to 3 and the other in views 4 to 6, and shows every certificate: 313,853
 * states in three seconds.
 */
it("HotStuff: three correct nodes commit one branch in every run with a Byzantine leader", () => {
  expectHolds(hotStuffModel({ ...four, branches: [early, early] }), 2_871);
});

it("two-phase HotStuff is safe if a node locks on the first QC and commits on the second", () => {
  expectHolds(hotStuffModel({ ...four, branches: pairs, rules: twoPhases }));
});

interface Mutant {
  readonly name: string;
  readonly bounds: HotStuffBounds;
  /** The shortest run in which both branches are committed. */
  readonly steps: number;
}

const mutants: readonly Mutant[] = [
  {
    name: "a two-chain commits, and locks only then",
    bounds: { ...four, branches: pairs, rules: { commits: twoPhases.commits } },
    steps: 18,
  },
  {
    name: "a node votes against its lock",
    bounds: { ...four, branches: [early, [4, 5, 6]], rules: { safeNode: () => true }, shows: "last" },
    steps: 26,
  },
  {
    name: "two of four are liars",
    bounds: { ...four, liars: 2, branches: [early, early] },
    steps: 14,
  },
];

it.each(mutants)(
  "the checker finds a shortest counterexample for the HotStuff mutant $name",
  ({ bounds, steps }) => {
    expectBroken(hotStuffModel(bounds), "log agreement (among correct nodes)", steps);
  },
);
