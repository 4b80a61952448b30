import {
  executeOnce,
  initialCopy,
  majority,
  type Ballot,
  type ClientCommand,
  type Executed,
  type NodeId,
  type NodeSet,
  type QuorumSystem,
  type Service,
  type ServiceCopy,
} from "../core/index.ts";

/** A place in the log, from 0. (Lamport's "instance".) */
export type Slot = number;

/** What the log holds in a slot. */
export type Value<C = unknown> =
  /** Fills a gap that an earlier leader has left (*Paxos Made Simple*, section 3). */
  | { readonly kind: "no-op" }
  | { readonly kind: "commands"; readonly commands: readonly ClientCommand<C>[] }
  | Reconfigure;

/**
 * "Let these be the members, as configuration `number`." An administrator sends it to any node, the node to the leader,
 * and the leader puts it into the log.
 *
 * It takes effect only if the last configuration is number - 1, so a duplicate does no harm.
 */
export interface Reconfigure {
  readonly kind: "reconfigure";
  readonly number: number;
  readonly membership: Membership;
}

/** A value proposed at a ballot. */
export interface Proposal<C = unknown> {
  readonly ballot: Ballot;
  readonly value: Value<C>;
}

export interface SlotProposal<C = unknown> extends Proposal<C> {
  readonly slot: Slot;
}

export const noOp: Value<never> = { kind: "no-op" };

export function commandsIn<C>(value: Value<C>): readonly ClientCommand<C>[] {
  return value.kind === "commands" ? value.commands : [];
}

/** A copy of the service after the first slots of the log. Kept for later, it is a snapshot. */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The slot to be applied next: all before it are. */
  readonly next: Slot;
  /** The members from `next` on: the tenure in force, and those to come. */
  readonly tenures: readonly Tenure[];
}

/** The members that decide the slots from `from` on, until the next tenure begins. */
export interface Tenure {
  /** 0 for the initial members, then 1, 2, … */
  readonly number: number;
  readonly from: Slot;
  readonly membership: Membership;
}

const firstTenure: Tenure = { number: 0, from: 0, membership: { kind: "initial" } };

export function blank<S, C, R>(service: Service<S, C, R>): Replica<S, R> {
  return { next: 0, ...initialCopy(service), tenures: [firstTenure] };
}

export interface Execution<S = unknown, C = unknown, R = unknown> {
  readonly replica: Replica<S, R>;
  readonly executed: readonly Executed<C, R>[];
}

/**
 * Applies the value chosen for the next slot to the state machine. A command that a client has retried may be chosen
 * in two slots, and is executed only in the first.
 */
export function execute<S, C, R>(
  replica: Replica<S, R>,
  value: Value<C>,
  machine: Service<S, C, R>,
): Execution<S, C, R> {
  const { executed, ...after } = executeOnce(replica, commandsIn(value), machine);
  return { replica: { ...replica, ...after, next: replica.next + 1 }, executed };
}

/** The members, as plain data for the log, snapshots and messages. */
export type Membership =
  /** The quorums of the configuration. */
  | { readonly kind: "initial" }
  | { readonly kind: "majority"; readonly nodes: readonly NodeId[] }
  /** Needs a majority of the old members and one of the new members (Ongaro's thesis, section 4.3). */
  | { readonly kind: "joint"; readonly old: readonly NodeId[]; readonly new: readonly NodeId[] };

/** The quorums of a membership. */
export type QuorumsOf = (membership: Membership) => QuorumSystem;

/**
 * Makes each quorum system once.
 *
 * @throws QuorumError for a membership without nodes, or with a node listed twice.
 */
export function quorumsFrom(initial: QuorumSystem): QuorumsOf {
  const known = new WeakMap<Membership, QuorumSystem>();
  return (membership) => {
    if (membership.kind === "initial") return initial;
    const found = known.get(membership) ?? quorums(membership);
    known.set(membership, found);
    return found;
  };
}

