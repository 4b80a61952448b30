/** What a learner who has worked through an earlier release is told after the update. */
import { existsSync } from "node:fs";
import { cp } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { Catalogue } from "../../../src/programs/lab/server/lessons/catalogue.ts";
import { CopiesOnDisk } from "../../../src/programs/lab/server/work-folder.ts";
import { lessonCells } from "../../../src/programs/lab/shared/cells.ts";
import { sectionState, splitIntoSections, toSectionCell } from "../../../src/programs/lab/shared/sections.ts";
import { errataOf } from "../../../src/programs/lab/shared/errata.ts";
import { WorkingCopies } from "../../../src/programs/lab/shared/working-copies.ts";
import { folderOfSuite, folderOfTest } from "../../folders.ts";
import { needs, whyNoHistory } from "../../needs.ts";
import { releases, writeReleased } from "./course.ts";
import { lessonsIn, monthWith, todaysLessons, update } from "./outcome.ts";

const lessons = await lessonsIn(todaysLessons);

/** Working through a release takes seconds, so it is done once, and each test gets a copy of the result. */
const months = folderOfSuite();

/** Today's lab, for a learner who has worked through a release. */
async function after(release: string) {
  const folder = folderOfTest();
  const month = join(months, release);
  if (!existsSync(month)) await monthWith(release, month);
  await cp(month, folder, { recursive: true, preserveTimestamps: true });
  const work = join(folder, "work");
  const copies = new WorkingCopies(new CopiesOnDisk(work), new Catalogue(todaysLessons));
  const startPage = async () => Promise.all(lessons.map(async (lesson) => copies.summary(lesson, [])));
  const corrected = async () =>
    (await startPage()).flatMap(({ slug, isCorrected }) => (isCorrected ? slug.split("-")[0] : []));
  return { folder, work, copies, startPage, corrected };
}

describe("after an update", needs(whyNoHistory(...releases)), () => {
  it.each([
    ["d8b131c4", ["04b", "11b"]],
    ["a66399b5", ["04b", "11b", "12"]],
    ["01e32498", ["04b", "08", "11b", "12"]],
    ["f1643c5e", ["02", "02b", "03b", "04", "05", "06c", "10", "10c", "11b", "12"]],
    ["28cd3314", ["11"]],
  ])("from %s, the start page marks the lessons that have been corrected", async (release, expected) => {
    expect(await (await after(release)).corrected()).toEqual(expected);
  });

  it("a lesson shows its erratum until it has been saved", async () => {
    const { work, copies, corrected } = await after("01e32498");
    expect((await copies.calls.lesson("08-fast-paxos")).errata).toEqual([
      { text: expect.stringContaining("most votes"), cell: "any-voted-after" },
    ]);
    await update(lessons, work);
    expect(await copies.calls.lesson("08-fast-paxos")).not.toHaveProperty("errata");
    expect(await corrected()).toEqual([]);
  });

  it("errata are shown even if an intermediate release corrected the text silently", async () => {
    const { folder, work, corrected } = await after("01e32498");
    const between = join(folder, "between");
    await writeReleased("f1643c5e", between);
    await update(await lessonsIn(between), work, between);
    expect(await corrected()).toEqual(expect.arrayContaining(["04b", "08", "11b", "12"]));
  });

  it("the start page shows each lesson's progress as it will be once the lesson is opened", async () => {
    const { work, startPage } = await after("01e32498");
    const before = await startPage();
    await update(lessons, work);
    const opened = await startPage();
    const doneIn = (page: typeof before) =>
      page.map(({ progress }) => [progress?.sectionsDone, progress?.sections]);
    expect(doneIn(before)).toEqual(doneIn(opened));
    expect(before.filter(({ newSections }) => newSections !== undefined).length).toBeGreaterThan(20);
    expect(opened.filter(({ newSections }) => newSections !== undefined)).toEqual([]);
  });

  it("a learner who had completed f1643c5e has only wholly new sections left", async () => {
    const { folder, work } = await after("f1643c5e");
    const released = await lessonsIn(join(folder, "released"));
    const copies = await update(lessons, work);
    const open = lessons.flatMap(({ slug, origins }) => {
      const known = released.filter((lesson) => lesson.slug === slug || origins.includes(lesson.slug));
      const had = new Set(known.flatMap(({ notebook }) => notebook.cells.map(({ id }) => id)));
      return splitIntoSections(lessonCells(copies.get(slug)!))
        .filter((section) => sectionState(section.map(toSectionCell)).remaining.length > 0)
        .map((section) => ({ slug, heading: section[0]!.id, isNew: !had.has(section[0]!.id) }));
    });
    expect(open.filter(({ isNew }) => !isNew)).toEqual([]);
    expect(open).toContainEqual({ slug: "01-bmc-meeting", heading: "level-1-intro", isNew: true });
  });

  it("a game whose cell the learner has run no longer hides the text below it", async () => {
    const { cells } = await (await after("01e32498")).copies.calls.lesson("02-single-decree");
    const games = cells.filter(({ id }) => id === "by-hand-witness");
    expect(games.map(({ isRevealed }) => isRevealed)).toEqual([true]);
  });
});

it("each erratum is well-formed, points to a cell of its lesson, and quotes nothing that is still there", () => {
  for (const { slug, notebook } of lessons) {
    const { errata = [] } = notebook.metadata["paxoslab"] as { errata?: unknown };
    expect(errataOf(notebook), slug).toEqual(errata);
    for (const { cell, wrong } of errataOf(notebook)) {
      expect(notebook.cells.map(({ id }) => id)).toContain(cell);
      for (const quotation of wrong)
        expect(notebook.cells.map(({ source }) => source).join()).not.toContain(quotation);
    }
  }
});
