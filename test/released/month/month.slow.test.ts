import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { type Cell, type Notebook } from "../../../src/notebook/ipynb/index.ts";
import { titlesIn } from "../../../src/notebook/ipynb/markdown.ts";
import type { LessonFile } from "../../../src/programs/lab/server/lessons/catalogue.ts";
import { readPlan } from "../../../src/programs/workshop/plan.ts";
import { releases } from "./course.ts";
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
import { needs, whyNoHistory } from "../../needs.ts";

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
    let lessons: readonly LessonFile[] = [];
    let month: Month;
    let after: Copies;
    beforeAll(async () => {
      folder = await mkdtemp(join(tmpdir(), "month-"));
      month = await monthWith(commit, folder);
      await cp(join(folder, "work"), join(folder, "reversed"), { recursive: true });
      lessons = await lessonsIn(todaysLessons);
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
      it("a workshop plan finds sections by their old headings, and warns only of moves to lesson 10a", () => {
        const steps = month.released.flatMap(({ slug, notebook }) =>
          notebook.cells
            .flatMap(({ cell_type: type, source }) => (type === "markdown" ? titlesIn(source) : []))
            .map(({ title }) => ({ minutes: 1, lesson: slug, section: title })),
        );
        const text = JSON.stringify({ title: "An evening", steps });
        const { warnings } = readPlan(text, "evening.yaml", { lessons, exercises: [] });
        const missing = warnings.filter((warning) => warning.includes("has no section"));
        expect(missing.filter((warning) => !warning.endsWith("of 10a-zab-and-vr."))).toEqual([]);
        if (commit !== "28cd3314")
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
