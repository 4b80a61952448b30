/** Summarises the answers to the current question: in full for the instructor, and filtered for everyone else. */
import type { AskedQuestion, ChoiceCount, QuestionSummary } from "../../lab/host/room.ts";
import { withoutCase } from "../../lab/shared/room-links.ts";
import type { CourseQuestions } from "../plan.ts";
import { questionKey, type RoomState } from "./state.ts";

const isFree = ({ own }: AskedQuestion): boolean => own?.choices === null;

/** The instructor's summary. */
export function questionSummary(
  questions: CourseQuestions,
  { question, participants }: RoomState,
): QuestionSummary | null {
  if (question === null) return null;
  const key = questionKey(question.lesson, question.question);
  const { own, isOpen } = question;
  const known = own === null ? questions.get(key) : undefined;
  const offered = own?.choices ?? known?.choices ?? [];
  const given = [...participants.values()].flatMap(({ answers }) => answers.get(key) ?? []);
  const counts = offered.map((choice, nth) => ({
    choice,
    count: given.filter((answer) => answer === choice).length,
    isRight: nth === known?.right,
  }));
  return {
    ...question,
    text: own?.text ?? known?.text ?? "",
    offered,
    answered: given.length,
    choices: isFree(question) ? freeAnswers(given) : isOpen ? null : counts,
    average: isOpen || own?.ends === undefined ? null : averageOf(counts),
  };
}

/**
 * The summary for the projector and participants, which hides the correct answer and free text until they are revealed.
 */
export function questionForRoom(questions: CourseQuestions, state: RoomState): QuestionSummary | null {
  const summary = questionSummary(questions, state);
  if (!summary?.choices) return summary;
  const { choices, isOpen, isRightShown = false, shownAnswers } = summary;
  if (!isFree(summary))
    return { ...summary, choices: choices.map((one) => ({ ...one, isRight: one.isRight && isRightShown })) };
  if (isOpen || shownAnswers === undefined) return { ...summary, choices: null };
  const shown = new Set(shownAnswers);
  return { ...summary, choices: choices.filter(({ choice }) => shown.has(withoutCase(choice))) };
}

/** Matches the `maxLength` of the answer field. */
const longestAnswer = 200;

/** Groups free-text answers case-insensitively, most frequent first, using the spelling of the first in each group. */
function freeAnswers(given: readonly string[]): readonly ChoiceCount[] {
  const short = given.map((text) => text.slice(0, longestAnswer).toWellFormed());
  return [...Map.groupBy(short, withoutCase).values()]
    .map((texts) => ({ choice: texts[0]!, count: texts.length, isRight: false }))
    .toSorted((a, b) => b.count - a.count);
}

function averageOf(scale: readonly ChoiceCount[]): number | null {
  const people = scale.reduce((sum, { count }) => sum + count, 0);
  return people === 0 ? null : scale.reduce((sum, { count }, nth) => sum + count * (nth + 1), 0) / people;
}
