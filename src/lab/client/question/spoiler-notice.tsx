import type { CellProps } from "../lesson/cell-actions.tsx";
import { select } from "../lesson/focus.ts";
import { Button } from "../ui/controls.tsx";
import { translate } from "../ui/reading-language.ts";
import { heldIn } from "./settling.ts";

/** Stands in for what is hidden. `cell` is the open question or game; a question has its own button to skip it. */
export function SpoilerNotice({ cell, model }: CellProps) {
  if (heldIn(model, cell))
    return <p class="spoiler-notice">The lesson continues here when the instructor reveals the answer.</p>;
  if (cell.kind !== "code")
    return <p class="spoiler-notice">{translate("Answer or skip the question above to read on.")}</p>;
  const skip = () => {
    // This button is about to disappear, so the focus moves to the game, from where Tab leads to the revealed text.
    select(cell.id, "stay");
    model.reveal(cell);
  };
  return (
    <p class="spoiler-notice">
      {translate("Play the game above to read on.")}{" "}
      <Button onClick={skip}>{translate("Skip the game")}</Button>
    </p>
  );
}
