import { expect, test } from "vitest";
import { finale, RepairOnPage, wholeGame } from "../opening.ts";
import { laptop, phone, visit } from "./first-visit.ts";
import { describeInBrowser } from "./suite.ts";
import { isHardToTap, targetsOn } from "./targets.ts";

describeInBrowser("Beat the checker", {}, () => {
  test.each([
    ["laptop", "light", laptop],
    ["phone", "dark", phone],
  ] as const)(
    "is won on a %s in the %s theme by taps alone, without scrolling or any worker, and leads to why the rules work",
    async (_, colorScheme, device) => {
      const { page, stored } = await visit({ ...device, colorScheme });
      const workers: string[] = [];
      page.on("worker", (worker) => workers.push(worker.url()));
      const game = new RepairOnPage(page, undefined, async (button) => {
        await button.waitFor();
        // The game itself has to bring each control into view.
        await expect
          .poll(async () =>
            (await targetsOn(game.board)).filter(({ name }) => name !== "Undo").filter(isHardToTap),
          )
          .toEqual([]);
        await button.tap();
      });
      const levels = page.getByRole("navigation", { name: "Levels" });
      await game.press(...wholeGame.slice(0, -3));
      expect(await levels.count()).toBe(0);
      await game.press("Try every order");
      await levels.waitFor();
      await game.see("88,905 situations");
      await game.press(...finale);
      await game.see("You have invented Paxos.");
      expect([workers, await page.evaluate(() => document.documentElement.scrollWidth)]).toEqual([
        [],
        device.viewport.width,
      ]);
      await expect.poll(stored).toMatchObject({ 0: { best: 5, repairs: { length: 6 } } });
      await page.getByRole("link", { name: "Why your rules work" }).tap();
      await page.waitForURL(/01-bmc-meeting/);
      const heading = page.getByRole("heading", { name: "Why your rules work" });
      await expect.poll(async () => (await heading.boundingBox())?.y).toSatisfy((y) => y > 0 && y < 300);
      await page.getByRole("heading", { name: "Building a better vote" }).scrollIntoViewIfNeeded();
      await game.see("You have invented Paxos.");
    },
  );
});
