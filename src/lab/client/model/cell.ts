import { computed, signal, type ReadonlySignal, type Signal } from "@preact/signals";
import { isLearnersId, learnerPrefix, readQuestion, type Question } from "../../../kernel/ipynb/browser.ts";
import type {
  Answer,
  CodeCell,
  GameAnswers,
  LessonCell,
  Output,
  ProseCell,
  SavedRun,
} from "../../host/lessons.ts";
import { isGame } from "../../shared/cells.ts";
import { levelOf, taskOf, type Task } from "../../shared/tasks.ts";
import { noOutputs, type OutputState } from "../outputs/reduce.ts";
import { readingLanguage } from "../ui/reading-language.ts";
import type { KnobValues } from "../../../figures/index.ts";
import type { Change } from "../../../engine/sim/index.ts";

/** The execution state of a code cell. */
export type RunState =
  | { readonly kind: "never" }
  | { readonly kind: "queued" }
  | { readonly kind: "running"; readonly requestId: string; readonly startedAt: number | null }
  | { readonly kind: "finished"; readonly requestId: string; readonly elapsedMs: number | null };

/** The lesson's original text for this cell, or null if the lesson has no such cell. */
type LessonText = Signal<string | null>;

/** A Markdown cell, or a raw cell, which is displayed verbatim. */
export interface ProseCellModel {
  readonly kind: "markdown" | "raw";
  readonly id: string;
  readonly source: Signal<string>;
  /** The text to display: the translation if one is selected and the cell is unedited, or else the source. */
  readonly shown: ReadonlySignal<string>;
  readonly lessonText: LessonText;
  /** Saved with the cell, so that undoing its deletion also restores its images. */
  readonly attachments: ProseCell["attachments"];
  /** Whether the cell shows an editor instead of rendered Markdown. */
  readonly isEditing: Signal<boolean>;
  /** The parsed question, or null if the cell is not one. */
  readonly question: ReadonlySignal<Question | null>;
  /** The question in the reading language. */
  readonly shownQuestion: ReadonlySignal<Question | null>;
  /** The choice that the learner has selected but not yet committed to. */
  readonly choice: Signal<string | null>;
  readonly answer: Signal<Answer | null>;
  /** Set on the first cell of a section once the learner has read it, if that matters: see shared/sections.ts. */
  readonly isRead: Signal<boolean>;
  readonly isSpoiler: boolean;
  readonly isProof: boolean;
  readonly isOutsideLab: boolean;
  /** The cell was in a completed section before an update. */
  readonly isCompleted: Signal<boolean>;
  /** The learner has skipped the question. It can still be answered. */
  readonly isRevealed: Signal<boolean>;
}

export interface CodeCellModel {
  readonly kind: "code";
  readonly id: string;
  readonly source: Signal<string>;
  readonly lessonText: LessonText;
  readonly outputs: Signal<OutputState>;
  /** The outputs that the lesson ships with, which are never saved. See stored.ts. */
  readonly stored: Signal<readonly Output[]>;
  /** Why running the cell may give other outputs than those that the lesson ships with. */
  readonly storedCaveat: Signal<"uses your code" | "uses exercise" | null>;
  readonly task: Task | null;
  /** The number of the level that the cell shows, if any. */
  readonly level: number | null;
  /** The learner is meant to write this cell's code. */
  readonly isExercise: boolean;
  /** For a listing: the id of the cell that checks it. */
  readonly checkedBy: string | null;
  /** The learner has won the game or level, or passed the check. A later failure does not undo this. */
  readonly isCompleted: Signal<boolean>;
  readonly passMessage: string | null;
  /** An error is expected, and does not stop the cells after this one. */
  readonly mayFail: boolean;
  /** The cell does not run through “Run all” or as a dependency. */
  readonly isManual: boolean;
  readonly isGame: boolean;
  readonly gameAnswers: Signal<GameAnswers | undefined>;
  /** The learner has played or skipped the game. */
  readonly isRevealed: Signal<boolean>;
  readonly executionCount: Signal<number | null>;
  readonly run: Signal<RunState>;
  /** While the cell is queued or running: its previous result, which is what gets saved until the new run ends. */
  readonly earlier: Signal<Result | null>;
  /** The cell has only run through “Run all” or as a dependency, never individually. */
  readonly isAutomatic: Signal<boolean>;
  /** The outputs come from a kernel that has since exited, so the cell's variables are gone. */
  readonly isOld: Signal<boolean>;
  /** A lesson update has replaced the source that produced the outputs. */
  readonly isOutdated: Signal<boolean>;
  /** The fingerprint of the cell and its dependencies when it last ran, or null if unknown. */
  readonly runFingerprint: Signal<string | null>;
  /** The cell or one of its dependencies has been edited since it ran. */
  readonly isChanged: Signal<boolean>;
  /** One of the cell's dependencies threw an error, so some of its declarations may be missing. */
  readonly dependencyFailed: Signal<boolean>;
  /** A remark about the latest run, shown below the cell. */
  readonly note: Signal<string | null>;
  /** The code is incidental to the lesson, and starts out collapsed. */
  readonly isFolded: boolean;
  readonly isOutsideLab: boolean;
  /** Whether the code is expanded. Always true unless the cell `isFolded`. */
  readonly isCodeShown: Signal<boolean>;
  /** The knob values and injected faults that the learner has set since the cell ran, with the resulting outputs. */
  readonly overrides: Signal<CellOverrides | null>;
}

