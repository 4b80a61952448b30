import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { writeSite } from "../../src/site/index.ts";
import { launchBrowser } from "../../test/support/browser.ts";
import { formatSeconds, median } from "../measure.ts";
import { sized } from "../size.ts";
import { cells } from "./cells.ts";
import { SlowLine } from "./slow-line.ts";

const visits = sized(5, 1);
const goals = { moveSeconds: 2, textSeconds: 1, resultSeconds: 2, kilobytes: 600 } as const;

/** First visits to the static site, by somebody who taps the game or runs a lesson's first cell as soon as that is possible. */
export async function site(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const browser = await launchBrowser();
  try {
    await writeSite({ out: folder, base: "/" });
    // The first visit compresses the files.
    await visit(browser, folder);
    const found: Visit[] = [];
    for (let nth = 0; nth < visits; nth++) found.push(await visit(browser, folder));
    const starts: number[] = [];
    for (let nth = 0; nth <= visits; nth++) starts.push(await visitStartPage(browser, folder));
    const start = median(starts.slice(1));
    console.log(
      `a first move on the start page after ${formatSeconds(start)} ${verdict(start, goals.moveSeconds)}`,
    );
    const text = median(found.map(({ textSeconds }) => textSeconds));
    const click = median(found.map(({ clickSeconds }) => clickSeconds));
    const result = median(found.map(({ resultSeconds }) => resultSeconds));
    const kilobytes = median(found.map(({ kilobytes }) => kilobytes));
    console.log(`text to read after ${formatSeconds(text)} ${verdict(text, goals.textSeconds)}`);
    console.log(`a first cell that can be run after ${formatSeconds(click)}`);
    console.log(
      `its result ${formatSeconds(result)} after the click ${verdict(result, goals.resultSeconds)}`,
    );
    console.log(`sent until then: ${Math.round(kilobytes)} kB ${verdict(kilobytes, goals.kilobytes)}`);
  } finally {
    await browser.close();
    await rm(folder, { recursive: true });
  }
  await cells();
}

/** The seconds until the start page's game has answered a first tap. */
async function visitStartPage(browser: Browser, folder: string): Promise<number> {
  const line = await SlowLine.start(folder, "/");
  const page = await browser.newPage();
  const begun = performance.now();
  await page.goto(line.origin, { waitUntil: "commit" });
  // Playwright's own waiting looks only every half second.
  await page.evaluate(async () => {
    const find = (selector: string) =>
      document.querySelector(".level-place > div")?.shadowRoot?.querySelector<HTMLElement>(selector);
    while (!find("button.item")) await new Promise(requestAnimationFrame);
    find("button.item")!.click();
    while (!find(".stamp")) await new Promise(requestAnimationFrame);
  });
  const seconds = (performance.now() - begun) / 1000;
  await page.close();
  line.stop();
  return seconds;
}

interface Visit {
  readonly textSeconds: number;
  /** When the first cell can be run. */
  readonly clickSeconds: number;
  /** From that click to the cell's figure. */
  readonly resultSeconds: number;
  readonly kilobytes: number;
}

async function visit(browser: Browser, folder: string): Promise<Visit> {
  const line = await SlowLine.start(folder, "/");
  const visitor = await browser.newContext();
  const page = await visitor.newPage();
  const begun = performance.now();
  await page.goto(`${line.origin}/lessons/02-single-decree/`, { waitUntil: "commit" });
  const run = page.locator(".code-cell .run").first();
  await run.click({ trial: true });
  const clicked = performance.now();
  await run.click();
  await page.locator('.code-cell[data-run="finished"] .outputs svg').first().waitFor();
  const resultSeconds = (performance.now() - clicked) / 1000;
  const kilobytes = line.sent / 1000;
  const textMs = await page.evaluate(
    () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN,
  );
  await visitor.close();
  line.stop();
  return {
    textSeconds: textMs / 1000,
    clickSeconds: (clicked - begun) / 1000,
    resultSeconds,
    kilobytes,
  };
}

const verdict = (found: number, goal: number): string =>
  found <= goal ? `(aim: ${goal})` : `(over the aim of ${goal})`;
