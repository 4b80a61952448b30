import { effect, signal, untracked } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { titlesIn } from "../../../../notebook/ipynb/browser.ts";
import type { Answer } from "../../host/lessons.ts";
import { dayOf } from "../../shared/recall-memory.ts";
import {
  isLearners,
  type CellModel,
  type CodeCellModel,
  type ProseCellModel,
  isUnderWay,
  hasError,
} from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";

/** What the learner has answered; null also if the question has changed, and the choice is gone. */
export function answerTo({ answer, question }: ProseCellModel): Answer | null {
  const given = answer.value;
  return given && question.value?.choices.includes(given.choice) ? given : null;
}

/** The cells whose run settles a question: the next ones of code, if they are in its section. */
export function settlingCells(cells: readonly CellModel[], asking: ProseCellModel): readonly CodeCellModel[] {
  const after = cells.slice(cells.indexOf(asking) + 1).filter((cell) => !isLearners(cell));
  const settling: CodeCellModel[] = [];
  for (const cell of after) {
    if (cell.kind === "code") settling.push(cell);
    else if (settling.length > 0 || beginsSection(cell)) break;
  }
  return settling;
}

/** Takes what the learner has chosen for their answer. */
export function commit(model: Pick<LessonModel, "answer">, cell: ProseCellModel): void {
  const choice = cell.choice.peek();
  if (choice !== null) model.answer(cell, { choice, isSettled: false });
}

/**
 * Explains each answer as soon as the cells that settle its question have run. Who has chosen, and then runs them, has
 * committed.
 */
export function useSettling(model: LessonModel): void {
  useEffect(() => settleAnswers(model), [model]);
}

type Asked = Pick<LessonModel, "cells" | "answer">;

/** @returns what ends it. */
export function settleAnswers(model: Asked): () => void {
  const running = new Set<ProseCellModel>();
  const commitWithRun = (): void => {
    const cells = model.cells.value;
    for (const cell of cells) {
      if (cell.kind === "code" || cell.question.value === null) continue;
      const isRunning = settlingCells(cells, cell).some(isUnderWay);
      const hasTurned = isRunning !== running.has(cell);
      if (isRunning) running.add(cell);
      else running.delete(cell);
      // A choice alone does not bring the effect here: it can be changed until a run begins or ends.
      if (hasTurned && untracked(() => answerTo(cell)) === null) commit(model, cell);
    }
  };
  const explain = (): void => {
    const cells = model.cells.value;
    for (const cell of cells) {
      const answer = cell.kind === "code" ? null : answerTo(cell);
      if (cell.kind === "code" || !answer || answer.isSettled) continue;
      if (!settlingCells(cells, cell).every(hasRun)) continue;
      model.answer(cell, { ...answer, isSettled: true, settledOn: dayOf(new Date()) });
    }
  };
  const stops = [effect(commitWithRun), effect(explain)];
  return () => stops.forEach((stop) => stop());
}

const beginsSection = ({ source }: ProseCellModel): boolean =>
  titlesIn(source.value).some(({ level }) => level <= 2);

const hasRun = (cell: CodeCellModel): boolean => cell.run.value.kind === "finished" && !hasError(cell);

/** A question that a whole room answers now. It is not explained to anybody before the instructor closes it. */
interface OpenQuestion {
  /** The id of its cell. */
  readonly cell: string;
  /** Tells the room. Each click counts, and the last one stands. */
  readonly choose: (choice: string) => void;
}

/** Null outside of workshops. */
export const openQuestion = signal<OpenQuestion | null>(null);
