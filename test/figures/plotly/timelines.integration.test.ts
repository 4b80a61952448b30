import { describe, expect, it } from "vitest";
import { spanChart, type Span } from "../../../src/figures/index.ts";
import { gapTimeline, type ComparedRun } from "../../../src/api/deprecated/figures/plotly/gap-timeline.ts";
import { milliseconds as ms } from "../../../src/protocols/core/index.ts";

const schedule: ComparedRun["schedule"] = {
  troubles: [{ kind: "crash", from: 400_000, to: 800_000, places: [0] }],
  until: 1_000_000,
};

/** Somebody is answered every 10 ms, but for one silence. */
const withGap = (protocol: string, from: number, to: number): ComparedRun => ({
  protocol,
  schedule,
  answers: Array.from({ length: 100 }, (_, nth) => ({ at: nth * 10_000, took: 5_000 })).filter(
    ({ at }) => at <= from || at >= to,
  ),
});

const figure = gapTimeline([withGap("Raft", 400_000, 700_000), withGap("Zab", 400_000, 600_000)]);

describe("gapTimeline", () => {
  it("counts responses per time window, in a panel for each protocol", () => {
    expect(figure.data).toMatchObject([
      { name: "Raft", yaxis: "y", x: { 0: 0, 1: 50 }, y: { 0: 5, 9: 0 } },
      { name: "Zab", yaxis: "y2", y: { 0: 5, 13: 5 } },
    ]);
  });

  it("marks the shared faults and the length of each outage", () => {
    const texts = figure.layout.annotations?.map(({ text }) => text);
    expect(texts).toEqual(["Raft", "Zab", "crash", "300 ms", "200 ms"]);
    // Two edges in each panel, and a band for each gap.
    expect(figure.layout.shapes).toHaveLength(6);
    expect(figure.alt).toMatchInlineSnapshot(
      `"Responses to clients over time, with a panel for each protocol. Fault schedule: crash at 400 ms, restart at 800 ms. Raft: no responses for 300 ms from 400 ms on. Zab: no responses for 200 ms from 400 ms on."`,
    );
  });

  it("is plain data", () => {
    expect(structuredClone({ ...figure })).toEqual({ ...figure });
  });

  it("rejects runs with different schedules, and an empty list", () => {
    const other = { ...withGap("Zab", 1, 2), schedule: { ...schedule, troubles: [] } };
    expect(() => gapTimeline([withGap("Raft", 1, 2), other])).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: gapTimeline: Raft and Zab ran under different schedules.]`,
    );
    expect(() => gapTimeline([])).toThrow("give at least one run");
  });
});

describe("spanChart", () => {
  const span = (row: string, kind: string, from: number, until: number): Span => {
    return { row, kind, from: ms(from), until: ms(until) };
  };

  const spans = [
    span("Bandra", "lease", 100, 280),
    span("Kurla", "promise", 110, 310),
    span("Bandra", "lease", 400, 500),
  ];
  const marks = [{ row: "Bandra", at: ms(450), kind: "stale answer" }];

  it("draws each span as a bar in its row, with a series for each kind of span or mark", () => {
    const { data, layout } = spanChart(spans, { title: "Two clocks", marks });
    expect(data).toMatchObject([
      { name: "lease", y: ["Bandra", "Bandra"], base: [100, 400], x: [180, 100] },
      { name: "promise", y: ["Kurla"], base: [110], x: [200] },
      { name: "stale answer", y: ["Bandra"], x: [450] },
    ]);
    expect(layout.xaxis?.title).toMatchObject({ text: "virtual time (ms)" });
    expect(layout.yaxis?.categoryarray).toEqual(["Kurla", "Bandra"]);
  });

  it("clips spans and marks to the time range", () => {
    const { data } = spanChart(spans, { title: "Early", marks, from: ms(150), to: ms(300) });
    expect(data).toMatchObject([{ base: [150], x: [130] }, { base: [150], x: [150] }, { x: [] }]);
  });

  it("draws faults with a distinct pattern and symbol", () => {
    const { data } = spanChart(spans, { title: "Too long", marks, faults: ["lease", "stale answer"] });
    expect(data).toMatchObject([
      { name: "lease", marker: { pattern: { shape: "x" } } },
      { name: "promise", marker: { pattern: { shape: "" } } },
      { name: "stale answer", marker: { symbol: "x" } },
    ]);
  });

  it("outlines a mark unless the outline would cover its neighbours", () => {
    const answers = [110, 112, 400].map((at) => ({ row: "Bandra", at: ms(at), kind: "answer" }));
    const { data } = spanChart(spans, { title: "Answers", marks: answers });
    expect(data.at(-1)).toMatchObject({ marker: { line: { width: [0, 0, 1.5] } } });
  });

  it("lists every span and mark in its alt text", () => {
    expect(spanChart(spans, { title: "Two clocks", marks }).alt).toMatchInlineSnapshot(
      `"Timeline. Bandra: lease from 100 ms to 280 ms, lease from 400 ms to 500 ms, stale answer at 450 ms. Kurla: promise from 110 ms to 310 ms."`,
    );
  });

  it("rejects an empty list of spans", () => {
    expect(() => spanChart([], { title: "Nothing" })).toThrow("give at least one span");
  });
});
