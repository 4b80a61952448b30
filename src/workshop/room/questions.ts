/** Summarises the answers to the current question: in full for the instructor, and filtered for everyone else. */
import type { AskedQuestion, ChoiceCount, QuestionSummary, RoomView } from "../../lab/host/room.ts";
import { currentChoice } from "../../lab/shared/cells.ts";
import { normaliseAnswer } from "../../lab/shared/room-links.ts";
import type { CourseQuestions } from "../plan.ts";
import { questionKey, type RoomState } from "./state.ts";

const isFreeText = ({ own }: AskedQuestion): boolean => own?.choices === null;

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
  const answers = [...participants.values()].flatMap(({ answers }) => answers.get(key) ?? []);
  const counts = offered.map((choice, index) => ({
    choice,
    count: answers.filter((answer) => currentChoice(answer, known?.formerChoices) === choice).length,
    isRight: index === known?.right,
  }));
  return {
    ...question,
    text: own?.text ?? known?.text ?? "",
    offered,
    answered: answers.length,
    choices: isFreeText(question) ? freeAnswers(answers) : isOpen ? null : counts,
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
  if (!isFreeText(summary))
    return {
      ...summary,
      choices: choices.map((entry) => ({ ...entry, isRight: entry.isRight && isRightShown })),
    };
  if (isOpen || shownAnswers === undefined) return { ...summary, choices: null };
  const shown = new Set(shownAnswers);
  return { ...summary, choices: choices.filter(({ choice }) => shown.has(normaliseAnswer(choice))) };
}

/** A question of the course, which participants answer without opening its lesson. */
export function offeredQuestion(
  questions: CourseQuestions,
  { question }: RoomState,
): Pick<RoomView, "inLesson" | "retired"> {
  const known = question && questions.get(questionKey(question.lesson, question.question));
  if (!known) return {};
  const { text, choices, right, isRetired } = known;
  const offered = { text, choices, ...(question.isRightShown && { right: choices[right]! }) };
  return isRetired ? { retired: offered } : { inLesson: offered };
}

/** Matches the `maxLength` of the answer field. */
const maxAnswerLength = 200;

/** Groups free-text answers case-insensitively, most frequent first, using the spelling of the first in each group. */
function freeAnswers(answers: readonly string[]): readonly ChoiceCount[] {
  const short = answers.map((text) => text.slice(0, maxAnswerLength).toWellFormed());
  return [...Map.groupBy(short, normaliseAnswer).values()]
    .map((texts) => ({ choice: texts[0]!, count: texts.length, isRight: false }))
    .toSorted((a, b) => b.count - a.count);
}

function averageOf(scale: readonly ChoiceCount[]): number | null {
  const people = scale.reduce((sum, { count }) => sum + count, 0);
  return people === 0 ? null : scale.reduce((sum, { count }, index) => sum + count * (index + 1), 0) / people;
}
