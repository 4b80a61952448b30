import { majoritySize, type NodeId, type NodeSet, type QuorumSystem } from "../../../protocols/core/index.ts";
import type { Membership, MembershipRules, Slot, Tenure } from "../../../protocols/multi-paxos/index.ts";
import { portOfFunctions, quorumSystem, type QuorumSpec } from "../../core/port.ts";

export type QuorumsOf = (membership: Membership) => QuorumSystem;

export interface ReconfigurationModule {
  readonly inForceFrom: (chosenIn: Slot, window: number) => Slot;
  readonly configurationAt: (configurations: readonly Tenure[], slot: Slot) => Tenure;
  readonly hasVote: (node: NodeId, quorums: QuorumSystem) => boolean;
  readonly prepareRecipients: (
    configurations: readonly Tenure[],
    from: Slot,
    quorumsOf: QuorumsOf,
  ) => readonly NodeId[];
  readonly mayPropose: (
    configurations: readonly Tenure[],
    slot: Slot,
    promises: NodeSet,
    quorumsOf: QuorumsOf,
  ) => boolean;
}

/**
 * A question cannot contain a function, so it carries the `initial` quorums instead of `quorumsOf`. That is enough to rebuild
 * `quorumsOf`, because every other membership lists its own nodes.
 */
export interface ReconfigurationCalls extends Pick<ReconfigurationModule, "inForceFrom" | "configurationAt"> {
  hasVote(node: NodeId, quorums: QuorumSpec): boolean;
  prepareRecipients(configurations: readonly Tenure[], from: Slot, initial: QuorumSpec): readonly NodeId[];
  mayPropose(configurations: readonly Tenure[], slot: Slot, promises: NodeSet, initial: QuorumSpec): boolean;
}

export const port = portOfFunctions<ReconfigurationModule, ReconfigurationCalls>(
  "reconfiguration.ts",
  ["inForceFrom", "configurationAt", "hasVote", "prepareRecipients", "mayPropose"],
  {
    rules: (module) => ({ reconfigurationRules: () => rulesOf(module) }),
    calls: {
      hasVote: ({ hasVote }, node, quorums) => hasVote(node, quorumSystem(quorums)),
      prepareRecipients: ({ prepareRecipients }, configurations, from, initial) =>
        prepareRecipients(configurations, from, quorumsOf(initial)),
      mayPropose: ({ mayPropose }, configurations, slot, promises, initial) =>
        mayPropose(configurations, slot, promises, quorumsOf(initial)),
    },
  },
);

function rulesOf({
  inForceFrom,
  configurationAt,
  hasVote,
  mayPropose,
}: ReconfigurationModule): MembershipRules {
  const only: Tenure = { number: 0, from: 0, membership: { kind: "initial" } };
  return {
    inForceFrom,
    governs: configurationAt,
    hasVote,
    isPrepared: (promises, quorums) => mayPropose([only], 0, promises, () => quorums),
  };
}

const quorumsOf =
  (initial: QuorumSpec): QuorumsOf =>
  (membership) =>
    quorumSystem(specOf(membership, initial));

export function specOf(membership: Membership, initial: QuorumSpec): QuorumSpec {
  if (membership.kind === "initial") return initial;
  if (membership.kind === "majority") return { kind: "majority", acceptors: membership.nodes };
  const acceptors = [...new Set([...membership.old, ...membership.new])];
  const quorums = minimalSubsets(acceptors, (some) =>
    [membership.old, membership.new].every(
      (group) => group.filter((node) => some.includes(node)).length >= majoritySize(group.length),
    ),
  );
  return { kind: "listed", acceptors, phase1: quorums, phase2: quorums };
}

/** The subsets of `nodes` that satisfy `isEnough` while none of their proper subsets does. */
export function minimalSubsets(
  nodes: readonly NodeId[],
  isEnough: (some: NodeSet) => boolean,
): readonly NodeSet[] {
  const subsets: NodeSet[] = [[]];
  for (const node of nodes.toSorted((a, b) => a - b)) subsets.push(...subsets.map((some) => [...some, node]));
  const minimal: NodeSet[] = [];
  // Each subset comes after all of its own subsets.
  for (const some of subsets)
    if (!minimal.some((less) => less.every((node) => some.includes(node))) && isEnough(some))
      minimal.push(some);
  return minimal;
}
