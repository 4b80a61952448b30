import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import { startLab, type Lab } from "../../../../src/lab/server/index.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { describeInBrowser } from "../local/suite.ts";
import { flawsOn, pressThrough, settled } from "./slides.ts";

export const screens = [
  { width: 1280, height: 720 },
  { width: 1920, height: 1080 },
] as const;

interface Lectern {
  /** Opens a path of the lab for the current test, and fails the test if the page throws. */
  readonly open: (path: string, viewport?: (typeof screens)[number]) => Promise<Page>;
  readonly workFolder: () => string;
}

/** Tests that share a lab with the real course. */
export function describeDecks(title: string, tests: (lectern: Lectern) => void): void {
  describeInBrowser(title, { timeout: 300_000 }, () => {
    let [work, lab, browser]: [string, Lab?, Browser?] = [""];
    beforeAll(async () => {
      work = await mkdtemp(join(tmpdir(), "paxoslab-deck-"));
      lab = await startLab({ port: 0, work });
      browser = await launchBrowser();
    });
    afterAll(async () => {
      await browser?.close();
      await lab?.close();
      await rm(work, { recursive: true, maxRetries: 5 });
    });
    const open: Lectern["open"] = async (path, viewport = screens[0]) => {
      const context = await browser!.newContext({ viewport, reducedMotion: "reduce" });
      const errors: Error[] = [];
      context.on("weberror", (thrown) => errors.push(thrown.error()));
      onTestFinished(async () => {
        await context.close();
        if (errors[0]) throw errors[0];
      });
      const page = await context.newPage();
      await page.goto(lab!.url);
      await page.getByRole("main").waitFor();
      await page.goto(new URL(path, lab!.url).href);
      return page;
    };
    tests({ open, workFolder: () => work });
  });
}

/** Presses through a deck, and on the way gives every answer, strikes every line and moves every slider. */
export async function flawsInDeck(page: Page): Promise<readonly string[]> {
  const flaws = new Set<string>();
  const explored = new Set<string>();
  let last = "";
  await pressThrough(page, async (slide) => {
    const look = async (key?: string): Promise<void> => {
      if (key) await page.keyboard.press(key);
      await settled(page);
      for (const flaw of await flawsOn(page)) flaws.add(`${slide}: ${flaw}`);
    };
    last = slide;
    await look();
    for (const letter of await page.locator(".run button > b").allTextContents()) {
      await look(`Shift+${letter}`);
      await look("PageUp");
    }
    if (explored.has(slide)) return;
    explored.add(slide);
    for (const letter of await page.locator(".letters button").allTextContents()) {
      await look(`Shift+${letter}`);
      while (!/step (\d+) of \1$/.test(await page.locator(".slide > footer [role=status]").innerText()))
        await look("PageDown");
    }
    for (const slider of await page.locator(".knobs [type=range]").all()) {
      await slider.press(
        (await slider.inputValue()) === (await slider.getAttribute("max")) ? "ArrowLeft" : "ArrowRight",
      );
      await look();
    }
  });
  const position = (await page.locator(".on-screen > .slide").getAttribute("aria-label"))!;
  return /^(\d+) \/ \1$/.test(position) ? [...flaws] : [...flaws, `${last}: PageDown stops at ${position}`];
}
