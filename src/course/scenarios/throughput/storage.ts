import { itemsFrom, seconds, type Duration, type Time } from "../../../protocols/core/index.ts";
import type { PersistentState } from "../../../protocols/multi-paxos/index.ts";
import type { KeyValueCommand, KeyValueState } from "../../../protocols/services/index.ts";
import { simulate, type TraceEvent } from "../../../engine/sim/index.ts";
import {
  diskBytes,
  DiskMeter,
  messagePack,
  type DiskReading,
  type Encoding,
} from "../../../engine/wire/index.ts";
import {
  cluster,
  opening,
  storePaxos,
  type StorePaxos,
  throughputDefaults,
  type ThroughputOptions,
} from "./saturate.ts";

export interface StorageOptions extends Pick<ThroughputOptions, "seed" | "nodes" | "clients" | "batch"> {
  /** The number of slots between snapshots; Infinity keeps the whole log. */
  readonly snapshotEvery: number;
  /** How long clients send commands; `every` is the interval at which a follower's disk is sampled. */
  readonly length: Duration;
  readonly every: Duration;
  readonly encoding: Encoding;
}

export interface Storage extends DiskReading {
  /** The disk of a follower over time. */
  readonly samples: readonly StorageSample[];
}

export interface StorageSample {
  /** The time since the first request. */
  readonly at: Time;
  /** The number of slots that the follower has applied. */
  readonly slots: number;
  /** The size of its disk: one promise for all slots, a snapshot, and the log after it. */
  readonly compact: number;
  /**
   * The size that the disk would have if each slot were a separate single-decree Paxos instance that kept its promise and
   * proposal forever. Null if the log has been truncated.
   */
  readonly slotBySlot: number | null;
}

export const storageDefaults: StorageOptions = {
  seed: 1,
  nodes: 3,
  clients: 50,
  batch: 8,
  snapshotEvery: 200,
  length: seconds(2),
  every: 250_000,
  encoding: messagePack,
};

/** The size of a follower's disk, and the bytes written to it, under a steady load. */
export function storage(options: Partial<StorageOptions> = {}): Storage {
  const resolved = { ...storageDefaults, ...options };
  const { length, every, encoding, snapshotEvery, ...rest } = resolved;
  const load: ThroughputOptions = { ...throughputDefaults, ...rest, warmUp: 0, length };
  const meter = new DiskMeter<StorePaxos>({ encoding });
  const samples: StorageSample[] = [];
  let nextSample = opening + every;
  const follower = 1;
  const observer = (event: TraceEvent<StorePaxos>): void => {
    if (!("node" in event) || event.node !== follower) return;
    meter.see(event);
    if (event.kind !== "persist" || event.at < nextSample) return;
    samples.push(sampleOf(event.value, event.at - opening, encoding));
    nextSample += every;
  };
  simulate({ ...cluster(storePaxos(load, snapshotEvery), load), observer });
  return { ...meter.reading, samples };
}

type Disk = PersistentState<KeyValueState, KeyValueCommand, string | null | boolean>;

function sampleOf(disk: Disk, at: Time, encoding: Encoding): StorageSample {
  const { promised, log, logStart, chosenBelow: slots } = disk;
  const acceptors = itemsFrom(log).map(({ index: slot, item }) => ({ slot, promised, ...item }));
  return {
    at,
    slots,
    compact: diskBytes(disk, { encoding }),
    slotBySlot: logStart === 0 ? diskBytes(acceptors, { encoding }) : null,
  };
}
