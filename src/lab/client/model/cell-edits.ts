import { batch, signal, type Signal } from "@preact/signals";
import { emptyCell, isLearnerCell, isEdited, newCell, type CellModel } from "./cell.ts";
import { shortcutName } from "../ui/key-names.ts";

/** The cell list before an edit, and the previous text of each cell that the edit changed. */
export interface Snapshot {
  readonly cells: readonly CellModel[];
  readonly texts: ReadonlyMap<CellModel, string>;
}

/** A notice that describes the latest edit. */
export interface EditNotice {
  readonly message: string;
  readonly canUndo: boolean;
}

/** The maximum number of edits that can be undone. */
const maxUndoSteps = 100;

/**
 * Structural edits to a lesson (adding, deleting, splitting and merging cells), with undo and redo. The lesson's own
 * cells cannot be deleted, because updates to the course are merged into them.
 */
export class CellEdits {
  readonly notice = signal<EditNotice | null>(null);
  readonly #cells: Signal<readonly CellModel[]>;
  readonly #changed: (past: readonly Snapshot[]) => void;
  #copied: Pick<CellModel, "kind"> & { readonly text: string } = { kind: "code", text: "" };
  #past: readonly Snapshot[] = [];
  #future: readonly Snapshot[] = [];

  /** @param changed called after each edit with the undo stack. */
  constructor(cells: Signal<readonly CellModel[]>, changed: (past: readonly Snapshot[]) => void) {
    this.#cells = cells;
    this.#changed = changed;
  }

  insert(side: "above" | "below", cell: CellModel, kind: CellModel["kind"], text = ""): CellModel {
    const added = newCell(kind);
    added.source.value = text;
    const index = this.#cells.peek().indexOf(cell) + (side === "below" ? 1 : 0);
    this.#edit([], (cells) => cells.toSpliced(index, 0, added));
    return added;
  }

