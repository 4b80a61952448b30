/** Inputs that the four exercises about quorums share: cluster sizes, quorum sizes, and lists of quorums. */
import * as fc from "fast-check";
import { nodes, type NodeId, type NodeSet, type Random } from "../../protocols/core/index.ts";
import type { Run } from "./exercise.ts";
import { generated } from "./generated.ts";
import { range, type ByPhase } from "./quorums.ts";
import type { Trial } from "./trial.ts";

export interface Labels {
  /**
   * Varies a count of 1,000 or more by an amount that the seed chooses. The amount is a multiple of 60, so that halves, thirds,
   * quarters and fifths of the count are rounded in the same way for all seeds.
   */
  readonly count: (count: number) => number;
  readonly node: (family: number, position: number) => NodeId;
  readonly quorums: (family: number, quorums: readonly NodeSet[]) => readonly NodeSet[];
}

export function labels(random: Random): Labels {
  const shift = 60 * random.integer(4, 10);
  // A family maps positions to node ids. Family 0 uses the position itself, and the others have six ids each, in ascending order.
  const families = [
    [],
    // As strings, "1" is a part of "10", which sorts before "2".
    [1, 2, 9, 10, 11, 21],
    // In a mask of 32 bits, 0, 32 and 64 collide, and so do 8 and 40.
    [0, 8, 32, 40, 64, 226],
    range(300 + shift, 306 + shift),
    // Without a separator, 1 and 23 run together like 12 and 3.
    [1, 2, 3, 12, 23, 123],
  ];
  const node = (family: number, position: number): NodeId => families[family]![position] ?? position;
  return {
    count: (count) => (count < 1_000 ? count : count + shift),
    node,
    quorums: (family, quorums) => quorums.map((quorum) => quorum.map((position) => node(family, position))),
  };
}

export const family = fc.nat(4);

export const clamp = (value: number, min: number, max: number): number => Math.min(max, Math.max(min, value));

/** A number from 0 to 1, which is often at either end or in the middle. */
export const share: fc.Arbitrary<number> = fc.oneof(
  { weight: 1, arbitrary: fc.constantFrom(0, 0.5, 1) },
  { weight: 3, arbitrary: fc.nat(1_000).map((thousandths) => thousandths / 1_000) },
);

type Faults<Calls> = Readonly<Partial<Record<keyof Calls, string>>>;

/** A suite on the number of nodes alone. */
export const onCounts = <Calls extends object>(
  faults: Faults<Calls>,
  play: (module: Calls, count: number, trial: Trial) => void,
): ((rule: string) => Run<Calls>) =>
  generated<Calls, number, Labels>({
    labels,
    examples: [...range(1, 25), 100, 101, 226, 227, 228, 65_538, 65_539, 2_000_000, 2_000_001],
    inputs: fc.integer({ min: 1, max: 5_000 }),
    count: 15,
    faults,
    play: (module, count, trial, label) => play(module, label.count(count), trial),
  });

/** The smallest safe size for one kind of phase-2 quorum. */
type Smallest = (count: number, phase1: number) => number;

interface Sizing {
  readonly count: number;
  readonly phase1: number;
  /** For each kind of phase-2 quorum, how far its size is above the smallest safe one. */
  readonly slacks: readonly number[];
}

/**
 * A suite on quorum sizes. It tries all sizes for up to `exhaustive` acceptors, and for larger clusters the sizes around the
 * smallest safe one. `largest` is the size of the largest cluster, which the seed raises by up to 600.
 *
 * @param play gets the size of phase 1, followed by one size for each of `kinds`.
 */
export function onSizes<Calls extends object>(
  {
    faults,
    exhaustive,
    kinds,
    largest = 1_400,
  }: { faults: Faults<Calls>; exhaustive: number; kinds: readonly Smallest[]; largest?: number | undefined },
  play: (module: Calls, count: number, sizes: readonly [number, ...number[]], trial: Trial) => void,
): (rule: string) => Run<Calls> {
  const allSlacks = (count: number, phase1: number): readonly (readonly number[])[] =>
    kinds.reduce<readonly (readonly number[])[]>(
      (starts, smallest) =>
        starts.flatMap((start) =>
          range(1, count + 1).map((size) => [...start, size - smallest(count, phase1)]),
        ),
      [[]],
    );
  const sizings = fc.record({
    count: fc.constantFrom(6, 7, 8, 9, 10, 11, 12, 13, 100, 226, 227, 1_000, 1_001),
    share,
    slacks: fc.tuple(...kinds.map(() => fc.constantFrom(0, -1, 0, -1, 1, -2, 5, 1_000))),
  });
  return generated<Calls, Sizing, Labels>({
    labels,
    examples: range(1, exhaustive + 1).flatMap((count) =>
      range(1, count + 1).flatMap((phase1) =>
        allSlacks(count, phase1).map((slacks) => ({ count, phase1, slacks })),
      ),
    ),
    inputs: sizings.map(({ count, slacks, ...drawn }) => ({
      count,
      phase1: 1 + Math.floor(drawn.share * (count - 1)),
      slacks,
    })),
    count: 80 + 90 * kinds.length,
    // Either phase has nearly all acceptors, or each has about half.
    large: [2, largest / 2, largest - 2].flatMap((phase1) =>
      [0, -1].map((slack) => ({ count: largest, phase1, slacks: kinds.map(() => slack) })),
    ),
    faults,
    play(module, { phase1, slacks, ...input }, trial, label) {
      const count = label.count(input.count);
      const sizes = kinds.map((smallest, nth) => clamp(smallest(count, phase1) + slacks[nth]!, 1, count));
      play(module, count, [phase1, ...sizes], trial);
    },
  });
}

