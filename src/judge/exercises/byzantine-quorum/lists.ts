/** `findSplit` and `findStall`: the consistency and availability of listed quorums. */
import * as fc from "fast-check";
import { nodes, type NodeSet } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { checkSafety } from "../../core/quorum-checks.ts";
import {
  clamp,
  family,
  greedyTrap,
  labels,
  lookalikes,
  nearlyFull,
  quorumLists,
  triangle,
  type Labels,
} from "../../core/quorum-inputs.ts";
import {
  common,
  firstDisjoint,
  intersect,
  range,
  sameMembers,
  setText,
  smallestBlockingSet,
  subsets,
} from "../../core/quorums.ts";
import { reference, type ByzantineQuorumModule, type Split } from "./mutants.ts";

/** How two correct nodes come to disagree if all common members of two quorums are faulty. */
export function splitRun(first: NodeSet, second: NodeSet): readonly string[] {
  const liars = common(first, second);
  return [
    ...(liars.length === 0
      ? []
      : [`Every node in ${setText(liars)} is faulty, and sends different votes to different nodes.`]),
    `One correct node receives "drains" from the quorum ${setText(first)}, and believes it.`,
    `Another one receives "pumps" from the quorum ${setText(second)}, and believes that.`,
  ];
}

interface Input {
  readonly quorums: readonly NodeSet[];
  /** How far the number of faulty nodes is above the smallest number that can do damage. */
  readonly excess: number;
}

const excess = fc.constantFrom(0, -1, 0, -1, 1, 2);

const aroundLimit = (quorums: readonly NodeSet[]): readonly Input[] =>
  [0, -1].map((one) => ({ quorums, excess: one }));

function splitFlaw(
  { first, second, liars }: Split,
  quorums: readonly NodeSet[],
  faults: number,
): string | null {
  const unlisted = [first, second].find((quorum) => !quorums.some((one) => sameMembers(one, quorum)));
  if (unlisted !== undefined) return `${setText(unlisted)} is not one of the quorums`;
  const shared = common(first, second);
  if (!sameMembers(shared, liars)) return `the common members of these quorums are ${setText(shared)}`;
  return shared.length > faults ? `at most ${faults} of these nodes can be faulty` : null;
}

export const splits = generated<ByzantineQuorumModule, Input & { readonly family: number }, Labels>({
  labels,
  examples: [
    [[0]],
    [[0, 1]],
    [[0], [1]],
    triangle,
    [nodes(12), range(7, 19)],
    [nodes(40), range(36, 76)],
    ...lookalikes.map(({ pair }) => pair),
    // In long lists, only the two quorums at these indexes share as few as two nodes.
    ...(
      [
        [0, 14],
        [13, 14],
        [3, 8],
        [0, 1],
      ] as const
    ).map(([one, other]) => nearlyFull({ [one]: [0, 1], [other]: [2, 3] }, 15)),
  ].flatMap((quorums) => aroundLimit(quorums).map((input) => ({ ...input, family: 0 }))),
  inputs: fc.record({ family, quorums: fc.oneof(quorumLists(3, 5), quorumLists(1, 3)), excess }),
  count: 200,
  faults: { findSplit: "overlap" },
  play(module, input, trial, label) {
    const quorums = label.quorums(input.family, input.quorums);
    const overlaps = quorums.flatMap((one) => quorums.map((other) => common(one, other).length));
    const faults = Math.max(0, Math.min(...overlaps) + input.excess);
    const [answer, split] = [module.findSplit(quorums, faults), reference.findSplit(quorums, faults)];
    const isDegenerate =
      quorums.some(({ length }) => length <= faults) || firstDisjoint(quorums, quorums) !== null;
    const rule = split === null ? "consistent" : isDegenerate ? "degenerate" : "overlap";
    const text = ({ first, second, liars }: Split): string =>
      `the quorums ${setText(first)} and ${setText(second)} with the liars ${setText(liars)}`;
    const expected = split === null ? "null" : `any split, such as ${text(split)}`;
    if (answer === null) {
      checkSafety(trial, rule, split === null, () => ({
        sentence: `With f = ${faults}, findSplit returns null, but the quorums ${setText(split!.first)} and ${setText(split!.second)} share ${split!.liars.length === 0 ? "no node" : `only ${setText(split!.liars)}`}.`,
        expected,
        run: splitRun(split!.first, split!.second),
      }));
      return;
    }
    const flaw = splitFlaw(answer, quorums, faults);
    trial.check(rule, flaw === null, () => ({
      sentence: `findSplit returns ${text(answer)}, but ${flaw}.`,
      expected,
      ...(split !== null && {
        why: "Whoever repairs the quorum system needs to know which quorums and nodes are at fault.",
      }),
    }));
  },
});

function stallFlaw(
  silent: NodeSet,
  count: number,
  quorums: readonly NodeSet[],
  faults: number,
): string | null {
  if (silent.some((node, nth) => node >= count || silent.indexOf(node) !== nth))
    return `it must list different nodes below ${count}`;
  if (silent.length > faults) return `at most ${faults} of these nodes can be faulty`;
  const intact = quorums.find((quorum) => !intersect(quorum, silent));
  return intact === undefined ? null : `the quorum ${setText(intact)} contains none of these nodes`;
}

export const stalls = generated<ByzantineQuorumModule, Input & { readonly unused: number }, Labels>({
  labels,
  examples: [
    // One list for each non-empty set of nodes, such that this set is the only smallest one that blocks all quorums.
    ...subsets(nodes(5))
      .slice(1)
      .map((silent) => silent.map((node) => [node])),
    triangle,
    greedyTrap,
    [...nodes(11).map((node) => [node, 33]), [11, 34], [12, 34]],
    [[0], [32]],
    [[1], [10], [11]],
    [...nodes(14).map(() => [0, 1]), [2]],
    ...lookalikes
      .map(({ pair, witness }) => [...pair, witness])
      .filter((list) => Math.max(...list.flat()) < 40),
  ].flatMap((quorums) => aroundLimit(quorums).map((input) => ({ ...input, unused: 0 }))),
  inputs: fc.record({
    quorums: fc.array(fc.subarray([...nodes(7)], { minLength: 1, maxLength: 4 }), {
      minLength: 1,
      maxLength: 9,
      size: "max",
    }),
    excess,
    unused: fc.nat(3),
  }),
  count: 150,
  faults: { findStall: "stall" },
  play(module, { quorums, ...input }, trial) {
    const count = Math.max(...quorums.flat()) + 1 + input.unused;
    const blocking = smallestBlockingSet(quorums);
    const faults = clamp(blocking.length + input.excess, 0, count);
    const canStall = blocking.length <= faults;
    const answer = module.findStall(count, quorums, faults);
    const missed = canStall
      ? `with f = ${faults}, all of ${setText(blocking)} can be silent, which blocks every quorum`
      : null;
    const flaw = answer === null ? missed : stallFlaw(answer, count, quorums, faults);
    trial.check(canStall ? "stall" : "available", flaw === null, () => ({
      sentence: `findStall returns ${answer === null ? "null" : setText(answer)}, but ${flaw}.`,
      expected: canStall
        ? `any set of at most f nodes with a member of every quorum, such as ${setText(blocking)}`
        : "null",
    }));
  },
});
