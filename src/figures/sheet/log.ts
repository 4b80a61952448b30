/** A replicated log as one vote sheet for each slot. Each is read as a run of single-decree Paxos, with two more rules. */
import type { LogSheetLens, SheetBallot } from "../../protocols/core/index.ts";
import { compareSheetBallots, defaultLabel, historyOf, type History, type Log } from "./history.ts";
import { actsInSlot, logEventsIn, type Act, type LogEvent } from "./log-events.ts";
import { observersSheet } from "./observer.ts";
import { proposersSheet } from "./proposer.ts";
import {
  distinct,
  type Box,
  type Column,
  type Row,
  type Sheet,
  type Slot,
  type SlotVerdict,
} from "./sheet.ts";

/** A column of a log's sheet. */
export interface LogPlace {
  readonly slot: number;
  readonly ballot: SheetBallot;
}

export interface LogView {
  /** A ballot's label. The sheet then shows only what the promises for that ballot tell its leader. */
  readonly seenBy?: string | undefined;
  /** The first and the last slot to show. Default: all, up to the first unused one. */
  readonly from?: number | undefined;
  readonly to?: number | undefined;
  /** The columns to show, even before they are used, so that nothing moves while a run is played. */
  readonly places?: readonly LogPlace[] | undefined;
}

export interface LogReading {
  readonly sheet: Sheet;
  /** One for each column of the sheet. */
  readonly places: readonly LogPlace[];
  /** In the order in which they are first proposed. */
  readonly values: readonly string[];
}

/** The work grows with the square of this number. */
export const maxSlots = 200;

/** The sheet of one slot, with a column for every ballot. */
interface SlotSheet {
  readonly number: number;
  readonly history: History;
  readonly sheet: Sheet;
}

/** @throws RangeError if there are too many slots or ballots, or `seenBy` is not one of the ballots. */
export function readLog(log: Log, lens: LogSheetLens<unknown, unknown>, view: LogView = {}): LogReading {
  const { seenBy, from = 0, to = Infinity, places } = view;
  const events = logEventsIn(log, lens);
  const [first, last] = seenBy === undefined ? [0, lastSlotIn(events)] : slotsReportedTo(seenBy, events);
  const end = Math.max(last + 1, ...(places ?? []).map(({ slot }) => slot));
  if (end - first > maxSlots)
    throw new RangeError(
      `A vote sheet has at most ${maxSlots} slots, but this run has ${end - first}. End it earlier with "until".`,
    );
  const all = Array.from({ length: end + 1 - first }, (_, nth): SlotSheet => {
    const number = first + nth;
    const reserved = (places ?? []).flatMap(({ slot, ballot }) => (slot === number ? ballot : []));
    const history = historyIn(number, { names: log.names, events }, lens, reserved);
    const own = history.heads.findIndex(({ label }) => label === seenBy);
    const sheet = own === -1 ? observed(number, history, events) : proposersSheet(history, own);
    return { number, history, sheet };
  });
  const shown = all.filter(
    ({ number }) => from <= number && number <= to && (places?.some(({ slot }) => slot === number) ?? true),
  );
  const kept = shown.flatMap((slot) => columnsOf(slot, events, view).map((column) => ({ slot, column })));
  const columns = kept.map(({ slot, column }) => {
    const indexOf = (other: number): number =>
      kept.findIndex((one) => one.slot === slot && one.column === other);
    return { ...renumbered(slot.sheet.columns[column]!, indexOf), slot: slot.number };
  });
  const slots = shown.map((slot): Slot => ({
    number: slot.number,
    ...(slot.number === last + 1 && places === undefined && { isRest: true }),
    verdict: verdictOf(slot, all),
    applied: lens.voters.map((node) => (seenBy === undefined ? appliedBy(node, slot, events) : null)),
  }));
  const rows = all[0]!.sheet.rows.map((row, index): Row => {
    const promised =
      seenBy === undefined ? promiseOf(lens.voters[index]!, events) : row.status ? undefined : seenBy;
    return { ...row, ...(promised !== undefined && { promised }) };
  });
  return {
    sheet: { rows, columns, slots },
    places: kept.map(({ slot, column }) => ({
      slot: slot.number,
      ballot: slot.history.heads[column]!.ballot,
    })),
    values: distinct(
      all
        .flatMap(({ history }) => history.deeds)
        .sort((a, b) => a.at - b.at)
        .flatMap(({ value, last: vote }) => value ?? vote?.value ?? []),
    ),
  };
}

