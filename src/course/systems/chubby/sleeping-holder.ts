import { milliseconds, seconds, type Duration } from "../../../protocols/core/index.ts";
import type { Run } from "../../../engine/sim/index.ts";
import type { Scenario, SeededOptions } from "../../scenarios/index.ts";
import { scenario } from "../../scenarios/scenario.ts";
import { pause, resume, submit } from "../../scenarios/schedule.ts";
import { checksSequencers, chubbyCell, replicas, type CellOptions, type LedgerRule } from "./node.ts";
import { lockService, type Chubby, type Message, type Programs } from "./vocabulary.ts";

export interface SleepingHolderOptions extends SeededOptions {
  /** How long Bandra's client is paused while it holds the lock. */
  readonly sleep: Duration;
  /** The ledger's fencing rule. By default it rejects a client that has lost the lock. */
  readonly ledger: LedgerRule;
  /** The service that the replicas run. */
  readonly locks: NonNullable<CellOptions["locks"]>;
  /** How long an unresponsive client's lock stays unavailable after its lease expires. */
  readonly lockDelay: Duration;
}

export interface SleepingHolderSummary {
  /** Each client's payment, in the order in which the ledger accepted them. */
  readonly paid: readonly { readonly office: string; readonly crore: number }[];
  /** The balance that the ledger records; `left` is the true balance after all payments. */
  readonly inLedger: number;
  readonly left: number;
  /** The number of requests that the ledger rejected. */
  readonly refused: number;
}

const names = ["replica 0", "replica 1", "replica 2", "replica 3", "replica 4", "Bandra", "Kurla", "ledger"];
const [bandra, kurla, ledger] = [replicas, replicas + 1, replicas + 2] as const;
const fund = 500;

/** When Bandra's client is paused: after it has read the balance, and before it writes. */
const pausedAt = milliseconds(1_060);

/**
 * Bandra's client acquires the lock, reads the balance and is then paused, as if by a long garbage
 * collection. Its lease expires, and Kurla's client acquires the lock and pays. Bandra then resumes, unaware
 * that it has lost the lock.
 */
export const sleepingHolder: Scenario<SleepingHolderOptions, Chubby, SleepingHolderSummary> = scenario({
  name: "sleeping-holder",
  title: "A lock holder pauses for longer than its lease",
  defaults: { seed: 1, sleep: seconds(1), ledger: checksSequencers, locks: lockService, lockDelay: 0 },
  story: ({ sleep, ledger: rule, locks, lockDelay }) => ({
    protocol: chubbyCell({
      offices: 2,
      fund,
      lease: milliseconds(200),
      lockDelay,
      work: milliseconds(100),
      ledger: rule,
      locks,
    }),
    nodes: names,
    schedule: [
      submit(bandra, { kind: "pay", amount: 100 }, seconds(1)),
      pause(bandra, pausedAt),
      submit(kurla, { kind: "pay", amount: 300 }, milliseconds(1_100)),
      resume(bandra, pausedAt + sleep),
    ],
    untilTime: pausedAt + sleep + seconds(1),
    summary: summarise,
  }),
});

/** An update was lost if `inLedger` differs from `left`. */
function summarise({ states, decisions, trace }: Run<Chubby>): SleepingHolderSummary {
  const state = states[ledger];
  const paid = decisions.map(({ node, decision }) => ({ office: names[node]!, crore: decision.amount }));
  return {
    paid,
    inLedger: state?.kind === "ledger" ? state.balance : 0,
    left: fund - paid.reduce((sum, { crore }) => sum + crore, 0),
    refused: trace.events.filter((event) => event.kind === "send" && event.message.kind === "refused").length,
  };
}

/** The labels of space-time diagrams: `spaceTime(trace, { words: chubbyLabels, roles: chubbyRoles })`. */
const chubbyLabels = {
  message(message: unknown): string {
    const typed = message as Message;
    switch (typed.kind) {
      case "call":
        return typed.command.kind;
      case "reply":
        return typed.result === null ? "no" : `lock, token ${typed.result.generation}`;
      case "write":
        return `write ${typed.balance}`;
      case "balance":
        return `${typed.balance}`;
      default:
        return typed.kind;
    }
  },
  request: (request: unknown): string => `pay ${(request as Programs["request"]).amount}`,
  decision: (decision: unknown): string => `paid ${(decision as Programs["decision"]).amount}`,
};

const question = { phase: "phase1", part: "question" } as const;
const answer = { phase: "phase1", part: "answer" } as const;

/** One colour for the lock service and one for the ledger. */
const chubbyRoles = {
  call: question,
  reply: answer,
  read: { phase: "phase2", part: "question" },
  write: { phase: "phase2", part: "question" },
  balance: { phase: "phase2", part: "answer" },
  written: { phase: "phase2", part: "answer" },
  refused: { phase: "refusal", part: "answer" },
} as const;

/** Two `spaceTime` views of the run: how Bandra acquires the lock, and what happens to the fund. */
export const sleepingHolderViews = {
  lock: {
    title: "A lock is a slot in the log of Multi-Paxos",
    nodes: [0, 1, 2, 3, 4, bandra],
    from: milliseconds(999),
    to: milliseconds(1_016),
    words: chubbyLabels,
    filter: ({ kind }: { readonly kind: string }) => !["keep-alive", "heartbeat", "alive"].includes(kind),
  },
  fund: {
    title: "Bandra sleeps, and overwrites what Kurla has paid",
    nodes: [bandra, kurla, ledger],
    from: milliseconds(995),
    to: milliseconds(2_100),
    scale: "compressed",
    words: chubbyLabels,
    roles: chubbyRoles,
    filter: ({ kind }: { readonly kind: string }) => ["read", "balance", "write"].includes(kind),
  },
} as const;
