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

/** So many old questions take two or three minutes. */
export const mostADay = 4;

/** A lesson that the learner has begun. */
export interface StudiedLesson {
  /** The names under which the learner may have answered its questions: that of today comes first. */
  readonly names: readonly string[];
  readonly questions: readonly Omit<OldQuestion, "name">[];
  /** What the learner has answered in the lesson itself, by cell. */
  readonly answers: ReadonlyMap<string, Answer>;
}

interface Card extends Boxed {
  readonly question: OldQuestion;
}

/** Which old questions come back today, and when the next ones do. */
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

/** The questions that are due, the most overdue of each lesson before the second of any. */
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

/** Answers of earlier versions of the page name no day. */
const longAgo: Day = "2000-01-01";

/** Questions whose choice is gone were changed since: the lesson itself asks them anew. */
function cardsOf({ names, questions, answers }: StudiedLesson, memory: Memory, today: Day): readonly Card[] {
  // Who has answered in the future had a wrong clock. (A traveller may come back to yesterday.)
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

/** A question that makes sense without the cells around it: `recall` in its metadata says so. */
export interface LastingQuestion {
  readonly cell: string;
  /** The text of the cell. */
  readonly source: string;
  /** The index of the right choice. */
  readonly right: number;
  /** The title of its section. */
  readonly section: string;
  /** What is said differently when the question stands alone. */
  readonly alone: Partial<Pick<Question, "text" | "explanation">>;
}

/** The questions of a lesson that may be asked again. */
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

/** The lasting questions of a lesson, as they are asked again. */
export function oldQuestions(
  { slug: lesson, title, lasting }: Lesson,
  translation: Translation,
): readonly Omit<OldQuestion, "name">[] {
  return lasting.flatMap(({ cell, source, right, section, alone }) => {
    const question = readQuestion(source, right);
    if (question === null) return [];
    const inHinglish = translated(translation, cell, source);
    // What is said differently is there in English only.
    const isSame = Object.keys(alone).length === 0;
    const hinglish = isSame && inHinglish !== undefined ? readQuestion(inHinglish, right) : null;
    return [
      { lesson, cell, title, section, question: { ...question, ...alone }, ...(hinglish && { hinglish }) },
    ];
  });
}

/** A lesson with its old questions, and with what the learner has answered in their copy of it. */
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
