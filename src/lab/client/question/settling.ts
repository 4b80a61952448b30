import { effect, signal, untracked } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { titlesIn } from "../../../kernel/ipynb/browser.ts";
import type { Answer } from "../../host/lessons.ts";
import { dayOf } from "../../shared/review-history.ts";
import {
  isLearnerCell,
  type CellModel,
  type CodeCellModel,
  type ProseCellModel,
  isPending,
  hasFailed,
} from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { showsStored } from "../model/stored.ts";

/** The learner's answer, or null if there is none or the question no longer offers that choice. */
export function answerTo({ answer, question }: ProseCellModel): Answer | null {
  const given = answer.value;
  return given && question.value?.choices.includes(given.choice) ? given : null;
}

/** The cells that reveal a question's answer: the next consecutive code cells, unless a heading comes first. */
export function settlingCells(cells: readonly CellModel[], asking: ProseCellModel): readonly CodeCellModel[] {
  const after = cells.slice(cells.indexOf(asking) + 1).filter((cell) => !isLearnerCell(cell));
  const settling: CodeCellModel[] = [];
  for (const cell of after) {
    if (cell.kind === "code") settling.push(cell);
    else if (settling.length > 0 || titlesIn(cell.source.value).length > 0) break;
  }
  return settling;
}

/** Commits the selected choice as the learner's answer. */
export function commit(model: Pick<LessonModel, "answer">, cell: ProseCellModel): void {
  const choice = cell.choice.peek();
  if (choice !== null) model.answer(cell, { choice, isSettled: false });
}

/**
 * Reveals the explanation of each answered question once its code cells show their result, whether stored or from a run.
 * Running those cells also commits a choice that is only selected.
 */
export function useSettling(model: LessonModel): void {
  useEffect(() => settleAnswers(model), [model]);
  useEffect(() => roomVote.subscribe((vote) => adoptVote(model, vote)), [model]);
}

/** A vote in a poll is also the learner's answer in the lesson. */
function adoptVote(model: LessonModel, vote: typeof roomVote.value): void {
  const cell = model.cells.peek().find(({ id }) => id === vote?.cell);
  if (
    vote?.lesson !== model.slug ||
    !cell ||
    cell.kind === "code" ||
    cell.answer.peek()?.choice === vote.choice
  )
    return;
  model.choose(cell, vote.choice);
  commit(model, cell);
}

type Asked = Pick<LessonModel, "cells" | "answer">;

/** Starts the effects behind {@link useSettling}, and returns a function that stops them. */
export function settleAnswers(model: Asked): () => void {
  const running = new Set<ProseCellModel>();
  const commitWithRun = (): void => {
    const cells = model.cells.value;
    for (const cell of cells) {
      if (cell.kind === "code" || cell.question.value === null) continue;
      const isRunning = settlingCells(cells, cell).some(isPending);
      const hasToggled = isRunning !== running.has(cell);
      if (isRunning) running.add(cell);
      else running.delete(cell);
      // Commit only when a run starts or ends. Selecting a choice does not trigger this effect, so until then the learner
      // can still change the selection.
      if (hasToggled && untracked(() => answerTo(cell)) === null) commit(model, cell);
    }
  };
  const explain = (): void => {
    const cells = model.cells.value;
    for (const cell of cells) {
      const answer = cell.kind === "code" ? null : answerTo(cell);
      if (cell.kind === "code" || !answer || answer.isSettled) continue;
      const settling = settlingCells(cells, cell);
      if (!settling.every(hasRun) && !settling.some(hasStoredResult)) continue;
      model.answer(cell, { ...answer, isSettled: true, settledOn: dayOf(new Date()) });
    }
  };
  const stops = [effect(commitWithRun), effect(explain)];
  return () => stops.forEach((stop) => stop());
}

const hasRun = (cell: CodeCellModel): boolean => cell.run.value.kind === "finished" && !hasFailed(cell);

const hasStoredResult = (cell: CodeCellModel): boolean =>
  showsStored(cell) && cell.storedCaveat.value !== "uses your code";

/** A question of a workshop's poll. Its answer stays hidden until the instructor reveals it or dismisses the poll. */
export interface HeldQuestion {
  readonly lesson: string;
  /** The id of its cell. */
  readonly cell: string;
  /** Null while the poll is only planned. */
  readonly poll: {
    readonly vote: string | null;
    /** Sends a vote to the server. Every click is sent, and the last one counts. Null once the poll is closed. */
    readonly choose: ((choice: string) => void) | null;
  } | null;
}

/** Empty outside of workshops. */
export const heldQuestions = signal<readonly HeldQuestion[]>([]);

export const heldIn = ({ slug }: Pick<LessonModel, "slug">, { id }: CellModel): HeldQuestion | undefined =>
  heldQuestions.value.find(({ lesson, cell }) => lesson === slug && cell === id);

/** The latest vote in a poll. It can be cast in the room's bar or in the lesson, and both show it. */
export const roomVote = signal<{
  readonly poll: number;
  readonly lesson: string;
  readonly cell: string;
  readonly choice: string;
} | null>(null);
