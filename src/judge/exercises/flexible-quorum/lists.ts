/** `findGap`, `grid`, `isAvailable` and `tolerates`. */
import * as fc from "fast-check";
import { nodes, sameData, type NodeSet } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import {
  checkSafety,
  disjointPairs,
  paxosWith,
  protocolRun,
  twoValuesRun,
} from "../../core/quorum-checks.ts";
import {
  family,
  greedyTrap,
  labels,
  lookalikes,
  quorumLists,
  triangle,
  type Labels,
} from "../../core/quorum-inputs.ts";
import {
  firstDisjoint,
  intersect,
  range,
  setText,
  smallestBlockingSet,
  subsets,
} from "../../core/quorums.ts";
import { reference } from "./mutants.ts";
import type { FlexibleQuorumModule } from "./port.ts";

export const gaps = disjointPairs<FlexibleQuorumModule>("findGap", (module, lists) => module.findGap(lists));

type Shape = readonly [rows: number, columns: number];

/** Keeps only a few quorums of plausible size, so that a huge answer cannot make the search for a disjoint pair expensive. */
const plausible = (quorums: readonly NodeSet[]): readonly NodeSet[] =>
  quorums.slice(0, 15).filter(({ length }) => length >= 1 && length <= 30);

export const grids = generated<FlexibleQuorumModule, Shape, Labels>({
  labels,
  examples: [2, 3, 1, 4]
    .flatMap((rows) => [3, 2, 1, 4].map((columns): Shape => [rows, columns]))
    .concat([
      [1, 15],
      [15, 1],
      [15, 15],
    ]),
  inputs: fc.tuple(fc.integer({ min: 1, max: 15 }), fc.integer({ min: 1, max: 15 })),
  count: 15,
  faults: { grid: "grid" },
  play(module, [rows, columns], trial) {
    const [actual, correct] = [module.grid(rows, columns), reference.grid(rows, columns)];
    const [call, expected] = [`grid(${rows}, ${columns})`, literal(correct)];
    for (const phase of ["phase1", "phase2"] as const)
      trial.check("grid", sameData(actual[phase], correct[phase]), () => ({
        sentence: `${call} has ${literal(actual[phase])} as ${phase}, but its ${phase === "phase1" ? "rows" : "columns"} are ${literal(correct[phase])}.`,
        expected,
      }));
    const gap = firstDisjoint(plausible(actual.phase1), plausible(actual.phase2));
    checkSafety(trial, "grid", gap === null, () => ({
      sentence: `In ${call}, the phase-1 quorum ${setText(gap!.phase1)} and the phase-2 quorum ${setText(gap!.phase2)} have no member in common.`,
      expected,
      run: twoValuesRun(gap!.phase1, gap!.phase2),
    }));
  },
});

const hasQuorum = (quorums: readonly NodeSet[], members: NodeSet): boolean =>
  quorums.some((quorum) => quorum.every((node) => members.includes(node)));

export const fourAcceptors = protocolRun<FlexibleQuorumModule>((module) => {
  const grid = module.grid(2, 2);
  return {
    claim: `grid(2, 2) is ${literal(grid)}, and the acceptors are 0 to 3`,
    expected: literal(reference.grid(2, 2)),
    finding: paxosWith({
      name: "a grid of 2 by 2",
      acceptors: nodes(4),
      isPhase1Quorum: (members) => hasQuorum(grid.phase1, members),
      isPhase2Quorum: (members) => hasQuorum(grid.phase2, members),
    }),
  };
});

const separatePairs = (count: number): readonly NodeSet[] =>
  nodes(count).map((nth) => [2 * nth, 2 * nth + 1]);

interface Outage {
  readonly family: number;
  readonly quorums: readonly NodeSet[];
  readonly down: NodeSet;
}

export const outages = generated<FlexibleQuorumModule, Outage, Labels>({
  labels,
  examples: [
    ...subsets(nodes(4)).map((down) => ({ family: 0, quorums: separatePairs(2), down })),
    { family: 0, quorums: [], down: [] },
    { family: 0, quorums: [], down: [0] },
    ...lookalikes.flatMap(({ pair, witness }) => [
      { family: 0, quorums: pair, down: witness },
      { family: 0, quorums: pair.slice(0, 1), down: pair[1]! },
    ]),
    // The last quorum of a long list decides, or the last member of a large quorum.
    ...[78, 79].map((end) => ({ family: 0, quorums: separatePairs(40), down: nodes(end) })),
    ...[39, 40].map((node) => ({ family: 0, quorums: [nodes(40)], down: [node] })),
  ],
  inputs: fc.record({
    family,
    quorums: quorumLists(1, 5),
    down: fc.subarray([...nodes(6)], { maxLength: 4 }),
  }),
  count: 150,
  faults: { isAvailable: "goes on" },
  play(module, input, trial, label) {
    const quorums = label.quorums(input.family, input.quorums);
    const down = input.down.map((position) => label.node(input.family, position));
    const intact = quorums.find((quorum) => !intersect(quorum, down));
    const actual = module.isAvailable(quorums, down);
    trial.check("goes on", actual === (intact !== undefined), () => ({
      sentence: `With ${down.length === 0 ? "no acceptor" : setText(down)} down, isAvailable returns ${actual}, but ${intact === undefined ? "no quorum has all its members up" : `all members of the quorum ${setText(intact)} are up`}.`,
      expected: String(!actual),
    }));
  },
});

export const tolerance = generated<FlexibleQuorumModule, readonly NodeSet[], Labels>({
  labels,
  examples: [
    ...[1, 2, 3].map(separatePairs),
    triangle,
    greedyTrap,
    [[0]],
    [[1], [1]],
    // These ids collide in a mask of 32 bits, and as parts of a string.
    [[0], [32]],
    [[1], [10], [11]],
    [nodes(9), range(8, 12)],
    subsets(nodes(6)).filter(({ length }) => length === 4),
    separatePairs(6),
    nodes(12).map((node) => [node]),
    [...subsets(nodes(7)).filter(({ length }) => length === 5), [998, 999]],
    [...nodes(39).map(() => [0, 1]), [2]],
    ...lookalikes.map(({ pair, witness }) => [...pair, witness]),
  ],
  // Many small quorums make it hard to find the smallest blocking set.
  inputs: fc.oneof(
    quorumLists(1, 5),
    fc.array(fc.subarray([0, 1, 2, 9, 10, 12, 32, 33, 999], { minLength: 1, maxLength: 4 }), {
      minLength: 1,
      maxLength: 8,
    }),
    fc.array(fc.subarray([...nodes(8)], { minLength: 2, maxLength: 3 }), {
      minLength: 1,
      maxLength: 10,
      size: "max",
    }),
  ),
  count: 220,
  faults: { tolerates: "tolerates" },
  play(module, quorums, trial) {
    const [actual, blocking] = [module.tolerates(quorums), smallestBlockingSet(quorums)];
    const max = blocking.length - 1;
    trial.check("tolerates", actual === max, () => ({
      sentence: `tolerates returns ${actual}, but the answer is ${max}: every quorum loses a member when ${setText(blocking)} is down, and no smaller set of acceptors has that effect.`,
      expected: String(max),
    }));
  },
});
