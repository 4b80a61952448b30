import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Locator, Page } from "playwright-core";
import { levels } from "../src/course/levels/index.ts";
import { playbackHtml } from "../src/figures/playback/html.ts";
import { player } from "../src/figures/player/index.ts";
import { committeeRun, propose, steadyNetwork } from "../src/course/scenarios/index.ts";
import { startLab } from "../src/lab/server/index.ts";
import { createRandom } from "../src/protocols/core/index.ts";
import { solutions } from "../test/course/levels/solutions.ts";
import { playOn } from "../test/lab/e2e/board.ts";
import { launchBrowser } from "../test/support/browser.ts";
import { median } from "./measure.ts";
import { sized } from "./size.ts";

const goalMs = 50;

/** The milliseconds from a click until the page has been updated and laid out. */
const timeClick = async (button: Locator): Promise<number> =>
  button.evaluate(async (element: HTMLElement) => {
    const start = performance.now();
    element.click();
    // Preact renders in a microtask.
    await Promise.resolve();
    document.body.getBoundingClientRect();
    return performance.now() - start;
  });

/** Plays each level at random and then in par, and times the taps and the advice. A step of the player is the peer. */
export async function board(): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const [lab, browser] = [await startLab({ port: 0, work }), await launchBrowser()];
  const [taps, steps]: [number[], number[]] = [[], []];
  try {
    const viewport = { width: 1366, height: 768 };
    const [page, peer] = [await browser.newPage({ viewport }), await browser.newPage({ viewport })];
    const run = committeeRun([propose(0, "drains")], { wards: 3, network: steadyNetwork });
    const { playback } = player(run, { title: "One proposal" });
    await peer.setContent(`<!doctype html><meta charset="utf-8">${playbackHtml(playback)}`);
    await page.goto(lab.url);
    for (const { number } of sized(levels, levels.slice(0, 3))) {
      await page.goto(new URL(`/#level-${number}`, lab.url).href);
      const times = await playLevel(page.getByRole("region", { name: `Level ${number}:` }), number);
      taps.push(...times.taps);
      steps.push(...(await stepThrough(peer)));
      console.log(
        `level ${number}: slowest tap ${ms(Math.max(...times.taps))}, slowest advice ${ms(Math.max(...times.advice))}`,
      );
    }
    console.log(
      `median of ${taps.length} taps: ${ms(median(taps))}, ${(median(taps) / median(steps)).toFixed(1)} times a step of the player (${ms(median(steps))})`,
    );
    const slowest = Math.max(...taps);
    console.log(
      `slowest tap: ${ms(slowest)}; ${taps.filter((time) => time > goalMs).length} missed the goal of ${goalMs} ms`,
    );
  } finally {
    await browser.close();
    await lab.close();
    await rm(work, { recursive: true });
  }
}

const ms = (time: number): string => `${time.toFixed(1)} ms`;

async function stepThrough(page: Page): Promise<readonly number[]> {
  const forward = page.getByRole("button", { name: "Step forward" });
  await forward.press("Home");
  const steps: number[] = [];
  while (await forward.isEnabled()) steps.push(await timeClick(forward));
  return steps;
}

async function playLevel(level: Locator, number: number) {
  const [taps, advice]: [number[], number[]] = [[], []];
  const tap = async (button: Locator): Promise<void> => void taps.push(await timeClick(button));
  const random = createRandom(number);
  // The first hint is a fixed text. Only the later ones come from the checker.
  await level.getByRole("button", { name: "Hint" }).click();
  for (let game = 0; game < sized(3, 1); game++) {
    for (let count = 0; count < 10; count++) {
      const items = await level.locator("button.item").all();
      if (items.length === 0) break;
      const start = performance.now();
      await tap(random.pick(items));
      await level.evaluate(askForAdvice);
      advice.push(performance.now() - start);
    }
    await level.getByRole("button", { name: "Start again" }).dispatchEvent("click");
  }
  await playOn(level, solutions[number]!, tap);
  await level.getByText("You broke it").waitFor();
  return { taps, advice };
}

/** Runs in the page, until the checker has answered. */
async function askForAdvice(level: Element): Promise<void> {
  [...level.querySelectorAll("button")].find(({ textContent }) => textContent === "Show a move")?.click();
  do await new Promise(requestAnimationFrame);
  while (level.textContent.includes("is searching"));
}
