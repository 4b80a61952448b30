/** Records what the lab's page keeps in the browser and in `levels.json`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { gameLevels } from "../../src/course/levels/catalogue.ts";
import { solutions } from "../course/levels/solutions.ts";
import { playOn, playRounds } from "../lab/e2e/board.ts";
import { RepairOnPage, rightCards } from "../lab/e2e/opening.ts";

export type BrowserSample = Readonly<
  Record<"localStorage" | "sessionStorage", Readonly<Record<string, string>>>
>;

/** Wins the opening game and every level, types a rule in both, begins level 4 again, and checks a project that fails. */
export async function recordBrowser(page: Page, folder: string): Promise<void> {
  await page.goto(new URL("/", page.url()).href);
  const opening = new RepairOnPage(page);
  await replaceFirstRule(page);
  await opening.win(2, 3);
  await opening.attack(4);
  await opening.submit("attempt === answered");
  await opening.bounce(4);
  await opening.win(5, 5);
  for (const [number, moves] of Object.entries(solutions)) {
    await page.goto(new URL(`/#level-${number}`, page.url()).href);
    const level = page.getByRole("region", { name: `Level ${number}:` });
    await playOn(level, moves);
    await level.getByText("You broke it").waitFor();
    if (number === "11") {
      const repair = new RepairOnPage(page, "Level 11:");
      await repair.press("Repair it");
      await repair.submit("term >= currentTerm - 1");
      await repair.see("Your rule holds.");
    }
    if (number !== "4") continue;
    await level.getByRole("button", { name: "Start again" }).click();
    await playOn(level, moves.slice(0, 2));
  }
  for (const { number, load } of gameLevels) {
    await page.goto(new URL(`/#level-${number}`, page.url()).href);
    await playRounds(page.getByRole("region", { name: `Level ${number}:` }), await load());
    await page.getByRole("link", { name: new RegExp(`^${number} · .*✓ won`) }).waitFor();
  }
  await page.goto(new URL("/exercises/kv-server", page.url()).href);
  await page.getByRole("button", { name: /^Check/ }).click();
  await page.waitForFunction(() =>
    Object.keys(sessionStorage).some((key) => key.startsWith("paxoslab:report:")),
  );
  const sample = await page.evaluate(() => JSON.stringify({ localStorage, sessionStorage }));
  writeFileSync(join(folder, "browser.json"), sample);
}

/** Wins the first round with a typed rule, which a card in another browser replaces, so that it is stored as an earlier rule. */
async function replaceFirstRule(page: Page): Promise<void> {
  const context = page.context();
  await using other = await context.browser()!.newPage({ storageState: await context.storageState() });
  await other.goto(page.url());
  const [game, stale] = [new RepairOnPage(page), new RepairOnPage(other)];
  await stale.see("round 1 of 5");
  await game.attack(1);
  await stale.attack(1);
  const saved = async (tab: Page) =>
    tab.waitForResponse((response) => /"repairs":\[\{/.test(response.request().postData() ?? ""));
  await Promise.all([saved(page), game.submit("voters.length > 1")]);
  await Promise.all([saved(other), stale.press(rightCards[0]!)]);
  await page.reload();
  await game.see("Your earlier rule: voters.length > 1");
}