export type CellModel = ProseCellModel | CodeCellModel;

/** The result of running a cell. */
export type Result = Pick<CodeCell, "executionCount" | "outputs" | "run">;

export function cellModel(cell: LessonCell): CellModel {
  if (cell.kind !== "code") return proseModel(cell);
  const model: CodeCellModel = {
    kind: "code",
    id: cell.id,
    source: signal(cell.source),
    lessonText: signal(lessonTextOf(cell)),
    outputs: signal(noOutputs),
    stored: signal([]),
    storedCaveat: signal(null),
    task: taskOf(cell),
    level: levelOf(cell),
    isExercise: cell.isExercise === true,
    checkedBy: cell.checkedBy ?? null,
    isCompleted: signal(cell.isCompleted === true),
    passMessage: cell.passMessage ?? null,
    mayFail: cell.mayFail === true,
    isManual: cell.isManual === true,
    isOutsideLab: cell.isOutsideLab === true,
    isGame: cell.outputs.some(isGame),
    isRevealed: signal(cell.isRevealed === true),
    gameAnswers: signal(cell.gameAnswers),
    executionCount: signal(null),
    run: signal({ kind: "never" }),
    earlier: signal(null),
    isAutomatic: signal(false),
    isOld: signal(false),
    isOutdated: signal(false),
    runFingerprint: signal(null),
    isChanged: signal(false),
    dependencyFailed: signal(false),
    note: signal(null),
    overrides: signal(null),
    isFolded: cell.isFolded === true,
    isCodeShown: signal(cell.isFolded !== true),
  };
  showResult(model, cell);
  return model;
}

function proseModel(cell: ProseCell): ProseCellModel {
  const { kind, id, rightChoice, answer, isRead, hinglish } = cell;
  const source = signal(cell.source);
  const shown = computed(() =>
    hinglish !== undefined && readingLanguage.value === "hinglish" && source.value === cell.source
      ? hinglish
      : source.value,
  );
  const questionIn = (text: ReadonlySignal<string>): ReadonlySignal<Question | null> =>
    computed(() => (rightChoice === undefined ? null : readQuestion(text.value, rightChoice)));
  return {
    kind,
    id,
    source,
    shown,
    lessonText: signal(lessonTextOf(cell)),
    attachments: cell.attachments,
    isEditing: signal(false),
    question: questionIn(source),
    shownQuestion: questionIn(shown),
    choice: signal(null),
    answer: signal(answer ?? null),
    isRead: signal(isRead === true),
    isSpoiler: cell.isSpoiler === true,
    isProof: cell.isProof === true,
    isOutsideLab: cell.isOutsideLab === true,
    isCompleted: signal(cell.isCompleted === true),
    isRevealed: signal(cell.isRevealed === true),
  };
}

/** The lesson's text for a cell. Hosts omit `lessonText` when it equals the source. */
export const lessonTextOf = ({ source, lessonText }: LessonCell): string | null =>
  lessonText === undefined ? source : lessonText;

/** Whether the learner has changed the lesson's text in this cell. */
export const isEdited = ({ source, lessonText }: CellModel): boolean =>
  lessonText.value !== null && lessonText.value !== source.value;

/** Creates an empty cell for the learner. A text cell starts in edit mode. */
export function newCell(kind: CellModel["kind"]): CellModel {
  const id = `${learnerPrefix}${crypto.getRandomValues(new Uint32Array(2)).join("-")}`;
  const cell = emptyCell(id, kind);
  if (cell.kind !== "code") cell.isEditing.value = true;
  return cell;
}

