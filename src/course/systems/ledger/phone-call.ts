import {
  milliseconds,
  seconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../../protocols/core/index.ts";
import { simulate, type Run, type Scheduled, type Setup } from "../../../engine/sim/index.ts";
import { constantNetwork, submit } from "../../scenarios/schedule.ts";
import { externalConsistency, memberNames, threeBranches } from "./audit.ts";
import type { Transfer } from "./branch.ts";
import { ledger } from "./node.ts";
import type { Ledger } from "./vocabulary.ts";

export interface PhoneCallOptions {
  readonly commitWait?: boolean;
  /** How far each branch's clocks are ahead of true time when the first transfer begins. Default: 0. */
  readonly ahead?: readonly Duration[];
  /** The bound on clock error that the bank assumes. */
  readonly uncertainty?: Duration;
}

export interface Timed {
  readonly transfer: number;
  readonly asked: Time;
  readonly answered: Time;
  readonly timestamp: Time;
}

const phoneAt = seconds(2);

const first: Transfer = {
  transfer: 1,
  from: { branch: 0, account: "drains" },
  to: { branch: 1, account: "drains" },
  amount: 300,
};

const second: Transfer = {
  transfer: 2,
  from: { branch: 2, account: "drains" },
  to: { branch: 2, account: "roads" },
  amount: 300,
};

/**
 * Bandra pays Kurla. On getting the answer, the client phones somebody in Andheri, who then starts another
 * transfer. The two transfers are causally related, but no message inside the bank shows it.
 */
export function phoneCall({
  commitWait = true,
  ahead = [],
  uncertainty = milliseconds(10),
}: PhoneCallOptions = {}): { readonly run: Run<Ledger>; readonly transfers: readonly Timed[] } {
  const run = simulate<Ledger>({
    protocol: ledger({ branches: threeBranches, commitWait, uncertainty }),
    nodes: memberNames,
    seed: 1,
    network: constantNetwork(milliseconds(1)),
    clockRates: threeBranches.flatMap(({ members }, branch) =>
      members.map(() => 1 + (ahead[branch] ?? 0) / phoneAt),
    ),
    schedule: [submit(0, first, phoneAt)],
    clients: ({ at, decision }) =>
      decision.transfer === first.transfer ? [submit(6, second, at + milliseconds(1))] : [],
    properties: [externalConsistency],
    untilTime: phoneAt + seconds(1),
  });
  const requests = run.trace.events.filter((event) => event.kind === "request");
  const asked = new Map(requests.map(({ request, at }) => [request.transfer, at]));
  const transfers = run.decisions.flatMap(({ at, decision }) => {
    if (decision.kind !== "settled") return [];
    const { transfer, timestamp } = decision;
    return { transfer, asked: asked.get(transfer)!, answered: at, timestamp };
  });
  return { run, transfers };
}

const start = milliseconds(800);

/**
 * Bandra pays Kurla 300. Both branches have voted yes and Bandra's log says "commit", but Bandra's leader
 * crashes before telling Kurla.
 */
export function coordinatorCrash(): Run<Ledger> {
  const faultFree = simulate(setupWith([], []));
  const leader = faultFree.states.findIndex((state) => state?.group.role.kind === "leading");
  const other = threeBranches[0]!.members.find((node) => node !== leader)!;
  return simulate(setupWith([leader], [submit(other, first, start)]));
}

function setupWith(crashing: readonly NodeId[], schedule: readonly Scheduled<Ledger>[]): Setup<Ledger> {
  return {
    protocol: ledger({ branches: threeBranches }),
    nodes: memberNames,
    seed: 3,
    schedule,
    crashBefore: crashing.map((node) => ({
      node,
      effect: (effect) =>
        effect.kind === "send" && effect.message.kind === "ask" && effect.message.task.kind === "finish",
    })),
    untilTime: seconds(2),
  };
}

/** Labels for space-time diagrams of the messages between branches and with clients. */
const ledgerWords = {
  message(message: unknown): string {
    const typed = message as Ledger["message"];
    if (typed.kind === "paxos") return typed.message.kind;
    if (typed.kind === "ask") return typed.task.kind === "prepare" ? "prepare?" : typed.task.result.outcome;
    return typed.command.kind === "vote" ? typed.command.vote : "done";
  },
  request: (request: unknown): string => `transfer ${(request as Ledger["request"]).amount}`,
  decision(decision: unknown): string {
    const typed = decision as Ledger["decision"];
    return typed.kind === "settled" ? typed.outcome : typed.problem;
  },
};

/** The `spaceTime` options for {@link coordinatorCrash}, which hide the messages within a branch. */
export const coordinatorCrashView = {
  title: "The coordinator's leader crashes",
  nodes: [0, 1, 2, 3, 4, 5],
  from: milliseconds(795),
  to: milliseconds(1_065),
  scale: "compressed",
  words: ledgerWords,
  filter: ({ message }: { readonly message: unknown }) => (message as Ledger["message"]).kind !== "paxos",
} as const;

/** Each client's wait and its transfer's timestamp, as bars and marks for `spanChart`. */
export function timestampBars(transfers: readonly Timed[]) {
  const rowOf = (transfer: number): string => (transfer === 1 ? "Bandra to Kurla" : "within Andheri");
  return {
    title: "Without commit wait",
    spans: transfers.map(({ transfer, asked, answered }) => ({
      row: rowOf(transfer),
      from: asked,
      until: answered,
      kind: "the client waits",
    })),
    marks: transfers.map(({ transfer, timestamp, answered }) => ({
      row: rowOf(transfer),
      at: timestamp,
      kind: timestamp > answered ? "its timestamp, still in the future" : "its timestamp",
    })),
  };
}
