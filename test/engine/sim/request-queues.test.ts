import { expect, test } from "vitest";
import type { Scheduled } from "../../../src/engine/sim/index.ts";
import { ask, decide, fault, play, eventsOf, type Puppet } from "./puppet.ts";

const waiting = (waitsFor: "node" | "reply", request: Scheduled<Puppet>): Scheduled<Puppet> => ({
  ...request,
  waitsFor,
});

test("a request that waits for its node arrives after the restart, and an ordinary one is lost", () => {
  const schedule = [fault(1, "crash"), ask(2, 1), waiting("node", ask(3, 1)), waiting("node", ask(4, 1))];
  const run = play({ schedule: [...schedule, fault(9, "restart")] });
  expect(eventsOf(run, "request")).toEqual(["9 1 request", "9 1 request"]);
});

test("a request that waits for a reply follows the node's next decision, but not before its own time", () => {
  const calls = [ask(1, 1), ask(2, 1, decide("second")), ask(30, 1), ask(40, 1)];
  const run = play({
    schedule: [...calls.map((call) => waiting("reply", call)), ask(20, 1, decide("first"))],
  });
  expect(eventsOf(run, "request", "decide")).toEqual([
    "1 1 request",
    "20 1 request",
    "20 1 decide",
    "20 1 request",
    "20 1 decide",
    "30 1 request",
  ]);
});
