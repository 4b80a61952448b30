/** Tables and reports, kept for notebooks from earlier releases. */
import {
  majority,
  milliseconds,
  nodes as nodesOf,
  nodes,
  type Duration,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import { leastFast, type FastSizes } from "../../../protocols/fast-paxos/index.ts";
import { leaderlessLog, type LeaderlessLog } from "../../../protocols/leaderless-log/index.ts";
import { propose, randomisedBackoff } from "../../../protocols/single-decree/index.ts";
import { distributionOf, type Distribution } from "../../../engine/monitoring/index.ts";
import {
  calmNetwork,
  PropertyViolation,
  simulate,
  type Network,
  type Scheduled,
} from "../../../engine/sim/index.ts";
import { narrate } from "../sim.ts";
import {
  longestSilence,
  type Answered,
  type CommandCosts,
} from "../../../course/scenarios/comparison/command-costs.ts";
import { mean, rounded, type TableOptions } from "./comparison/compare.ts";
import { findComparedProtocol } from "../../../course/scenarios/comparison/compared-protocols.ts";
import { opening, randomOutage } from "../../../course/scenarios/comparison/schedule.ts";
import { contention, type ContentionSummary } from "../../../course/scenarios/fast-paxos/contention.ts";
import { acrossIndia, farWards, timeAlone, type Row } from "./fast-paxos/contention.ts";
import type { ContentionOptions } from "../../../course/scenarios/fast-paxos/options.ts";
import { committeeRun } from "../../../course/scenarios/paxos/committee.ts";
import { staleReadMoments, type StaleReadSummary } from "../../../course/scenarios/reads/stale-read.ts";
import { seedsUpTo, type Story } from "../../../course/scenarios/scenario.ts";
import { constantNetwork, crash, restart, submit } from "../../../course/scenarios/schedule.ts";
import { bandra } from "../../../course/scenarios/wards.ts";

/** Five nodes each propose a different payment, `gapMs` milliseconds apart. */
export function proposalsApart(gapMs: number) {
  const { trace, decisions } = committeeRun(
    nodes(5).map((node) => propose(node, `payment ${node}`, milliseconds(gapMs * node))),
  );
  const refusals = trace.events.filter((event) => event.kind === "send" && event.message.kind === "nack");
  return {
    "a proposal begins every": `${gapMs} ms`,
    refusals: refusals.length,
    "payments decided": new Set(decisions.map(({ decision }) => decision.value)).size,
  };
}

/** The summaries of `count` runs, with the seeds 1, 2, … */
export function contentions(
  count: number,
  options: Partial<ContentionOptions> = {},
): readonly ContentionSummary[] {
  return Array.from({ length: count }, (_, index) => contention.run({ ...options, seed: index + 1 }).summary);
}

/** Tabulates the cost of each run. */
export const costsOfRounds = (
  runs: Readonly<Record<string, { readonly summary: ContentionSummary }>>,
): readonly Row[] =>
  Object.entries(runs).map(([round, { summary }]) => ({
    round,
    "message delays": summary.delays ?? 0,
    "time (ms)": Math.round((summary.timeToDecide ?? 0) / 1000),
    messages: summary.messages,
  }));

/**
 * For five acceptors, tabulates each phase 1 quorum size with the smallest classic and fast quorums that it
 * allows.
 */
export const flexibleRounds = (phase1Sizes: readonly number[]): readonly Row[] =>
  phase1Sizes.map((phase1) => {
    const quorums: FastSizes = { phase1, classic: 6 - phase1, fast: leastFast(5, phase1) };
    return {
      "phase 1, of five": phase1,
      "classic round": quorums.classic,
      "fast round": quorums.fast,
      "fast, two far wards (ms)": timeAlone({ between: farWards(2), quorums }),
      "fast, in Mumbai as above (ms)": timeAlone({ ...acrossIndia("Mumbai", "Mumbai"), quorums }),
      "may fail in phase 1": 5 - phase1,
    };
  });

export interface FloodAnswers {
  /** The number of reads that Bandra answers while it is partitioned. */
  readonly inFlood: number;
  /** How many of those it answers after Kurla has been elected. */
  readonly whileKurlaLeads: number;
  readonly stale: number;
}

/** Counts the reads that Bandra answers while it is partitioned. A lease read takes no time. */
export function floodAnswers({ reigns, answers }: StaleReadSummary): FloodAnswers {
  const { partition, ebb: healAt } = staleReadMoments;
  const kurlaLeads = reigns[1]?.from ?? Infinity;
  const answered = answers.flatMap(({ node, askedAt, answeredAt, isStale }) =>
    node === bandra && askedAt >= partition && answeredAt !== null && answeredAt < healAt
      ? [{ answeredAt, isStale }]
      : [],
  );
  return {
    inFlood: answered.length,
    whileKurlaLeads: answered.filter(({ answeredAt }) => answeredAt >= kurlaLeads).length,
    stale: answered.filter(({ isStale }) => isStale).length,
  };
}

/**
 * Reports the violated property, the seed and the run's last events as text. Returns null if there was no
 * violation.
 */
export function explainViolation<V extends ProtocolTypes, Summary>(
  { run, trace }: Story<V, Summary>,
  lastLines = 25,
): string | null {
  if (run.violation === null) return null;
  const lines = narrate(trace);
  const shown = lines.slice(-lastLines);
  const heading =
    shown.length < lines.length ? `The last ${shown.length} things that happened:` : "What happened:";
  return [new PropertyViolation(run.violation).message, heading, ...shown].join("\n");
}

/** One architecture for replicating a log, and its costs. */
export type SchemaRow = Readonly<{
  schema: string;
  "asked at": string;
  "message delays": number;
  messages: number;
  /** The latencies are measured with clients at all nodes at the same time. */
  "median (ms)": number;
  "99 % within (ms)": number;
  "a node crashes: gap (ms)": number;
}>;

/**
 * Compares Multi-Paxos, in which every command goes through a leader, with peers that each propose their own
 * commands (single-decree Paxos with both phases in each slot). The node that crashes is the leader if there
 * is one.
 */
export function leaderAgainstPeers({ f, seeds }: TableOptions): readonly SchemaRow[] {
  const leader = findComparedProtocol("Multi-Paxos");
  const { atLeader, atFollower } = leader.calm({ f, seed: 1 });
  if (atLeader === null || atFollower === null)
    throw new Error("Internal error: Multi-Paxos left a command unanswered in a fault-free run.");
  const led = seedsUpTo(seeds).map((seed) => {
    return leader.trial(f, { schedule: randomOutage({ f: 1, seed }), seed, rate });
  });
  const count = leader.nodesFor(f);
  const peers = seedsUpTo(seeds).map((seed) => peersUnderLoad(count, seed));
  const underLoad = (runs: readonly UnderLoad[]) => ({
    "median (ms)": rounded(mean(runs.map(({ latency }) => latency.p50)) / 1_000, 1),
    "99 % within (ms)": rounded(mean(runs.map(({ latency }) => latency.p99)) / 1_000),
    "a node crashes: gap (ms)": rounded(mean(runs.map(({ gap }) => gap)) / 1_000),
  });
  return [
    { schema: "leader and replicas", "asked at": "the leader", ...costsIn(atLeader), ...underLoad(led) },
    { schema: "leader and replicas", "asked at": "another node", ...costsIn(atFollower), ...underLoad(led) },
    {
      schema: "peer to peer",
      "asked at": "any node",
      ...costsIn(peerCommandCosts(count)),
      ...underLoad(peers),
    },
  ];
}

interface UnderLoad {
  readonly latency: Distribution;
  readonly gap: Duration;
}

/** New clients per second. */
const rate = 100;

function costsIn({ delays, messages }: Pick<CommandCosts, "delays" | "messages">) {
  return { "message delays": rounded(delays, 1), messages: rounded(messages, 1) };
}

const ask = (at: number, node: number, client: number): Scheduled<LeaderlessLog> =>
  submit(node, { kind: "ask", client, number: 0 }, at);

function peersOf(count: number) {
  return leaderlessLog({
    quorums: majority(nodesOf(count)),
    size: 64,
    delay: 0,
    window: 1,
    retry: randomisedBackoff({ roundTrip: milliseconds(10), cap: milliseconds(80) }),
  });
}

/** The cost of a single command when the group is otherwise idle. */
function peerCommandCosts(count: number): Pick<CommandCosts, "delays" | "messages"> {
  const delay = milliseconds(1);
  const commands = 40;
  const every = milliseconds(30);
  const network: Network = constantNetwork(delay, "fifo");
  const { answers, messages } = runOf(
    count,
    1,
    network,
    nodesOf(commands).map((index) => ask(index * every, index % count, index)),
  );
  return {
    delays: mean(answers.map(({ took }) => took)) / delay,
    messages: messages / commands,
  };
}

/**
 * Measures the leaderless log while clients use all nodes in turn and one node crashes and restarts. Clients left unanswered by
 * the crash do not retry and are not counted, because peers keep no sessions and might execute a retry twice. After its restart
 * the node catches up slot by slot, which delays its new clients.
 */
function peersUnderLoad(count: number, seed: number): UnderLoad {
  const { troubles, until } = randomOutage({ f: 1, seed });
  const { from, to } = troubles[0]!;
  const clients = nodesOf(Math.floor(((until - opening) * rate) / 1e6));
  const requests = clients.map((client) => {
    const at = opening + Math.floor((client * 1e6) / rate);
    const isDown = client % count === 0 && from <= at && at < to;
    return ask(at, isDown ? 1 : client % count, client);
  });
  const { answers } = runOf(count, seed, calmNetwork, [...requests, crash(0, from), restart(0, to)]);
  return {
    latency: distributionOf(answers.map(({ took }) => took)),
    gap: longestSilence(answers, from, until),
  };
}

function runOf(count: number, seed: number, network: Network, schedule: readonly Scheduled<LeaderlessLog>[]) {
  const answers: Answered[] = [];
  let messages = 0;
  simulate<LeaderlessLog>({
    protocol: peersOf(count),
    nodes: count,
    seed,
    network,
    schedule,
    trace: "off",
    observer: (event) => {
      if (event.kind === "send" && event.to !== event.node) messages++;
      if (event.kind === "decide" && event.decision.kind === "answered") {
        answers.push({ at: event.at, took: event.at - event.decision.askedAt });
      }
    },
    untilTime: milliseconds(10_000),
  });
  return { answers, messages };
}
