import { milliseconds, seconds, type NodeId, type Time } from "../../../protocols/core/index.ts";
import type { Read } from "../../../protocols/multi-paxos/index.ts";
import { type Distribution } from "../../../engine/monitoring/index.ts";
import type { Moment } from "../../../engine/sim/index.ts";
import { monitoredRun } from "../comparison/run.ts";
import { counterSystem, type CounterPaxos } from "../comparison/systems.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";

export interface ReadingOptions extends SeededOptions {
  readonly nodes: number;
  readonly by: Read<number>["by"];
  /** Which node the clients read from. */
  readonly at: "leader" | "follower";
  /** Reads per second, starting one second into the run. */
  readonly rate: number;
  readonly endsAt: Time;
  readonly trace: "full" | "off";
}

export interface ReadingSummary {
  /**
   * The node that served the reads. Null if there was no leader when they were due, in which case none were
   * sent.
   */
  readonly reader: NodeId | null;
  readonly asked: number;
  readonly answered: number;
  readonly latency: Distribution;
  /** The messages per answered read, excluding heartbeats and their replies. Null if no read was answered. */
  readonly messagesPerRead: number | null;
  readonly problem: string | null;
}

/** Measures the cost of one way of reading, without faults or concurrent writes. */
export const reading: Scenario<ReadingOptions, CounterPaxos, ReadingSummary> = scenario({
  name: "reading",
  title: "Clients read a replicated counter",
  defaults: { seed: 1, nodes: 5, by: "log", at: "leader", rate: 200, endsAt: seconds(3), trace: "full" },
  story(options) {
    const { seed, nodes, endsAt, trace } = options;
    let reader: NodeId | null = null;
    let sent = 0;
    const { run, metrics } = monitoredRun(counterSystem({ nodes, clockDrift: 0.05 }), {
      seed,
      story: (_, meter) => [
        firstWrite,
        ...scheduleReads(options, () => (reader ??= readerFor(options, meter.leader))),
      ],
      trace,
      observer: (event) => {
        if (event.kind === "send" && event.at >= startsAt && !isHeartbeat(event.message)) sent++;
      },
      untilTime: endsAt,
    });
    const { proposals } = metrics;
    // Do not count the initial write.
    const answered = proposals.succeeded - 1;
    const summary = {
      reader,
      asked: proposals.asked - 1,
      answered,
      latency: proposals.timeToDecide,
      messagesPerRead: answered <= 0 ? null : sent / answered,
      problem: run.violation?.problem ?? null,
    };
    return { run, summary };
  },
});

const startsAt: Time = seconds(1);

/** The initial write, sent early enough to reach all nodes before the first read. */
const firstWrite: Moment<CounterPaxos> = {
  at: milliseconds(800),
  actions: () => [
    { kind: "request", node: 0, request: { kind: "execute", client: 0, sequence: 0, command: 1 } },
  ],
};

const isHeartbeat = ({ kind }: CounterPaxos["message"]): boolean => kind === "heartbeat" || kind === "alive";

/** Schedules one read per client. The last is sent about a second before the run ends. */
function scheduleReads(
  { rate, by, endsAt }: ReadingOptions,
  currentReader: () => NodeId | null,
): readonly Moment<CounterPaxos>[] {
  const count = Math.floor(((endsAt - seconds(1) - startsAt) * rate) / 1e6);
  return Array.from({ length: count }, (_, client) => ({
    at: startsAt + Math.floor((client * 1e6) / rate),
    actions: () => {
      const node = currentReader();
      if (node === null) return [];
      return [
        { kind: "request", node, request: { kind: "read", client: client + 1, sequence: 0, command: 0, by } },
      ];
    },
  }));
}

function readerFor({ at, nodes }: ReadingOptions, leader: NodeId | null): NodeId | null {
  if (leader === null) return null;
  return at === "leader" ? leader : (leader + 1) % nodes;
}
