import type { Duration, NodeId, QuorumSystem, Time } from "../../../protocols/core/index.ts";
import { sessionsOf, soundRules, type Read } from "../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand, LedgerResult, LedgerState } from "../../../protocols/services/index.ts";
import type { Run } from "../../../engine/sim/index.ts";
import { linearizabilityProblem, type WardLog } from "../multi-paxos/ward-log.ts";

/** The leaders, payments and reads of a run, with their times. */
export interface ReadSummary {
  readonly reigns: readonly LeaderPeriod[];
  readonly payments: readonly Payment[];
  readonly answers: readonly Answer[];
  /** Why the history is not linearizable; null if it is. */
  readonly verdict: string | null;
}

/** A period during which a node believes that it is the leader. */
export interface LeaderPeriod {
  readonly node: NodeId;
  /** Its ballot, formatted as `round.node`. */
  readonly ballot: string;
  readonly from: Time;
  readonly until: Time;
}

/** A command that changed the fund, with the balance after it. */
export interface Payment {
  readonly node: NodeId;
  readonly askedAt: Time;
  readonly answeredAt: Time;
  readonly left: number;
}

/** A query for the balance of the fund. */
export interface Answer {
  /** The node that received the query. */
  readonly node: NodeId;
  readonly askedAt: Time;
  /** Null if it was never answered. */
  readonly answeredAt: Time | null;
  readonly by: Read<LedgerCommand>["by"];
  readonly amount: LedgerResult;
  /** Whether the result misses a payment that was acknowledged before the query. */
  readonly isStale: boolean;
}

export function summariseReads(run: Run<WardLog>, by: Answer["by"]): ReadSummary {
  const calls = callsIn(run);
  const payments = paymentsIn(calls);
  const answers = calls.flatMap(({ node, askedAt, told, command }): readonly Answer[] => {
    if (command.kind !== "balance") return [];
    const known = payments.findLast(({ answeredAt }) => answeredAt < askedAt);
    const isStale = known !== undefined && typeof told?.result === "number" && told.result > known.left;
    return [{ node, askedAt, answeredAt: told?.at ?? null, by, amount: told?.result ?? null, isStale }];
  });
  return { reigns: leaderPeriodsIn(run), payments, answers, verdict: linearizabilityProblem(run) };
}

interface Call {
  readonly node: NodeId;
  readonly askedAt: Time;
  readonly command: LedgerCommand;
  readonly told: { readonly at: Time; readonly result: LedgerResult } | null;
}

function callsIn({ trace, decisions }: Run<WardLog>): readonly Call[] {
  const lens = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const nameOf = ({ client, sequence }: { readonly client: number; readonly sequence: number }): string =>
    `${client}.${sequence}`;
  const told = new Map(
    decisions.flatMap(({ at, decision }) => {
      const answer = lens.answered(decision);
      return answer === null ? [] : [[nameOf(answer), { at, result: answer.result }] as const];
    }),
  );
  return trace.events.flatMap((event): readonly Call[] => {
    const wish = event.kind === "request" ? lens.asked(event.request) : null;
    if (event.kind !== "request" || wish === null) return [];
    const { node, at: askedAt } = event;
    return [{ node, askedAt, command: wish.operation, told: told.get(nameOf(wish)) ?? null }];
  });
}

/** Assumes that payments do not overlap: each is answered before the next is requested. */
function paymentsIn(calls: readonly Call[]): readonly Payment[] {
  let left = 0;
  return calls.flatMap(({ node, askedAt, command, told }): readonly Payment[] => {
    if (told === null || (command.kind !== "open" && command.kind !== "withdraw")) return [];
    if (told.result === "refused") return [];
    left += command.kind === "open" ? command.amount : -command.amount;
    return [{ node, askedAt, answeredAt: told.at, left }];
  });
}

