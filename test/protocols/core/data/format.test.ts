import { expect, it } from "vitest";
import { formatData, requireCounts } from "../../../../src/protocols/core/index.ts";

it.each([
  [
    { kind: "promise", ballot: { round: 2, node: 1 }, accepted: null },
    "promise (ballot 2:1, accepted nothing)",
  ],
  [{ kind: "ping" }, "ping"],
  [{ value: "drains", votes: [0, 2] }, "(value “drains”, votes [0, 2])"],
])("formatData formats a message or a state: %j", (data, words) => {
  expect(formatData(data)).toBe(words);
});

it.each([
  [{}, "{}"],
  [{ value: {} }, "(value {})"],
  [{ kind: "promise", accepted: {} }, "promise (accepted {})"],
  [[{}, []], "[{}, []]"],
  ["", "“”"],
  [new Set([1, 2]), "{1, 2}"],
  [new Set(), "{}"],
  [new Map([["drains", 3]]), "{“drains” 3}"],
])("formatData shows empty values and collections: %j", (data, words) => {
  expect(formatData(data)).toBe(words);
});

it("formatData prints NaN, Infinity and bigints", () => {
  expect(formatData([NaN, Infinity, 12n])).toBe("[NaN, Infinity, 12]");
});

it("formatData prints a numeric kind and a non-numeric round as ordinary fields", () => {
  expect(formatData({ kind: 5, round: 1 })).toBe("(kind 5, round 1)");
  expect(formatData({ round: "first", node: null })).toBe("(round “first”, node nothing)");
});

it("requireCounts accepts positive integers and Infinity", () => {
  expect(() => requireCounts({ window: 1, snapshotEvery: Infinity })).not.toThrow();
});

it.each([0, -1, 1.5, Number.NaN])("requireCounts rejects %s and names the setting", (value) => {
  expect(() => requireCounts({ window: 1, snapshotEvery: value })).toThrow(
    `snapshotEvery must be a positive integer or Infinity; got ${value}.`,
  );
});
