/** The rule that turns a lesson into slides. docs/lecturing.md states it for lecturers. */
import { isKeptId, levelIn, readQuestion, type Question } from "../../../kernel/ipynb/browser.ts";
import { knobMime } from "../../../figures/index.ts";
import { openingLevel, rounds } from "../../../course/repair/index.ts";
import type { CodeCell, LessonCell, Output, ProseCell } from "../../host/lessons.ts";
import { isHuge } from "../cells.ts";
import { earlierWorkId } from "../earlier-work.ts";
import { usesExercise, withDependents } from "../needed-cells.ts";
import { Draft } from "./draft.ts";
import { pagesOfCode } from "./prose.ts";
import { letterOf, type Content, type Slide } from "./slide.ts";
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
    .filter(({ id, kind, source }) => kind !== "raw" && !isKeptId(id) && !isHuge(source))
    .map((cell) => {
      if (cell.kind !== "code") return cell;
      const outputs = Object.hasOwn(stored, cell.id) ? stored[cell.id]! : cell.outputs;
      return { ...cell, source: cell.lessonText ?? cell.source, outputs };
    });
}

export function deckOf(cells: readonly LessonCell[]): readonly Slide[] {
  const draft = new Draft();
  const code = cells
    .filter((cell) => cell.kind === "code")
    .map((cell) => ({ ...cell, original: cell.source }));
  const isLearners = (cell: CodeCell): boolean =>
    cell.isExercise === true || cell.passMessage !== undefined || usesExercise(cell.source);
  const personal = new Set([...withDependents(code, isLearners)].map(({ id }) => id));
  // A listing's check is there for the reader's edits.
  const checks = new Set(code.map(({ checkedBy }) => checkedBy));
  const shown = cells.filter(({ isOutsideLab }) => !isOutsideLab);
  let task: string | null = null;
  for (const [index, cell] of shown.entries()) {
    draft.beginCell(cell.id);
    if (cell.kind !== "code") task = addProse(draft, cell, isTask(shown[index + 1]));
    else if (cell.slideType === "skip" || cell.slideType === "notes" || draft.isLeftOut) continue;
    else if (cell.isExercise) addTask(draft, cell, shown[index - 1]?.kind === "code" ? null : task);
    else if (cell.slideType !== undefined || !(personal.has(cell.id) || checks.has(cell.id)))
      addCode(draft, cell);
  }
  draft.endHeading();
  return draft.slides;
}

const isTask = (cell: LessonCell | undefined): boolean => cell?.kind === "code" && cell.isExercise === true;

/** @returns the paragraph that states a task, if the cell ends with one. */
function addProse(draft: Draft, cell: ProseCell, endsWithTask: boolean): string | null {
  const question = cell.rightChoice === undefined ? null : readQuestion(cell.source, cell.rightChoice);
  if (question === null) return addText(draft, cell, endsWithTask);
  if (cell.slideType !== "skip") addPoll(draft, cell, question);
  return null;
}

function addPoll(draft: Draft, cell: ProseCell, question: Question): void {
  const reasons = (question.reasons ?? []).flatMap((why, index) =>
    why ? `**${letterOf(index)}:** ${why}` : [],
  );
  const notes = [`**The answer is ${letterOf(question.right)}.** ${question.explanation}`, ...reasons];
  if (cell.slideType === "notes") return [question.text, ...notes].forEach((note) => draft.note(note));
  draft.add({ kind: "poll", question });
  draft.last!.notes.push(...notes);
}

/** An empty `solution` waits for the folded text that follows. */
function addTask(draft: Draft, { source }: CodeCell, lead: string | null): void {
  const pages = pagesOfCode(source);
  draft.addPages(
    pages.map((code, nth) => ({ kind: "listing", lead: nth === 0 ? lead : null, code, solution: "" })),
  );
}

function addCode(draft: Draft, { source, outputs, isFolded, slideType }: CodeCell): void {
  const isListing =
    slideType !== undefined || (!isFolded && /^(?:export )?(?:async )?(?:function|class)\b/m.test(source));
  if (isListing) draft.addPages(pagesOfCode(source).map((code) => ({ kind: "listing", lead: null, code })));
  const all = withoutKnobs(outputs);
  const figures = all.flatMap((output, index) => (isPlain(output) ? [] : contentsOf(output, index)));
  // Beside a figure, printed text only repeats or introduces it.
  draft.addPages(figures.length > 0 || all.length === 0 ? figures : [{ kind: "output", index: 0 }]);
}

export const withoutKnobs = (outputs: readonly Output[]): readonly Output[] =>
  outputs.filter((output) => !("data" in output && knobMime in output.data));

const isPlain = (output: Output): boolean =>
  !("data" in output) || Object.keys(output.data).every((mime) => mime === "text/plain");

function contentsOf(output: Output, index: number): readonly Content[] {
  const level = "data" in output ? levelIn(output.data["text/html"]) : null;
  if (level === null) return [{ kind: "output", index }];
  if (level !== openingLevel) return [{ kind: "level", level }];
  return Array.from({ length: rounds.length + 1 }, (_, round) => ({ kind: "round", round }));
}
