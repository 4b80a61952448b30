import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { playbackHtml } from "../../../../src/figures/playback/html.ts";
import { playbackOf, type Playback } from "../../../../src/figures/player/index.ts";
import { onlyWitness } from "../../../../src/course/scenarios/index.ts";
import { andheriWithReport } from "../../../support/fixtures/scenarios/paxos/seats.ts";
import { relayRun } from "../../../figures/player/debug-run.ts";
import { needs } from "../../../support/needs.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";

describe("whole runs in the player", needs(whyNoBrowser), () => {
  let browser: Browser;
  const problems: string[] = [];
  beforeAll(async () => {
    browser = await launchBrowser();
  });
  afterAll(async () => {
    await browser?.close();
    expect(problems).toEqual([]);
  });

  /** Opens a page whose clock advances only when the test says so. */
  async function open(playback: Playback, reducedMotion: "reduce" | "no-preference"): Promise<Page> {
    const page = await browser.newPage({ reducedMotion });
    page.on("pageerror", (error) => problems.push(error.message));
    await page.clock.install({ time: 0 });
    await page.setContent(`<!doctype html><meta charset="utf-8">${playbackHtml(playback)}`);
    await page.clock.pauseAt(3_600_000);
    return page;
  }

  const goal = "You are Andheri. Reach a decision.";
  const game = playbackOf(onlyWitness().trace, { ...andheriWithReport, goal });
  const press = async (page: Page, name: string) => page.getByRole("button", { name }).dispatchEvent("click");
  const stepOf = async (page: Page) => Number(await page.getByRole("slider").inputValue());
  const opacityOf = async (page: Page) =>
    page.locator(".told").evaluate((told) => getComputedStyle(told).opacity);
  /** Advances the clock in slices, so that the page can render and run its effects in between. */
  async function runFor(page: Page, ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= 250) await page.clock.runFor(250);
  }

  test("after an answer the run plays, can be paused and skipped, and the verdict is announced at once", async () => {
    const page = await open(game, "no-preference");
    expect(await page.locator(".stake").textContent()).toBe(goal);
    await press(page, "The pumps");
    expect(await page.locator("[aria-live]").ariaSnapshot()).toContain("That did harm.");
    expect([await stepOf(page), await opacityOf(page)]).toEqual([0, "0"]);
    await runFor(page, 1_500);
    expect(await page.locator(".stage .item").count()).toBeGreaterThan(0);
    await press(page, "Diagram");
    expect(await page.locator(".message circle.head").count()).toBeGreaterThan(0);
    await press(page, "Pause");
    const paused = await stepOf(page);
    await runFor(page, 500);
    expect([await stepOf(page), paused > 0]).toEqual([paused, true]);
    await press(page, "Continue");
    await runFor(page, 5_000);
    expect([await page.locator(".playing").count(), await opacityOf(page)]).toEqual([0, "1"]);
    const last = await stepOf(page);
    await press(page, "See the whole run");
    expect(await stepOf(page)).toBe(0);
    await press(page, "Skip to the end");
    expect(await stepOf(page)).toBe(last);
  });

  test.each([
    ["The drains", "met", "✓ Goal met.", "“drains” is chosen"],
    ["I wait", "missed", "○ Goal missed.", "Bandra crashes"],
    ["The pumps", "harmful", "✗ That did harm.", "“drains” is chosen"],
  ])(
    "with reduced motion, “%s” shows its grade and the marked picture at once",
    async (choice, grade, words, moment) => {
      const page = await open(game, "reduce");
      await press(page, choice);
      expect(await page.locator(`.ending.${grade}`).textContent()).toContain(words);
      expect(await page.locator(".stage").textContent()).toContain(moment);
      await press(page, "Diagram");
      expect(await page.locator(".moment text, .answer text").allTextContents()).toEqual([
        "your answer",
        moment,
      ]);
      expect([await opacityOf(page), await page.locator(".told .number").count()]).toEqual(["1", 0]);
    },
  );

  test("a long failing run shows the state, its changes and the printed lines as text", async () => {
    const page = await open(relayRun(2_500, 2_000).playback, "reduce");
    expect(await page.locator(".bar span").textContent()).toBe("step 2000 of 2500");
    expect(await page.locator(".printed pre").textContent()).toBe("<i>step</i> 2000");
    expect(await page.locator(".place").count()).toBeLessThan(60);
    const acting = page.locator(".card.acting");
    await acting.getByRole("button", { name: "log:" }).first().dispatchEvent("click");
    await acting.getByRole("button", { name: /new$/ }).dispatchEvent("click");
    expect(await acting.locator(".leaf.changed").allTextContents()).toEqual([
      "index: 1997 new",
      'command: "<b>put</b> x 1997" new',
    ]);
    expect(await page.locator(".card:not(.acting) .changed").count()).toBe(0);
    await press(page, "Previous output");
    expect(await stepOf(page)).toBe(1_000);
    await press(page, "Go to the step that sent this");
    expect(await stepOf(page)).toBe(999);
    await press(page, "Go to the failing step");
    expect(await stepOf(page)).toBe(2_000);
  });

  test("the controls of a failing run stay in view, and the player can fill the screen", async () => {
    const page = await open(relayRun(20).playback, "reduce");
    await page.setViewportSize({ width: 1_000, height: 200 });
    await page.clock.resume();
    await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
    expect((await page.locator(".bar").boundingBox())!.y).toBe(0);
    await page.getByRole("button", { name: "Full screen" }).click();
    await page.locator(".player:fullscreen").waitFor();
    await page.getByRole("button", { name: "Exit full screen" }).click();
    await page.locator(".player:not(:fullscreen)").waitFor();
  });
});
