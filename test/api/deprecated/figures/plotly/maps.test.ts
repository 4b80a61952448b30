import { describe, expect, it } from "vitest";
import { collisions, sweepHere } from "../../../../../src/experiments/sweeps/index.ts";
import { outcomeMap, quorumIntersection } from "../../../../../src/api/deprecated/figures/plotly/maps.ts";
import { sweepMap } from "../../../../../src/api/figures.ts";

const options = {
  title: "Collisions",
  x: "gap",
  y: "jitter",
  measure: "collided",
  xTitle: "gap (ms)",
  yTitle: "jitter (ms)",
} as const;

describe("sweepMap", () => {
  it("shows each point's mean in a cell and in the alt text", () => {
    const sweep = sweepHere(collisions, { set: { gap: [1, 16], jitter: [1, 8] }, seeds: 20 });
    const { data, alt } = sweepMap(sweep, options);
    const means = sweep.summary.map(({ measures }) => measures.collided.mean!.value);
    expect(data[0]).toMatchObject({
      x: ["1", "16"],
      y: ["1", "8"],
      z: [
        [means[0], means[2]],
        [means[1], means[3]],
      ],
    });
    expect(alt).toContain(`At 8: ${means[1]}, ${means[3]}.`);
  });

  it("rejects a sweep in which a third parameter varies", () => {
    const sweep = sweepHere(collisions, { set: { gap: [1], jitter: [1], proposers: [2, 3] }, seeds: 2 });
    expect(() => sweepMap(sweep, options)).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: sweepMap can vary only gap and jitter. Give "proposers" a single value, or draw one map for each of its values.]`,
    );
  });
});

describe("outcomeMap", () => {
  const words = { title: "Duels", xTitle: "apart (ms)", yTitle: "wait (ms)", unit: "ballots" };
  const figure = outcomeMap(
    [
      { x: 2, y: 0, value: null },
      { x: 1, y: 0, value: 5 },
      { x: 1, y: 8, value: 2 },
      { x: 2, y: 8, value: 3 },
    ],
    words,
  );

  it("has a cell per run, and marks non-terminating runs with a cross", () => {
    expect(figure.data).toMatchObject([
      {
        type: "heatmap",
        x: [1, 2],
        y: [0, 8],
        z: [
          [5, null],
          [2, 3],
        ],
      },
      { type: "scatter", x: [2], y: [0], marker: { symbol: "x" }, name: "never ends" },
    ]);
  });

  it("summarises the runs in its alt text, and rejects an empty list", () => {
    expect(figure.alt).toMatchInlineSnapshot(
      `"A map of 4 runs: apart (ms) on the x axis, wait (ms) on the y axis. 1 never end: at x = 2 to 2 and y = 0 to 0. The others need 2 to 5 ballots."`,
    );
    expect(() => outcomeMap([], words)).toThrow("give at least one outcome");
  });
});

it("quorumIntersection shows the minimum overlap for each pair of quorum sizes", () => {
  const [map] = quorumIntersection(5).data as unknown as readonly {
    readonly z: readonly (readonly number[])[];
  }[];
  expect(map?.z[2]?.[2]).toBe(1);
  expect(map?.z[0]?.[3]).toBe(0);
  expect(map?.z[4]?.[4]).toBe(5);
  expect(() => quorumIntersection(0)).toThrow("draws 1 to 300 acceptors; got 0");
});
