import { readFile } from "node:fs/promises";
import { basename } from "node:path";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import type { Playback } from "../../../../src/figures/index.ts";
import { prepareForLearners } from "../../../../src/kernel/ipynb/index.ts";
import type { CodeCell, LessonCell } from "../../../../src/lab/host/lessons.ts";
import { startLab } from "../../../../src/lab/server/index.ts";
import { isGame, lessonCells } from "../../../../src/lab/shared/cells.ts";
import { corePath } from "../../../../src/lab/shared/paths.ts";
import { splitIntoSections } from "../../../../src/lab/shared/sections.ts";
import { levelOf, taskOf } from "../../../../src/lab/shared/tasks.ts";
import { gameLevelNumbered } from "../../../../src/course/levels/index.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { solutionFile } from "../../../judge/core/bank.ts";
import { folderOfTest } from "../../../support/folders.ts";
import type { EditableCell } from "../../../lessons/editable-cell.ts";
import { folder, written } from "../../../lessons/lessons.ts";
import { playsOf } from "../../../lessons/support/plays.ts";
import { playOn, playRounds } from "../board.ts";
import { fillEditor, launchBrowser } from "../../../support/browser.ts";
import { RepairOnPage, wholeGame } from "../opening.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeInBrowser } from "./suite.ts";

function winningAnswers({ outputs }: CodeCell): readonly string[] {
  const html = String((outputs.find(isGame) as { data: Record<string, unknown> }).data["text/html"]);
  const playback = JSON.parse(/<script type="application\/json">([^<]*)/.exec(html)![1]!) as Playback;
  return playsOf(playback).find(({ ending }) => ending.grade === "met")!.answers;
}

async function doTask(lesson: LessonOnPage, cell: LessonCell): Promise<void> {
  const [task, element] = [taskOf(cell), lesson.cell(cell.id)];
  if (task === null) return;
  await lesson.scrollTo(cell.id);
  if (cell.kind !== "code") {
    await element.getByRole("radio").nth(cell.rightChoice!).check();
    await element.getByRole("button", { name: "Commit to this answer" }).click();
    await element.locator(".explanation").waitFor();
  } else if (task === "check") {
    await element.locator(".run").first().click();
    await element.getByText(cell.passMessage!).first().waitFor();
  } else if (task === "game") {
    for (const name of winningAnswers(cell)) await element.getByRole("button", { name, exact: true }).click();
    await element.getByText("Goal met.").waitFor();
  } else if (levelOf(cell) === 0) await element.getByText("You have invented Paxos.").waitFor();
  else {
    const [board, game] = [element.locator(".board"), gameLevelNumbered(levelOf(cell)!)];
    await (game ? playRounds(board, await game.load()) : playOn(board, solutions[levelOf(cell)!]!));
  }
}

async function workThrough(page: Page, slug: string): Promise<void> {
  const lesson = new LessonOnPage(page);
  const { notebook } = written.find((one) => one.slug === slug)!;
  const answers: readonly EditableCell[] = (await import(`../../../lessons/answers/${slug}.ts`)).cells;
  await page.locator("[data-drawn=true]").waitFor();
  for (const all of splitIntoSections(lessonCells(prepareForLearners(notebook)))) {
    const cells = all.filter(({ isOutsideLab }) => !isOutsideLab);
    for (const cell of cells) {
      const own = answers.filter(({ id }) => id === cell.id);
      const solved = own.reduce((text, one) => text.replace(one.replace, () => one.solution), cell.source);
      if (solved !== cell.source) {
        await lesson.scrollTo(cell.id);
        await lesson.type(cell.id, solved);
      }
      await doTask(lesson, cell);
    }
    if (!cells.some((cell) => levelOf(cell) === 0)) continue;
    // The game was won on the start page, so its section only has to be read.
    await lesson.cell(cells.at(-1)!.id).evaluate((last) => last.scrollIntoView({ block: "end" }));
    await page.mouse.wheel(0, 100);
    await page
      .locator(".contents a", { hasText: "Building a better vote" })
      .locator("[data-progress=done]")
      .waitFor();
  }
  await expect
    .poll(async () => page.locator(".lesson-status").textContent(), { message: slug })
    .toContain("You have completed this lesson");
}

async function solve(page: Page, slug: string): Promise<void> {
  const editor = page.getByRole("textbox", { name: "Your solution" });
  await fillEditor(editor, await readFile(solutionFile(slug), "utf8"));
  await editor.press("Control+Enter");
  await page.locator(".way-on").waitFor();
}

describeInBrowser("a newcomer", { timeout: 900_000 }, () => {
  test("gets from the first tap to the end of the course with the button that each page offers as next", async () => {
    const lab = await startLab({ port: 0, notebooks: folder, work: folderOfTest() });
    const page = await (await launchBrowser()).newPage({ viewport: { width: 1366, height: 768 } });
    onTestFinished(async () => {
      await page.context().close();
      await lab.close();
    });
    await page.goto(lab.url);
    const game = new RepairOnPage(page);
    await game.press(...wholeGame);

    let next = page.getByRole("link", { name: "Why your rules work" });
    for (const slug of corePath.steps!) {
      await next.click();
      const { pathname } = new URL(page.url());
      expect(basename(pathname)).toBe(slug);
      const isLesson = pathname.startsWith("/lessons/");
      await (isLesson ? workThrough : solve)(page, slug);
      next = page.locator(isLesson ? ".neighbours .next" : ".way-on .strong");
    }

    const end = page.getByRole("heading", { name: "You have completed the path “The course”" });
    await end.waitFor();
    expect(await next.count()).toBe(0);
    await page.goto(lab.url);
    await end.waitFor();
    expect(await page.locator(".lessons .progress").allTextContents()).toEqual(Array(7).fill("✓ done"));
  });
});
