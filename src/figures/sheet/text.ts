/** A sheet as a table for a terminal. */
import { formatCount } from "../../text/index.ts";
import { tableText } from "../mime.ts";
import { layOutSheet } from "./layout.ts";
import { faultOf, type Box, type Column, type Sheet, type Slot } from "./sheet.ts";
import { brokenRuleText, describeFaultsInLog, describeRest, describeVerdict, footOf } from "./words.ts";

/** The width in pixels of a picture that has room for five columns, of one decision or of a slot. */
const [width, logWidth] = [330, 450];

export function sheetText(sheet: Sheet): readonly string[] {
  const { shown, omitted, lines, rest } = layOutSheet(sheet, sheet.slots === undefined ? width : logWidth);
  const tables =
    lines === undefined
      ? tableOf(shown, sheet)
      : [
          ...lines
            .flatMap(({ panels }) => panels)
            .flatMap(({ slot, shown: own }) => [describeVerdict(slot, sheet), ...tableOf(own, sheet, slot)]),
          ...(rest === undefined ? [] : [describeRest(rest)]),
          ...describeFaultsInLog(sheet),
        ];
  const others = omitted + (sheet.pile?.size ?? 0);
  return [...tables, ...(others > 0 ? [`… and ${formatCount(others, "other ballot")}`] : [])];
}

function tableOf(shown: readonly number[], sheet: Sheet, slot?: Slot): readonly string[] {
  const columns = shown.map((index) => sheet.columns[index]!);
  const withApplied = (cells: readonly string[], last: string): readonly string[] =>
    slot?.applied.some(Boolean) ? [...cells, last] : cells;
  const marked = (words: string, part: Box | Column): string => {
    const fault = faultOf(part);
    const remark = part.ring?.text ?? (fault && brokenRuleText(fault, sheet));
    return remark === undefined ? words : `${words} ✗ ${remark}`;
  };
  const boxText = (box: Box): string =>
    marked(box.votes.length > 0 ? `votes ${box.votes.join(", ")}` : box.promise ? "promises" : "·", box);
  const table = tableText({
    kind: "table",
    title: "",
    alt: "",
    columns: withApplied(["ballot", ...columns.map(({ label }) => label)], "applied"),
    rows: [
      withApplied(
        ["proposal", ...columns.map((column) => marked(column.proposed.join(", ") || "·", column))],
        "",
      ),
      ...sheet.rows.map(({ name }, row) =>
        withApplied(
          [name, ...columns.map(({ boxes }) => boxText(boxes[row]!))],
          slot?.applied[row]?.value ?? "·",
        ),
      ),
      ...(slot === undefined ? [["", ...columns.map((column) => footOf(column, sheet).main)]] : []),
    ],
  });
  return table.split("\n");
}
