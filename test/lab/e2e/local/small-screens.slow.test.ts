import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { cutTexts } from "./cut-text.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const widths = [1366, 1024, 820, 600, 390, 320];

describeLab("the lab's pages on small screens", (visit) => {
  test.each([
    ["/", ".lessons li"],
    ["/lessons/00-first-steps", ".contents li"],
    ["/exercises/acceptor", "main"],
  ])("%s cuts no text off, from a phone to a laptop", async (path, part) => {
    const page = await visit.open(path);
    await page.locator(part).first().waitFor({ state: "attached" });
    const cut: string[] = [];
    for (const width of widths) {
      await page.setViewportSize({ width, height: 768 });
      cut.push(...(await cutTexts(page)).map((text) => `${width} px: ${text}`));
    }
    expect(cut).toEqual([]);
  });

  test("the header and toolbar hide on scrolling down; the toolbar returns on scrolling up or focus", async () => {
    const page = await visit.open("/lessons/00-first-steps");
    await page.setViewportSize({ width: 390, height: 500 });
    await page.locator("[data-drawn=true]").waitFor();
    await new LessonOnPage(page).showTools();
    await page.mouse.move(200, 300);
    const isSeen = (part: string) => expect.poll(async () => (await bottomOf(page, part)) > 0);
    await isSeen(".toolbar").toBe(true);
    await page.mouse.wheel(0, 400);
    await isSeen(".toolbar").toBe(false);
    await isSeen(".top").toBe(false);
    await page.mouse.wheel(0, -60);
    await isSeen(".toolbar").toBe(true);
    await page.mouse.wheel(0, 200);
    await isSeen(".toolbar").toBe(false);
    await page.keyboard.press("Tab");
    await page.getByRole("button", { name: "Restart kernel" }).focus();
    await isSeen(".toolbar").toBe(true);
  });
});

const bottomOf = async (page: Page, part: string): Promise<number> =>
  page.locator(part).evaluate((element) => element.getBoundingClientRect().bottom);
