/** Summarises the answers to the current question: in full for the instructor, and filtered for everyone else. */
import type { AskedQuestion, ChoiceCount, QuestionSummary, RoomView } from "../../lab/host/room.ts";
import { currentChoice } from "../../lab/shared/cells.ts";
import { normaliseAnswer } from "../../lab/shared/room-links.ts";
import type { CourseQuestions, Plan } from "../plan.ts";
import { askedPolls, currentPoll, isSameQuestion } from "./polls.ts";
import { questionKey, type Poll, type RoomState } from "./state.ts";

const isFreeText = ({ own }: AskedQuestion): boolean => own?.choices === null;

/** A poll without its votes. */
export function withoutVotes(poll: Poll): AskedQuestion {
  const { votes: _votes, revealedTo: _revealedTo, ...question } = poll;
  return question;
}

const choicesIn = ({ votes }: Poll): readonly string[] => [...votes.values()].map(({ choice }) => choice);

/** The instructor's summary. */
export function questionSummary(questions: CourseQuestions, state: RoomState): QuestionSummary | null {
  const poll = currentPoll(state);
  if (poll === null) return null;
  const question = withoutVotes(poll);
  const { own, isOpen } = question;
  const known = own === null ? questions.get(questionKey(poll.lesson, poll.question)) : undefined;
  const offered = own?.choices ?? known?.choices ?? [];
  const answers = choicesIn(poll);
  const earlier = askedPolls(state).findLast(
    (one) => one !== poll && one.votes.size > 0 && isSameQuestion(one, poll),
  );
  const countIn = (given: readonly string[], choice: string): number =>
    given.filter((answer) => currentChoice(answer, known?.formerChoices) === choice).length;
  const counts = offered.map((choice, index) => ({
    choice,
    count: countIn(answers, choice),
    ...(earlier && { before: countIn(choicesIn(earlier), choice) }),
    isRight: index === known?.right,
  }));
  return {
    ...question,
    text: own?.text ?? known?.text ?? "",
    offered,
    answered: answers.length,
    hadSeenAnswer: [...poll.votes.values()].filter(({ hadSeenAnswer }) => hadSeenAnswer).length,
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
  question: AskedQuestion | null,
): Pick<RoomView, "inLesson" | "retired"> {
  const known = question && questions.get(questionKey(question.lesson, question.question));
  if (!known) return {};
  const { text, choices, right, isRetired } = known;
  const offered = { text, choices, ...(question.isRightShown && { right: choices[right]! }) };
  return isRetired ? { retired: offered } : { inLesson: offered };
}

export function heldQuestions(plan: Plan | null, state: RoomState): RoomView["held"] {
  const planned = (state.isOver ? [] : (plan?.steps.slice(state.step) ?? []))
    .flatMap(({ place, question }) => (place && question ? { lesson: place.slug, question, own: null } : []))
    .filter((one) => !askedPolls(state).some((poll) => isSameQuestion(poll, one)));
  const poll = currentPoll(state);
  const unrevealed = poll?.own === null && !poll.isRightShown ? [poll] : [];
  return [...unrevealed, ...planned].map(({ lesson, question }) => ({ lesson, question }));
}

/** Matches the `maxLength` of the answer field. */
const maxAnswerLength = 200;

/** Groups free-text answers case-insensitively, most frequent first, using the spelling of the first in each group. */
function freeAnswers(answers: readonly string[]): readonly ChoiceCount[] {
  const short = answers.map((text) => text.slice(0, maxAnswerLength).toWellFormed());
  return [...Map.groupBy(short, normaliseAnswer).values()]
    .map((texts) => ({ choice: texts[0]!, count: texts.length, isRight: false }))
    .toSorted((a, b) => b.count - a.count || a.choice.localeCompare(b.choice));
}

function averageOf(scale: readonly ChoiceCount[]): number | null {
  const people = scale.reduce((sum, { count }) => sum + count, 0);
  return people === 0 ? null : scale.reduce((sum, { count }, index) => sum + count * (index + 1), 0) / people;
}
