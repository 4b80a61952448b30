import type { MimeBundle, Output as StoredOutput } from "../../kernel/ipynb/index.ts";
import type { Attachments, Question } from "../../kernel/ipynb/browser.ts";
import type { LevelResults } from "../shared/level-results.ts";

/** The types for lessons that the client and its host share. */

/** The client's representation of a cell: the source as a single string, and outputs in nbformat. */
export type LessonCell = ProseCell | CodeCell;

interface AnyCell {
  readonly id: string;
  readonly source: string;
  /** The cell's text in the original lesson, if it differs from `source`. Null if the lesson has no such cell. */
  readonly lessonText?: string | null;
  /** The learner has skipped this question or game, or played the game, so that what follows it is no longer hidden. */
  readonly isRevealed?: true;
  /** The learner has won this game or level, or passed this check. An update also sets it: see shared/completed.ts. */
  readonly isCompleted?: true;
  /** The cell stands in for a game in viewers that cannot show it. The lab hides the cell. */
  readonly isOutsideLab?: true;
  /** Jupyter's `slideshow.slide_type`. A `subslide` counts as a `slide`, and `-` as no type. */
  readonly slideType?: "slide" | "fragment" | "notes" | "skip";
}

export interface ProseCell extends AnyCell {
  readonly kind: "markdown" | "raw";
  /** The images that were pasted into the cell. */
  readonly attachments?: Attachments;
  /** The text in Hinglish, if there is one. */
  readonly hinglish?: string;
  /** The index of the correct choice, if the cell is a question. */
  readonly rightChoice?: number;
  /** The text gives away the question or game above it, even though it has a heading. */
  readonly isSpoiler?: true;
  /** The text is a proof, and takes longer to read. */
  readonly isProof?: true;
  readonly answer?: Answer;
  /** Set on the first cell of a section once the learner has read it, if that matters: see shared/sections.ts. */
  readonly isRead?: true;
}

/** A learner's answer to a question. */
export interface Answer {
  /** The text of the choice rather than its index, because the course may reorder the choices. */
  readonly choice: string;
  /** Whether the outputs that reveal the answer are there, so that the explanation is shown. */
  readonly isSettled: boolean;
  /** The day on which the answer became settled. Earlier releases did not record it. */
  readonly settledOn?: Day;
}

export interface CodeCell extends AnyCell {
  readonly kind: "code";
  readonly executionCount: number | null;
  readonly outputs: readonly Output[];
  /** The execution that produced these outputs, which lets a reloaded page fetch what it missed. */
  readonly run: SavedRun | null;
  /** The learner is meant to write this cell's code. */
  readonly isExercise?: true;
  /** The code is incidental to the lesson, and is collapsed. */
  readonly isFolded?: true;
  /** The cell is tagged `raises-exception`, so its error does not stop the cells after it. */
  readonly mayFail?: true;
  /** The cell is tagged `skip-execution`, so it does not run through “Run all” or as a dependency. */
  readonly isManual?: true;
  /** Set on a check: the words that it prints if, and only if, the learner's code passes. */
  readonly passMessage?: string;
  /** Set on a listing: the id of the cell that checks it. */
  readonly checkedBy?: string;
  readonly gameAnswers?: GameAnswers;
}

/** For each game of a cell, the choice made at each question so far. shared/game-answers.ts defines the keys and numbers. */
export type GameAnswers = Readonly<Record<string, readonly number[]>>;

export interface SavedRun {
  readonly requestId: string;
  readonly finished: boolean;
  /** Wall-clock duration of the cell; absent while it runs. */
  readonly elapsedMs?: number;
  /** The cell has only run through “Run all” or as a dependency, never individually. */
  readonly isAutomatic?: true;
  /** A lesson update has changed the cell's source since this run. */
  readonly isOutdated?: true;
  /** A hash of the cell's source and its dependencies at the time of the run. */
  readonly fingerprint?: string;
  /** For an unfinished run: the previous run, whose outputs stay stored until this one finishes. */
  readonly before?: SavedRun;
}

