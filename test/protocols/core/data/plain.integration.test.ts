import { expect, test } from "vitest";
import { explore, StepFault } from "../../../../src/engine/check/index.ts";
import { PlainDataError, requirePlainData } from "../../../../src/protocols/core/index.ts";
import { pinger } from "../../../engine/check/pinger.ts";

class Vote {
  readonly value = 1;
}

const loop: { self?: unknown } = {};
loop.self = loop;

test.each<readonly [string, unknown]>([
  ["NaN at `list.1`", { list: [1, Number.NaN] }],
  ["-Infinity", -Infinity],
  ["a bigint", 1n],
  ["undefined in an array at `0`", [undefined]],
  ["an array with holes", Array(2)],
  ["an array with holes or named properties", Object.assign([1], { most: 1 })],
  ["a function at `act`", { act: () => 1 }],
  ["a symbol at `kind`", { kind: Symbol("kind") }],
  ["a field whose name is a symbol", { [Symbol("kind")]: 1 }],
  [
    "a getter at `now`",
    {
      get now() {
        return 1;
      },
    },
  ],
  ["a non-enumerable field at `now`", Object.defineProperty({}, "now", { value: 1 })],
  ["a Vote", new Vote()],
  ["a Date", new Date(0)],
  ["a Uint8Array", new Uint8Array(1)],
  ["a Map at `votes`", { votes: new Map() }],
  ["an object that contains itself", loop],
])("requirePlainData and explore reject %s", (what, value) => {
  expect(() => requirePlainData(value)).toThrow(PlainDataError);
  expect(() => requirePlainData(value)).toThrow(what);
  const inState = pinger({}, () => ({ state: { value }, effects: [] }));
  const inMessage = pinger({}, (state) => ({
    state,
    effects: [{ kind: "send", to: 0, message: { value } }],
  }));
  for (const model of [inState, inMessage]) expect(() => explore(model)).toThrow(StepFault);
});

test("explore treats an undefined field as missing, and -0 as 0", () => {
  const answers: readonly unknown[] = [{ count: 0 }, { count: 0, more: undefined }, { count: -0 }];
  const states = answers.map((state) => explore(pinger({}, () => ({ state, effects: [] }))).states);
  expect(new Set(states).size).toBe(1);
});
