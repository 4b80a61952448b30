import {
  studyMinutes,
  type StudiedCell,
  isLearnersId,
  type Notebook,
} from "../../../notebook/ipynb/browser.ts";
import type { ExerciseSummary, LessonCell, Progress } from "../host/lessons.ts";
import { wasRunManually, lessonCells, ourMetadata } from "./cells.ts";
import { recordedDigests, mergeBaseFrom } from "./course-texts.ts";

type Exercises = readonly Pick<ExerciseSummary, "slug" | "state">[];

/** The learner's progress in a working copy. */
export function progressOf(copy: Notebook, exercises: Exercises = []): Progress {
  const cells = lessonCells(copy);
  const { workedAt } = ourMetadata(copy.metadata);
  return {
    ...sectionProgress(cells, exercises),
    actions: cells.filter(isActedOn).length + countEditedCells(copy, cells),
    workedAt: typeof workedAt === "string" ? workedAt : null,
  };
}

/** Counts the completed sections and picks the one to continue with. */
export function sectionProgress(
  cells: readonly LessonCell[],
  exercises: Exercises = [],
): Omit<Progress, "actions" | "workedAt"> {
  const all = splitIntoSections(cells).map((one) => ({
    cells: one,
    ...sectionState(one.map(toSectionCell), exercises),
  }));
  const counted = all.some(({ hasTasks }) => hasTasks) ? all.filter(({ hasTasks }) => hasTasks) : all;
  const latest = counted.findLastIndex((section) => section.cells.some(isActedOn));
  const open = counted.filter(({ progress }) => progress !== "done" && progress !== "read");
  const next = open.find((section) => counted.indexOf(section) >= latest) ?? open[0];
  return {
    sections: counted.length,
    sectionsDone: counted.length - open.length,
    section: next ? counted.indexOf(next) + 1 : counted.length,
    ...(next && { cell: next.cells[0]!.id }),
    minutesLeft: all.reduce((sum, { minutesLeft }) => sum + minutesLeft, 0),
  };
}

/** The number of sections that are new or have a new task. @param had the ids of the cells before an update. */
export function countNewSections(cells: readonly LessonCell[], had: ReadonlySet<string>): number {
  const isNew = ({ id }: LessonCell): boolean => !had.has(id);
  return splitIntoSections(cells).filter(
    (section) => section.every(isNew) || section.some((cell) => isNew(cell) && toSectionCell(cell).isTask),
  ).length;
}

/** A task is a question to answer or a code cell to run individually. Any other cell is done once it has been read. */
export type SectionCell = StudiedCell & { readonly isTask: boolean; readonly isDone: boolean };

export interface SectionState {
  readonly hasTasks: boolean;
  /** A section without tasks becomes "read" instead of "done". */
  readonly progress: "not begun" | "begun" | "done" | "read";
  readonly minutesLeft: number;
}

/**
 * The state of a section, as shown on the start page and in the table of contents. An exercise section is also complete
 * once the exercises that it links to have been passed.
 */
export function sectionState(cells: readonly SectionCell[], exercises: Exercises): SectionState {
  const tasks = cells.filter(({ isTask }) => isTask);
  const done = tasks.filter(({ isDone }) => isDone);
  const linked = exercises.filter(({ slug }) =>
    cells.some(({ source }) => source.includes(`/exercises/${slug})`)),
  );
  const isPassed =
    /^## Exercise/m.test(cells[0]?.source ?? "") &&
    linked.length > 0 &&
    linked.every(({ state }) => state === "passed");
  const hasTasks = tasks.length > 0;
  if (hasTasks ? isPassed || done.length === tasks.length : cells.some(({ isDone }) => isDone))
    return { hasTasks, progress: hasTasks ? "done" : "read", minutesLeft: 0 };
  const minutesLeft = studyMinutes(cells.filter((cell) => !done.includes(cell)));
  return { hasTasks, progress: done.length > 0 ? "begun" : "not begun", minutesLeft };
}

function splitIntoSections(cells: readonly LessonCell[]): readonly (readonly LessonCell[])[] {
  const sections: LessonCell[][] = [[]];
  for (const cell of cells.filter(({ id }) => !isLearnersId(id))) {
    if (cell.kind === "markdown") sections.push(...headingsIn(cell.source).map(() => []));
    sections.at(-1)!.push(cell);
  }
  return sections.filter(({ length }) => length > 0);
}

/** The level 1 and 2 headings, ignoring lines in fenced code that start with `#`. */
const headingsIn = (markdown: string): readonly string[] =>
  markdown.replaceAll(/^```[^]*?^```/gm, "").match(/^#{1,2}\s/gm) ?? [];

function toSectionCell(cell: LessonCell): SectionCell {
  if (cell.kind === "code") return { ...cell, isTask: true, isDone: wasRunManually(cell) };
  const isTask = cell.rightChoice !== undefined;
  return { ...cell, isTask, isDone: (isTask ? cell.answer?.isSettled : cell.isRead) === true };
}

const isActedOn = (cell: LessonCell): boolean =>
  cell.kind === "code" ? wasRunManually(cell) : cell.answer !== undefined;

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
