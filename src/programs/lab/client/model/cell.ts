import { computed, signal, type ReadonlySignal, type Signal } from "@preact/signals";
import {
  isLearnersId,
  learnerPrefix,
  readQuestion,
  type Question,
} from "../../../../notebook/ipynb/browser.ts";
import type { Answer, CodeCell, LessonCell, Output, ProseCell, SavedRun } from "../../host/lessons.ts";
import { noOutputs, type OutputState } from "../outputs/reduce.ts";
import { readingLanguage } from "../ui/reading-language.ts";
import type { KnobValues } from "../../../../course/figures/index.ts";
import type { Change } from "../../../../engine/sim/index.ts";

/** Where a code cell's execution stands. */
export type RunState =
  | { readonly kind: "never" }
  | { readonly kind: "queued" }
  | { readonly kind: "running"; readonly requestId: string; readonly startedAt: number | null }
  | { readonly kind: "finished"; readonly requestId: string; readonly elapsedMs: number | null };

/** The lesson's text, while the learner has yet to choose between it and their own; else null. */
type NewText = Signal<string | null>;

/** The text that the lesson has in this cell; null if the lesson has no such cell. */
type LessonText = Signal<string | null>;

/** A markdown cell; raw cells are shown as they are. */
export interface ProseCellModel {
  readonly kind: "markdown" | "raw";
  readonly id: string;
  readonly source: Signal<string>;
  /** The text in the language that the learner reads, as long as there is one. */
  readonly shown: ReadonlySignal<string>;
  readonly newText: NewText;
  readonly lessonText: LessonText;
  /** The cell's text is shown to be written, not to be read. */
  readonly isEditing: Signal<boolean>;
  /** The question that the text is; null if it is none. */
  readonly question: ReadonlySignal<Question | null>;
  /** The question in the language that the learner reads. */
  readonly shownQuestion: ReadonlySignal<Question | null>;
  /** What the learner has chosen and not committed to yet. */
  readonly choice: Signal<string | null>;
  readonly answer: Signal<Answer | null>;
  /** The learner has read the section that begins here, in which there is nothing to do. */
  readonly isRead: Signal<boolean>;
}

export interface CodeCellModel {
  readonly kind: "code";
  readonly id: string;
  readonly source: Signal<string>;
  readonly newText: NewText;
  readonly lessonText: LessonText;
  readonly outputs: Signal<OutputState>;
  readonly executionCount: Signal<number | null>;
  readonly run: Signal<RunState>;
  /** While it waits or runs: what came of it before. It counts until the new run has ended. */
  readonly earlier: Signal<Result | null>;
  /** The cell ran with “Run all”, or because another cell needed it, and never by hand. */
  readonly isAutomatic: Signal<boolean>;
  /** The outputs are from a kernel that has ended, variables and all. */
  readonly isOld: Signal<boolean>;
  /** The outputs are of a text that the course has replaced. */
  readonly isOutdated: Signal<boolean>;
  /** A fingerprint of its text and of all that it needed when it ran; null if that is not known. */
  readonly ranAs: Signal<string | null>;
  /** The cell's text, or that of a cell that it needs, has changed since it ran. */
  readonly isChanged: Signal<boolean>;
  /** A cell that it needs ended with an error: it knows only what that cell declared before. */
  readonly needsFailed: Signal<boolean>;
  /** What the learner should know of the latest run. */
  readonly note: Signal<string | null>;
  /** The learner writes it, as an exercise. */
  readonly isExercise: boolean;
  /** The code teaches nothing, and is there for who wants to see it. */
  readonly isFolded: boolean;
  /** Always, if it is not folded. */
  readonly isCodeShown: Signal<boolean>;
  /** What the learner has turned since the cell ran, and what it shows then. */
  readonly turned: Signal<Turned | null>;
}

export type CellModel = ProseCellModel | CodeCellModel;

/** What came of a cell's run. */
export type Result = Pick<CodeCell, "executionCount" | "outputs" | "run">;

export function cellModel(cell: LessonCell): CellModel {
  if (cell.kind !== "code") return proseModel(cell);
  const model: CodeCellModel = {
    kind: "code",
    id: cell.id,
    source: signal(cell.source),
    newText: signal(cell.newText ?? null),
    lessonText: signal(lessonTextOf(cell)),
    outputs: signal(noOutputs),
    executionCount: signal(null),
    run: signal({ kind: "never" }),
    earlier: signal(null),
    isAutomatic: signal(false),
    isOld: signal(false),
    isOutdated: signal(false),
    ranAs: signal(null),
    isChanged: signal(false),
    needsFailed: signal(false),
    note: signal(null),
    turned: signal(null),
    isExercise: cell.isExercise === true,
    isFolded: cell.isFolded === true,
    isCodeShown: signal(cell.isFolded !== true),
  };
  showResult(model, cell);
  return model;
}

function proseModel(cell: ProseCell): ProseCellModel {
  const { kind, id, newText, rightChoice, answer, isRead, hinglish } = cell;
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
    newText: signal(newText ?? null),
    lessonText: signal(lessonTextOf(cell)),
    isEditing: signal(false),
    question: questionIn(source),
    shownQuestion: questionIn(shown),
    choice: signal(null),
    answer: signal(answer ?? null),
    isRead: signal(isRead === true),
  };
}

