import Papa from "papaparse";

type Cell = string | number | boolean | null | undefined;
type Cells = Readonly<Record<string, Cell>>;

/**
 * Formats records as CSV. The strings may be untrusted, so anything that a spreadsheet would evaluate as a formula is
 * escaped (CSV injection).
 *
 * @param columns the column names, in order, which form the header row.
 */
export function recordsToCsv(rows: readonly Cells[], columns: readonly string[]): string {
  const cells = rows.map((row) => columns.map((column) => row[column]));
  return csvTable([columns, ...cells]);
}

/** Formats rows as CSV without adding a header row. */
export const csvTable = (rows: readonly (readonly Cell[])[]): string =>
  `${Papa.unparse(
    rows.map((row) => row.map(escapeFormulas)),
    { newline: "\n" },
  )}\n`;

/**
 * Matches the start of a formula, which may follow white space or use the full-width signs of East Asian keyboards. In
 * locales with a decimal comma, spreadsheets start a new cell at every semicolon, even inside a string.
 */
const formulas = /(?<=(?:^|[;\t\r\n])\s*)(?=[=+\-@＝＋－＠])/gu;

/** A leading apostrophe makes a spreadsheet treat a formula as plain text. */
const escapeFormulas = (cell: Cell): Cell =>
  typeof cell === "string" ? cell.replaceAll(formulas, "'").replace(/^(?=[\t\r])/, "'") : cell;
