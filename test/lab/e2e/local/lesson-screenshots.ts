/**
 * Takes a full-page screenshot of each lesson as a new learner finds it, at the widths of a laptop and a phone:
 * `npm run screenshots:lessons -- [--out FOLDER] [--notebooks FOLDER] [--dark] [--skip] [LESSON…]`. A lesson may be named by
 * the start of its file name, such as `05`. With `--skip`, all questions and games are skipped first.
 */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { parseArgs } from "node:util";
import type { Page } from "playwright-core";
import { startLab } from "../../../../src/lab/server/index.ts";
import { afterRedraw, launchBrowser } from "../../../support/browser.ts";
import { LessonOnPage } from "./lab-page.ts";

const { values: options, positionals: wanted } = parseArgs({
  allowPositionals: true,
  options: {
    out: { type: "string", default: "out/screenshots/lessons" },
    notebooks: { type: "string", default: "notebooks" },
    dark: { type: "boolean", default: false },
    skip: { type: "boolean", default: false },
  },
});
const slugs = (await readdir(options.notebooks))
  .filter((name) => name.endsWith(".ipynb"))
  .filter((name) => wanted.length === 0 || wanted.some((start) => name.startsWith(start)))
  .map((name) => basename(name, ".ipynb"));
if (slugs.length === 0) throw new Error(`No lesson in ${options.notebooks} matches: ${wanted.join(", ")}`);

/** Cells and charts that are not drawn yet, and frames that have not started or still have their initial height. */
const unfinished =
  '.undrawn, .outputs .figure:not(:has(.main-svg)), .frame-place:empty, .framed[style="height: 80px;"]';

/** The page draws cells, charts and frames only near the viewport, so this makes the viewport as tall as the page. */
async function showWhole(page: Page, width: number): Promise<void> {
  await page.setViewportSize({ width, height: 768 });
  for (;;) {
    await afterRedraw(page);
    const height = await page.evaluate(() => document.documentElement.scrollHeight);
    if (height <= page.viewportSize()!.height) return;
    await page.setViewportSize({ width, height });
    await page.locator(unfinished).first().waitFor({ state: "detached" });
    await page.evaluate(async () => void (await document.fonts.ready));
  }
}

const work = await mkdtemp(join(tmpdir(), "paxoslab-screenshots-"));
const lab = await startLab({ port: 0, notebooks: options.notebooks, work });
const browser = await launchBrowser();
try {
  const colorScheme = options.dark ? "dark" : "light";
  const page = await browser.newPage({ colorScheme, reducedMotion: "reduce" });
  await page.goto(lab.url);
  for (const slug of slugs) {
    await page.goto(new URL(`/lessons/${slug}`, lab.url).href);
    await page.locator("main[data-drawn=true]").waitFor();
    if (options.skip) await new LessonOnPage(page).skipAll();
    for (const width of [1366, 390]) {
      await showWhole(page, width);
      const path = join(options.out, `${slug}-${width}.png`);
      await page.screenshot({ path });
      console.log(path);
    }
  }
} finally {
  await browser.close();
  await lab.close();
  await rm(work, { recursive: true });
}
