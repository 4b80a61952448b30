import { QuorumError, sameData } from "../core/index.ts";

/** The parameters of a Byzantine fault-tolerant group: its size, the faults that it tolerates, and its quorum size. */
export interface Group {
  readonly nodes: number;
  /** The maximum number of faulty nodes, f. */
  readonly faults: number;
  /** The size of a quorum. Any two quorums have a correct node in common. */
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
  const problem = explainInvalidGroup(group);
  if (problem !== null) throw new QuorumError(problem);
  return group;
}

/**
 * Explains why a group is unsafe or cannot make progress, or returns null.
 *
 * Safety requires that two quorums share more than f nodes (2q − n > f), and liveness that the correct nodes form a
 * quorum (q ≤ n − f). Together they require n > 3f. (Bracha and Toueg, *Asynchronous Consensus and Broadcast Protocols*,
 * 1985; Malkhi and Reiter, *Byzantine Quorum Systems*, 1998.)
 */
export function explainInvalidGroup({ nodes, faults, quorum }: Group): string | null {
  if (2 * quorum - nodes <= faults) {
    return (
      `Two quorums of ${quorum} among ${nodes} nodes may have only ${Math.max(0, 2 * quorum - nodes)} in common, and ` +
      `${faults} may be faulty, so the two quorums could accept conflicting values. ${needed(faults)}`
    );
  }
  if (quorum > nodes - faults) {
    return `With ${faults} of ${nodes} nodes silent, the remaining ${nodes - faults} cannot form a quorum of ${quorum}. ${needed(faults)}`;
  }
  return null;
}

/** f + 1, the smallest number of nodes that must include a correct one. */
export const someCorrect = ({ faults }: Group): number => faults + 1;

const needed = (faults: number): string =>
  `Tolerating f = ${faults} requires ${3 * faults + 1} nodes (3f + 1).`;

/** The result that a client may accept: one that f + 1 replicas report, since at least one of them is correct. */
export function believed<R>(
  replies: readonly { readonly result: R }[],
  group: Group,
): { readonly result: R } | null {
  const found = replies.find(
    ({ result }) => replies.filter((other) => sameData(other.result, result)).length >= someCorrect(group),
  );
  return found === undefined ? null : { result: found.result };
}
