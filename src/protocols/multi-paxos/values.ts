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
  type StateMachine,
  type ServiceCopy,
} from "../core/index.ts";

/** A position in the log, counted from 0. Lamport calls it an instance. */
export type Slot = number;

/** The value of a slot. */
export type Value<C = unknown> =
  /** Fills a gap that an earlier leader has left (*Paxos Made Simple*, section 3). */
  | { readonly kind: "no-op" }
  | { readonly kind: "commands"; readonly commands: readonly ClientCommand<C>[] }
  | Reconfigure;

/**
 * A request to make these nodes the members of configuration `number`. An administrator sends it to any node, which
 * forwards it to the leader to be logged.
 *
 * It takes effect only if the latest configuration is `number - 1`, which makes it idempotent.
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

/** A proposal together with its slot, as a promise reports it. */
export interface SlotProposal<C = unknown> extends Proposal<C> {
  readonly slot: Slot;
}

export const noOp: Value<never> = { kind: "no-op" };

export function commandsIn<C>(value: Value<C>): readonly ClientCommand<C>[] {
  return value.kind === "commands" ? value.commands : [];
}

/** The state machine after a prefix of the log has been applied. A snapshot is a saved replica. */
export interface Replica<S = unknown, R = unknown> extends ServiceCopy<S, R> {
  /** The next slot to apply. */
  readonly next: Slot;
  /** The configuration that governs slot `next`, followed by those that have yet to take effect. */
  readonly tenures: readonly Tenure[];
}

/** A configuration: the members that govern the slots from `from` onwards, until the next one takes effect. */
export interface Tenure {
  /** 0 for the initial members, then 1, 2, … */
  readonly number: number;
  readonly from: Slot;
  readonly membership: Membership;
}

const firstTenure: Tenure = { number: 0, from: 0, membership: { kind: "initial" } };

/** The replica before any slot has been applied. */
export function blank<S, C, R>(service: StateMachine<S, C, R>): Replica<S, R> {
  return { next: 0, ...initialCopy(service), tenures: [firstTenure] };
}

/** The replica after it has applied a slot, and the commands that this executed. */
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
  machine: StateMachine<S, C, R>,
): Execution<S, C, R> {
  const { executed, ...after } = executeOnce(replica, commandsIn(value), machine);
  return { replica: { ...replica, ...after, next: replica.next + 1 }, executed };
}

/** A set of members and its kind of quorum, as plain data that can be logged and sent. */
export type Membership =
  /** The quorum system that was passed to `multiPaxos`. */
  | { readonly kind: "initial" }
  | { readonly kind: "majority"; readonly nodes: readonly NodeId[] }
  /** Joint consensus, which needs a majority of the old and of the new members (Ongaro's thesis, section 4.3). */
  | { readonly kind: "joint"; readonly old: readonly NodeId[]; readonly new: readonly NodeId[] };

/** Returns the quorum system of a membership. */
export type QuorumsOf = (membership: Membership) => QuorumSystem;

/**
 * Creates a {@link QuorumsOf} that caches its results.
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

/** The joint quorum system, which requires a quorum of each of the two systems in both phases. */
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

/** Formats a membership as `{0, 1, 2}` or `{0, 1} with {2, 3}`, using node names if they are given. */
export function formatMembership(membership: Membership, nameOf?: (node: NodeId) => string): string;
export function formatMembership(membership: Membership): string;
export function formatMembership(membership: Membership, nameOf?: (node: NodeId) => string): string {
  // `memberships.map(formatMembership)` passes an index as the second argument, which must be ignored.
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
 * Changes the membership in a single step. This is correct if a configuration takes effect one window later, because each
 * slot then has one configuration, which every leader knows before it proposes there. (Lamport, Malkhi and Zhou,
 * *Reconfiguring a State Machine*, 2010, algorithm Rα.)
 *
 * It is unsafe if a configuration takes effect as soon as it is logged, as in Raft: a majority of {0, 1, 2} need not
 * intersect one of {2, 3, 4}, and for a while different nodes use different configurations.
 */
export function directly(to: readonly NodeId[]): readonly Membership[] {
  return [{ kind: "majority", nodes: to }];
}

/**
 * Changes the membership through a joint configuration, whose quorums intersect both the old and the new ones. Arbitrary
 * changes need this if configurations take effect immediately (Ongaro's thesis, section 4.3). It is also correct with a
 * window, but then takes two windows.
 */
export function jointly(from: readonly NodeId[], to: readonly NodeId[]): readonly Membership[] {
  return [{ kind: "joint", old: from, new: to }, ...directly(to)];
}

/**
 * Changes the membership one node at a time, adding before removing. Majorities of consecutive configurations always
 * intersect, so this is correct even if configurations take effect immediately, provided that each change waits until the
 * previous one is chosen and the leader has committed an entry of its own term. (Ongaro's thesis, section 4.1, and his
 * 2015 post to the raft-dev list about the bug in single-server changes.)
 */
export function oneByOne(from: readonly NodeId[], to: readonly NodeId[]): readonly Membership[] {
  const newcomers = to.filter((node) => !from.includes(node));
  const leavers = from.filter((node) => !to.includes(node));
  const members = (come: number, gone: number): Membership => ({
    kind: "majority",
    nodes: [...from.filter((node) => !leavers.slice(0, gone).includes(node)), ...newcomers.slice(0, come)],
  });
  const pairs = Array.from({ length: Math.max(newcomers.length, leavers.length) }, (_, index) => index);
  return pairs.flatMap((index) => [
    ...(index < newcomers.length ? [members(index + 1, Math.min(index, leavers.length))] : []),
    ...(index < leavers.length ? [members(Math.min(index + 1, newcomers.length), index + 1)] : []),
  ]);
}
