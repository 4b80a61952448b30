import { inspect } from "node:util";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import {
  messagesByKind,
  mimeBundle,
  show,
  spaceTime,
  table,
  timeToDecide,
  type Host,
  type MimeBundle,
} from "../../src/figures/index.ts";
import { render } from "../../src/kernel/worker/display/render.ts";
import { embedPlotlyAgain } from "../support/fixtures/figures/html.ts";
import { calm, troubled } from "./support/runs.ts";

const shown: MimeBundle[] = [];
const host: Host = { name: "test", publish: (bundle) => void shown.push(bundle) };
const last = () => shown.at(-1) as MimeBundle;
const html = (bundle: MimeBundle) => String(bundle["text/html"]);

beforeEach(() => {
  shown.length = 0;
  embedPlotlyAgain();
});

describe("show", () => {
  test("renders a space-time diagram as HTML with a script, and as plain text", () => {
    show(spaceTime(calm().trace), { host });
    expect(html(last())).toMatch(/<div class="paxoslab-figure".*<svg .*<script>/s);
    expect(last()["text/plain"]).toContain("Bandra wants ₹500 crore");
  });

  test("renders a Plotly figure as Plotly JSON and as plain text", () => {
    const figure = timeToDecide([1_000, 2_000]);
    show(figure, { host });
    expect(last()["application/vnd.plotly.v1+json"]).toEqual({
      data: figure.data,
      layout: figure.layout,
      config: figure.config,
    });
    expect(last()["text/plain"]).toContain(figure.alt);
  });

  test("renders a run and its trace as the same summary", () => {
    show(calm(), { host });
    expect(last()["text/plain"]).toMatch(/messages sent\s+18\n/);
    show(calm().trace, { host });
    expect(shown[0]).toEqual(shown[1]);
  });

  test("renders a list of records as a table, with HTML escaped", () => {
    show(
      [
        { ward: "<Bandra>", votes: 9 },
        { ward: "Kurla", votes: 12, late: true },
      ],
      { host },
    );
    expect(last()["text/plain"]).toBe(
      "ward      votes  late\n────────  ─────  ────\n<Bandra>      9\nKurla        12  true",
    );
    expect(html(last())).toContain("&#60;Bandra&#62;");
  });

  test("renders a string as Markdown", () => {
    show("**quorum**", { host });
    expect(last()).toEqual({ "text/markdown": "**quorum**", "text/plain": "**quorum**" });
  });

  test("uses a value's Jupyter.display method, and otherwise prints the value", () => {
    show({ [Symbol.for("Jupyter.display")]: () => ({ "text/html": "<i>me</i>" }) }, { host });
    expect(last()["text/html"]).toBe("<i>me</i>");
    show({ a: [1, undefined] }, { host });
    expect(last()["text/plain"]).toBe('{\n  "a": [\n    1,\n    null\n  ]\n}');
    show(undefined, { host });
    expect(last()["text/plain"]).toBe("undefined");
  });
});

describe("plotly.js in the output", () => {
  const isCarrier = (bundle: MimeBundle) => html(bundle).length > 500_000;

  test("is embedded only in the first figure of a session", () => {
    show(timeToDecide([1_000, 2_000]), { host });
    show(messagesByKind(calm().trace), { host });
    show(messagesByKind(troubled().trace), { host });
    expect(shown.map(isCarrier)).toEqual([true, false, false]);
  });

  test("is embedded again when the first figure's cell is rerun", () => {
    show(timeToDecide([1_000, 2_000]), { host });
    show(messagesByKind(calm().trace), { host });
    show(timeToDecide([1_000, 2_000]), { host });
    expect(shown.map(isCarrier)).toEqual([true, false, true]);
  });

  test("a title containing </script> cannot close the script element", () => {
    const { names, ...trace } = calm().trace;
    const figure = messagesByKind({ ...trace, names }, { title: "</script><b>" });
    expect(html(mimeBundle(figure)).match(/<\/script>/g)).toHaveLength(3);
    expect(html(mimeBundle(figure))).not.toContain("<b>");
  });
});

