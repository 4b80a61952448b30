/**
 * Adds a comment to each code cell of a released lesson in turn, updates the copy, and compares its verdicts with those of
 * the untouched lesson. A copy is run unless its code, up to the lesson's last cell and apart from the comment, is the
 * lesson's own. A copy with a comment in every cell is always run. A task keeps the learner's text, so one whose stub has
 * changed is compared with today's lesson in which the learner has typed that old stub.
 */
import { join } from "node:path";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { readNotebook, runNotebook, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { findKernelSpec } from "../../../src/kernel/client/index.ts";
import type { LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import {
  isReplacementOf,
  isWrittenByLearner,
  lessonCells,
  type IdentifiedCell,
} from "../../../src/lab/shared/cells.ts";
import { openCopy, savedCopy, workingCopy } from "../../../src/lab/shared/merge.ts";
import { withDependents } from "../../../src/lab/shared/needed-cells.ts";
import { outputsAfter, thrown } from "../../lessons/editable-cell.ts";
import { sampled } from "../../support/always.ts";
import { folderOfTest } from "../../support/folders.ts";
import { upgradeHint } from "../../../src/text/index.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";
import { releases, writeReleased } from "./course.ts";
import { lessonsIn, todaysLessons, withinLesson } from "./outcome.ts";

const lessons = await lessonsIn(todaysLessons);
const comment = "\n// MINE";

/** The released lessons from which this one can receive work. */
async function sourcesOf({ slug, origins }: LessonFile, commit: string): Promise<readonly LessonFile[]> {
  const folder = folderOfTest();
  await writeReleased(commit, folder);
  return (await lessonsIn(folder)).filter((old) => [slug, ...origins].includes(old.slug));
}

/** Today's lesson for a learner who has added a comment to these cells of a released one. */
function updatedWith(lesson: LessonFile, old: LessonFile, ids: readonly string[]): Notebook {
  const cells = lessonCells(old.notebook).map((cell) =>
    ids.includes(cell.id) ? { ...cell, source: cell.source + comment } : cell,
  );
  const copy = savedCopy(null, old, cells, new Date(0));
  if (old.slug === lesson.slug) return openCopy(workingCopy(copy, lesson), lesson)!.notebook;
  const origin = { slug: old.slug, copy, lesson: lessons.find(({ slug }) => slug === old.slug) ?? null };
  return (openCopy(null, lesson, { origins: [origin], targets: [] }) ?? lesson).notebook;
}

const codeIds = ({ notebook }: LessonFile): readonly string[] =>
  lessonCells(notebook).flatMap(({ kind, id }) => (kind === "code" ? id : []));

/** Today's lesson, in which each task that the copy has kept has the released stub. */
function withKeptStubs(lesson: LessonFile, old: LessonFile, copy: Notebook): LessonFile {
  const todays = lesson.notebook.cells as readonly IdentifiedCell[];
  const cells = todays.map((cell) => {
    const stub = old.notebook.cells.find(({ id }) => id === cell.id)?.source;
    const text = copy.cells.find(({ id }) => id === cell.id)?.source;
    const isKept = stub !== cell.source && text === `${stub}${comment}`;
    return isKept && isWrittenByLearner(cell, todays) ? { ...cell, source: stub! } : cell;
  });
  return { ...lesson, notebook: { ...lesson.notebook, cells } };
}

function programOf(copy: Notebook, lesson: LessonFile): string {
  const code = withinLesson(copy, lesson).filter(({ cell_type: type }) => type === "code");
  return JSON.stringify(code.map(({ source }) => source.replace(comment, "")));
}

/** Runs a copy. Returns the errors of all cells within the lesson, and the text of the lesson's checks and of its cells that store outputs. */
async function verdictsOf(copy: Notebook, lesson: LessonFile) {
  vi.stubEnv("PAXOSLAB_WORK", folderOfTest());
  onTestFinished(() => void vi.unstubAllEnvs());
  const { cells: stored } = await readNotebook(join(todaysLessons, `${lesson.slug}.ipynb`));
  const isRepeatable = (id: string): boolean =>
    stored.some((cell) => cell.id === id && cell.cell_type === "code" && cell.outputs.length > 0) ||
    lessonCells(lesson.notebook).some((cell) => cell.id === id && "passMessage" in cell);
  const cells = withinLesson(copy, lesson).map((cell) => ({
    ...cell,
    metadata: { ...cell.metadata, tags: ["raises-exception"] },
  }));
  const options = { kernel: await findKernelSpec("paxoslab"), cwd: todaysLessons };
  const { notebook } = await runNotebook({ ...copy, cells }, options);
  return lessonCells(notebook).flatMap((cell) => {
    const outputs = cell.kind === "code" ? cell.outputs : [];
    const errors = outputs.flatMap((output) =>
      "evalue" in output ? `threw ${output.ename}: ${output.evalue}` : [],
    );
    // A slow search shows its progress between two printed lines, which splits their output.
    const printed = outputs.map((output) => ("text" in output ? output.text : "")).join("");
    const headlines = outputs.flatMap((output) =>
      "data" in output ? String(output.data["text/plain"]).split("\n", 1) : [],
    );
    const lines = isRepeatable(cell.id) ? [...errors, printed, ...headlines] : errors;
    return lines.filter((line) => line !== "").map((line) => `${cell.id}: ${line}`);
  });
}

/** The untouched lesson must run without errors, or a copy could agree with it by failing in the same way. */
async function expectedOf(lesson: LessonFile) {
  const verdicts = await verdictsOf(lesson.notebook, lesson);
  expect(verdicts.length).toBeGreaterThan(0);
  expect(verdicts.filter((line) => /^\S+: threw /.test(line))).toEqual([]);
  return verdicts;
}

const commits = releases.slice(releases.indexOf("f1643c5e"));
const cases = commits.flatMap((commit) => lessons.map((lesson) => ({ commit, lesson, slug: lesson.slug })));
const among = (...names: readonly string[]) =>
  sampled(cases, ({ commit, slug }) => commit === "f1643c5e" && names.includes(slug));

describe("a released lesson gives the same verdicts after an update", needs(whyNoHistory(...commits)), () => {
  it.each(among("10-relatives", "11b-ledgers-and-chains"))(
    "$slug of $commit, with a comment in each code cell in turn",
    async ({ commit, lesson }) => {
      const sources = await sourcesOf(lesson, commit);
      const copies = sources.flatMap((old) =>
        codeIds(old).map((id) => ({ id, old, copy: updatedWith(lesson, old, [id]) })),
      );
      expect(copies.length).toBeGreaterThan(0);
      // Work moves to another lesson only with its cell, and otherwise stays where it was.
      const receivesWork = sources.some(
        (old) => old.slug === lesson.slug || codeIds(old).some((id) => codeIds(lesson).includes(id)),
      );
      expect(copies.some(({ copy }) => JSON.stringify(copy.cells).includes("MINE"))).toBe(receivesWork);
      const different = copies.filter(
        ({ copy }) => programOf(copy, lesson) !== programOf(lesson.notebook, lesson),
      );
      const expectations = new Map<string, readonly string[]>();
      for (const { id, old, copy } of different) {
        const typed = withKeptStubs(lesson, old, copy);
        const program = programOf(typed.notebook, lesson);
        if (!expectations.has(program)) expectations.set(program, await expectedOf(typed));
        expect(await verdictsOf(copy, lesson), id).toEqual(expectations.get(program));
      }
    },
    1_800_000,
  );

  it.each(among("00-welcome"))(
    "$slug of $commit, with a comment in every code cell",
    async ({ commit, lesson }) => {
      const sources = await sourcesOf(lesson, commit);
      const old = sources.find(({ slug }) => slug === lesson.slug) ?? sources[0]!;
      const copy = updatedWith(lesson, old, codeIds(old));
      expect(await verdictsOf(copy, lesson)).toEqual(await expectedOf(withKeptStubs(lesson, old, copy)));
    },
    600_000,
  );
});

/** Does what “Restore my version” does, and returns the errors of that cell and of the lesson's cells that depend on it. */
async function errorsAfterRestoring(id: string, source: string, { notebook }: LessonFile) {
  const cells = notebook.cells.map((cell) => (cell.id === id ? { ...cell, source } : cell));
  const texts = new Map(notebook.cells.map((cell) => [cell.id, cell.source]));
  const code = lessonCells({ ...notebook, cells }).flatMap((cell) =>
    cell.kind === "code" && !cell.mayFail && !cell.isManual ? { ...cell, original: texts.get(cell.id)! } : [],
  );
  // A name that the version no longer declares affects the cells below it too.
  const judgedBy = [...withDependents(code, (cell) => cell.id === id)].map((cell) => cell.id);
  const answer = { cell: { id, judgedBy, replace: "", solution: "" }, code: "" };
  const [output] = await outputsAfter([answer], { notebook: { ...notebook, cells }, cells: [] });
  return output!.split("\n").filter((line) => line.startsWith(thrown));
}

describe(
  "a version that an update has set aside runs when it is restored, unless it imports a name that is gone",
  needs(whyNoHistory(...commits)),
  () => {
    // These cases are known to set versions aside, so the test cannot pass for want of any.
    const hasVersions = ({ commit, slug }: (typeof cases)[number]) =>
      commit === "4cf650b4" && ["05-multi-paxos", "09-byzantine"].includes(slug);
    const rows = sampled(cases, hasVersions);
    it.each(rows)(
      "$slug of $commit",
      async (row) => {
        const { commit, lesson } = row;
        const copies = (await sourcesOf(lesson, commit)).map((old) => updatedWith(lesson, old, codeIds(old)));
        const versions = copies.flatMap(({ cells }) =>
          cells.flatMap(({ id = "", source }, index) => {
            const above = cells[index - 1]?.id ?? "";
            return index > 0 && isReplacementOf(id, above) ? { id: above, source } : [];
          }),
        );
        if (hasVersions(row)) expect(versions).not.toEqual([]);
        for (const { id, source } of versions) {
          const errors = await errorsAfterRestoring(id, source, lesson);
          if (!errors[0]?.includes(upgradeHint)) expect.soft(errors, id).toEqual([]);
        }
      },
      1_800_000,
    );
  },
);
