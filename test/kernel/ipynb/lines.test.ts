import * as fc from "fast-check";
import { expect, it } from "vitest";
import { joinLines, splitLines } from "../../../src/kernel/ipynb/serialize.ts";
import { always } from "../../support/always.ts";

it("splitLines splits after Python's line terminators, and keeps them", () => {
  expect(splitLines("a\nb\r\nc\rd\u2028e\u0085f")).toEqual([
    "a\n",
    "b\r\n",
    "c\r",
    "d\u2028",
    "e\u0085",
    "f",
  ]);
});

it("splitLines returns no empty line for an empty string or a trailing newline", () => {
  expect(splitLines("")).toEqual([]);
  expect(splitLines("a\n")).toEqual(["a\n"]);
});

it("joinLines inverts splitLines", async () => {
  await always(fc.property(fc.string({ unit: "grapheme" }), (text) => joinLines(splitLines(text)) === text));
});

it("joinLines accepts only strings and arrays of strings", () => {
  expect(joinLines(["a", "b"])).toBe("ab");
  expect(joinLines("ab")).toBe("ab");
  expect(joinLines(["a", 1])).toBeUndefined();
  expect(joinLines(undefined)).toBeUndefined();
});
