import { beforeAll, expect, test } from "vitest";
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
    const isThere = async () =>
      expect.poll(async () => Math.abs((await topOf("#stopping")) - place), pollOptions).toBeLessThan(8);
    await lesson.page.reload();
    await isThere();
    await lesson.page.getByRole("link", { name: "Paxos Lab" }).click();
    await lesson.page.locator(".lessons").waitFor();
    await lesson.page.goBack();
    await isThere();
    await visit.open("/");
    await visit.open("/lessons/00-first-steps");
    await isThere();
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
