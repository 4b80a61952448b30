import { majority, nodes, type NodeId, type Property, type Protocol } from "../../../protocols/core/index.ts";
import {
  logEventIn,
  multiPaxos,
  sessionsOf,
  type Configuration,
  type Execute,
  type MultiPaxos,
} from "../../../protocols/multi-paxos/index.ts";
import {
  accountBook,
  appliedInOrder,
  atMostOnce,
  checkLinearizability,
  logAgreement,
  sessionHistory,
} from "../../../protocols/properties/index.ts";
import {
  wardLedger,
  type LedgerCommand,
  type LedgerResult,
  type LedgerState,
} from "../../../protocols/services/index.ts";
import type { Run, Setup } from "../../../engine/sim/index.ts";
import { firstSeed, sentIn } from "../scenario.ts";
import { simulateCommittee } from "../schedule.ts";
import { bandra, committee } from "../wards.ts";

/** Multi-Paxos replicating the ledger. */
export type WardLog = MultiPaxos<LedgerState, LedgerCommand, LedgerResult>;

/** Replaces some rules of the protocol. */
export type WardRules = NonNullable<Configuration<LedgerState, LedgerCommand, LedgerResult>["rules"]>;

/**
 * Multi-Paxos among the given members with one command per slot, so that figures show each payment in its own
 * cell.
 */
export function wardPaxos(
  members: readonly NodeId[],
  configuration: Partial<Configuration<LedgerState, LedgerCommand, LedgerResult>>,
): Protocol<WardLog> {
  return multiPaxos({
    quorums: majority(members),
    service: wardLedger,
    batch: { size: 1 },
    ...configuration,
  });
}

/** The safety properties of a replicated log, for `simulate`. */
export function wardLogSafety(): readonly Property<WardLog>[] {
  return [logAgreement(logEventIn), appliedInOrder(logEventIn), atMostOnce(logEventIn)];
}

/** A client's request to run a ledger command. */
export function clientRequest(client: number, command: LedgerCommand, sequence = 0): Execute<LedgerCommand> {
  return { kind: "execute", client, sequence, command };
}

export const openFund = (amount: number): LedgerCommand => ({ kind: "open", account: "fund", amount });
export const pay = (amount: number): LedgerCommand => ({ kind: "withdraw", account: "fund", amount });

export interface LogSummary {
  /** The number of slots that each node has applied, or null for a node that is down. */
  readonly applied: readonly (number | null)[];
  /** The fund's balance according to each node. */
  readonly left: readonly (number | null)[];
  /** The answers to clients, in order. */
  readonly answers: readonly { readonly client: number; readonly result: LedgerResult }[];
  /** The ballots in which a leader was elected, in order, formatted as `round.node`. */
  readonly ballotsLed: readonly string[];
}

export function summariseLog({ states, decisions, trace }: Run<WardLog>): LogSummary {
  const { answered } = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const led = sentIn(trace).flatMap(({ message }) =>
    message.kind === "heartbeat" ? `${message.ballot.round}.${message.ballot.node}` : [],
  );
  return {
    applied: states.map((state) => state && state.replica.next),
    left: states.map((state) => state && (state.replica.service["fund"] ?? null)),
    answers: decisions.flatMap(({ decision }) => {
      const answer = answered(decision);
      return answer === null ? [] : [{ client: answer.client, result: answer.result }];
    }),
    ballotsLed: [...new Set(led)],
  };
}

/** The clients that received an answer. */
export const clientsServed = (decisions: Run<WardLog>["decisions"]): ReadonlySet<number> =>
  new Set(decisions.flatMap(({ decision }) => (decision.kind === "answered" ? [decision.client] : [])));

/**
 * Replicates the ledger on the committee's five nodes with one command per slot, stopping at a safety
 * violation. The latency is constant, so every arrival time is known in advance.
 */
export const playCommitteeLog = (rules: WardRules, setup: Partial<Setup<WardLog>>): Run<WardLog> =>
  simulateCommittee(committee.length, {
    protocol: wardPaxos(nodes(committee.length), { rules }),
    properties: wardLogSafety(),
    ...setup,
  });

/**
 * Finds the first seed, from `first` upwards, for which Bandra is the first leader.
 *
 * @param opening - Runs the scenario until its first leader has been elected.
 */
export const seedWhereBandraLeads = (first: number, opening: (seed: number) => Run<WardLog>): number =>
  firstSeed(
    first,
    200,
    "Bandra as the first leader",
    (seed) => opening(seed).states[bandra]?.role.kind === "leading",
  );

/** The history of client operations, each with the times of its request and its answer. */
export function wardHistory({ trace }: Pick<Run<WardLog>, "trace">) {
  const lens = sessionsOf<LedgerState, LedgerCommand, LedgerResult>();
  const clientEvents = trace.events.filter((event) => event.kind === "request" || event.kind === "decide");
  return sessionHistory<WardLog, LedgerCommand, LedgerResult>(lens, clientEvents);
}

/** Why the history of a run is not linearizable; null if it is. */
export function linearizabilityProblem(run: Run<WardLog>): string | null {
  const verdict = checkLinearizability(wardHistory(run), accountBook);
  return verdict.kind === "not linearizable" ? verdict.counterexample.explanation : null;
}

/** The request for reconfiguration number `number`, which makes `nodes` the members. */
export const newMembers = (number: number, nodes: readonly NodeId[]) =>
  ({ kind: "reconfigure", number, membership: { kind: "majority", nodes } }) as const;
