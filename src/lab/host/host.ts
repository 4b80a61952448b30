import type { StageProgress } from "../../judge/core/index.ts";
import type { StoredOutputs } from "../../kernel/ipynb/index.ts";
import type { LevelResults } from "../shared/level-results.ts";
import type { NotTaken } from "../shared/storage/not-taken.ts";
import type { Attempt, CheckReply, Exercise, JudgedCase, Solution } from "./exercises.ts";
import type { Language, Kernel, KernelListener } from "./kernel.ts";
import type {
  Course,
  Definition,
  EarlierCopy,
  Lesson,
  LessonCell,
  ResetReply,
  SaveReply,
  SaveRequest,
  Day,
  Recall,
  RecallNote,
} from "./lessons.ts";

/**
 * The interface between the web UI and the environment that it runs in. There are two implementations: the local lab (a
 * real kernel, work in files) and the static site (web workers, work in IndexedDB). On failure, methods reject with an
 * error whose message can be shown to the learner.
 */
export interface PageHost {
  /** The lessons and exercises, with the learner's progress. */
  course(): Promise<Course>;
  /** The course's search index, as serialised by MiniSearch. */
  searchIndex(): Promise<string>;
  /** The learner's working copy of a lesson, or the lesson itself if there is none. */
  lesson(slug: string): Promise<Lesson>;
  /** The outputs that the lesson ships with, which the page shows until their cells have run. */
  storedOutputs(slug: string): Promise<StoredOutputs>;
  /** The Markdown of a lesson's written deck, or null if it has none. */
  slides(slug: string): Promise<string | null>;
  saveLesson(slug: string, save: SaveRequest): Promise<SaveOutcome>;
  /** Backs up cells that are about to be replaced. @returns the backup's path. */
  keepCells(slug: string, cells: readonly LessonCell[]): Promise<string>;
  /** Backs up cells, which then come with the lesson as its `other` version. */
  offerCells(slug: string, cells: readonly LessonCell[]): Promise<void>;
  /** Stops offering a lesson's `other` version. It stays in its backup. */
  settleLesson(slug: string, id: string): Promise<void>;
  /** Reads an earlier copy of a lesson, or returns null if there is none. @param name its name, or `latest`. */
  earlierCopy(slug: string, name: string): Promise<EarlierCopy | null>;
  /** Finds a cell that declares a name missing from the working copy. Returns null if there is none. */
  definition(slug: string, name: string): Promise<Definition | null>;
  /** Backs up the working copy and restores the original lesson. */
  resetLesson(slug: string): Promise<ResetReply>;
  /** The review questions that are due on this day. */
  recall(today: Day): Promise<Recall>;
  /** Records an answer to a review question, or that today's review was dismissed. */
  noteRecall(note: RecallNote): Promise<void>;
  /** Merges these games and results into the stored ones. */
  saveLevels(levels: LevelResults): Promise<void>;
  /** Creates the lesson's kernel. The caller has to `open` it. */
  kernel(lesson: string, listener: KernelListener): Kernel;

  exercise(slug: string): Promise<Exercise>;
  /** Rereads the solution, which an external editor may have changed. */
  solution(slug: string): Promise<Solution>;
  /** @param revision the revision that the text is based on. If it is stale, the result is a conflict. */
  saveSolution(slug: string, text: string, revision: string | null): Promise<SolutionSaved>;
  /** Saves a text as an earlier attempt, unless it already is one. @returns all attempts. */
  keepAttempt(slug: string, text: string): Promise<readonly Attempt[]>;
  /** Like `keepAttempt`, and the text then comes with the solution as its `other` version. */
  offerAttempt(slug: string, text: string): Promise<readonly Attempt[]>;
  /** Stops offering a solution's `other` version. @returns all attempts, of which it stays one. */
  settleSolution(slug: string, id: string): Promise<readonly Attempt[]>;
  attempt(slug: string, name: string): Promise<string>;
  /** Judges the most recently saved solution. */
  check(slug: string, options: CheckOptions): Promise<CheckReply>;
  /** The reference solution, including the comment that explains why it is correct. */
  reference(slug: string): Promise<string>;
  /** In a workshop, whether the instructor has yet to release the reference solution. */
  isReferenceClosed?(slug: string): boolean;
  /** A workshop's participants have no slides, because those lead to the answers of the polls. */
  readonly isDeckClosed?: boolean;
  /** Records that a hint was opened. @param nth its zero-based index. */
  noteHint(slug: string, nth: number): Promise<void>;
  /** Completions, documentation and type errors for a solution. */
  solutionLanguage(slug: string): Language;

