import { expect, it } from "vitest";
import type { Message } from "../../../src/kernel/client/index.ts";
import { ofType, sharedSession, type Bundle } from "./session.ts";

const session = sharedSession();
const { run, resultOf, errorOf } = session;

async function bundleOf(code: string): Promise<Bundle> {
  const ran = await run(code);
  expect(ran.error).toBeUndefined();
  return ran.shown.at(-1)?.[1] ?? {};
}

const textOf = async (code: string): Promise<string> => (await bundleOf(code))["text/plain"] ?? "";

it("a cell's result is formatted as readable text for each kind of value", async () => {
  const cases: readonly (readonly [code: string, text: string])[] = [
    ["new Map([['a', 1]])", "Map(1) { 'a' => 1 }"],
    ["new Set([1, 2])", "Set(2) { 1, 2 }"],
    ["class Ballot { round = 2; node = 'B' } new Ballot()", "Ballot { round: 2, node: 'B' }"],
    ["new Uint8Array([1, 2])", "Uint8Array(2) [ 1, 2 ]"],
    ["new Date(0)", "1970-01-01T00:00:00.000Z"],
    ["Promise.resolve(1)", "Promise { 1 }"],
    ["Object.create(null)", "[Object: null prototype] {}"],
    ["const loop: any = {}; loop.self = loop; loop", "<ref *1> { self: [Circular *1] }"],
    ["({ get a() { throw 1 } })", "{ a: [Getter] }"],
    ["new Proxy({ a: 1 }, { get() { throw 1 }, ownKeys() { throw 2 } })", "Proxy({ a: 1 })"],
    ["({ [Symbol.for('nodejs.util.inspect.custom')]: () => 'mine' })", "mine"],
  ];
  for (const [code, text] of cases) expect(await textOf(code), code).toBe(text);
  const deep = await textOf("({ a: { b: { c: { d: { e: { f: 1 } } } } } })");
  expect(deep.replaceAll(/\s+/g, " ")).toBe("{ a: { b: { c: { d: { e: { f: 1 } } } } } }");
  expect(await textOf("new URL('http://a.b/c?d')")).toContain("href: 'http://a.b/c?d'");
});

it("an error as a value shows its cause and the frames of cells", async () => {
  const text = await textOf("new RangeError('far', { cause: new Error('near') })");
  expect(text).toMatch(/^RangeError: far\n {4}at In \[\d+\]:1:1 \{\n {2}\[cause\]: Error: near\n/);
});

it("huge results are truncated, and a throwing inspect method does not fail the cell", async () => {
  expect(await textOf("Object.fromEntries(Array.from({ length: 50_000 }, (_, i) => ['k' + i, i]))")).toMatch(
    /k199: 199\n}\n… 49,800 more properties$/,
  );
  expect(await textOf("new Array(1e9)")).toBe("[ <1000000000 empty items> ]");
  const wide =
    "const wide = (d: number): unknown => d === 0 ? 0 : Array.from({ length: 40 }, () => wide(d - 1));";
  expect((await textOf(`${wide} wide(3)`)).length).toBeLessThan(100_000);
  expect((await textOf("'x'.repeat(10_000_000)")).length).toBeLessThan(20_000);
  expect(await textOf("({ a: 1, [Symbol.for('nodejs.util.inspect.custom')]() { throw 'no' } })")).toMatch(
    /a: 1[^]*\(Inspecting the value failed: no\)$/,
  );
  expect(await textOf("({ get [Symbol.toStringTag]() { throw 1 } })")).toContain("[Getter]");
});

