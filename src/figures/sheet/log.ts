/** A replicated log as one vote sheet for each slot. Each is read as a run of single-decree Paxos, with two more rules. */
import type { LogSheetLens, SheetBallot } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import {
  compareSheetBallots,
  defaultLabel,
  historyOf,
  type Deed,
  type History,
  type Log,
} from "./history.ts";
import { actsInSlot, entriesIn, logEventsIn, valuesIn, type Act, type LogEvent } from "./log-events.ts";
import { observersSheet } from "./observer.ts";
import { proposersSheet } from "./proposer.ts";
import {
  distinct,
  type Column,
  type Row,
  type Sheet,
  type Slot,
  type SlotVerdict,
  type Verdict,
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

export const hasWholeBounds = ({ from, to }: Pick<LogView, "from" | "to">): boolean =>
  [from, to].every((slot) => slot === undefined || Number.isInteger(slot));

export interface LogReading {
  readonly sheet: Sheet;
  /** One for each column of the sheet. */
  readonly places: readonly LogPlace[];
  /** In the order of their hues. */
  readonly values: readonly string[];
}

/** The work grows with the square of this number. */
const maxSlots = 200;

interface Run {
  readonly names: readonly string[];
  readonly events: readonly LogEvent[];
  /** The acts that were sent, each with the position of its event. */
  readonly sent: readonly (Act & { readonly node: number; readonly at: number })[];
}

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
  const sent = events.flatMap((event, at) =>
    event.kind === "send" ? { ...event.message, node: event.node, at } : [],
  );
  const run: Run = { names: log.names, events, sent };
  const used = distinct(events.flatMap(entriesIn).map(({ slot }) => slot)).toSorted((a, b) => a - b);
  const [first, last] = seenBy === undefined ? [0, used.at(-1) ?? -1] : slotsReportedTo(seenBy, run);
  const sheets = new Map<number, SlotSheet>();
  const sheetIn = (number: number): SlotSheet =>
    sheets.get(number) ?? sheets.set(number, readSlot(number, run, lens, view)).get(number)!;
  const start = Math.max(first, from);
  const end = Math.min(to, Math.max(last + 1, ...(places ?? []).map(({ slot }) => slot)));
  const count = Math.min(end, last) + 1 - start;
  if (count > maxSlots)
    throw new RangeError(
      `A vote sheet has at most ${maxSlots} slots, but this run has ${count}. Select some with "slots", or end it earlier with "until".`,
    );
  const shown = range(start, end)
    .filter((number) => places?.some(({ slot }) => slot === number) ?? true)
    .map(sheetIn);
  const lastInUse =
    used.findLast((slot) => slot >= start && slot <= last && candidatesIn(sheetIn(slot)) !== undefined) ?? -1;
  const kept = shown.flatMap((slot) => columnsOf(slot, run, view).map((column) => ({ slot, column })));
  const columns = kept.map(({ slot, column }) => {
    const indexOf = (other: number): number =>
      kept.findIndex((one) => one.slot === slot && one.column === other);
    return { ...renumbered(slot.sheet.columns[column]!, indexOf), slot: slot.number };
  });
  const slots = shown.map((slot): Slot => ({
    number: slot.number,
    ...(slot.number === last + 1 && places === undefined && { isRest: true }),
    verdict: verdictOf(slot, lastInUse),
    applied: lens.voters.map((node) => (seenBy === undefined ? appliedBy(node, slot, events) : null)),
  }));
  const rows = sheetIn(first).sheet.rows.map((row, index): Row => {
    const promised =
      seenBy === undefined ? promiseOf(lens.voters[index]!, run) : row.status ? undefined : seenBy;
    return { ...row, ...(promised !== undefined && { promised }) };
  });
  return {
    sheet: { rows, columns, slots },
    places: kept.map(({ slot, column }) => ({
      slot: slot.number,
      ballot: slot.history.heads[column]!.ballot,
    })),
    values: valuesIn(events),
  };
}

const range = (first: number, last: number): readonly number[] =>
  Array.from({ length: last + 1 - first }, (_, nth) => first + nth);

