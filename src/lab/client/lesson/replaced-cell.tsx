import { useEditors } from "../editor/lazy.ts";
import { isEdited, isLearnerCell, type CellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { isReplacementOf } from "../../shared/cells.ts";
import { Button } from "../ui/controls.tsx";
import { deleteCell, type CellProps } from "./cell-actions.tsx";
import { select } from "./focus.ts";

/** The learner's version of a cell that an update has replaced, with its differences from the cell above highlighted. */
export function ReplacedCell({ cell, model }: CellProps) {
  const editors = useEditors(true);
  const cells = model.cells.value;
  const above = cells.slice(0, cells.indexOf(cell)).findLast((other) => !isLearnerCell(other));
  // A later update may have removed that cell.
  const current = above && isReplacementOf(cell.id, above.id) ? above : undefined;
  return (
    <section
      class="replaced-cell"
      data-cell={cell.id}
      tabIndex={-1}
      aria-label="Your version from before the update"
    >
      <p>
        <strong>Your version from before the update.</strong>{" "}
        {current && "The lesson has changed, and now uses the version above."}
      </p>
      <p class="choice">
        {current && <Button onClick={() => restore(model, cell, current)}>Restore my version</Button>}
        <Button onClick={() => deleteCell(model, cell)}>Delete my version</Button>
      </p>
      {editors && (
        <editors.ReadOnlyCode
          text={cell.source.value}
          label="Your version"
          comparedWith={(current ?? cell).source.value}
          isProse={current?.kind === "markdown"}
        />
      )}
    </section>
  );
}

/** If the learner has edited the cell again since the update, the two texts change places, so that neither is lost. */
function restore(model: LessonModel, replaced: CellModel, current: CellModel): void {
  model.edits.replace("Restored your version.", () => {
    const [text, isKept] = [replaced.source.peek(), isEdited(current)];
    if (isKept) replaced.source.value = current.source.peek();
    current.source.value = text;
    return model.cells.peek().filter((cell) => isKept || cell !== replaced);
  });
  select(current.id);
}
