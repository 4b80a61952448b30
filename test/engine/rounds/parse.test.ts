import { expect, test } from "vitest";
import { parseSchedule, randomSchedules, ScheduleError } from "../../../src/engine/rounds/index.ts";

const valid = { version: 1, servers: 3, clients: 1, snapshotEvery: 4, seed: 1, rounds: [] };
const period = { kind: "period", calls: ["get"] };

test.each([1, 2, 3, 4, 5, 6, 7])("every random schedule for %d servers is valid", (servers) => {
  const profile = {
    servers: [servers],
    clients: [1, 6],
    snapshotEvery: [1],
    terms: [1, 40],
    workloads: [["get"]],
    read: "get",
    hasCrashes: true,
    deadline: 5_000_000,
  };
  const schedules = randomSchedules(profile, 1);
  for (let count = 0; count < 40; count++) {
    const schedule = schedules.next().value;
    expect(parseSchedule(JSON.parse(JSON.stringify(schedule)), (name) => name === "get")).toEqual(schedule);
  }
});

test.each([
  [null, "The schedule is invalid: "],
  [{ ...valid, version: 2 }, "at version"],
  [{ ...valid, servers: 1e9 }, "at servers"],
  [{ ...valid, rounds: [{ kind: "reboot", node: 3, group: [], hops: 0 }] }, "at rounds.0.node"],
  [{ ...valid, rounds: [{ ...period, calls: ["drop table"] }] }, "at rounds.0.calls.0"],
  [{ ...valid, rounds: [{ ...period, duration: 1e12 }] }, "at rounds.0.duration"],
  [{ ...valid, rounds: Array.from({ length: 201 }, () => period) }, "at rounds"],
  [
    { ...valid, rounds: [600, 401].map((count) => ({ ...period, calls: Array(count).fill("get") })) },
    "more than 1000 calls",
  ],
  [{ ...valid, rounds: [{ ...period, deadline: 1, down: [0], cutOff: [1] }] }, "needs a connected majority"],
])("rejects invalid schedule %#", (data, message) => {
  expect(() => parseSchedule(data, (name) => name === "get")).toThrow(ScheduleError);
  expect(() => parseSchedule(data, (name) => name === "get")).toThrow(message);
});
