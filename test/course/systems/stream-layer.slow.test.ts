import { describe, expect, it } from "vitest";
import { createRandom, milliseconds, nodes, seconds } from "../../../src/protocols/core/index.ts";
import { at, randomFaults, type Scheduled } from "../../../src/engine/sim/index.ts";
import {
  streamDay,
  type ManagerState,
  type StreamDay,
  type StreamLayer,
  type StreamRules,
} from "../../../src/course/systems/stream-layer/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";

const crash = (node: number, time: number): Scheduled<StreamLayer> =>
  at(milliseconds(time), { kind: "crash", node });
const restart = (node: number, time: number): Scheduled<StreamLayer> =>
  at(milliseconds(time), { kind: "restart", node });

/** The extents as the managers know them. */
function managerStateOf({ run }: StreamDay): ManagerState {
  const managers = run.states.flatMap((state) => (state?.role === "manager" ? [state.group.replica] : []));
  return managers.toSorted((a, b) => b.next - a.next)[0]!.service;
}

/** The texts in each replica of a sealed extent; null for a node that is down. */
function replicasOf(extent: number, day: StreamDay): readonly (string | null)[] {
  return managerStateOf(day).extents[extent]!.replicas.map((node) => {
    const state = day.run.states[node];
    if (state?.role !== "extent node") return null;
    return (state.replicas[extent]?.blocks ?? []).map(({ text }) => text).join();
  });
}

describe("the stream layer", () => {
  it("appends without contacting the managers", () => {
    const day = streamDay({ blocks: 50 });
    expect(day.acknowledged).toHaveLength(50);
    const data = day.run.trace.events.filter(
      (event) => event.kind === "send" && event.message.kind !== "paxos" && event.message.kind !== "complete",
    );
    expect(data.every((event) => event.kind === "send" && event.node > 2 && event.to > 2)).toBe(true);
  });

  it("needs no manager until an extent node fails", () => {
    const managersDown = [crash(0, 700), crash(1, 700)];
    expect(streamDay({ faults: managersDown }).acknowledged).toHaveLength(100);
    const faults = [...managersDown, crash(4, 1_000)];
    const stopped = streamDay({ faults, until: seconds(3) });
    expect(stopped.acknowledged.length).toBeLessThan(50);
    const back = streamDay({ faults: [...faults, restart(0, 1_500)], until: seconds(4) });
    expect(back.acknowledged).toHaveLength(100);
  });

  it("seals a failed node's extent, and the node's replica matches the others after its restart", () => {
    const day = streamDay({ faults: [crash(4, 1_000), restart(4, 1_400)], until: seconds(4) });
    expect(managerStateOf(day).lengths).toHaveLength(1);
    const [one, ...others] = replicasOf(0, day);
    expect(one).toContain("payment 1,");
    expect(others).toEqual([one, one]);
  });
});

/** Every node but the writer may fail, and all are up again after two seconds. */
function randomFaultRun(seed: number, rules: Partial<StreamRules> = {}): StreamDay {
  const profile = { until: seconds(2), crashes: 5, pauses: 2, partitions: 1, cuts: 1 };
  return streamDay({
    seed,
    rules,
    faults: randomFaults(nodes(8), profile, createRandom(seed)),
    network: {
      latency: { kind: "log-normal", median: milliseconds(2), sigma: 0.7 },
      loss: 0.01,
      duplication: 0.05,
      ordering: "any",
    },
    until: seconds(10),
  });
}

/** A replica of a sealed extent differs from another one, though all nodes are up. */
function differs(day: StreamDay): boolean {
  return managerStateOf(day).lengths.some((_, extent) => new Set(replicasOf(extent, day)).size > 1);
}

describe("the stream layer under random faults", () => {
  const seeds = seedsUpTo(30);

  it("keeps every acknowledged block, with identical replicas", { timeout: 60_000 }, () => {
    const all = seeds.map((seed) => randomFaultRun(seed));
    expect(all.flatMap(({ run }) => (run.violation === null ? [] : [run.violation.problem]))).toEqual([]);
    expect(all.map((day) => day.acknowledged.length)).toEqual(all.map(() => 100));
    expect(all.map(differs)).toEqual(all.map(() => false));
    expect(all.some((day) => managerStateOf(day).lengths.length > 3)).toBe(true);
  });

  it(
    "violates safety if it acknowledges a block stored on only two of three replicas",
    { timeout: 60_000 },
    () => {
      const isStored = (by: readonly number[]): boolean => by.length >= 2;
      expect(seeds.some((seed) => randomFaultRun(seed, { isStored }).run.violation !== null)).toBe(true);
    },
  );
});
