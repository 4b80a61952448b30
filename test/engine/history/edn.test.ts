import { expect, it } from "vitest";
import { readEdn } from "../../../src/engine/history/edn.ts";

const value = (text: string): unknown => readEdn(text)[0]?.value;

it.each([
  ["nil", null],
  ["true", true],
  [":a/b", ":a/b"],
  ["sym", "sym"],
  ["constructor", "constructor"],
  ["-12", -12],
  ["+3N", 3],
  ["1.5M", 1.5],
  ["2/3", "2/3"],
  ["9007199254740993", "9007199254740993"],
  [String.raw`"a\"b\né\\"`, 'a"b\né\\'],
  [String.raw`\n`, "n"],
  [String.raw`\newline`, "\n"],
  [String.raw`\(`, "("],
  ["##NaN", "##NaN"],
  ["{:a 1, :b [2 (3 4)]}", { ":a": 1, ":b": [2, [3, 4]] }],
  ['{"a" 1}', { a: 1 }],
  ["#:op{:f :read, :x/y 1}", { ":op/f": ":read", ":x/y": 1 }],
  ["#{3 1 2}", { "#{}": [1, 2, 3] }],
  ["#jepsen.history.Op{:f :read}", { ":f": ":read" }],
  ['#inst "2026-01-01T00:00:00Z"', "2026-01-01T00:00:00Z"],
  ["^{:line 4} ^:private {:a 1}", { ":a": 1 }],
  ["#_ #_ 1 2 3", 3],
  ["; a note\n{:a ; another\n 1}", { ":a": 1 }],
])("readEdn parses %j", (text, expected) => {
  expect(value(text)).toEqual(expected);
});

it("readEdn records the line on which each item begins", () => {
  const lines = (text: string): readonly number[] => readEdn(text).map(({ line }) => line);
  expect(lines("{:a 1}\n{:b\n 2}\n{:c 3}")).toEqual([1, 2, 4]);
  expect(lines("\n[{:a 1}\n {:b\n 2}\n {:c 3}]")).toEqual([2, 3, 5]);
  expect(lines("({:a 1} #_{:b 2}\n {:c 3})")).toEqual([1, 2]);
});

it.each([
  ["{:a 1}\n{:b", "Line 2: unterminated value: the file is truncated"],
  ['{:a 1}\n{:b "x', "Line 2: unterminated value"],
  ["[{:a 1}\n {:b 2}", "Line 1: unterminated value"],
  ["[{:a 1}\n {:b 2]", 'Line 2: "]" does not match the "{" on line 2'],
  ["{:a 1}}", 'Line 1: unmatched "}"'],
  ["{:a 1 :b}", "Line 1: the map on this line has a key without a value (:b)"],
  ["[".repeat(5_000), "Line 1: values are nested more than 1,000 levels deep"],
  ["'".repeat(5_000), "Line 1: values are nested more than 1,000 levels deep"],
])("readEdn rejects %j with a line number", (text, words) => {
  expect(() => readEdn(text)).toThrow(words);
});
