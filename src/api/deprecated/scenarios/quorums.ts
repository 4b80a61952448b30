import {
  createRandom,
  nodes,
  subsetsOfSize,
  type NodeId,
  type QuorumSystem,
} from "../../../protocols/core/index.ts";
import { separateRoles } from "../../../protocols/single-decree/index.ts";
import { explore } from "../../../engine/check/index.ts";
import { corporatorCount, corporators } from "../../../course/scenarios/wards.ts";
import { anyGroupOf } from "../../../course/scenarios/quorums.ts";

const intersects = (a: readonly NodeId[], b: readonly NodeId[]): boolean =>
  a.some((node) => b.includes(node));

/**
 * Searches exhaustively for disjoint groups of sizes `a` and `b` among `voters` nodes. Returns null if there
 * are none.
 */
export function groupsApart(
  a: number,
  b: number,
  voters: number,
): readonly [readonly NodeId[], readonly NodeId[]] | null {
  for (const first of subsetsOfSize(nodes(voters), a)) {
    const other = [...subsetsOfSize(nodes(voters), b)].find((group) => !intersects(first, group));
    if (other !== undefined) return [first, other];
  }
  return null;
}

/**
 * Draws 1000 random pairs of groups of the given size from the 227 corporators.
 *
 * @returns How many of those pairs were disjoint, and the exact probability that a pair is disjoint.
 */
export function drawPairs(size: number): Readonly<Record<"size" | "missed, of 1000 tried", number>> & {
  readonly "share that miss": string;
} {
  const random = createRandom(corporatorCount * size);
  let missed = 0;
  for (let trial = 0; trial < 1000; trial++) {
    const a = new Set(random.shuffle(corporators).slice(0, size));
    const b = random.shuffle(corporators).slice(0, size);
    if (!b.some((node) => a.has(node))) missed++;
  }
  // The probability that every member of the second group lies outside the first.
  let share = 1;
  for (let i = 0; i < size; i++) share *= Math.max(0, corporatorCount - size - i) / (corporatorCount - i);
  return {
    size,
    "missed, of 1000 tried": missed,
    "share that miss": share === 0 ? "none" : share.toPrecision(2),
  };
}

/** The sizes that the brute-force searches below cover. */
const upToTen = nodes(10).map((node) => node + 1);

/**
 * Finds the smallest quorum size at which any two quorums share more than `liars` nodes, the number of Byzantine nodes. Returns
 * null if the correct nodes are too few to form such a quorum on their own.
 */
function searchSmallestQuorum(count: number, liars: number): number | null {
  const possible = upToTen.filter((size) => size <= count - liars);
  return (
    possible.find((size) => {
      // By symmetry, it is enough to fix one of the two quorums.
      const first = nodes(size);
      return [...subsetsOfSize(nodes(count), size)].every(
        (other) => other.filter((node) => first.includes(node)).length > liars,
      );
    }) ?? null
  );
}

/** The most Byzantine nodes that a cluster of this size can tolerate. */
const searchMaxLiars = (count: number): number =>
  Math.max(...nodes(count).filter((liars) => searchSmallestQuorum(count, liars) !== null));

/** For each cluster size, the brute-force fault tolerance next to the formulas that textbooks give. */
export const liarsTable = () =>
  upToTen.map((count) => {
    const maxLiars = searchMaxLiars(count);
    return {
      nodes: count,
      "tolerated liars, by trying all groups": maxLiars,
      "⌊(n − 1) / 3⌋": Math.floor((count - 1) / 3),
      "⌊n / 3⌋, in some texts": Math.floor(count / 3),
      "smallest quorum": searchSmallestQuorum(count, maxLiars) ?? "none",
      "tolerated crashes": Math.floor((count - 1) / 2),
    };
  });

/** For each phase, the fraction of all combinations of failed acceptors in which the survivors still form a quorum. */
export interface QuorumsLeft {
  readonly phase1: number;
  readonly phase2: number;
}

/**
 * Enumerates every way in which `down` acceptors can fail. It is practical for up to about fifteen acceptors.
 */
export function quorumsLeft(quorums: QuorumSystem, down: number): QuorumsLeft {
  const up = [...subsetsOfSize(quorums.acceptors, quorums.acceptors.length - down)];
  const share = (isQuorum: (members: readonly number[]) => boolean): number =>
    up.filter((members) => isQuorum(members)).length / up.length;
  return {
    phase1: share((members) => quorums.isPhase1Quorum(members)),
    phase2: share((members) => quorums.isPhase2Quorum(members)),
  };
}

/**
 * Model-checks Paxos with three acceptors for every combination of quorum sizes, using two proposers with one
 * ballot each. There is a row for each phase 1 size.
 */
export function quorumSizesTable(): readonly Readonly<Record<string, string | number>>[] {
  const isSafe = (phase1: number, phase2: number): boolean => {
    const quorums = anyGroupOf({ phase1, phase2 }, nodes(3));
    const model = separateRoles({ acceptors: 3, proposers: 2, ballots: 2, nacks: "unsaid", quorums });
    return explore({ ...model, sometimes: [] }).violation === null;
  };
  const verdict = (phase1: number, phase2: number): string =>
    isSafe(phase1, phase2) ? "safe" : "two values chosen";
  return [1, 2, 3].map((phase1) => ({
    "wards in phase 1, of three": phase1,
    "one vote chooses": verdict(phase1, 1),
    "two votes choose": verdict(phase1, 2),
    "three votes choose": verdict(phase1, 3),
  }));
}

/**
 * Tabulates how often each quorum system still has a quorum. Each entry of `failed` is a number of failed nodes, and every
 * combination of that many nodes is counted.
 */
export function quorumsLeftTable(
  systems: Readonly<Record<string, QuorumSystem>>,
  failed: readonly number[],
): readonly Readonly<Record<string, string | number>>[] {
  const percent = (share: number): string => `${Math.round(100 * share)} %`;
  return Object.entries(systems).flatMap(([quorums, system]) =>
    failed.map((down) => {
      const { phase1, phase2 } = quorumsLeft(system, down);
      return {
        quorums,
        "failed wards": down,
        "the leader can continue in": percent(phase2),
        "a new one can be elected in": percent(phase1),
      };
    }),
  );
}
