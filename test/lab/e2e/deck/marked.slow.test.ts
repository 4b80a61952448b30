import { mkdtemp, readFile, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { flawsOn, pressThrough, settled } from "./slides.ts";
import { describeDecks } from "./suite.ts";

const notebookOf = (source: string): string =>
  JSON.stringify({
    nbformat: 4,
    nbformat_minor: 4,
    metadata: {},
    cells: [{ cell_type: "markdown", metadata: { slideshow: { slide_type: "slide" } }, source }],
  });

describeDecks("a notebook with Jupyter's slide marks", ({ open }) => {
  async function present(text: string): Promise<Page> {
    const file = join(await mkdtemp(join(tmpdir(), "marked-")), "talk.ipynb");
    await writeFile(file, text);
    const page = await open("/");
    await page.getByLabel("Path of a notebook").fill(file);
    await page.getByRole("button", { name: "Open notebook" }).click();
    await page.locator("a.present").click();
    await settled(page);
    return page;
  }

  test("shows its HTML, fragments, code, formulas and lists whole", async () => {
    const page = await present(await readFile(join(import.meta.dirname, "marked.ipynb"), "utf8"));
    const body = page.locator(".on-screen .slide-body");
    const seen: string[] = [];

    await pressThrough(page, async () => {
      const text = await body.innerText();
      const formulas = await body.locator(".katex-display").count();
      seen.push(formulas > 0 ? `${formulas} formula` : text.trim().replaceAll(/\s+/g, " "));
      expect(await body.locator("li li, .katex-error").count()).toBe(0);
      expect(await flawsOn(page)).toEqual([]);
    });

    expect(seen).toEqual([
      "Quorums Week 4",
      "How many votes?",
      "How many votes? Any two majorities share a node.",
      "How many votes? Any two majorities share a node. const n = 5; Math.floor(n / 2) + 1 3",
      "A warning Clocks drift.",
      "1 formula",
      "Steps prepare promise accept",
      "Exercises",
      "Work out the quorum for seven nodes.",
      "The end",
    ]);
  });

  test.each([
    ["long", "- an item\n".repeat(150)],
    ["wide", `$$${"x + ".repeat(80)}x$$\n\n${"| column ".repeat(30)}|\n${"| - ".repeat(30)}|`],
  ])("shrinks a slide that is too %s, and cuts nothing off", async (_, source) => {
    const page = await present(notebookOf(source));

    const sheet = page.locator(".slide-cells > div");

    await expect.poll(async () => sheet.evaluate(({ style }) => Number(style.scale))).toBeLessThan(0.5);
    await expect.poll(async () => flawsOn(page)).toEqual([]);
  });

  test("sanitises its HTML", async () => {
    const page = await present(notebookOf('<div onclick="alert(1)" style="position: fixed">Text</div>'));

    expect(
      await page
        .locator(".slide-cells")
        .getByText("Text")
        .evaluate((div) => div.outerHTML),
    ).toBe("<div>Text</div>");
  });
});
