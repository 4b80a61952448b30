import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { whyNoBrowser } from "../../support/browser.ts";
import { LabVisit } from "../../lab/e2e/local/lab-page.ts";
import { SiteVisit } from "./site-visit.ts";
import { Game } from "../../../src/course/evening/evening.ts";
import { needs } from "../../support/needs.ts";

const pictures = process.env["PAXOSLAB_PICTURES"];

describe("the single-player Paxos game", needs(whyNoBrowser), () => {
  it.each([
    ["lab", 1280, async () => new LabVisit().begin()],
    ["site", 390, async () => SiteVisit.begin(join(import.meta.dirname, "../../lab/e2e/local/fixtures"))],
  ])("%s: hiding a vote gets two values chosen, and the check reports it", async (host, width, begin) => {
    const visit = await begin();
    onTestFinished(async () => visit.end());
    const page = await visit.open("");
    await page.setViewportSize({ width, height: 844 });
    const press = async (...names: readonly string[]): Promise<void> => {
      for (const name of names) await page.getByRole("button", { name }).click();
    };
    const checkLayout = async (name: string): Promise<void> => {
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(width);
      if (pictures)
        await page.screenshot({ path: join(pictures, `alone-${host}-${name}.png`), fullPage: true });
    };
    await page.locator("#lab\\:page").getByRole("link", { name: "Play a node yourself" }).click();
    await press("Three rules", "Promise: I have not voted", "Promise: I have not voted", "Vote for it");
    await page.reload();
    await page.getByText(/^drains at 1:/).waitFor();
    expect(await page.getByRole("button", { name: /Partition|Wipe|bots|retry/ }).count()).toBe(0);
    await checkLayout("called");
    await press("Refuse", "Promise, and hide my vote", "Vote for it", "End the game", "One value");
    await page.getByText("Check each step").click();
    expect(await page.locator("details li").innerText()).toMatch(/correct node.*“drains” accepted/);
    await page.getByLabel("All acceptors").getByText("Two values were chosen").waitFor();
    await checkLayout("told");
    await press("Replay the game");
    await page.getByText("Step 1 of 6").waitFor();

    // Two files of one evening have the same seed and kind.
    const open = page.getByLabel("Open a saved game");
    for (const [answer, verdict] of [
      ["no", "does not allow this step"],
      ["yes", "allows every step"],
    ] as const) {
      const evening = new Game({ kind: "rules", wards: 3, people: 1, seed: 1 });
      evening.take({ kind: "reply", seat: 0, reply: { kind: "answer", call: 1, answer } });
      for (const kind of ["ask", "tell"] as const) evening.take({ kind });
      const buffer = Buffer.from(JSON.stringify(evening.saved));
      await open.setInputFiles({ name: "evening.json", mimeType: "application/json", buffer });
      await page.getByText(verdict).waitFor({ state: "attached" });
    }

    await open.setInputFiles(import.meta.filename);
    await page.getByText("evening.slow.test.ts cannot be opened").waitFor();
    const presses = Array.from({ length: 2000 }, (_, nth) => ({
      kind: ["rival", "retry", "hurry"][nth % 3],
    }));
    const endless = {
      ...new Game({ kind: "rules", wards: 227, people: 1, seed: 1 }).saved,
      moves: presses,
    };
    await open.setInputFiles({
      name: "long.json",
      mimeType: "application/json",
      buffer: Buffer.from(JSON.stringify(endless)),
    });
    await page.getByText(/long\.json cannot be opened.*150,000/).waitFor();
    await page.getByLabel("Number of acceptors").selectOption("227");
    await page.getByText("one of 227 acceptors · majority 114").waitFor();
    await checkLayout("many");
  });
});
