import { execFileSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { withControls } from "../../../../src/kernel/worker/display/table-controls.ts";
import { needs, whyNoProgram } from "../../../support/needs.ts";
import { describeLab } from "./suite.ts";

const png =
  "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

const text = (id: string, source: string, more = {}) => ({
  cell_type: "markdown",
  id,
  metadata: {},
  source,
  ...more,
});

const output = (id: string, data: object) => ({
  cell_type: "code",
  id,
  metadata: {},
  source: "value",
  execution_count: 1,
  outputs: [{ output_type: "display_data", metadata: {}, data }],
});

const code = (id: string, source: string, ...tags: readonly string[]) => ({
  cell_type: "code",
  id,
  metadata: { tags },
  source,
  execution_count: null,
  outputs: [],
});

const bars = (data: object) => ({
  data,
  mark: "bar",
  encoding: { x: { field: "votes", type: "quantitative" }, y: { field: "ward", type: "nominal" } },
});

describeLab("notebooks that were written in JupyterLab", (visit) => {
  /** Writes a notebook and opens it, and lists the addresses that the page requests. */
  async function open(name: string, cells: readonly object[]) {
    const path = join(visit.folder, `${name}.ipynb`);
    await writeFile(path, JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }));
    const page = await visit.open("/");
    const requests: string[] = [];
    page.on("request", (request) => requests.push(request.url()));
    return { lesson: await visit.openLesson(name), requests };
  }

  test("show pasted images, and keep them when the cell is edited", async () => {
    const attachments = { "a map.png": { "image/png": png } };
    const source = '# Wards\n\n![](attachment:a%20map.png) <img src="attachment:a map.png">';
    const { lesson, requests } = await open("10-pasted", [text("map", source, { attachments })]);
    const widths = async () =>
      lesson
        .cell("map")
        .locator("img")
        .evaluateAll((images: HTMLImageElement[]) => images.map((image) => image.naturalWidth));
    await expect.poll(widths).toEqual([1, 1]);
    await lesson.cell("map").focus();
    await lesson.press("Enter");
    await lesson.type("map", "# Wards\n\nEdited: ![](attachment:a%20map.png)");
    const saved = async () => readFile(join(visit.folder, "work/10-pasted.ipynb"), "utf8").catch(String);
    await expect.poll(saved).toContain("Edited");
    expect(JSON.parse(await saved())).toMatchObject({ cells: [{ attachments }] });
    await lesson.page.reload();
    await expect.poll(widths).toEqual([1]);
    expect(requests.filter((url) => url.includes("vega"))).toEqual([]);
  });

  test("show a note in place of HTML that is nested too deeply, and everything else as usual", async () => {
    const deep = `${"<div>".repeat(100_000)}x`;
    const { lesson } = await open("12-deep", [
      text("prose", deep.slice(-200_001)),
      output("html", { "text/html": deep }),
      output("svg", { "image/svg+xml": `<svg>${"<g>".repeat(100_000)}</svg>` }),
      output("player", { "text/html": `<div class="paxoslab-player">${deep}` }),
      output("markdown", { "text/markdown": deep }),
      output("shallow", { "text/html": `${"<div>".repeat(400)}Still shown` }),
    ]);
    for (const id of ["prose", "html", "svg", "player", "markdown"])
      await lesson.cell(id).getByText("nested more than 500 levels deep").waitFor();
    // A cell that is off the screen has no rendered text.
    await lesson.scrollTo("shallow");
    await expect.poll(async () => lesson.output("shallow").innerText()).toBe("Still shown");
  });

  test("show TeX environments, commands from other cells and LaTeX outputs", async () => {
    const { lesson } = await open("11-math", [
      text("commands", String.raw`# Quorums $\newcommand{\Q}{\mathcal{Q}}$`),
      text("align", String.raw`\begin{align} \Q_1 &> n \end{align}`),
      output("latex", { "text/latex": String.raw`\frac{n}{2}` }),
    ]);
    await lesson.cell("align").locator(".katex-display .mathcal").waitFor();
    await lesson.output("latex").locator(".katex-display .mfrac").waitFor();
  });

  test("honour the tags raises-exception and skip-execution, for dependencies and in Run all", async () => {
    const { lesson } = await open("13-tags", [
      code("expected", "const votes = 3; throw new Error('expected')", "raises-exception"),
      code("skipped", "throw new Error('skipped')", "skip-execution"),
      code("dependent", "votes + 1"),
      code("last", "'the end'"),
    ]);
    await lesson.run("dependent");
    expect(await lesson.output("dependent").textContent()).toBe("4");
    await lesson.click("Run all");
    await lesson.output("last").getByText("the end").waitFor();
    expect(await lesson.cell("dependent").textContent()).not.toContain("has an error");
  });

  test("skip such a cell when a knob reruns one that depends on it", async () => {
    const { lesson } = await open("13b-knob", [
      code("first", 'import { knob } from "paxoslab/figures"; let votes = 3'),
      code("skipped", "votes = 30", "skip-execution"),
      code("turned", 'console.log(`${votes + knob("more", { from: 0, to: 5 })} votes`)'),
    ]);
    await lesson.run("turned");
    await lesson.cell("turned").getByRole("slider").fill("2");
    await lesson.output("turned").getByText("5 votes").waitFor();
  });

  test(
    "print with the outputs that the screen defers or shortens",
    needs(whyNoProgram("pdftotext", "poppler-utils")),
    async () => {
      const lines = Array.from({ length: 210 }, (_, index) => `line${index}`);
      const wards = Array.from({ length: 11 }, (_, index) => `ward${index}`);
      const rows = { rows: wards.map((ward) => [ward]), isNumeric: [false], count: wards.length };
      const { lesson } = await open("14-long", [
        ...Array.from({ length: 150 }, (_, index) => text(`text-${index}`, "Text")),
        output("lines", { "text/plain": lines.join("\n") }),
        output("table", {
          "text/html": withControls("<table><tr><th>0</th><td>ward0</td></tr></table>", rows),
        }),
        output("plot", {
          "application/vnd.plotly.v1+json": { data: [{ type: "bar", x: ["Andheri"], y: [1] }] },
        }),
      ]);
      const { page } = lesson;
      const printed = async () =>
        execFileSync("pdftotext", ["-", "-"], { input: await page.pdf(), encoding: "utf8" });
      expect((await printed()).match(/(line|ward)\d+/g)).toEqual([...lines, ...wards]);

      // The shortcut waits for figures before it opens the dialog, which a headless browser lacks.
      await page.evaluate(() => void (window.print = () => console.log("dialog")));
      await Promise.all([
        page.waitForEvent("console", (message) => message.text() === "dialog"),
        lesson.press("Control+p"),
      ]);
      expect(await printed()).toContain("Andheri");
    },
  );

  test("follow links to headings in Jupyter's form, even in cells that are not drawn yet", async () => {
    const { lesson } = await open("15-links", [
      text("top", "# Phase 1: Prepare\n\n[Down](#2.-दूसरा-चरण)"),
      ...Array.from({ length: 150 }, (_, index) => text(`filler-${index}`, "Text")),
      text("end", "## 2. दूसरा चरण\n\n[Up](#Phase-1:-Prepare)"),
    ]);
    const distanceTo = async (id: string) => Math.abs((await lesson.cell(id).boundingBox())?.y ?? Infinity);
    await lesson.cell("top").getByRole("link", { name: "Down" }).click();
    await expect.poll(async () => distanceTo("end")).toBeLessThan(700);
    await lesson.cell("end").getByRole("link", { name: "Up" }).click();
    await expect.poll(async () => distanceTo("top")).toBeLessThan(700);
  });

  test("draw stored Vega and Vega-Lite charts without the network", async () => {
    const values = [{ ward: "</script>", votes: 3 }];
    const box = { type: "rect", encode: { enter: { width: { value: 9 }, height: { value: 9 } } } };
    const { lesson, requests } = await open("12-charts", [
      output("lite", { "application/vnd.vegalite.v4+json": bars({ values }), "text/plain": "A chart." }),
      output("vega", { "application/vnd.vega.v6+json": { width: 9, height: 9, marks: [box] } }),
      output("remote", { "application/vnd.vegalite.v6+json": bars({ url: visit.address("/votes.csv") }) }),
      output("invalid", { "application/vnd.vegalite.v5+json": { data: { values } } }),
      output("map", { "application/geo+json": {} }),
    ]);
    const frame = async (id: string) => {
      await lesson.scrollTo(id);
      return lesson.cell(id).frameLocator("iframe[sandbox=allow-scripts]");
    };
    await (await frame("lite")).locator('.mark-rect path[aria-label="votes: 3; ward: </script>"]').waitFor();
    await (await frame("vega")).locator(".mark-rect path").waitFor();
    await (await frame("remote")).getByText('pass it as "values"').waitFor();
    await (await frame("invalid")).getByText("Vega cannot draw this chart").waitFor();
    expect(await lesson.output("map").textContent()).toContain("Open the notebook in JupyterLab");
    expect(requests.filter((url) => url.includes("votes.csv"))).toEqual([]);
    expect(requests.filter((url) => url.includes("vega"))).toHaveLength(1);
  });
});
