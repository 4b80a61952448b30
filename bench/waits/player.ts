import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as html from "../../src/figures/playback/html.ts";
import type * as players from "../../src/figures/player/index.ts";
import type * as scenarios from "../../src/course/scenarios/index.ts";
import { milliseconds } from "../../src/protocols/core/index.ts";
import { launchBrowser } from "../../test/support/browser.ts";
import { painted, ProcessorTime } from "../lab/processor-time.ts";
import { sourceIn } from "../release.ts";
import { sized } from "../size.ts";
import type { Wait } from "./judging.ts";

/**
 * The time for which a step keeps the page's main thread busy, up to its first frame. Wall time would mostly be the wait for that
 * frame. The duel of 200 ms is the longest run that the judge shows.
 */
export const playerStep: Wait = async (checkout, work) => {
  const { bmcDuel } = await sourceIn<typeof scenarios>(checkout, "course/scenarios/index.ts");
  const { player } = await sourceIn<typeof players>(
    checkout,
    "figures/player/index.ts",
    "course/player/index.ts",
  );
  const { playbackHtml } = await sourceIn<typeof html>(
    checkout,
    "figures/playback/html.ts",
    "course/figures/playback/html.ts",
  );
  const { playback } = player(bmcDuel.run({ untilTime: milliseconds(sized(200, 20)), trace: "full" }), {
    title: "A duel",
  });
  const steps = playback.situations.length - 1;
  const file = join(work, "run.html");
  writeFileSync(file, `<!doctype html><meta charset="utf-8">${playbackHtml(playback)}`);
  const browser = await launchBrowser();
  return {
    async seconds() {
      await using page = await browser.newPage();
      const time = await ProcessorTime.of(page);
      await page.goto(pathToFileURL(file).href);
      await page.getByRole("button", { name: "Step forward" }).press("Home");
      await painted(page);
      const start = await time.seconds();
      for (let step = 0; step < steps; step++) {
        await page.keyboard.press("ArrowRight");
        await painted(page);
      }
      const seconds = (await time.seconds()) - start;
      await page.getByText(`step ${steps} of ${steps}`).waitFor();
      return seconds / steps;
    },
    [Symbol.asyncDispose]: async () => browser.close(),
  };
};
