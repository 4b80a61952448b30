/** Records what the lab's page keeps in the browser. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { solutions } from "../course/board/solutions.ts";
import { playOn } from "../e2e/board.ts";

export type BrowserSample = Readonly<
  Record<"localStorage" | "sessionStorage", Readonly<Record<string, string>>>
>;

/** Wins every level, begins level 4 again, and checks a project that fails. */
export async function recordBrowser(page: Page, folder: string): Promise<void> {
  for (const [number, moves] of Object.entries(solutions)) {
    await page.goto(new URL(`/#level-${number}`, page.url()).href);
    const level = page.getByRole("region", { name: `Level ${number}:` });
    await playOn(level, moves);
    await level.getByText("You broke it").waitFor();
    if (number !== "4") continue;
    await level.getByRole("button", { name: "Start again" }).click();
    await playOn(level, moves.slice(0, 2));
  }
  await page.goto(new URL("/exercises/kv-server", page.url()).href);
  await page.getByRole("button", { name: /^Check/ }).click();
  await page.waitForFunction(() =>
    Object.keys(sessionStorage).some((key) => key.startsWith("paxoslab:report:")),
  );
  const sample = await page.evaluate(() => JSON.stringify({ localStorage, sessionStorage }));
  writeFileSync(join(folder, "browser.json"), sample);
}
