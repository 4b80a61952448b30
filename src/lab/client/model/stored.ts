import type { Output } from "../../host/lessons.ts";
import type { CodeCellModel } from "./cell.ts";
import { isPlayed } from "./games.ts";

/** Whether the cell shows the outputs that the lesson ships with. They stay until its first run prints something or ends. */
export const showsStored = ({ stored, outputs, run, earlier }: CodeCellModel): boolean =>
  stored.value.length > 0 &&
  outputs.value.outputs.length === 0 &&
  run.value.kind !== "finished" &&
  earlier.value === null;

/** The cell's caveat, if it shows outputs that the lesson ships with. Turning a knob replaces those with a real run. */
export function caveatOf(cell: CodeCellModel): CodeCellModel["storedCaveat"]["value"] {
  const caveat = cell.storedCaveat.value;
  if (caveat === null || cell.overrides.value?.outputs) return null;
  const isStoredGame = cell.isGame && (cell.run.value.kind === "never" || isPlayed(cell));
  return isStoredGame || showsStored(cell) ? caveat : null;
}

export const shownOutputs = (cell: CodeCellModel): readonly Output[] =>
  showsStored(cell) ? cell.stored.value : cell.outputs.value.outputs;
