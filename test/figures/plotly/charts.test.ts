import { describe, expect, it } from "vitest";
import { messagesByKind, timeToDecide, type PlotlyFigure } from "../../../src/figures/index.ts";
import { seconds } from "../../../src/protocols/core/index.ts";
import { calm, drains, fiveNames, propose, story, troubled } from "../support/runs.ts";
import { describeGallery, seriesOf } from "../support/charts.ts";
import { sum } from "../../course/scenarios/support.ts";

const many = Array.from(
  { length: 60 },
  (_, seed) => story({ names: fiveNames, seed, schedule: [propose(0, drains)] }).trace,
);

describeGallery({
  messagesByKind: messagesByKind(troubled().trace),
  timeToDecide: timeToDecide(many),
  "timeToDecide of several sets": timeToDecide({ "five nodes": many, "three nodes": [calm().trace] }),
});

it("messagesByKind adds up to the number of messages sent", () => {
  const { trace } = troubled();
  const sent = trace.events.filter(({ kind }) => kind === "send").length;
  expect(sum(seriesOf(messagesByKind(trace)).flatMap(({ x }) => x))).toBe(sent);
});

it("timeToDecide counts every decided run in its histogram and marks the percentiles", () => {
  const durations = Array.from({ length: 100 }, (_, index) => (index + 1) * 1_000);
  const figure = timeToDecide([...durations, null]);
  expect(sum(seriesOf(figure)[0]?.y ?? [])).toBe(100);
  expect(figure.layout.annotations?.map(({ text }) => text)).toEqual(["p50 50 ms", "p90 90 ms", "p99 99 ms"]);
  expect(figure.title).toMatchInlineSnapshot(
    `"Time to the first decision in 100 runs (1 more were still undecided)"`,
  );
});

it("timeToDecide ends a curve at the fraction of runs that decided", () => {
  const [curve] = seriesOf(timeToDecide({ "a duel": [1_000, 2_000, null, null] }));
  expect(curve?.y).toEqual([0, 0.25, 0.5]);
});

it("timeToDecide throws if no run decided", () => {
  expect(() => timeToDecide([null, null])).toThrow("none of the runs (2) reached a decision");
});

const times = [seconds(1), seconds(2)];
const styles = (figure: PlotlyFigure) =>
  Object.fromEntries(seriesOf(figure).map(({ name, line: { color, dash } }) => [name, { color, dash }]));

it("timeToDecide keeps each series' colour across charts with sameColoursAs", () => {
  const all = { "at once": times, doubling: times, "a leader": times };
  const some = { "a leader": times, "your rule": times, doubling: times };
  const first = styles(timeToDecide(all));
  const second = styles(timeToDecide(some, { sameColoursAs: Object.keys(all) }));
  expect(second["doubling"]).toEqual(first["doubling"]);
  expect(second["a leader"]).toEqual(first["a leader"]);
  expect(Object.values(first)).not.toContainEqual(second["your rule"]);
});

describe("timeToDecide on a logarithmic axis", () => {
  const figure = timeToDecide(
    { "at once": [null, null], doubling: [1_000, null, 4_000, 50_000], dice: [2_000, 3_000] },
    { timeAxis: "log" },
  );

  it("shows each series' share of undecided runs in the legend, even if no run decided", () => {
    expect(figure.data.map(({ name }) => name)).toEqual([
      "at once: 100 % undecided",
      "doubling: 25 % undecided",
      "dice",
    ]);
    expect(figure.layout.xaxis).toMatchObject({ type: "log", ticktext: ["1", "2", "5", "10", "20", "50"] });
    expect(figure.alt).toContain("at once: none of 2 decided.");
  });

  it("draws each curve from the shortest time to the longest, never from 0", () => {
    for (const { x } of seriesOf(figure)) {
      expect(x[0]).toBe(1);
      expect(x.at(-1)).toBe(50);
    }
  });

  it("does not round 499 undecided runs of 500 up to 100 %", () => {
    const nearly = timeToDecide(
      { duel: [1, ...Array.from({ length: 499 }, () => null)] },
      { timeAxis: "log" },
    );
    expect(nearly.data[0]?.name).toBe("duel: > 99 % undecided");
  });
});
