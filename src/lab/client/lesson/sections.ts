import type { ExerciseSummary } from "../../host/lessons.ts";
import type { LevelResults } from "../../shared/level-results.ts";
import { sectionState, type SectionCell, type SectionState } from "../../shared/sections.ts";
import { describeTasks } from "../../shared/tasks.ts";
import { isLearnerCell, type CellModel } from "../model/cell.ts";
import { answerTo } from "../question/settling.ts";
import type { Outline } from "./prose.ts";

/** A part of the lesson that starts at a level 1 or 2 heading. */
export interface Section extends SectionState {
  /** The heading's slug, or null for the cells before the first heading. */
  readonly slug: string | null;
  readonly cells: readonly CellModel[];
}

export function sectionsOf(
  cells: readonly CellModel[],
  outline: Outline,
  exercises: readonly ExerciseSummary[] = [],
  levels: LevelResults = {},
): readonly Section[] {
  const sections: { readonly slug: string | null; readonly cells: CellModel[] }[] = [
    { slug: null, cells: [] },
  ];
  for (const cell of cells.filter((each) => !isLearnerCell(each))) {
    const headings = outline.get(cell)?.filter(({ level }) => level <= 2) ?? [];
    for (const { slug } of headings) sections.push({ slug, cells: [] });
    sections.at(-1)?.cells.push(cell);
  }
  return sections
    .filter((section) => section.cells.length > 0)
    .map((section) => ({ ...section, ...sectionState(section.cells.map(toSectionCell), exercises, levels) }));
}

/** What is left to do in a section with tasks, such as `answer 2 questions`, or null if nothing is. */
export function describeOpen({ hasTasks, progress, remaining, newTasks }: Section): string | null {
  if (newTasks.length > 0) return `new: ${describeTasks(newTasks.map(({ task }) => task))}`;
  if (!hasTasks || progress === "done") return null;
  return remaining.length > 0 ? describeTasks(remaining.map(({ task }) => task)) : "read it to the end";
}

function toSectionCell(cell: CellModel): SectionCell {
  const studied = { ...cell, source: cell.source.peek(), isCompleted: cell.isCompleted.value };
  if (cell.kind === "code") return { ...studied, isRead: false, task: cell.task, level: cell.level };
  return {
    ...studied,
    isRead: cell.isRead.value,
    level: null,
    task: cell.question.value === null ? null : "question",
    isCompleted: studied.isCompleted || answerTo(cell)?.isSettled === true,
  };
}
