import type { NodeId, NodeSet } from "./nodes.ts";

/**
 * Defines which sets of acceptors are quorums. Safety requires only that every phase-1 quorum intersects every
 * phase-2 quorum (Howard, Malkhi and Spiegelman, "Flexible Paxos", 2016); majorities are the usual way to ensure
 * that.
 */
export interface QuorumSystem {
  /** A description for titles and messages, such as `majority, 3 of 5`. */
  readonly name: string;
  readonly acceptors: readonly NodeId[];
  /** The quorum sizes, if quorums are defined by size alone. */
  readonly sizes?: { readonly phase1: number; readonly phase2: number };
  /** Whether promises from these acceptors complete phase 1. */
  isPhase1Quorum(members: NodeSet): boolean;
  /** Whether acceptances from these acceptors complete phase 2. */
  isPhase2Quorum(members: NodeSet): boolean;
}

/** Thrown for an invalid quorum system, such as one in which two quorums need not intersect. */
export class QuorumError extends Error {
  override readonly name = "QuorumError";
}

/** The size of the smallest majority of `count` nodes: 3 of 4, and 3 of 5. */
export function majoritySize(count: number): number {
  return Math.floor(count / 2) + 1;
}

/**
 * The quorum system in which any majority of the acceptors is a quorum for both phases.
 *
 * @example
 * majority(nodes(5)).isPhase1Quorum([0, 2, 4]); // true
 */
export function majority(acceptors: readonly NodeId[]): QuorumSystem {
  const size = majoritySize(acceptors.length);
  return quorumsBySize(`majority, ${size} of ${acceptors.length}`, acceptors, size, size);
}

/**
 * A quorum system with a different quorum size for each phase (Flexible Paxos, section 5).
 *
 * @throws QuorumError unless `phase1 + phase2` exceeds the number of acceptors.
 * @example
 * const quorums = flexible(nodes(5), { phase1: 4, phase2: 2 });
 */
export function flexible(
  acceptors: readonly NodeId[],
  sizes: { readonly phase1: number; readonly phase2: number },
): QuorumSystem {
  const { phase1, phase2 } = sizes;
  requireDistinct(acceptors);
  for (const [phase, size] of [phase1, phase2].entries()) {
    if (!Number.isInteger(size) || size < 1 || size > acceptors.length) {
      throw new QuorumError(
        `The size of phase-${phase + 1} quorums must be an integer from 1 to ${acceptors.length}; got ${size}.`,
      );
    }
  }
  if (phase1 + phase2 <= acceptors.length) {
    throw new QuorumError(
      `Phase-1 quorums of ${phase1} and phase-2 quorums of ${phase2} need not intersect among ` +
        `${acceptors.length} acceptors: their sizes must add up to at least ${acceptors.length + 1}.`,
    );
  }
  return quorumsBySize(`flexible, ${phase1} and ${phase2} of ${acceptors.length}`, acceptors, phase1, phase2);
}

/**
 * A quorum system that lists its quorums, for designs that sizes cannot express, such as the rows and columns of a
 * grid. Any superset of a listed quorum is also a quorum.
 *
 * @throws QuorumError if two quorums do not intersect, or a member is not an acceptor.
 * @example
 * const grid = explicit({ acceptors: nodes(4), phase1: [[0, 1], [2, 3]], phase2: [[0, 2], [1, 3]] });
 */
