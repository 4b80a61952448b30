import { existsSync } from "node:fs";
import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Cell, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { titlesIn } from "../../../src/kernel/ipynb/markdown.ts";
import type { LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import { Catalogue } from "../../../src/lab/server/lessons/catalogue.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { errataOf } from "../../../src/lab/shared/errata.ts";
import { sectionState, splitIntoSections, toSectionCell } from "../../../src/lab/shared/sections.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";
import { readPlan } from "../../../src/workshop/plan.ts";
import { folderOfSuite, folderOfTest } from "../../support/folders.ts";
import { releases, writeReleased } from "./course.ts";
import type { Deed } from "./learner.ts";
import {
  isStillAsked,
  lessonsIn,
  monthWith,
  outcomeOf,
  todaysLessons,
  update,
  type Copies,
  type Month,
} from "./outcome.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";

const lessons = await lessonsIn(todaysLessons);
const monthsFolder = folderOfSuite();
const months = new Map<string, Month>();

/** Working through a release takes seconds, so it is done once, and each test gets a copy of the result. */
async function copyMonth(release: string, folder: string): Promise<Month> {
  const original = join(monthsFolder, release);
  const month = months.get(release) ?? (await monthWith(release, original));
  months.set(release, month);
  await cp(original, folder, { recursive: true, preserveTimestamps: true });
  return month;
}

/** Cells of code with the same text, which the one lesson had and only the other has today. */
function movedCells(origin: LessonFile, lesson: LessonFile, all: readonly LessonFile[]): readonly string[] {
  const today = all.find(({ slug }) => slug === origin.slug)?.notebook.cells ?? [];
  const has = (cells: Notebook["cells"], { id, source }: Cell): boolean =>
    cells.some((cell) => cell.id === id && cell.source === source);
  return origin.notebook.cells
    .filter((cell) => cell.cell_type === "code" && cell.source.length > 40)
    .filter((cell) => has(lesson.notebook.cells, cell) && !today.some(({ id }) => id === cell.id))
    .map(({ id = "" }) => id);
}

describe.each(releases)("a month of a learner's work on release %s", (commit) => {
  describe("after the update", needs(whyNoHistory(commit)), () => {
    let folder = "";
    let month: Month;
    let after: Copies;
    beforeAll(async () => {
      folder = await mkdtemp(join(tmpdir(), "month-"));
      month = await copyMonth(commit, folder);
      await cp(join(folder, "work"), join(folder, "reversed"), { recursive: true });
      after = await update(lessons, join(folder, "work"));
    });
    afterAll(async () => rm(folder, { recursive: true }));

    /** What the learner wrote and has no more, and cells that lack a name. */
    const lostOrBroken = (updated: Copies) =>
      month.deeds
        .filter(({ kind }) => kind !== "answer")
        .map((deed) => outcomeOf(deed, month.before, updated))
        .filter(({ isIn, lacks }) => isIn === null || lacks.length > 0);

    it("all edits and notes are kept, and the names that they use are still declared", () => {
      expect(lostOrBroken(after)).toEqual([]);
    });

    /** The lessons of each note that is in more than one. */
    const repeated = (updated: Copies) =>
      month.deeds
        .filter(({ kind }) => kind === "note")
        .map(({ text }) => [
          text,
          ...[...updated.keys()].filter((slug) =>
            updated.get(slug)!.cells.some(({ source }) => source === text),
          ),
        ])
        .filter(([, ...slugs]) => slugs.length > 1);

    it("each note is in one lesson only", () => {
      expect(repeated(after)).toEqual([]);
    });

    it("nothing is lost or duplicated if the lessons are opened in reverse order", async () => {
      const reversed = await update(lessons.toReversed(), join(folder, "reversed"));
      expect(lostOrBroken(reversed)).toEqual([]);
      expect(repeated(reversed)).toEqual([]);
    });

    if (commit === "a66399b5")
      it("the parts of a lesson that was split get the notes of their own sections", () => {
        const withNote = (cell: string): readonly string[] =>
          [...after]
            .filter(([, { cells }]) =>
              cells.some(({ source }) => source.startsWith(`My note on ${cell} in 06b`)),
            )
            .map(([slug]) => slug);
        expect(withNote("may-forget")).toEqual(["06b-what-to-forget"]);
        expect(withNote("rules-table")).toEqual(["06c-alarms"]);
      });

    it("each lesson declares the lessons that its moved sections came from", () => {
      const missing = lessons.flatMap((lesson) =>
        month.released
          .filter(({ slug }) => slug !== lesson.slug && !lesson.origins.includes(slug))
          .map((origin) => ({
            lesson: lesson.slug,
            from: origin.slug,
            cells: movedCells(origin, lesson, lessons),
          }))
          .filter(({ cells }) => cells.length > 0),
      );
      expect(missing).toEqual([]);
    });

    it("a workshop plan can still refer to every released section and question", () => {
      for (const { slug, notebook } of month.released) {
        const steps = notebook.cells.flatMap(({ id, source }) => [
          ...titlesIn(source).map(({ title }) => ({ minutes: 1, lesson: slug, section: title })),
          ...(id?.startsWith("ask-") ? [{ minutes: 1, lesson: slug, question: id }] : []),
        ]);
        const text = JSON.stringify({ title: "An evening", steps });
        const plan = readPlan(text, "evening.yaml", { lessons, exercises: [] });
        expect(plan.steps).toHaveLength(steps.length);
      }
    });

    if (releases.indexOf(commit) >= releases.indexOf("01e32498")) {
      it("a workshop plan finds sections by their old headings, and warns only of moves to other lessons", () => {
        const steps = month.released.flatMap(({ slug, notebook }) =>
          notebook.cells
            .flatMap(({ cell_type: type, source }) => (type === "markdown" ? titlesIn(source) : []))
            .map(({ title }) => ({ minutes: 1, lesson: slug, section: title })),
        );
        const text = JSON.stringify({ title: "An evening", steps });
        const { warnings } = readPlan(text, "evening.yaml", { lessons, exercises: [] });
        const missing = warnings.filter((warning) => warning.includes("has no section"));
        expect(missing.filter((warning) => !/ of (?:03b|05b|06c?|07b?|10a)-[\w-]+\.$/.test(warning))).toEqual(
          [],
        );
        if (releases.indexOf(commit) < releases.indexOf("28cd3314"))
          expect(missing.join()).toContain("opens “Zab: primary order” of 10a-zab-and-vr.");
      });

      it("no question that kept its id has lost the learner's answer to a rewording", () => {
        const hasCell = ({ lesson, id }: Deed): boolean =>
          lessons.some(
            ({ slug, origins, notebook }) =>
              [slug, ...origins].includes(lesson) && notebook.cells.some((cell) => cell.id === id),
          );
        const answers = month.deeds.filter((deed) => deed.kind === "answer" && hasCell(deed));
        expect(answers.filter((deed) => !isStillAsked(deed, lessons))).toEqual([]);
      });
    }

    it("the answer to every remaining question is kept", () => {
      const answers = month.deeds.filter((deed) => deed.kind === "answer" && isStillAsked(deed, lessons));
      const outcomes = answers.map((deed) => outcomeOf(deed, month.before, after));
      expect(outcomes.filter(({ isIn }) => isIn === null)).toEqual([]);
      expect(answers.length).toBeGreaterThan(0);
    });
  });
});

/** Today's lab, for a learner who has worked through a release. */
async function labAfter(release: string) {
  const folder = folderOfTest();
  await copyMonth(release, folder);
  const work = join(folder, "work");
  const copies = new WorkingCopies(new WorkFolder(work), new Catalogue(todaysLessons));
  const startPage = async () => Promise.all(lessons.map(async (lesson) => copies.summary(lesson, [])));
  const corrected = async () =>
    (await startPage()).flatMap(({ slug, isCorrected }) => (isCorrected ? slug.split("-")[0] : []));
  return { folder, work, copies, startPage, corrected };
}

describe("what a learner is told after an update", needs(whyNoHistory(...releases)), () => {
  const errata = [
    ["d8b131c4", ["04b", "11b"]],
    ["a66399b5", ["04b", "11b", "12"]],
    ["01e32498", ["04b", "08", "09b", "11b", "12"]],
    ["f1643c5e", ["02", "02b", "03b", "04", "05", "06c", "09", "09b", "10", "10a", "10c", "11b", "12", "13"]],
    ["28cd3314", ["02", "05", "09", "09b", "10a", "11", "11b", "13"]],
    ["509acf58", ["00b", "07b", "09", "09b", "11", "11b"]],
    ["4cf650b4", ["04", "11", "11b"]],
    ["f2ae0208", ["04", "05"]],
  ] as const;
  it.each(errata)(
    "from %s, the start page marks the lessons that have been corrected",
    async (release, expected) => {
      expect(await (await labAfter(release)).corrected()).toEqual(expected);
    },
  );

  it.each(releases)(
    "from %s, each lesson's notice names every section that has a new cell",
    async (release) => {
      const { folder, copies } = await labAfter(release);
      const released = await lessonsIn(join(folder, "released"));
      const known = new Set(released.flatMap(({ notebook }) => notebook.cells.map(({ id }) => id)));
      const listings: string[] = [];
      for (const { slug } of lessons.filter((lesson) => released.some((old) => old.slug === lesson.slug))) {
        const { cells, changes = [] } = await copies.calls.lesson(slug);
        const linked = (text: RegExp) =>
          changes
            .filter((change) => text.test(change.text))
            .flatMap(({ links }) => links.map(({ cell }) => cell));
        const unnamed = splitIntoSections(cells).filter(
          (section) =>
            section.some(({ id }) => !known.has(id)) &&
            !section.some(({ id }) => linked(/^New /).includes(id)),
        );
        expect(
          unnamed.map(([first]) => first!.id),
          slug,
        ).toEqual([]);
        if (linked(/listings/).includes("listing")) listings.push(slug);
      }
      // That lesson got its listing in f2ae0208.
      expect(listings.includes("05-multi-paxos")).toBe(release !== "f2ae0208");
    },
  );

  it("a lesson shows its erratum until it has been saved", async () => {
    const { work, copies, corrected } = await labAfter("01e32498");
    expect((await copies.calls.lesson("08-fast-paxos")).errata).toEqual([
      { text: expect.stringContaining("most votes"), cell: "rule" },
    ]);
    await update(lessons, work);
    expect(await copies.calls.lesson("08-fast-paxos")).not.toHaveProperty("errata");
    expect(await corrected()).toEqual([]);
  });

  it("errata are shown even if an intermediate release corrected the text silently", async () => {
    const { folder, work, corrected } = await labAfter("01e32498");
    const between = join(folder, "between");
    await writeReleased("f1643c5e", between);
    await update(await lessonsIn(between), work, between);
    expect(await corrected()).toEqual(expect.arrayContaining(["04b", "08", "11b", "12"]));
  });

  it("the start page shows each lesson's progress as it will be once the lesson is opened", async () => {
    const { work, startPage } = await labAfter("01e32498");
    const before = await startPage();
    await update(lessons, work);
    const opened = await startPage();
    const doneIn = (page: typeof before) =>
      page.map(({ progress }) => [progress?.sectionsDone, progress?.sections]);
    // A lesson into which only some work has moved counts as begun once it is opened.
    const isListed = (_: unknown, index: number): boolean => before[index]!.progress !== null;
    expect(doneIn(before).filter(isListed)).toEqual(doneIn(opened).filter(isListed));
    expect(before.filter(({ newSections }) => newSections !== undefined).length).toBeGreaterThan(20);
    expect(opened.filter(({ newSections }) => newSections !== undefined)).toEqual([]);
  });

  it("a lesson that the learner has never opened has no news, although some work has moved there", async () => {
    const { work, copies, startPage } = await labAfter("28cd3314");
    const unopened = (await startPage()).filter(({ slug }) => !existsSync(join(work, `${slug}.ipynb`)));
    const pages = await Promise.all(unopened.map(async ({ slug }) => copies.calls.lesson(slug)));
    expect(pages.filter(({ lessonChanged }) => lessonChanged)).not.toEqual([]);
    expect([
      ...unopened.flatMap((one) => one.newSections ?? []),
      ...pages.flatMap((one) => one.changes ?? []),
    ]).toEqual([]);
  });

  it("a game whose cell the learner has run no longer hides the text below it", async () => {
    const { cells } = await (await labAfter("01e32498")).copies.calls.lesson("02-single-decree");
    const games = cells.filter(({ id }) => id === "by-hand-witness");
    expect(games.map(({ isRevealed }) => isRevealed)).toEqual([true]);
  });

  it("a learner who had completed f1643c5e has only wholly new sections left", async () => {
    const { folder, work } = await labAfter("f1643c5e");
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
    expect(open).toContainEqual({ slug: "04-duels", heading: "one-leader", isNew: true });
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
