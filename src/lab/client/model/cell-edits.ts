import { batch, signal, type Signal } from "@preact/signals";
import { emptyCell, isLearnerCell, isEdited, newCell, type CellModel } from "./cell.ts";
import { shortcutName } from "../ui/key-names.ts";

/** The cell list before an edit, and the previous text of each cell that the edit changed. */
export interface Snapshot {
  readonly cells: readonly CellModel[];
  readonly texts: ReadonlyMap<CellModel, string>;
  /** The text with which the edit left each cell that it added or changed. Any other text has been typed since. */
  readonly after: ReadonlyMap<CellModel, string>;
}

/** A notice that describes the latest edit. */
export interface EditNotice {
  readonly message: string;
  readonly canUndo: boolean;
}

type CopiedCell = Pick<CellModel, "kind"> & { readonly text: string };

/** The maximum number of edits that can be undone. */
const maxUndoSteps = 100;

/**
 * Structural edits to a lesson (adding, deleting, moving, splitting and merging cells), with undo and redo. The lesson's
 * own cells cannot be deleted or moved, because updates to the course are merged into them. An edit to a selected cell
 * applies to all that are selected.
 *
 * Invariant: there is always a cell, and undoing an edit never removes text that was typed after it.
 */
export class CellEdits {
  readonly notice = signal<EditNotice | null>(null);
  /** The ends of the selection, if it spans several cells. The focus is on `head`. */
  readonly selection = signal<{ readonly anchor: CellModel; readonly head: CellModel } | null>(null);
  readonly #cells: Signal<readonly CellModel[]>;
  readonly #changed: (past: readonly Snapshot[]) => void;
  #copied: readonly CopiedCell[] = [{ kind: "code", text: "" }];
  #past: readonly Snapshot[] = [];
  #future: readonly Snapshot[] = [];

  /** @param changed called after each edit with the undo stack. */
  constructor(cells: Signal<readonly CellModel[]>, changed: (past: readonly Snapshot[]) => void) {
    this.#cells = cells;
    this.#changed = changed;
  }

  /** Extends the selection from the cell that has the focus. */
  select(from: CellModel, head: CellModel): void {
    const anchor = this.selection.peek()?.anchor ?? from;
    this.selection.value = anchor === head ? null : { anchor, head };
  }

  /** The selected cells if this is one of them, and otherwise this cell alone. */
  selectedWith(cell: CellModel): readonly CellModel[] {
    const selection = this.selection.value;
    if (selection === null) return [cell];
    const cells = this.#cells.peek();
    const ends = [cells.indexOf(selection.anchor), cells.indexOf(selection.head)];
    const selected = cells.slice(Math.min(...ends), Math.max(...ends) + 1);
    return selected.includes(cell) ? selected : [cell];
  }

  insert(side: "above" | "below", cell: CellModel, kind: CellModel["kind"], text = ""): CellModel {
    return this.#insert(side, cell, [cellWith({ kind, text })]);
  }

