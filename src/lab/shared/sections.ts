/** Divides a lesson into sections, and decides how far a learner is with each. */

import { isLearnersId, type Cell } from "../../kernel/ipynb/browser.ts";
import type { ExerciseSummary, LessonCell } from "../host/lessons.ts";
import { isLevelWon, type LevelResults } from "./level-results.ts";
import { minutesFor, type StudiedCell } from "./study-time.ts";
import { isAnswered, levelOf, taskOf, type Task } from "./tasks.ts";

export type Exercises = readonly Pick<ExerciseSummary, "slug" | "state">[];

export interface SectionCell extends StudiedCell {
  readonly id: string;
  readonly isRead?: boolean;
  /** The number of the level that the cell shows, if any. */
  readonly level: number | null;
  /** For a task, whether it is done. For the heading of a section, whether the section was complete before an update. */
  readonly isCompleted: boolean;
}

export const toSectionCell = (cell: LessonCell): SectionCell => ({
  ...cell,
  task: taskOf(cell),
  level: levelOf(cell),
  isCompleted: cell.isCompleted === true || isAnswered(cell),
});

/** A task that has not been done, with the id of its cell. */
export interface OpenTask {
  readonly id: string;
  readonly task: Task;
}

export interface SectionState {
  readonly hasTasks: boolean;
  /** A section without tasks becomes "read" instead of "done". */
  readonly progress: "not begun" | "begun" | "done" | "read";
  /** The tasks that stand between the learner and "done". If there are none, the section has yet to be read. */
  readonly remaining: readonly OpenTask[];
  /** The tasks that updates have added since the section was completed. It stays complete without them. */
  readonly newTasks: readonly OpenTask[];
  readonly minutesLeft: number;
}

/**
 * The state of a section, as shown on the start page and in the lesson. A level that was won elsewhere does not have to be
 * played again, but it is no evidence that the learner has been here, so the section is only done once it has been read.
 */
export function sectionState(
  cells: readonly SectionCell[],
  exercises: Exercises = [],
  levels: LevelResults = {},
): SectionState {
  if (isOptional(cells)) {
    const progress = cells.some(({ isRead }) => isRead) ? "read" : "not begun";
    return { hasTasks: false, progress, remaining: [], newTasks: [], minutesLeft: 0 };
  }
  const tasks = cells.filter(({ task }) => task !== null);
  const ahead = cells.filter(
    ({ task, isCompleted, level }) =>
      task === null || !(isCompleted || (level !== null && isLevelWon(levels, level))),
  );
  const remaining = ahead.flatMap(({ id, task }) => (task ? [{ id, task }] : []));
  const hasTasks = tasks.length > 0;
  const wasComplete = cells[0]?.task === null && cells[0].isCompleted;
  const isComplete =
    (hasTasks && (tasks.every(({ isCompleted }) => isCompleted) || hasPassedExercises(cells, exercises))) ||
    (remaining.length === 0 && cells.some(({ isRead }) => isRead));
  if (wasComplete || isComplete) {
    const newTasks = isComplete ? [] : remaining;
    return { hasTasks, progress: hasTasks ? "done" : "read", remaining: [], newTasks, minutesLeft: 0 };
  }
  return {
    hasTasks,
    progress: remaining.length < tasks.length ? "begun" : "not begun",
    remaining,
    newTasks: [],
    minutesLeft: ahead.reduce((sum, cell) => sum + minutesFor(cell), 0),
  };
}

/** An optional section counts neither towards completing the lesson nor towards its time. */
export const isOptional = ([heading]: readonly { readonly source: string }[]): boolean =>
  /^## Optional\b/m.test(heading?.source ?? "");

/** Whether the section only prepares for exercises that the learner has already passed. */
function hasPassedExercises(cells: readonly SectionCell[], exercises: Exercises): boolean {
  const linked = exercises.filter(({ slug }) =>
    cells.some(({ source }) => source.includes(`/exercises/${slug})`)),
  );
  const isExercise = /^## Exercise/m.test(cells[0]?.source ?? "");
  return isExercise && linked.length > 0 && linked.every(({ state }) => state === "passed");
}

export const isFinished = ({ progress }: SectionState): boolean => progress === "done" || progress === "read";

/** The sections that count towards the lesson: those with tasks, or all of them if it has no tasks. */
export const countedSections = <Section extends SectionState>(all: readonly Section[]): readonly Section[] =>
  all.some(({ hasTasks }) => hasTasks) ? all.filter(({ hasTasks }) => hasTasks) : all;

export function splitIntoSections(cells: readonly LessonCell[]): readonly (readonly LessonCell[])[] {
  const sections: LessonCell[][] = [[]];
  for (const cell of cells.filter(({ id }) => !isLearnersId(id))) {
    if (cell.kind === "markdown" && headingsIn(cell.source).length > 0) sections.push([]);
    sections.at(-1)!.push(cell);
  }
  return sections.filter(({ length }) => length > 0);
}

/** The title of the lesson's section that contains the cell at this index, as Markdown. */
export const sectionTitleAt = (cells: readonly Cell[], index: number): string =>
  cells
    .slice(0, index + 1)
    .filter(({ id = "", cell_type: type }) => type === "markdown" && !isLearnersId(id))
    .flatMap(({ source }) => headingsIn(source))
    .at(-1) ?? "Introduction";

/** The titles of the level 1 and 2 headings, ignoring lines in fenced code that start with `#`. */
const headingsIn = (markdown: string): readonly string[] =>
  [...markdown.replaceAll(/^```[^]*?^```/gm, "").matchAll(/^#{1,2}\s(.*)/gm)].map(([, title]) =>
    title!.trim(),
  );
