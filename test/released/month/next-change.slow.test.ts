import { cp, mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { writeNotebook, type Cell, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { createRandom, type Random } from "../../../src/protocols/core/index.ts";
import type { LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import { study, type Deed } from "./learner.ts";
import { copiesIn, lessonsIn, outcomeOf, todaysLessons, update, type Copies } from "./outcome.ts";

const slugs = ["02-single-decree", "03-failures", "03b-model-checker"];

/** The cells of each section: titles and headings of the second level begin one. */
function sectionsIn({ cells }: Notebook): readonly (readonly Cell[])[] {
  const sections: Cell[][] = [[]];
  for (const cell of cells) {
    if (cell.cell_type === "markdown" && /^##? /m.test(cell.source)) sections.push([]);
    sections.at(-1)!.push(cell);
  }
  return sections;
}

/** A course in which half of the sections are in other lessons, and every fifth cell is gone. */
function changed(lessons: readonly LessonFile[], random: Random): ReadonlyMap<string, Notebook> {
  const cells = new Map(lessons.map(({ slug }): readonly [string, Cell[]] => [slug, []]));
  const taken = new Set<string>();
  for (const { slug, notebook } of lessons) {
    for (const section of sectionsIn(notebook)) {
      const place = random.integer(0, 1) === 0 ? slug : random.pick(slugs);
      for (const cell of section) {
        // Lessons have cells of the same name: such a one does not move.
        const home =
          lessons.filter((one) => one.notebook.cells.some(({ id }) => id === cell.id)).length > 1
            ? slug
            : place;
        if (random.integer(0, 4) > 0 && !taken.has(`${home} ${cell.id}`)) cells.get(home)!.push(cell);
        taken.add(`${home} ${cell.id}`);
      }
    }
  }
  const metadata = { paxoslab: { from: slugs } };
  return new Map(
    [...cells].map(([slug, all]) => [slug, { nbformat: 4, nbformat_minor: 5, metadata, cells: all }]),
  );
}

describe("an update to a randomly reorganised course", () => {
  let folder = "";
  let deeds: readonly Deed[] = [];
  let before: Copies;
  let lessons: readonly LessonFile[] = [];
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "next-change-"));
    lessons = (await lessonsIn(todaysLessons)).filter(({ slug }) => slugs.includes(slug));
    await mkdir(join(folder, "today"));
    for (const { slug, notebook } of lessons)
      await writeNotebook(join(folder, "today", `${slug}.ipynb`), notebook);
    deeds = await study(join(folder, "today"), join(folder, "work"));
    before = await copiesIn(join(folder, "work"), lessons);
  });
  afterAll(async () => rm(folder, { recursive: true }));

  it.each([1, 2, 4])(
    "keeps the learner's cells and the declarations that they need (seed %i)",
    async (seed) => {
      const random = createRandom(seed);
      const work = join(folder, `work-${seed}`);
      await cp(join(folder, "work"), work, { recursive: true });
      let course = lessons;
      // Each update starts from the previous one, which may have removed a declaration that a lesson's own text needs.
      let copies = before;
      let written = deeds.filter(({ kind }) => kind !== "answer");
      for (const version of ["next", "later"]) {
        const next = join(folder, `${version}-${seed}`);
        await mkdir(next);
        for (const [slug, notebook] of changed(course, random))
          await writeNotebook(join(next, `${slug}.ipynb`), notebook);
        course = await lessonsIn(next);
        const after = await update(random.shuffle(course), work, next);
        const outcomes = written.map((deed) => outcomeOf(deed, copies, after));
        expect(outcomes.filter(({ isIn, lacks }) => isIn === null || lacks.length > 0)).toEqual([]);
        expect(outcomes.some(({ isIn, lesson }) => isIn !== lesson)).toBe(true);
        copies = after;
        written = outcomes.map((outcome) => ({ ...outcome, lesson: outcome.isIn! }));
      }
    },
  );
});

it("an update keeps a note whose section moves to another lesson and back", async ({ onTestFinished }) => {
  const folder = await mkdtemp(join(tmpdir(), "there-and-back-"));
  onTestFinished(async () => rm(folder, { recursive: true }));
  const text = (id: string, source: string): Cell => ({ cell_type: "markdown", id, source, metadata: {} });
  const section: readonly Cell[] = [
    text("leases", "## Leases"),
    { cell_type: "code", id: "lease", source: "1 + 1;", metadata: {}, outputs: [], execution_count: null },
  ];
  async function publish(version: number, home: string): Promise<string> {
    const course = join(folder, `version-${version}`);
    await mkdir(course);
    for (const slug of ["a", "b"]) {
      const cells = [text("title", `# ${slug}, version ${version}`), ...(slug === home ? section : [])];
      const metadata = { paxoslab: { from: ["a", "b"] } };
      await writeNotebook(join(course, `${slug}.ipynb`), { nbformat: 4, nbformat_minor: 5, metadata, cells });
    }
    return course;
  }
  const work = join(folder, "work");
  const note = (await study(await publish(0, "a"), work)).find(({ kind }) => kind === "note");
  for (const [nth, home] of ["b", "a", "a"].entries()) {
    const course = await publish(nth + 1, home);
    const copies = await update(await lessonsIn(course), work, course);
    const withNote = [...copies].filter(([, { cells }]) => cells.some(({ source }) => source === note!.text));
    expect(withNote.map(([slug]) => slug)).toEqual([home]);
  }
});
