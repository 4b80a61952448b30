/** The quorum systems with which the proposer and the learner are judged. */
import { nodes, type NodeId, type QuorumSystem } from "../../../protocols/core/index.ts";
import { quorumSystem, type QuorumSpec } from "../../core/port.ts";

export interface Quorums {
  readonly spec: QuorumSpec;
  readonly system: QuorumSystem;
}

const rows = [
  [0, 1, 2],
  [3, 4, 5],
];
const columns = [
  [0, 3],
  [1, 4],
  [2, 5],
];

const specs: readonly QuorumSpec[] = [
  { kind: "majority", acceptors: [0, 1, 2] },
  // These ids collide in a mask of 8 or 32 bits, and as text, "0" is a part of "40".
  { kind: "majority", acceptors: [0, 8, 32, 40, 64] },
  { kind: "majority", acceptors: [1, 2, 9, 10] },
  { kind: "sizes", acceptors: nodes(5), phase1: 4, phase2: 2 },
  { kind: "sizes", acceptors: nodes(5), phase1: 2, phase2: 4 },
  // In a grid, the number of acceptors does not tell whether they are a quorum.
  { kind: "listed", acceptors: nodes(6), phase1: rows, phase2: columns },
  { kind: "majority", acceptors: [0] },
  { kind: "majority", acceptors: nodes(23).map((node) => 10 * node) },
  // These ids are equal in their lowest byte.
  { kind: "majority", acceptors: [1, 257, 513] },
];

export const quorumSystems: readonly Quorums[] = specs.map((spec) => ({ spec, system: quorumSystem(spec) }));

/** Positions in {@link quorumSystems}. Only examples use the systems from `many` on. */
export const majorityOf = { three: 0, five: 1, many: 7 };

/** The shortest prefix of `order` that is a quorum. */
export const firstQuorum = (
  order: readonly NodeId[],
  isQuorum: (members: readonly NodeId[]) => boolean,
): readonly NodeId[] => order.slice(0, 1 + order.findIndex((_, nth) => isQuorum(order.slice(0, nth + 1))));

export function quorumsText(spec: QuorumSpec, phase: 1 | 2): string {
  const key = phase === 1 ? "phase1" : "phase2";
  if (spec.kind === "listed")
    return `The phase-${phase} quorums are ${spec[key].map((quorum) => `{${quorum.join(", ")}}`).join(", ")}.`;
  const { length } = spec.acceptors;
  const size = spec.kind === "sizes" ? spec[key] : Math.floor(length / 2) + 1;
  return length === 1
    ? "There is only one acceptor."
    : `A phase-${phase} quorum is any ${size} of the ${length} acceptors.`;
}

export const acceptorsText = (acceptors: readonly NodeId[]): string =>
  acceptors.length === 1 ? `acceptor ${acceptors[0]}` : `acceptors ${acceptors.join(", ")}`;
