/** Spaced repetition with the Leitner system: the stored review history, and when each question is next due. */

import * as v from "valibot";
import type { RecallNote, Day } from "../host/lessons.ts";

/** A study day starts at 4 a.m., so that a session that runs past midnight counts as one day. */
const dayStartHour = 4;

/** The study day that contains this moment, in local time. */
export function dayOf(now: Date): Day {
  const date = now.getDate() - (now.getHours() < dayStartHour ? 1 : 0);
  return formatDay(Date.UTC(now.getFullYear(), now.getMonth(), date));
}

export const dayAfter = (day: Day, days: number): Day => formatDay(Date.parse(day) + days * dayMs);

export const daysBetween = (from: Day, to: Day): number => (Date.parse(to) - Date.parse(from)) / dayMs;

/** Whether an untrusted string is a date in the form `2026-07-26`. */
export const isDay = (text: string): boolean =>
  /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text));

const dayMs = 86_400_000;

const formatDay = (time: number): Day => new Date(time).toISOString().slice(0, 10);

const day = v.pipe(v.string(), v.check(isDay));

const schema = v.object({
  version: v.literal(1),
  /** The last day on which the learner dismissed the review. */
  putAwayOn: v.nullable(day),
  /** Keyed by lesson and cell, such as `01-bmc-meeting/ask-agree`. */
  questions: v.record(v.string(), v.object({ box: v.pipe(v.number(), v.integer(), v.minValue(0)), on: day })),
});

/** The review history, stored as `recall.json` with the learner's work. */
export type ReviewHistory = v.InferOutput<typeof schema>;

export const historyFile = "recall.json";

export const emptyHistory: ReviewHistory = { version: 1, putAwayOn: null, questions: {} };

/** Returns null if the text is not a valid history, or is in a newer format. */
export function parseHistory(text: string): ReviewHistory | null {
  try {
    return v.parse(schema, JSON.parse(text));
  } catch {
    return null;
  }
}

/**
 * Parses a history file, treating a missing or damaged one as empty. That only resets the review intervals, because the
 * answers themselves are stored in the working copies.
 */
export const historyOrEmpty = (text: string | null | undefined): ReviewHistory =>
  (text ? parseHistory(text) : null) ?? emptyHistory;

export const serialiseHistory = (history: ReviewHistory): string => `${JSON.stringify(history, null, 2)}\n`;

/** Applies an answer or a dismissal to the history. */
export function recordEvent(history: ReviewHistory, note: RecallNote): ReviewHistory {
  if (note.kind === "put away") return { ...history, putAwayOn: note.day };
  const state = afterAnswer(history.questions[note.name], note.isRight, note.day);
  return { ...history, questions: { ...history.questions, [note.name]: state } };
}

/** Merges the histories of two devices. For each question, the later answer wins. */
export function mergeHistories(one: ReviewHistory, other: ReviewHistory): ReviewHistory {
  const questions = { ...one.questions };
  for (const [name, state] of Object.entries(other.questions)) {
    const own = questions[name];
    questions[name] = own === undefined ? state : later(own, state);
  }
  const [putAwayOn = null] = [one.putAwayOn, other.putAwayOn]
    .filter((on) => on !== null)
    .sort()
    .reverse();
  return { version: 1, putAwayOn, questions };
}

/** {@link mergeHistories} for the contents of two history files. */
export const mergeHistoryFiles = (one: string | undefined, other: string): string =>
  serialiseHistory(mergeHistories(historyOrEmpty(one), historyOrEmpty(other)));

/** The state with the later answer. On the same day, the lower box wins, so that the question returns sooner. */
export function later(one: ReviewState, other: ReviewState): ReviewState {
  if (one.on !== other.on) return one.on > other.on ? one : other;
  return one.box < other.box ? one : other;
}

/**
 * The review interval of each Leitner box, in days since the last answer. A correct answer moves a question to the next
 * box, and a wrong one moves it back to the first.
 */
export const intervalDays = [1, 3, 7, 16, 35, 80, 180] as const;

/** The review state of one question. */
export interface ReviewState {
  /** The zero-based Leitner box. */
  readonly box: number;
  /** The day of the last answer. */
  readonly on: Day;
}

const lastBox = intervalDays.length - 1;

/** The day on which a question is next due. */
export const dueOn = ({ box, on }: ReviewState): Day => dayAfter(on, intervalDays[Math.min(box, lastBox)]!);

/** The state after an answer. Only the first answer of a day counts, since another tab may show the same question. */
export function afterAnswer(before: ReviewState | undefined, isRight: boolean, today: Day): ReviewState {
  if (before?.on === today) return before;
  return { box: isRight ? Math.min((before?.box ?? 0) + 1, lastBox) : 0, on: today };
}
