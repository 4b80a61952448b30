import { boolean, literal, nullable, number, object, variant } from "valibot";
import { nodes, type NodeSet, type Random } from "../../../../protocols/core/index.ts";
import {
  fastPaxosPhrases,
  leastFast,
  uncheckedSizes,
  whatFails,
  type FastSizes,
} from "../../../../protocols/fast-paxos/index.ts";
import { fastPaxosModel } from "../../../../protocols/fast-paxos/model.ts";
import { exerciseWithPort, exportedAs, type OldRun as Run, type Problem } from "../../exercise.ts";
import { nodeIds } from "../../shapes.ts";
import { modelCheck, searchUnlessLikeReference } from "../../model-check.ts";
import { drawUntil, withRandomInputs } from "../../cases.ts";
import { farNodes, oneGap, seated, setText, isAmong, triangle } from "../../quorums.ts";
import { mutants, reference, share, shared } from "./mutants.ts";
import { port, type FastQuorumModule, type Gap, type Listed } from "./port.ts";

const onCorporations = withRandomInputs<FastQuorumModule, Corporation>(corporation, 25);

export const exercise = exerciseWithPort(port, {
  harm: "two plans can be chosen",
  answers: {
    leastFast: number(),
    areSafe: boolean(),
    findGap: nullable(
      variant("kind", [
        object({ kind: literal("classic"), phase1: nodeIds, classic: nodeIds }),
        object({ kind: literal("fast"), phase1: nodeIds, first: nodeIds, second: nodeIds }),
      ]),
    ),
  },
  cases: [
    // The sizes of fast quorums (Lamport, *Fast Paxos*, section 3; Howard, Charapko and Mortier, 2021).
    {
      name: "fast quorums are so large that two of them and a phase-1 quorum have a common member",
      costs: "half",
      points: 2,
      hint: 2,
      why: "Otherwise a coordinator can find two plans after a collision that may both be chosen, and nothing shows which.",
      run: onCorporations((module, { count, phase1 }) => {
        const fast = module.leastFast(count, phase1);
        const missing = count - phase1 + 2 * (count - fast);
        return missing < count
          ? null
          : `leastFast(${count}, ${phase1}) is ${fast}. From the phase-1 quorum ${count - phase1} are missing and from each fast quorum ${count - fast}: together ${missing}, and that can be all ${count}.`;
      }),
    },
    {
      name: "they are not larger than needed",
      points: 1,
      hint: 2,
      why: "If you always wait for three quarters, you wait for wards that you do not need when phase 1 asks more than a majority.",
      run: onCorporations((module, { count, phase1 }) => {
        const [fast, least] = [module.leastFast(count, phase1), leastFast(count, phase1)];
        return fast <= least && Number.isInteger(fast)
          ? null
          : `leastFast(${count}, ${phase1}) is ${fast}; ${least} are enough.`;
      }),
    },
    {
      name: "no unsafe sizes are called safe",
      points: 2,
      hint: 1,
      why: "It is not enough that any two quorums meet. Three groups can meet in pairs without a member that is in all three.",
      run: judgedSizes(false),
    },
    {
      name: "all safe sizes are called safe",
      points: 1,
      hint: 1,
      why: "Two classic quorums need not meet, nor two quorums of phase 1. If you demand it, you lose speed.",
      run: judgedSizes(true),
    },
    // Quorums given as lists.
    {
      name: "finds a classic quorum that has no common member with a phase-1 quorum",
      points: 1,
      hint: 3,
      why: "A coordinator that asks this phase-1 quorum never hears what the classic quorum has chosen, and may choose something else.",
      run: finding((listed) => gapsAmong.classic(listed) && !gapsAmong.fast(listed), oneClassicGap),
    },
    {
      name: "finds a fast quorum that has no common member with a phase-1 quorum",
      points: 1,
      hint: 3,
      why: "“Any two fast quorums” may be the same one twice. Nobody who was asked has heard what it has chosen.",
      run: finding(
        (listed) => listed.fast.length === 1 && gapsAmong.fast(listed) && !gapsAmong.classic(listed),
      ),
    },
    {
      name: "finds three quorums that meet in pairs, but have no member in all three",
      points: 2,
      hint: 3,
      why: "Then a coordinator hears a vote for the drains and one for the pumps, and each may belong to a fast quorum that it cannot see.",
      run: finding(
        (listed) => gapsAmong.fast(listed) && gapsAmong.three(listed) && !gapsAmong.classic(listed),
        oneFastGap,
      ),
    },
    {
      name: "finds nothing if all quorums meet as required",
      points: 1,
      hint: 3,
      why: "Two rows of a grid have no common member, and that is safe: phase 1 asks a row, and a classic round asks a column.",
      run: withRandomInputs<FastQuorumModule, Listed>(
        drawn((listed) => reference.findGap(listed) === null && !allMeet(listed)),
        15,
      )((module, listed) => {
        const gap = module.findGap(listed);
        return gap === null
          ? null
          : `findGap names ${named(gap)}; but ${isListed(gap, listed) ? `node ${shared(...quorumsOf(gap))} is in all of them` : "these are not all quorums of their lists"}.`;
      }),
    },
    {
      name: "three wards never choose two plans, and can still choose one",
      points: 2,
      isRun: true,
      why: "The model checker tries every run of a fast round in which wards vote for different plans, with a classic round after it.",
      run: (module) => besidePhase1(module, 2) ?? besidePhase1(module, 3),
    },
  ],
  mutants,
  lessonFunctions: { smallestFast: exportedAs("leastFast") },
});

