import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeAll, describe, expect, it } from "vitest";
import { solutions } from "../../course/levels/solutions.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";
import { served } from "../outputs/servers.ts";
import type { BrowserSample } from "../record-browser.ts";
import { unpackSamples } from "../samples.ts";
import { playOn } from "../../lab/e2e/board.ts";
import { launchBrowser, whyNoBrowser } from "../../support/browser.ts";
import { RepairOnPage } from "../../lab/e2e/opening.ts";
import { program } from "../../support/program.ts";

/** The lengths of the recorded wins of levels 1 to 12. */
const commonWins = [4, 5, 4, 6, 7, 7, 5, 6, 5, 5, 6, 7];

/** A failing run opens at the step that its report marks: none at first, then the restart, and later the failing reply. */
const openingSteps = { "28cd3314": 9, "509acf58": 6, "4cf650b4": 8, f2ae0208: 8 };

// 28cd3314 kept the levels in the browser, and later releases keep them in the work folder.
describe.each(["28cd3314", "509acf58", "4cf650b4", "f2ae0208"] as const)(
  "a learner who has used release %s",
  needs(whyNoBrowser),
  (release) => {
    const folder = folderOfSuite();
    // Since f2ae0208, levels 13 to 15 are played in rounds.
    const hasRounds = release === "f2ae0208";
    const wins = [...commonWins, ...(hasRounds ? [6, 5, 5] : [4])];
    let page: Page;
    const open = async (path: string) => page.goto(new URL(path, page.url()).href);

    beforeAll(async () => {
      await unpackSamples(release, folder);
      const lab = await served(
        { program, folder },
        "lab --no-open --port 0 --work learner",
        /(?<url>http:\S+token=\w+)\s/,
      );
      const browser = await launchBrowser();
      page = await browser.newPage();
      await page.goto(lab.found["url"]!);
      await page.evaluate(
        (sample: BrowserSample) => {
          // The page has just received the key of this lab, and the recorded key belongs to another one.
          Object.assign(localStorage, sample.localStorage, Object.fromEntries(Object.entries(localStorage)));
          Object.assign(sessionStorage, sample.sessionStorage);
        },
        JSON.parse(readFileSync(join(folder, "browser.json"), "utf8")),
      );
      await page.reload();
      return async () => {
        await browser.close();
        await lab[Symbol.asyncDispose]();
      };
    });

    it("has the best result of every level, on the page and in the work folder", async () => {
      await open("/");
      const results = async () =>
        (await page.getByText("✓ won in").allTextContents()).map((text) =>
          Number(/won in (\d+)/.exec(text)![1]),
        );
      await expect.poll(results).toEqual(wins);
      const stored = () => JSON.parse(readFileSync(join(folder, "learner/levels.json"), "utf8")).levels;
      await expect
        .poll(stored)
        .toMatchObject(Object.fromEntries(wins.map((best, index) => [index + 1, { best }])));
    });

    it.each([1, 2, 3, 5, 6, 7, 8, 9, 10, 11, 12])("replays the moves that won level %i", async (number) => {
      await open(`/#level-${number}`);
      const ending = page.getByRole("region", { name: `Level ${number}:` }).getByText("You broke it");
      expect(await ending.textContent()).toContain(`in ${wins[number - 1]} moves`);
    });

    if (hasRounds)
      it.each([13, 14, 15])("shows the won last round of level %i", async (number) => {
        await open(`/#level-${number}`);
        const level = page.getByRole("region", { name: `Level ${number}:` });
        await expect.poll(async () => level.locator(".triumph").count()).toBe(1);
      });
    else
      it("shows the win of level 13 on the sheet that has replaced its stage", async () => {
        await open("/#level-13");
        const level = page.getByRole("region", { name: "Level 13:" });
        await level.getByText("The replicas disagree.").waitFor();
        expect(await level.locator(".heading").textContent()).toContain("Four replicas, quorums of two");
      });

    it("continues the unfinished game of level 4 after its second move", async () => {
      await open("/#level-4");
      const level = page.getByRole("region", { name: "Level 4:" });
      await playOn(level, solutions[4]!.slice(2));
      expect(await level.getByText("You broke it").textContent()).toContain("in 6 moves");
    });

    if (release !== "28cd3314")
      it("has won the opening game, and keeps the rules typed there and in a level", async () => {
        await open("/#level-0");
        const game = new RepairOnPage(page);
        await game.see("You beat the checker.");
        await game.press("More than half.");
        await game.see("You have invented Paxos.");
        await game.see("attempt === answered");
        await open("/#level-11");
        await new RepairOnPage(page, "Level 11:").see("term >= currentTerm - 1");
      });

    if (!["28cd3314", "509acf58"].includes(release))
      it("still shows a typed rule that a card has replaced", async () => {
        await open("/#level-0");
        const earlier = new RepairOnPage(page).board.getByText("Your earlier rule:");
        expect(await earlier.textContent()).toBe("Your earlier rule: voters.length > 1");
      });

    it("shows the last report on a project, with its failing run", async () => {
      await open("/exercises/kv-server");
      await page.getByText(`step ${openingSteps[release]} of 9`).waitFor();
      expect(await page.getByRole("list", { name: "Stages" }).locator('[data-state="failed"]').count()).toBe(
        1,
      );
    });
  },
);
