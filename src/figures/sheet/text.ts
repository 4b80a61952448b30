/** A sheet as a table for a terminal. */
import { formatCount } from "../../text/index.ts";
import { tableText } from "../mime.ts";
import { layOutSheet } from "./layout.ts";
import type { Box, Column, Sheet } from "./sheet.ts";
import { brokenRuleText, footOf } from "./words.ts";

/** The width in pixels of a picture that has room for five columns. */
const width = 330;

export function sheetText(sheet: Sheet): readonly string[] {
  const columns = layOutSheet(sheet, width).shown.map((index) => sheet.columns[index]!);
  const marked = (words: string, { fault, ring }: Box | Column): string => {
    const remark = ring?.text ?? (fault && brokenRuleText(fault, sheet));
    return remark === undefined ? words : `${words} ✗ ${remark}`;
  };
  const boxText = (box: Box): string =>
    marked(box.votes.length > 0 ? `votes ${box.votes.join(", ")}` : box.promise ? "promises" : "·", box);
  const table = tableText({
    kind: "table",
    title: "",
    alt: "",
    columns: ["ballot", ...columns.map(({ label }) => label)],
    rows: [
      ["proposal", ...columns.map((column) => marked(column.proposed.join(", ") || "·", column))],
      ...sheet.rows.map(({ name }, row) => [name, ...columns.map(({ boxes }) => boxText(boxes[row]!))]),
      ["", ...columns.map((column) => footOf(column, sheet).main)],
    ],
  });
  const omitted = sheet.columns.length - columns.length;
  return [...table.split("\n"), ...(omitted > 0 ? [`… and ${formatCount(omitted, "other ballot")}`] : [])];
}
