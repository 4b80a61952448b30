import { majoritySize, QuorumError, type NodeId, type NodeSet } from "../core/index.ts";

/**
 * The quorums of fast and classic rounds.
 *
 * Safety requires that every phase-1 quorum intersects every classic quorum, and has an acceptor in common with *every
 * two* fast quorums. This is the Quorum Requirement of *Fast Paxos*, section 3, with the separate phase-1 quorums of
 * Howard, Charapko and Mortier, *Fast Flexible Paxos*, 2021.
 */
export interface FastQuorums {
  readonly name: string;
  readonly acceptors: readonly NodeId[];
  /** The quorum sizes, if quorums are defined by size alone. */
  readonly sizes?: FastSizes;
  /** Whether these acceptors can complete phase 1 of any round. */
  isPhase1Quorum(members: NodeSet): boolean;
  /** Whether their votes in a classic round choose a value. */
  isClassicQuorum(members: NodeSet): boolean;
  /** Whether their votes for a single value in a fast round choose it. */
  isFastQuorum(members: NodeSet): boolean;
}

/** The quorum sizes for phase 1, and for phase 2 of a classic and of a fast round. */
export interface FastSizes {
  readonly phase1: number;
  readonly classic: number;
  readonly fast: number;
}

/**
 * Quorums defined by their sizes, which must satisfy `phase1 + classic > N` and `phase1 + 2 · fast > 2N`.
 *
 * @throws QuorumError if they do not. The message says which quorums could fail to intersect.
 */
export function fastFlexible(acceptors: readonly NodeId[], sizes: FastSizes): FastQuorums {
  const count = acceptors.length;
  for (const [kind, size] of Object.entries(sizes)) {
    if (!Number.isInteger(size) || size < 1 || size > count) {
      throw new QuorumError(
        `The size of ${kind} quorums must be an integer from 1 to ${count}; got ${size}.`,
      );
    }
  }
  const problem = explainUnsafeSizes(count, sizes);
  if (problem !== null) throw new QuorumError(problem);
  return uncheckedSizes(acceptors, sizes);
}

/** Explains why quorums of these sizes are unsafe with `count` acceptors, or returns null if they are safe. */
export function explainUnsafeSizes(count: number, { phase1, classic, fast }: FastSizes): string | null {
  if (phase1 + classic <= count) {
    return (
      `A phase-1 quorum of ${phase1} and a classic quorum of ${classic} need not intersect among ${count} acceptors: ` +
      `their sizes must add up to at least ${count + 1}.`
    );
  }
  if (phase1 + 2 * fast <= 2 * count) {
    return (
      `A phase-1 quorum of ${phase1} and two fast quorums of ${fast} need not have an acceptor in common among ` +
      `${count}: phase 1 + 2 · fast must be at least ${2 * count + 1}.`
    );
  }
  return null;
}

/**
 * Lamport's quorum sizes: majorities for phase 1 and classic rounds, and the smallest fast quorums that are safe
 * with them.
 */
export function fastPaxosQuorums(acceptors: readonly NodeId[]): FastQuorums {
  const classic = majoritySize(acceptors.length);
  return fastFlexible(acceptors, {
    phase1: classic,
    classic,
    fast: smallestFastQuorum(acceptors.length, classic),
  });
}

/** The smallest safe size of a fast quorum, given the size of a phase-1 quorum. */
export function smallestFastQuorum(count: number, phase1: number): number {
  return Math.floor((2 * count - phase1) / 2) + 1;
}

/** Like {@link fastFlexible} but without validation, to demonstrate what goes wrong when quorums do not intersect. */
export function uncheckedSizes(
  acceptors: readonly NodeId[],
  { phase1, classic, fast }: FastSizes,
): FastQuorums {
  const countOf = (members: NodeSet): number => members.filter((node) => acceptors.includes(node)).length;
  return {
    name: `fast ${fast}, classic ${classic}, phase 1 ${phase1} of ${acceptors.length}`,
    acceptors,
    sizes: { phase1, classic, fast },
    isPhase1Quorum: (members) => countOf(members) >= phase1,
    isClassicQuorum: (members) => countOf(members) >= classic,
    isFastQuorum: (members) => countOf(members) >= fast,
  };
}

export interface ListedQuorums {
  readonly acceptors: readonly NodeId[];
  readonly phase1: readonly NodeSet[];
  readonly classic: readonly NodeSet[];
  readonly fast: readonly NodeSet[];
}

/**
 * A quorum system that lists its quorums. Any superset of a listed quorum is also a quorum.
 *
 * @throws QuorumError if two or three quorums fail to intersect as required, or a member is not an acceptor.
 */
export function fastExplicit({ acceptors, phase1, classic, fast }: ListedQuorums): FastQuorums {
  requireMembers(acceptors, { "phase-1": phase1, classic, fast });
  for (const first of phase1) {
    const apart = classic.find((second) => common(first, second).length === 0);
    if (apart !== undefined) {
      throw new QuorumError(
        `Phase-1 quorum ${set(first)} and classic quorum ${set(apart)} share no acceptor.`,
      );
    }
    for (const second of fast) {
      const third = fast.find((other) => common(common(first, second), other).length === 0);
      if (third === undefined) continue;
      throw new QuorumError(
        `Phase-1 quorum ${set(first)} and the fast quorums ${set(second)} and ${set(third)} have no acceptor in ` +
          `common; two values could each seem to have been chosen in one fast round.`,
      );
    }
  }
  const contains = (list: readonly NodeSet[], members: NodeSet): boolean =>
    list.some((quorum) => quorum.every((node) => members.includes(node)));
  return {
    name: `explicit, ${phase1.length} phase-1, ${classic.length} classic and ${fast.length} fast quorums`,
    acceptors,
    isPhase1Quorum: (members) => contains(phase1, members),
    isClassicQuorum: (members) => contains(classic, members),
    isFastQuorum: (members) => contains(fast, members),
  };
}

function requireMembers(
  acceptors: readonly NodeId[],
  lists: Readonly<Record<string, readonly NodeSet[]>>,
): void {
  for (const [kind, quorums] of Object.entries(lists)) {
    if (quorums.length === 0) throw new QuorumError(`List at least one ${kind} quorum.`);
    for (const quorum of quorums) {
      const nonAcceptor = quorum.find((node) => !acceptors.includes(node));
      if (quorum.length === 0)
        throw new QuorumError(`A ${kind} quorum is empty, so it cannot intersect any other quorum.`);
      if (nonAcceptor !== undefined) {
        throw new QuorumError(
          `The ${kind} quorum ${set(quorum)} contains node ${nonAcceptor}, which is not an acceptor.`,
        );
      }
    }
  }
}

const common = (a: NodeSet, b: NodeSet): NodeSet => a.filter((node) => b.includes(node));
const set = (quorum: NodeSet): string => `{${quorum.join(", ")}}`;
