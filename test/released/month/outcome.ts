import { existsSync } from "node:fs";
import { join } from "node:path";
import { readNotebook, withIds, type Cell, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { readQuestion } from "../../../src/kernel/ipynb/question.ts";
import { Catalogue, type LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import { currentChoice, formerChoicesOf, lessonCells, ourMetadata } from "../../../src/lab/shared/cells.ts";
import { namesIn } from "../../../src/lab/shared/needed-cells.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { withoutProgressFormat, writeReleased } from "./course.ts";
import { study, type Deed } from "./learner.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";

/** A deed of the learner, and what has become of it in today's course. */
export interface Outcome extends Deed {
  /** The lesson in which it is today; null if it is nowhere. */
  readonly isIn: string | null;
  /** Names that the cell used, and that no cell above it declares today. */
  readonly lacks: readonly string[];
}

/** What the learner has in each lesson, by its name. */
export type Copies = ReadonlyMap<string, Notebook>;

/** The lessons of today. */
export const todaysLessons = join(packageRoot, "notebooks");

export async function lessonsIn(folder: string): Promise<readonly LessonFile[]> {
  const catalogue = new Catalogue(folder);
  return Promise.all((await catalogue.list()).map(async ({ slug }) => catalogue.read(slug)));
}

/** What a learner has done with a release, and has before the update. */
export interface Month {
  readonly released: readonly LessonFile[];
  readonly deeds: readonly Deed[];
  readonly before: Copies;
}

/** Writes the work of a month into the folder `work` of this one. */
export async function monthWith(commit: string, folder: string): Promise<Month> {
  const [lessons, work] = [join(folder, "released"), join(folder, "work")];
  await writeReleased(commit, lessons);
  const deeds = await study(lessons, work, !withoutProgressFormat.includes(commit));
  const released = await lessonsIn(lessons);
  return { released, deeds, before: await copiesIn(work, released) };
}

/** What the learner has in these lessons. */
export async function copiesIn(work: string, lessons: readonly LessonFile[]): Promise<Copies> {
  const copies = lessons.map(
    async ({ slug }) => [slug, await readNotebook(join(work, `${slug}.ipynb`))] as const,
  );
  return new Map(await Promise.all(copies));
}

/** Opens the learner's copies with today's lessons, one after the other, and saves them as the page does. */
export async function update(
  lessons: readonly LessonFile[],
  work: string,
  course = todaysLessons,
): Promise<Copies> {
  const copies = new WorkingCopies(new WorkFolder(work), new Catalogue(course));
  for (const lesson of lessons) {
    const copy = await copies.open(lesson);
    if (copy !== null) await copies.save(lesson, copy.revision, lessonCells(copy.notebook));
  }
  return copiesIn(
    work,
    lessons.filter(({ slug }) => existsSync(new WorkFolder(work).fileOf(slug))),
  );
}

/** Names that a cell uses, and that cells above it declare. */
function namesAbove(cells: readonly Cell[], place: number): ReadonlySet<string> {
  const { used, declared } = namesIn(cells[place]!.source);
  const above = cells.slice(0, place).filter(({ cell_type: type }) => type === "code");
  const known = new Set(above.flatMap(({ source }) => [...namesIn(source).declared.keys()]));
  return new Set([...used].filter((name) => known.has(name) && !declared.has(name)));
}

export function outcomeOf(deed: Deed, before: Copies, after: Copies): Outcome {
  const { lesson, id, kind, text } = deed;
  const isIt = (cell: Cell): boolean =>
    kind === "answer"
      ? cell.id === id &&
        (ourMetadata(cell.metadata)["answer"] as { choice?: string })?.choice ===
          currentChoice(text, formerChoicesOf(cell))
      : cell.source === text;
  // Most is where it was.
  const isIn = [lesson, ...after.keys()].find((slug) => after.get(slug)?.cells.some(isIt)) ?? null;
  if (isIn === null || kind === "answer" || kind === "note") return { ...deed, isIn, lacks: [] };
  const [had, has] = [before.get(lesson)!.cells, after.get(isIn)!.cells];
  const [cell, names] = [has.find(isIt)!, namesAbove(has, has.findIndex(isIt))];
  // A version that was set aside does not run, and an edit in place is not to blame for what the lesson's text lacks too.
  const original = namesIn(
    cell.id!.startsWith("learner-") ? "" : text.replace(/\n\/\/ I have changed.*/, ""),
  ).used;
  const needed = cell.cell_type === "raw" ? [] : [...namesAbove(had, had.findIndex(isIt))];
  return { ...deed, isIn, lacks: needed.filter((name) => !names.has(name) && !original.has(name)) };
}

/** Whether a question with this choice, however it is worded now, is in one of today's lessons. */
export const isStillAsked = ({ id, text }: Deed, lessons: readonly LessonFile[]): boolean =>
  lessons.some(({ notebook }) =>
    withIds(notebook.cells).some((cell) => {
      const { question } = ourMetadata(cell.metadata) as { readonly question?: { readonly right: number } };
      return (
        cell.id === id &&
        question &&
        readQuestion(cell.source, question.right)?.choices.includes(
          currentChoice(text, formerChoicesOf(cell)),
        )
      );
    }),
  );

/** A copy's cells up to the lesson's last. The work on earlier versions follows them, and may import names that are gone. */
export function withinLesson(copy: Notebook, lesson: LessonFile): readonly Cell[] {
  const last = copy.cells.findIndex(({ id }) => id === lesson.notebook.cells.at(-1)!.id);
  if (last === -1) throw new Error(`The copy of ${lesson.slug} lacks the lesson's last cell.`);
  return copy.cells.slice(0, last + 1);
}