describe("show on different hosts", () => {
  afterEach(() => {
    Reflect.deleteProperty(globalThis, Symbol.for("paxoslab.publish"));
    Reflect.deleteProperty(globalThis, "__tslab__");
  });

  test("the lab's kernel gets the whole bundle", () => {
    const published: unknown[] = [];
    Object.assign(globalThis, {
      [Symbol.for("paxoslab.publish")]: (message: unknown) => published.push(message),
    });
    show("hello");
    expect(published).toEqual([{ data: { "text/markdown": "hello", "text/plain": "hello" }, metadata: {} }]);
  });

  test("tslab gets the richest MIME type that it supports", () => {
    const raw: string[][] = [];
    const display = { raw: (...args: string[]) => raw.push(args) };
    Object.assign(globalThis, { __tslab__: { require: () => ({ display }) } });
    show("hello");
    show(table([{ a: 1 }]));
    show({ data: [{ type: "bar", y: [1] }] });
    expect(raw.map(([type]) => type)).toEqual(["text/markdown", "text/html", "text/html"]);
  });

  test("plain Node prints plain text", () => {
    const log = vi.spyOn(console, "log").mockReturnValue();
    show(table([{ a: 1 }]));
    expect(log).toHaveBeenCalledWith("a\n─\n1");
    log.mockRestore();
  });
});

test("a figure renders through Jupyter.display, and as plain text through util.inspect", () => {
  const figure = spaceTime(calm().trace);
  const display = (figure as unknown as Record<symbol, () => MimeBundle>)[Symbol.for("Jupyter.display")];
  // The page also gets a drawing for phones.
  expect(display?.()).toMatchObject(mimeBundle(figure));
  expect(inspect(figure)).toBe(mimeBundle(figure)["text/plain"]);
  expect(JSON.parse(JSON.stringify(figure))).toEqual({ ...figure });
});

describe("show of a figure in Plotly's own form", () => {
  const plotly = "application/vnd.plotly.v1+json";

  test.each([
    ["a layout and no trace type", { data: [{ x: [1, 2], y: [3, 4] }], layout: { title: "Latency" } }],
    ["a trace type and no layout", { data: [{ type: "bar", y: [3, 4] }] }],
    ["typed arrays and bigints", { data: [{ x: Uint8Array.of(1), y: [2n] }], layout: {} }],
  ])("draws one with %s as the kernel draws a cell's value", async (_, figure) => {
    show(figure, { host });
    expect(html(last())).toContain("Plotly.newPlot");
    expect(last()[plotly]).toEqual((await render(figure)).bundle?.data[plotly]);
  });

  test("prints other values that have data and a layout", () => {
    show({ data: [{ ward: "Kurla" }], layout: {} }, { host });
    expect(Object.keys(last())).toEqual(["text/plain"]);
  });

  test("leaves 3D traces to a host that can draw them, and otherwise says that it cannot", () => {
    const figure = { data: [{ type: "surface", z: [[1]] }] };
    const display = vi.fn<(value: unknown) => void>();
    show(figure, { host: { ...host, display } });
    expect(display.mock.calls).toMatchObject([[figure]]);
    show(figure, { host });
    expect(shown).toEqual([
      { "text/plain": "A Plotly chart\nDrawing surface traces needs a notebook with the paxoslab kernel." },
    ]);
  });
});

test.each([
  [{ title: "Votes" }, 'show has no option "title"'],
  [{ host: "tslab" }, 'The option "host" of show must be an object'],
  [null, "must be its options"],
  ["Votes", "must be its options"],
  [table([{ a: 1 }]), "To show two values, call it twice."],
])("show refuses the options %j", (options, sentence) => {
  expect(() => show("hello", options as never)).toThrow(sentence);
});
