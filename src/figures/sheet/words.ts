/** The words on a sheet, and the sheet in sentences for readers who cannot see it. */
import { capitalise, formatCount, formatList } from "../../text/index.ts";
import { isPbft, type PbftBox, type PbftColumn } from "./pbft/sheet.ts";
import { describeExecutions, describePbft, describePbftBox, describePbftHead } from "./pbft/words.ts";
import {
  columnsIn,
  faultOf,
  isPromiseDrawn,
  isProposersView,
  piledColumns,
  type Box,
  type BrokenRuleInBox,
  type Column,
  type BrokenRuleInColumn,
  type FalseAnnouncement,
  type Sheet,
  type Slot,
} from "./sheet.ts";

const terms = {
  paxos: {
    ask: "prepare",
    asks: "prepares",
    promise: "promise",
    promised: "promised",
    promising: "promising",
    chosen: "chosen",
  },
  meeting: {
    ask: "question",
    asks: "is asking",
    promise: "answer",
    promised: "answered",
    promising: "answering",
    chosen: "signed",
  },
};

export const termsOf = ({ isMeeting }: Sheet): typeof terms.paxos => terms[isMeeting ? "meeting" : "paxos"];

export const titleOf = ({ label, owner }: Column, joint = " · "): string =>
  [label, owner].filter(Boolean).join(joint);

export function brokenRuleText(
  broken: BrokenRuleInBox | BrokenRuleInColumn | FalseAnnouncement,
  sheet: Sheet,
): string {
  if (broken.kind === "two votes") return "voted twice";
  if (broken.kind === "two values") return "two values";
  if (broken.kind === "announced") return "announced as chosen";
  const { promise, promising } = termsOf(sheet);
  const label = sheet.columns[broken.column]!.label || "a vote";
  if (broken.kind === "hidden") return `did not report ${label}`;
  if (broken.kind === "rash") {
    if (broken.value === null) return `too few ${promise}s`;
    // If a round has votes for several values, a proposer can heed it and still pick the wrong one.
    const { boxes, verdict } = sheet.columns[broken.column]!;
    if (new Set(boxes.flatMap(({ votes }) => votes)).size < 2) return `ignored ${label}`;
    return `${verdict.kind === "chosen" ? "overturns" : "may overturn"} ${label}`;
  }
  return `${broken.hasRestarted ? "restarted " : ""}after ${broken.after === "vote" ? "voting in" : promising} ${label}`;
}

export const noQuorum = "without a quorum";

const describeFalseDecision = (falseDecision: Column["falseDecision"]): readonly string[] =>
  falseDecision === undefined
    ? []
    : [`${capitalise(falseDecision.by)} decided ${falseDecision.value} ${noQuorum}.`];

/** For a sheet that has no room for words beside its red marks. */
export const describeBrokenRules = (sheet: Sheet): string =>
  sheet.columns
    .flatMap(({ label, fault, boxes, falseDecision }) => [
      ...(fault === undefined ? [] : [`${label}: ${brokenRuleText(fault, sheet)}.`]),
      ...boxes.flatMap((box, row) =>
        box.fault === undefined
          ? []
          : `${sheet.rows[row]!.name} in ${label}: ${brokenRuleText(box.fault, sheet)}.`,
      ),
      ...describeFalseDecision(falseDecision).map((sentence) => `${label}: ${sentence}`),
    ])
    .join(" ");

/** What stands below a column. */
interface Foot {
  readonly main: string;
  readonly detail: string;
  /** For a column that has no room for words. */
  readonly sign: string;
}

export function footOf({ verdict: { kind, values, because, needs }, boxes }: Column, sheet: Sheet): Foot {
  const { rows, columns } = sheet;
  const { chosen, promise } = termsOf(sheet);
  const named = values.includes(null) ? "" : values.join(" or ");
  switch (kind) {
    case "chosen":
      return { main: chosen, detail: values.join(" and "), sign: "✓" };
    case "dead":
      return {
        main: "cannot win",
        detail: because === undefined ? "" : `because of ${columns[because]!.label}`,
        sign: "✕",
      };
    case "maybe":
      return { main: "may have won", detail: named && `only ${named}`, sign: "?" };
    case "open":
      if (needs === undefined) return { main: "can still win", detail: "", sign: "…" };
      return needs.length === 1
        ? { main: `needs ${rows[needs[0]!]!.name}`, detail: "which is down", sign: "…" }
        : { main: "needs nodes", detail: "that are down", sign: "…" };
    case "next":
      if (values.length === 0) return { main: "any value", detail: "is safe", sign: "*" };
      return values.length === 1 && named !== ""
        ? { main: "must propose", detail: named, sign: "→" }
        : { main: "must wait", detail: `for more ${promise}s`, sign: "…" };
    case "withheld": {
      const count = boxes.some(({ state }) => state === "unknown")
        ? 0
        : boxes.filter(({ votes }) => votes.length > 0).length;
      return { main: count === 0 ? "" : formatCount(count, "vote"), detail: "", sign: "" };
    }
  }
}

export const slotTitleOf = ({ number, isRest }: Slot): string =>
  isRest ? `slots ${number}, ${number + 1}, …` : `slot ${number}`;

