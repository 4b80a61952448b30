import type { Answer, Day, ReviewQuestion, Recall } from "../host/lessons.ts";
import { isRecord } from "../../text/index.ts";
import { dueOn, type ReviewState, dayAfter, later, type ReviewHistory } from "./review-history.ts";
import {
  titlesIn,
  readQuestion,
  type Question,
  translated,
  type Translation,
  withIds,
  type JsonObject,
  type Notebook,
} from "../../kernel/ipynb/browser.ts";
import { currentChoice, formerChoicesOf, learnerState, ourMetadata, type FormerChoices } from "./cells.ts";

/** The daily limit, which keeps a review to two or three minutes. */
export const maxPerDay = 4;

/** A review question before it is matched with the learner's answer, which may predate a rewording of its choices. */
type LessonQuestion = Omit<ReviewQuestion, "name"> & { readonly formerChoices?: FormerChoices };

/** A lesson that the learner has started. */
export interface StudiedLesson {
  /**
   * The slugs under which the lesson's questions may appear in the review history: its own, then those of the lessons
   * that it took sections from.
   */
  readonly names: readonly string[];
  readonly questions: readonly LessonQuestion[];
  /** The answers given in the lesson itself, by cell id. */
  readonly answers: ReadonlyMap<string, Answer>;
}

interface Card extends ReviewState {
  readonly question: ReviewQuestion;
}

/** Selects today's review questions, and previews the next review. */
export function planReview(today: Day, lessons: readonly StudiedLesson[], history: ReviewHistory): Recall {
  const cards = lessons.flatMap((lesson) => cardsOf(lesson, history, today));
  const answeredToday = Object.values(history.questions).filter(({ on }) => on === today).length;
  const remaining = history.putAwayOn === today ? 0 : Math.max(0, maxPerDay - answeredToday);
  const tomorrow = dayAfter(today, 1);
  const [first] = cards.map((card) => (dueOn(card) <= tomorrow ? tomorrow : dueOn(card))).sort();
  const questions = selectDue(cards, today, remaining);
  if (first === undefined) return { questions, next: null };
  return {
    questions,
    next: { day: first, titles: selectDue(cards, first, maxPerDay).map(({ title }) => title) },
  };
}

/** Up to `limit` due questions, taken round-robin from the lessons, most overdue first. */
function selectDue(cards: readonly Card[], day: Day, limit: number): readonly ReviewQuestion[] {
  const due = cards
    .filter((card) => dueOn(card) <= day)
    .toSorted((one, other) => dueOn(one).localeCompare(dueOn(other)));
  const counts = new Map<string, number>();
  const ranked = due.map(({ question }) => {
    const rank = counts.get(question.lesson) ?? 0;
    counts.set(question.lesson, rank + 1);
    return { question, rank };
  });
  return ranked
    .toSorted((one, other) => one.rank - other.rank)
    .slice(0, limit)
    .map(({ question }) => question);
}

/** The date assumed for answers saved by earlier releases, which recorded none. */
const longAgo: Day = "2000-01-01";

/**
 * The review cards of a lesson. A question is skipped if the learner's answer is no longer among its choices, because the
 * lesson itself will ask it again.
 */
function cardsOf(
  { names, questions, answers }: StudiedLesson,
  history: ReviewHistory,
  today: Day,
): readonly Card[] {
  // A date in the future means that the clock was wrong. One day is tolerated for changes of time zone.
  const withPlausibleDate = (state: ReviewState): ReviewState =>
    state.on > dayAfter(today, 1) ? { ...state, on: longAgo } : state;
  return questions.flatMap(({ formerChoices, ...question }) => {
    const { cell } = question;
    const answer = answers.get(cell);
    if (answer?.isSettled !== true) return [];
    if (!question.question.choices.includes(currentChoice(answer.choice, formerChoices))) return [];
    const possible = names.map((lesson) => `${lesson}/${cell}`);
    const name = possible.find((one) => history.questions[one] !== undefined) ?? possible[0]!;
    const inLesson = withPlausibleDate({ box: 0, on: answer.settledOn ?? longAgo });
    const since = history.questions[name];
    const state = since === undefined ? inLesson : later(inLesson, withPlausibleDate(since));
    return [{ ...state, question: { ...question, name } }];
  });
}

/** A question that makes sense out of context, and is marked with `recall` in its metadata. */
export interface ReviewableQuestion {
  readonly cell: string;
  /** The cell's Markdown. */
  readonly source: string;
  /** The index of the correct choice. */
  readonly right: number;
  /** The title of its section. */
  readonly section: string;
  /** Alternative wording for when the question is asked outside its lesson. */
  readonly alone: Partial<Pick<Question, "text" | "explanation">>;
  readonly formerChoices: FormerChoices;
}

/** The questions of a lesson that are eligible for review. */
export function reviewableQuestions(notebook: Notebook): readonly ReviewableQuestion[] {
  let section = "";
  return withIds(notebook.cells).flatMap(({ id: cell, cell_type: type, source, metadata }) => {
    if (type !== "markdown") return [];
    section = titlesIn(source).findLast(({ level }) => level <= 2)?.title ?? section;
    const { question } = ourMetadata(metadata);
    if (!isRecord(question) || typeof question["right"] !== "number") return [];
    const { right, recall } = question;
    if (recall !== true && !isRecord(recall)) return [];
    const alone = recall === true ? {} : wordingIn(recall);
    return [{ cell, source, right, section, alone, formerChoices: formerChoicesOf({ metadata }) }];
  });
}

const wordingIn = ({ text, explanation }: JsonObject): ReviewableQuestion["alone"] => ({
  ...(typeof text === "string" && { text }),
  ...(typeof explanation === "string" && { explanation }),
});

interface Lesson {
  readonly slug: string;
  readonly title: string;
  readonly lasting: readonly ReviewableQuestion[];
}

/** A lesson's review questions, parsed and worded for use outside the lesson. */
export function reviewQuestions(
  { slug: lesson, title, lasting }: Lesson,
  translation: Translation,
): readonly LessonQuestion[] {
  return lasting.flatMap(({ cell, source, right, section, alone, formerChoices }) => {
    const question = readQuestion(source, right);
    if (question === null) return [];
    const inHinglish = translated(translation, cell, source);
    // Alternative wordings exist only in English.
    const isSame = Object.keys(alone).length === 0;
    const hinglish = isSame && inHinglish !== undefined ? readQuestion(inHinglish, right) : null;
    const optional = {
      ...(hinglish && { hinglish }),
      ...(Object.keys(formerChoices).length > 0 && { formerChoices }),
    };
    return [{ lesson, cell, title, section, question: { ...question, ...alone }, ...optional }];
  });
}

/** Combines a lesson's review questions with the answers in the learner's copy. */
export function studiedLesson(
  { slug, origins }: { readonly slug: string; readonly origins: readonly string[] },
  questions: StudiedLesson["questions"],
  copy: Notebook,
): StudiedLesson {
  const answers = withIds(copy.cells).flatMap((cell) => {
    const { answer } = learnerState(cell);
    return answer === undefined ? [] : [[cell.id, answer] as const];
  });
  return { names: [slug, ...origins], questions, answers: new Map(answers) };
}
