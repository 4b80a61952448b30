import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Browser } from "playwright-core";
import { labLink } from "../../test/support/browser.ts";
import { formatSeconds, median } from "../measure.ts";
import { sized } from "../size.ts";
import { startedLab } from "./started-lab.ts";

const lesson = "02-single-decree";
const rounds = sized(3, 1);
const goalSeconds = 1;

/** How long a learner waits for the result of a lesson's first visible cell. Each time, the lab has just been started. */
export async function firstResult(browser: Browser, folder: string): Promise<void> {
  for (const [words, read] of [
    ["clicked at once", 0],
    ["clicked after ten seconds of reading", 10],
  ] as const) {
    const times: number[] = [];
    for (let round = 0; round < rounds; round++)
      times.push(await waitIn(browser, join(folder, `${read}-${round}`), read));
    const seconds = median(times);
    console.log(
      `first cell of lesson ${lesson} after a start, ${words}: ${formatSeconds(seconds)} on the clock ` +
        `${seconds < goalSeconds ? "holds" : "MISSED"}, goal below ${formatSeconds(goalSeconds)}`,
    );
  }
}

async function waitIn(browser: Browser, work: string, secondsOfReading: number): Promise<number> {
  await using lab = await startedLab(work);
  const visitor = await browser.newContext();
  const page = await visitor.newPage();
  await page.goto(labLink(lab.address, `/lessons/${lesson}`), { waitUntil: "commit" });
  const run = page.getByRole("button", { name: "Run code cell" }).first();
  await run.waitFor();
  await sleep(secondsOfReading * 1_000);
  const begun = performance.now();
  await run.click();
  await page.locator('.code-cell[data-run="finished"] .outputs svg').first().waitFor();
  const seconds = (performance.now() - begun) / 1_000;
  await visitor.close();
  return seconds;
}