const sentIn = (events: readonly LogEvent[]) =>
  events.flatMap((event, at) => (event.kind === "send" ? { ...event.message, node: event.node, at } : []));

const lastSlotIn = (events: readonly LogEvent[]): number =>
  events.reduce((last, event) => {
    const about = event.kind === "send" ? event.message : event.kind === "decide" ? event.decision : null;
    return about !== null && "slot" in about ? Math.max(last, about.slot) : last;
  }, -1);

/** The first slot that a leader has asked about, and the last in which it has heard of a vote. */
function slotsReportedTo(label: string, events: readonly LogEvent[]): readonly [number, number] {
  const asks = sentIn(events).flatMap((act) => (act.kind === "ask" ? act : []));
  const ask = asks.find(({ ballot }) => defaultLabel(ballot) === label);
  if (ask === undefined) {
    const labels = distinct(asks.map(({ ballot }) => `"${defaultLabel(ballot)}"`));
    throw new RangeError(`There is no ballot "${label}". The run has ${labels.join(", ") || "none"}.`);
  }
  const reported = events.flatMap((event) =>
    event.kind === "deliver" &&
    event.message.kind === "promise" &&
    defaultLabel(event.message.ballot) === label
      ? event.message.votes.map(({ slot }) => slot)
      : [],
  );
  return [ask.first, Math.max(ask.first - 1, ...reported)];
}

/** Below the first slot that it reports on, a promise closes boxes but tells its leader nothing. */
const isSilentOn = (slot: number, act: Act): boolean => act.kind === "promise" && slot < act.first;

function historyIn(
  slot: number,
  { names, events }: { readonly names: readonly string[]; readonly events: readonly LogEvent[] },
  { voters, isChosenBy }: LogSheetLens<unknown, unknown>,
  reserved: readonly SheetBallot[],
): History {
  const read = (act: unknown) => actsInSlot(act as Act, slot);
  // A decision takes the place of such a delivery, so that every slot has the same positions of events.
  const own = events.map((event) =>
    event.kind === "deliver" && isSilentOn(slot, event.message)
      ? ({ kind: "decide", node: event.node, decision: null } as const)
      : event,
  );
  return historyOf({ names, events: own }, { voters, isChosenBy, read }, reserved);
}

const isChosenBefore = ({ heads, rows }: History, value: string, moment: number): boolean =>
  heads.some(({ isWonBy }, column) =>
    isWonBy((row) =>
      rows[row]!.deeds.some(
        (deed) => deed.kind === "vote" && deed.column === column && deed.value === value && deed.at < moment,
      ),
    ),
  );

const decisionsIn = (slot: number, node: number, events: readonly LogEvent[]) =>
  events.flatMap((event, at) =>
    event.kind === "decide" && event.node === node && event.decision.slot === slot
      ? { ...event.decision, at }
      : [],
  );

/** The first new rule: a heartbeat says that its ballot's proposals below the commit index are chosen. */
function observed(slot: number, history: History, events: readonly LogEvent[]): Sheet {
  const [sheet, sent] = [observersSheet(history), sentIn(events)];
  const columns = sheet.columns.map((column, index): Column => {
    const own = sent.filter(({ ballot }) => compareSheetBallots(ballot, history.heads[index]!.ballot) === 0);
    const boxes = column.boxes.map((box, row): Box => {
      const promises = history.rows[row]!.deeds.filter(
        (deed) => deed.kind === "promise" && deed.column === index,
      );
      if (!own.some((act) => isSilentOn(slot, act) && promises.some(({ at }) => at === act.at))) return box;
      const { promise: _, fault, ...rest } = box;
      return fault === undefined || fault.kind === "hidden" ? rest : { ...rest, fault };
    });
    const early = own.find(
      (act) =>
        act.kind === "announce" &&
        slot < act.commitIndex &&
        column.proposed.some((value) => !isChosenBefore(history, value, act.at)),
    );
    if (early === undefined || column.fault !== undefined) return { ...column, boxes };
    const applied = decisionsIn(slot, early.node, events).findLast(({ at }) => at < early.at)?.value ?? null;
    return { ...column, boxes, fault: { kind: "announced", applied } };
  });
  return { ...sheet, columns };
}