export function explicit(quorums: {
  readonly acceptors: readonly NodeId[];
  readonly phase1: readonly (readonly NodeId[])[];
  readonly phase2: readonly (readonly NodeId[])[];
}): QuorumSystem {
  const { acceptors, phase1, phase2 } = quorums;
  requireDistinct(acceptors);
  requireMembers(acceptors, phase1, 1);
  requireMembers(acceptors, phase2, 2);
  for (const first of phase1) {
    const disjoint = phase2.find((second) => !second.some((node) => first.includes(node)));
    if (disjoint !== undefined) {
      throw new QuorumError(
        `Phase-1 quorum {${first.join(", ")}} and phase-2 quorum {${disjoint.join(", ")}} share no acceptor; ` +
          `every such pair must intersect, or two values could be chosen.`,
      );
    }
  }
  const contains = (list: readonly (readonly NodeId[])[], members: NodeSet): boolean =>
    list.some((quorum) => quorum.every((node) => members.includes(node)));
  return {
    name: `explicit, ${phase1.length} and ${phase2.length} quorums of ${acceptors.length}`,
    acceptors,
    isPhase1Quorum: (members) => contains(phase1, members),
    isPhase2Quorum: (members) => contains(phase2, members),
  };
}

function quorumsBySize(
  name: string,
  acceptors: readonly NodeId[],
  phase1: number,
  phase2: number,
): QuorumSystem {
  requireDistinct(acceptors);
  return {
    name,
    acceptors,
    sizes: { phase1, phase2 },
    isPhase1Quorum: (members) => members.length >= phase1,
    isPhase2Quorum: (members) => members.length >= phase2,
  };
}

function requireDistinct(acceptors: readonly NodeId[]): void {
  if (acceptors.length === 0) throw new QuorumError("A quorum system needs at least one acceptor.");
  if (new Set(acceptors).size !== acceptors.length) {
    throw new QuorumError(`An acceptor is listed twice in {${acceptors.join(", ")}}.`);
  }
}

function requireMembers(
  acceptors: readonly NodeId[],
  quorums: readonly (readonly NodeId[])[],
  phase: 1 | 2,
): void {
  if (quorums.length === 0) {
    throw new QuorumError(`List at least one phase-${phase} quorum; with none, nothing can ever be chosen.`);
  }
  for (const quorum of quorums) {
    const nonAcceptor = quorum.find((node) => !acceptors.includes(node));
    if (quorum.length === 0)
      throw new QuorumError(`A phase-${phase} quorum is empty, so it cannot intersect any other quorum.`);
    if (nonAcceptor !== undefined) {
      throw new QuorumError(
        `Phase-${phase} quorum {${quorum.join(", ")}} contains node ${nonAcceptor}, which is not an acceptor.`,
      );
    }
  }
}

/**
 * A requirement for progress: enough of the nodes in `of` must be up and connected. The simulator uses it to explain a
 * stalled run, for example by reporting that only 2 of 5 nodes are up where 3 are needed.
 */
export interface Participation {
  readonly of: readonly NodeId[];
  /** Whether this subset of the nodes meets the requirement. */
  readonly isEnough: (members: NodeSet) => boolean;
  /** The number of nodes required, if only the number matters. */
  readonly count?: number;
  /** The role or purpose for which the nodes are required, such as `coordinator` or `phase 1`. */
  readonly role?: string;
}

/** Requires any `count` of the given nodes. */
export function needsAny(count: number, of: readonly NodeId[], role?: string): Participation {
  const isEnough = (members: NodeSet): boolean => members.length >= count;
  return { of, count, isEnough, ...(role === undefined ? {} : { role }) };
}

export function needsMajority(of: readonly NodeId[]): Participation {
  return needsAny(majoritySize(of.length), of);
}

/** Requires a quorum for each phase. The two requirements are merged if the quorum sizes are equal. */
export function needsQuorums(quorums: QuorumSystem): readonly Participation[] {
  const { acceptors: of, sizes } = quorums;
  if (sizes !== undefined && sizes.phase1 === sizes.phase2) return [needsAny(sizes.phase1, of)];
  const count = (size: number | undefined): { readonly count?: number } =>
    size === undefined ? {} : { count: size };
  return [
    {
      of,
      isEnough: (members) => quorums.isPhase1Quorum(members),
      role: "phase 1",
      ...count(sizes?.phase1),
    },
    {
      of,
      isEnough: (members) => quorums.isPhase2Quorum(members),
      role: "phase 2",
      ...count(sizes?.phase2),
    },
  ];
}
