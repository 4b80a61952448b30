import { majority, milliseconds, nodes, type NodeId } from "../../../protocols/core/index.ts";
import { multiPaxos, type Read } from "../../../protocols/multi-paxos/index.ts";
import type { BookOperation, BookResult, History } from "../../../protocols/properties/index.ts";
import { wardLedger, type LedgerCommand } from "../../../protocols/services/index.ts";
import { simulate, type Run, type Scheduled } from "../../../engine/sim/index.ts";
import {
  clientRequest,
  openFund,
  pay,
  wardLogSafety,
  type WardLog,
  type WardRules,
} from "../multi-paxos/ward-log.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { fiveMilliseconds, partition, pause, resume, submit } from "../schedule.ts";
import { bandra, committee, kurla } from "../wards.ts";
import {
  leaseSpansIn,
  summariseReads,
  type LeaseSpan,
  type LeaseSpans,
  type ReadSummary,
} from "./read-summary.ts";

export interface StaleReadOptions extends SeededOptions {
  /** The rate of Bandra's clock, where 1 is accurate. */
  readonly bandraClock: number;
  /** The clock error that the protocol allows for, as a fraction. */
  readonly clockDrift: number;
  /** How clients read the balance of the fund. */
  readonly by: Read<LedgerCommand>["by"];
  /** Replaces some rules of the protocol. */
  readonly rules: WardRules;
}

export type StaleReadSummary = ReadSummary & LeaseSpans;

const others = [1, 2, 3, 4];
const quorums = majority(nodes(committee.length));
/** How long the followers wait for a silent leader, by their own clocks. */
const electionTimeout = milliseconds(200);

/** The scenario's timeline, in virtual time. */
export const staleReadMoments = {
  /** The other nodes start late, so that Bandra is the first candidate. */
  opening: milliseconds(1_200),
  begin: milliseconds(1_400),
  /** Bandra is partitioned from all others. */
  partition: milliseconds(1_700),
  /** The partition heals. */
  ebb: milliseconds(2_500),
  end: milliseconds(2_800),
} as const;

/**
 * Bandra leads with a clock that is slower than the permitted drift, and is partitioned. The others wait out
 * their grants, elect Kurla and make payments. By Bandra's clock its lease is still valid, so it keeps
 * answering reads with a stale balance.
 *
 * Seeds are tried from `seed` upwards until Kurla is the next leader.
 */
export const bmcStaleRead: Scenario<StaleReadOptions, WardLog, StaleReadSummary> = scenario({
  name: "bmc-stale-read",
  title: "Bandra's clock is slow: it still answers reads after Kurla has been elected",
  defaults: { seed: 1, bandraClock: 0.4, clockDrift: 0.05, by: "lease", rules: {} },
  story(options) {
    const { seed, run, summary } = runWhereKurlaFollows(options);
    const { clockDrift, bandraClock } = options;
    const spans = leaseSpansIn(run, {
      quorums,
      patience: electionTimeout,
      clockDrift,
      clockRates: [bandraClock],
    });
    return { title: `${bmcStaleRead.title} (seed ${seed})`, run, summary: { ...summary, ...spans } };
  },
});

function runWhereKurlaFollows(options: StaleReadOptions) {
  const { seed: first } = options;
  for (let seed = first; seed < first + 100; seed++) {
    const run = play({ ...options, seed });
    const summary = summariseReads(run, options.by);
    const [firstLeader, secondLeader] = summary.reigns;
    if (firstLeader?.node === bandra && secondLeader?.node === kurla) return { seed, run, summary };
  }
  throw new RangeError(`None of the 100 seeds starting at ${first} makes Kurla the leader after Bandra.`);
}

function play({ seed, bandraClock, clockDrift, by, rules }: StaleReadOptions): Run<WardLog> {
  const bandraPartitioned = partition(
    "flood",
    [[bandra], others],
    staleReadMoments.partition,
    staleReadMoments.ebb,
  );
  return simulate<WardLog>({
    protocol: multiPaxos({
      quorums,
      service: wardLedger,
      timing: { patience: electionTimeout },
      clockDrift,
      rules,
    }),
    nodes: committee,
    seed,
    network: fiveMilliseconds,
    clockRates: [bandraClock],
    schedule: [...lateStarts, ...payments, ...balanceReads(by), ...bandraPartitioned],
    properties: wardLogSafety(),
    untilTime: staleReadMoments.end,
  });
}

