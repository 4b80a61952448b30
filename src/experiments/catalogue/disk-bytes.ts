import { milliseconds, seconds } from "../../protocols/core/index.ts";
import { storage, type StorageSample } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { memoise } from "../sweeps/helpers.ts";

/**
 * The storage layouts of an acceptor: a promise and a proposal for each slot; a single promise for all slots; or a single promise
 * with a snapshot that replaces all but the end of the log.
 */
const layouts = ["a promise for each slot", "one promise", "one promise and snapshots"] as const;

/** The length of a run and the sampling interval, in seconds. */
const length = 1;
const every = 0.125;

/** A log grows without bound, whereas the snapshot that replaces it is only as large as the state machine's state. */
export default experiment({
  name: "disk-bytes",
  question: "How much does a node store on its disk as the log grows?",
  parameters: {
    keeps: [...layouts],
    /** In seconds, since the first request. */
    after: [0.125, 0.25, 0.375, 0.5, 0.625, 0.75, 0.875],
  },
  measures: {
    disk: { title: "on the disk of a follower", unit: "KiB" },
    slots: { title: "slots decided", unit: "slots" },
  },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "Snapshots keep the log short",
    x: "after",
    y: ["disk"],
    words: { after: { title: "time since the first request", unit: "s" } },
  },
  refuses: ({ after }) =>
    after > 0 && after < length && after % every === 0
      ? null
      : `after must be a multiple of ${every} s, greater than 0 and less than ${length}; got ${after}.`,
  run({ keeps, after }, seed) {
    const samples = keeps === "one promise and snapshots" ? withSnapshots(seed) : withoutSnapshots(seed);
    const sample = samples[after / every - 1];
    if (sample === undefined) return { disk: null, slots: null };
    const bytes = keeps === "a promise for each slot" ? sample.slotBySlot : sample.compact;
    return { disk: bytes === null ? null : bytes / 1_024, slots: sample.slots };
  },
});

const samplesOf = (snapshotEvery: number) =>
  memoise((seed: number): readonly StorageSample[] => {
    const load = { clients: 10, length: seconds(length), every: milliseconds(1_000 * every) };
    return storage({ ...load, seed, snapshotEvery }).samples;
  });

const [withSnapshots, withoutSnapshots] = [samplesOf(200), samplesOf(Infinity)];
