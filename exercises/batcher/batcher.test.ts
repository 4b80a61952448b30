import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { afterDecision, nextBatch } from "#exercise/batcher/batcher.ts";

const first = { client: 1, number: 0, askedAt: 100 };
const second = { client: 2, number: 0, askedAt: 110 };
const desk = { queue: [first], underWay: [], now: 120, size: 2, delay: 50, window: 2 };

test("a full batch is sent at once", () => {
  expect(nextBatch({ ...desk, queue: [first, second] })).toEqual([first, second]);
});

test("a partial batch waits for the delay, and no longer", () => {
  expect(nextBatch({ ...desk, now: 149 })).toEqual([]);
  expect(nextBatch({ ...desk, now: 150 })).toEqual([first]);
});

test("a client with a command in flight is held back, and the others are served", () => {
  const underWay = [{ desk: 0, commands: [first] }];
  const queue = [{ client: 1, number: 1, askedAt: 105 }, second];

  expect(nextBatch({ ...desk, underWay, queue, now: 200 })).toEqual([second]);
});

test("a chosen batch does not return to the queue", () => {
  const mine = { desk: 0, commands: [first] };

  expect(afterDecision([second], mine, structuredClone(mine))).toEqual([second]);
});

test("a lost batch returns to its place in the queue", () => {
  expect(afterDecision([first], { desk: 0, commands: [second] }, { desk: 1, commands: [] })).toEqual([
    first,
    second,
  ]);
});

test("passes the judge", () => assertPasses("#exercise/batcher/batcher.ts", import.meta.url), 120_000);
