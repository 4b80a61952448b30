import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { milliseconds, minutes } from "../../../src/protocols/core/index.ts";
import { compressedScale, linearScale } from "../../../src/figures/space-time/time-scale.ts";
import { always } from "../../support/always.ts";

const extent = { left: 100, right: 900 };

test.each([
  [{ from: 0, to: 900 }, "virtual time (µs)"],
  [{ from: 0, to: milliseconds(46) }, "virtual time (ms)"],
  [{ from: 0, to: milliseconds(46_000) }, "virtual time (s)"],
  [{ from: 0, to: minutes(46) }, "virtual time (min)"],
])("linearScale picks a suitable time unit for the range %o", (range, title) => {
  const scale = linearScale(range, extent);
  expect(scale.title).toBe(title);
  expect(scale.ticks.length).toBeGreaterThan(4);
  expect(scale.ticks.length).toBeLessThan(14);
});

test("linearScale labels a late range relative to a round offset", () => {
  const range = { from: minutes(10) - milliseconds(100), to: minutes(10) + milliseconds(1_500) };
  const { title, ticks, x } = linearScale(range, extent);
  expect(title).toBe("time after 10 min (ms)");
  expect(ticks.find(({ label }) => label === "0")?.x).toBeCloseTo(x(minutes(10)));
});

describe("compressedScale", () => {
  const moments = [0, milliseconds(20), milliseconds(40), minutes(30), minutes(30) + milliseconds(10)];
  const range = { from: 0, to: minutes(30) + milliseconds(10) };
  const scale = compressedScale(range, moments, milliseconds(100), extent);

  test("replaces an idle half hour with an axis break", () => {
    expect(scale.breaks).toHaveLength(1);
    expect(scale.breaks[0]?.skipped).toBe(minutes(30) - milliseconds(40));
    expect(scale.x(milliseconds(40))).toBeGreaterThan(400);
  });

  test("is monotonic and stays within its extent", async () => {
    await always(
      fc.property(fc.nat(range.to), fc.nat(range.to), (a, b) => {
        const [earlier, later] = a < b ? [a, b] : [b, a];
        expect(scale.x(earlier)).toBeLessThanOrEqual(scale.x(later));
        expect(scale.x(earlier)).toBeGreaterThanOrEqual(extent.left);
        expect(scale.x(later)).toBeLessThanOrEqual(extent.right);
      }),
    );
  });

  test("keeps tick labels apart", () => {
    const xs = scale.ticks.map(({ x }) => x);
    const gaps = xs.slice(1).map((x, index) => x - (xs[index] ?? 0));
    expect(Math.min(...gaps)).toBeGreaterThan(36);
  });

  test("leaves out only the longest idle periods if there are too many", () => {
    const busy = Array.from({ length: 200 }, (_, nth) => milliseconds(20 * nth));
    const until = minutes(1);
    const scale = compressedScale({ from: 0, to: until }, [...busy, until], milliseconds(5), extent);
    expect(scale.breaks.map(({ skipped }) => skipped)).toEqual([until - busy.at(-1)!]);
  });

  test("has no breaks if there is no idle period", () => {
    expect(compressedScale({ from: 0, to: 1000 }, [0, 500], 800, extent).breaks).toEqual([]);
  });
});