/** The other nodes start out paused. They receive any queued messages when they resume. */
const lateStarts: readonly Scheduled<WardLog>[] = others.flatMap((node) => [
  pause(node),
  resume(node, staleReadMoments.opening),
]);

const payingClient = 1;

/** Opens a fund of 50 and then pays out 5 at a time, all at Kurla. No request falls in the period without a leader. */
const payments: readonly Scheduled<WardLog>[] = [1_400, 1_500, 1_600, 1_920, 1_970, 2_020, 2_300].map(
  (at, sequence) => {
    const command = sequence === 0 ? openFund(50) : pay(5);
    return submit(kurla, clientRequest(payingClient, command, sequence), milliseconds(at));
  },
);

/** Clients read the balance at Bandra and at Kurla at regular intervals. */
function balanceReads(by: StaleReadOptions["by"]): readonly Scheduled<WardLog>[] {
  const from = staleReadMoments.begin + milliseconds(50);
  const every = milliseconds(20);
  const count = Math.floor((staleReadMoments.end - milliseconds(50) - from) / every);
  return [bandra, kurla].flatMap((node) =>
    Array.from({ length: count }, (_, sequence): Scheduled<WardLog> => {
      const command: LedgerCommand = { kind: "balance", account: "fund" };
      const request: Read<LedgerCommand> = { kind: "read", client: 10 + node, sequence, command, by };
      return submit(node, request, from + sequence * every);
    }),
  );
}

const nameOf = (node: NodeId): string => committee[node] ?? `node ${node}`;

/** Converts a `bmcStaleRead` summary to a span chart of leadership, leases, promises and read results. */
export function floodSpans({ reigns, leases, promises, answers }: StaleReadSummary) {
  const bar = ({ node, from, until }: Omit<LeaseSpan, "leader">, suffix: string, kind: string) => ({
    row: nameOf(node) + suffix,
    kind,
    from,
    until,
  });
  const bars = [
    ...reigns.map((reign) => ({ node: reign.node, ...bar(reign, " believes that it leads", "leads") })),
    ...leases.map((lease) => ({ node: lease.node, ...bar(lease, "'s lease", "lease") })),
  ];
  const promised = promises
    .filter(({ node, leader }) => leader === bandra && node < 4)
    .map((promise) => bar(promise, "'s grant to Bandra", "promise"));
  return {
    spans: [
      ...bars.filter(({ node }) => node === bandra),
      ...promised,
      ...bars.filter(({ node }) => node !== bandra),
    ],
    marks: answers.flatMap(({ node, answeredAt, isStale }) =>
      node === bandra && answeredAt !== null
        ? [{ row: "reads at Bandra", at: answeredAt, kind: isStale ? "stale" : "right" }]
        : [],
    ),
    faults: ["stale"],
    from: staleReadMoments.partition - milliseconds(150),
    to: staleReadMoments.ebb + milliseconds(60),
  };
}

/** The client names for `twoQuestions`. */
export const questioners = ["treasurer", "Asha", "Farhan"] as const;

/**
 * A history in which a payment of 120 out of 500 is in progress from 20 to 70 ms, Asha reads 500, and Farhan
 * reads 380.
 *
 * @param ashaAsks - When Asha's read starts, in milliseconds. Each read takes 10 ms.
 */
export function twoQuestions(ashaAsks: number, farhanAsks: number): History<BookOperation, BookResult> {
  const read = (client: number, at: number, result: number) => ({
    client,
    operation: { kind: "balance" as const, account: "fund" },
    invokedAt: at,
    returnedAt: at + 10,
    result,
  });
  return [
    { client: 0, operation: openFund(500), invokedAt: 0, returnedAt: 10, result: "ok" },
    { client: 0, operation: pay(120), invokedAt: 20, returnedAt: 70, result: "paid" },
    read(1, ashaAsks, 500),
    read(2, farhanAsks, 380),
  ];
}