export type { MimeBundle };
type OutputOf<Type> = Extract<StoredOutput, { readonly output_type: Type }>;
export type StreamOutput = OutputOf<"stream">;
export type ErrorOutput = OutputOf<"error">;

/** One output of a cell, in nbformat 4. */
export type Output = StreamOutput | ErrorOutput | ShownOutput | OutputOf<"unknown">;

/** A rich output. The display id identifies it in `update_display_data` messages for as long as the kernel lives. */
export type ShownOutput = OutputOf<"display_data" | "execute_result"> & { readonly displayId?: string };

/** The learner's progress in a lesson. */
export interface Progress {
  /** The number of sections with tasks. Other sections count only if the lesson has no tasks at all. */
  readonly sections: number;
  readonly sectionsDone: number;
  /** The one-based number of the section to continue with. */
  readonly section: number;
  /** The id of that section's first cell. Absent if all sections are done. */
  readonly cell?: string;
  /** The number of open tasks that updates have added to completed sections. Absent if none. */
  readonly newTasks?: number;
  readonly minutesLeft: number;
  /** The number of tasks done, cells run individually, and cells edited or added. */
  readonly actions: number;
  /** The time of the latest action (ISO 8601), or null if the copy does not record it. */
  readonly workedAt: string | null;
}

export interface LessonSummary {
  /** The notebook's file name without its extension. */
  readonly slug: string;

  readonly title: string;
  /** The summary from the lesson's metadata, or else the beginning of its text. */
  readonly summary: string | null;
  readonly minutes: number | null;
  /** Null until the learner changes or runs something. */
  readonly progress: Progress | null;
  readonly exercises: readonly ExerciseSummary[];
  /** The number of sections that are new, or have new cells, since the learner last opened the lesson. Absent if none. */
  readonly newSections?: number;
  /** An error that the learner may have read has been corrected since they last opened the lesson. */
  readonly isCorrected?: true;
  /** Why it cannot be opened; absent when it can. */
  readonly problem?: string;
  /** The problem is in the working copy, so resetting the lesson fixes it. */
  readonly isCopyBroken?: true;
}

/** An exercise and the learner's progress in it. */
export interface ExerciseSummary {
  readonly slug: string;
  readonly title: string;
  readonly minutes: number;
  /** Set for a project, in which learners build a whole system from an empty file. */
  readonly isProject?: true;
  /** Set for extra practice, which is on none of the paths through the course. */
  readonly isExtra?: true;
  readonly state: "untouched" | "tried" | "passed";
  /** The judge has become stricter since the last pass. */
  readonly needsRecheck?: true;
  /** When the solution was last edited (ISO 8601), or null if it has not been. */
  readonly workedAt: string | null;
}

export interface Course {
  /** On a site that was built from a course file: its title, and the section that lists its homework. */
  readonly plan?: { readonly title: string | null; readonly html: string } | undefined;
  readonly lessons: readonly LessonSummary[];
  /** The custom exercises that an instructor has added, which belong to no lesson. */
  readonly exercises: readonly ExerciseSummary[];
  readonly levels: LevelResults;
  /** Why some or all of the stored results are missing from `levels`. */
  readonly levelsProblem?: string;
  /** Why the exercises are listed without their results. */
  readonly progressProblem?: string;
  readonly workFolder: string;
}

export interface Lesson {
  readonly slug: string;

  readonly title: string;

  readonly cells: readonly LessonCell[];
  /** Revision of the working copy; null while there is none. */
  readonly revision: string | null;
  /** Whether a newer version of the lesson has been merged into these cells. The next save stores the merged copy. */
  readonly lessonChanged: boolean;
  /** What the newer version has changed for this learner. */
  readonly changes?: readonly Change[];
  /** The same as plain text. */
  readonly news?: string;
  /** The errors that the newer version corrects, among those that the learner may have read. Absent if none. */
  readonly errata?: readonly Erratum[];
  /** The file's path, if this is one of the user's own notebooks rather than a lesson. */
  readonly file?: string;
  /** A version that was set aside, which the learner has yet to take or dismiss. */
  readonly other?: { readonly id: string; readonly cells: readonly LessonCell[] };
}

