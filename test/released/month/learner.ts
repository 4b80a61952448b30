import { readFile, writeFile } from "node:fs/promises";
import { readQuestion } from "../../../src/kernel/ipynb/question.ts";
import type { LessonCell } from "../../../src/lab/host/lessons.ts";
import { Catalogue, type LessonFile } from "../../../src/lab/server/lessons/catalogue.ts";
import { lessonCells } from "../../../src/lab/shared/cells.ts";
import { namesIn } from "../../../src/lab/shared/needed-cells.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";

/** What a learner has left in a lesson. */
export interface Deed {
  readonly lesson: string;
  readonly id: string;
  readonly kind: "answer" | "changed cell" | "own cell" | "note";
  /** The choice, or the text. */
  readonly text: string;
}

const isValue = (name: string): boolean => /^[a-z]/.test(name);

/**
 * The most that a learner can do in a lesson: every text is read, every question is answered, every third cell of code is changed, and behind
 * each cell stand a note and a cell of the learner's own, which uses all that the cell declares.
 */
function studied({ slug, notebook }: LessonFile): readonly LessonCell[] {
  let code = 0;
  return lessonCells(notebook).flatMap((cell): readonly LessonCell[] => {
    const { id, source } = cell;
    if (cell.kind !== "code") {
      const question = cell.rightChoice === undefined ? null : readQuestion(source, cell.rightChoice);
      const choice = question?.choices[0];
      return [
        choice === undefined ? { ...cell, isRead: true } : { ...cell, answer: { choice, isSettled: true } },
      ];
    }
    const run = { requestId: id, finished: true, elapsedMs: 1 };
    const isChanged = (code += 1) % 3 === 0;
    const names = [...namesIn(source).declared.keys()].filter(isValue);
    const own = (what: string): string => `learner-${slug.slice(0, 3)}-${what}-${id}`.slice(0, 64);
    const use = `[${names.join(", ")}].length; // mine, in ${slug}`;
    const note = { kind: "markdown" as const, id: own("note"), source: `My note on ${id} in ${slug}.` };
    const text = isChanged ? `${source}\n// I have changed ${id} in ${slug}.` : source;
    return [
      { ...cell, source: text, run },
      note,
      ...(names.length === 0
        ? []
        : [{ ...cell, id: own("cell"), source: use, run, isExercise: undefined, isFolded: undefined }]),
    ].map((one) => JSON.parse(JSON.stringify(one)) as LessonCell);
  });
}

function deedsIn(
  lesson: string,
  before: readonly LessonCell[],
  after: readonly LessonCell[],
): readonly Deed[] {
  const texts = new Map(before.map(({ id, source }) => [id, source]));
  return after.flatMap((cell): readonly Deed[] => {
    const { id, source: text } = cell;
    if (cell.kind !== "code" && cell.answer)
      return [{ lesson, id, kind: "answer", text: cell.answer.choice }];
    if (texts.get(id) === text) return [];
    const kind = texts.has(id) ? "changed cell" : cell.kind === "code" ? "own cell" : "note";
    return [{ lesson, id, kind, text }];
  });
}

/** Makes a copy that today's code has saved look like one of an early release, in which running a cell counted as progress. */
async function removeProgressFormat(file: string): Promise<void> {
  const copy = JSON.parse(await readFile(file, "utf8"));
  delete copy.metadata.paxoslab.progressFormat;
  await writeFile(file, JSON.stringify(copy));
}

/** Studies all lessons of a folder. @returns what has been done, which is in the copies. */
export async function study(
  lessons: string,
  work: string,
  hasProgressFormat = false,
): Promise<readonly Deed[]> {
  const catalogue = new Catalogue(lessons);
  const store = new WorkFolder(work);
  const copies = new WorkingCopies(store, catalogue);
  const deeds: Deed[] = [];
  for (const { slug } of await catalogue.list()) {
    const lesson = await catalogue.read(slug);
    const cells = studied(lesson);
    await copies.save(lesson, null, cells);
    if (!hasProgressFormat) await removeProgressFormat(store.fileOf(slug));
    deeds.push(...deedsIn(slug, lessonCells(lesson.notebook), cells));
  }
  return deeds;
}
