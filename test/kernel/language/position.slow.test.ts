import * as fc from "fast-check";
import { expect, it } from "vitest";
import { toCodePoints, toCodeUnits } from "../../../src/kernel/language/position.ts";
import { always } from "../../support/always.ts";

it("an emoji is one code point and two code units", () => {
  expect(toCodeUnits("a😀b", 2)).toBe(3);
  expect(toCodePoints("a😀b", 3)).toBe(2);
});

it("toCodePoints inverts toCodeUnits", async () => {
  const text = fc.string({ unit: "binary" });
  await always(
    fc.property(text, fc.nat(), (source, seed) => {
      const position = seed % (Array.from(source).length + 1);
      expect(toCodePoints(source, toCodeUnits(source, position))).toBe(position);
    }),
  );
});

it("toCodeUnits clamps a position past the end of the string", () => {
  expect(toCodeUnits("😀", 9)).toBe(2);
});
