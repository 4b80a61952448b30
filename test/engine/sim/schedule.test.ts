import { expect, it } from "vitest";
import { formatTrace, type Scheduled } from "../../../src/engine/sim/index.ts";
import { seconds } from "../../../src/protocols/core/index.ts";
import { ask, decide, inputsOf, play, send, eventsOf, type Puppet } from "./puppet.ts";

const unsorted = [ask(30, 0, send(1, "c")), ask(10, 0, send(1, "a")), ask(20, 1), ask(10, 1, send(0, "b"))];

function* inTurn(schedule: readonly Scheduled<Puppet>[]): Generator<Scheduled<Puppet>> {
  yield* schedule;
}

it("a lazy schedule gives the same trace as an array", () => {
  const sorted = unsorted.toSorted((a, b) => a.at - b.at);
  const made = play({ schedule: inTurn(sorted) });
  expect(formatTrace(made.trace)).toBe(formatTrace(play({ schedule: unsorted }).trace));
});

it("an infinite lazy schedule is consumed only up to untilTime", () => {
  function* forEver(): Generator<Scheduled<Puppet>> {
    for (let second = 1; ; second++) yield ask(seconds(second), 0);
  }
  const run = play({ schedule: forEver(), untilTime: seconds(3) });
  expect(inputsOf(run, 0)).toEqual(["request", "request", "request"]);
});

it("a lazy schedule must be in chronological order and refer to existing nodes", () => {
  expect(() => play({ schedule: inTurn(unsorted) })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A request at 10 is scheduled after an entry at 30; a schedule that is not an array must be in chronological order.]`,
  );
  expect(() => play({ schedule: inTurn([ask(0, 7)]) })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A request refers to node 7; the nodes are 0 to 1.]`,
  );
});

const question = [ask(0, 0, decide("answer"))];

it("setup.clients can follow each decision with a new request (a closed loop)", () => {
  const run = play({
    schedule: question,
    clients: ({ at, node }) => (at < 500 ? [ask(at + 200, 1 - node, decide("answer"))] : []),
  });
  expect(eventsOf(run, "request")).toEqual([
    "0 0 request",
    "200 1 request",
    "400 0 request",
    "600 1 request",
  ]);
});

it("setup.clients cannot schedule a request in the past", () => {
  expect(() =>
    play({ schedule: question, clients: ({ at }) => [ask(at - 1, 0)] }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A request is scheduled at -1; a time must be a non-negative whole number of microseconds.]`,
  );
  expect(() =>
    play({ schedule: [ask(9, 0, decide("x"))], clients: () => [ask(3, 0)] }),
  ).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: setup.clients responds to a decision at 9 with an action at 3, which is in the past.]`,
  );
});

it("setup.clients sees decisions even if they are not recorded", () => {
  const heard: string[] = [];
  const run = play({
    schedule: question,
    decisions: "off",
    clients: ({ decision }) => {
      heard.push(decision.value);
      return [];
    },
  });
  expect([run.decisions, heard]).toEqual([[], ["answer"]]);
});
