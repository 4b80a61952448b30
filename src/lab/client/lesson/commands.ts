import type { Signal } from "@preact/signals";
import { editors } from "../editor/lazy.ts";
import { anywhere, commandMode, type Command } from "./keys.ts";
import { isLearnerCell, type CellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import type { Find } from "./find-bar.tsx";
import { printWhenDrawn } from "../outputs/printing.ts";
import { answerTo } from "../question/settling.ts";
import type { Spoilers } from "../question/spoilers.ts";
import {
  showResult,
  cellInWindow,
  focusChoices,
  editorOf,
  select,
  stepThroughRun,
  focusEditor,
} from "./focus.ts";
import { shortcutName } from "../ui/key-names.ts";

/** The state that a keyboard command acts on. */
export interface CommandContext {
  readonly model: LessonModel;
  readonly spoilers: Spoilers;
  readonly find: Find;
  readonly isListOpen: Signal<boolean>;
  /** The cell that has the focus. */
  readonly cell: CellModel | null;
  readonly isWriting: boolean;
}

type LessonCommand = Command<CommandContext>;
type CellContext = CommandContext & { readonly cell: CellModel };

/** Wraps a handler so that it does nothing unless a cell has the focus. */
const onCell =
  (run: (context: CellContext) => void) =>
  (context: CommandContext): void => {
    if (context.cell) run({ ...context, cell: context.cell });
  };

/** A command for a cell that is selected but not being edited (Jupyter's command mode). */
const onSelected = (
  key: string,
  description: string,
  run: (context: CellContext) => void,
): LessonCommand => ({
  keys: [key],
  description,
  where: ["cell"],
  run: onCell(run),
});

/** A command that changes cells. The cell that `change` returns gets the focus. */
const editing = (
  key: string,
  description: string,
  change: (edits: LessonModel["edits"], cell: CellModel) => CellModel | null,
): LessonCommand =>
  onSelected(key, description, ({ model, cell }) => {
    const next = change(model.edits, cell);
    if (next) select(next.id);
  });

const running: readonly LessonCommand[] = [
  {
    keys: ["Shift-Enter"],
    description: "Run the cell and move to the next",
    where: ["editor", "cell"],
    run: onCell((context) => {
      runCell(context);
      advance(context);
    }),
  },
  { keys: ["Ctrl-Enter"], description: "Run the cell", where: ["editor", "cell"], run: onCell(runCell) },
  {
    keys: ["Alt-Enter"],
    description: "Run the cell and add one below",
    where: ["editor", "cell"],
    run: onCell((context) => {
      runCell(context);
      focusEditor(context.model.edits.insert("below", context.cell, "code").id);
    }),
  },
  {
    keys: ["Alt-i", "Ctrl-.", "i i"],
    description: "Interrupt the running cell",
    where: anywhere,
    run: ({ model }) => void model.runner.interrupt(),
  },
  {
    keys: ["0 0"],
    description: "Restart the kernel",
    where: commandMode,
    run: ({ model }) => void model.runner.restart(),
  },
];

const moving: readonly LessonCommand[] = [
  onSelected("Enter", "Edit the cell", enter),
  {
    keys: ["Escape"],
    description: "Leave the editor or the player",
    where: ["editor", "cell"],
    run: onCell(leave),
  },
  {
    keys: ["ArrowDown", "j"],
    description: "Go to the next cell",
    where: commandMode,
    run: (context) => step(context, 1),
  },
  {
    keys: ["ArrowUp", "k"],
    description: "Go to the previous cell",
    where: commandMode,
    run: (context) => step(context, -1),
  },
  {
    keys: ["Shift-ArrowDown", "J"],
    description: "Select the next cell too",
    where: ["cell"],
    run: onCell((context) => extendSelection(context, 1)),
  },
  {
    keys: ["Shift-ArrowUp", "K"],
    description: "Select the previous cell too",
    where: ["cell"],
    run: onCell((context) => extendSelection(context, -1)),
  },
  {
    keys: ["q"],
    description: "Go to the next unanswered question",
    where: commandMode,
    run: goToQuestion,
  },
  onSelected("ArrowRight", "Step forward in the cell’s player", ({ model, cell }) =>
    stepThroughRun(model.cells.peek(), cell),
  ),
  {
    keys: ["Ctrl-f", "f"],
    description: `Find in the lesson (press ${shortcutName("Ctrl", "F")} again for the browser’s search)`,
    where: ["editor", "cell", "page"],
    run: ({ find }) => find.open(),
  },
];

const changing: readonly LessonCommand[] = [
  editing("a", "Add a cell above", (edits, cell) => edits.insert("above", cell, "code")),
  editing("b", "Add a cell below", (edits, cell) => edits.insert("below", cell, "code")),
  onSelected("t", "Add a text cell below and edit it", ({ model, cell }) =>
    editCell(model.edits.insert("below", cell, "markdown")),
  ),
  onSelected("r", "Restore the cell’s original text", ({ model, cell }) => model.edits.restore(cell)),
  editing("d d", "Delete the cell", (edits, cell) => edits.remove(cell)),
  editing("Ctrl-Shift-ArrowUp", "Move the cell up", (edits, cell) => edits.move("up", cell)),
  editing("Ctrl-Shift-ArrowDown", "Move the cell down", (edits, cell) => edits.move("down", cell)),
  {
    keys: ["z", "Ctrl-z"],
    description: "Undo the last cell operation",
    where: commandMode,
    run: (context) => undoOrRedo(context, "undo"),
  },
  {
    keys: ["Z", "Ctrl-Z"],
    description: "Redo the cell operation",
    where: commandMode,
    run: (context) => undoOrRedo(context, "redo"),
  },
  editing("x", "Cut the cell", (edits, cell) => edits.cut(cell)),
  onSelected("c", "Copy the cell", ({ model, cell }) => model.edits.copy(cell)),
  editing("v", "Paste below", (edits, cell) => edits.paste("below", cell)),
  editing("V", "Paste above", (edits, cell) => edits.paste("above", cell)),
  editing("m", "Convert the cell to text", (edits, cell) => edits.convert("markdown", cell)),
  editing("y", "Convert the cell to code", (edits, cell) => edits.convert("code", cell)),
  editing("M", "Merge with the cell below", (edits, cell) => edits.merge(cell)),
  { keys: ["Ctrl-_"], description: "Split the cell at the cursor", where: ["editor"], run: onCell(split) },
];

const others: readonly LessonCommand[] = [
  {
    keys: ["Ctrl-s", "s"],
    description: "Save now",
    where: anywhere,
    run: ({ model }) => void model.saver.save(),
  },
  {
    keys: ["Ctrl-p"],
    description: "Print with all outputs",
    where: anywhere,
    run: () => void printWhenDrawn(),
  },
  {
    keys: ["?", "h"],
    description: "Show this list",
    where: commandMode,
    run: ({ isListOpen }) => (isListOpen.value = true),
  },
];

/** All commands, grouped as in the shortcuts dialog. */
export const lessonCommands: readonly {
  readonly title: string;
  readonly commands: readonly LessonCommand[];
}[] = [
  { title: "Run", commands: running },
  { title: "Move", commands: moving },
  { title: "Edit cells", commands: changing },
  { title: "Other", commands: others },
];

function runCell({ model, cell }: CellContext): void {
  for (const one of model.edits.selectedWith(cell)) if (one.kind === "code") model.run(one);
  if (cell.kind !== "code") {
    if (cell.isEditing.peek()) leave({ cell });
    return;
  }
  closePopups(cell);
  showResult(cell.id);
}

function closePopups({ id }: CellModel): void {
  const editor = editorOf(id);
  if (editor) editors.peek()?.closePopups(editor);
}

/**
 * Moves to the next cell, and stays in edit mode if that cell is code. When leaving a code cell it does not scroll, so
 * that the cell's output stays visible. After the last cell it adds one, unless that is a lesson's closing text.
 */
function advance({ model, spoilers, cell: focused, isWriting }: CellContext): void {
  const [cells, cell] = [spoilers.visibleCells, model.edits.selectedWith(focused).at(-1)!];
  const next = cells[cells.indexOf(cell) + 1];
  const mode = cell.kind === "code" ? "stay" : "scroll";
  if (cell === model.cells.peek().at(-1) && (cell.kind === "code" || isLearnerCell(cell)))
    return focusEditor(model.edits.insert("below", cell, "code").id, mode);
  if (next === undefined) return;
  if (next.kind === "code" && isWriting && next.isCodeShown.peek()) focusEditor(next.id, mode);
  else select(next.id, mode);
}

/** Focuses a question's choices, or else edits the cell. */
function enter({ cell }: CellContext): void {
  if (cell.kind !== "code" && cell.question.peek()) focusChoices(cell.id);
  else editCell(cell);
}

/** Goes to the next unanswered question, wrapping around at the end. */
function goToQuestion({ spoilers, cell }: CommandContext): void {
  const cells = spoilers.visibleCells;
  const from = cells.indexOf(cell ?? cellInWindow(cells)!) + (cell ? 1 : 0);
  const isOpen = (each: CellModel): boolean =>
    each.kind !== "code" && each.question.peek() !== null && answerTo(each) === null;
  const next = [...cells.slice(from), ...cells.slice(0, from)].find(isOpen);
  if (next) focusChoices(next.id);
}

/** Opens the cell's editor and focuses it. */
export function editCell(cell: CellModel): void {
  // A raw cell has no editor.
  if (cell.kind === "raw") return;
  if (cell.kind === "code") cell.isCodeShown.value = true;
  else cell.isEditing.value = true;
  focusEditor(cell.id);
}

function leave({ cell }: Pick<CellContext, "cell">): void {
  closePopups(cell);
  if (cell.kind !== "code") cell.isEditing.value = false;
  select(cell.id);
}

function step({ spoilers, cell }: CommandContext, by: 1 | -1): void {
  const cells = spoilers.visibleCells;
  const next = cell ? cells[cells.indexOf(cell) + by] : cellInWindow(cells);
  if (next) select(next.id);
}

function extendSelection({ model, spoilers, cell }: CellContext, by: 1 | -1): void {
  const next = spoilers.visibleCells[spoilers.visibleCells.indexOf(cell) + by];
  if (!next) return;
  model.edits.select(cell, next);
  select(next.id);
}

/** Undoes or redoes an edit, and selects a cell that reappears, or a neighbour if the selected cell disappears. */
function undoOrRedo({ model, cell }: CommandContext, mode: "undo" | "redo"): void {
  const before = model.cells.peek();
  model.edits[mode]();
  const after = model.cells.peek();
  const back = after.find((each) => !before.includes(each));
  const context = cell ? before.indexOf(cell) : 0;
  const next = back ?? (cell && after.includes(cell) ? cell : after[Math.min(context, after.length - 1)]);
  if (next && before !== after) select(next.id);
}

function split({ model, cell }: CellContext): void {
  const editor = editorOf(cell.id);
  if (editor) focusEditor(model.edits.split(cell, editor.state.selection.main.head).id);
}
