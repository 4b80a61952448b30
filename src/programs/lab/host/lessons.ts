import type { MimeBundle, Output as StoredOutput } from "../../../notebook/ipynb/index.ts";
import type { Question } from "../../../notebook/ipynb/browser.ts";

/** What the page and its host say to each other of lessons. Types only: both sides import them. */

/** A cell of a lesson as the page holds it: text in one string, outputs as nbformat has them. */
export type LessonCell = ProseCell | CodeCell;

interface AnyCell {
  readonly id: string;
  readonly source: string;
  /** The lesson's own text, if the course and the learner have both changed it and the learner has yet to choose. */
  readonly newText?: string;
  /** The lesson's own text, if `source` is another one; null if the lesson has no such cell. */
  readonly lessonText?: string | null;
}

export interface ProseCell extends AnyCell {
  readonly kind: "markdown" | "raw";
  /** The text in Hinglish, if there is one. */
  readonly hinglish?: string;
  /** If the text is a question: the index of the right choice. */
  readonly rightChoice?: number;
  readonly answer?: Answer;
  /** The learner has read the section that begins here, in which there is nothing to do. */
  readonly isRead?: true;
}

/** What a learner has answered to a question. */
export interface Answer {
  /** The text of the choice: the course may change their order. */
  readonly choice: string;
  /** The cells that settle the question have run, and the learner has seen the explanation. */
  readonly isSettled: boolean;
  /** The day on which they saw it. Earlier versions of the page kept none. */
  readonly settledOn?: Day;
}

export interface CodeCell extends AnyCell {
  readonly kind: "code";
  readonly executionCount: number | null;
  readonly outputs: readonly Output[];
  /** The last execution whose outputs these are, so that a reload knows what it missed. */
  readonly run: SavedRun | null;
  /** The learner writes it, as an exercise. */
  readonly isExercise?: true;
  /** The code teaches nothing, and is folded. */
  readonly isFolded?: true;
}

export interface SavedRun {
  readonly requestId: string;
  readonly finished: boolean;
  /** Wall-clock duration of the cell; absent while it runs. */
  readonly elapsedMs?: number;
  /** The cell ran with “Run all”, or because another cell needed it, and never by hand. */
  readonly isAutomatic?: true;
  /** The course has changed the cell's text since. */
  readonly isOutdated?: true;
  /** Changes with the cell's text, and with all that it needed. */
  readonly fingerprint?: string;
  /** If it has not finished: the run before it, whose outputs the cell has until then. */
  readonly before?: SavedRun;
}

export type { MimeBundle };
type OutputOf<Type> = Extract<StoredOutput, { readonly output_type: Type }>;
export type StreamOutput = OutputOf<"stream">;
export type ErrorOutput = OutputOf<"error">;

/** One output of a cell, in the words of nbformat 4. */
export type Output = StreamOutput | ErrorOutput | ShownOutput | OutputOf<"unknown">;

/** Something displayed. Its display id, known while the kernel lives, names it for update_display_data. */
export type ShownOutput = OutputOf<"display_data" | "execute_result"> & { readonly displayId?: string };

/** How far the learner is in a lesson. */
export interface Progress {
  /** Sections in which there is something to do. To have seen a text is no achievement. */
  readonly sections: number;
  readonly sectionsDone: number;
  /** The one of these sections to go on with, counted from 1. */
  readonly section: number;
  /** The id of its first cell; none if all is done. */
  readonly cell?: string;
  readonly minutesLeft: number;
  /** How many questions the learner has answered, cells run by hand, and texts written. */
  readonly actions: number;
  /** When the last of them was, as ISO 8601; null if the copy is older than this note. */
  readonly workedAt: string | null;
}

export interface LessonSummary {
  /** The notebook's file name without its ending. */
  readonly slug: string;