  /** Deletes a cell. Returns the cell to focus next, or null if the cell cannot be deleted. */
  remove(cell: CellModel): CellModel | null {
    if (!this.#mayRemove(cell, "deleted")) return null;
    const index = this.#cells.peek().indexOf(cell);
    this.#edit([], (cells) => cells.toSpliced(index, 1));
    this.notice.value = { message: "Cell deleted.", canUndo: true };
    return this.#cells.peek()[index] ?? this.#cells.peek().at(-1) ?? null;
  }

  copy(cell: CellModel): void {
    this.#copied = { kind: cell.kind, text: cell.source.peek() };
    this.notice.value = { message: "Cell copied. Press v to paste it.", canUndo: false };
  }

  /** Like `remove`, but also copies the cell for `paste`. */
  cut(cell: CellModel): CellModel | null {
    const { kind, source } = cell;
    const next = this.remove(cell);
    if (next) this.#copied = { kind, text: source.peek() };
    return next;
  }

  paste(side: "above" | "below", cell: CellModel): CellModel {
    const { kind, text } = this.#copied;
    const added = this.insert(side, cell, kind, text);
    if (added.kind !== "code") added.isEditing.value = false;
    return added;
  }

  /** Moves the text from offset `at` into a new cell below, and returns that cell. */
  split(cell: CellModel, at: number): CellModel {
    const text = cell.source.peek();
    const rest = newCell(cell.kind);
    rest.source.value = text.slice(at).replace(/^\n/, "");
    const index = this.#cells.peek().indexOf(cell) + 1;
    this.#edit([cell], (cells) => {
      cell.source.value = text.slice(0, at).replace(/\n$/, "");
      return cells.toSpliced(index, 0, rest);
    });
    return rest;
  }

  /** Merges a cell with the one below. Returns the merged cell, or null if they cannot be merged. */
  merge(cell: CellModel): CellModel | null {
    const below = this.#cells.peek()[this.#cells.peek().indexOf(cell) + 1];
    if (!below) return null;
    // If one of the two belongs to the lesson, that one survives.
    const [kept, removed] = isLearnerCell(below) ? [cell, below] : [below, cell];
    if (!this.#mayRemove(removed, "merged")) return null;
    const text = `${cell.source.peek()}\n${below.source.peek()}`;
    this.#edit([kept], (cells) => {
      kept.source.value = text;
      return cells.filter((each) => each !== removed);
    });
    this.notice.value = { message: "Cells merged.", canUndo: true };
    return kept;
  }

  /** Converts a cell between code and text, and returns the converted cell. */
  convert(kind: CellModel["kind"], cell: CellModel): CellModel {
    if (cell.kind === kind || !this.#mayRemove(cell, "converted to another type")) return cell;
    const converted = emptyCell(cell.id, kind, cell.source.peek());
    this.#edit([], (cells) => cells.map((each) => (each === cell ? converted : each)));
    return converted;
  }

  /** Restores the lesson's original text in one cell, without touching answers or outputs. */
  restore(cell: CellModel): void {
    const text = cell.lessonText.peek();
    if (text === null) return this.#notify("You added this cell, so it has no original to restore.");
    if (!isEdited(cell)) return this.#notify("This cell has not been changed.");
    this.#edit([cell], (cells) => {
      cell.source.value = text;
      return cells;
    });
    this.notice.value = { message: "Restored the cell’s original text.", canUndo: true };
  }

  /** Replaces the cells and their texts as a single undoable edit. */
  replace(message: string, edit: () => readonly CellModel[]): void {
    this.#edit(this.#cells.peek(), edit);
    this.notice.value = { message, canUndo: true };
  }

  undo(): void {
    const before = this.#past.at(-1);
    if (!before)
      return this.#notify(
        `Nothing to undo. To undo typing, press ${shortcutName("Ctrl", "Z")} inside the cell.`,
      );
    this.#past = this.#past.slice(0, -1);
    this.#future = [...this.#future, this.#restore(before)];
    this.#changed(this.#past);
    this.#notify("Undone. Press Shift+Z to redo.");
  }

  redo(): void {
    const after = this.#future.at(-1);
    if (!after) return this.#notify("Nothing to redo.");
    this.#future = this.#future.slice(0, -1);
    this.#past = [...this.#past, this.#restore(after)];
    this.#changed(this.#past);
    this.#notify("Redone.");
  }

  /** Restores the undo stack of an earlier visit. */
  remember(past: readonly Snapshot[]): void {
    this.#past = past;
  }

  /** Clears the undo and redo stacks, which are invalid once the cells have been replaced from outside. */
  forget(): void {
    this.#past = [];
    this.#future = [];
    this.notice.value = null;
  }

  #notify(message: string): void {
    this.notice.value = { message, canUndo: false };
  }

  #mayRemove(cell: CellModel, verb: string): boolean {
    if (isLearnerCell(cell)) return true;
    this.#notify(`This cell belongs to the lesson, so it cannot be ${verb}. You can change its text.`);
    return false;
  }

  /** @param changing the cells whose text the edit may change. */
  #edit(changing: readonly CellModel[], edit: (cells: readonly CellModel[]) => readonly CellModel[]): void {
    const { cells, texts } = this.#snapshot(changing);
    batch(() => (this.#cells.value = edit(cells)));
    const changed = new Map([...texts].filter(([cell, text]) => cell.source.peek() !== text));
    this.#past = [...this.#past, { cells, texts: changed }].slice(-maxUndoSteps);
    this.#future = [];
    this.notice.value = null;
    this.#changed(this.#past);
  }

  #snapshot(cells: Iterable<CellModel>): Snapshot {
    const texts = new Map([...cells].map((cell) => [cell, cell.source.peek()]));
    return { cells: this.#cells.peek(), texts };
  }

  /** Restores a snapshot, and returns one of the state that it replaced. */
  #restore({ cells, texts }: Snapshot): Snapshot {
    const now = this.#snapshot(texts.keys());
    batch(() => {
      for (const [cell, text] of texts) cell.source.value = text;
      this.#cells.value = cells;
    });
    return now;
  }
}
