import type { Sheet } from "../sheet/sheet.ts";
import type { Move, Playback } from "./data.ts";
import { sheetAt } from "./listing.ts";

/** The sheet after `step` of these moves and after the last of them, or undefined if the run is not played on a sheet. */
export function votesAt({ votes, listing, values }: Playback, moves: readonly Move[], step: number) {
  const sheets = votes?.sheets ?? listing?.sheets;
  if (sheets === undefined) return undefined;
  const after = (count: number): Sheet => sheetAt(sheets, moves[count - 1]?.to ?? 0);
  return { sheet: after(step), last: after(moves.length), values: votes?.values ?? values };
}
