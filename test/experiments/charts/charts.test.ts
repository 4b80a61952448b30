import { describe, expect, it } from "vitest";
import {
  experiment,
  formatJson,
  meanOf,
  parseJson,
  runSweep,
} from "../../../src/experiments/sweeps/index.ts";
import {
  figureOf,
  sweepBars,
  sweepDistribution,
  sweepLines,
  sweepTable,
} from "../../../src/experiments/charts/index.ts";

/** It takes `size × work` ms, and one more or less; nothing ever finishes with a work of 9. */
const errand = experiment({
  name: "errands",
  question: "How long does it take?",
  parameters: { size: [1, 2, 4], work: [1, 3, 9] },
  measures: { took: { title: "time taken", unit: "ms" }, tries: { title: "tries", unit: "tries" } },
  seeds: 20,
  plot: {
    kind: "lines",
    title: "Errands",
    x: "size",
    y: ["took"],
    xScale: "log",
    words: { work: { title: "work of", unit: "units" } },
  },
  run: ({ size, work }, seed) => ({
    took: work === 9 ? null : size * work + (seed % 2 === 0 ? 1 : -1),
    tries: work,
  }),
});
const errands = runSweep(errand);
const figure = sweepLines(errands, { x: "size", y: "took", xScale: "log", title: "Errands" });