export const describeRest = ({ number }: Slot): string => `The slots from ${number} onwards are free.`;

/** What stands below a slot. A leader is also told what to propose there. */
export function slotFootOf({ verdict: { kind, values } }: Slot, sheet: Sheet): Omit<Foot, "sign"> {
  const isLeaders = isProposersView(sheet);
  const detail = isLeaders ? `must propose ${values.join(" or ")}` : values.join(" or ");
  switch (kind) {
    case "chosen":
      return values.length > 1
        ? { main: `${values.length === 2 ? "both" : "all"} chosen`, detail: formatList(values) }
        : { main: "chosen", detail };
    case "open":
      return { main: "can still win", detail };
    case "maybe":
      return { main: "may have won", detail };
    case "gap":
      return { main: "gap", detail: isLeaders ? "fill it with a no-op" : "blocks the log" };
    case "free":
      return { main: "free", detail: isLeaders ? "any value is safe" : "" };
    case "unknown":
      return { main: "must wait", detail: "for more promises" };
    case "withheld":
      return { main: "", detail: "" };
  }
}

/** A sentence for each red mark of a log, whose columns have little room for words. */
export const describeFaultsInLog = (sheet: Sheet): readonly string[] =>
  sheet.slots!.flatMap((slot) => [
    ...columnsIn(slot, sheet).flatMap((index) => {
      const column = sheet.columns[index]!;
      const leaders = faultOf(column);
      return [
        ...(leaders === undefined ? [] : [describeLeadersFault(leaders, column, sheet)]),
        ...column.boxes.flatMap(({ fault }, row) =>
          fault === undefined ? [] : `${sheet.rows[row]!.name} ${describeVotersFault(fault, column, sheet)}.`,
        ),
      ];
    }),
    ...[
      ...Map.groupBy(
        [...sheet.rows.keys()],
        (row) => slot.applied[row]?.isUnchosen && slot.applied[row].value,
      ),
    ].flatMap(([value, rows]) =>
      value === undefined
        ? []
        : `${namesOf(rows, sheet)} applied ${value} in slot ${slot.number}, where it had not been chosen.`,
    ),
  ]);

function describeLeadersFault(
  fault: BrokenRuleInColumn | FalseAnnouncement,
  column: Column,
  { columns }: Sheet,
): string {
  const { owner, label, slot, proposed } = column;
  const [leader, value] = [owner ?? "The leader", formatList(proposed)];
  const proposal = `${leader} proposed ${value} in slot ${slot} at ${label}`;
  if (fault.kind === "two values") return `${proposal}, but a ballot may have only one value in a slot.`;
  if (fault.kind === "rash")
    return fault.value === null
      ? `${proposal}, although too few promises had reported on that slot.`
      : `${proposal}, although ${fault.value} may have been chosen at ${columns[fault.column]!.label}.`;
  return fault.applied === null || proposed.includes(fault.applied)
    ? `${proposal}, and announced the slot as chosen before it was.`
    : `${leader} learned that slot ${slot} holds ${fault.applied}, but went on leading at ${label}. ` +
        `Its heartbeat therefore covered slot ${slot}, which told its followers that ${value} was chosen.`;
}

function describeVotersFault(fault: BrokenRuleInBox, { label, slot }: Column, { columns }: Sheet): string {
  if (fault.kind === "two votes") return `voted for two values in slot ${slot} at ${label}`;
  const other = columns[fault.column]!.label;
  if (fault.kind === "hidden")
    return `promised ${label} without reporting its vote in slot ${slot} at ${other}`;
  const earlier = `${fault.after === "vote" ? "voting at" : "promising"} ${other}`;
  return `voted in slot ${slot} at ${label} after ${earlier}${fault.hasRestarted ? " and restarting" : ""}`;
}

const namesOf = (rows: readonly number[], sheet: Sheet): string =>
  formatList(rows.map((row) => sheet.rows[row]!.name));

/** One line for each column or slot, one for a pile, and one for the rows that have a status. */
export function describeSheet(sheet: Sheet): readonly string[] {
  if (isPbft(sheet)) return describePbft(sheet);
  const statuses = sheet.rows.flatMap(({ name, status }) =>
    status === undefined ? [] : `${name} ${status === "silent" ? "is" : "has"} ${status}.`,
  );
  const lines =
    sheet.slots === undefined
      ? [
          ...describePile(piledColumns(sheet)),
          ...sheet.columns.slice(sheet.pile?.size).map((column) => describeColumn(column, sheet)),
        ]
      : [
          ...describePromises(sheet),
          ...sheet.slots.map((slot) => describeSlot(slot, sheet)),
          ...describeFaultsInLog(sheet),
        ];
  return [...lines, ...(statuses.length === 0 ? [] : [statuses.join(" ")])];
}

const describePile = (piled: readonly Column[]): readonly string[] =>
  piled.length === 0
    ? []
    : [
        `${formatCount(piled.length, "ballot")} got no vote and cannot win: ${formatList(piled.map(({ label }) => label))}.`,
      ];

