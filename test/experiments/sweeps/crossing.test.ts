import { describe, expect, it } from "vitest";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { crossing, experiment, fastOrClassic, runSweep } from "../../../src/experiments/sweeps/index.ts";

const about = {
  name: "lines",
  question: "Where do they cross?",
  measures: { height: { title: "height", unit: "m" } },
};
const between = { first: "first", second: "second" } as const;

/** A line that falls from 30 by 2 at each step, and a level one; both shaken by the same dice if they have a seed in common. */
const lines = experiment({
  ...about,
  parameters: { line: ["falling", "level"], x: [0, 5, 10, 15] },
  seeds: 20,
  run({ line, x }, seed) {
    const shaken = createRandom(seed).integer(-100, 100);
    const own = createRandom(seed * 2 + (line === "level" ? 0 : 1)).unit() - 0.5;
    return { height: (line === "level" ? 15 : 30 - 2 * x) + shaken + own };
  },
});
const options = { x: "x", y: "height", by: "line", between: { first: "falling", second: "level" } } as const;

describe("crossing", () => {
  it("interpolates between grid points, pairing runs by seed", () => {
    const found = crossing(runSweep(lines), options);
    // The dice that all share, a hundred metres up or down, make no difference.
    expect(found?.at).toBeCloseTo(7.5, 0);
    expect(found!.low).toBeLessThan(found!.at);
    expect(found!.high).toBeGreaterThan(found!.at);
    expect(found!.high - found!.low).toBeLessThan(1);
  });

  it("does not depend on the order of the two lines", () => {
    const sweep = runSweep(lines);
    const turned = crossing(sweep, { ...options, between: { first: "level", second: "falling" } });
    expect(turned?.at).toBeCloseTo(crossing(sweep, options)!.at);
  });

  it("returns null if the lines do not cross", () => {
    expect(crossing(runSweep(lines, { set: { x: [0, 5] } }), options)).toBeNull();
  });
});

describe("crossing, for lines that touch or cross repeatedly", () => {
  /** The height of the first line above the second at 1, 2, 3, …; every run measures the same. */
  const found = (...heights: readonly number[]) => {
    const shapes = experiment({
      ...about,
      parameters: { line: ["first", "second"], x: heights.map((_, nth) => nth + 1) },
      seeds: 2,
      run: ({ line, x }) => ({ height: line === "first" ? heights[x - 1]! : 0 }),
    });
    return crossing(runSweep(shapes), { ...options, between });
  };

  it("returns null if the lines only touch or coincide", () => {
    expect(found(0, 0, 0)).toBeNull();
    expect(found(0, 0, 0, -1, -2)).toBeNull();
    expect(found(0, 1, 2, 3)).toBeNull();
    expect(found(2, 1, 0, 1)).toBeNull();
    expect(found(2, 0, 0, 0)).toBeNull();
  });

  it("returns the midpoint of a stretch in which the lines are equal", () => {
    expect(found(1, 0, 0, 0, -1)).toEqual({ at: 3, low: 2, high: 4, later: [] });
  });

  it("reports every crossing", () => {
    const first = { at: 1.5, low: 1.5, high: 1.5 };
    expect(found(-1, 1, 1, -1)).toEqual({ ...first, later: [{ at: 3.5, low: 3.5, high: 3.5 }] });
  });

  it("rarely reports a crossing between identical designs", () => {
    const same = experiment({
      ...about,
      parameters: { line: ["first", "second"], x: [1, 2, 3, 4, 5, 6, 7, 8] },
      seeds: 20,
      run: ({ line, x }, seed) => ({ height: createRandom(seed, `${line} ${x}`).unit() }),
    });
    const crossings = Array.from({ length: 100 }, (_, nth) =>
      crossing(runSweep(same, { firstSeed: 1 + 20 * nth }), { ...options, between }),
    );
    expect(crossings.filter((one) => one !== null).length).toBeLessThan(3);
  });
});

describe("fast-or-classic", () => {
  it("has coordinated recovery slower than Paxos while half of the fast rounds collide, and faster later", () => {
    const sweep = runSweep(fastOrClassic, {
      set: { protocol: ["classic", "fast, coordinated recovery"], gap: [0.5, 8] },
      seeds: 150,
    });
    const found = crossing(sweep, {
      x: "gap",
      y: "time",
      by: "protocol",
      between: { first: "fast, coordinated recovery", second: "classic" },
    });
    expect(found!.at).toBeGreaterThan(0.5);
    expect(found!.at).toBeLessThan(8);
  });
});