describe("sweepLines", () => {
  it("draws a line through the means for each value of the other parameters", () => {
    expect(figure.data).toMatchObject([
      { name: "work 1", y: [1, 2, 4] },
      { name: "work 3", x: [1, 2, 4], y: [3, 6, 12] },
      { name: "work 9", y: [null, null, null] },
    ]);
  });

  it("says under the chart how many runs have no result", () => {
    const { length } = errands.runs;
    expect(JSON.stringify(figure.layout).replaceAll("<br>", " ")).toContain(
      `no result in ${length / 3} of the ${length} runs`,
    );
    const complete = sweepLines(runSweep(errand, { set: { work: [3] } }), { x: "size", y: "took" });
    expect(JSON.stringify(complete.layout)).not.toContain("result");
  });

  it("requires a numeric x parameter, but can group by a string", () => {
    const modes = runSweep(
      experiment({
        name: "modes",
        question: "Which is faster?",
        parameters: { size: [1, 2], mode: ["fast", "slow"] },
        measures: { took: { title: "time taken", unit: "ms" } },
        seeds: 1,
        run: ({ size, mode }) => ({ took: mode === "fast" ? size : 3 * size }),
      }),
    );
    expect(sweepLines(modes, { x: "size", y: "took", by: "mode" }).data).toMatchObject([
      { name: "fast", y: [1, 2] },
      { name: "slow", y: [3, 6] },
    ]);
    expect(() => sweepLines(modes, { x: "mode", y: "took" })).toThrow("needs a numeric parameter");
  });

  it("offsets the lines slightly, so that error bars do not overlap", () => {
    const [left, , right] = figure.data.map((line) => (line as { x: readonly number[] }).x);
    expect(left).toEqual([1, 2, 4].map((x) => expect.closeTo(x / 1.014, 2)));
    expect(right).toEqual([1, 2, 4].map((x) => expect.closeTo(x * 1.014, 2)));
  });

  it("shows confidence intervals and the number of runs", () => {
    const { high, value } = errands.summary[0]!.measures.took.mean!;
    expect(figure.data[0]).toMatchObject({ error_y: { symmetric: false, array: { 0: high! - value } } });
    expect(figure.layout.xaxis?.title).toMatchObject({ text: expect.stringContaining("mean of 20 runs") });
  });

  it("keeps the colours of an earlier chart with sameColoursAs", () => {
    const lines = { x: "size", y: "took" } as const;
    const fewer = runSweep(errand, { set: { work: [3, 9] } });
    const [, third] = sweepLines(errands, lines).data;
    expect(sweepLines(fewer, { ...lines, sameColoursAs: ["work 1"] }).data[0]).toMatchObject({
      line: { color: (third as { line: { color: string } }).line.color },
    });
    expect(figureOf(fewer, { sameColoursAs: ["work of 1 units"] }).data[0]).toMatchObject({
      line: { color: (third as { line: { color: string } }).line.color },
    });
  });

  it("starts a linear axis at zero, and ticks a logarithmic one at the swept values", () => {
    expect(figure.layout.yaxis).toMatchObject({ rangemode: "tozero" });
    expect(figure.layout.xaxis).toMatchObject({ type: "log", tickvals: [1, 2, 4] });
  });

  it("gives one tick to values that are too close for two labels", () => {
    const close = runSweep(errand, { set: { size: [1, 113, 114, 130] } });
    expect(sweepLines(close, { x: "size", y: "took" }).layout.xaxis).toMatchObject({
      tickvals: [1, 113.5, 130],
      ticktext: ["1", "113, 114", "130"],
    });
  });

  it("draws each power law as a broken line in the panel of its measure", () => {
    const { data } = sweepLines(errands, {
      x: "size",
      y: ["took", "tries"],
      laws: [
        { title: "3 n", measure: "took", factor: 3, power: 1 },
        { title: "n²", measure: "tries", factor: 1, power: 2 },
      ],
    });
    expect(data.slice(-2)).toMatchObject([
      { name: "3 n", x: [1, 2, 4], y: [3, 6, 12], yaxis: "y", line: { dash: "dash" } },
      { name: "n²", x: [1, 2, 4], y: [1, 4, 16], yaxis: "y2", line: { dash: "dot" } },
    ]);
  });

  it("draws a panel per measure, with one shared legend", () => {
    const { data, layout } = sweepLines(errands, { x: "size", y: ["took", "tries"] });
    expect(data.map((trace) => (trace as { yaxis: string }).yaxis)).toEqual([
      "y",
      "y",
      "y",
      "y2",
      "y2",
      "y2",
    ]);
    expect(data.filter((trace) => (trace as { showlegend: boolean }).showlegend)).toHaveLength(3);
    expect(layout.annotations).toMatchObject([{ text: "time taken (ms)" }, { text: "tries" }]);
    expect(layout.yaxis?.domain?.[0]).toBeGreaterThan(layout.yaxis2?.domain?.[1] ?? 1);
  });

  it("draws the `expected` curve as a dashed line", () => {
    const expected = { name: "size", at: (size: number) => (size > 3 ? null : size) };
    const { data } = sweepLines(errands, { x: "size", y: "took", by: "work", expected });
    expect(data.at(-1)).toMatchObject({
      name: "size",
      x: [1, 2, 4],
      y: [1, 2, null],
      line: { dash: "dash" },
    });
  });

  it("lists a single line in the legend if there is also an `expected` curve", () => {
    const one = runSweep(errand, { set: { work: [3] } });
    const expected = { name: "size", at: (size: number) => size };
    const { data } = sweepLines(one, { x: "size", y: "took", expected });
    expect(data).toMatchObject([{ name: one.measures.took.title, showlegend: true }, { name: "size" }]);
  });

  it("draws a confidence band for a line with many points", () => {
    const size = Array.from({ length: 20 }, (_, nth) => nth + 1);
    const { data } = sweepLines(runSweep(errand, { set: { size, work: [3] } }), { x: "size", y: "took" });
    expect(data).toMatchObject([{ fill: "toself" }, { mode: "lines" }]);
  });
});

describe("sweepBars", () => {
  it("groups the bars by x value", () => {
    const { data, layout } = sweepBars(errands, { x: "work", y: "took" });
    expect(data).toMatchObject([
      { type: "bar", name: "size 1", x: [1, 3, 9], y: [1, 3, null] },
      { name: "size 2" },
      { name: "size 4" },
    ]);
    expect(layout).toMatchObject({ barmode: "group", xaxis: { type: "category" } });
  });
});

describe("sweepDistribution", () => {
  const { data, alt } = sweepDistribution(errands, { measure: "took", by: "work" });
  const curves = data.filter((trace) => (trace as { showlegend: boolean }).showlegend);

  it("ends each curve at the fraction of runs that have a measurement", () => {
    const last = curves.map((curve) => (curve as { y: number[] }).y.at(-1));
    expect(last).toEqual([1, 1, 0, 1, 1, 0, 1, 1, 0]);
    expect(curves[2]).toMatchObject({ name: "size 1, work 9: 100 % never" });
  });

  it("draws a confidence band whose width follows from the number of runs", () => {
    const [upper, lower, curve] = data as unknown as readonly { readonly y: readonly number[] }[];
    const margin = Math.sqrt(Math.log(40) / 40);
    const middle = curve!.y.findIndex((share) => share === 0.5);
    expect(upper!.y[middle]).toBeCloseTo(0.5 + margin);
    expect(lower!.y[middle]).toBeCloseTo(0.5 - margin);
  });

  it("summarises each curve in its alt text", () => {
    expect(alt).toContain("size 4, work 3: 20 runs, half of them within 11 ms, 90 % within 13 ms.");
    expect(alt).toContain("size 4, work 9: no value in any of 20 runs.");
  });
});