/** Creates a cell that is not part of the lesson. */
export function emptyCell(id: string, kind: CellModel["kind"], source = ""): CellModel {
  const text = { id, source, lessonText: null };
  if (kind !== "code") return cellModel({ kind, ...text });
  return cellModel({ kind, ...text, executionCount: null, outputs: [], run: null });
}

/** Whether the learner added this cell. */
export const isLearnerCell = ({ id }: CellModel): boolean => isLearnersId(id);

/** Converts a cell model to the form in which the host stores it. */
export function cellData(cell: CellModel): LessonCell {
  const text = {
    id: cell.id,
    source: cell.source.peek(),
    ...(cell.isRevealed.peek() && { isRevealed: true as const }),
    ...(cell.isCompleted.peek() && { isCompleted: true as const }),
  };
  if (cell.kind !== "code") {
    const answer = cell.answer.peek();
    return {
      kind: cell.kind,
      ...text,
      ...(cell.attachments && { attachments: cell.attachments }),
      ...(answer && { answer }),
      ...(cell.isRead.peek() && { isRead: true }),
    };
  }
  const gameAnswers = cell.gameAnswers.peek();
  return { kind: "code", ...text, ...resultOf(cell), ...(gameAnswers && { gameAnswers }) };
}

/** The result to save. While a cell is queued or running, that is its previous result, if it has one. */
function resultOf(cell: CodeCellModel): Result {
  const [{ kind }, earlier] = [cell.run.peek(), cell.earlier.peek()];
  const run = savedRun(cell);
  if (earlier === null || kind === "never" || kind === "finished")
    return { executionCount: cell.executionCount.peek(), outputs: cell.outputs.peek().outputs, run };
  return { ...earlier, run: run && earlier.run ? { ...run, before: earlier.run } : earlier.run };
}

/** Call this before starting a run, so that the current outputs survive if the run never completes. */
export function rememberResult(cell: CodeCellModel): void {
  const { kind } = cell.run.peek();
  if (kind === "finished") cell.earlier.value = resultOf(cell);
  if (kind === "never") cell.earlier.value = null;
}

/** Loads a result from another copy of the lesson, or from an earlier run, into the cell. */
export function showResult(cell: CodeCellModel, { executionCount, outputs, run }: Result): void {
  cell.outputs.value = { ...noOutputs, outputs };
  cell.executionCount.value = executionCount;
  cell.run.value = restoredRun(run);
  cell.earlier.value = run?.before ? { executionCount, outputs, run: run.before } : null;
  cell.isAutomatic.value = run?.isAutomatic === true;
  cell.isOutdated.value = run?.isOutdated === true;
  cell.runFingerprint.value = run?.fingerprint ?? null;
}

function restoredRun(run: SavedRun | null): RunState {
  if (run === null) return { kind: "never" };
  if (run.finished) return { kind: "finished", requestId: run.requestId, elapsedMs: run.elapsedMs ?? null };
  return { kind: "running", requestId: run.requestId, startedAt: null };
}

function savedRun(cell: CodeCellModel): SavedRun | null {
  const run = cell.run.peek();
  const fingerprint = cell.runFingerprint.peek();
  const more = {
    ...(cell.isAutomatic.peek() ? { isAutomatic: true as const } : {}),
    ...(fingerprint === null ? {} : { fingerprint }),
  };
  switch (run.kind) {
    case "never":
    case "queued":
      return null;
    case "running":
      return { requestId: run.requestId, finished: false, ...more };
    case "finished":
      return {
        requestId: run.requestId,
        finished: true,
        ...more,
        ...(cell.isOutdated.peek() && { isOutdated: true as const }),
        ...(run.elapsedMs === null ? {} : { elapsedMs: run.elapsedMs }),
      };
  }
}

/** The state of a cell whose knobs have been changed, or into whose diagrams faults have been injected. */
export interface CellOverrides {
  readonly knobs: KnobValues;
  /** The injected faults, one list per diagram. */
  readonly changes: readonly (readonly Change[])[];
  /** Null until the cell has been rerun with these values. The kernel's outputs are shown until then. */
  readonly outputs: readonly Output[] | null;
  /** The error message, if the rerun failed. */
  readonly problem: string | null;
}

/** Whether the cell is queued or running. */
export const isPending = ({ run }: CodeCellModel): boolean =>
  run.value.kind === "queued" || run.value.kind === "running";

export const hasError = ({ outputs }: CodeCellModel): boolean =>
  outputs.value.outputs.some(({ output_type: type }) => type === "error");

/** Whether the cell threw an error that was not expected. */
export const hasFailed = (cell: CodeCellModel): boolean => !cell.mayFail && hasError(cell);
