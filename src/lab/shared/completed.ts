/**
 * Keeps completed sections complete when a lesson changes, even if they gain a task or are split or moved.
 *
 * Before a merge, every cell of a complete section is marked `isCompleted`, and the mark travels with the cell. After the
 * merge, a section whose surviving cells all carry the mark gets it on its heading, where `sectionState` looks for it.
 * Its new tasks have no mark, which is how they are recognised.
 */

import { withIds, type Notebook } from "../../kernel/ipynb/browser.ts";
import type { LessonCell } from "../host/lessons.ts";
import { lessonCells, ourMetadata, wasRunManually, withLabFields, withOurMetadata } from "./cells.ts";
import { countedSections, isFinished, sectionState, splitIntoSections, toSectionCell } from "./sections.ts";

/** The metadata that tells a copy from those of earlier releases, in which running its cells completed a section. */
export const progressFormat = { progressFormat: 2 };

const isEarlierFormat = ({ metadata }: Notebook): boolean =>
  ourMetadata(metadata)["progressFormat"] === undefined;

/** Marks what a copy of an earlier release counted as done. Any other copy is returned as it is. */
export function migrateProgress(copy: Notebook): Notebook {
  if (!isEarlierFormat(copy)) return copy;
  const wasTask = (cell: LessonCell): boolean => cell.kind === "code" || cell.rightChoice !== undefined;
  const wasDone = (cell: LessonCell): boolean =>
    cell.kind === "code" ? wasRunManually(cell) : cell.answer?.isSettled === true;
  const done = splitIntoSections(lessonCells(copy)).flatMap((section) => {
    const tasks = section.filter(wasTask);
    return tasks.length > 0 && tasks.every(wasDone) ? section : tasks.filter(wasDone);
  });
  return withMarks(withLabFields(copy, progressFormat), done);
}

/** Marks the cells of the complete sections of a copy that is about to be merged. */
export function markCompleted(stored: Notebook): Notebook {
  const copy = migrateProgress(stored);
  const sections = splitIntoSections(lessonCells(copy)).map((cells) => ({
    cells,
    ...sectionState(cells.map(toSectionCell)),
  }));
  // A section that was only read is not done if it gains a task, unless that would take a whole lesson's tick away.
  const isLessonDone = countedSections(sections).every(isFinished);
  const completed = sections
    .filter((section) => isFinished(section) && (section.hasTasks || isLessonDone))
    .flatMap(({ cells, newTasks }) => cells.filter((cell) => !newTasks.some(({ id }) => id === cell.id)));
  return withMarks(copy, completed);
}

/** Marks the headings of a merged copy. @param had the ids of the cells before the merge. */
export function restoreCompleted(merged: Notebook, had: ReadonlySet<string>): Notebook {
  const headings = splitIntoSections(lessonCells(merged)).flatMap((section) => {
    const survivors = section.filter(({ id }) => had.has(id));
    const wasComplete = survivors.length > 0 && survivors.every(({ isCompleted }) => isCompleted);
    return wasComplete ? section.slice(0, 1) : [];
  });
  return withMarks(merged, headings);
}

function withMarks(copy: Notebook, completed: readonly LessonCell[]): Notebook {
  if (completed.length === 0) return copy;
  const ids = new Set(completed.map(({ id }) => id));
  const cells = withIds(copy.cells).map((cell) =>
    ids.has(cell.id)
      ? {
          ...cell,
          metadata: withOurMetadata(cell.metadata, { ...ourMetadata(cell.metadata), isCompleted: true }),
        }
      : cell,
  );
  return { ...copy, cells };
}