/** The second new rule: only a chosen value is applied. A node that restarts applies a slot again, so a wrong time counts first. */
function appliedBy(
  node: number,
  { number, history }: SlotSheet,
  events: readonly LogEvent[],
): Slot["applied"][number] {
  const decisions = decisionsIn(number, node, events);
  const wrong = decisions.find(({ value, at }) => !isChosenBefore(history, value, at));
  if (wrong !== undefined) return { value: wrong.value, isUnchosen: true };
  return decisions.length === 0 ? null : { value: decisions.at(-1)!.value };
}

function promiseOf(node: number, events: readonly LogEvent[]): string | undefined {
  const [highest] = sentIn(events)
    .filter((act) => act.node === node && (act.kind === "promise" || act.kind === "vote"))
    .sort((a, b) => compareSheetBallots(b.ballot, a.ballot));
  return highest && defaultLabel(highest.ballot);
}

const valuesWith = ({ sheet }: SlotSheet, kind: string): readonly (string | null)[] =>
  distinct(sheet.columns.flatMap(({ verdict }) => (verdict.kind === kind ? verdict.values : [])));

function verdictOf(slot: SlotSheet, all: readonly SlotSheet[]): SlotVerdict {
  const verdictIn = (one: SlotSheet): SlotVerdict | undefined =>
    (["chosen", "maybe", "open"] as const)
      .map((kind) => ({ kind, values: valuesWith(one, kind).filter((value) => value !== null) }))
      .find(({ values }) => values.length > 0);
  if (valuesWith(slot, "next").includes(null)) return { kind: "unknown", values: [] };
  const holdsUp = all.some((later) => later.number > slot.number && verdictIn(later) !== undefined);
  return verdictIn(slot) ?? { kind: holdsUp ? "gap" : "free", values: [] };
}

/** The columns to which a column's marks refer. */
const citedBy = ({ fault, boxes }: Column): readonly number[] =>
  [fault, ...boxes.map((box) => box.fault)].flatMap((one) => (one && "column" in one ? one.column : []));

/**
 * A ballot has a column only in the slots that it has used, so that a quiet log looks like a log. The latest also has one wherever
 * it may still propose, and a leader sees the ballot before its own.
 */
function columnsOf(
  { number, history: { heads }, sheet: { columns } }: SlotSheet,
  events: readonly LogEvent[],
  { seenBy, places }: LogView,
): readonly number[] {
  const is = (column: number, ballot: SheetBallot): boolean =>
    compareSheetBallots(heads[column]!.ballot, ballot) === 0;
  const isAsked = (column: number): boolean =>
    !sentIn(events).some((act) => act.kind === "ask" && is(column, act.ballot) && number < act.first);
  const isWanted = (column: number): boolean =>
    places === undefined
      ? column >= columns.length - (seenBy === undefined ? 1 : 2) && (seenBy !== undefined || isAsked(column))
      : places.some(({ slot, ballot }) => slot === number && is(column, ballot));
  const used = columns.flatMap((column, index) => {
    const isUsed =
      column.proposed.length > 0 || column.boxes.some(({ votes, fault }) => votes.length > 0 || fault);
    return isUsed || isWanted(index) ? [index, ...citedBy(column)] : [];
  });
  return distinct(used.length === 0 && columns.length > 0 ? [columns.length - 1] : used).toSorted(
    (a, b) => a - b,
  );
}

/** Makes a column refer to the others by their positions among those of all slots. */
function renumbered(column: Column, indexOf: (column: number) => number): Column {
  const moved = <T extends object>(fault: T): T =>
    "column" in fault ? { ...fault, column: indexOf(fault.column as number) } : fault;
  const { because: _, ...verdict } = column.verdict;
  return {
    ...column,
    verdict,
    ...(column.fault && { fault: moved(column.fault) }),
    boxes: column.boxes.map(({ fault, promise, ...box }) => {
      const reports = indexOf(promise?.reports ?? -1);
      return {
        ...box,
        ...(fault && { fault: moved(fault) }),
        ...(promise && { promise: { ...promise, reports: reports === -1 ? null : reports } }),
      };
    }),
  };
}
