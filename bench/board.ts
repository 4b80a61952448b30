import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { levels } from "../src/course/board/index.ts";
import { startLab } from "../src/programs/lab/server/index.ts";
import { createRandom } from "../src/protocols/core/index.ts";
import { solutions } from "../test/course/board/solutions.ts";
import { playOn } from "../test/e2e/board.ts";
import { launchBrowser } from "../test/e2e/browser.ts";
import { median } from "./measure.ts";
import { sized } from "./size.ts";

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

/** Plays each level at random and then in par, and times the moves and the advice. A step of the player is the peer. */
export async function board(): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const [lab, browser] = [await startLab({ port: 0, work }), await launchBrowser()];
  const [moves, steps]: [number[], number[]] = [[], []];
  try {
    const page = await browser.newPage();
    await page.goto(lab.url);
    for (const { number } of sized(levels, levels.slice(0, 3))) {
      await page.locator(`nav a[href="#level-${number}"]`).click();
      const times = await playLevel(page.getByRole("region", { name: `Level ${number}:` }), number);
      moves.push(...times.moves);
      for (const back of await page.getByRole("button", { name: "Step back" }).all())
        steps.push(await timeClick(back));
      console.log(
        `level ${number}: slowest move ${ms(Math.max(...times.moves))}, slowest advice ${ms(Math.max(...times.advice))}`,
      );
    }
    console.log(
      `median of ${moves.length} moves: ${ms(median(moves))}, ${(median(moves) / median(steps)).toFixed(1)} times a step of the player`,
    );
  } finally {
    await browser.close();
    await lab.close();
    await rm(work, { recursive: true });
  }
}

const ms = (time: number): string => `${Math.round(time)} ms`;

async function playLevel(level: Locator, number: number) {
  const [moves, advice]: [number[], number[]] = [[], []];
  const move = async (button: Locator): Promise<void> => {
    if ((await button.getAttribute("aria-pressed")) !== null) return button.click();
    const start = performance.now();
    moves.push(await timeClick(button));
    await level.evaluate(async (element) => {
      [...element.querySelectorAll("button")]
        .find(({ textContent }) => textContent === "Show a move")
        ?.click();
      do await new Promise(requestAnimationFrame);
      while (element.textContent.includes("is searching"));
    });
    advice.push(performance.now() - start);
  };
  const random = createRandom(number);
  for (let game = 0; game <= 3; game++) {
    await level.getByRole("button", { name: /^(Hint|Show a move)$/ }).click();
    if (game === 3) break;
    for (let click = 0; click < 10; click++) {
      const buttons = await level.locator(".controls").getByRole("button").all();
      if (buttons.length > 0) await move(random.pick(buttons));
    }
    await level.getByRole("button", { name: "Start again" }).dispatchEvent("click");
  }
  await playOn(level, solutions[number]!, move);
  return { moves, advice };
}
