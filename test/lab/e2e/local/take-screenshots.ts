/**
 * Takes pictures of the lab's pages, and of a workshop's: `npm run screenshots [folder]`. Light pages of usual width become
 * docs/lab.png, docs/game.gif, docs/site.png (what a link to the site shows) and docs/workshop-*.png; all others go into the folder, by
 * default `out/screenshots`. docs/chart.png and docs/liar.png are pictures that the lessons store.
 */
import { copyFile, mkdir, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { startLab } from "../../../../src/lab/server/index.ts";
import { written } from "../../../lessons/lessons.ts";
import { picturesIn } from "../../../lessons/results/stored.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { takeGamePicture } from "./game-picture.ts";
import { LessonOnPage } from "./lab-page.ts";
import { takeWorkshopPictures } from "../../../workshop/e2e/pictures.ts";

const [folder = "out/screenshots", wantedWidths = "390,1280,1920", wantedSchemes = "light,dark"] =
  process.argv.slice(2);
const widths = wantedWidths.split(",").map(Number);
const schemes = wantedSchemes.split(",") as ("light" | "dark")[];

/** What is on a picture, and how to get there. */
const scenes: Readonly<
  Record<string, (page: Page, open: (path: string) => Promise<unknown>) => Promise<void>>
> = {
  async start(page, open) {
    await open("/");
    await page.locator(".board .stage").waitFor();
  },
  async lesson(page, open) {
    // The lesson's first run comes before every question and game, so it gives no answer away.
    await open("/lessons/02-single-decree");
    const lesson = new LessonOnPage(page);
    await lesson.kernelIs("idle");
    await lesson.scrollTo("three-wards");
    const cell = lesson.cell("three-wards");
    for (let step = 0; step < 4; step++) await cell.getByRole("button", { name: "Step forward" }).click();
    await cell.evaluate((element) => element.scrollIntoView());
    // On the way up, the bars come back.
    await page.mouse.wheel(0, -25);
    await page.waitForFunction(() => document.querySelector(".top")!.getBoundingClientRect().top >= 0);
  },
  async exercise(page, open) {
    await open("/exercises/acceptor");
    await page.getByRole("textbox", { name: "Your solution" }).waitFor();
  },
  async counterexample(page, open) {
    await open("/exercises/acceptor");
    await page.getByRole("button", { name: /^Check/ }).click();
    const next = page.getByRole("button", { name: "Step forward" });
    await next.press("Home");
    for (let step = 1; step < 5; step++) await next.click();
    await page.locator(".run").scrollIntoViewIfNeeded();
  },
};

const home = await mkdtemp(join(tmpdir(), "paxoslab-screenshots-"));
process.env["PAXOSLAB_EXERCISES"] = join(home, "exercises");
const lab = await startLab({ port: 0, work: join(home, "work") });
const browser = await launchBrowser();
try {
  await mkdir(folder, { recursive: true });
  for (const colorScheme of schemes) {
    for (const width of widths) {
      const viewport = { width, height: 800 };
      const page = await browser.newPage({ viewport, colorScheme, reducedMotion: "reduce" });
      await page.goto(lab.url);
      for (const [name, arrive] of Object.entries(scenes)) {
        await arrive(page, async (path) => page.goto(new URL(path, lab.url).href));
        await page.evaluate(async () => document.fonts.ready);
        await page.screenshot({ path: join(folder, `${name}-${width}-${colorScheme}.png`) });
      }
      await page.close();
    }
  }
  // The remaining pictures show what a newcomer sees.
  await rm(join(home, "work"), { recursive: true });
  // The size that previews of links have.
  const preview = await browser.newPage({ viewport: { width: 1200, height: 630 }, reducedMotion: "reduce" });
  await preview.goto(lab.url);
  await preview.addStyleTag({
    content: ".top, .start, .levels nav, .levels ~ *, main > :not(:has(.pitch)) { display: none !important }",
  });
  await preview.locator(".board .stage").waitFor();
  await preview.screenshot({ path: "docs/site.png" });
  await takeGamePicture(browser, lab.url, "docs/game.gif");
  for (const [name, lesson, cell] of [
    ["chart", "01-bmc-meeting", "absent-experiment"],
    ["liar", "09-byzantine", "quorum-sheets"],
  ]) {
    const { notebook } = written.find(({ slug }) => slug === lesson)!;
    const [first] = picturesIn({
      ...notebook,
      cells: notebook.cells.filter(({ id }) => id === cell),
    }).values();
    await writeFile(`docs/${name}.png`, first!.png, "base64");
  }
  await takeWorkshopPictures(browser, { folder, widths, schemes });
  const shown = join(folder, "lesson-1280-light.png");
  if (schemes.includes("light") && widths.includes(1280)) await copyFile(shown, "docs/lab.png");
} finally {
  await browser.close();
  await lab.close();
  await rm(home, { recursive: true });
}