it("display methods may be asynchronous, and their failure is reported but not fatal", async () => {
  const method = "[Symbol.for('Jupyter.display')]";
  expect(await bundleOf(`({ ${method}: async () => ({ 'text/html': '<b>4</b>' }) })`)).toMatchObject({
    "text/html": "<b>4</b>",
  });
  expect(await bundleOf(`({ ${method}: () => ({}) })`)).toEqual({});
  for (const fails of [
    "() => { throw new Error('oops') }",
    "async () => { throw new Error('oops') }",
    "() => 'oops'",
    "() => ({ 'text/html': 10n, oops: 1 })",
  ]) {
    const ran = await run(`({ kept: 7, ${method}: ${fails} })`);
    expect(ran.reply.status).toBe("ok");
    expect(ran.result).toContain("kept: 7");
    expect(ran.stderr).toMatch(/^The value's display method failed\.\n[^]*(oops|BigInt)/);
  }
});

it("a display method that never returns can be interrupted", async () => {
  await run("let kept = 'kept'");
  for (const code of [
    "({ [Symbol.for('nodejs.util.inspect.custom')]() { ready(); while (true); } })",
    "({ [Symbol.for('Jupyter.display')]() { ready(); while (true); } })",
    "display({ [Symbol.for('Jupyter.display')]: () => new Promise(() => ready()) })",
  ]) {
    expect((await session.interrupted(code)).error, code).toMatch(/^Interrupted/);
  }
  expect(await resultOf("kept")).toBe("'kept'");
});

it("an array of records is displayed as an HTML table with a plain-text fallback", async () => {
  const bundle = await bundleOf(
    "[{ b: 'x<y', a: 1 }, { a: 2.5, c: null }, { b: '', a: 3n, c: { deep: [1] } }]",
  );
  expect(bundle["text/plain"]).toContain("b: 'x<y'");
  const table = bundle["text/html"] ?? "";
  expect([...table.matchAll(/<th scope="col"[^>]*>(.*?)<\/th>/g)].map(([, name]) => name)).toEqual([
    "b",
    "a",
    "c",
  ]);
  expect(table).toContain(">x&lt;y</td>");
  expect(table).toMatch(/text-align: right[^>]*>2\.5<\/td>/);
  expect(table).toContain(">{ deep: [ 1 ] }</td>");
  const long = (await bundleOf("Array.from({ length: 1050 }, (_, n) => ({ n }))"))["text/html"] ?? "";
  expect(long.match(/<tr>/g)).toHaveLength(1 + 50 + 1);
  expect(long).toContain("… 1,000 more rows");
});

it.each([
  ["nothing", "[]"],
  ["other things than records", "[{ a: 1 }, 2]"],
  ["records that have little in common", "[{ a: 1 }, { b: 1 }, { c: 1 }]"],
  ["instances of classes", "class Point { x = 1 } [new Point()]"],
])("a list of %s is not a table", async (_, code) => {
  expect(Object.keys(await bundleOf(code))).toEqual(["text/plain"]);
});

const pngBase64 =
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

it.each([
  ['[{ type: "bar", y: [1] }]', "that needs jsdom (%npm install jsdom)."],
  ['[{ type: "heatmap", z: [[1]] }]', "only a browser can draw traces of type heatmap."],
  ['[{ type: "bar", y: Array(110_000).fill(1) }]', "it has more than 200 kB of data."],
  [
    '[{ type: "bar", y: [1] }]; for (let i = 0; i < 10; i++) display({ data })',
    "only the first 10 figures of a cell get one.",
  ],
])("a Plotly figure of %s says why it has no static image", async (data, reason) => {
  const html = String((await bundleOf(`const data = ${data}; ({ data })`))["text/html"]);
  expect(/It has no static image: (.*?)<script>/.exec(html)?.[1]).toBe(reason);
});

it("show displays a Plotly figure as a cell's value is displayed, and in the order of the calls", async () => {
  const figures = new URL("../../../dist/api/figures.js", import.meta.url).href;
  const figure = '{ data: [{ type: "bar", y: [1] }] }';
  const ran = await run(`const { show } = await import("${figures}"); show(${figure}); show("after");`);
  const { "text/plain": _, ...asValue } = await bundleOf(`(${figure})`);
  expect(asValue).toHaveProperty(["text/html"]);
  expect(ran.shown.map(([, bundle]) => bundle)).toMatchObject([
    asValue,
    { "text/markdown": "after", "text/plain": "after" },
  ]);
});

it("image bytes are displayed as images", async () => {
  const buffer = `Buffer.from("${pngBase64}", "base64")`;
  const sized = { "image/png": pngBase64, "text/plain": "PNG image (70 bytes)" };
  expect(await bundleOf(buffer)).toEqual(sized);
  expect(await bundleOf(`new Uint8Array(${buffer})`)).toEqual(sized);
  expect(await bundleOf(`new Blob([${buffer}])`)).toEqual(sized);
  const svg = `<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>`;
  expect(await bundleOf(`new TextEncoder().encode(${JSON.stringify(svg)})`)).toMatchObject({
    "image/svg+xml": svg,
  });
  const beginning = async (bytes: string): Promise<string | undefined> =>
    Object.keys(await bundleOf(bytes))[0];
  expect(await beginning("Uint8Array.of(0xff, 0xd8, 0xff, 0xe0)")).toBe("image/jpeg");
  expect(await beginning("Buffer.from('GIF89a')")).toBe("image/gif");
  expect(await beginning("Buffer.from('RIFF    WEBPVP8')")).toBe("image/webp");
  const pixels = await bundleOf(
    "({ width: 2, height: 1, data: new Uint8ClampedArray([255, 0, 0, 255, 0, 0, 255, 128]) })",
  );
  expect(pixels["image/png"]).toMatch(/^iVBORw0KGgo/);
});

it("display() publishes outputs in order, and its return value is not displayed again", async () => {
  const ran = await run(`
    const slow = { [Symbol.for("Jupyter.display")]: async () => {
      await new Promise((resolve) => setTimeout(resolve, 20));
      return { "text/plain": "slow" };
    } };
    display(slow);
    display({ "text/html": "<i>raw</i>" }, { raw: true });
    display("last")`);
  expect(ran.shown).toEqual([
    ["display_data", { "text/plain": "slow" }],
    ["display_data", { "text/html": "<i>raw</i>" }],
    ["display_data", { "text/plain": "'last'" }],
  ]);
});

it("a display can be updated through its handle or its id", async () => {
  const ran = await run(`
    const place = display(1);
    place.update(2);
    display(3, { id: "named" });
    display(4, { id: "named", update: true });`);
  const idOf = ({ content }: Message): unknown => (content["transient"] as Bundle)["display_id"];
  const [, first, second, third, fourth] = ran.messages;
  expect(ran.shown.map(([type, data]) => `${type} ${data["text/plain"]}`)).toEqual([
    "display_data 1",
    "update_display_data 2",
    "display_data 3",
    "update_display_data 4",
  ]);
  expect(first && second && idOf(first) === idOf(second)).toBe(true);
  expect([third, fourth].map((message) => message && idOf(message))).toEqual(["named", "named"]);
  expect(await errorOf("display(1, { update: true })")).toMatch(/needs the id/);
  expect(await errorOf("display('<b>', { raw: true })")).toMatch(/needs a MIME bundle/);
});

it("clearOutput publishes clear_output, with or without `wait`", async () => {
  const { messages } = await run("console.log(1); clearOutput({ wait: true }); clearOutput()");
  expect(messages.map(({ header, content }) => [header.msg_type, content["wait"]])).toEqual([
    ["execute_input", undefined],
    ["stream", undefined],
    ["clear_output", true],
    ["clear_output", false],
  ]);
});

it("display() in a timer is attributed to the cell that started the timer", async () => {
  const heard = session.listen();
  const first = session.kernel.execute(
    "let isLate = false; const timer = setInterval(() => { if (isLate) { clearInterval(timer); display('late'); } }, 5)",
  );
  await run("isLate = true");
  await expect
    .poll(() => ofType("display_data", heard).map(({ parent_header: parent }) => parent.msg_id))
    .toEqual([first.id]);
});

it("the html, svg and md tags are displayable, and html and svg escape interpolated text", async () => {
  expect(
    (await bundleOf("html`<ul>${[1, 2].map((n) => html`<li>${n}</li>`)}</ul>${'<b>'}`"))["text/html"],
  ).toBe("<ul><li>1</li><li>2</li></ul>&lt;b&gt;");
  expect((await bundleOf("svg`<svg><text>${'&'}</text></svg>`"))["image/svg+xml"]).toBe(
    '<svg xmlns="http://www.w3.org/2000/svg"><text>&amp;</text></svg>',
  );
  expect((await bundleOf("const whole = '<b>4</b>'; html`${whole}`"))["text/html"]).toBe("<b>4</b>");
  expect((await bundleOf(String.raw`md${"`"}$\nu$ is **${"${1 + 1}"}**${"`"}`))["text/markdown"]).toBe(
    String.raw`$\nu$ is **2**`,
  );
});

it("a cell may shadow the built-ins display, progress and html", async () => {
  expect(
    await resultOf(
      "const display = 1; let html = 2; function progress() { return 3 } [display, html, progress()]",
    ),
  ).toBe("[ 1, 2, 3 ]");
});
