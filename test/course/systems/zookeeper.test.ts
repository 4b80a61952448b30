import { describe, expect, it } from "vitest";
import {
  watchedConfiguration,
  znodes,
  type WatchRules,
} from "../../../src/course/systems/zookeeper/index.ts";

describe("a ZooKeeper watch", () => {
  it("fires once, and must be set again by the next read", () => {
    const { latest, clients } = watchedConfiguration.run().summary;
    const [again, once] = clients;
    expect(latest).toBe(4);
    expect(once).toMatchObject({ events: 1, read: [0] });
    expect(again!.read.at(-1)).toBe(latest);
    expect(again!.events).toBeLessThan(latest);
  });

  it("sends unrequested events if a faulty server does not remove it after it fires", () => {
    const stays: WatchRules = { remaining: (watches) => watches };
    const [, once] = watchedConfiguration.run({ rules: stays }).summary.clients;
    expect(once!.events).toBe(4);
  });
});

it("closing a ZooKeeper session deletes only that session's ephemeral znodes", () => {
  const create = (path: string, owner: number | null) =>
    ({ kind: "create", path, isSequential: owner !== null, owner }) as const;
  const commands = [create("/e/", 4), create("/e/", 5), create("/stays", null)];
  const full = commands.reduce((state, command) => znodes.apply(state, command).state, znodes.initial);
  expect(Object.keys(full.tree)).toEqual(["/e/0", "/e/1", "/stays"]);
  const closed = znodes.apply(full, { kind: "close", clients: [4] }).state;
  expect(Object.keys(closed.tree)).toEqual(["/e/1", "/stays"]);
  // A number is never used again.
  expect(znodes.apply(closed, create("/e/", 6)).result).toBe("/e/2");
});
