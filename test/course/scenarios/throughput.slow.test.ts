import { describe, expect, it } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import {
  saturate,
  storage,
  throughputDefaults,
  type ThroughputOptions,
} from "../../../src/course/scenarios/index.ts";
import { json, messagePack } from "../../../src/engine/wire/index.ts";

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
