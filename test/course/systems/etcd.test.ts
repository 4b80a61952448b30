import { describe, expect, it } from "vitest";
import { seconds } from "../../../src/protocols/core/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import {
  controller,
  etcd,
  kubernetes,
  quorumLost,
  quorumLostMoments,
  staleList,
  store,
  type Etcd,
  type Kubernetes,
} from "../../../src/course/systems/etcd/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { crash, submit } from "../../../src/course/scenarios/schedule.ts";

const seeds = seedsUpTo(8);

describe("etcd: a client that writes from a stale list", () => {
  it("is rejected, lists again, and preserves the concurrent update", () => {
    for (const seed of seeds) {
      const { stored, refused } = staleList.run({ seed }).summary;
      expect(stored).toEqual({ pumps: 5, version: "v2" });
      expect(refused).toBeGreaterThan(0);
    }
  });

  it("overwrites the concurrent update if it does not compare revisions", () => {
    expect(staleList.run({ compares: false }).summary.stored).toEqual({ pumps: 3, version: "v2" });
  });
});

describe("Kubernetes when etcd loses members", () => {
  const { crash, restart, end } = quorumLostMoments;

  it("keeps existing pods running but starts none until the quorum is restored", () => {
    for (const seed of seeds) {
      const { pumps } = quorumLost.run({ seed }).summary;
      expect(pumps.filter(({ from }) => from >= crash && from < restart)).toEqual([]);
      const before = pumps.filter(({ from }) => from < crash);
      expect(before).toHaveLength(3);
      for (const { machine: name, until } of before) expect(until > restart).toBe(name !== "Kurla");
      expect(pumps.filter(({ until }) => until === end)).toHaveLength(5);
    }
  });

  it("keeps starting pods if one of three members crashes", () => {
    const { pumps } = quorumLost.run({ crashes: 1 }).summary;
    expect(pumps.filter(({ from }) => from > crash && from < restart)).toHaveLength(3);
  });
});

it("an etcd watch misses no update when its member crashes", () => {
  const run = simulate<Etcd<Kubernetes>>({
    protocol: etcd(kubernetes),
    nodes: 7,
    seed: 1,
    schedule: [
      submit(controller, { pumps: 2 }, seconds(1)),
      crash(0, seconds(2)),
      submit(controller, { pumps: 4 }, seconds(2.1)),
    ],
    untilTime: seconds(4),
  });
  const views = run.states.flatMap((state) => (state !== null && "view" in state ? [state.view] : []));
  expect(views).toHaveLength(4);
  for (const { revision, entries } of views) {
    expect(revision).toBe(views[0]!.revision);
    expect(entries).toEqual(views[0]!.entries);
  }
  expect(Object.keys(views[0]!.entries).filter((key) => key.startsWith("pump "))).toHaveLength(4);
});

it("the etcd store writes only at the expected revision, and deletes keys with their lease", () => {
  const put = (value: string, ifRevision: number | null) =>
    ({ kind: "put", key: "a", value, ifRevision, lease: 7 }) as const;
  const first = store.apply(store.initial, put("1", 0));
  expect(first.result).toEqual({ isDone: true, revision: 1 });
  expect(store.apply(first.state, put("2", 0)).result.isDone).toBe(false);
  expect(store.apply(first.state, put("2", 1)).result).toEqual({ isDone: true, revision: 2 });
  const revoked = store.apply(first.state, { kind: "revoke", leases: [7] }).state;
  expect(revoked.entries).toEqual({});
  expect(revoked.history.at(-1)).toEqual({ revision: 2, key: "a", entry: null });
});