/** One line of an update's notice: a kind of change, and the places that it concerns. */
export interface Change {
  readonly text: string;
  readonly links: readonly ChangeLink[];
}

/** A link to a cell of this lesson or of an earlier copy, or to another lesson. */
export interface ChangeLink {
  readonly title: string;
  readonly cell?: string;
  /** The name of an {@link EarlierCopy}. */
  readonly copy?: string;
  /** The slug of another lesson. */
  readonly lesson?: string;
}

/** The learner's copy of a lesson as it was before an update, a reset or a conflict replaced it. */
export interface EarlierCopy {
  /** The name of its file, without the extension. */
  readonly name: string;
  /** The names of all the lesson's earlier copies, most recent first. */
  readonly names: readonly string[];
  readonly cells: readonly LessonCell[];
}

export interface Erratum {
  /** What the lesson used to say, and what is true. */
  readonly text: string;
  /** The id of the cell with the corrected text. */
  readonly cell: string;
}

export interface SaveRequest {
  /** The revision that these cells are based on. If it is stale, the result is a conflict. */
  readonly revision: string | null;
  readonly cells: readonly LessonCell[];
}

export interface SaveReply {
  readonly revision: string;
  /** The path of the backup, if the save made one. */
  readonly backup: string | null;
}

export interface ResetReply {
  readonly lesson: Lesson;
  /** The path of the old copy's backup, or null if there was no copy. */
  readonly backup: string | null;
}

/** Where a name that is missing from the working copy is declared. */
export interface Definition {
  readonly place:
    | { readonly kind: "lesson"; readonly slug: string }
    /** A backup of the working copy. */
    | { readonly kind: "backup"; readonly file: string };
  /** The sources of the declaring cell's dependencies, followed by its own. */
  readonly cells: readonly string[];
}

/** The latest execution of one cell. */
export interface ExecutionSummary {
  readonly cellId: string;
  readonly requestId: string;
  readonly finished: boolean;
  /** The kernel has died or restarted since, so this execution's variables are gone. */
  readonly isOld?: true;
}

/** All messages of one execution, including input requests and their replies. */
export interface ExecutionRecord extends ExecutionSummary {
  readonly messages: readonly RecordedMessage[];
}

export interface RecordedMessage {
  readonly id: string;
  readonly type: string;
  readonly content: Readonly<Record<string, unknown>>;
  readonly date: string;
}

/** A study day in local time, such as `2026-07-26`. It starts at 4 a.m. */
export type Day = string;

/** A question from a lesson, as asked in a review. */
export interface ReviewQuestion {
  /** The question's key in the review history, made of the lesson slug and cell id that it had when first reviewed. */
  readonly name: string;
  /** The lesson's slug. */
  readonly lesson: string;
  readonly cell: string;
  /** The title of the lesson. */
  readonly title: string;
  /** The title of the section that contains it. */
  readonly section: string;
  readonly question: Question;
  /** The question in Hinglish, if there is a translation. */
  readonly hinglish?: Question;
}

/** One day's review: questions from earlier lessons, asked again for spaced repetition. */
export interface Recall {
  /** In the order in which they are asked. */
  readonly questions: readonly ReviewQuestion[];
  /** The next day on which questions are due, or null if there are none. */
  readonly next: NextRecall | null;
}

export interface NextRecall {
  readonly day: Day;
  /** The title of the lesson of each question. */
  readonly titles: readonly string[];
}

/** An event to record in the review history. */
export type RecallNote = { readonly day: Day } & (
  | {
      readonly kind: "answered";
      /** The question's key in the review history. */
      readonly name: string;
      readonly isRight: boolean;
    }
  /** The learner dismissed the review for this day. */
  | { readonly kind: "put away" }
);
