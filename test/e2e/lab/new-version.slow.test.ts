import { access, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { LabVisit, type LessonOnPage } from "./lab-page.ts";
import { describeInBrowser } from "./suite.ts";

describeInBrowser("a new version of the course", {}, () => {
  let visit: LabVisit;
  let lesson: LessonOnPage;

  beforeEach(async () => {
    visit = await new LabVisit().begin();
    lesson = await visit.openLesson("00-first-steps");
  }, 60_000);

  afterEach(async () => visit.end());

  test("updates the lesson, keeps the learner's edits, and offers a choice in a conflict", async () => {
    await lesson.type("sum", "'mine'");
    await lesson.isSaved();
    await access(join(visit.folder, "work/00-first-steps.ipynb"));
    const file = join(visit.folder, "00-first-steps.ipynb");
    const text = await readFile(file, "utf8");
    const changed = text.replace("[17, 21, 4]", "[17, 21, 5]");
    expect(changed).not.toBe(text);
    await writeFile(file, changed.replace("First steps", "First strides"));

    lesson = await visit.openLesson("00-first-steps");
    await lesson.page.getByRole("heading", { name: "First strides" }).first().waitFor();
    await lesson.page.getByText(/backed up to .*backups/).waitFor();
    const choice = lesson.page.getByRole("region", { name: "The lesson’s version of this cell" });
    expect(await choice.locator(".differs").count()).toBeGreaterThan(0);
    await choice.getByRole("button", { name: "Keep both" }).click();
    await choice.waitFor({ state: "detached" });
    const cells = lesson.page.locator(".code-cell .cm-content");
    await cells.nth(0).getByText("[17, 21, 5]").waitFor();
    await cells.nth(1).getByText("'mine'").waitFor();
    await lesson.isSaved();
  });

  test("marks a correction and new sections on the start page, and the lesson says what was wrong", async () => {
    await lesson.type("fail", "'mine'");
    await lesson.isSaved();
    const file = join(visit.folder, "00-first-steps.ipynb");
    const notebook = JSON.parse((await readFile(file, "utf8")).replace("[17, 21, 4]", "[17, 21, 5]"));
    const erratum = { id: "count", wrong: ["[17, 21, 4]"], text: "The count was <wrong>.", cell: "sum" };
    notebook.metadata.paxoslab = { errata: [erratum] };
    notebook.cells.push({ cell_type: "markdown", id: "added", metadata: {}, source: "## One more section" });
    await writeFile(file, JSON.stringify(notebook));

    const marks = (await visit.open("/")).locator(".lessons .news");
    await expect.poll(async () => marks.allTextContents()).toEqual(["new sections", "a correction"]);
    lesson = await visit.openLesson("00-first-steps");
    await lesson.notice("1 section is new").waitFor();
    await lesson.notice(erratum.text).getByRole("link").click();
    await lesson.page.waitForURL(/#cell:sum$/);
    await (await visit.open("/")).locator(".lessons .progress").waitFor();
    expect(await marks.count()).toBe(0);
  });

  /** A version of the lesson without the cell `sum`, which declares `wards`. */
  async function dropSum(): Promise<void> {
    const file = join(visit.folder, "00-first-steps.ipynb");
    const notebook = JSON.parse(await readFile(file, "utf8")) as { cells: { id: string; source: unknown }[] };
    const cells = notebook.cells.filter(({ id }) => id !== "sum");
    for (const cell of cells) if (cell.id === "after") cell.source = "'after'";
    await writeFile(file, JSON.stringify({ ...notebook, cells }));
    lesson = await visit.openLesson("00-first-steps");
  }

  test("keeps a removed cell that the learner's cells depend on", async () => {
    await lesson.type("after", "console.log(`${wards.length} of mine`);");
    await lesson.isSaved();
    await dropSum();
    await lesson.page.getByText("From an earlier version: your own cells need this").waitFor();
    await lesson.run("after");
    await lesson.output("after").getByText("3 of mine").waitFor();
  });

  test("offers to restore the removed cell that defined a missing name", async () => {
    await lesson.type("fail", "'mine'");
    await lesson.isSaved();
    await dropSum();
    await lesson.notice("backed up to").waitFor();
    await lesson.type("after", "console.log(`${wards.length} wards`);");
    await lesson.run("after");
    await lesson.notice("wards is defined in an earlier version of this lesson").waitFor();
    await lesson.click("Insert that cell above this one");
    await lesson.output("after").getByText("3 wards").waitFor();
  });
});