describe("figureOf", () => {
  it("uses the experiment's plot settings, even for a result parsed from JSON", () => {
    const drawn = figureOf(parseJson(formatJson(errands)));
    expect(drawn.title).toBe("Errands");
    expect(drawn.data).toMatchObject([{ name: "work of 1 units" }, {}, {}]);
    expect(drawn.alt).toMatchInlineSnapshot(
      `"Line chart of the mean of 20 runs against size, logarithmic, with 95 % confidence intervals in brackets. time taken (ms), work of 1 units: 1 [0.5198, 1.48] at 1; 4 [3.52, 4.48] at 4. time taken (ms), work of 3 units: 3 [2.52, 3.48] at 1; 12 [11.52, 12.48] at 4. time taken (ms), work of 9 units: never measured."`,
    );
  });

  it("returns plain data", () => {
    expect(structuredClone({ ...figure })).toEqual({ ...figure });
  });

  it("falls back to the parameter that varies", () => {
    const { title, data } = figureOf(runSweep(errand, { seeds: 3, set: { size: [2] } }));
    expect(title).toBe("time taken by work of");
    expect(data).toMatchObject([{ x: [1, 3, 9], y: [expect.closeTo(1.67), expect.closeTo(5.67), null] }]);
  });

  it("plotting throws if no parameter varies, or if the measure is empty or unknown", () => {
    expect(() =>
      figureOf(runSweep(errand, { set: { size: [2], work: [3] } })),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: Cannot plot errands, because no parameter varies. Give one at least two values with \`set\` or --set.]`,
    );
    expect(() => sweepLines(runSweep(errand, { set: { work: [9] } }), { x: "size", y: "took" })).toThrow(
      "no run of errands has measured took",
    );
    // @ts-expect-error a chart has one estimate
    expect(() => sweepLines(errands, { x: "size", y: "took", estimate: ["median", "p99"] })).toThrow(
      "`estimate` must be",
    );
    // @ts-expect-error there is no such measure
    expect(() => sweepLines(errands, { x: "size", y: "cost" })).toThrow('errands has no measure "cost"');
  });
});

describe("the means of a sweep", () => {
  it("meanOf returns one point's mean, and throws if there is none", () => {
    expect(meanOf(errands, { size: 4, work: 3 }, "took")).toBe(12);
    expect(() => meanOf(errands, { size: 4, work: 9 }, "took")).toThrow("There is no mean of took at");
  });

  it("sweepTable has a row for each point", () => {
    const { columns, rows } = sweepTable(errands, { "the size": "size", "time (ms)": "took" });
    expect(columns).toEqual(["the size", "time (ms)"]);
    expect(rows.slice(0, 3)).toEqual([
      [1, 1],
      [1, 3],
      [1, "–"],
    ]);
  });
});

it("every chart and table of a sweep counts the runs that measured nothing or failed", () => {
  const sweep = runSweep(
    experiment({
      name: "censored",
      question: "How long does it take?",
      seeds: 20,
      parameters: { loss: [0, 10, 20] },
      measures: { took: { title: "time taken", unit: "ms" } },
      run({ loss }, seed) {
        if (loss === 10 && seed === 1) throw new Error("a slip");
        return { took: loss === 10 && seed % 5 === 0 ? null : 7 };
      },
    }),
  );
  for (const draw of [sweepLines, sweepBars])
    expect(draw(sweep, { x: "loss", y: "took", estimate: "p95" }).alt).toContain(
      "No result in 5 of 20 runs at 10.",
    );
  expect(sweepDistribution(sweep, { measure: "took", by: "loss" }).alt).toContain(
    "15 runs (and 5 without a value)",
  );
  expect(sweepTable(sweep, { took: "took" }).rows).toEqual([[7], ["7, in 15 of 20 runs"], [7]]);
});
