import { QuorumError, sameData } from "../core/index.ts";

/** The size of a group, of its quorums, and the number of its nodes that may be faulty. */
export interface Group {
  readonly nodes: number;
  /** f: the most nodes that may be faulty. */
  readonly faults: number;
  /** The size of a quorum: two quorums have a correct node in common. */
  readonly quorum: number;
}

/**
 * Computes the quorum size for a group that tolerates `faults` Byzantine nodes, by default the largest number below
 * a third.
 *
 * @throws QuorumError if there are too few nodes for that many faults.
 */
export function byzantineGroup(nodes: number, faults = Math.floor((nodes - 1) / 3)): Group {
  const group = { nodes, faults, quorum: Math.ceil((nodes + faults + 1) / 2) };
  const problem = whatIsWrong(group);
  if (problem !== null) throw new QuorumError(problem);
  return group;
}

/**
 * Why the group is not safe or cannot make progress, or null.
 *
 * Safety: two quorums have more nodes in common than may be faulty (2q − n > f). Progress: the correct nodes are a
 * quorum (q ≤ n − f). Both need n > 3f. (Bracha and Toueg, *Asynchronous Consensus and Broadcast Protocols*, 1985;
 * Malkhi and Reiter, *Byzantine Quorum Systems*, 1998.)
 */
export function whatIsWrong({ nodes, faults, quorum }: Group): string | null {
  if (2 * quorum - nodes <= faults) {
    return (
      `Two quorums of ${quorum} among ${nodes} may have no more than ${Math.max(0, 2 * quorum - nodes)} in common, and ` +
      `${faults} may be faulty: both could be told something else. ${needed(faults)}`
    );
  }
  if (quorum > nodes - faults) {
    return `With ${faults} of ${nodes} silent, ${nodes - faults} are left: no quorum of ${quorum}. ${needed(faults)}`;
  }
  return null;
}

/** f + 1: at least one of these nodes is correct. */
export const someCorrect = ({ faults }: Group): number => faults + 1;

const needed = (faults: number): string => `With f = ${faults} it takes ${3 * faults + 1} nodes (3f + 1).`;

/** What a client may believe: the result in f + 1 equal replies, because one of these replicas is correct. */
export function believed<R>(
  replies: readonly { readonly result: R }[],
  group: Group,
): { readonly result: R } | null {
  const found = replies.find(
    ({ result }) => replies.filter((other) => sameData(other.result, result)).length >= someCorrect(group),
  );
  return found === undefined ? null : { result: found.result };
}
