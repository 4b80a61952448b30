import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { playbackHtml } from "../src/course/figures/playback/html.ts";
import { player as play } from "../src/course/player/index.ts";
import { bmcDuel } from "../src/course/scenarios/index.ts";
import { milliseconds } from "../src/protocols/core/index.ts";
import { launchBrowser } from "../test/e2e/browser.ts";
import { ProcessorTime } from "./lab/processor-time.ts";
import { formatSeconds, median } from "./measure.ts";
import { sized } from "./size.ts";

const goals = { openSeconds: 0.2, stepSeconds: 0.016 } as const;
const visits = sized(7, 1);

/**
 * Opening a run and going through it step by step, in processor time of the page's main thread. The duel of 200 ms is the
 * longest run that the judge shows; counterexamples of lessons have up to 21 steps.
 */
export async function player(): Promise<void> {
  const duel = bmcDuel.run({ untilTime: milliseconds(sized(200, 20)), trace: "full" });
  const { playback } = play(duel, { title: "A duel" });
  const steps = playback.situations.length - 1;
  const folder = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const browser = await launchBrowser();
  try {
    const file = join(folder, "run.html");
    await writeFile(file, `<!doctype html><meta charset="utf-8">${playbackHtml(playback)}`);
    const opened: number[] = [];
    const taken: number[] = [];
    for (let visit = 0; visit < visits; visit++) {
      const page = await browser.newPage();
      const time = await ProcessorTime.of(page);
      const before = await time.seconds();
      await page.goto(pathToFileURL(file).href);
      await page.getByText(new RegExp(`^step \\d+ of ${steps}$`)).waitFor();
      opened.push((await time.seconds()) - before);
      const forward = page.getByRole("button", { name: "Step forward" });
      await forward.press("Home");
      const start = await time.seconds();
      for (let step = 0; step < steps; step++) await forward.press("ArrowRight");
      taken.push(((await time.seconds()) - start) / steps);
      await page.getByText(`step ${steps} of ${steps}`).waitFor();
      await page.close();
    }
    tell(`opening a run of ${steps} steps`, median(opened), goals.openSeconds);
    tell("a step", median(taken), goals.stepSeconds);
  } finally {
    await browser.close();
    await rm(folder, { recursive: true });
  }
}

const tell = (what: string, seconds: number, goal: number): void =>
  console.log(
    `${what}: ${formatSeconds(seconds)} (goal: ${formatSeconds(goal)}${seconds > goal ? ", missed" : ""})`,
  );