function quorums(membership: Exclude<Membership, { readonly kind: "initial" }>): QuorumSystem {
  switch (membership.kind) {
    case "majority":
      return majority(membership.nodes);
    case "joint":
      return both(majority(membership.old), majority(membership.new));
  }
}

/** A quorum of one and a quorum of the other, in both phases. */
function both(old: QuorumSystem, next: QuorumSystem): QuorumSystem {
  return {
    name: `${old.name}, and ${next.name}`,
    acceptors: union(old.acceptors, next.acceptors),
    isPhase1Quorum: (nodes) =>
      old.isPhase1Quorum(among(nodes, old)) && next.isPhase1Quorum(among(nodes, next)),
    isPhase2Quorum: (nodes) =>
      old.isPhase2Quorum(among(nodes, old)) && next.isPhase2Quorum(among(nodes, next)),
  };
}

function among(nodes: NodeSet, { acceptors }: QuorumSystem): NodeSet {
  return nodes.filter((node) => acceptors.includes(node));
}

export function union(one: readonly NodeId[], other: readonly NodeId[]): readonly NodeId[] {
  return [...new Set([...one, ...other])];
}

/** For people: `{0, 1, 2}`, `{0, 1} with {2, 3}`, or with the names of the nodes. */
export function formatMembership(membership: Membership, nameOf?: (node: NodeId) => string): string;
export function formatMembership(membership: Membership): string;
export function formatMembership(membership: Membership, nameOf?: (node: NodeId) => string): string {
  // `memberships.map(formatMembership)` passes an index.
  const name = (node: NodeId): string => (typeof nameOf === "function" ? nameOf(node) : `${node}`);
  const set = (nodes: readonly NodeId[]): string => `{${nodes.map(name).join(", ")}}`;
  switch (membership.kind) {
    case "initial":
      return "the initial members";
    case "majority":
      return set(membership.nodes);
    case "joint":
      return `${set(membership.old)} with ${set(membership.new)}`;
  }
}

/**
 * In one step. Correct if a configuration takes effect a window later: each slot then has one configuration, which
 * every leader knows before it proposes there. (Lamport, Malkhi and Zhou, *Reconfiguring a State Machine*, 2010, the
 * algorithm Rα.)
 *
 * Wrong if a configuration takes effect as soon as it is in a log, as in Raft: a majority of {0, 1, 2} need not meet
 * one of {2, 3, 4}, and for a while different nodes use different ones.
 */
export function directly(to: readonly NodeId[]): readonly Membership[] {
  return [{ kind: "majority", nodes: to }];
}

/**
 * By way of a joint configuration, whose quorums meet those of the old and those of the new members. Needed for
 * arbitrary changes if configurations take effect at once (Ongaro's thesis, section 4.3). With a window it is correct
 * too, and takes a second one.
 */
export function jointly(from: readonly NodeId[], to: readonly NodeId[]): readonly Membership[] {
  return [{ kind: "joint", old: from, new: to }, ...directly(to)];
}

/**
 * One node at a time, adding before removing. Two majorities of such neighbours always meet, so it is correct even if
 * configurations take effect at once, provided that each waits until the one before is chosen, and a leader until an
 * entry of its own term is. (Ongaro's thesis, section 4.1, and his note of 2015 to the raft-dev list on the bug in
 * single-server changes.)
 */
export function oneByOne(from: readonly NodeId[], to: readonly NodeId[]): readonly Membership[] {
  const newcomers = to.filter((node) => !from.includes(node));
  const leavers = from.filter((node) => !to.includes(node));
  const members = (come: number, gone: number): Membership => ({
    kind: "majority",
    nodes: [...from.filter((node) => !leavers.slice(0, gone).includes(node)), ...newcomers.slice(0, come)],
  });
  const pairs = Array.from({ length: Math.max(newcomers.length, leavers.length) }, (_, nth) => nth);
  return pairs.flatMap((nth) => [
    ...(nth < newcomers.length ? [members(nth + 1, Math.min(nth, leavers.length))] : []),
    ...(nth < leavers.length ? [members(Math.min(nth + 1, newcomers.length), nth + 1)] : []),
  ]);
}
