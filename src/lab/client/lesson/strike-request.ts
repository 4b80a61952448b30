/** Leads from a listing to the player, further down, that strikes its lines. */
import { signal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { CodeCellModel } from "../model/cell.ts";
import type { LessonModel } from "../model/lesson.ts";
import { caveatOf, shownOutputs } from "../model/stored.ts";
import { playersIn } from "../outputs/isolated-html.tsx";
import { strikeLine } from "../player/mount.tsx";
import { pushHistory } from "../ui/tab-history.ts";
import { cellElement, select } from "./focus.ts";

/** A request waits here, because the player's cell may have yet to be revealed, rendered or run. */
const strikeRequest = signal<{ readonly cell: CodeCellModel; readonly letter: string | null } | null>(null);

/** The cell that strikes the lines of a class that this listing declares. */
export function strikingCell(model: LessonModel, listing: CodeCellModel): CodeCellModel | undefined {
  if (listing.checkedBy === null) return undefined;
  const classes = [...listing.source.peek().matchAll(/\bclass\s+(\w+)/g)].map(([, name]) => name);
  return model.codeCells.find(({ source }) =>
    classes.includes(/\.strike\(\s*(\w+)/.exec(source.peek())?.[1]),
  );
}

/** @param letter null to go to the player's letters without choosing one. */
export function requestStrike(model: LessonModel, listing: CodeCellModel, letter: string | null): void {
  const cell = strikingCell(model, listing);
  if (cell === undefined) return;
  // Back returns to the listing.
  pushHistory();
  cellElement(cell.id)?.scrollIntoView();
  strikeRequest.value = { cell, letter };
}

/** Passes a request for this cell to its player, as soon as it shows one that has the letter. */
export function useStrikeRequest(cell: CodeCellModel): void {
  const request = strikeRequest.value?.cell === cell ? strikeRequest.value : null;
  const outputs = request && caveatOf(cell) !== "uses your code" ? shownOutputs(cell) : null;
  useEffect(() => {
    if (request === null) return undefined;
    const players = [...(cellElement(cell.id)?.querySelectorAll(".of-course") ?? [])].flatMap(playersIn);
    if (outputs !== null && players.some((player) => strikeLine(player, request.letter))) {
      strikeRequest.value = null;
      return undefined;
    }
    select(cell.id, "stay");
    // A reader who has moved on must not be pulled back when the cell runs.
    const dropIfElsewhere = ({ target }: FocusEvent): void => {
      if (!cellElement(cell.id)?.contains(target as Node)) strikeRequest.value = null;
    };
    addEventListener("focusin", dropIfElsewhere);
    return () => removeEventListener("focusin", dropIfElsewhere);
  }, [request, outputs]);
}
