import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Locator } from "playwright-core";
import { startLab } from "../src/lab/server/index.ts";
import { labLink, launchBrowser } from "../test/support/browser.ts";
import { LessonOnPage } from "../test/lab/e2e/local/lab-page.ts";
import { formatSeconds, median } from "./measure.ts";
import { sized } from "./size.ts";

const goal = 0.1;
const moves = sized(150, 2);

/**
 * How long a reader of lesson 02 waits from moving a slider to the new figure, in Chromium. Processor time counts only the
 * page and its worker. Real time includes other programs, and the wait for the next frame.
 */
export async function knobs(): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const lab = await startLab({ port: 0, notebooks: join(import.meta.dirname, "../notebooks"), work });
  const browser = await launchBrowser();
  try {
    const context = await browser.newContext();
    const page = await context.newPage();
    await page.goto(labLink(lab.url, "/lessons/02-single-decree"));
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    await new LessonOnPage(page).skipAll();
    const cell = page.locator('[data-cell="rain-run"]');
    await cell.locator(".run").click();
    await cell.locator('[type="range"]').first().focus();
    const [first, ...others] = await measure(browser, cell);
    console.log(`first movement, with what the cell needs: ${formatSeconds(first?.processor ?? NaN)}`);
    const processor = others.map((one) => one.processor);
    console.log(`processor time: ${tell(processor)}, real time: ${tell(others.map((one) => one.real))}`);
    console.log(
      `goal of ${formatSeconds(goal)} ${late(processor) < goal ? "met" : "missed"} in processor time`,
    );
  } finally {
    await browser.close();
    await lab.close();
    await rm(work, { recursive: true });
  }
}

/** In seconds. */
interface Movement {
  readonly processor: number;
  readonly real: number;
}

async function measure(browser: Browser, cell: Locator): Promise<readonly Movement[]> {
  const session = await browser.newBrowserCDPSession();
  const used = async (): Promise<number> => {
    const { processInfo } = await session.send("SystemInfo.getProcessInfo");
    return processInfo.reduce((sum, { type, cpuTime }) => (type === "renderer" ? sum + cpuTime : sum), 0);
  };
  const costOf = async (value: number | null): Promise<Movement> => {
    const before = await used();
    const real = await moveSlider(cell, value);
    return { processor: (await used()) - before, real };
  };
  const movements: Movement[] = [];
  for (let move = 0; move < moves; move++) movements.push(await costOf(5 + 10 * (move % 6)));
  // Looking at the page takes time too.
  const looks: number[] = [];
  for (let look = 0; look < 20; look++) looks.push((await costOf(null)).processor);
  return movements.map(({ processor, real }) => ({ processor: processor - median(looks), real }));
}

/** @param value - null to move nothing. @returns the time from the event to the end of the frame that shows the new figure. */
async function moveSlider(cell: Locator, value: number | null): Promise<number> {
  return cell.evaluate(async (element, value) => {
    const slider = element.querySelector<HTMLInputElement>('[type="range"]')!;
    const drawing = () => element.querySelector(".diagram")?.shadowRoot?.querySelector("svg");
    const frame = async () => new Promise((resolve) => requestAnimationFrame(resolve));
    const before = drawing();
    const start = performance.now();
    if (value !== null) {
      slider.value = String(value);
      slider.dispatchEvent(new Event("input", { bubbles: true }));
      while (drawing() === before) {
        if (performance.now() - start > 60_000)
          throw new Error(`Moving the slider to ${value} drew nothing.`);
        await frame();
      }
    }
    await frame();
    return (performance.now() - start) / 1000;
  }, value);
}

const tell = (times: readonly number[]): string =>
  `median ${formatSeconds(median(times))}, 95th percentile ${formatSeconds(late(times))}`;

const late = (times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(times.length * 0.95)] ?? NaN;
