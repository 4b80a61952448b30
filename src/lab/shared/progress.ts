import { isLearnersId, type Notebook } from "../../kernel/ipynb/browser.ts";
import type { LessonCell, Progress } from "../host/lessons.ts";
import { wasRunManually, lessonCells, ourMetadata } from "./cells.ts";
import { migrateProgress } from "./completed.ts";
import { recordedDigests, mergeBaseFrom } from "./course-texts.ts";
import type { LevelResults } from "./level-results.ts";
import {
  countedSections,
  isFinished,
  sectionState,
  splitIntoSections,
  toSectionCell,
  type Exercises,
} from "./sections.ts";
import { taskOf } from "./tasks.ts";

/** The learner's progress in a working copy. */
export function progressOf(copy: Notebook, exercises: Exercises = [], levels: LevelResults = {}): Progress {
  const cells = lessonCells(migrateProgress(copy));
  const { workedAt } = ourMetadata(copy.metadata);
  return {
    ...sectionProgress(cells, exercises, levels),
    actions: cells.filter(isActedOn).length + countEditedCells(copy, cells),
    workedAt: typeof workedAt === "string" ? workedAt : null,
  };
}

/** Counts the completed sections and picks the one to continue with. */
export function sectionProgress(
  cells: readonly LessonCell[],
  exercises: Exercises = [],
  levels: LevelResults = {},
): Omit<Progress, "actions" | "workedAt"> {
  const all = splitIntoSections(cells).map((one) => ({
    cells: one,
    ...sectionState(one.map(toSectionCell), exercises, levels),
  }));
  const counted = countedSections(all);
  const latest = counted.findLastIndex((section) => section.cells.some(isActedOn));
  const open = counted.filter((section) => !isFinished(section));
  const next = open.find((section) => counted.indexOf(section) >= latest) ?? open[0];
  const newTasks = all.flatMap((section) => section.newTasks).length;
  return {
    sections: counted.length,
    sectionsDone: counted.length - open.length,
    section: next ? counted.indexOf(next) + 1 : counted.length,
    ...(next && { cell: next.cells[0]!.id }),
    ...(newTasks > 0 && { newTasks }),
    minutesLeft: all.reduce((sum, { minutesLeft }) => sum + minutesLeft, 0),
  };
}

/** What an update has added to a lesson, as the id of one cell for each section. */
interface NewMaterial {
  readonly sections: string[];
  readonly tasks: string[];
  readonly listings: string[];
  /** The sections with any other new cell. */
  readonly passages: string[];
  /** The number of all these sections. */
  count: number;
}

/** @param had the ids of the cells before the update. */
export function newMaterial(cells: readonly LessonCell[], had: ReadonlySet<string>): NewMaterial {
  const added: NewMaterial = { sections: [], tasks: [], listings: [], passages: [], count: 0 };
  for (const section of splitIntoSections(cells)) {
    const fresh = section.filter(({ id }) => !had.has(id));
    if (fresh.length === 0) continue;
    added.count += 1;
    const task = fresh.find((cell) => taskOf(cell) !== null);
    const listing = fresh.find((cell) => cell.kind === "code" && cell.checkedBy !== undefined);
    if (fresh.length === section.length && section[0] !== cells[0]) added.sections.push(fresh[0]!.id);
    else if (task) added.tasks.push(task.id);
    else if (!listing) added.passages.push(fresh[0]!.id);
    if (listing) added.listings.push(listing.id);
  }
  return added;
}

const isActedOn = (cell: LessonCell): boolean =>
  cell.kind === "code" ? wasRunManually(cell) || cell.isCompleted === true : cell.answer !== undefined;

/** The number of cells that the learner has edited or added. Edits cannot be detected in copies from the first release. */
function countEditedCells(copy: Notebook, cells: readonly LessonCell[]): number {
  const digests = recordedDigests(copy);
  const texts = mergeBaseFrom(digests);
  return cells.filter(({ id, source }) =>
    isLearnersId(id)
      ? source.trim() !== "" && !texts.isOriginal(id, source)
      : digests[id] !== undefined && !texts.isOriginal(id, source),
  ).length;
}