  readonly title: string;
  /** What one learns there by experiment, or the beginning of its text. */
  readonly summary: string | null;
  readonly minutes: number | null;
  /** Null until the learner changes or runs something. */
  readonly progress: Progress | null;
  readonly exercises: readonly ExerciseSummary[];
  /** Why it cannot be opened; absent when it can. */
  readonly problem?: string;
  /** Only the learner's copy cannot be opened: with the lesson as it came, they can go on. */
  readonly isCopyBroken?: true;
}

/** An exercise that the lesson leads up to, as far as the judge has seen it solved. */
export interface ExerciseSummary {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  readonly state: "untouched" | "tried" | "passed";
  /** When the learner last wrote in the solution, as ISO 8601; null if there is none yet. */
  readonly workedAt: string | null;
}

export interface Course {
  readonly lessons: readonly LessonSummary[];
  /** Those that an instructor has added, which belong to no lesson. */
  readonly exercises: readonly ExerciseSummary[];

  readonly workFolder: string;
}

export interface Lesson {
  readonly slug: string;

  readonly title: string;

  readonly cells: readonly LessonCell[];
  /** Revision of the working copy; null while there is none. */
  readonly revision: string | null;
  /** The course has a new version of the lesson, whose text is in these cells. The stored copy gets it with the next save. */
  readonly lessonChanged: boolean;
  /** What it changes for the learner, in sentences. */
  readonly news?: string;
  /** The path of a notebook that is the user's own, and no lesson. */
  readonly file?: string;
}

export interface SaveRequest {
  /** The revision these cells grew from; a save is refused when another tab saved since. */
  readonly revision: string | null;
  readonly cells: readonly LessonCell[];
}

export interface SaveReply {
  readonly revision: string;
  /** Where the copy is kept as it was, if text of it has been replaced. */
  readonly backup: string | null;
}

export interface ResetReply {
  readonly lesson: Lesson;
  /** Where the previous attempt was kept; null when there was none. */
  readonly backup: string | null;
}

/** Where a name is declared that a lesson lacks. */
export interface Definition {
  readonly place:
    | { readonly kind: "lesson"; readonly slug: string }
    /** An earlier copy of the learner's. */
    | { readonly kind: "backup"; readonly file: string };
  /** The text of the cell, after the texts of all that it needs. */
  readonly cells: readonly string[];
}

/** One execution the server saw, newest per cell. */
export interface ExecutionSummary {
  readonly cellId: string;
  readonly requestId: string;
  readonly finished: boolean;
  /** The kernel has been restarted since, and knows nothing of it. */
  readonly isOld?: true;
}

/** What a kernel published for one execution, from its start, with what it asked and was answered. */
export interface ExecutionRecord extends ExecutionSummary {
  readonly messages: readonly RecordedMessage[];
}

export interface RecordedMessage {
  readonly id: string;
  readonly type: string;
  readonly content: Readonly<Record<string, unknown>>;
  readonly date: string;
}

/** A day of the learner, such as `2026-07-26`. It begins at four in the morning. */
export type Day = string;

/** A question of a lesson, as it is asked again. */
export interface OldQuestion {
  /** Under which its answers are remembered: lesson and cell, as they were called at the first of them. */
  readonly name: string;
  /** The lesson's name in addresses. */
  readonly lesson: string;
  readonly cell: string;
  /** The title of the lesson. */
  readonly title: string;
  /** The title of the section that asked it first. */
  readonly section: string;
  readonly question: Question;
  /** The question in Hinglish, if there is a translation. */
  readonly hinglish?: Question;
}

/** What comes back on one day. */
export interface Recall {
  /** In the order in which they are asked. */
  readonly questions: readonly OldQuestion[];
  /** The next day after this one with old questions; null if no question waits. */
  readonly next: NextRecall | null;
}

export interface NextRecall {
  readonly day: Day;
  /** The title of the lesson of each question. */
  readonly titles: readonly string[];
}

/** What a learner has done with old questions. */
export type RecallNote = { readonly day: Day } & (
  | {
      readonly kind: "answered";
      /** The question's. */
      readonly name: string;
      readonly isRight: boolean;
    }
  /** No more questions on this day. */
  | { readonly kind: "put away" }
);
