/** The vote sheets on which the run of a log is played. */
import { endOfStep, type Trace } from "../../engine/sim/index.ts";
import type { LogSheetLens, NodeId, Time } from "../../protocols/core/index.ts";
import type { Playback } from "../playback/data.ts";
import { storedSheets } from "../playback/listing.ts";
import { compareSheetBallots, type Log } from "../sheet/history.ts";
import { beginsWithVotes, changesMembers, logEventsIn, valuesIn } from "../sheet/log-events.ts";
import { logLensFor } from "../sheet/log-lens.ts";
import { hasWholeBounds, readLog, type LogPlace } from "../sheet/log.ts";
import { distinct, withBox, type Column, type Sheet, type Slot } from "../sheet/sheet.ts";
import { localSheets } from "./local-sheets.ts";

type Lens = LogSheetLens<unknown, unknown>;
type Votes = NonNullable<Playback["votes"]>;

/** The events of one step. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** The sheet after a step, which happens in the box of the vote that it sends or receives. */
export function logSheetAfter(
  { names, events }: Log,
  { from, to }: Span,
  lens: Lens,
  places: readonly LogPlace[],
): Sheet {
  const { sheet, places: shown } = readLog({ names, events: events.slice(0, to) }, lens, { places });
  const [vote] = events
    .slice(from, to)
    .flatMap((event) =>
      event.kind === "send" || event.kind === "deliver"
        ? lens
            .read(event.message)
            .flatMap((act) =>
              act.kind === "vote" ? { ...act, voter: "from" in event ? event.from : event.node } : [],
            )
        : [],
    );
  const column = shown.findIndex(
    ({ slot, ballot }) => slot === vote?.slot && compareSheetBallots(ballot, vote.ballot) === 0,
  );
  return column === -1 ? sheet : withBox(sheet, lens.voters.indexOf(vote!.voter), column, { isNew: true });
}

/** Any verdict but "chosen" assumes that the rules are kept. */
export function withoutForecasts(sheet: Sheet): Sheet {
  const told = <T extends Column | Slot>(part: T): T =>
    part.verdict.kind === "chosen" ? part : { ...part, verdict: { kind: "withheld", values: [] } };
  return { ...sheet, columns: sheet.columns.map(told), ...(sheet.slots && { slots: sheet.slots.map(told) }) };
}

/** A chain of a playback's situations: the run from its beginning, or a branch from its answer on. */
interface Chain {
  readonly trace: Trace;
  /** For each step, the position of its first event, and the situation to which it leads. */
  readonly steps: readonly { readonly event: number; readonly to: number }[];
}

/** The period and the slots that a player shows. */
interface Extent {
  readonly from?: Time;
  readonly until?: Time;
  readonly slots?: { readonly from?: number; readonly to?: number };
}

/** Collects the chains of a playback, and then draws them all with the same columns and colours. */
export class SheetRecorder {
  readonly #lens: Lens;
  readonly #extent: Extent;
  /** In the order of their colours in the figures of the run. */
  readonly #values: readonly string[];
  readonly #chains: Chain[] = [];

  /** @throws RangeError if the run cannot be drawn on the sheets of a log. */
  constructor(trace: Trace, extent: Extent) {
    const lens = logLensFor(trace, undefined);
    if (lens === undefined || changesMembers(trace.events, lens) || beginsWithVotes(logEventsIn(trace, lens)))
      throw new RangeError(
        '`picture: "sheet"` needs a run of Multi-Paxos that begins with empty logs and keeps its members.',
      );
    if (!hasWholeBounds(extent.slots ?? {}))
      throw new RangeError("`from` and `to` in `slots` must be whole numbers.");
    this.#lens = lens;
    this.#extent = extent;
    this.#values = valuesIn(logEventsIn(trace, lens));
  }

  /** The run from its beginning comes first. */
  add(chain: Chain): void {
    this.#chains.push(chain);
  }

  /** One frame for each of the situations, including those that no step leads to. */
  votes(situations: number): Votes {
    const { from = 0, until = Infinity } = this.#extent;
    const places = this.#places();
    const { trace: first } = this.#chains[0]!;
    const start = first.events.findLastIndex(({ at }) => at < from) + 1;
    const frames = Array<Sheet>(situations).fill(
      logSheetAfter(first, { from: start, to: start }, this.#lens, places),
    );
    for (const { trace, steps } of this.#chains)
      for (const [index, { event, to }] of steps.entries()) {
        // Nodes that are not drawn have no steps, so the last frame catches up with them.
        const end = trace.events.findLastIndex(({ at }) => at <= until) + 1;
        const span =
          index === steps.length - 1
            ? { from: end, to: end }
            : { from: event, to: endOfStep(trace.events, event) };
        frames[to] = logSheetAfter(trace, span, this.#lens, places);
      }
    const values = this.#chains.flatMap(({ trace }) => valuesIn(logEventsIn(trace, this.#lens)));
    return {
      sheets: storedSheets(frames.map(withoutForecasts)),
      values: distinct([...this.#values, ...values]),
    };
  }

  /** The frames of a node's local view. */
  seenBy(node: NodeId, seen: Trace, steps: readonly { readonly event: number }[]): Votes {
    const ends = [steps[0]!.event, ...steps.map(({ event }) => endOfStep(seen.events, event))];
    return {
      sheets: storedSheets(localSheets(node, seen, ends, this.#lens, this.#extent.slots)),
      values: this.#values,
    };
  }

  /** The columns of the slots in which a node votes or applies a command during the period. */
  #places(): readonly LogPlace[] {
    const { from = 0, until = Infinity, slots } = this.#extent;
    const logs = this.#chains.map(({ trace: { names, events } }) => ({
      names,
      events: events.filter(({ at }) => at <= until),
    }));
    const busy = logs
      .flatMap(({ events }) =>
        logEventsIn({ names: [], events: events.filter(({ at }) => at >= from) }, this.#lens),
      )
      .flatMap((event) => {
        if (event.kind === "decide") return event.decision.slot;
        return event.kind === "send" && "slot" in event.message ? event.message.slot : [];
      });
    const view = busy.length === 0 ? {} : { from: Math.min(...busy), to: Math.max(...busy) };
    const places = logs.flatMap((log) => readLog(log, this.#lens, { ...view, ...slots }).places);
    if (places.length === 0)
      throw new RangeError("The run has no ballot in the slots that the player shows.");
    return places;
  }
}
