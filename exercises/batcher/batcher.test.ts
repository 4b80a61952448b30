import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { nextBatch, requeue } from "#exercise/batcher/batcher.ts";

const first = { client: 1, number: 0, askedAt: 100 };
const second = { client: 2, number: 0, askedAt: 110 };
const input = { queue: [first], inFlight: [], now: 120, size: 2, delay: 50, window: 2 };

test("a full batch is sent at once", () => {
  expect(nextBatch({ ...input, queue: [first, second] })).toEqual([first, second]);
});

test("a partial batch waits for the delay, and no longer", () => {
  expect(nextBatch({ ...input, now: 149 })).toEqual([]);
  expect(nextBatch({ ...input, now: 150 })).toEqual([first]);
});

test("a client with a command in flight is held back, and the others are served", () => {
  const inFlight = [{ proposer: 0, commands: [first] }];
  const queue = [{ client: 1, number: 1, askedAt: 105 }, second];

  expect(nextBatch({ ...input, inFlight, queue, now: 200 })).toEqual([second]);
});

test("a chosen batch does not return to the queue", () => {
  const mine = { proposer: 0, commands: [first] };

  expect(requeue([second], mine, structuredClone(mine))).toEqual([second]);
});

test("a lost batch returns to its place in the queue", () => {
  expect(requeue([first], { proposer: 0, commands: [second] }, { proposer: 1, commands: [] })).toEqual([
    first,
    second,
  ]);
});

test("passes the judge", () => assertPasses("#exercise/batcher/batcher.ts", import.meta.url), 120_000);