interface Corporation {
  readonly count: number;
  readonly phase1: number;
}

/** Small and large groups of acceptors, with every possible size for phase 1. */
function corporation(random: Random, nth?: number): Corporation {
  const least = [
    { count: 1, phase1: 1 },
    { count: 2, phase1: 1 },
    { count: 2, phase1: 2 },
  ][nth ?? 3];
  if (least !== undefined) return least;
  const count = random.pick([1, 2, 3, 4, 5, 6, 7, 8, 9, 227, random.integer(10, 2_000)]);
  return { count, phase1: random.integer(1, count) };
}

/** Sizes just above and just below the limit, for three quorums or for two. */
function around(random: Random): FastSizes & { readonly count: number } {
  const { count, phase1 } = corporation(random);
  const classic = within(count, count + 1 - phase1 + random.pick([-3, -1, -1, 0, 0, 0, 1, 4]));
  const fast = within(count, leastFast(count, phase1) + random.pick([-2, -1, -1, 0, 0, 0, 1, 3]));
  return { count, phase1, classic, fast };
}

const within = (count: number, size: number): number => Math.min(count, Math.max(1, size));

function judgedSizes(isSafe: boolean): Run<FastQuorumModule> {
  return withRandomInputs<FastQuorumModule, FastSizes & { readonly count: number }>(
    drawUntil(({ count, ...sizes }) => (whatFails(count, sizes) === null) === isSafe, around),
    40,
  )((module, { count, ...sizes }) => {
    if (module.areSafe(count, sizes) === isSafe) return null;
    const asked = `Among ${count}, with ${sizes.phase1} in phase 1, ${sizes.classic} in classic rounds and ${sizes.fast} in fast ones`;
    return isSafe
      ? `${asked}, a phase-1 quorum meets every classic quorum and every two fast ones. areSafe answers false.`
      : `${asked}, areSafe answers true. ${whatFails(count, sizes) ?? ""}`;
  });
}

function lists(random: Random): Listed {
  const count = random.integer(3, 6);
  const list = (least: number): readonly NodeSet[] =>
    Array.from({ length: random.integer(1, 4) }, () => {
      const quorum = random.shuffle(nodes(count)).slice(0, random.integer(least, count));
      return random.chance(0.5) ? quorum : quorum.sort((a, b) => a - b);
    });
  return { phase1: list(2), classic: list(1), fast: list(Math.max(2, count - 2)) };
}

/** Every other list has quorums of nodes with high numbers. */
function drawn(isWanted: (listed: Listed) => boolean) {
  return (random: Random, nth: number): Listed => {
    const listed = drawUntil(isWanted, lists)(random);
    if (nth % 2 === 0) return listed;
    const { phase1, classic, fast } = listed;
    return {
      phase1: seated(phase1, farNodes),
      classic: seated(classic, farNodes),
      fast: seated(fast, farNodes),
    };
  };
}

/** Lists in which one classic quorum does not meet one phase-1 quorum. */
function oneClassicGap(random: Random, nth: number): Listed {
  if (nth === 10) return { phase1: [[0], [1]], classic: [[0], [1]], fast: [[0, 1]] };
  if (nth === 11) return { phase1: [[0]], classic: [[1]], fast: [] };
  const { phase1, others } = oneGap(random, nth);
  return { phase1, classic: others, fast: [[...new Set([...phase1, ...others].flat())]] };
}

