import type { Browser, Page } from "playwright-core";
import { startLab } from "../../src/lab/server/index.ts";
import { labLink } from "../../test/support/browser.ts";
import { LessonOnPage } from "../../test/lab/e2e/local/lab-page.ts";
import { formatSeconds } from "../measure.ts";
import { painted, ProcessorTime } from "./processor-time.ts";

/** A long lesson with an editor near its top. Cells are drawn in order, so a later editor would leave little to draw. */
const lesson = "03b-model-checker";
/** How much slower than this machine the reader's is. */
const slowdown = 4;
/** A key that takes longer is felt as a pause. */
const goalSeconds = 0.2;

/** Types while a lesson with results is still being drawn, and says how long the slowest key takes on a slow machine. */
export async function whileDrawn(browser: Browser, notebooks: string, work: string): Promise<void> {
  const opened = await startLab({ port: 0, notebooks, work });
  const visitor = await browser.newContext();
  const address = labLink(opened.url, `/lessons/${lesson}`);
  await revealOutputs(await visitor.newPage(), address);
  const page = await visitor.newPage();
  const time = await ProcessorTime.of(page);
  await page.goto(address, { waitUntil: "commit" });
  await page.locator(".code-cell .editor").first().click();
  const keys: number[] = [];
  const isDrawn = page.locator('main[data-drawn="true"]');
  // The page draws nothing while somebody types, so this writer pauses after every ten keys.
  for (let key = 0; key < 400 && (await isDrawn.count()) === 0; key += 1) {
    const before = await time.seconds();
    await page.keyboard.press(key % 2 === 0 ? "x" : "Backspace");
    await painted(page);
    keys.push((await time.seconds()) - before);
    if (key % 10 === 9) await page.waitForTimeout(1_000);
  }
  await visitor.close();
  await opened.close();
  if (keys.length === 0) throw new Error(`Lesson ${lesson} was fully drawn before the first key.`);
  const slowest = Math.max(...keys) * slowdown;
  console.log(
    `the slowest of ${keys.length} keys while lesson ${lesson} is drawn, on a machine ${slowdown} times as slow: ` +
      `${formatSeconds(slowest)} ${slowest < goalSeconds ? "holds" : "MISSED"}, goal below ${formatSeconds(goalSeconds)}`,
  );
}

/** Skips the questions, which hide the stored outputs that answer them. The next visit remembers that. */
async function revealOutputs(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await new LessonOnPage(page).skipAll();
  await page.close();
}
