/** What a learner does with a notebook of their own, which is the same in the lab and on the static site. */
import { readFileSync } from "node:fs";
import type { Page } from "playwright-core";
import { expect } from "vitest";
import { LessonOnPage } from "./lab-page.ts";

/** @param page shows a new notebook called `scratch`. */
export async function checkOwnNotebook(page: Page): Promise<void> {
  const notebook = new LessonOnPage(page);
  const expectCells = async (...texts: readonly string[]) =>
    expect.poll(async () => page.locator(".code-cell .cm-content").allTextContents()).toEqual(texts);
  const name = async (action: string, typed: string) => {
    await notebook.click(action);
    await page.getByLabel("New name").fill(typed);
    await page.keyboard.press("Enter");
  };
  await notebook.kernelIs("idle");

  // Shift-Enter on the last cell adds one, and an undo leaves what has been typed in it.
  await page.locator(".cm-content").click();
  for (const code of ["6 * 7", "2"]) {
    await page.keyboard.type(code);
    await notebook.press("Shift+Enter");
  }
  await page.keyboard.type("3");
  await page.locator(".outputs").getByText("42").waitFor();
  await expectCells("6 * 7", "2", "3");
  await notebook.press("Escape", "Control+z");
  await page.getByText("The text that you typed since then stays.").waitFor();
  await expectCells("6 * 7", "2", "3");

  await notebook.press("Shift+ArrowUp", "Control+Shift+ArrowUp");
  await expectCells("2", "3", "6 * 7");
  expect(await page.locator(".cell.selected").count()).toBe(2);

  await notebook.click("Clear outputs");
  const download = page.waitForEvent("download");
  await notebook.click("Download");
  expect((await download).suggestedFilename()).toBe("scratch.ipynb");
  expect(JSON.parse(readFileSync(await (await download).path(), "utf8")).cells).toMatchObject(
    ["2", "3", "6 * 7"].map((source) => ({ source: [source], outputs: [] })),
  );

  await name("Rename", "a/b");
  await page.getByRole("alert").getByText("cannot begin with a dot").waitFor();
  await notebook.click("Cancel");
  await name("Rename", "sums & more #1");
  await page.locator(".where", { hasText: "sums & more #1.ipynb" }).waitFor();
  await name("Duplicate", "sums & more #1");
  await page.getByRole("alert").getByText("already exists").waitFor();
  await notebook.click("Cancel");
  await name("Duplicate", "twin");
  await page.locator(".where", { hasText: "twin.ipynb" }).waitFor();
  await page.reload();
  await expectCells("2", "3", "6 * 7");

  // Deleting all cells leaves one to type in.
  await page.locator(".cm-content").first().click();
  await page
    .locator(".cm-content")
    .last()
    .click({ modifiers: ["Shift"] });
  await notebook.press("d", "d");
  await expectCells("");
  await page.getByRole("link", { name: "Paxos Lab" }).first().click();
  await expect
    .poll(async () => page.locator(".own-notebooks li").allTextContents())
    .toEqual([expect.stringMatching(/twin\.ipynb$/), expect.stringMatching(/sums & more #1\.ipynb$/)]);
}
