import { describe, expect, it } from "vitest";
import { milliseconds, sameData, seconds } from "../../../src/protocols/core/index.ts";
import { deskEvenings } from "../../../src/api/scenarios.ts";
import {
  naiveBatching,
  saturate,
  storage,
  throughputDefaults,
  type ThroughputOptions,
} from "../../../src/course/scenarios/index.ts";
import { rivalDesks } from "../../../src/api/deprecated/scenarios/rival-desks.ts";
import { json, messagePack } from "../../../src/engine/wire/index.ts";
import { soundBatching, type Batch } from "../../../src/protocols/leaderless-log/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

const free = { handle: 0, send: 0, persist: 0 };
const brief = { length: milliseconds(100), warmUp: milliseconds(50) };

describe("saturate: a leader without processing costs", () => {
  it.each([
    { window: 1, batch: 4 },
    { window: 4, batch: 4 },
    { window: 16, batch: 1 },
    { window: 2, batch: 32 },
  ])("decides window × batch commands in a round trip: $window × $batch", ({ window, batch }) => {
    const load = { ...brief, window, batch, clients: 200, work: free, jitter: 0 };
    const { perSecond, utilisation, campaigns } = saturate(load);
    const roundTrip = (2 * throughputDefaults.latency) / seconds(1);
    const expected = (window * batch) / roundTrip;
    expect(perSecond / expected).toBeGreaterThan(0.95);
    expect(perSecond / expected).toBeLessThan(1.05);
    expect([utilisation, campaigns]).toEqual([0, 0]);
  });
});

describe("saturate: a leader with processing costs", () => {
  const clients = 200;
  const one = saturate({ ...brief, clients, batch: 1 });
  const many = saturate({ ...brief, clients, batch: 64 });

  it("is limited only by its cost per command without batching", () => {
    const { handle, send, persist } = throughputDefaults.work;
    const perCommand = handle + persist + 4 * send + 4 * handle;
    expect(one.utilisation).toBeGreaterThan(0.99);
    expect((one.perSecond * perCommand) / seconds(1)).toBeCloseTo(1, 1);
  });

  it("never exceeds a utilisation of 1", () => {
    for (const { utilisation } of [one, many]) expect(utilisation).toBeLessThanOrEqual(1);
    expect(many.utilisation).toBeGreaterThan(0.85);
  });

  it("has higher throughput and fewer messages per command with larger batches", () => {
    expect(many.perSecond).toBeGreaterThan(3 * one.perSecond);
    expect(many.messagesPerCommand).toBeLessThan(one.messagesPerCommand / 2);
  });

  it("obeys Little's law: clients = throughput × latency", () => {
    for (const { perSecond, latency } of [one, many]) {
      const inside = (perSecond * latency.mean) / seconds(1);
      expect(inside / clients).toBeGreaterThan(0.97);
      expect(inside / clients).toBeLessThan(1.03);
    }
  });

  it("cannot exceed its processing capacity, even with a very large window", () => {
    const work = { handle: 100, send: 0, persist: 0 };
    const load = { ...brief, clients, batch: 1, window: 1_000, work, nodes: 3 };
    const { perSecond, utilisation } = saturate(load);
    // A request, two answers: three things to handle for each command.
    expect(utilisation).toBeGreaterThan(0.99);
    expect(perSecond).toBeLessThan(1.02 * (seconds(1) / 300));
  });
});

describe("saturate: network traffic", () => {
  const load = {
    length: milliseconds(30),
    warmUp: milliseconds(30),
    clients: 50,
    batch: 1,
    wire: { encoding: json, compression: "none" as const },
  };

  it("packing messages together reduces packets and bytes per command", () => {
    const alone = saturate(load);
    const shared = saturate({ ...load, packing: 200 });
    expect(alone.packetsPerCommand).toBe(alone.messagesPerCommand);
    expect(shared.packetsPerCommand).toBeLessThan(alone.packetsPerCommand / 5);
    expect(shared.bytesPerCommand!).toBeLessThan(alone.bytesPerCommand!);
  });

  it("MessagePack takes fewer bytes than JSON, and compression far fewer", () => {
    const packing = 200;
    const bytes = (encoding: typeof json, compression: "none" | "packet" | "stream"): number =>
      saturate({ ...load, packing, wire: { encoding, compression } }).bytesPerCommand!;
    const plain = bytes(json, "none");
    expect(bytes(messagePack, "none")).toBeLessThan(0.8 * plain);
    expect(bytes(messagePack, "packet")).toBeLessThan(0.3 * plain);
    expect(bytes(json, "stream")).toBeLessThan(bytes(json, "packet"));
  });
});

it("saturate gives the same result for the same options", () => {
  const options = { ...brief, clients: 50, seed: 3 };
  expect(saturate(options)).toEqual(saturate(options));
});

