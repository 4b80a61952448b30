import {
  emptyArray,
  itemsFrom,
  milliseconds,
  nodes,
  seconds,
  withItem,
  type NodeId,
  type Random,
} from "../../../protocols/core/index.ts";
import { execute } from "../../../protocols/multi-paxos/index.ts";
import type { LedgerCommand } from "../../../protocols/services/index.ts";
import {
  drawStorm,
  runStorm,
  type Run,
  type Scheduled,
  type StormProfile,
} from "../../../engine/sim/index.ts";
import { requireIntegerInRange, scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { submit } from "../schedule.ts";
import { committee } from "../wards.ts";
import {
  clientRequest,
  clientsServed,
  openFund,
  pay,
  summariseLog,
  wardLogSafety,
  wardPaxos,
  type LogSummary,
  type WardLog,
  type WardRules,
} from "./ward-log.ts";

export interface LedgerStormOptions extends SeededOptions {
  /** The number of replicas: 3, 4 or 5. */
  readonly members: number;
  /** Replaces some rules of the protocol, to see whether it stays correct. */
  readonly rules: WardRules;
}

export interface LedgerStormSummary extends LogSummary {
  /** The replicas that are up at the end but did not answer the request sent after the faults ended. */
  readonly stuck: readonly string[];
}

/**
 * Payments under random faults: messages are lost, duplicated, reordered and delayed; nodes crash in the
 * middle of a step, pause and are partitioned; and leaders change. Clients retry at any node. After the
 * faults end, each node gets one more request and must answer it. Each slot holds one command and snapshots
 * are frequent, so that a short run exercises a lot.
 */
export const bmcLedgerStorm: Scenario<LedgerStormOptions, WardLog, LedgerStormSummary> = scenario({
  name: "bmc-ledger-storm",
  title: "Payments under random faults",
  defaults: { seed: 1, members: 3, rules: {} },
  story({ seed, members, rules }) {
    requireIntegerInRange("members", members, 3, committee.length);
    const protocol = wardPaxos(nodes(members), { window: 4, snapshotEvery: 5, rules });
    const setup = { protocol, properties: wardLogSafety(), untilTime: seconds(15) };
    const run = runStorm<WardLog>(setup, drawStorm(paymentStorm(committee.slice(0, members)), seed));
    return { title: `${bmcLedgerStorm.title} (seed ${seed})`, run, summary: summariseStorm(run) };
  },
});

/**
 * The workload of a randomised fault run ("storm"): four clients with a few commands each. A client sends its next command after
 * a while, whether or not the previous one was answered, and until then may retry at any node. In half of the runs all clients
 * use the same node at the same time, which leaves several slots unfinished when that node fails.
 */
const paymentStorm = (wards: readonly string[]): StormProfile<WardLog> => ({
  nodes: wards,
  // A leader sends about a dozen messages to get elected, and crashes must also be able to hit its later messages.
  strikesAmong: 60,
  lengths: [milliseconds(600), seconds(1), seconds(2)],
  requests: (everybody, faultsEndAt, random) => {
    const commands = random.integer(2, 7);
    const interval = Math.floor((faultsEndAt + milliseconds(500)) / commands);
    const comesInWaves = random.chance(0.5);
    return Array.from({ length: commands }, (_, sequence) => {
      const draw = () => ({ at: random.integer(0, interval - 1), node: random.pick(everybody) });
      const wave = draw();
      return [0, 1, 2, 3].flatMap((client) => {
        const request = clientRequest(client, drawCommand(random), sequence);
        const retries = Array.from({ length: random.pick([0, 0, 1, 2]) }, draw);
        return [comesInWaves ? wave : draw(), ...retries].map(({ at, node }): Scheduled<WardLog> =>
          submit(node, request, sequence * interval + at),
        );
      });
    }).flat();
  },
  late: (node) => clientRequest(lateClient(node), { kind: "total" }),
});

function drawCommand(random: Random): LedgerCommand {
  const amount = random.integer(1, 9) * 10;
  return random.pick([
    openFund(500),
    pay(amount),
    pay(amount),
    { kind: "balance", account: "fund" } as const,
  ]);
}

/** The ID of the client that sends a node its final request, after the faults have ended. */
export const lateClient = (node: NodeId): number => 100 + node;

/** Summarises a randomised fault run of the ledger, such as `bmcLedgerStorm`. */
function summariseStorm(run: Run<WardLog>): LedgerStormSummary {
  const served = clientsServed(run.decisions);
  const stuck = committee.filter((_, node) => run.states[node] && !served.has(lateClient(node)));
  return { ...summariseLog(run), stuck };
}

/** A planted bug: replicas execute commands without checking client sessions for duplicates. */
export const forgetsSessions: WardRules = {
  execute(replica, value, service) {
    const done = execute({ ...replica, sessions: emptyArray }, value, service);
    const sessions = itemsFrom(done.replica.sessions).reduce(
      (all, { index, item }) => withItem(all, index, item),
      replica.sessions,
    );
    return { ...done, replica: { ...done.replica, sessions } };
  },
};

export interface FailedFaultRun {
  /** The seed of the first failing run, or null if every run passed. */
  readonly night: number | null;
  /** What went wrong, in a few words; null if nothing did. */
  readonly problem: string | null;
}

interface FaultRunSummary {
  /** The replicas that are up but do not answer. */
  readonly stuck: readonly string[];
  /** The violated property, or why the history is not linearizable. */
  readonly problem?: string | null;
}

/**
 * Finds the first of `nights` randomised fault runs in which these rules violate safety or leave a replica
 * stuck.
 */
export function firstBadNight<Options extends SeededOptions & { readonly rules: WardRules }>(
  storm: Scenario<Options, WardLog, FaultRunSummary>,
  rules: WardRules,
  nights: number,
): FailedFaultRun {
  for (let night = 1; night <= nights; night++) {
    const { run, summary } = storm.run({ seed: night, rules } as Partial<Options>);
    if (run.violation !== null) return { night, problem: run.violation.property };
    if ((summary.problem ?? null) !== null) return { night, problem: "not linearizable" };
    if (summary.stuck.length > 0) return { night, problem: "some replicas stop answering" };
  }
  return { night: null, problem: null };
}
