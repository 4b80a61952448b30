import { expect, it } from "vitest";
import { formatTrace, type Scheduled } from "../../../src/engine/sim/index.ts";
import { seconds } from "../../../src/protocols/core/index.ts";
import { ask, decide, heardBy, play, send, told, type Puppet } from "./puppet.ts";

const unsorted = [ask(30, 0, send(1, "c")), ask(10, 0, send(1, "a")), ask(20, 1), ask(10, 1, send(0, "b"))];

function* inTurn(schedule: readonly Scheduled<Puppet>[]): Generator<Scheduled<Puppet>> {
  yield* schedule;
}

it("a schedule that is made as it goes gives the same trace as a list", () => {
  const sorted = unsorted.toSorted((a, b) => a.at - b.at);
  const made = play({ schedule: inTurn(sorted) });
  expect(formatTrace(made.trace)).toBe(formatTrace(play({ schedule: unsorted }).trace));
});

it("a schedule that is made as it goes is asked for no more than comes to pass", () => {
  function* forEver(): Generator<Scheduled<Puppet>> {
    for (let second = 1; ; second++) yield ask(seconds(second), 0);
  }
  const run = play({ schedule: forEver(), untilTime: seconds(3) });
  expect(heardBy(run, 0)).toEqual(["request", "request", "request"]);
});

it("a schedule that is no list has to come in order", () => {
  expect(() => play({ schedule: inTurn(unsorted) })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A request at 10 is scheduled after an entry at 30; a schedule that is not an array must be in chronological order.]`,
  );
  expect(() => play({ schedule: inTurn([ask(0, 7)]) })).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A request refers to node 7; the nodes are 0 to 1.]`,
  );
});

const question = [ask(0, 0, decide("answer"))];

it("a client that has been answered asks again: a closed loop", () => {
  const run = play({
    schedule: question,
    clients: ({ at, node }) => (at < 500 ? [ask(at + 200, 1 - node, decide("answer"))] : []),
  });
  expect(told(run, "request")).toEqual(["0 0 request", "200 1 request", "400 0 request", "600 1 request"]);
});

it("a client cannot ask before it has been answered", () => {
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

it("decisions need not be kept to be heard of", () => {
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
