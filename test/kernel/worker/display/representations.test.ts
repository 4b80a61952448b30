import { describe, expect, it } from "vitest";
import { render, renderAllRows, renderSettled } from "../../../../src/kernel/worker/display/render.ts";
import { tableIn } from "../../../../src/kernel/worker/display/table-controls.ts";

const svg = `<svg xmlns="http://www.w3.org/2000/svg"><path d="M0 0"/></svg>`;
const png = "iVBORw0KGgo=";

async function shown(value: unknown): Promise<Readonly<Record<string, unknown>>> {
  const { bundle, failure } = await renderSettled(value);
  expect(failure).toBeUndefined();
  return bundle?.data ?? {};
}

describe("render picks a rich display by duck typing", () => {
  it("SVG strings, alone or in an `svg` property", async () => {
    expect(await shown(svg)).toMatchObject({
      "image/svg+xml": svg,
      "text/markdown": expect.stringContaining(`base64,${btoa(svg)}">`),
    });
    expect(await shown({ svg, diagramType: "sequence" })).toMatchObject({ "image/svg+xml": svg });
    const bare = `<?xml version="1.0"?><!-- a --><svg width="1"><use xlink:href="#a"/></svg>`;
    expect((await shown(bare))["image/svg+xml"]).toContain(
      `<svg xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink" width="1">`,
    );
  });

  it("DOM elements", async () => {
    class Element {
      get outerHTML(): string {
        return "<p>1 &lt; 2</p>";
      }
    }
    const html = "<p>1 &lt; 2</p>";
    expect(await shown(new Element())).toEqual({ "text/html": html, "text/plain": html });
    expect(Object.keys(await shown({ outerHTML: svg }))).toEqual([
      "text/html",
      "image/svg+xml",
      "text/plain",
    ]);
  });

  it("canvases with toDataURL, or a synchronous or asynchronous toBuffer", async () => {
    for (const canvas of [
      { toDataURL: () => `data:image/png;base64,${png}` },
      { toBuffer: () => Buffer.from(png, "base64") },
      { toBuffer: async () => Buffer.from(png, "base64") },
    ]) {
      expect(await shown(canvas)).toMatchObject({ "image/png": png });
    }
  });

  it.each([
    ["vega-lite/v5.json", "application/vnd.vegalite.v5+json"],
    ["vega-lite/v6.1.0.json", "application/vnd.vegalite.v6+json"],
    ["vega-lite/v6.json", "application/vnd.vegalite.v5+json"],
    ["vega/v5.json", "application/vnd.vega.v5+json"],
  ])("a specification of %s", async (schema, mime) => {
    const spec = { $schema: `https://vega.github.io/schema/${schema}`, data: { values: [{ votes: 3n }] } };
    expect((await shown(spec))[mime]).toMatchObject({ data: { values: [{ votes: 3 }] } });
  });

  it("Plotly figures, including typed arrays", async () => {
    const data = [{ type: "bar", y: Float32Array.of(1, 2) }];
    const plotly = "application/vnd.plotly.v1+json";
    expect((await shown({ data }))[plotly]).toEqual({
      data: [{ type: "bar", y: [1, 2] }],
      layout: {},
      config: { showSendToCloud: false },
    });
    expect(await shown({ data: [{ x: [1], y: [2] }], layout: {} })).toHaveProperty([plotly]);
  });

  it("Plotly titles given as plain strings, which the library would ignore", async () => {
    const data = [{ y: [1], customdata: [{ title: "mine" }] }];
    const layout = { title: "Sales", xaxis: { title: "month" } };
    expect((await shown({ data, layout }))["application/vnd.plotly.v1+json"]).toEqual({
      data,
      layout: { title: { text: "Sales" }, xaxis: { title: { text: "month" } } },
      config: { showSendToCloud: false },
    });
  });

  it("SVG that is valid HTML but not valid XML", async () => {
    const outerHTML = '<svg aria-label="a < b & c"><text>1&nbsp;&lt; 2</text></svg>';
    expect((await shown({ outerHTML }))["image/svg+xml"]).toContain(
      'aria-label="a &lt; b &amp; c"><text>1&#160;&lt; 2</text>',
    );
  });

  it("tables, with all rows up to a limit and with markup kept as text", async () => {
    const dataOf = async (rows: unknown) => tableIn((await shown(rows))["text/html"] as string)?.data;
    const late = [...Array.from({ length: 60 }, () => ({ a: 1 })), { a: 2, b: "</script>" }];
    expect((await dataOf(late))?.rows.at(-1)).toEqual(["2", "</script>"]);
    const rows = Array.from({ length: 30_000 }, () => ({ text: "x".repeat(197) }));
    const long = await dataOf(rows);
    expect([long?.rows.length, long?.count, long?.isAtLimit]).toEqual([25_001, 30_000, true]);
    const whole = tableIn((await renderAllRows(rows)).bundle?.data["text/html"] as string)?.data;
    expect([whole?.rows.length, whole?.isAtLimit]).toEqual([30_000, false]);
  });

  it("charts with a toSpec method", async () => {
    const specification = { $schema: "https://vega.github.io/schema/vega-lite/v5.json", mark: "bar" };
    const chart = { data: Symbol("inner"), toSpec: () => specification };
    const bundle = await shown(chart);
    expect(bundle["application/vnd.vegalite.v5+json"]).toEqual(specification);
    expect(bundle["text/plain"]).toContain("mark: 'bar'");
    expect(Object.keys(await shown({ toSpec: () => "no chart" }))).toEqual(["text/plain"]);
  });

  it("Arrow tables and URLs", async () => {
    const columns = [
      [1, 2],
      ["a", "<b>"],
    ];
    const table = {
      schema: { fields: [{ name: "n" }, { name: "text" }] },
      numRows: 2,
      getChildAt: (index: number) => ({ get: (row: number) => columns[index]?.[row] }),
    };
    expect((await shown(table))["text/html"]).toMatch(/>text<\/th>.*&lt;b&gt;/s);
    expect((await shown(table))["text/plain"]).toBe("   n  text\n0  1  a\n1  2  <b>");
    const long = { ...table, numRows: 21, getChildAt: () => ({ get: (row: number) => row }) };
    expect((await shown(long))["text/plain"]).toMatch(/^19 {2}19 {4}19\n… 1 more row$/m);
    expect((await shown(new URL("https://a.b/?c=1&d")))["text/html"]).toContain(
      `href="https://a.b/?c=1&amp;d"`,
    );
  });

  it("promises of displayable values, if they resolve quickly", async () => {
    expect(await shown(new Promise((resolve) => setTimeout(resolve, 10, svg)))).toHaveProperty([
      "image/svg+xml",
    ]);
    expect(await shown(Promise.resolve(1))).toEqual({ "text/plain": "Promise { 1 }" });
    expect(await shown(new Promise(() => undefined))).toEqual({ "text/plain": "Promise { <pending> }" });
  });
});

it.each([
  ["a string that only starts like SVG", "<svg is an element"],
  ["data of another kind", { data: [{ type: "articles", id: 1 }], layout: {} }],
  ["a schema of another kind", { $schema: "https://json-schema.org/draft/2020-12/schema" }],
  ["bytes that are not an image", { toBuffer: () => Buffer.from("id") }],
  [
    "an object whose members throw",
    {
      get outerHTML(): string {
        throw new Error("no");
      },
      toDataURL: () => {
        throw new Error("no");
      },
    },
  ],
  ["a proxy that has every method", new Proxy({}, { get: () => () => 42 })],
  [
    "a proxy whose traps throw",
    new Proxy(
      {},
      {
        get: () => {
          throw new Error("no");
        },
        has: () => {
          throw new Error("no");
        },
      },
    ),
  ],
  ["a javascript: URL", new URL("javascript:alert(1)")],
])("render falls back to plain text, without an error, for %s", async (_, value) => {
  const { bundle, failure } = await render(value);
  expect([Object.keys(bundle?.data ?? {}), failure]).toEqual([["text/plain"], undefined]);
});
