import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { BrowserContextOptions } from "playwright-core";
import { expect, onTestFinished } from "vitest";
import { startLab } from "../../../../src/lab/server/index.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { RepairOnPage } from "../opening.ts";

export const laptop = { viewport: { width: 1366, height: 768 }, hasTouch: true };
export const phone = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** A first visit to the course. @param levels the results that the work folder already has. */
export async function visit(options: BrowserContextOptions = {}, levels?: object) {
  const work = folderOfTest();
  if (levels) await writeFile(join(work, "levels.json"), JSON.stringify({ version: 1, levels }));
  const lab = await startLab({
    port: 0,
    notebooks: join(import.meta.dirname, "../../../../notebooks"),
    work,
  });
  const page = await (await launchBrowser()).newPage({ viewport: { width: 1366, height: 768 }, ...options });
  const errors: string[] = [];
  page.on("pageerror", ({ message }) => errors.push(message));
  onTestFinished(async () => {
    await page.context().close();
    await lab.close();
    expect(errors).toEqual([]);
  });
  await page.goto(lab.url);
  const stored = async () => JSON.parse(await readFile(join(work, "levels.json"), "utf8")).levels;
  const open = async (path: string) => page.goto(new URL(path, lab.url).href);
  return { page, stored, open, game: new RepairOnPage(page) };
}
