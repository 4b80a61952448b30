import { beforeAll, expect, test } from "vitest";
import { afterRedraw } from "../../../support/browser.ts";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

/** Pages are drawn as slowly as the machine is busy. */
const pollOptions = { timeout: 15_000 };

describeLab("resuming a lesson", (visit) => {
  let lesson: LessonOnPage;

  beforeAll(async () => {
    lesson = await visit.openLesson("00-first-steps");
    await lesson.page.setViewportSize({ width: 1280, height: 500 });
  });

  /** How far a part of the lesson is below the top of the window. */
  const topOf = async (selector: string): Promise<number> =>
    (await lesson.page.locator(selector).first().boundingBox())?.y ?? NaN;
  const returnsTo = async (top: number) =>
    expect.poll(async () => Math.abs((await topOf("#stopping")) - top), pollOptions).toBeLessThan(8);
  const currentSection = () => lesson.page.locator('.contents a[aria-current="location"]');

  test("opening a URL with a section anchor scrolls to that section", async () => {
    await lesson.page.goto("about:blank");
    await visit.open("/lessons/00-first-steps#stopping");
    await expect.poll(async () => topOf("#stopping"), pollOptions).toBeLessThan(150);
    await expect.poll(async () => currentSection().textContent(), pollOptions).toContain("Stopping");
    // Only who scrolls loses sight of the header.
    expect(await topOf(".top")).toBe(0);
  });

  test("reload, Back and the next visit restore the scroll position", async () => {
    await lesson.page.mouse.wheel(0, 130);
    await lesson.page.waitForFunction(() => history.state?.place);
    const place = await topOf("#stopping");
    await lesson.page.reload();
    await returnsTo(place);
    // A locator's `click` would scroll the page first.
    const { x, y, width, height } = (await lesson.page
      .getByRole("link", { name: "Paxos Lab" })
      .boundingBox())!;
    await lesson.page.mouse.click(x + width / 2, y + height / 2);
    await lesson.page.locator(".lessons").waitFor();
    await lesson.page.goBack();
    await returnsTo(place);
    await visit.open("/");
    await visit.open("/lessons/00-first-steps");
    await returnsTo(place);
  });

  test("Back from a section returns to where the visit resumed, and the link works again", async () => {
    await visit.open("/");
    const page = await visit.open("/lessons/00-first-steps");
    await page.locator("[data-drawn=true]").waitFor();
    const resumed = await topOf("#stopping");
    const link = page.locator('.contents a[href="#stopping"]');
    await link.press("Enter");
    await page.waitForURL(/#stopping$/);
    const section = await topOf("#stopping");
    expect(section - resumed).toBeGreaterThan(100);
    await page.goBack();
    await returnsTo(resumed);

    await link.press("Enter");
    await returnsTo(section);
    await page.mouse.wheel(0, 130);
    await returnsTo(resumed);
    await link.press("Enter");
    await returnsTo(section);
  });

  test("Back returns to a position that the reader left while still scrolling", async () => {
    const { page } = lesson;
    const before = await topOf("#stopping");
    // Until the first input, the page holds its position.
    await lesson.press("Shift");
    await page.getByRole("link", { name: "Paxos Lab" }).evaluate((link: HTMLElement) => {
      scrollBy({ top: 60, behavior: "instant" });
      link.click();
    });
    await page.locator(".lessons").waitFor();
    await page.goBack();
    await returnsTo(before - 60);
  });

  test("moving the focus through the bars does not scroll the page, even from where they are hidden", async () => {
    const { page } = lesson;
    await lesson.showTools();
    for (const bar of [".top", ".toolbar"]) {
      await page.evaluate(() => (document.activeElement as HTMLElement).blur());
      await page.mouse.wheel(0, 50);
      await expect.poll(async () => topOf(bar), pollOptions).toBeLessThan(-50);
      const before = await topOf("#stopping");
      await lesson.press("Shift");
      for (const control of await page.locator(bar).locator("a, button:enabled").all()) await control.focus();
      await afterRedraw(page);
      expect(await topOf("#stopping")).toBe(before);
    }
  });

  test("running a cell first runs the cells that it depends on, with a notice", async () => {
    await lesson.kernelIs("idle");
    await lesson.run("after");
    await lesson.output("after").getByText("still 3 wards").waitFor();
    await lesson.cell("after").getByText("Ran an earlier cell").waitFor();
  });

  test("outputs from before a kernel restart are marked as from an earlier session", async () => {
    await lesson.useTool("Restart kernel");
    await lesson.cell("after").getByText("output from an earlier session").waitFor();
    await lesson.kernelIs("idle");
    await lesson.page.reload();
    await lesson.cell("after").getByText("output from an earlier session").waitFor();
  });
});
