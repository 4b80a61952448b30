import { escapeXml } from "../../text/index.ts";
import { tableText } from "../../figures/index.ts";
import { verdictHtml } from "../../tools/verify/index.ts";
import type { BallotTable, Explanation, TableCell } from "./explain.ts";
import type { Judgement } from "./judge.ts";

export function explanationText({ title, lead, run, table, conclusion }: Explanation): string {
  const steps = run?.map((step, index) => `${index + 1}. ${step}`).join("\n");
  return [title, lead, steps, table && ballotsText(table), conclusion]
    .filter((part) => part !== undefined)
    .join("\n\n");
}

export function explanationHtml(
  outcome: Judgement["kind"],
  { title, lead, run, table, conclusion }: Explanation,
): string {
  const body = [
    `<p>${escapeXml(lead)}</p>`,
    run && `<ol>${run.map((step) => `<li>${escapeXml(step)}</li>`).join("")}</ol>`,
    table && ballotsHtml(table),
    conclusion && `<p>${escapeXml(conclusion)}</p>`,
  ];
  const failure = outcome === "not decided" ? outcome : "violated";
  return verdictHtml(
    { kind: outcome === "inductive" ? "held" : failure, isDoubtful: false, title },
    body.join(""),
  );
}

const cellText = ({ text, next }: TableCell): string =>
  next === undefined ? text : `${text} → ${next}`.trim();

const ballotsText = ({ columns, rows }: BallotTable): string =>
  tableText({ kind: "table", title: "", alt: "", columns, rows: rows.map((row) => row.map(cellText)) });

/** The colours are translucent, so that they suit light and dark backgrounds. */
const cellStyle = "border:1px solid #8886;padding:.3em .35em;text-align:center;min-width:2em";
const changedStyle = "background:#d55e0038;font-style:italic";

function ballotsHtml({ columns, rows }: BallotTable): string {
  const heading = (scope: string, text: string): string =>
    `<th scope="${scope}" style="${cellStyle}">${escapeXml(text)}</th>`;
  const cellHtml = (cell: TableCell, column: number): string =>
    column === 0
      ? heading("row", cell.text)
      : `<td style="${cellStyle};${cell.next === undefined ? "" : changedStyle}">${escapeXml(cellText(cell))}</td>`;
  const head = columns.map((text) => heading("col", text)).join("");
  const body = rows.map((row) => `<tr>${row.map(cellHtml).join("")}</tr>`).join("");
  return `<table style="border-collapse:collapse;font-size:.875em"><thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`;
}
