import { expect, test } from "vitest";
import {
  colourIndex,
  hueAmong,
  hueInLog,
  inOrderOfHues,
  neutralHue,
  noOpHue,
  shapeIndex,
} from "../../src/figures/hues.ts";
import { hueClass } from "../../src/figures/sheet/marks.ts";

const huesOf = (...values: readonly string[]) => values.map((value) => hueAmong(values, value));

test("values take the hues in order if neither the drains nor the pumps are among them", () => {
  expect(huesOf("roads", "A", "pumps + drains")).toEqual([0, 1, 2]);
});

test("the drains and the pumps have their hues by name, and no other value takes either", () => {
  expect(huesOf("pumps", "drains")).toEqual([1, 0]);
  expect(huesOf("roads", "the pumps", "lights")).toEqual([2, 1, 3]);
  expect(huesOf("roads", "drains")).toEqual([2, 0]);
  expect(huesOf("the drains", "drains")).toEqual([0, 2]);
});

test("a string that is not among the values has no hue", () => {
  expect(["drains", undefined].map((value) => hueAmong(["pumps"], value))).toEqual([-1, -1]);
});

test("values differ in shape once their colours repeat, and still keep off the pinned colours", () => {
  const [, ...others] = huesOf("pumps", ...Array.from({ length: 16 }, (_, nth) => `plan ${nth}`));
  expect(new Set(others.map((hue) => `${colourIndex(hue)} ${shapeIndex(hue)}`)).size).toBe(16);
  expect(new Set(others.map(colourIndex))).toEqual(new Set([2, 3, 4, 5]));
});

const payments = (count: number) => Array.from({ length: count }, (_, nth) => `pay ${nth}`);
const logHuesOf = (values: readonly string[], rivals: readonly string[] = []) =>
  values.map((value) => hueInLog(inOrderOfHues(values, new Set(rivals)), value));

test.each([[payments(8)], [[...payments(6), "pumps", "drains"]]])(
  "eight values of a log have different colours, and only a no-op is grey: %j",
  (values) => {
    const [noOp, ...hues] = logHuesOf(["no-op", ...values]);
    expect(noOp).toBe(noOpHue);
    expect(new Set(hues.map(hueClass)).size).toBe(8);
    expect(hues).not.toContain(neutralHue);
  },
);

test("a longer log keeps its colours for the rivals in a slot, and then for the latest values", () => {
  const hues = logHuesOf(payments(10), ["pay 0", "pay 1"]);
  expect(payments(10).filter((_, nth) => hues[nth] === neutralHue)).toEqual(["pay 2", "pay 3"]);
});
