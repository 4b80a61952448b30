/** `findGap`. */
import * as fc from "fast-check";
import type { NodeSet } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { checkGap, type Witness } from "../../core/quorum-checks.ts";
import {
  family,
  labels,
  lookalikes,
  nearlyFull,
  quorumLists,
  triangle,
  twoListExamples,
  type Labels,
} from "../../core/quorum-inputs.ts";
import { firstDisjoint, sameMembers } from "../../core/quorums.ts";
import { reference } from "./mutants.ts";
import type { FastQuorumModule, Gap, Listed } from "./port.ts";

interface Input extends Listed {
  readonly family: number;
}

const union = (quorums: readonly NodeSet[]): NodeSet => [...new Set(quorums.flat())].sort((a, b) => a - b);

const examples: readonly Input[] = [
  { family: 0, phase1: triangle.slice(0, 1), classic: [[0]], fast: triangle.slice(1) },
  { family: 0, phase1: [[0, 1]], classic: [], fast: [[1], [0]] },
  // A classic and a fast quorum need not intersect, and neither need three fast quorums.
  { family: 0, phase1: [[0, 1]], classic: [[0]], fast: [[1]] },
  { family: 0, phase1: [[0, 1, 2]], classic: [], fast: triangle },
  { family: 0, phase1: triangle, classic: [[0, 1, 2]], fast: triangle },
  ...twoListExamples.flatMap(({ phase2, ...rest }) => {
    const all = [union([...rest.phase1, ...phase2])];
    const asClassic = { ...rest, classic: phase2, fast: all };
    return phase2.length > 1 ? [asClassic] : [asClassic, { ...rest, classic: all, fast: phase2 }];
  }),
  { family: 0, phase1: [], classic: [[2]], fast: [[0], [1]] },
  ...lookalikes.flatMap(({ pair, witness }) => [
    { family: 0, phase1: [witness], classic: [], fast: pair },
    // Only the two fast quorums together leave a gap.
    {
      family: 0,
      phase1: [union(pair).filter((node) => !pair.every((one) => one.includes(node)))],
      classic: [],
      fast: pair,
    },
    { family: 0, phase1: pair, classic: [], fast: [union([witness, [500]]), union([witness, [501]])] },
  ]),
  // In long lists, only the three quorums at these indexes have no member in common.
  ...(
    [
      [0, 0, 39],
      [11, 38, 39],
      [5, 3, 8],
      [11, 0, 1],
    ] as const
  ).map(([asked, first, second], ids) => ({
    family: ids,
    phase1: nearlyFull({ [asked]: [0, 1] }),
    classic: nearlyFull({}),
    fast: nearlyFull({ [first]: [2, 3], [second]: [4, 5] }, Math.max(12, second + 1)),
  })),
];

const witnessOf = (gap: Gap | null, { phase1, classic, fast }: Listed): Witness | null =>
  gap && [
    { kind: "phase-1", quorum: gap.phase1, list: phase1 },
    ...(gap.kind === "classic"
      ? [{ kind: "classic", quorum: gap.classic, list: classic }]
      : [gap.first, gap.second].map((quorum) => ({ kind: "fast", quorum, list: fast }))),
  ];

/** The rule that this input tests. If it has both a classic and a fast gap, the kind of quorum that the answer names decides. */
function ruleOf(listed: Listed, answer: Gap | null): string {
  const { phase1, classic, fast } = listed;
  const hasFastGap = reference.findGap({ ...listed, classic: [] }) !== null;
  const namesFast =
    answer !== null && (answer.kind === "fast" || fast.some((one) => sameMembers(one, answer.classic)));
  if (firstDisjoint(phase1, classic) !== null && !(hasFastGap && namesFast)) return "classic";
  if (!hasFastGap) return "no gap";
  return firstDisjoint(phase1, fast) === null ? "two fast" : "one fast";
}

export const lists = generated<FastQuorumModule, Input, Labels>({
  labels,
  examples,
  inputs: fc.record({
    family,
    phase1: fc.oneof(quorumLists(2, 3), quorumLists(4, 5)),
    // Without classic quorums, no classic gap can hide a mistake about the fast ones.
    classic: fc.oneof(quorumLists(2, 3), quorumLists(4, 3), fc.constant([])),
    fast: fc.oneof(quorumLists(3, 4), quorumLists(4, 6), quorumLists(1, 2)),
  }),
  count: 350,
  large: [
    // Only the two largest fast quorums leave a gap.
    {
      family: 0,
      phase1: [[0, 1]],
      classic: [],
      fast: [
        [0, 1],
        [0, 2, 3],
        [1, 2, 3],
      ],
    },
    // Only the last quorum of a long list leaves a gap.
    { family: 0, phase1: nearlyFull({ 129: [0, 1] }, 130), classic: [[0, 1]], fast: [[0, 1, 2, 3]] },
    { family: 0, phase1: [[0, 1]], classic: nearlyFull({ 129: [0, 1] }, 130), fast: [[0, 1, 2, 3]] },
    { family: 0, phase1: [[0, 1, 2]], classic: [], fast: nearlyFull({ 129: [0, 1] }, 130) },
  ],
  faults: { findGap: "classic" },
  play(module, input, trial, label) {
    const listed = {
      phase1: label.quorums(input.family, input.phase1),
      classic: label.quorums(input.family, input.classic),
      fast: label.quorums(input.family, input.fast),
    };
    const [answer, gap] = [module.findGap(listed), reference.findGap(listed)];
    checkGap(trial, ruleOf(listed, answer), "findGap", witnessOf(answer, listed), witnessOf(gap, listed));
  },
});
