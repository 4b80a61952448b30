import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import type { Locator } from "playwright-core";
import { fillEditor } from "../../../support/browser.ts";
import { type LessonOnPage, focusIn } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

describeLab("a Markdown cell in the lab", (visit) => {
  let lesson: LessonOnPage;

  beforeEach(async () => {
    lesson = await visit.openLesson("00-first-steps");
  });

  const prose = (id: string) => lesson.cell(id).locator(".prose");

  /** A button that a cell shows while the pointer is over it, or the focus in it. */
  async function clickIn(cell: Locator, name: string): Promise<void> {
    await cell.focus();
    await cell.getByRole("button", { name }).click();
  }

  test("is edited with “Edit this text”, rendered by Shift-Enter, and saved", async () => {
    await prose("stop").dblclick();
    expect(await lesson.editor("stop").count()).toBe(0);
    await clickIn(lesson.cell("stop"), "Edit this text");
    await focusIn(lesson.editor("stop"));
    expect(await lesson.editor("stop").textContent()).toContain("## Stopping");
    await lesson.type("stop", "## Halting\n\nSay $q = 114$ and **stop**.");
    await lesson.editor("stop").press("Shift+Enter");
    await prose("stop").getByRole("heading", { name: "Halting" }).waitFor();
    expect(await prose("stop").locator(".katex").count()).toBe(1);
    // The sections beside the lesson are those of the new text, and the next code cell has the cursor.
    await lesson.page.locator(".contents").getByRole("link", { name: "Halting" }).waitFor();
    await focusIn(lesson.editor("forever"));

    await lesson.isSaved();
    await lesson.page.reload();
    await prose("stop").getByRole("heading", { name: "Halting" }).waitFor();
  });

  test("is rendered by Escape, and Enter resumes editing", async () => {
    await clickIn(lesson.cell("fail-text"), "Edit this text");
    await lesson.type("fail-text", "## Falling");
    await lesson.editor("fail-text").press("Escape");
    await prose("fail-text").getByRole("heading", { name: "Falling" }).waitFor();
    await lesson.cell("fail-text").and(lesson.page.locator(":focus")).press("Enter");
    await lesson.editor("fail-text").waitFor();
  });

  test("can be added and deleted", async () => {
    await clickIn(lesson.cell("sum"), "Add a text cell below");
    const added = lesson.page.locator('.prose-cell[data-cell^="learner-"]');
    await fillEditor(added.locator(".cm-content"), "My *note*.");
    await added.locator(".cm-content").press("Control+Enter");
    await added.locator("em", { hasText: "note" }).waitFor();
    await lesson.isSaved();
    await lesson.page.reload();
    await added.locator("em", { hasText: "note" }).waitFor();
    await clickIn(added, "Delete this cell");
    await added.waitFor({ state: "detached" });
    await lesson.isSaved();
  });

  test("shows images by paths relative to the notebook", async () => {
    const svg = `<svg xmlns="http://www.w3.org/2000/svg" width="120" height="40"><rect width="120" height="40"/></svg>`;
    await mkdir(join(visit.folder, "pictures"));
    await writeFile(join(visit.folder, "pictures", "wards.svg"), svg);
    await clickIn(lesson.cell("intro"), "Edit this text");
    await lesson.type("intro", "# Wards\n\n![The wards](pictures/wards.svg) ![Nothing](../../etc/x.svg)");
    await lesson.editor("intro").press("Control+Enter");
    const width = async (name: string) =>
      prose("intro")
        .getByRole("img", { name })
        .evaluate((image: HTMLImageElement) => image.naturalWidth);
    await expect.poll(async () => width("The wards")).toBe(120);
    expect(await width("Nothing")).toBe(0);
  });
});