/** The first slot on which all of a leader's promises report, and the last in which it has heard of a vote. */
function slotsReportedTo(label: string, { events, sent }: Run): readonly [number, number] {
  const asks = sent.flatMap((act) => (act.kind === "ask" ? act : []));
  const ask = asks.find(({ ballot }) => defaultLabel(ballot) === label);
  if (ask === undefined) {
    const labels = distinct(asks.map(({ ballot }) => `"${defaultLabel(ballot)}"`));
    throw new RangeError(`There is no ballot "${label}". The run has ${formatList(labels) || "none"}.`);
  }
  const promises = events.flatMap((event) =>
    event.kind === "deliver" &&
    event.message.kind === "promise" &&
    defaultLabel(event.message.ballot) === label
      ? event.message
      : [],
  );
  const first = Math.max(ask.first, ...promises.map((promise) => promise.first));
  return [
    first,
    promises.flatMap(({ votes }) => votes).reduce((last, { slot }) => Math.max(last, slot), first - 1),
  ];
}

function readSlot(
  number: number,
  run: Run,
  { voters, isChosenBy }: LogSheetLens<unknown, unknown>,
  { seenBy, places = [] }: LogView,
): SlotSheet {
  const reserved = places.flatMap(({ slot, ballot }) => (slot === number ? ballot : []));
  const read = (act: unknown) => actsInSlot(act as Act, number);
  const { heads, rows, ...rest } = historyOf(run, { voters, isChosenBy, read }, reserved);
  const elsewhere = run.sent.flatMap((act): Deed | readonly Deed[] => {
    if ((act.kind !== "promise" && act.kind !== "vote") || read(act).length > 0) return [];
    const column = heads.findIndex(({ ballot }) => compareSheetBallots(ballot, act.ballot) === 0);
    return { kind: act.kind, node: act.node, at: act.at, column, value: undefined, last: null };
  });
  const history: History = {
    ...rest,
    heads,
    rows: rows.map((row, index) => ({
      ...row,
      elsewhere: elsewhere.filter(({ node }) => node === voters[index]),
    })),
  };
  const own = heads.findIndex(({ label }) => label === seenBy);
  return {
    number,
    history,
    sheet: own === -1 ? observed(number, history, run) : proposersSheet(history, own),
  };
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
function observed(slot: number, history: History, { events, sent }: Run): Sheet {
  const sheet = observersSheet(history);
  const columns = sheet.columns.map((column, index): Column => {
    const first = sent.find(
      (act) =>
        act.kind === "announce" &&
        slot < act.commitIndex &&
        compareSheetBallots(act.ballot, history.heads[index]!.ballot) === 0,
    );
    if (first === undefined || column.fault !== undefined) return column;
    if (column.proposed.every((value) => isChosenBefore(history, value, first.at))) return column;
    const applied = decisionsIn(slot, first.node, events).findLast(({ at }) => at < first.at)?.value ?? null;
    return { ...column, falseAnnouncement: { kind: "announced", applied } };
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

function promiseOf(node: number, { sent }: Run): string | undefined {
  const [highest] = sent
    .filter((act) => act.node === node && (act.kind === "promise" || act.kind === "vote"))
    .sort((a, b) => compareSheetBallots(b.ballot, a.ballot));
  return highest && defaultLabel(highest.ballot);
}

const valuesWith = ({ sheet }: SlotSheet, kind: Verdict["kind"]): readonly (string | null)[] =>
  distinct(sheet.columns.flatMap(({ verdict }) => (verdict.kind === kind ? verdict.values : [])));

const candidatesIn = (slot: SlotSheet): SlotVerdict | undefined =>
  (["chosen", "maybe", "open"] as const)
    .map((kind) => ({ kind, values: valuesWith(slot, kind).filter((value) => value !== null) }))
    .find(({ values }) => values.length > 0);

function verdictOf(slot: SlotSheet, lastInUse: number): SlotVerdict {
  const next = valuesWith(slot, "next");
  if (next.includes(null) || next.length > 1) return { kind: "unknown", values: [] };
  return candidatesIn(slot) ?? { kind: slot.number < lastInUse ? "gap" : "free", values: [] };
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
  { sent }: Run,
  { seenBy, places }: LogView,
): readonly number[] {
  const is = (column: number, ballot: SheetBallot): boolean =>
    compareSheetBallots(heads[column]!.ballot, ballot) === 0;
  const isAsked = (column: number): boolean =>
    !sent.some((act) => act.kind === "ask" && is(column, act.ballot) && number < act.first);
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