const describePromises = (sheet: Sheet): readonly string[] =>
  [...Map.groupBy([...sheet.rows.keys()], (row) => sheet.rows[row]!.promised)].flatMap(([label, rows]) =>
    label === undefined ? [] : `${namesOf(rows, sheet)} promised ${label} for all slots.`,
  );

function describeSlot(slot: Slot, sheet: Sheet): string {
  const appliers = Map.groupBy([...sheet.rows.keys()], (row) => slot.applied[row]?.value);
  return [
    `${describeVerdict(slot, sheet)}.`,
    ...columnsIn(slot, sheet).map((index) => describeBoxes(sheet.columns[index]!, sheet)),
    ...[...appliers].flatMap(([value, rows]) =>
      value === undefined ? [] : `${namesOf(rows, sheet)} applied ${value}.`,
    ),
  ].join(" ");
}

/** What the node in a row has applied in a slot. */
export function describeApplied({ number, applied, announcements }: Slot, row: number): string {
  const { value = "nothing", isUnchosen } = applied[row] ?? {};
  const ring = announcements?.[row]?.ring;
  return `Slot ${number}: applied ${value}${isUnchosen ? ", which was not chosen" : ""}${ring ? ` (${ring.text})` : ""}`;
}

export function describeVerdict(slot: Slot, sheet: Sheet): string {
  const { main, detail } = slotFootOf(slot, sheet);
  return `${capitalise(slotTitleOf(slot))}${main && `: ${main}`}${detail && ` (${detail})`}`;
}

function describeBoxes(column: Column, sheet: Sheet): string {
  const groups = Map.groupBy([...sheet.rows.keys()], (row) => boxInWords(row, column, sheet));
  const contents = [...groups].map(([words, rows]) => `${namesOf(rows, sheet)}: ${words}`);
  return `${headInWords(column, sheet)}. ${contents.join("; ")}.`;
}

function describeColumn(column: Column, sheet: Sheet): string {
  const verdict = describeFoot(column, sheet);
  return [
    `${describeBoxes(column, sheet)}${verdict && ` Verdict: ${verdict}.`}`,
    ...describeFalseDecision(column.falseDecision),
  ].join(" ");
}

const inSlot = ({ slot }: Column, words: string): string =>
  slot === undefined ? words : `Slot ${slot}: ${words}`;

export const describeHead = (column: Column, sheet: Sheet): string =>
  isPbft(sheet) ? describePbftHead(column) : inSlot(column, headInWords(column, sheet));

function headInWords(column: Column, sheet: Sheet): string {
  const { proposed, status } = column;
  const deeds = [
    ...(proposed.length === 0 ? [] : [`proposes ${formatList(proposed)}`]),
    ...(status === undefined
      ? []
      : [{ crashed: "has crashed", reserved: "has not begun", asking: termsOf(sheet).asks }[status]]),
  ];
  return (
    `${titleOf(column, " of ") || "The next attempt"} ${deeds.join(" and ")}`.trim() +
    remarksOn(column, sheet)
  );
}

export function describeFoot(column: Column, sheet: Sheet): string {
  if (isPbft(sheet)) return describeExecutions(column as PbftColumn, sheet);
  const slot = sheet.slots?.find(({ number }) => number === column.slot);
  if (slot !== undefined) return describeVerdict(slot, sheet);
  const { main, detail } = footOf(column, sheet);
  const joint = column.verdict.kind === "maybe" ? ", with " : detail.startsWith("which") ? ", " : " ";
  const delay = column.held === undefined ? "" : ` (accept held for ${column.held} ms)`;
  return [main, detail].filter(Boolean).join(joint) + delay;
}

/** @param box one of the sheet's own. */
export function describeBox(box: Box, sheet: Sheet): string {
  if (isPbft(sheet)) return describePbftBox(box as PbftBox, sheet);
  const column = sheet.columns.find(({ boxes }) => boxes.includes(box))!;
  return inSlot(column, boxInWords(column.boxes.indexOf(box), column, sheet));
}

function boxInWords(row: number, column: Column, sheet: Sheet): string {
  const box = column.boxes[row]!;
  const { votes, state, isRefused } = box;
  const promise = isPromiseDrawn(row, column, sheet) ? box.promise : undefined;
  const source = sheet.columns[promise?.reports ?? -1];
  const reported = source === undefined ? "" : ` and reported ${source.label || "its vote"}`;
  const parts = [
    ...(promise === undefined
      ? []
      : [`${termsOf(sheet).promised}${reported}${promise.isCounted ? "" : ", unheard"}`]),
    ...(votes.length === 0 ? [] : [`voted for ${formatList(votes)}`]),
    ...(state === "open" ? [] : [state]),
    ...(isRefused ? ["refused"] : []),
  ];
  return (parts.join(", ") || "empty") + remarksOn(box, sheet);
}

function remarksOn(part: Box | Column, sheet: Sheet): string {
  const fault = faultOf(part);
  return (
    (fault === undefined ? "" : ` (a rule is broken: ${brokenRuleText(fault, sheet)})`) +
    (part.ring === undefined ? "" : ` (${part.ring.text})`)
  );
}
