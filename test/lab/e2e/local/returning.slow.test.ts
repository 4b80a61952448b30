import { readFile, rm, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import type { Page } from "playwright-core";
import { afterEach, beforeEach, expect, test } from "vitest";
import { startLab, type Lab } from "../../../../src/lab/server/index.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { todaysLessons } from "../../../released/month/outcome.ts";
import { cells as answers } from "../../../lessons/answers/02-single-decree.ts";
import type { EditableCell } from "../../../lessons/editable-cell.ts";
import { playOn } from "../board.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { LessonOnPage } from "./lab-page.ts";
import { describeInBrowser } from "./suite.ts";

describeInBrowser("a learner in the real course", { timeout: 180_000 }, () => {
  let work: string;
  let lab: Lab;
  let page: Page;
  let lesson: LessonOnPage;

  beforeEach(async () => {
    work = folderOfTest();
    lab = await startLab({ port: 0, notebooks: todaysLessons, work });
    page = await (await launchBrowser()).newPage({ viewport: { width: 1366, height: 768 } });
    lesson = new LessonOnPage(page);
    await page.goto(lab.url);
  });

  afterEach(async () => {
    await page.context().close();
    await lab.close();
  });

  const open = async (path: string) => page.goto(new URL(path, lab.url).href);
  const board = (number: number) => page.getByRole("region", { name: `Level ${number}:` });
  const storedLevels = async () => JSON.parse(await readFile(join(work, "levels.json"), "utf8")).levels;

  async function replaceIn(id: string, before: string, after: string): Promise<void> {
    const { cells } = JSON.parse(
      await readFile(join(todaysLessons, `${basename(new URL(page.url()).pathname)}.ipynb`), "utf8"),
    );
    const source: string = cells.find((cell: { id: string }) => cell.id === id).source.join("");
    expect(source).toContain(before);
    await lesson.type(id, source.replace(before, after));
  }

  test("sees a figure with their own rule once it passes, and never a stored verdict on it", async () => {
    await open("/lessons/02-single-decree");
    await page.locator("[data-drawn=true]").waitFor();
    expect(await page.getByRole("toolbar", { name: "Run this lesson" }).count()).toBe(0);
    await lesson.skipAll();
    const figure = lesson.cell("value-to-propose-run");
    await figure.getByRole("button", { name: "Run with your code" }).waitFor();
    expect(await page.getByText("Yours is").filter({ visible: true }).count()).toBe(0);
    const [{ id, replace, solution }] = answers as [EditableCell];
    await replaceIn(id, replace, solution);
    await lesson.run("value-to-propose-check");
    await page.locator('[data-cell="value-to-propose-run"][data-run="finished"]').waitFor();
    expect(await figure.locator(".cover").count()).toBe(0);
  });

  test("breaks a long listing, and gets the verdict without leaving the line", async () => {
    await open("/lessons/02-single-decree#cell:listing");
    await page.locator("[data-drawn=true]").waitFor();
    await replaceIn("listing", "Math.floor(this.n / 2) + 1", "1");
    await lesson.cell("listing-check").getByRole("button", { name: "Run with your code" }).waitFor();
    await lesson.cell("listing").evaluate((cell) => cell.scrollIntoView({ block: "center" }));
    const bar = lesson.cell("listing").locator(".run-and-check");
    await expect
      .poll(async () => bar.evaluate((element) => Math.round(element.getBoundingClientRect().bottom)))
      .toBe(768);
    await bar.getByRole("button", { name: "Run and check" }).click();
    await bar.getByRole("link", { name: /^Violated/ }).waitFor();
  });

  test("is credited with levels won on the start page, but has to read their section", async () => {
    await open("/#level-8");
    await playOn(board(8), solutions[8]!);
    await expect.poll(storedLevels).toMatchObject({ 8: { best: 6 } });
    await open("/lessons/05b-multi-paxos-in-code");
    await board(8).getByText("You broke it").waitFor({ state: "attached" });
    const entry = page.locator(".contents a", { hasText: "Break it by hand" });
    expect(await entry.textContent()).toContain("read it to the end");
    await page
      .getByRole("heading", { name: "In practice" })
      .evaluate((heading) => heading.scrollIntoView({ block: "center" }));
    await entry.locator('[data-progress="done"]').waitFor();
    await lesson.isSaved();
    await open("/");
    await page
      .locator(".lessons > li", { hasText: "Multi-Paxos in code" })
      .getByText("1 of 2 sections")
      .waitFor();
  });

  test("sees the whole board of a lesson on a phone, before touching it", async () => {
    await page.setViewportSize({ width: 390, height: 844 });
    await open("/lessons/01-bmc-meeting");
    await page.locator("[data-drawn=true]").waitFor();
    await lesson.scrollTo("beat-the-checker");
    const cell = lesson.cell("beat-the-checker");
    await cell.locator(".stage").waitFor();
    // Clipped content is not hit.
    const isHitAtEdge = await cell.locator(".level-place").evaluate((place) => {
      place.scrollIntoView({ block: "center" });
      return place.contains(document.elementFromPoint(2, innerHeight / 2));
    });
    expect(isHitAtEdge).toBe(true);
  });

  test("is told which level could not be read, and keeps the others", async () => {
    const levels = { 3: { moves: [], best: 4 }, 4: { moves: [], best: 0 } };
    await page.locator(".stage").waitFor();
    await writeFile(join(work, "levels.json"), JSON.stringify({ version: 1, levels }));
    await page.reload();
    await page.getByRole("alert").getByText("an invalid entry for level 4").waitFor();
    await page.getByText("1 of 16 levels won").waitFor();
  });

  test("is offered the core, with the other lessons folded, and “Next” follows it", async () => {
    const listed = page.locator(".lessons .number").filter({ visible: true });
    await listed.first().waitFor();
    expect(await listed.allTextContents()).toEqual(["01", "02", "03", "04", "05", "08", "09"]);
    await page.getByText("Optional: speed").click();
    expect((await listed.allTextContents()).slice(7)).toEqual(["04b", "06", "A2"]);
    await open("/lessons/05-multi-paxos");
    expect(await page.locator(".neighbours .next").getAttribute("href")).toContain("exercises/leader");
  });

  test("finds where to continue, the reviews and the next level on the next day, in another browser", async () => {
    await open("/#level-3");
    await playOn(board(3), solutions[3]!);
    await open("/lessons/01-bmc-meeting");
    await lesson.cell("ask-agree").getByRole("radio").first().check();
    await lesson.cell("ask-agree").getByRole("button", { name: "Commit to this answer" }).click();
    await expect
      .poll(async () => readFile(join(work, "01-bmc-meeting.ipynb"), "utf8"))
      .toContain('"isSettled": true');
    await page.context().close();
    page = await (await launchBrowser()).newPage({ viewport: { width: 390, height: 844 } });
    await page.clock.setFixedTime(Date.now() + 86_400_000);
    await page.goto(lab.url);
    for (const part of [
      page.getByRole("link", { name: "Continue with “Consensus" }),
      page.getByRole("link", { name: "Win level 4" }),
      page.getByRole("heading", { name: "Do you remember?" }),
    ])
      expect((await part.boundingBox())!.y).toBeLessThan(500);
    await board(4).waitFor();
  });

  test("keeps moves in the browser while the lab is down, and saves them on the next visit", async () => {
    await open("/#level-3");
    await board(3).waitFor();
    await page.route("**/api/levels", async (route) => route.abort());
    await playOn(board(3), solutions[3]!);
    await page.getByText("Your moves could not be saved").waitFor();
    await page.unroute("**/api/levels");
    await page.reload();
    await expect.poll(storedLevels).toMatchObject({ 3: { best: 4 } });
    // They have been handed over, so they do not follow the browser to another work folder.
    await page.waitForFunction(() => localStorage.getItem("paxoslab:level:3") === null);
    await rm(join(work, "levels.json"));
    await page.reload();
    await page.getByRole("heading", { name: "Learn consensus by breaking it" }).waitFor();
  });

  test("is told at the end of a path what they can do, and is offered the next path", async () => {
    await page.getByLabel("One evening").check();
    const headers = {
      authorization: `token ${new URL(lab.url).searchParams.get("token")}`,
      "content-type": "application/json",
    };
    async function complete(slug: string): Promise<void> {
      const url = new URL(`/lab/api/lessons/${slug}`, lab.url);
      const { cells, revision } = (await (await fetch(url, { headers })).json()) as {
        cells: object[];
        revision: string | null;
      };
      const body = JSON.stringify({ revision, cells: cells.map((cell) => ({ ...cell, isCompleted: true })) });
      expect((await fetch(url, { method: "PUT", headers, body })).status).toBe(200);
    }
    await complete("02-single-decree");
    await open("/lessons/02-single-decree");
    await page
      .getByRole("region", { name: "“One evening” ends here" })
      .getByRole("link", { name: "Consensus" })
      .waitFor();
    await complete("01-bmc-meeting");
    const end = page.getByRole("region", { name: "You have completed the path “One evening”" });
    for (const path of ["/lessons/02-single-decree", "/"]) {
      await open(path);
      expect(await end.textContent()).toContain("You can now explain why each rule of Paxos is needed");
    }
    await end.getByRole("link", { name: "Take the path “The course”" }).click();
    await page.waitForURL("**/exercises/acceptor");
    await open("/");
    expect(await page.getByLabel("The course").isChecked()).toBe(true);
  });
});
