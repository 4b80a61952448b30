import {
  isFolded,
  withIds,
  type Cell,
  type Notebook,
  type Output as StoredOutput,
  readQuestion,
  type Question,
} from "../../../notebook/ipynb/browser.ts";
import { withUnixLineEnds } from "../../../notebook/files/browser.ts";
import type { Answer, CodeCell, LessonCell, Output, ProseCell, SavedRun } from "../host/lessons.ts";

/**
 * A notebook's cells in the form the page holds them. Before format 4.5 they need no ids, here they do.
 *
 * @param undecided the lesson's new texts of cells that the learner has changed, too.
 */
export function lessonCells(
  notebook: Notebook,
  undecided: ReadonlyMap<string, string> = new Map(),
): readonly LessonCell[] {
  return withIds(notebook.cells).map((cell) => {
    const { id } = cell;
    const newText = undecided.get(id);
    // The page's editor knows no other ends of lines.
    const source = withUnixLineEnds(cell.source);
    const text = { id, source, ...(newText !== undefined && { newText: withUnixLineEnds(newText) }) };
    if (cell.cell_type !== "code")
      return { kind: cell.cell_type, ...text, ...studied(ourMetadata(cell.metadata)) };
    const run = (ourMetadata(cell.metadata)["run"] as SavedRun | undefined) ?? null;
    const outputs = cell.outputs.map(shownOutput);
    const marks = {
      ...(isExercise(cell) && { isExercise: true as const }),
      ...(isFolded(cell) && { isFolded: true as const }),
    };
    return { kind: "code", ...text, executionCount: cell.execution_count, outputs, run, ...marks };
  });
}

/** Puts the page's cells into a notebook, keeping the metadata of the cells it already had. */
export function withCells(notebook: Notebook, cells: readonly LessonCell[]): Notebook {
  const before = new Map(withIds(notebook.cells).map((cell) => [cell.id, cell]));
  return {
    ...notebook,
    nbformat_minor: Math.max(notebook.nbformat_minor, 5),
    cells: cells.map((cell) => storedCell(cell, before.get(cell.id))),
  };
}

/** Whether the learner has run it by hand: “Run all” is not to have learned a lesson. */
export function isLearned({ run }: CodeCell): boolean {
  const ended = run?.finished === false ? run.before : run;
  return ended?.finished === true && ended.isAutomatic !== true;
}

/** What the lab itself keeps in a notebook's or a cell's metadata. */
export function ourMetadata(metadata: Notebook["metadata"]): Readonly<Record<string, unknown>> {
  const ours = metadata["paxoslab"];
  return typeof ours === "object" && ours !== null ? (ours as Readonly<Record<string, unknown>>) : {};
}

type Studied = Pick<ProseCell, "rightChoice" | "answer" | "isRead">;

/** What the metadata of a text say of its question, and of the learner. */
function studied({ question, answer, isRead }: Readonly<Record<string, unknown>>): Studied {
  const right = (question as { readonly right?: unknown } | null | undefined)?.right;
  return {
    ...(typeof right === "number" ? { rightChoice: right } : {}),
    ...(answer === undefined ? {} : { answer: answer as Answer }),
    ...(isRead === true ? { isRead } : {}),
  };
}

/** nbgrader's mark for code that the learner writes. */
const isExercise = ({ metadata }: Cell): boolean =>
  (metadata["nbgrader"] as { readonly solution?: unknown } | null | undefined)?.solution === true;

function storedCell(cell: LessonCell, before: Cell | undefined): Cell {
  const { id, source } = cell;
  const metadata = before?.metadata ?? {};
  if (cell.kind !== "code") {
    const attachments = before && before.cell_type !== "code" ? before.attachments : undefined;
    const { answer: _, isRead: __, ...ours } = ourMetadata(metadata);
    const { answer, isRead } = cell;
    const kept = withOurs(metadata, { ...ours, ...(answer && { answer }), ...(isRead && { isRead }) });
    return { cell_type: cell.kind, id, metadata: kept, source, ...(attachments ? { attachments } : {}) };
  }
  const { run: _, ...ours } = ourMetadata(metadata);
  return {
    cell_type: "code",
    id,
    metadata: withOurs(metadata, cell.run === null ? ours : { ...ours, run: cell.run }),
    source,
    execution_count: cell.executionCount,
    outputs: cell.outputs.map(storedOutput),
  };
}

/** What a cell's metadata say of the learner, and not of the lesson. */
export function learnersNotes({ metadata }: Cell): { readonly run?: SavedRun } & Partial<Studied> {
  const notes = Object.entries(ourMetadata(metadata));
  return Object.fromEntries(notes.filter(([name]) => ["run", "answer", "isRead"].includes(name)));
}

/** Puts what the lab itself keeps into metadata. */
export const withOurs = (metadata: Cell["metadata"], ours: object): Cell["metadata"] =>
  Object.keys(ours).length === 0 ? metadata : { ...metadata, paxoslab: ours };

/**
 * A display id means something to the running kernel only, so nbformat has no place for it. A page that is
 * reloaded still needs it, to show what the kernel updates. So it is in our part of the output's metadata.
 */
function storedOutput(output: Output): StoredOutput {
  if (output.output_type !== "display_data" && output.output_type !== "execute_result") return output;
  const { displayId, ...kept } = output;
  return displayId === undefined
    ? kept
    : { ...kept, metadata: { ...kept.metadata, paxoslab: { displayId } } };
}

function shownOutput(output: StoredOutput): Output {
  if (output.output_type !== "display_data" && output.output_type !== "execute_result") return output;
  const { displayId } = ourMetadata(output.metadata);
  if (typeof displayId !== "string") return output;
  const { paxoslab: _, ...metadata } = output.metadata;
  return { ...output, metadata, displayId };
}

/** In characters. To highlight, parse or render more than this keeps a page from answering. */
export const hugeCell = 250_000;

/** Whether a cell is only shown as plain text. Pictures in a text cost little, so they do not count. */
export const isHuge = (source: string): boolean =>
  source.length > hugeCell &&
  (source.length > 40 * hugeCell || source.replaceAll(/\(data:image\/[^)]*/g, "").length > hugeCell);

/** A cell that has its id. */
export type NamedCell = Cell & { readonly id: string };

/** The question that a text is; null if it is none. */
export function questionIn({ source, metadata }: Cell): Question | null {
  const { rightChoice } = studied(ourMetadata(metadata));
  return rightChoice === undefined ? null : readQuestion(source, rightChoice);
}
