/// <reference lib="esnext.temporal" />
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { mimeBundle, show, type MimeBundle, type PlotlyFigure } from "../../src/figures/index.ts";
import { render } from "../../src/kernel/worker/display/render.ts";

const plotly = "application/vnd.plotly.v1+json";

beforeEach(() => void vi.stubEnv("TZ", "America/New_York"));
afterEach(() => void vi.unstubAllEnvs());

function figureWithDates() {
  const x = [
    new Date(2026, 2, 1),
    // Daylight saving time has begun.
    new Date(2026, 6, 1, 9, 30, 15, 250),
    Temporal.Instant.from("2026-03-01T15:00Z"),
    Temporal.ZonedDateTime.from("2026-03-01T21:30+05:30[Asia/Kolkata]"),
    Temporal.PlainDate.from("2026-03-02"),
    new Date(NaN),
  ];
  return { data: [{ type: "scatter", x, y: x.map(() => 1) }], layout: { xaxis: { range: x.slice(0, 2) } } };
}

const x = [
  "2026-03-01 00:00:00.000",
  "2026-07-01 09:30:15.250",
  "2026-03-01 10:00:00.000",
  "2026-03-01 11:00:00.000",
  "2026-03-02",
  null,
];
const inLocalTime = { data: [{ x }], layout: { xaxis: { range: x.slice(0, 2) } } };

test("the kernel writes the dates of a Plotly figure in local time, also in a value's own bundle", async () => {
  const figure = figureWithDates();
  for (const value of [figure, { [Symbol.for("Jupyter.display")]: () => ({ [plotly]: figure }) }])
    expect((await render(value)).bundle?.data[plotly]).toMatchObject(inLocalTime);
});

test("show and mimeBundle write them in local time, in both the JSON and the HTML", () => {
  const figure = figureWithDates();
  const titled = { ...figure, kind: "plotly", title: "Dates", alt: "", config: {} } as PlotlyFigure;
  const bundles: MimeBundle[] = [mimeBundle(titled)];
  show(figure, { host: { name: "test", publish: (bundle) => void bundles.push(bundle) } });
  expect(bundles.map((bundle) => bundle[plotly])).toMatchObject([inLocalTime, inLocalTime]);
  for (const bundle of bundles) {
    expect(bundle["text/html"]).toContain(JSON.stringify(x));
    expect(bundle["text/html"]).not.toContain("<img");
  }
});

test("the dates of a Vega-Lite chart stay in UTC, because Vega converts them itself", async () => {
  const $schema = "https://vega.github.io/schema/vega-lite/v5.json";
  const { bundle } = await render({ $schema, data: { values: [new Date(0)] } });
  expect(bundle?.data["application/vnd.vegalite.v5+json"]).toMatchObject({
    data: { values: ["1970-01-01T00:00:00.000Z"] },
  });
});
