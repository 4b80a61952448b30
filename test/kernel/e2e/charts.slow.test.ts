import { symlinkSync } from "node:fs";
import { dirname, join } from "node:path";
import { SaxesParser } from "saxes";
import { beforeAll, describe, expect, it } from "vitest";
import { installPeers } from "../../support/peers/index.ts";
import { sharedSession, type Bundle, type Session } from "./session.ts";
import { chartExamples } from "./chart-examples.ts";

async function shownBy(session: Session, code: string): Promise<readonly Bundle[]> {
  const { shown, error } = await session.run(code);
  expect(error).toBeUndefined();
  return shown.filter(([type]) => type !== "update_display_data").map(([, data]) => data);
}

// The libraries are linked into the folder below. real-packages.campaign.test.ts lets the examples install them.
const examples = chartExamples.map((code) => code.replace(/^%npm .*\n/, ""));
const [vegaLite = "", plotly = "", plot = ""] = examples;

describe("charts in the kernel, with their libraries installed", { timeout: 120_000 }, () => {
  const session = sharedSession();
  beforeAll(
    () => symlinkSync(dirname(installPeers()), join(session.folder, "node_modules"), "junction"),
    600_000,
  );

  it("the docs have five examples", () => expect(examples).toHaveLength(5));

  it.each(examples)("%s renders as well-formed SVG", async (code) => {
    const svg = (await shownBy(session, code)).at(-1)?.["image/svg+xml"] ?? "";
    expect(svg).toMatch(/<(?:rect|circle|path)\b/);
    new SaxesParser({ xmlns: true }).write(svg).close();
  });

  it("a chart that Vega cannot draw says why", async () => {
    const [shown] = await shownBy(session, vegaLite.replace(/values: .*?\]/, 'url: "gone.csv"'));
    expect(shown?.["text/plain"]).toMatch(/^Vega cannot draw this chart: .*gone\.csv/);
    expect(shown).not.toHaveProperty(["image/svg+xml"]);
  });

  it("a Plot figure with a legend embeds its SVGs as <img> elements", async () => {
    const [shown] = await shownBy(
      session,
      plot.replace('y: "votes" }).plot()', 'y: "votes", fill: "ward" }).plot({ color: { legend: true } })'),
    );
    expect(shown?.["text/html"]?.match(/<(?:img|svg)\b/g)).toEqual(["<img", "<img"]);
  });

  it("a Preact element renders as HTML", async () => {
    const [shown] = await shownBy(session, 'import { h } from "preact"; h("b", null, "1 < 2")');
    expect(shown?.["text/html"]).toBe("<b>1 &lt; 2</b>");
  });
});

describe("charts in the kernel, without their libraries", () => {
  const session = sharedSession();

  it.each([
    [vegaLite, "%npm install vega vega-lite"],
    ['({ data: [{ type: "sunburst", labels: ["a"] }] })', "%npm install plotly.js-dist-min"],
  ])("%s says what to install", async (code, advice) => {
    expect((await shownBy(session, code))[0]?.["text/plain"]).toContain(advice);
  });

  it("the first Plotly figure of each cell carries the library", async () => {
    for (let run = 0; run < 2; run++) {
      const shown = await shownBy(session, `display({ data: [{ type: "bar", y: [1] }] });\n${plotly}`);
      expect(shown.map((bundle) => bundle["text/html"]!.length > 100_000)).toEqual([true, false]);
    }
  });
});
