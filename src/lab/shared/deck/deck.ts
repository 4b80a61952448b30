/** The rules that turn a notebook into slides. docs/lecturing.md states them for lecturers. */
import { isKeptId } from "../../../kernel/ipynb/browser.ts";
import type { CodeCell, LessonCell, Output, ProseCell } from "../../host/lessons.ts";
import { hasSlideMark, isHuge, replacedPrefix } from "../cells.ts";
import { earlierWorkId } from "../earlier-work.ts";
import { usesExercise, withDependents } from "../needed-cells.ts";
import {
  contentsOf,
  markdownOf,
  noteOfOutput,
  notesOfCode,
  notesOfPoll,
  questionOf,
  withoutKnobs,
} from "./cell-contents.ts";
import { Draft } from "./draft.ts";
import { markedDeckOf } from "./marked.ts";
import type { Slide } from "./slide.ts";
import { addText } from "./text-slides.ts";

/**
 * The cells of a working copy as they are presented. The lecturer's text stays, but the lesson's code is shown as it ships,
 * so that it matches its stored outputs and no task is already solved.
 */
export function presentedCells(
  cells: readonly LessonCell[],
  stored: Readonly<Record<string, readonly Output[]>>,
): readonly LessonCell[] {
  const earlier = cells.findIndex(({ id }) => id === earlierWorkId);
  return cells
    .slice(0, earlier === -1 ? undefined : earlier)
    .filter(({ id }) => !id.startsWith(replacedPrefix) && !isKeptId(id))
    .map((cell) => {
      if (cell.kind !== "code") return isHuge(cell.source) ? { ...cell, source: tooLong } : cell;
      const outputs = Object.hasOwn(stored, cell.id) ? stored[cell.id]! : cell.outputs;
      const source = cell.lessonText ?? cell.source;
      return { ...cell, source: isHuge(source) ? `// ${tooLong}` : source, outputs };
    });
}

const tooLong = "This cell is too long to present. Open it in the notebook.";

export const deckOf = (cells: readonly LessonCell[]): readonly Slide[] =>
  cells.some(hasSlideMark) ? markedDeckOf(cells) : derivedDeckOf(cells);

/** A slide for each figure, poll, task, listing, table and list, with all else as notes. It heeds only Notes and Skip. */
export function derivedDeckOf(cells: readonly LessonCell[]): readonly Slide[] {
  const draft = new Draft();
  const code = cells
    .filter((cell) => cell.kind === "code")
    .map((cell) => ({ ...cell, original: cell.source }));
  const isLearners = (cell: CodeCell): boolean =>
    cell.isExercise === true || cell.passMessage !== undefined || usesExercise(cell.source);
  const personal = new Set([...withDependents(code, isLearners)].map(({ id }) => id));
  // A listing's check is there for the reader's edits.
  const checks = new Set(code.map(({ checkedBy }) => checkedBy));
  let task: string | null = null;
  for (const cell of cells.filter(({ isOutsideLab }) => !isOutsideLab)) {
    draft.beginCell(cell.id);
    if (cell.kind !== "code") task = addProse(draft, cell);
    else {
      // A challenge's chart is worth showing before anybody has changed the design.
      const isChallenge = cell.passMessage !== undefined && cell.outputs.some(isChart);
      addCode(draft, cell, task, !isChallenge && (personal.has(cell.id) || checks.has(cell.id)));
      task = null;
    }
  }
  draft.endHeading();
  // The lecturer speaks from the prose, which must not be below a screenful of code.
  const rank = (note: string): number => Number(note.startsWith("```"));
  return draft.slides.map((slide) => ({
    ...slide,
    notes: slide.notes.toSorted((a, b) => rank(a) - rank(b)),
  }));
}

const isChart = (output: Output): boolean =>
  "data" in output && "application/vnd.plotly.v1+json" in output.data;

/** @returns the paragraph that would state a task. */
function addProse(draft: Draft, cell: ProseCell): string | null {
  const question = questionOf(cell);
  if (question === null && cell.kind === "markdown") return addText(draft, cell);
  if (cell.slideType === "skip") return null;
  if (question === null || cell.slideType === "notes") markdownOf(cell).forEach((text) => draft.note(text));
  else {
    draft.add({ kind: "poll", question });
    draft.last!.notes.push(...notesOfPoll(question));
  }
  return null;
}

/** @param isPersonal whether its results are about the learner's code, and say nothing to a room. */
function addCode(draft: Draft, cell: CodeCell, task: string | null, isPersonal: boolean): void {
  const { source, slideType, isExercise, isFolded } = cell;
  if (slideType === "skip") return;
  if (slideType === "notes" || (isPersonal && !isExercise)) return draft.noteCode(...notesOfCode(cell));
  const outputs = withoutKnobs(cell.outputs);
  // Beside a figure, printed text only repeats or introduces it.
  const hasFigure = !outputs.every(isPlain);
  const isShown = (output: Output): boolean => !isExercise && !(hasFigure && isPlain(output));
  draft.noteCode(...outputs.filter((output) => !isShown(output)).map(noteOfOutput));
  if (isExercise) draft.addListing(source, task);
  else if (!isFolded && /^(?:export )?(?:async )?(?:function|class)\b/m.test(source))
    draft.addListing(source);
  else draft.noteCode(...markdownOf(cell));
  draft.addPages(outputs.flatMap((output, index) => (isShown(output) ? contentsOf(output, index) : [])));
}

const isPlain = (output: Output): boolean =>
  !("data" in output) || Object.keys(output.data).every((mime) => mime === "text/plain");