/** A host names the lesson's text only where it is another one. */
export const lessonTextOf = ({ source, lessonText }: LessonCell): string | null =>
  lessonText === undefined ? source : lessonText;

/** Does the cell have another text than the lesson gave it? */
export const isRewritten = ({ source, lessonText }: CellModel): boolean =>
  lessonText.value !== null && lessonText.value !== source.value;

/** A cell without text yet; prose begins by being written. */
export function newCell(kind: CellModel["kind"]): CellModel {
  const id = `${learnerPrefix}${crypto.getRandomValues(new Uint32Array(2)).join("-")}`;
  const cell = emptyCell(id, kind);
  if (cell.kind !== "code") cell.isEditing.value = true;
  return cell;
}

/** A cell that the lesson does not have. */
export function emptyCell(id: string, kind: CellModel["kind"], source = ""): CellModel {
  const text = { id, source, lessonText: null };
  if (kind !== "code") return cellModel({ kind, ...text });
  return cellModel({ kind, ...text, executionCount: null, outputs: [], run: null });
}

/** Did the learner add this cell to the lesson? */
export const isLearners = ({ id }: CellModel): boolean => isLearnersId(id);

/** The cell as the server keeps it. */
export function cellData(cell: CellModel): LessonCell {
  const newText = cell.newText.peek();
  const text = { id: cell.id, source: cell.source.peek(), ...(newText !== null && { newText }) };
  if (cell.kind !== "code") {
    const answer = cell.answer.peek();
    return {
      kind: cell.kind,
      ...text,
      ...(answer && { answer }),
      ...(cell.isRead.peek() && { isRead: true }),
    };
  }
  return { kind: "code", ...text, ...resultOf(cell) };
}

/** What came of a cell; as long as it waits or runs, what came of it before, if it has run. */
function resultOf(cell: CodeCellModel): Result {
  const [{ kind }, earlier] = [cell.run.peek(), cell.earlier.peek()];
  const run = savedRun(cell);
  if (earlier === null || kind === "never" || kind === "finished")
    return { executionCount: cell.executionCount.peek(), outputs: cell.outputs.peek().outputs, run };
  return { ...earlier, run: run && earlier.run ? { ...run, before: earlier.run } : earlier.run };
}

/** Call this before a run begins: what the cell shows is not lost if nothing comes of the run. */
export function keepResult(cell: CodeCellModel): void {
  const { kind } = cell.run.peek();
  if (kind === "finished") cell.earlier.value = resultOf(cell);
  if (kind === "never") cell.earlier.value = null;
}

/** The run of a cell whose game the learner has played as it stands in the lesson. No kernel knows of it. */
const played = "played";

/** The lesson shows a run that waits for the learner's decision, and nobody has played it. */
export const isOpenGame = (cell: CellModel | undefined): cell is CodeCellModel =>
  cell?.kind === "code" && cell.run.value.kind === "never" && cell.outputs.value.outputs.some(isPlayer);

const isPlayer = (output: Output): boolean =>
  "data" in output && String(output.data["text/html"]).startsWith('<div class="paxoslab-player">');

/** To have played a game is to have done its cell. */
export function markPlayed(cell: CodeCellModel): void {
  cell.isOld.value = true;
  cell.run.value = { kind: "finished", requestId: played, elapsedMs: null };
}

export const isPlayed = ({ run }: CodeCellModel): boolean =>
  run.value.kind === "finished" && run.value.requestId === played;

/** Gives the cell a result from elsewhere: from another copy of the lesson, or from an earlier run. */
export function showResult(cell: CodeCellModel, { executionCount, outputs, run }: Result): void {
  cell.outputs.value = { ...noOutputs, outputs };
  cell.executionCount.value = executionCount;
  cell.run.value = restoredRun(run);
  cell.earlier.value = run?.before ? { executionCount, outputs, run: run.before } : null;
  cell.isAutomatic.value = run?.isAutomatic === true;
  cell.isOutdated.value = run?.isOutdated === true;
  cell.ranAs.value = run?.fingerprint ?? null;
}

function restoredRun(run: SavedRun | null): RunState {
  if (run === null) return { kind: "never" };
  if (run.finished) return { kind: "finished", requestId: run.requestId, elapsedMs: run.elapsedMs ?? null };
  return { kind: "running", requestId: run.requestId, startedAt: null };
}

function savedRun(cell: CodeCellModel): SavedRun | null {
  const run = cell.run.peek();
  const fingerprint = cell.ranAs.peek();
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

/** A cell whose knobs have been turned, or whose runs have been changed. */
export interface Turned {
  readonly knobs: KnobValues;
  /** What the learner has changed in the runs that the cell draws, by diagram. */
  readonly changes: readonly (readonly Change[])[];
  /** Null until the cell has run with them: what the kernel made of it stays. */
  readonly outputs: readonly Output[] | null;
  /** Why the outputs do not follow the knobs. */
  readonly problem: string | null;
}

/** Whether the cell waits for its turn, or runs. */
export const isUnderWay = ({ run }: CodeCellModel): boolean =>
  run.value.kind === "queued" || run.value.kind === "running";

export const hasError = ({ outputs }: CodeCellModel): boolean =>
  outputs.value.outputs.some(({ output_type: type }) => type === "error");