  /** Present only if the host authenticates with a token. */
  readonly entry?: TokenLogin;

  /** Where work is stored. External editors can only open it if it is in files. */
  readonly keepsWorkIn: "files" | "browser";
  readonly work: WorkFiles;
  readonly notebooks: NotebookFiles;
}

/**
 * The user's own notebooks. They are opened by slug like lessons, but saved in place. In the local lab they may be in any
 * folder, and a path may be absolute, start with `~`, or be relative to the folder in which the lab was started. In a
 * browser, a path is just a name. No method replaces a file.
 */
export interface NotebookFiles {
  /** The notebooks that the user has opened or created and that still exist, most recent first. */
  recent(): Promise<readonly ListedNotebook[]>;
  /** The folders and notebooks whose paths begin with `path`. */
  complete(path: string): Promise<readonly string[]>;
  /** @returns the slug. */
  open(path: string): Promise<string>;
  /** @returns the slug. */
  create(path: string): Promise<string>;
  /** Renames a notebook within its folder. @returns the new slug. */
  rename(slug: string, name: string): Promise<string>;
  /** Saves a copy with these cells in the same folder. @returns its slug. */
  duplicate(slug: string, name: string, cells: readonly LessonCell[]): Promise<string>;
  /** The notebook's file as it would be with these cells. */
  text(slug: string, cells: readonly LessonCell[]): Promise<string>;
}

interface ListedNotebook {
  readonly slug: string;
  readonly path: string;
  /** Its name in a work file. */
  readonly name: string;
}

/** Token login for a browser that is not, or is no longer, authenticated. */
export interface TokenLogin {
  readonly isNeeded: { readonly value: boolean };
  /** @param given the token, or a URL that contains it. */
  enter(given: string): Promise<void>;
}

/** Export and import of all the learner's work as a single file. */
export interface WorkFiles {
  save(): Promise<SavedWork>;
  /** Imports a work file, by the rules in shared/storage/merge-work.ts. */
  open(text: string): Promise<OpenedWork>;
  /** Whether browser storage is unavailable, so that the work is lost when the page closes. */
  readonly isLostWithPage?: boolean;
  /** For hosts whose storage can be evicted: a warning that says when, or null if the storage is persistent. */
  risk?(): Promise<string | null>;
}

export interface SavedWork {
  /** The contents of the work file. */
  readonly text: string;
  /** How many files it holds. */
  readonly count: number;
  /** One message for each file that it lacks, or that is damaged and was exported as it is. */
  readonly problems: readonly string[];
}

export interface OpenedWork {
  /** The paths of the files that the import changed, such as `lessons/02-single-decree.ipynb`. */
  readonly changed: readonly string[];
  /** The files that stayed as they were, although the work file has another version. */
  readonly notTaken: readonly NotTaken[];
  /** One message for each file that could not be imported. */
  readonly problems: readonly string[];
}

export interface CheckOptions {
  /** Called with each check as soon as it has been judged. */
  readonly judged: (check: JudgedCase) => void;
  /** Called while a stage of a project is running. */
  readonly onProgress: (progress: StageProgress) => void;
  /** Searches a project for longer than the grader does, and with this seed. */
  readonly longerSeed?: number | undefined;
  readonly signal: AbortSignal;
}

export type SolutionSaved =
  | { readonly kind: "saved"; readonly solution: Solution }
  /** The base revision was stale; `current` is the stored version. */
  | { readonly kind: "conflict"; readonly current: Solution };

export type SaveOutcome =
  | ({ readonly kind: "saved" } & SaveReply)
  /** The base revision was stale; `current` is the stored version. */
  | { readonly kind: "conflict"; readonly current: Lesson };