  /** Deletes a cell. Returns the cell to focus next, or null if the cell cannot be deleted. */
  remove(cell: CellModel): CellModel | null {
    const group = this.selectedWith(cell);
    if (!group.every((one) => this.#mayRemove(one, "deleted"))) return null;
    const index = this.#cells.peek().indexOf(group[0]!);
    this.#edit([], (cells) => cells.toSpliced(index, group.length));
    this.notice.value = { message: `${subjectOf(group)} deleted.`, canUndo: true };
    return this.#cells.peek()[index] ?? this.#cells.peek().at(-1)!;
  }

  /** Moves a cell past its neighbour. Returns the cell, or null if it cannot be moved. */
  move(direction: "up" | "down", cell: CellModel): CellModel | null {
    const [group, selection] = [this.selectedWith(cell), this.selection.peek()];
    if (!group.every((one) => this.#mayRemove(one, "moved"))) return null;
    const index = this.#cells.peek().indexOf(group[0]!);
    const others = this.#cells.peek().toSpliced(index, group.length);
    const isPassed = (one: CellModel, at: number): boolean =>
      !one.isOutsideLab && at < index === (direction === "up");
    const passed = direction === "up" ? others.findLastIndex(isPassed) : others.findIndex(isPassed);
    if (passed === -1) return null;
    this.#edit([], () => others.toSpliced(passed + (direction === "up" ? 0 : 1), 0, ...group));
    this.selection.value = selection;
    return cell;
  }

  copy(cell: CellModel): void {
    const group = this.selectedWith(cell);
    this.#copied = group.map(copyOf);
    this.notice.value = { message: `${subjectOf(group)} copied. Press v to paste.`, canUndo: false };
  }

  /** Like `remove`, but also copies the cell for `paste`. */
  cut(cell: CellModel): CellModel | null {
    const copied = this.selectedWith(cell).map(copyOf);
    const next = this.remove(cell);
    if (next) this.#copied = copied;
    return next;
  }

  paste(side: "above" | "below", cell: CellModel): CellModel {
    return this.#insert(side, cell, this.#copied.map(cellWith));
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

  /** Merges the selected cells, or else a cell with the one below. Returns the merged cell, or null if they cannot be merged. */
  merge(cell: CellModel): CellModel | null {
    const [selected, index] = [this.selectedWith(cell), this.#cells.peek().indexOf(cell)];
    const group = selected.length > 1 ? selected : this.#cells.peek().slice(index, index + 2);
    if (group.length < 2) return null;
    // If one of them belongs to the lesson, that one survives.
    const kept = group.find((one) => !isLearnerCell(one)) ?? group[0]!;
    const removed = group.filter((one) => one !== kept);
    if (!removed.every((one) => this.#mayRemove(one, "merged"))) return null;
    const text = group.map(({ source }) => source.peek()).join("\n");
    this.#edit([kept], (cells) => {
      kept.source.value = text;
      return cells.filter((each) => !removed.includes(each));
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
    const { inverse, hasTyped } = this.#restore(before);
    this.#future = [...this.#future, inverse];
    this.#changed(this.#past);
    this.#notify(hasTyped ? typedTextStays : "Undone. Press Shift+Z to redo.");
  }

  redo(): void {
    const after = this.#future.at(-1);
    if (!after) return this.#notify("Nothing to redo.");
    this.#future = this.#future.slice(0, -1);
    const { inverse, hasTyped } = this.#restore(after);
    this.#past = [...this.#past, inverse];
    this.#changed(this.#past);
    this.#notify(hasTyped ? typedTextStays : "Redone.");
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

  #insert(side: "above" | "below", cell: CellModel, added: readonly CellModel[]): CellModel {
    const index = this.#cells.peek().indexOf(cell) + (side === "below" ? 1 : 0);
    this.#edit([], (cells) => cells.toSpliced(index, 0, ...added));
    return added.at(-1)!;
  }

  /** @param changing the cells whose text the edit may change. */
  #edit(changing: readonly CellModel[], edit: (cells: readonly CellModel[]) => readonly CellModel[]): void {
    this.#past = [...this.#past, this.#apply(changing, edit)].slice(-maxUndoSteps);
    this.#future = [];
    this.notice.value = null;
    this.#changed(this.#past);
  }

  /** Returns the snapshot that undoes the edit. */
  #apply(
    changing: Iterable<CellModel>,
    edit: (cells: readonly CellModel[]) => readonly CellModel[],
  ): Snapshot {
    const [cells, before] = [this.#cells.peek(), textsOf(changing)];
    batch(() => {
      const edited = edit(cells);
      this.#cells.value = edited.length > 0 ? edited : [newCell("code")];
      this.selection.value = null;
    });
    const texts = new Map([...before].filter(([cell, text]) => cell.source.peek() !== text));
    const old = new Set(cells);
    return {
      cells,
      texts,
      after: textsOf(this.#cells.peek().filter((cell) => texts.has(cell) || !old.has(cell))),
    };
  }

  /** Restores a snapshot. Text that has been typed since stays in its cell, or else goes in a new one below. */
  #restore({ cells, texts, after }: Snapshot): { readonly inverse: Snapshot; readonly hasTyped: boolean } {
    const [now, restored] = [this.#cells.peek(), [...cells]];
    const [wanted, ids] = [new Set(cells), new Set(cells.map(({ id }) => id))];
    const typed = now.filter((cell) => {
      const text = cell.source.peek();
      const isOverwritten = !wanted.has(cell) || (texts.get(cell) ?? text) !== text;
      return isOverwritten && text !== after.get(cell) && text.trim() !== "";
    });
    const inverse = this.#apply(texts.keys(), () => {
      let position = 0;
      for (const cell of now) {
        if (ids.has(cell.id)) position = restored.findIndex(({ id }) => id === cell.id) + 1;
        if (!typed.includes(cell)) continue;
        restored.splice(
          position++,
          0,
          isLearnerCell(cell) && !ids.has(cell.id) ? cell : cellWith(copyOf(cell)),
        );
      }
      for (const [cell, text] of texts) cell.source.value = text;
      return restored;
    });
    return { inverse, hasTyped: typed.length > 0 };
  }
}

const typedTextStays = "The text that you typed since then stays. Press d twice to delete its cell.";

const textsOf = (cells: Iterable<CellModel>): ReadonlyMap<CellModel, string> =>
  new Map([...cells].map((cell) => [cell, cell.source.peek()]));

const copyOf = ({ kind, source }: CellModel): CopiedCell => ({ kind, text: source.peek() });

/** Only an empty text cell opens for editing. */
function cellWith({ kind, text }: CopiedCell): CellModel {
  const cell = newCell(kind);
  cell.source.value = text;
  if (cell.kind !== "code") cell.isEditing.value = text === "";
  return cell;
}

const subjectOf = ({ length }: readonly CellModel[]): string => (length === 1 ? "Cell" : `${length} cells`);