/** Lists of quorums over six positions, each quorum with at least `minSize` members. */
export const quorumLists = (minSize: number, maxLength: number): fc.Arbitrary<readonly NodeSet[]> =>
  fc.array(fc.subarray([...nodes(6)], { minLength: minSize }), { minLength: 1, maxLength });

/**
 * A long list of quorums over six positions, in which each quorum omits one node. `lacking` overrides that for some indexes of
 * the list, with the nodes to omit there.
 */
export const nearlyFull = (lacking: Readonly<Record<number, NodeSet>>, length = 12): readonly NodeSet[] =>
  nodes(length).map((nth) => nodes(6).filter((node) => !(lacking[nth] ?? [nth % 6]).includes(node)));

/**
 * Nodes 0 and 1 together block all of these quorums. A greedy search starts with node 2, which is in the most quorums, and ends
 * up with three nodes.
 */
export const greedyTrap: readonly NodeSet[] = [
  [0, 2],
  [0, 2, 3],
  [0, 4],
  [1, 2],
  [1, 2, 3],
  [1, 5],
];

/** Any two of these intersect, but no node is in all three. */
export const triangle: readonly NodeSet[] = [
  [0, 1],
  [1, 2],
  [0, 2],
];

/** Different quorums that a careless key, mask or comparison takes for the same one. */
const confusable: readonly string[] = [
  // Confused if their digits are joined, or searched for as a substring.
  "1 2 | 12",
  "1 23 | 123",
  "1 2 34 | 12 34",
  "1 2 | 1 21",
  "1 2 | 11 21",
  // Confused if compared by sum, by size and first and last member, or by only some of the members.
  "0 3 | 1 2",
  "0 1 3 | 0 2 3",
  "0 1 | 0 1 2",
  "0 1 | 1",
  // Confused if stored as bit masks, in 32 or 64 bits or in a floating-point number.
  "1 7 | 1 39",
  "1 31 | 1 63",
  "0 1 | 1 64",
  "1 999 | 2 999",
  // Confused if an id is stored in a byte.
  "1 2 | 1 258",
];

export interface Lookalikes {
  /** Two confusable quorums. */
  readonly pair: readonly NodeSet[];
  /** A set that intersects only one quorum of the pair. */
  readonly witness: NodeSet;
}

/** Each pair in both orders, so that the answer changes whichever of the two a solution drops. */
export const lookalikes: readonly Lookalikes[] = confusable.flatMap((text) => {
  const pair = text.split(" | ").map((quorum) => quorum.split(" ").map(Number));
  const orders = [pair, pair.toReversed()];
  const witnesses = orders.map(([one, other]) => one!.filter((node) => !other!.includes(node)));
  return witnesses
    .filter(({ length }) => length > 0)
    .flatMap((witness) => orders.map((order) => ({ pair: order, witness })));
});

export interface TwoLists extends ByPhase<readonly NodeSet[]> {
  readonly family: number;
}

/**
 * The rows (phase 1) and columns (phase 2) of a grid. In its row, the cell `hole` is replaced by a node outside the grid, so that
 * this row is disjoint from exactly one column.
 */
function grid(height: number, width: number, hole: number | null): TwoLists {
  const cells = nodes(height * width);
  const row = (nth: number): NodeSet =>
    range(nth * width, (nth + 1) * width)
      .map((cell) => (cell === hole ? cells.length : cell))
      .sort((a, b) => a - b);
  const column = (nth: number): NodeSet => cells.filter((cell) => cell % width === nth);
  return { family: 0, phase1: nodes(height).map(row), phase2: nodes(width).map(column) };
}

export const twoListExamples: readonly TwoLists[] = [
  ...[1, 2, 3].flatMap((height) =>
    [1, 2, 3].flatMap((width) => [null, ...nodes(height * width)].map((hole) => grid(height, width, hole))),
  ),
  { family: 0, phase1: [[0], [1]], phase2: [[0], [1]] },
  { family: 0, phase1: triangle, phase2: triangle },
  { family: 0, phase1: [], phase2: [[0]] },
  { family: 0, phase1: [[0]], phase2: [] },
  { family: 0, phase1: [], phase2: [] },
  ...lookalikes.flatMap(({ pair, witness }) => [
    { family: 0, phase1: pair, phase2: [witness] },
    { family: 0, phase1: [witness], phase2: pair },
    { family: 0, phase1: pair.slice(0, 1), phase2: pair.slice(1) },
  ]),
  ...[1, 2].flatMap((ids) =>
    nodes(5).flatMap((one) => nodes(5).map((other) => ({ family: ids, phase1: [[one]], phase2: [[other]] }))),
  ),
  // Long lists with at most one disjoint pair, which is in a corner or in the middle of the grid.
  ...[null, 0, 12, 71, 143, 155].map((hole) => grid(12, 13, hole)),
  ...[null, 79].flatMap((hole) => [grid(40, 2, hole), grid(2, 40, hole)]),
  grid(130, 2, 259),
  grid(2, 130, 259),
];