/**
 * Six fast quorums. Two of them that are no neighbours and one phase-1 quorum have nobody in common. Any other three have.
 */
function oneFastGap(random: Random, nth: number): Listed {
  if (nth === 10) return { phase1: triangle, classic: [[0, 1, 2]], fast: triangle };
  if (nth === 11) return { phase1: [[0, 1]], classic: [], fast: [[1], [0]] };
  const all = [0, 32, 64, 8, 40, 2, 226, 11, 131];
  const without = (missing: NodeSet): NodeSet =>
    random.shuffle(all.filter((node) => !missing.includes(node)));
  const usual = (length: number): readonly NodeSet[] =>
    Array.from({ length }, () => without([random.pick(all)]));
  const [first, second] = nth % 2 === 0 ? [1, 4] : [2, 5];
  return {
    phase1: usual(4).toSpliced(nth % 5, 0, without(all.slice(0, 3))),
    classic: [all],
    fast: usual(4)
      .toSpliced(first, 0, without(all.slice(3, 6)))
      .toSpliced(second, 0, without(all.slice(6))),
  };
}

const gapsAmong = {
  classic: ({ phase1, classic }: Listed): boolean =>
    phase1.some((asked) => classic.some((quorum) => !share(asked, quorum))),
  fast: (listed: Listed): boolean => reference.findGap({ ...listed, classic: [] }) !== null,
  /** A phase-1 quorum and two fast quorums that intersect in pairs, but have no node in common. */
  three: ({ phase1, fast }: Listed): boolean =>
    phase1.every((asked) =>
      fast.every((first) => fast.every((second) => share(asked, first) && share(first, second))),
    ),
} as const;

/** Checks the answer about lists with two disjoint quorums, or three without a common node. */
function wrongGap(module: FastQuorumModule, listed: Listed): Problem {
  const gap = module.findGap(listed);
  const { phase1, classic, fast } = listed;
  const asked = `There are ${phase1.length} phase-1, ${classic.length} classic and ${fast.length} fast quorums. findGap`;
  if (gap === null)
    return `${asked} finds nothing; but ${named(reference.findGap(listed)!)} have no member in all of them.`;
  const answer = `${asked} names ${named(gap)}`;
  if (!isListed(gap, listed)) return `${answer}: these are not all quorums of the lists they should be from.`;
  const both = shared(...quorumsOf(gap));
  return both === undefined ? null : `${answer}, and acceptor ${both} is in all of these.`;
}

const named = (gap: Gap): string =>
  gap.kind === "classic"
    ? `the phase-1 quorum ${setText(gap.phase1)} and the classic quorum ${setText(gap.classic)}`
    : `the phase-1 quorum ${setText(gap.phase1)} and the fast quorums ${setText(gap.first)} and ${setText(gap.second)}`;

const quorumsOf = (gap: Gap): readonly NodeSet[] =>
  gap.kind === "classic" ? [gap.phase1, gap.classic] : [gap.phase1, gap.first, gap.second];

function isListed(gap: Gap, { phase1, classic, fast }: Listed): boolean {
  return (
    isAmong(phase1, gap.phase1) &&
    (gap.kind === "classic"
      ? isAmong(classic, gap.classic)
      : isAmong(fast, gap.first) && isAmong(fast, gap.second))
  );
}

/** @param long - draws the last five inputs. */
function finding(
  isWanted: (listed: Listed) => boolean,
  long: (random: Random, nth: number) => Listed = drawn(isWanted),
): Run<FastQuorumModule> {
  return withRandomInputs(
    (random, nth) => (nth < 10 ? drawn(isWanted)(random, nth) : long(random, nth)),
    15,
    wrongGap,
  );
}

/** Quorums that also intersect where they need not. */
const allMeet = ({ classic, phase1, fast }: Listed): boolean =>
  [classic, phase1].every((list) => list.every((one) => list.every((other) => share(one, other)))) &&
  classic.every((one) => fast.every((other) => share(one, other)));

/**
 * Fast Paxos among three wards with phase-1 quorums of this size, and fast quorums of the size that the module
 * returns.
 */
const besidePhase1 = (module: FastQuorumModule, phase1: number): Problem =>
  searchUnlessLikeReference(reference, `three wards, ${phase1} in phase 1`, module, (sizes) => {
    const fast = sizes.leastFast(3, phase1);
    const quorums = uncheckedSizes(nodes(3), { phase1, classic: 4 - phase1, fast });
    return modelCheck(fastPaxosModel({ quorums, rounds: 2 }), fastPaxosPhrases);
  });
