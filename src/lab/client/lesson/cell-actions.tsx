import type { ComponentChildren } from "preact";
import { isLearnerCell, isEdited, type CellModel, type CodeCellModel, isPending } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { editCell } from "./commands.ts";
import { select, showResult } from "./focus.ts";
import { interruptShortcut, shortcutName } from "../ui/key-names.ts";

export interface LessonProps {
  readonly model: LessonModel;
}

export interface CellProps<Cell = CellModel> extends LessonProps {
  readonly cell: Cell;
}

export interface CodeCellProps extends CellProps<CodeCellModel> {
  /** The cell's one-based position among the lesson's code cells. */
  readonly position: number;
}

/** Deletes a cell, and selects its neighbour. */
export function deleteCell(model: LessonModel, cell: CellModel): void {
  const next = model.edits.remove(cell);
  if (next) select(next.id);
}

/** The action buttons of a cell. Only the learner's own cells can be moved or deleted. */
export function CellActions({ cell, model }: CellProps) {
  const add = (kind: CellModel["kind"]) => () => editCell(model.edits.insert("below", cell, kind));
  const move = (direction: "up" | "down") => () => model.edits.move(direction, cell) && select(cell.id);
  return (
    <>
      {cell.kind !== "code" && (
        <Action label="Edit this text" keys="Enter" act={() => editCell(cell)}>
          edit
        </Action>
      )}
      <Action label="Add a code cell below" keys="b" act={add("code")}>
        + code
      </Action>
      <Action label="Add a text cell below" keys="t" act={add("markdown")}>
        + text
      </Action>
      <RestoreCellButton cell={cell} model={model} />
      {isLearnerCell(cell) && (
        <>
          <Action label="Move this cell up" keys={shortcutName("Ctrl", "Shift", "↑")} act={move("up")}>
            up
          </Action>
          <Action label="Move this cell down" keys={shortcutName("Ctrl", "Shift", "↓")} act={move("down")}>
            down
          </Action>
          <Action label="Delete this cell" keys="d d" act={() => deleteCell(model, cell)}>
            delete
          </Action>
        </>
      )}
    </>
  );
}

/** Restores the lesson's text in one cell. */
export function RestoreCellButton({ cell, model }: CellProps) {
  if (!isEdited(cell)) return null;
  return (
    <span class="as-it-came">
      <Action
        label="Restore the lesson’s original text in this cell"
        keys="r"
        act={() => model.edits.restore(cell)}
      >
        restore
      </Action>
    </span>
  );
}

interface ActionProps {
  readonly label: string;
  /** The equivalent keyboard shortcut. */
  readonly keys: string;
  readonly act: () => void;
  readonly children: ComponentChildren;
}

/** A button for pointers and screen readers. It is left out of the tab order, because it has a shortcut. */
function Action({ label, keys, act, children }: ActionProps) {
  return (
    <button
      type="button"
      tabIndex={-1}
      onClick={act}
      aria-label={label}
      aria-keyshortcuts={keys}
      title={`${label} (${keys})`}
    >
      {children}
    </button>
  );
}

/** Runs the cell, or interrupts it if it is queued or running. */
export function RunButton({ cell, model, position }: CodeCellProps) {
  const isWorking = isPending(cell);
  const press = ({ detail: clicks }: MouseEvent) => {
    if (!isWorking) {
      model.run(cell);
      showResult(cell.id);
    }
    // Do not treat the second click of a double click as an interrupt.
    else if (clicks < 2) void model.runner.interrupt();
  };
  return (
    <button
      type="button"
      class="run"
      onClick={press}
      onMouseDown={isWorking ? keepFocus : undefined}
      aria-label={isWorking ? `Interrupt code cell ${position}` : `Run code cell ${position}`}
      title={
        isWorking ? `Interrupt (${interruptShortcut})` : `Run this cell (${shortcutName("Ctrl", "Enter")})`
      }
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={isWorking ? "M3.5 3.5h9v9h-9z" : "M4.5 2.8v10.4L13 8z"} />
      </svg>
    </button>
  );
}

/** Stops a click from moving the focus, so that the cursor stays in the editor. */
export const keepFocus = (event: Event): void => event.preventDefault();