/** A node cancels its election timer when it is elected, and sets it again when it steps down. */
function leaderPeriodsIn({ trace, endedAt }: Run<WardLog>): readonly LeaderPeriod[] {
  const reigns: LeaderPeriod[] = [];
  const open = new Map<NodeId, Time>();
  for (const event of trace.events) {
    if (event.kind === "cancel-timer" && event.timer === "election") open.set(event.node, event.at);
    const isOver = event.kind === "crash" || (event.kind === "set-timer" && event.timer === "election");
    if (isOver && open.delete(event.node)) {
      const last = reigns.findLastIndex(({ node }) => node === event.node);
      reigns[last] = { ...reigns[last]!, until: event.at };
    }
    if (event.kind === "send" && event.message.kind === "heartbeat") {
      const { round, node } = event.message.ballot;
      const ballot = `${round}.${node}`;
      const from = open.get(node);
      if (from !== undefined && !reigns.some((reign) => reign.ballot === ballot)) {
        reigns.push({ node, ballot, from, until: endedAt });
      }
    }
  }
  return reigns;
}

/** The promises and leases of a run, in simulation time rather than by the nodes' clocks. */
export interface LeaseSpans {
  /** The periods in which a node had promised not to vote for another leader. */
  readonly promises: readonly LeaseSpan[];
  /** The periods in which a leader believed that it held a lease. */
  readonly leases: readonly LeaseSpan[];
}

export interface LeaseSpan {
  readonly node: NodeId;
  readonly leader: NodeId;
  readonly from: Time;
  readonly until: Time;
}

export interface LeaseTerms {
  readonly quorums: QuorumSystem;
  readonly patience: Duration;
  readonly clockDrift: number;
  /** The rate of each clock; 1 is correct and the default. */
  readonly clockRates: readonly number[];
}

/** @param run - A run of the protocol with its default lease rules. */
export function leaseSpansIn({ trace }: Run<WardLog>, terms: LeaseTerms): LeaseSpans {
  const { patience, clockDrift, clockRates } = terms;
  const rate = (node: NodeId): number => clockRates[node] ?? 1;
  const { leaseFrom, leaseLength } = soundRules();
  const promises: LeaseSpan[] = [];
  const leases: LeaseSpan[] = [];
  const loyalSince = new Map<NodeId, Map<NodeId, Time>>();
  const renew = (leader: NodeId, node: NodeId, since: Time, at: Time): void => {
    const known = loyalSince.get(leader) ?? new Map<NodeId, Time>();
    loyalSince.set(leader, known.set(node, Math.max(since, known.get(node) ?? 0)));
    const from = sinceQuorum(known, terms.quorums);
    if (from === null) return;
    const until = (from + leaseLength(patience, clockDrift)) / rate(leader);
    if (until > at) extend(leases, { node: leader, leader, from: at, until });
  };
  for (const event of trace.events) {
    if (event.kind === "send" && event.message.kind === "heartbeat") {
      renew(event.node, event.node, event.message.sentAt ?? 0, event.at);
    }
    if (event.kind !== "deliver") continue;
    const { at, node, from, message } = event;
    if (message.kind === "heartbeat") {
      extend(promises, { node, leader: from, from: at, until: at + patience / rate(node) });
    }
    if (message.kind === "alive" && message.sentAt !== null) {
      renew(node, from, leaseFrom(message.sentAt, at * rate(node)), at);
    }
  }
  return { promises, leases };
}

/**
 * The latest time, by the leader's clock, that a whole quorum has acknowledged. The lease is counted from it.
 */
function sinceQuorum(loyalSince: ReadonlyMap<NodeId, Time>, quorums: QuorumSystem): Time | null {
  const latestFirst = [...loyalSince].toSorted(([, one], [, other]) => other - one);
  for (const [nth, [, since]] of latestFirst.entries()) {
    const loyal = latestFirst.slice(0, nth + 1).map(([node]) => node);
    if (quorums.isPhase2Quorum(loyal.toSorted((one, other) => one - other))) return since;
  }
  return null;
}

/** Merges a span with the last one of its node if they overlap or touch. */
function extend(spans: LeaseSpan[], span: LeaseSpan): void {
  const last = spans.findLastIndex(({ node, leader }) => node === span.node && leader === span.leader);
  const before = spans[last];
  if (before === undefined || before.until < span.from) spans.push(span);
  else spans[last] = { ...before, until: Math.max(before.until, span.until) };
}
