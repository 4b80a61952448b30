import type { Duration, NodeId, QuorumSystem, Time } from "../../../protocols/core/index.ts";
import { sessionsOf, defaultRules, type Read } from "../../../protocols/multi-paxos/index.ts";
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
  const answers = calls.flatMap(({ node, askedAt, answered, command }): readonly Answer[] => {
    if (command.kind !== "balance") return [];
    const known = payments.findLast(({ answeredAt }) => answeredAt < askedAt);
    const isStale =
      known !== undefined && typeof answered?.result === "number" && answered.result > known.left;
    return [
      { node, askedAt, answeredAt: answered?.at ?? null, by, amount: answered?.result ?? null, isStale },
    ];
  });
  return { reigns: leaderPeriodsIn(run), payments, answers, verdict: linearizabilityProblem(run) };
}

interface Call {
  readonly node: NodeId;
  readonly askedAt: Time;
  readonly command: LedgerCommand;
  readonly answered: { readonly at: Time; readonly result: LedgerResult } | null;
}

function callsIn({ trace, decisions }: Run<WardLog>): readonly Call[] {
  const lens = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const requestKey = ({ client, sequence }: { readonly client: number; readonly sequence: number }): string =>
    `${client}.${sequence}`;
  const answered = new Map(
    decisions.flatMap(({ at, decision }) => {
      const answer = lens.answered(decision);
      return answer === null ? [] : [[requestKey(answer), { at, result: answer.result }] as const];
    }),
  );
  return trace.events.flatMap((event): readonly Call[] => {
    const request = event.kind === "request" ? lens.asked(event.request) : null;
    if (event.kind !== "request" || request === null) return [];
    const { node, at: askedAt } = event;
    return [
      { node, askedAt, command: request.operation, answered: answered.get(requestKey(request)) ?? null },
    ];
  });
}

/** Assumes that payments do not overlap: each is answered before the next is requested. */
function paymentsIn(calls: readonly Call[]): readonly Payment[] {
  let left = 0;
  return calls.flatMap(({ node, askedAt, command, answered }): readonly Payment[] => {
    if (answered === null || (command.kind !== "open" && command.kind !== "withdraw")) return [];
    if (answered.result === "refused") return [];
    left += command.kind === "open" ? command.amount : -command.amount;
    return [{ node, askedAt, answeredAt: answered.at, left }];
  });
}

/**
 * Infers the periods of leadership from the election timer, which a node cancels when elected and sets again on stepping down.
 */
function leaderPeriodsIn({ trace, endedAt }: Run<WardLog>): readonly LeaderPeriod[] {
  const periods: LeaderPeriod[] = [];
  const electedAt = new Map<NodeId, Time>();
  for (const event of trace.events) {
    if (event.kind === "cancel-timer" && event.timer === "election") electedAt.set(event.node, event.at);
    const isOver = event.kind === "crash" || (event.kind === "set-timer" && event.timer === "election");
    if (isOver && electedAt.delete(event.node)) {
      const last = periods.findLastIndex(({ node }) => node === event.node);
      periods[last] = { ...periods[last]!, until: event.at };
    }
    if (event.kind === "send" && event.message.kind === "heartbeat") {
      const { round, node } = event.message.ballot;
      const ballot = `${round}.${node}`;
      const from = electedAt.get(node);
      if (from !== undefined && !periods.some((period) => period.ballot === ballot)) {
        periods.push({ node, ballot, from, until: endedAt });
      }
    }
  }
  return periods;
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
  const { patience: timeout, clockDrift, clockRates } = terms;
  const rate = (node: NodeId): number => clockRates[node] ?? 1;
  const { leaseFrom, leaseLength } = defaultRules();
  const promises: LeaseSpan[] = [];
  const leases: LeaseSpan[] = [];
  const acknowledgedAt = new Map<NodeId, Map<NodeId, Time>>();
  const renew = (leader: NodeId, node: NodeId, since: Time, at: Time): void => {
    const known = acknowledgedAt.get(leader) ?? new Map<NodeId, Time>();
    acknowledgedAt.set(leader, known.set(node, Math.max(since, known.get(node) ?? 0)));
    const from = quorumAcknowledgedAt(known, terms.quorums);
    if (from === null) return;
    const until = (from + leaseLength(timeout, clockDrift)) / rate(leader);
    if (until > at) extend(leases, { node: leader, leader, from: at, until });
  };
  for (const event of trace.events) {
    if (event.kind === "send" && event.message.kind === "heartbeat") {
      renew(event.node, event.node, event.message.sentAt ?? 0, event.at);
    }
    if (event.kind !== "deliver") continue;
    const { at, node, from, message } = event;
    if (message.kind === "heartbeat") {
      extend(promises, { node, leader: from, from: at, until: at + timeout / rate(node) });
    }
    if (message.kind === "alive" && message.sentAt !== null) {
      renew(node, from, leaseFrom(message.sentAt, at * rate(node)), at);
    }
  }
  return { promises, leases };
}

/** The latest time, by the leader's clock, up to which a whole quorum has acknowledged its heartbeats. The lease starts then. */
function quorumAcknowledgedAt(acknowledgedAt: ReadonlyMap<NodeId, Time>, quorums: QuorumSystem): Time | null {
  const latestFirst = [...acknowledgedAt].toSorted(([, a], [, b]) => b - a);
  for (const [index, [, since]] of latestFirst.entries()) {
    const acknowledgers = latestFirst.slice(0, index + 1).map(([node]) => node);
    if (quorums.isPhase2Quorum(acknowledgers.toSorted((a, b) => a - b))) return since;
  }
  return null;
}

/** Adds a span to `spans`, merging it with the last span of the same node and leader if the two overlap or touch. */
function extend(spans: LeaseSpan[], span: LeaseSpan): void {
  const last = spans.findLastIndex(({ node, leader }) => node === span.node && leader === span.leader);
  const previous = spans[last];
  if (previous === undefined || previous.until < span.from) spans.push(span);
  else spans[last] = { ...previous, until: Math.max(previous.until, span.until) };
}
