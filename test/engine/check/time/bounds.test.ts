import { expect, test } from "vitest";
import { explore, Walks } from "../../../../src/engine/check/index.ts";
import { pinger } from "../pinger.ts";

const tick = 10;

test.each([
  ["a tick of no length", { time: { tick: 0 } }, "model.time.tick must be at least 1"],
  ["part of a microsecond", { time: { tick, delay: { max: 20.5 } } }, "model.time.delay.max must be"],
  ["a clock that stands still", { time: { tick, drift: 1 } }, "model.time.drift must be at least 0"],
  ["many clocks that drift", { nodes: 11, time: { tick, drift: 0.1 } }, "supports at most 10 nodes"],
  [
    "a shortest delay above the longest",
    { time: { tick, delay: { min: 10, max: 5 } } },
    "min 10 is greater than max 5",
  ],
  [
    "an eventually",
    { time: { tick }, eventually: [{ name: "x", holds: () => true }] },
    "omit either `eventually` or `time`",
  ],
  ["timers that wait", { time: { tick }, timers: "when quiet" }, "timers fire when they are due"],
  [
    "a message set that forgets",
    { time: { tick, delay: { max: 20 } }, network: { kind: "set" } },
    "keeps messages forever",
  ],
])("explore rejects a timed model with %s", (_, changes, sentence) => {
  expect(() => explore(pinger(changes))).toThrow(sentence);
});

test("Walks rejects a timed model", () => {
  expect(() => new Walks(pinger({ time: { tick } }), 1)).toThrow("Random walks do not support `time`");
});
