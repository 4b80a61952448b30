import {
  milliseconds,
  sameBallot,
  seconds,
  type Ballot,
  type NodeId,
  type Time,
  type ProtocolTypes,
} from "../../../protocols/core/index.ts";
import type { LogLens } from "../../../protocols/properties/index.ts";
import { calmNetwork, type TraceEvent } from "../../../engine/sim/index.ts";
import { crashAndRestart, runWithClients, type CounterSystem } from "../monitoring/clients.ts";
import { watchClients } from "./command-costs.ts";
import { opening } from "./schedule.ts";

/** Extracts the log from a node's disk. Slots below `start` have been truncated. */
export type DiskLens<V extends ProtocolTypes> = (persisted: V["persisted"]) => {
  readonly start: number;
  readonly entries: readonly { readonly slot: number }[];
};

/** How a log behaves when its leader crashes with proposals in flight, some of which were lost. */
export interface CloserLook {
  /** Whether a node's disk ever had a gap in its log; null if nodes keep no log on disk. */
  readonly hadHole: boolean | null;
  /** How many elections were won. */
  readonly elections: number;
  /** How many winners lacked an already executed command when their election began. Null if nodes keep no log on disk. */
  readonly lacking: number | null;
  /** The number of commands that were executed after a command submitted later to the same leader. */
  readonly overtaken: number;
}

type Lenses<V extends ProtocolTypes> = {
  readonly logEventIn: LogLens<V>;
  readonly onDisk: DiskLens<V> | null;
};

const crashAt: Time = opening + milliseconds(500);
const endsAt: Time = crashAt + seconds(2);

/**
 * Runs a leader crash and reports how the log behaves. All clients use the leader, one message in ten is lost, and then the
 * leader crashes permanently. Clients without an answer retry at the next node, in their original order. Links are FIFO, so only
 * the crashed leader's unfinished proposals can cause commands to be executed out of order.
 */
export function inspectLog<V extends ProtocolTypes>(
  system: CounterSystem<V>,
  nodes: number,
  seed: number,
  lenses: Lenses<V>,
): CloserLook {
  const clientLog = watchClients(system);
  const logWatcher = watchLogs(system, lenses);
  const rate = 500;
  runWithClients(system, {
    nodes,
    seed,
    network: {
      ...calmNetwork,
      ordering: "fifo",
      spells: [{ from: opening, to: crashAt, link: { loss: 0.1 } }],
    },
    endsAt,
    trace: "off",
    story: (clients, meter) => [
      ...clients.start(rate, opening, crashAt, () => meter.leader ?? 0),
      ...crashAndRestart({ at: crashAt, restartAt: null, victims: () => [meter.leader ?? 0] }, clients),
    ],
    observer: (event) => {
      clientLog.observe(event);
      logWatcher.observe(event);
    },
  });
  const { hadHole, elections, lacking } = logWatcher.seen;
  const ifOnDisk = <T>(value: T) => (lenses.onDisk === null ? null : value);
  return {
    hadHole: ifOnDisk(hadHole),
    elections,
    lacking: ifOnDisk(lacking),
    overtaken: overtaken(clientLog.sums),
  };
}

/**
 * Counts the commands that were executed after a later one. The counter value returned to a client is its
 * command's position in the log.
 */
function overtaken(results: ReadonlyMap<number, number>): number {
  // Skip the first command, because it was sent before a leader was known.
  const inOrder = [...results]
    .toSorted(([a], [b]) => a - b)
    .slice(1)
    .map(([, sum]) => sum);
  let count = 0;
  let minLaterSum = Infinity;
  for (const sum of inOrder.toReversed()) {
    if (sum > minLaterSum) count++;
    minLaterSum = Math.min(minLaterSum, sum);
  }
  return count;
}

/** Tracks the logs on disk, looking for holes and for leaders elected with an incomplete log. */
function watchLogs<V extends ProtocolTypes>({ lens }: CounterSystem<V>, { logEventIn, onDisk }: Lenses<V>) {
  type Log = ReturnType<DiskLens<V>>;
  const logs = new Map<NodeId, Log>();
  const executed = new Set<number>();
  /** For each candidate, its current ballot and the log that it had on disk when the election began. */
  const campaigns = new Map<NodeId, { readonly ballot: Ballot; readonly log: Log | undefined }>();
  const seen = { hadHole: false, elections: 0, lacking: 0 };
  const isCampaigning = (node: NodeId, ballot: Ballot) =>
    campaigns.has(node) && sameBallot(campaigns.get(node)!.ballot, ballot);
  function lacksExecutedSlot({ start, entries }: Log): boolean {
    const held = new Set(entries.map(({ slot }) => slot));
    return [...executed].some((slot) => slot >= start && !held.has(slot));
  }
  function observe(event: TraceEvent<V>): void {
    if (event.kind === "persist" && onDisk !== null) {
      const log = onDisk(event.value);
      logs.set(event.node, log);
      seen.hadHole ||= log.entries.some(({ slot }, index) => slot !== log.start + index);
    }
    const applied = event.kind === "decide" ? logEventIn(event.decision) : null;
    if (applied?.kind === "applied") executed.add(applied.slot);
    if (event.kind !== "send") return;
    const { node, message } = event;
    const [ballot, leaderBallot] = [lens.campaign(message), lens.leads(message)];
    if (ballot !== null && !isCampaigning(node, ballot)) campaigns.set(node, { ballot, log: logs.get(node) });
    if (leaderBallot === null || !isCampaigning(node, leaderBallot)) return;
    const { log } = campaigns.get(node)!;
    campaigns.delete(node);
    seen.elections++;
    if (log !== undefined && lacksExecutedSlot(log)) seen.lacking++;
  }
  return { seen, observe };
}
