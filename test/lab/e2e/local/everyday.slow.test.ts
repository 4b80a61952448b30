import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { readNotebook, renderHtml } from "../../../../src/kernel/ipynb/index.ts";
import { fillEditor } from "../../../support/browser.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

describeLab("ordinary notebooks in the lab", (visit) => {
  async function useTable(page: Page): Promise<void> {
    const firstRow = async () => page.locator("tbody tr").first().locator("td").allTextContents();
    for (let click = 0; click < 2; click++) await page.getByRole("button", { name: "votes" }).click();
    expect(await firstRow()).toEqual(["9999", "<b>9"]);
    await page.getByRole("button", { name: "Next", exact: true }).click();
    expect(await firstRow()).toEqual(["9949", "<b>9"]);
    await page.getByLabel("Search the table").fill("<B>7 123");
    expect(await page.getByText("1–1 of 1").count()).toBe(1);
    expect(await firstRow()).toEqual(["1237", "<b>7"]);
  }

  test("a new notebook runs in its folder, and its chart and table work in the lab and as HTML", async () => {
    const file = join(visit.folder, "mine", "sales.ipynb");
    await mkdir(join(file, ".."));
    const page = await visit.open("/");
    await page.getByLabel("Path of a notebook").fill(file);
    await page.getByRole("button", { name: "Create notebook" }).click();
    await new LessonOnPage(page).kernelIs("idle");
    await fillEditor(
      page.locator(".cm-content[contenteditable=true]"),
      `
      display({ data: [{ type: "bar", y: [1, 2] }], layout: { title: "In " + process.cwd().slice(-4) } });
      Array.from({ length: 10_000 }, (_, votes) => ({ votes, ward: "<b>" + (votes % 10) }))`,
    );
    await page.keyboard.press("Control+Enter");
    await page.locator(".gtitle", { hasText: "In mine" }).waitFor();
    await useTable(page);
    await expect.poll(async () => readFile(file, "utf8"), { timeout: 30_000 }).toContain("execute_result");

    const notebook = await readNotebook(file);
    const outputs = notebook.cells.flatMap((cell) => (cell.cell_type === "code" ? cell.outputs : []));
    const plain = outputs
      .map((output) => ("data" in output ? String(output.data["text/html"]) : ""))
      .join("");
    for (const html of [await renderHtml(notebook), `<!doctype html><meta charset="utf-8">${plain}`]) {
      await writeFile(`${file}.html`, html);
      await page.goto(pathToFileURL(`${file}.html`).href);
      await page.locator(".gtitle", { hasText: "In mine" }).waitFor();
      await useTable(page);
    }
  });

  async function open(slug: string, sources: readonly string[]): Promise<Page> {
    const cells = sources.map((source, nth) => ({
      id: `c${nth}`,
      source,
      metadata: {},
      ...(source.startsWith("#")
        ? { cell_type: "markdown" }
        : { cell_type: "code", outputs: [], execution_count: null }),
    }));
    await writeFile(
      join(visit.folder, `${slug}.ipynb`),
      JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells }),
    );
    return (await visit.openLesson(slug)).page;
  }

  test("a notebook of 9,000 cells opens, and the table of contents tracks the scroll position", async () => {
    const page = await open(
      "long",
      Array.from({ length: 9_000 }, (_, nth) => (nth % 3 === 0 ? `${nth}` : "## Part")),
    );
    await page.locator('.contents a[href="#part-3000"]').dispatchEvent("click");
    await page
      .locator('.contents [aria-current="location"]:is([href^="#part-299"], [href^="#part-300"])')
      .waitFor();
  });

  test("huge cells are shown as text", async () => {
    const page = await open("huge", ["# Data\n" + "word ".repeat(1e6), "1 + 1;\n".repeat(1e6)]);
    const lesson = new LessonOnPage(page);
    for (const id of ["c0", "c1"]) {
      await lesson.scrollTo(id);
      await lesson.cell(id).getByText("too many to edit here").waitFor();
    }
  });
});
