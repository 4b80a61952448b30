import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { startLab } from "../../src/lab/server/index.ts";
import { labLink, launchBrowser } from "../../test/support/browser.ts";
import { formatSeconds, median } from "../measure.ts";
import { sized } from "../size.ts";
import { firstResult } from "./first-result.ts";
import { idle } from "./idle.ts";
import { painted, ProcessorTime } from "./processor-time.ts";
import { whileDrawn } from "./while-drawn.ts";

const notebooks = join(import.meta.dirname, "../../notebooks");
const lesson = "02-single-decree";
const visits = sized(7, 1);
const goals = { keySeconds: 0.016, readableSeconds: 1 } as const;

/**
 * Typing in a notebook of 100 cells, opening a lesson, the first result, and what open lessons cost while nobody does anything. For
 * the first two it measures the processor time of the page's main thread, where everything runs that a reader waits for. Other programs
 * do not change this time.
 */
export async function lab(): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const browser = await launchBrowser();
  try {
    await typing(browser, folder);
    await opening(browser, notebooks, join(folder, "lessons"));
    await whileDrawn(browser, notebooks, join(folder, "lessons"));
    await firstResult(browser, join(folder, "first"));
    await idle(browser, join(folder, "idle"));
  } finally {
    await browser.close();
    await rm(folder, { recursive: true });
  }
}

/** A notebook of two cells shows what the editor and the machine take by themselves. */
async function typing(browser: Browser, folder: string): Promise<void> {
  const sizes = [2, 100];
  for (const size of sizes)
    await writeFile(join(folder, `${size}-cells.ipynb`), JSON.stringify(notebookOf(size)));
  const opened = await startLab({ port: 0, notebooks: folder, work: join(folder, "work") });
  for (const size of sizes) {
    const keys = await timesOfKeys(browser, opened.url, size);
    const slowest = percentile(keys, 0.95);
    console.log(
      `a key in ${size} cells: ${formatSeconds(median(keys))} (median), ${formatSeconds(slowest)} (95th percentile) ` +
        verdict(slowest, goals.keySeconds),
    );
  }
  await opened.close();
}

async function timesOfKeys(browser: Browser, url: string, size: number): Promise<readonly number[]> {
  const page = await browser.newPage();
  await page.goto(url);
  await page.goto(new URL(`/lessons/${size}-cells`, url).href);
  await page.locator('.pill.kernel[data-status="idle"]').waitFor();
  await page.locator(`[data-cell="cell-${size / 2 - ((size / 2) % 2)}"] .cm-content`).click();
  const time = await ProcessorTime.of(page);
  const keys: number[] = [];
  for (const key of sized(text, text.slice(0, 10))) {
    const before = await time.seconds();
    await page.keyboard.press(key === "\n" ? "Enter" : key);
    await painted(page);
    keys.push((await time.seconds()) - before);
  }
  await page.close();
  return keys;
}

async function opening(browser: Browser, notebooks: string, work: string): Promise<void> {
  const opened = await startLab({ port: 0, notebooks, work });
  const visitor = await browser.newContext();
  const times: { readonly processor: number; readonly wall: number }[] = [];
  for (let visit = 0; visit <= visits; visit += 1) {
    const page = await visitor.newPage();
    const time = await ProcessorTime.of(page);
    const begun = performance.now();
    await page.goto(labLink(opened.url, `/lessons/${lesson}`), { waitUntil: "commit" });
    await page.locator(".prose h1").first().waitFor();
    await painted(page);
    times.push({ processor: await time.seconds(), wall: (performance.now() - begun) / 1_000 });
    await page.close();
  }
  await opened.close();
  // The first visit warms up the server and the browser's cache.
  const later = times.slice(1);
  const processor = median(later.map((each) => each.processor));
  console.log(
    `lesson ${lesson} until it can be read: ${formatSeconds(processor)} ${verdict(processor, goals.readableSeconds)}; ` +
      `on the clock ${formatSeconds(median(later.map(({ wall }) => wall)))}`,
  );
}

const verdict = (seconds: number, goal: number): string =>
  `${seconds < goal ? "holds" : "MISSED"}, goal below ${formatSeconds(goal)}`;

/** Typed as a learner types: the editor closes brackets, completes and checks types meanwhile. */
const text = `\nconst total = [1, 2, 3].map((value) => value * 2).filter((value) => value > 3);
function describe(votes: number): string {
return votes > 113 ? "decided" : "open";
}
console.log(describe(total.length), total);\n`;

function percentile(values: readonly number[], part: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  return sorted[Math.floor(sorted.length * part)]!;
}

/** Text and code in turn, where each cell of code needs the one before. */
function notebookOf(count: number): object {
  const cells = Array.from({ length: count }, (_, nth) => {
    const common = { id: `cell-${nth}`, metadata: {} };
    if (nth % 2 === 1)
      return { ...common, cell_type: "markdown", source: `## Part ${nth}\n\nSome **text**.` };
    const before = nth < 2 ? "[1, 2, 3]" : `values${nth - 2}.map((value: number) => value + 1)`;
    const source = `// What part ${nth} is about.\nconst values${nth} = ${before};\nvalues${nth}.length`;
    return { ...common, cell_type: "code", source, outputs: [], execution_count: null };
  });
  return { cells, metadata: {}, nbformat: 4, nbformat_minor: 5 };
}
