/** The words on PBFT's sheet, and that sheet in sentences for readers who cannot see it. */
import { capitalise, formatCount, formatList } from "../../../text/index.ts";
import { textWidth } from "../../space-time/svg.ts";
import { distinct, type Column, type Sheet } from "../sheet.ts";
import {
  nameOfPhase,
  phases,
  rowsWhere,
  type BrokenPbftRule,
  type PbftBox,
  type PbftColumn,
  type PbftSheet,
} from "./sheet.ts";

export const valueInWords = (value: string): string => (value === "" ? "(empty)" : value);

const namesOf = (rows: readonly number[], sheet: Sheet): readonly string[] =>
  rows.map((row) => sheet.rows[row]!.name);

/** The fullest wording that fits: the names, their initials if those tell all rows apart, or their number. */
export function namesWithin(room: number, word: string, rows: readonly number[], sheet: Sheet): string {
  const names = namesOf(rows, sheet);
  const initials = names.map((name) => name.charAt(0));
  const areDistinct = distinct(sheet.rows.map(({ name }) => name.charAt(0))).length === sheet.rows.length;
  const lists = [names.join(", "), ...(areDistinct ? [initials.join(", "), initials.join("")] : [])];
  return `${word} ${lists.find((list) => textWidth(`${word} ${list}`, 11) <= room) ?? rows.length}`;
}

const deedOn = { report: "voted", prepare: "committed", commit: "executed" };

/** The words on a red mark. */
export function ruleLabel(rule: BrokenPbftRule, { view }: PbftColumn): string {
  if (rule.kind === "two votes") return "voted twice";
  if (rule.kind === "late") return `had left view ${view}`;
  if (rule.kind !== "too few") return `${rule.kind} certificate`;
  const counted = formatCount(rule.count, rule.of);
  // A column also shows the commits that were sent but have not arrived.
  if (rule.of === "commit") return `received only ${counted}`;
  return rule.of === "prepare" ? `had only ${counted}` : `voted on ${counted}`;
}

function describeRule(rule: BrokenPbftRule, { view, proposed }: PbftColumn, quorum: number): string {
  const vote = `${proposed.join("")} in view ${view}`;
  if (rule.kind === "two votes") return `voted for ${vote}, after voting for another request in that view`;
  if (rule.kind === "late") return `sent a ${rule.phase} for ${vote}, after leaving that view`;
  if (rule.kind === "too few")
    return `${deedOn[rule.of]}${rule.of === "report" ? " for" : ""} ${vote} on ${formatCount(rule.count, rule.of)}, where a quorum is ${quorum}`;
  const certificate = `certificate for ${valueInWords(rule.value)} in view ${rule.view}`;
  if (rule.kind === "ignored") return `voted for ${vote}, although the pre-prepare enclosed a ${certificate}`;
  return rule.kind === "omitted"
    ? `asked for view ${view} without reporting its ${certificate}`
    : `asked for view ${view} with a ${certificate}, which no quorum had prepared`;
}

/** A sentence for each broken rule. The columns of one view share its view-changes, and so their sentences. */
export function describeBrokenPbftRules(sheet: PbftSheet): readonly string[] {
  const deeds = sheet.columns.flatMap((column) =>
    column.boxes.flatMap(({ brokenRules }, row) =>
      brokenRules.map((rule) => ({ row, words: describeRule(rule, column, sheet.quorum) })),
    ),
  );
  return [...Map.groupBy(deeds, ({ words }) => words)].map(
    ([words, all]) => `${formatList(namesOf(distinct(all.map(({ row }) => row)), sheet))} ${words}.`,
  );
}

/** A line on the quorum and the liars, one for each column, and one for each broken rule. */
export function describePbft(sheet: PbftSheet): readonly string[] {
  const liars = sheet.rows.flatMap(({ name, isLiar }) => (isLiar ? name : []));
  const lying =
    liars.length === 0 ? "" : ` ${formatList(liars)} ${liars.length === 1 ? "is a liar" : "are liars"}.`;
  return [
    `A quorum is ${sheet.quorum} of ${sheet.rows.length}.${lying}`,
    ...sheet.columns.map((column) => describeColumn(column, sheet)),
    ...describeBrokenPbftRules(sheet).map((sentence) => `A rule is broken: ${sentence}`),
  ];
}

function describeColumn(column: PbftColumn, sheet: PbftSheet): string {
  const { boxes } = column;
  const groups = Map.groupBy([...boxes.keys()], (row) => describePbftBox(boxes[row]!, sheet));
  const contents = [...groups].map(([words, rows]) => `${formatList(namesOf(rows, sheet))}: ${words}`);
  return `${describePbftHead(column)}. ${contents.join("; ")}. ${describeExecutions(column, sheet)}`.trim();
}

export const describePbftHead = ({ label, owner, proposed }: Column): string =>
  `${capitalise(label)} of ${owner}, ${proposed.length === 0 ? "no proposal" : `for ${proposed[0]}`}`;

export function describeExecutions(column: PbftColumn, sheet: PbftSheet): string {
  const executors = namesOf(
    rowsWhere(column, ({ hasExecuted }) => hasExecuted),
    sheet,
  );
  return executors.length === 0 ? "" : `Executed by ${formatList(executors)}.`;
}

export function describePbftBox(box: PbftBox, sheet: PbftSheet): string {
  const halves = phases.flatMap((phase) => {
    const { isSent, isClosed, listeners } = box[phase];
    const name = nameOfPhase(phase, sheet);
    if (!isSent) return isClosed ? `may not ${name}` : [];
    return listeners === undefined ? name : `${name} to ${formatList(namesOf(listeners, sheet))}`;
  });
  const isUnused = box.state === "closed" && phases.every((phase) => !box[phase].isSent);
  const words = [...viewChangeInWords(box, sheet), ...(isUnused ? ["closed"] : halves)].join(", ") || "empty";
  return box.ring === undefined ? words : `${words} (${box.ring.text})`;
}

function viewChangeInWords({ promise, certificate }: PbftBox, { columns }: PbftSheet): readonly string[] {
  if (promise === undefined) return [];
  const source = columns[promise.reports ?? -1];
  const carried =
    source === undefined ? "" : ` with a certificate for ${source.proposed[0]} in ${source.label}`;
  const fate = promise.isCounted ? certificate : "not enclosed";
  return [`view-change${carried}${fate === undefined || fate === "reported" ? "" : ` (${fate})`}`];
}
