import type { Answer, Day, OldQuestion, Recall } from "../host/lessons.ts";
import { dueOn, type Boxed, dayAfter, later, type Memory } from "./recall-memory.ts";
import {
  titlesIn,
  readQuestion,
  type Question,
  translated,
  type Translation,
  isObject,
  withIds,
  type JsonObject,
  type Notebook,
} from "../../../notebook/ipynb/browser.ts";
import { learnersNotes, ourMetadata } from "./cells.ts";

/** The daily limit, which keeps a review to two or three minutes. */
export const mostADay = 4;

/** A lesson that the learner has started. */
export interface StudiedLesson {
  /** The slugs under which its questions may appear in the history: the current one, then those of its origins. */
  readonly names: readonly string[];
  readonly questions: readonly Omit<OldQuestion, "name">[];
  /** The answers given in the lesson itself, by cell id. */
  readonly answers: ReadonlyMap<string, Answer>;
}

interface Card extends Boxed {
  readonly question: OldQuestion;
}

/** Selects today's review questions, and previews the next review. */
export function recallOn(today: Day, lessons: readonly StudiedLesson[], memory: Memory): Recall {
  const cards = lessons.flatMap((lesson) => cardsOf(lesson, memory, today));
  const answeredToday = Object.values(memory.questions).filter(({ on }) => on === today).length;
  const left = memory.putAwayOn === today ? 0 : Math.max(0, mostADay - answeredToday);
  const tomorrow = dayAfter(today, 1);
  const [first] = cards.map((card) => (dueOn(card) <= tomorrow ? tomorrow : dueOn(card))).sort();
  const questions = chosen(cards, today, left);
  if (first === undefined) return { questions, next: null };
  return {
    questions,
    next: { day: first, titles: chosen(cards, first, mostADay).map(({ title }) => title) },
  };
}

/** Up to `limit` due questions, taken round-robin from the lessons, most overdue first. */
function chosen(cards: readonly Card[], day: Day, most: number): readonly OldQuestion[] {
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
    .slice(0, most)
    .map(({ question }) => question);
}

/** The date assumed for answers saved by earlier releases, which recorded none. */
const longAgo: Day = "2000-01-01";

/** The review cards of a lesson. A question whose chosen answer no longer exists is skipped: the lesson asks it again. */
function cardsOf({ names, questions, answers }: StudiedLesson, memory: Memory, today: Day): readonly Card[] {
  // A date in the future means that the clock was wrong. One day is tolerated for changes of time zone.
  const dated = (boxed: Boxed): Boxed => (boxed.on > dayAfter(today, 1) ? { ...boxed, on: longAgo } : boxed);
  return questions.flatMap((question) => {
    const { cell } = question;
    const answer = answers.get(cell);
    if (answer?.isSettled !== true || !question.question.choices.includes(answer.choice)) return [];
    const possible = names.map((lesson) => `${lesson}/${cell}`);
    const name = possible.find((one) => memory.questions[one] !== undefined) ?? possible[0]!;
    const inLesson = dated({ box: 0, on: answer.settledOn ?? longAgo });
    const since = memory.questions[name];
    const boxed = since === undefined ? inLesson : later(inLesson, dated(since));
    return [{ ...boxed, question: { ...question, name } }];
  });
}

/** A question that makes sense out of context, and is marked with `recall` in its metadata. */
export interface LastingQuestion {
  readonly cell: string;
  /** The cell's Markdown. */
  readonly source: string;
  /** The index of the correct choice. */
  readonly right: number;
  /** The title of its section. */
  readonly section: string;
  /** Alternative wording for when the question is asked outside its lesson. */
  readonly alone: Partial<Pick<Question, "text" | "explanation">>;
}

/** The questions of a lesson that are eligible for review. */
export function lastingQuestions(notebook: Notebook): readonly LastingQuestion[] {
  let section = "";
  return withIds(notebook.cells).flatMap(({ id: cell, cell_type: type, source, metadata }) => {
    if (type !== "markdown") return [];
    section = titlesIn(source).findLast(({ level }) => level <= 2)?.title ?? section;
    const { question } = ourMetadata(metadata);
    if (!isObject(question) || typeof question["right"] !== "number") return [];
    const { right, recall } = question;
    if (recall !== true && !isObject(recall)) return [];
    return [{ cell, source, right, section, alone: recall === true ? {} : wordingIn(recall) }];
  });
}

const wordingIn = ({ text, explanation }: JsonObject): LastingQuestion["alone"] => ({
  ...(typeof text === "string" && { text }),
  ...(typeof explanation === "string" && { explanation }),
});

interface Lesson {
  readonly slug: string;
  readonly title: string;
  readonly lasting: readonly LastingQuestion[];
}

/** A lesson's review questions, parsed and worded for use outside the lesson. */
export function oldQuestions(
  { slug: lesson, title, lasting }: Lesson,
  translation: Translation,
): readonly Omit<OldQuestion, "name">[] {
  return lasting.flatMap(({ cell, source, right, section, alone }) => {
    const question = readQuestion(source, right);
    if (question === null) return [];
    const inHinglish = translated(translation, cell, source);
    // Alternative wordings exist only in English.
    const isSame = Object.keys(alone).length === 0;
    const hinglish = isSame && inHinglish !== undefined ? readQuestion(inHinglish, right) : null;
    return [
      { lesson, cell, title, section, question: { ...question, ...alone }, ...(hinglish && { hinglish }) },
    ];
  });
}

/** Combines a lesson's review questions with the answers in the learner's copy. */
export function studied(
  { slug, origins }: { readonly slug: string; readonly origins: readonly string[] },
  questions: StudiedLesson["questions"],
  copy: Notebook,
): StudiedLesson {
  const answers = withIds(copy.cells).flatMap((cell) => {
    const { answer } = learnersNotes(cell);
    return answer === undefined ? [] : [[cell.id, answer] as const];
  });
  return { names: [slug, ...origins], questions, answers: new Map(answers) };
}
