/** The vote sheet after each step of a scripted run. */
import type { Trace } from "../../engine/sim/index.ts";
import { sameData, type SheetLens } from "../../protocols/core/index.ts";
import type { StoredSheets } from "../../figures/index.ts";
import {
  compareSheetBallots,
  historyOf,
  observersSheet,
  withBox,
  type Column,
  type Sheet,
} from "../../figures/sheet/index.ts";

/** The events of one step. */
interface Span {
  readonly from: number;
  readonly to: number;
}

export function sheetsOf(
  { names, events }: Trace,
  steps: readonly Span[],
  lens: SheetLens<unknown>,
): StoredSheets {
  const ballots = historyOf({ names, events }, lens).heads.map(({ ballot }) => ballot);
  const sheetAfter = ({ from, to }: Span): Sheet => {
    const sheet = observersSheet(historyOf({ names, events: events.slice(0, to) }, lens, ballots));
    const own = events.slice(from, to);
    // A step happens in the box of the promise or vote that it sends or receives.
    const [place] = own.flatMap((event) =>
      event.kind === "send" || event.kind === "deliver"
        ? lens
            .read(event.message)
            .filter(({ kind }) => kind === "promise" || kind === "vote")
            .map(({ ballot }) => ({ voter: event.kind === "send" ? event.node : event.from, ballot }))
        : [],
    );
    if (place === undefined || !lens.voters.includes(place.voter)) return sheet;
    const column = ballots.findIndex((ballot) => compareSheetBallots(ballot, place.ballot) === 0);
    return withBox(sheet, lens.voters.indexOf(place.voter), column, { isNew: true });
  };
  const columns: Column[] = [];
  function indexOf(whole: Column): number {
    // Any other verdict assumes that the rules are kept.
    const column: Column =
      whole.verdict.kind === "chosen" ? whole : { ...whole, verdict: { kind: "withheld", values: [] } };
    const index = columns.findIndex((other) => sameData(other, column));
    return index === -1 ? columns.push(column) - 1 : index;
  }
  const frames = [{ from: 0, to: 0 }, ...steps]
    .map(sheetAfter)
    .map((sheet) => ({ rows: sheet.rows, columns: sheet.columns.map(indexOf) }));
  return { columns, frames };
}
