/** The words on a sheet, and the sheet in sentences for readers who cannot see it. */
import { groupedBy } from "../../protocols/core/index.ts";
import { capitalise, formatCount, formatList } from "../../text/index.ts";
import type { Box, BrokenRuleInBox, Column, BrokenRuleInColumn, Sheet } from "./sheet.ts";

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

export function brokenRuleText(broken: BrokenRuleInBox | BrokenRuleInColumn, sheet: Sheet): string {
  if (broken.kind === "two votes") return "voted twice";
  if (broken.kind === "two values") return "two values";
  if (broken.kind === "announced") return "announced as chosen";
  const { promise, promising } = termsOf(sheet);
  const label = sheet.columns[broken.column]!.label || "a vote";
  if (broken.kind === "hidden") return `did not report ${label}`;
  if (broken.kind === "rash") return broken.value === null ? `too few ${promise}s` : `ignored ${label}`;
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

/** One line for each column, and one for the rows that have a status. */
export function describeSheet(sheet: Sheet): readonly string[] {
  const statuses = sheet.rows.flatMap(({ name, status }) =>
    status === undefined ? [] : `${name} ${status === "silent" ? "is" : "has"} ${status}.`,
  );
  return [
    ...sheet.columns.map((column) => describeColumn(column, sheet)),
    ...(statuses.length === 0 ? [] : [statuses.join(" ")]),
  ];
}

function describeColumn(column: Column, sheet: Sheet): string {
  const groups = groupedBy([...sheet.rows.keys()], (row) => describeBox(column.boxes[row]!, sheet));
  const contents = [...groups].map(
    ([words, rows]) => `${formatList(rows.map((row) => sheet.rows[row]!.name))}: ${words}`,
  );
  const verdict = describeFoot(column, sheet);
  return [
    `${describeHead(column, sheet)}. ${contents.join("; ")}.${verdict && ` Verdict: ${verdict}.`}`,
    ...describeFalseDecision(column.falseDecision),
  ].join(" ");
}

export function describeHead(column: Column, sheet: Sheet): string {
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
  const { main, detail } = footOf(column, sheet);
  const joint = column.verdict.kind === "maybe" ? ", with " : detail.startsWith("which") ? ", " : " ";
  return [main, detail].filter(Boolean).join(joint);
}

export function describeBox(box: Box, sheet: Sheet): string {
  const { votes, state, promise, isRefused } = box;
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

const remarksOn = ({ fault, ring }: Box | Column, sheet: Sheet): string =>
  (fault === undefined ? "" : ` (a rule is broken: ${brokenRuleText(fault, sheet)})`) +
  (ring === undefined ? "" : ` (${ring.text})`);
