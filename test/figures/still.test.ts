import type { Data, Layout } from "plotly.js";
import { expect, test } from "vitest";
import { mimeBundle, plotlyHtml, spaceTime } from "../../src/figures/index.ts";
import { chart } from "../../src/figures/plotly/chart.ts";
import { pictureIn } from "./support/pictures.ts";
import { calm } from "./support/runs.ts";

const htmlOf = (data: Data[], layout: Partial<Layout> = {}): string =>
  plotlyHtml(
    chart({ title: "A chart", alt: "Its description", xTitle: "x", yTitle: "y", data, layout }),
    null,
  );

test("a diagram's static image keeps markup and non-ASCII characters as text", () => {
  const html = mimeBundle(spaceTime(calm().trace, { title: "<₹ & 🌧>\u0007" }))["text/html"];
  expect(pictureIn(html).map(({ text }) => text.trim())).toContain("<₹ & 🌧>");
});

test("a chart's static image stacks bars end to end, with proportional heights", () => {
  const bar = (y: number, color: string): Data => ({ type: "bar", x: ["Kurla"], y: [y], marker: { color } });
  const picture = pictureIn(htmlOf([bar(1, "red"), bar(3, "blue")], { barmode: "stack" }));
  const [lower, upper] = ["red", "blue"].map((colour) => picture.find(({ fill }) => fill === colour)!);
  expect(Number(upper!["y"]) + Number(upper!["height"])).toBeCloseTo(Number(lower!["y"]), 0);
  expect(Number(upper!["height"]) / Number(lower!["height"])).toBeCloseTo(3, 1);
});

test("a chart's static image aligns points with their ticks on a logarithmic axis", () => {
  const line: Data = { type: "scatter", mode: "lines", x: [1, 10, 100], y: [0.25, 0.5, 0.75] };
  const picture = pictureIn(htmlOf([line], { xaxis: { type: "log" } }));
  const ticks = ["1", "10", "100"].map((label) =>
    picture.find((element) => element["class"] === "tick middle" && element.text === label),
  );
  const points = picture.find(({ tag }) => tag === "polyline")!["points"]!.split(" ");
  expect(points.map((point) => point.split(",")[0])).toEqual(ticks.map((tick) => tick!["x"]));
});

test("a chart type without a static image falls back to its description", () => {
  expect(htmlOf([{ type: "pie", values: [1, 2] }])).toContain(">Its description</div>");
});