describe("saturate with a custom maySend", () => {
  const short = { warmUp: milliseconds(20), length: milliseconds(20) };
  const whileBusy: ThroughputOptions["maySend"] = ({ waiting, size, underWay, window, isBusy }) =>
    underWay < window && (waiting >= size || !isBusy);

  it.each([1, 40, 400])(
    "batching while busy matches the throughput of a 1 µs batch delay: %i clients",
    (clients) => {
      const { perSecond } = saturate({ ...short, clients, maySend: whileBusy });
      expect(perSecond / saturate({ ...short, clients, delay: 1 }).perSecond).toBeCloseTo(1, 1);
    },
  );

  it("respects the window and the batch size if the rule does", () => {
    const load = { ...short, clients: 200, batch: 4, window: 2, work: free, jitter: 0 };
    const { perSecond, commandsPerSlot } = saturate({ ...load, maySend: whileBusy });
    expect([perSecond, commandsPerSlot]).toEqual([
      (2 * 4 * seconds(1)) / (2 * throughputDefaults.latency),
      4,
    ]);
  });

  it("completes no command if the rule waits for a batch that never fills", () => {
    expect(saturate({ ...short, clients: 4, maySend: ({ waiting, size }) => waiting >= size }).commands).toBe(
      0,
    );
  });
});

const load = { length: milliseconds(600), every: milliseconds(100), clients: 20 };
const cut = storage({ ...load, snapshotEvery: 50 });
const whole = storage({ ...load, snapshotEvery: Infinity });

it("log compaction keeps disk usage low, whereas an uncompacted log grows", () => {
  const [first, last] = [whole.samples[0]!, whole.samples.at(-1)!];
  expect(last.compact / first.compact).toBeGreaterThan(4);
  expect(Math.max(...cut.samples.map(({ compact }) => compact))).toBeLessThan(last.compact / 3);
});

it("storing one promise for all slots takes less space than one per slot", () => {
  for (const { compact, slotBySlot } of whole.samples) expect(slotBySlot).toBeGreaterThan(compact);
});

it("a journal write is a small fraction of the log's size", () => {
  expect(whole.journalled / whole.writes).toBeLessThan(1_000);
  expect(whole.journalled / whole.writes).toBeLessThan(whole.samples.at(-1)!.compact / 20);
});

describe.each(seedsUpTo(10))(
  "rivalDesks: two batching proposers, one temporarily partitioned (seed %i)",
  (seed) => {
    const { run, summary, trace } = rivalDesks.run({ seed });

    it("every command is executed once and in client order, although batches lose their slots", () => {
      const { lost, doubled, overtaken, settled, asked, executed } = summary;
      expect({ lost, doubled, overtaken }).toEqual({ lost: [], doubled: [], overtaken: [] });
      expect(executed).toBe(asked);
      expect(settled.filter(({ mine, chosen }) => mine.desk !== chosen.desk).length).toBeGreaterThan(5);
      expect(run.ended).toBe("quiet");
    });

    it("all nodes apply the same batch in each slot", () => {
      const log: Batch[] = [];
      for (const event of trace.events) {
        if (event.kind !== "decide" || event.decision.kind !== "applied") continue;
        const { slot, batch } = event.decision;
        log[slot] ??= batch;
        expect(sameData(log[slot], batch)).toBe(true);
      }
      expect(log.length).toBe(summary.slots);
    });
  },
);

it("naiveBatching loses the commands of a batch that loses its slot", () => {
  const { lost, settled } = rivalDesks.run({ batching: naiveBatching, trace: "off" }).summary;
  const dropped = settled
    .filter(({ mine, chosen }) => !sameData(mine, chosen))
    .flatMap(({ mine }) => mine.commands);
  expect(dropped.length).toBeGreaterThan(0);
  for (const { client, number } of dropped) {
    expect(lost).toContainEqual(expect.objectContaining({ client, number }));
  }
});

it("a batcher that requeues but lets a client's later commands go ahead breaks client order", () => {
  const hasty = {
    ...soundBatching,
    nextBatch: (desk: Parameters<typeof soundBatching.nextBatch>[0]) =>
      desk.underWay.length < desk.window ? desk.queue.slice(0, desk.size) : [],
  };
  const { overtaken, lost } = rivalDesks.run({ batching: hasty, trace: "off" }).summary;
  expect(overtaken.length).toBeGreaterThan(0);
  expect(lost).toEqual([]);
});

it("deskEvenings counts every displaced command of naiveBatching as never executed", () => {
  const evenings = deskEvenings(naiveBatching);
  expect(evenings["in a batch that lost its slot"]).toBeGreaterThan(0);
  expect(evenings["of these, never executed"]).toBe(evenings["in a batch that lost its slot"]);
});
