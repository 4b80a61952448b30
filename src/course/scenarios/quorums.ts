import {
  flexible,
  majority,
  milliseconds,
  nodes,
  subsetsOfSize,
  type NodeId,
  type NodeSet,
  type Protocol,
  type QuorumSystem,
} from "../../protocols/core/index.ts";
import { singleDecree, singleDecreeSafety, type SingleDecree } from "../../protocols/single-decree/index.ts";
import type { Run } from "../../engine/sim/index.ts";
import { propose } from "./paxos/committee.ts";
import { simulateCommittee, crash, reconnect, separate } from "./schedule.ts";
import { andheri, bandra, committee, kurla } from "./wards.ts";

/** All minimal majorities of `members`. Five members, for example, have ten majorities of three. */
export function majoritiesOf<T>(members: readonly T[]): readonly (readonly T[])[] {
  return [...subsetsOfSize(members, Math.floor(members.length / 2) + 1)];
}

/** Lists the disjoint pairs that consist of a minimal majority of `before` and a minimal majority of `after`. */
export function majoritiesApart(before: readonly NodeId[], after: readonly NodeId[]) {
  const names = (wards: readonly NodeId[]): string => wards.map((ward) => committee[ward]).join(", ");
  return majoritiesOf(before).flatMap((oldMajority) =>
    majoritiesOf(after)
      .filter((others) => !others.some((ward) => oldMajority.includes(ward)))
      .map((others) => ({
        "a majority of the old list": names(oldMajority),
        "one of the new list": names(others),
      })),
  );
}

const wards = nodes(committee.length);

/** Paxos on five nodes with a phase 2 quorum of two and a phase 1 quorum of `promises`. */
export const smallQuorums = (promises: number): Protocol<SingleDecree<string>> =>
  singleDecree({
    // Override the predicate, because `flexible` rejects unsafe sizes.
    quorums: {
      ...flexible(wards, { phase1: 4, phase2: 2 }),
      isPhase1Quorum: (members) => members.length >= promises,
    },
  });

/**
 * Bandra and Kurla choose "drains" without the others hearing of it. Bandra then crashes, and Andheri
 * proposes "pumps". Kurla's promise is the last to arrive.
 */
export function takeover(): Run<SingleDecree<string>> {
  return simulateCommittee<SingleDecree<string>>(committee.length, {
    protocol: smallQuorums(4),
    schedule: [
      propose(bandra, "drains"),
      separate("two and three", [wards.slice(0, 2), wards.slice(2)], milliseconds(25)),
      crash(bandra, milliseconds(35)),
      reconnect("two and three", milliseconds(40)),
      propose(andheri, "pumps", milliseconds(50)),
    ],
    messageFaults: [
      {
        from: andheri,
        to: kurla,
        message: { kind: "prepare", ballot: { round: 1, node: andheri } },
        delay: milliseconds(15),
      },
    ],
    properties: singleDecreeSafety<string>(flexible(wards, { phase1: 4, phase2: 2 })),
    untilTime: milliseconds(400),
  });
}

/**
 * A quorum system in which any `size` acceptors form a quorum, whether or not quorums intersect. The two
 * phases may have different sizes.
 */
export function anyGroupOf(
  size: number | { readonly phase1: number; readonly phase2: number },
  acceptors: readonly NodeId[],
): QuorumSystem {
  const { phase1, phase2 } = typeof size === "number" ? { phase1: size, phase2: size } : size;
  const sizeLabel = phase1 === phase2 ? `${phase1}` : `${phase1} and any ${phase2}`;
  return {
    ...majority(acceptors),
    name: `any ${sizeLabel} of ${acceptors.length}`,
    sizes: { phase1, phase2 },
    isPhase1Quorum: (members: NodeSet): boolean => members.length >= phase1,
    isPhase2Quorum: (members: NodeSet): boolean => members.length >= phase2,
  };
}
