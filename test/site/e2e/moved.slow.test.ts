import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { codeCell, markdownCell, notebookOf } from "../../kernel/ipynb/example.ts";
import { writeNotebook, type Cell } from "../../../src/kernel/ipynb/index.ts";
import { SiteVisit, writeSite } from "./site-visit.ts";
import { readStored } from "./stored-lesson.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";

const named = (id: string, cell: Cell): Cell => ({ ...cell, id });
const vote = named("vote", codeCell("function isHigher(a: any, b: any) {\n  return a.round > b.round;\n}"));
const check = named(
  "check",
  codeCell(
    'import { show } from "paxoslab/figures";\nimport { check } from "paxoslab/study";\nshow(await check("ballots", { isHigher }));',
  ),
);
const drawing = { ...codeCell("1 + 1"), metadata: { jupyter: { source_hidden: true } } };

describeInBrowser("a new version of the site in a browser", {}, () => {
  let notebooks: string;
  let visit: SiteVisit;

  const write = async (slug: string, ...cells: Cell[]): Promise<void> =>
    writeNotebook(join(notebooks, `${slug}.ipynb`), notebookOf(...cells));

  beforeAll(async () => {
    notebooks = mkdtempSync(join(tmpdir(), "paxoslab-moved-"));
    await write("12b-notes-on-systems", markdownCell("# Systems"), vote, check);
    visit = await SiteVisit.begin(notebooks);
  });
  afterAll(async () => {
    await visit.end();
    rmSync(notebooks, { recursive: true });
  });

  test("a check cell judges the learner's function and links to the exercise", async () => {
    const lesson = await visit.openLesson("12b-notes-on-systems");
    await lesson.type("vote", "const isHigher = (a, b) => (a.round - b.round || a.node - b.node) > 0;");
    await lesson.run("check");
    const link = lesson.output("check").getByRole("link", { name: "Ballots" });
    expect(await link.getAttribute("href")).toBe("/paxos/exercises/ballots/");
    await lesson.type("vote", `${vote.source} // mine`);
    await lesson.run("vote");
    await lesson.run("check");
    await lesson.output("check").getByText("Within a round, the node decides").waitFor();
    await lesson.isSaved();
    await lesson.page.close();
  });

  test("a renamed lesson's old URL redirects, and the learner's work is kept", async () => {
    rmSync(join(notebooks, "12b-notes-on-systems.ipynb"));
    await write("12-notes-on-trial", markdownCell("# One trial"), vote, drawing, check);
    writeSite(join(visit.folder, "site"), notebooks);
    const lesson = await visit.openLesson("12b-notes-on-systems");
    expect(lesson.page.url()).toMatch(/\/paxos\/lessons\/12-notes-on-trial\/$/);
    await lesson.editor("vote").getByText("// mine").waitFor();
    await lesson.output("check").getByText("Within a round, the node decides").waitFor();
    expect(await lesson.page.getByText("Supporting code").count()).toBe(1);
    await lesson.isSaved();
    await lesson.page.close();
  });

  test("a removed cell that defined a missing name can be restored from the learner's backup", async () => {
    await write("12-notes-on-trial", markdownCell("# One trial"), named("after", codeCell("'after'")));
    writeSite(join(visit.folder, "site"), notebooks);
    const lesson = await visit.openLesson("12-notes-on-trial");
    await lesson.isSaved();
    await lesson.unfoldUpdate();
    await lesson
      .notice("has been updated")
      .getByRole("link", { name: "Your copy from before the update" })
      .click();
    await lesson.page.locator(".earlier-copy").getByText("Within a round, the node decides").waitFor();
    await lesson.page.getByRole("link", { name: "Back to the lesson" }).click();
    await lesson.click("Close");
    await lesson.type("after", "console.log(typeof check, check.length);");
    await lesson.run("after");
    await lesson.notice("check is defined in an earlier version of this lesson").waitFor();
    await lesson.click("Insert that cell above this one");
    await lesson.output("after").getByText("function").waitFor();
    await lesson.isSaved();
    await lesson.page.close();
  });

  test("the levels that an earlier release kept in localStorage become part of the work", async () => {
    const { page } = await visit.openLesson("12-notes-on-trial");
    await page.evaluate(() => localStorage.setItem("paxoslab:level:3", '{"moves":[],"best":4}'));
    await page.reload();
    await expect
      .poll(async () => page.evaluate(readStored, "levels.json"))
      .toContain('"3":{"moves":[],"best":4}');
  });
});
