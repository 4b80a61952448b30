import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { flawsOn, settled, slideOf } from "./slides.ts";
import { describeDecks } from "./suite.ts";

async function press(page: Page, ...keys: readonly string[]): Promise<void> {
  await settled(page);
  for (const key of keys) {
    await page.keyboard.press(key);
    await settled(page);
  }
}

const shows = async (page: Page, text: string | RegExp) =>
  page.locator(".on-screen").getByText(text).first().waitFor();

describeDecks("a lecture", ({ open, workFolder }) => {
  test("saves nothing, whatever is played in it", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:by-hand-witness");
    const writes: string[] = [];
    page.on("request", (request) => request.method() !== "GET" && writes.push(request.url()));
    const stored = async () => [
      await readdir(workFolder(), { recursive: true }),
      await page.evaluate(() => JSON.stringify(localStorage)),
    ];
    const before = await stored();

    await press(page, "PageDown", "PageDown");
    await shows(page, "Goal met.");
    await page.goto(page.url().replace(/#.*/, "#cell:level-3"));
    await press(page, ...Array.from({ length: 8 }, () => "PageDown"));
    await shows(page, "Intersecting quorums help only if");

    expect(writes).toEqual([]);
    expect(await stored()).toEqual(before);
  });

  test("begins at the section that was being read, and leads back to it", async () => {
    const page = await open("/lessons/02-single-decree#the-five-rules");
    // `click()` would first scroll the page, to bring the sticky header out of its scroll padding.
    await page.locator('a.present[href$="#the-five-rules"]').dispatchEvent("click");
    await settled(page);
    expect(await slideOf(page)).toBe("cell:five-rules");

    await page.getByRole("link", { name: "Lesson" }).click();

    await expect.poll(async () => (await page.locator("#the-five-rules").boundingBox())?.y).toBeLessThan(300);
  });

  test("keeps its slide through a reload", async () => {
    const page = await open("/lessons/02-single-decree?present#the-five-rules");
    await press(page, "ArrowDown");

    await page.reload();

    expect(await slideOf(page)).toBe("cell:five-rules/2");
  });

  test("shows a poll before its answer", async () => {
    const page = await open("/lessons/02-single-decree?present#lab:text-ask-scattered-votes");
    const right = page.locator('[data-right="true"]');
    await press(page);
    expect(await right.count()).toBe(0);

    await press(page, "PageDown");

    expect(await right.innerText()).toContain("hears from Bandra and Kurla");
    await page.evaluate(axe.source);
    expect(await page.evaluate("axe.run().then(({ violations }) => violations.map(({ id }) => id))")).toEqual(
      [],
    );
  });

  test("plays the answer that the room calls out, and then puts it right", async () => {
    const page = await open("/lessons/03-failures?present#cell:speak-you");

    await shows(page, "Shift + letter");
    await press(page, "Shift+B");
    await shows(page, "That did harm.");
    await press(page, "PageDown");
    await shows(page, "Goal met.");
  });

  test("shows on the player's card what the last answer has changed", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:by-hand-witness");
    const card = page.locator(".on-screen").getByRole("group", { name: "Kurla" }).locator(".spoken");

    await press(page, "PageDown");
    expect(await card.textContent()).toMatch(/vote drains.*1:0/);
    await press(page, "PageDown");
    expect(await card.textContent()).toMatch(/vote drains.*1:2/);
  });

  test("blanks the screen on B, and leaves the game unanswered", async () => {
    const page = await open("/lessons/03-failures?present#cell:speak-you");

    await press(page, "b");

    expect(await page.locator(".deck").getAttribute("data-blank")).toBe("true");
    expect(await page.locator(".game:not(.over)").count()).toBe(1);
  });

  test.each([
    ["02-single-decree?present#cell:ask-scattered-votes", '[data-right="true"]'],
    ["03-failures?present#cell:speak-you", ".game.over"],
  ])("going back into %s shows the answer only once it has been given", async (path, answer) => {
    const page = await open(`/lessons/${path}`);
    await press(page);
    const slide = await slideOf(page);
    const comeBack = async (): Promise<number> => {
      while ((await slideOf(page)) !== slide) await press(page, "PageUp");
      return page.locator(answer).count();
    };

    await press(page, "ArrowDown");
    expect(await comeBack()).toBe(0);
    while ((await slideOf(page)) === slide) await press(page, "PageDown");
    expect(await comeBack()).toBe(1);
  });

  test("runs no cell before the first key", async () => {
    const page = await open("/lessons/05-multi-paxos?present#cell:session-table");
    await page.locator(".knobs").waitFor();
    await page.waitForLoadState("networkidle");
    expect(page.workers()).toEqual([]);

    await Promise.all([page.waitForEvent("worker"), press(page, "b")]);
  });

  test("draws the next slide in the notes, unanswered", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:ask-scattered-votes");
    await press(page);
    const choices = await page.locator(".poll li").allTextContents();
    await press(page, "ArrowUp");

    const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);

    await expect.poll(async () => notes.locator(".preview .poll li").allTextContents()).toEqual(choices);
    await notes.keyboard.press("ArrowDown");
    await notes.locator(".preview .poll").waitFor({ state: "detached" });
    await notes.locator(".preview .slide-body").waitFor();
  });

  test("strikes the line whose letter is pressed, and plays its attack from the first step", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:listing-strikes");

    await press(page, "Shift+G");

    await shows(page, /step 1 of \d+$/);
    const turn = page.getByText("Line G would have changed this step.");
    for (let step = 1; step < 30 && !(await turn.isVisible()); step++) await press(page, "PageDown");
    expect(await turn.isVisible()).toBe(true);
  });

  test("opens any round of the opening game, and attacks a wrong rule in it", async () => {
    const page = await open("/lessons/01-bmc-meeting?present#building-a-better-vote");

    await press(page, "4");
    await shows(page, /^Round 4\./);
    await press(page, "Shift+C");
    await shows(page, "✕ Until it votes in a newer attempt.");
  });

  test("shows a slide's points one at a time, and then turns its switch with the same key", async () => {
    const page = await open("/lessons/05-multi-paxos?present#cell:session-table");
    const [point, skipped] = [page.locator(".point"), page.getByRole("row", { name: /pay 150.*nothing/ })];
    await press(page);
    expect(await point.isVisible()).toBe(false);

    await press(page, "PageDown");
    expect([await point.isVisible(), await skipped.count()]).toEqual([true, 1]);
    await press(page, "PageDown");

    await skipped.waitFor({ state: "detached" });
  });

  test("is the lecturer's own if the work folder has one, whose broken reference spoils only its slide", async () => {
    const folder = join(workFolder(), "slides");
    await mkdir(folder);
    onTestFinished(async () => rm(folder, { recursive: true }));
    const deck =
      "## Mine <img src=x onerror=alert(1)>\n\n![](#cell:lost)\n\n## Next\n\n![](#cell:duel-figure)";
    await writeFile(join(folder, "04-duels.md"), Buffer.from(`\uFEFF${deck}`, "utf16le"));
    const page = await open("/lessons/04-duels?present");

    await shows(page, 'This notebook has no cell "lost".');
    expect(await page.locator("[onerror]").count()).toBe(0);
    await press(page, "PageDown");

    await shows(page, /^Bhandup$/);
    expect(await flawsOn(page)).toEqual([]);
  });

  test("has its notes in a second window, whose keys turn the slides too", async () => {
    const page = await open("/lessons/02-single-decree?present#cell:ask-scattered-votes");
    await settled(page);
    const [notes] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("n")]);
    await notes.getByText("The answer is A.").waitFor();
    await notes.getByRole("timer").getByText("0:01").waitFor();

    await notes.keyboard.press("ArrowDown");

    await notes.getByText("The answer is A.").waitFor({ state: "detached" });
    expect(await slideOf(page)).toBe("cell:when-final/3");
    expect(await notes.locator(".next-slide").evaluate((next) => getComputedStyle(next).position)).toBe(
      "sticky",
    );
  });

  test("prints one legible slide on each page, without the answers", async () => {
    const page = await open("/lessons/04-duels?present");
    await settled(page);
    const count = Number((await page.locator(".slide").getAttribute("aria-label"))!.split(" / ")[1]);

    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
    await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
    await page.emulateMedia({ media: "print" });

    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(count);
    expect(new Set(pdf.match(/(?<=\/MediaBox \[0 0 )\d+/g))).toEqual(new Set(["585"]));
    await page.locator(".pages .js-plotly-plot").nth(1).waitFor();
    expect(await flawsOn(page, ".pages > .slide")).toEqual([]);
    expect(await page.locator('.pages [data-right="true"], .pages .game.over').count()).toBe(0);
  });
});
