/** The vote sheet after each step of a scripted run. */
import type { Trace } from "../../engine/sim/index.ts";
import type { LogSheetLens, PbftSheetLens, SheetBallot, SheetLens } from "../../protocols/core/index.ts";
import { isRecord } from "../../text/index.ts";
import { formatValue, isBallot, storedSheets, type StoredSheets } from "../../figures/index.ts";
import { logSheetAfter, withoutForecasts, type Span } from "../../figures/player/index.ts";
import {
  compareSheetBallots,
  historyOf,
  isAt,
  observersSheet,
  readLog,
  readPbft,
  withBox,
  withColumn,
  type PbftRun,
  type Sheet,
} from "../../figures/sheet/index.ts";

export function sheetsOf(
  { names, events }: Trace,
  steps: readonly Span[],
  lens: SheetLens<unknown>,
): StoredSheets {
  const ballots = historyOf({ names, events }, lens).heads.map(({ ballot }) => ballot);
  const falseDecisions = falseDecisionsIn({ names, events }, lens, ballots);
  const sheetAfter = ({ from, to }: Span): Sheet => {
    const sheet = falseDecisions
      .filter(({ at }) => at < to)
      .reduce(
        (marked, { column, by, value }) => withColumn(marked, column, { falseDecision: { by, value } }),
        observersSheet(historyOf({ names, events: events.slice(0, to) }, lens, ballots)),
      );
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
  return storedSheets([{ from: 0, to: 0 }, ...steps].map(sheetAfter).map(withoutForecasts));
}

export function logSheetsOf(
  { names, events }: Trace,
  steps: readonly Span[],
  lens: LogSheetLens<unknown, unknown>,
): { readonly sheets: StoredSheets; readonly values: readonly string[] } {
  const whole = readLog({ names, events }, lens);
  const rest = whole.sheet.slots!.find(({ isRest }) => isRest)!.number;
  const places = whole.places.filter(({ slot }) => slot < Math.max(1, rest));
  const sheetAfter = (span: Span): Sheet => logSheetAfter({ names, events }, span, lens, places);
  const sheets = storedSheets([{ from: 0, to: 0 }, ...steps].map(sheetAfter).map(withoutForecasts));
  return { sheets, values: whole.values };
}

export function pbftSheetsOf(
  run: PbftRun,
  steps: readonly Span[],
  lens: PbftSheetLens<unknown>,
): StoredSheets {
  const { places } = readPbft(run, lens);
  const sheetAfter = ({ from, to }: Span): Sheet => {
    const { sheet } = readPbft({ ...run, events: run.events.slice(0, to) }, lens, places);
    // A step happens in its node's box for the first message that it receives or sends.
    const event = run.events.slice(from, to).find((one) => one.kind === "send" || one.kind === "deliver");
    const act = event && lens.read(event.message);
    const column = places.findIndex((place) =>
      act?.kind === "viewChange" ? place.view === act.view : act !== undefined && isAt(place, act),
    );
    return column === -1 ? sheet : withBox(sheet, event!.node, column, { isNew: true });
  };
  return storedSheets([{ from: 0, to: 0 }, ...steps].map(sheetAfter));
}

/** The decisions for which no quorum had voted when they were made. `at` is the position of the event. */
function falseDecisionsIn(
  { names, events }: Pick<Trace, "names" | "events">,
  lens: SheetLens<unknown>,
  ballots: readonly SheetBallot[],
) {
  return events.flatMap((event, at) => {
    if (event.kind !== "decide" || ballots.length === 0) return [];
    const { decision, node } = event;
    const { ballot, value: decided } =
      isRecord(decision) && "value" in decision ? decision : { ballot: undefined, value: decision };
    const value = formatValue(decided, Infinity);
    const history = historyOf({ names, events: events.slice(0, at) }, lens, ballots);
    const { columns } = observersSheet(history);
    const named =
      typeof ballot === "number" || isBallot(ballot)
        ? ballots.findIndex((other) => compareSheetBallots(other, ballot) === 0)
        : -1;
    // A bare value may have been chosen at any ballot. If it was not, the last message that its node heard is to blame.
    const candidates = named === -1 ? columns : [columns[named]!];
    if (candidates.some(({ verdict }) => verdict.kind === "chosen" && verdict.values.includes(value)))
      return [];
    const heard = history.received.findLast(({ to, column }) => to === node && column !== -1);
    const column = named === -1 ? (heard?.column ?? ballots.length - 1) : named;
    return { at, column, by: names[node]!, value };
  });
}
