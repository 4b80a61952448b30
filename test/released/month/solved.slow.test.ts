/** Solves every task of every release, opens the copies with today's lessons, and looks for each solution. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { LessonCell } from "../../../src/lab/host/lessons.ts";
import { Catalogue, type LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { earlierWorkId } from "../../../src/lab/shared/earlier-work.ts";
import { findDependencies } from "../../../src/lab/shared/needed-cells.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";
import { escapeRegExp } from "../../../src/text/index.ts";
import { outputsAfter, type EditableCell } from "../../lessons/editable-cell.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";
import { releases, writeReleased } from "./course.ts";
import { lessonsIn, todaysLessons, update, type Copies } from "./outcome.ts";

type Release = (typeof releases)[number];

/** The tasks whose solutions cannot stay, each with the last release that had the old task, and the reason. */
const changedTasks: Readonly<Record<string, { readonly until: Release; readonly reason: string }>> = {
  "02 may-accept": { until: "f1643c5e", reason: "The lesson no longer has this task." },
  "08 least": { until: "d8b131c4", reason: "The check now calls `smallestFast`, which was `fewest`." },
  "09 exercise-quorum-code": {
    until: "d8b131c4",
    reason: "The check now calls `smallestQuorum`, which was `fewest`.",
  },
  "06 batcher": { until: "a66399b5", reason: "The task `may-send` has replaced it." },
};

/** What a solution replaces in the stubs of earlier releases, where that differs from today's by more than a comment. */
const formerStubs: Readonly<Record<string, readonly (readonly [stub: string, solution: string])[]>> = {
  "step-back": [["return { min: wait, max: wait };", "return { min: 0, max: wait };"]],
  "own-property": [
    [
      "Ballot | null, vote: Ballot): boolean => false;",
      "Ballot | null, vote: Ballot): boolean => promised !== null && isAbove(promised, vote);",
    ],
  ],
  "seats-night": [
    [
      'protocol: "copies without a vote",\n  places: ["Bandra", "Kurla"],\n  alarm: "none",',
      'protocol: "Multi-Paxos", places: ["Bandra", "Kurla", "Dadar"], alarm: "when the next loss stops it",',
    ],
  ],
  "shop-night": [["quorums: { phase1: 4, phase2: 2 },", ""]],
};

const lessons = await lessonsIn(todaysLessons);

const answers = (
  await Promise.all(
    lessons.map(async ({ slug, origins }) => {
      if (!existsSync(join(import.meta.dirname, `../../lessons/answers/${slug}.ts`))) return [];
      const { cells } = (await import(`../../lessons/answers/${slug}.ts`)) as {
        readonly cells: readonly EditableCell[];
      };
      return cells.map((cell) => ({ ...cell, slug, origins }));
    }),
  )
).flat();

/** Today's answers for a cell of a released lesson. A cell with several gaps has one for each. */
const answersFor = (lesson: string, cell: LessonCell) =>
  answers.filter(({ id, slug, origins }) => id === cell.id && [slug, ...origins].includes(lesson));

const isTask = (lesson: string, cell: LessonCell): boolean =>
  cell.kind === "code" &&
  (cell.isExercise === true || /← (fix|mend) me/.test(cell.source) || answersFor(lesson, cell).length > 0);

const mark = "\n// MINE";

function solve(lesson: string, cell: LessonCell): string {
  const gaps = answersFor(lesson, cell).map(({ replace, solution }) => [replace, solution] as const);
  let { source } = cell;
  for (const [stub, solution] of [...(formerStubs[cell.id] ?? []), ...gaps]) {
    const code = stub.replace(/ \/\/ .*$/, "");
    source = source.replace(new RegExp(escapeRegExp(code) + (code === stub ? "" : " // .*")), () => solution);
  }
  return source + mark;
}

const solveAll = ({ slug, notebook }: LessonFile): readonly LessonCell[] =>
  lessonCells(notebook).map((cell) => (isTask(slug, cell) ? { ...cell, source: solve(slug, cell) } : cell));

/** Solves all tasks of a release, and then opens and saves the copies with today's lessons. */
async function solveAndUpdate(release: Release) {
  const folder = folderOfTest();
  const [course, work] = [join(folder, "released"), join(folder, "work")];
  await writeReleased(release, course);
  const copies = new WorkingCopies(new WorkFolder(work), new Catalogue(course));
  const tasks = [];
  for (const lesson of await lessonsIn(course)) {
    const cells = solveAll(lesson);
    await copies.save(lesson, null, cells);
    for (const cell of cells.filter(({ source }) => source.endsWith(mark))) {
      const name = `${lesson.slug.split("-")[0]} ${cell.id}`;
      const { until } = changedTasks[name] ?? {};
      const hasChanged = until !== undefined && releases.indexOf(release) <= releases.indexOf(until);
      const answer = answersFor(lesson.slug, cell).at(-1);
      tasks.push({ ...cell, name, hasChanged, answer, slug: answer?.slug ?? lesson.slug });
    }
  }
  return { tasks, after: await update(lessons, work) };
}

/** Where the copies have this text, perhaps below an added import: in the cell with a given id, or at the end of a lesson, among the earlier work. */
function placesOf(text: string, copies: Copies): ReadonlySet<string> {
  const places = [...copies].flatMap(([slug, { cells }]) => {
    const end = cells.findIndex(({ id }) => id === earlierWorkId);
    return cells.flatMap(({ id, source }, index) =>
      source.endsWith(text) ? `${slug} ${end !== -1 && index > end ? "at the end" : id}` : [],
    );
  });
  return new Set(places);
}

/** The code that runs when the learner runs these checks. */
function programOf(cells: readonly LessonCell[], judgedBy: readonly string[]): string {
  const code = cells.filter(({ kind }) => kind === "code");
  const checks = code.filter(({ id }) => judgedBy.includes(id));
  return [...findDependencies(code, ...checks), ...checks].map(({ source }) => source).join("\n");
}

/** The programs that need not run (again). The tests of the lessons run those of today's tasks. */
const tried = new Set(
  answers.map(({ slug, judgedBy }) =>
    programOf(solveAll(lessons.find((one) => one.slug === slug)!), judgedBy),
  ),
);

it.each(releases)(
  "after an update from %s, each solution is in its task and passes, unless the task has changed",
  { ...needs(whyNoHistory(...releases)), timeout: 600_000 },
  async (release) => {
    const { tasks, after } = await solveAndUpdate(release);
    expect(tasks.length).toBeGreaterThan(15);
    for (const { id, name, slug, source, hasChanged, answer } of tasks) {
      expect.soft([...placesOf(source, after)], name).toEqual([`${slug} ${hasChanged ? "at the end" : id}`]);
      if (hasChanged || !answer) continue;
      const notebook = after.get(slug)!;
      const program = programOf(lessonCells(notebook), answer.judgedBy);
      if (tried.has(program)) continue;
      tried.add(program);
      const [output] = await outputsAfter([{ cell: answer, code: "" }], { notebook, cells: [] });
      expect.soft(output, name).toMatch(answer.praise);
    }
  },
);
