import {
  broadcast,
  fromIndex,
  withNode,
  type Ballot,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type SparseArray,
} from "../core/index.ts";
import {
  union,
  type Reconfigure,
  type Replica,
  type Slot,
  type SlotProposal,
  type Tenure,
  type Value,
} from "./values.ts";
import {
  electionTimer,
  type Action,
  type Leading,
  type NodeSettings,
  type NodeState,
  type Settings,
  type StepResult,
} from "./vocabulary.ts";

/** The quorums of the next slot to be applied. */
export function quorumsInForce({ replica }: NodeState, common: Settings): QuorumSystem {
  return quorumsAt(replica, replica.next, common);
}

/** The quorums of the configuration (tenure) that governs this slot. */
export function quorumsAt({ tenures }: Replica, slot: Slot, { rules, quorumsOf }: Settings): QuorumSystem {
  return quorumsOf(rules.governs(tenures, slot).membership);
}

/** Those of the given nodes whose votes count. */
export function voters(nodes: NodeSet, quorums: QuorumSystem, { rules }: NodeSettings): NodeSet {
  return nodes.filter((node) => rules.hasVote(node, quorums));
}

export function isMember(state: NodeState, node: NodeId, settings: NodeSettings): boolean {
  return settings.rules.hasVote(node, quorumsInForce(state, settings));
}

/** The other members of the configuration that governs this slot, and of all later ones. */
export function otherMembers(
  { replica: { next, tenures } }: NodeState,
  { quorumsOf, rules, self }: NodeSettings,
  slot: Slot = next,
): readonly NodeId[] {
  const { number: first } = rules.governs(tenures, slot);
  const members = tenures
    .filter(({ number }) => number >= first)
    .map(({ membership }) => quorumsOf(membership).acceptors)
    .reduce((some, more) => union(some, more));
  return members.filter((node) => node !== self);
}

/** The latest configuration in the log, which may not have taken effect yet. */
export function latestTenure({ tenures }: Replica): Tenure {
  return tenures[tenures.length - 1]!;
}

/**
 * The receivers of a proposal when the leader is thrifty, that is, contacts no more nodes than it must. It picks just enough
 * recently responsive nodes to form a phase-2 quorum, or all nodes if too few have responded.
 */
function thriftyQuorum(
  quorums: QuorumSystem,
  responsive: NodeSet,
  { self }: NodeSettings,
): readonly NodeId[] {
  let quorum: NodeSet = [self];
  for (const node of quorums.acceptors) {
    if (quorums.isPhase2Quorum(quorum)) break;
    if (responsive.includes(node)) quorum = withNode(quorum, node);
  }
  return (quorums.isPhase2Quorum(quorum) ? quorum : quorums.acceptors).filter((node) => node !== self);
}

/** The reconfigurations requested at this node whose numbers are not in the log yet. */
export function pending({ wanted, replica }: NodeState): SparseArray<Reconfigure> {
  return fromIndex(wanted, latestTenure(replica).number + 1);
}

/**
 * Updates the replica's configurations after it has executed a value, which may add one or end one.
 *
 * A reconfiguration counts only if it directly follows the latest configuration; otherwise it is a duplicate or has lost
 * a race. (*Viewstamped Replication Revisited*, 2012, section 7, uses the epoch number in the same way.)
 */
export function withTenures(replica: Replica, value: Value, { rules, window }: NodeSettings): Replica {
  let { tenures } = replica;
  if (value.kind === "reconfigure" && isNext(value, replica)) {
    const { number, membership } = value;
    const from = rules.inForceFrom(replica.next - 1, window);
    tenures = [...tenures, { number, from, membership }];
  }
  const current = tenures.findLastIndex(({ from }) => from <= replica.next);
  if (current > 0) tenures = tenures.slice(current);
  return tenures === replica.tenures ? replica : { ...replica, tenures };
}

function isNext({ number }: Reconfigure, replica: Replica): boolean {
  return number === latestTenure(replica).number + 1;
}

/** The decision that reports a newly added configuration, if there is one. */
export function announce(before: Replica, after: Replica): readonly Action[] {
  const tenure = latestTenure(after);
  if (tenure.number === latestTenure(before).number) return [];
  return [{ kind: "decide", decision: { kind: "reconfigured", ...tenure } }];
}

/**
 * Returns the number of the last configuration in whose slots a leader with these promises may propose. For that configuration
 * and every earlier one still in use, the leader needs promises from a phase-1 quorum. It must also be a member of each, because
 * it accepts its own proposals first.
 */
export function preparedFor(
  { replica: { tenures } }: NodeState,
  promises: NodeSet,
  settings: NodeSettings,
): number {
  const { quorumsOf, rules } = settings;
  const unprepared = tenures.findIndex(({ membership }) => {
    const quorums = quorumsOf(membership);
    const isFit =
      rules.hasVote(settings.self, quorums) && rules.isPrepared(voters(promises, quorums, settings), quorums);
    return !isFit;
  });
  return unprepared === -1 ? tenures[tenures.length - 1]!.number : tenures[0]!.number + unprepared - 1;
}

/** Prepare requests for the members that have not promised yet. */
export function prepareRequests(
  state: NodeState,
  { ballot, promises }: { readonly ballot: Ballot; readonly promises: NodeSet },
  settings: NodeSettings,
): readonly Action[] {
  const silent = otherMembers(state, settings).filter((node) => !promises.includes(node));
  return broadcast(silent, { kind: "prepare" as const, ballot, from: settings.rules.asksFrom(state) });
}

/** Stops leading or campaigning, and waits for another node to be elected. */
export function stepDown(state: NodeState, settings: NodeSettings): StepResult {
  return {
    state: { ...state, role: { kind: "following", leader: null, isPatient: false } },
    effects: [electionTimer("an election's end", settings)],
  };
}

/** The accept requests for these proposals. */
export function acceptRequests(
  proposals: readonly SlotProposal[],
  state: NodeState,
  { responsive }: Leading,
  settings: NodeSettings,
): readonly Action[] {
  const { replica } = state;
  const audience = (slot: Slot): readonly NodeId[] =>
    settings.isThrifty
      ? thriftyQuorum(quorumsAt(replica, slot, settings), responsive, settings)
      : otherMembers(state, settings, slot);
  return proposals.flatMap((proposal): readonly Action[] =>
    broadcast(audience(proposal.slot), {
      kind: "accept" as const,
      ...proposal,
      chosenBelow: replica.next,
    }),
  );
}
