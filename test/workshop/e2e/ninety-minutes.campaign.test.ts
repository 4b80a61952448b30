import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import type { CourseLocation } from "../../../src/lab/host/room.ts";
import type { LessonCell } from "../../../src/lab/host/lessons.ts";
import { startWorkshop, type Workshop } from "../../../src/workshop/index.ts";
import { cellsOf } from "../../../src/workshop/plan.ts";
import { coursePlan, lessonsOfCourse } from "../course.ts";
import { launchBrowser, whyNoBrowser, withoutOfflineCache } from "../../support/browser.ts";
import { LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { needs } from "../../support/needs.ts";

const lessons = await lessonsOfCourse();
const steps = (await coursePlan("90-minutes")).steps.filter(({ place }) => place?.section);

/** The plan from its first step to its last, as a room goes through it, without the time to read and to talk. */
describe("each step of the ninety-minute workshop can be completed", needs(whyNoBrowser), () => {
  let folder: string;
  let room: Workshop;
  let browser: Browser;
  let instructor: Page;
  let participant: Page;

  const join_ = async (name: string): Promise<Page> => {
    const page = await (await browser.newContext(withoutOfflineCache)).newPage();
    await page.goto(room.address);
    await page.getByLabel("Code", { exact: true }).fill(room.code);
    await page.getByLabel("Your name").fill(name);
    await page.getByRole("button", { name: "Join", exact: true }).click();
    await page.getByText(name, { exact: true }).waitFor();
    return page;
  };

  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "workshop-"));
    const options = { host: "127.0.0.1", port: 0, name: "Monsoon", plan: "90-minutes", tls: undefined };
    room = await startWorkshop({ ...options, folder });
    browser = await launchBrowser();
    instructor = await (await browser.newContext(withoutOfflineCache)).newPage();
    await instructor.goto(room.instructorAddress);
    participant = await join_("Asha");
  });
  afterAll(async () => {
    await browser?.close();
    await room?.close();
    await rm(folder, { recursive: true, maxRetries: 5 });
  });

  it.each(steps.map((step) => [step.title, step] as const))("%s", async (title, { place, question }) => {
    await instructor.getByRole("button", { name: title, exact: true }).click();
    await instructor.getByRole("button", { name: "Bring everyone here" }).click();
    const lesson = lessons.find(({ slug }) => slug === place!.slug)!;
    const cells = cellsOf(lesson, place!.section).filter(({ isOutsideLab }) => !isOutsideLab);
    if (question === null) return workThrough(participant, { place: place!, question }, cells);
    await instructor.getByRole("button", { name: /^Ask the question/ }).click();
    const working = workThrough(participant, { place: place!, question }, cells);
    await Promise.race([working, instructor.getByText("1 of 1 answered").waitFor()]);
    await instructor.getByRole("button", { name: "Close the question and show the answers" }).click();
    await instructor.getByRole("button", { name: "Reveal the correct answer" }).click();
    await working;
    await expect.poll(() => instructor.locator(".chart .count").allTextContents()).toContain("1");
    await instructor.getByRole("button", { name: "Dismiss the results", exact: true }).click();
  });
});

/** Comes to the section, runs its cells and answers its questions, from top to bottom. */
async function workThrough(
  page: Page,
  { place, question }: { readonly place: CourseLocation; readonly question: string | null },
  cells: readonly LessonCell[],
): Promise<void> {
  // Who has just joined is at the first step already.
  const isThere = new RegExp(`lessons/${place.slug}/#${place.section}$`).test(page.url());
  if (!isThere) await page.getByRole("button", { name: "Go there" }).click();
  await page.waitForURL(new RegExp(`lessons/${place.slug}/#${place.section}$`));
  const lesson = new LessonOnPage(page);
  await lesson.kernelIs("idle");
  for (const cell of cells) {
    await lesson.skipAll(/^Skip the game/);
    // The page may draw the lesson once more, when it has read the work of its participant.
    await vi.waitFor(async () => lesson.scrollTo(cell.id), 90_000);
    const form = lesson.cell(cell.id).locator(".lesson-question");
    if (cell.kind === "code") {
      await lesson
        .cell(cell.id)
        .getByRole("button", { name: /^Run code cell/ })
        .click();
      await lesson.cell(cell.id).and(page.locator('[data-run="finished"]')).waitFor();
      const errors = await lesson.output(cell.id).locator(".error").allTextContents();
      expect(errors, `${place.slug}#${cell.id}`).toEqual([]);
    } else if (cell.rightChoice !== undefined) {
      await form.locator("input").first().check();
      // A click is an answer to the question of the room. Others are for each reader.
      if (cell.id !== question) await form.getByRole("button", { name: "Commit to this answer" }).click();
      // Nobody runs what settles it, or reads why, before the instructor has revealed the answer.
      const goOn = form.getByRole("button", { name: /^Run the next/ }).or(form.locator(".explanation"));
      if (cell.id === question) await goOn.waitFor();
    }
  }
}
