import { describe, expect, it } from "vitest";
import { spanChart, type Span } from "../../../src/figures/index.ts";
import { milliseconds as ms } from "../../../src/protocols/core/index.ts";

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
