import { types } from "node:util";
import { escapeHtml, pluralise, truncate, truncateToFit } from "../../../text/index.ts";
import {
  hasProperty,
  isInspectable,
  methodOf,
  propertyValue,
  type Representations,
  displayMethod,
  ownPropertyValue,
} from "./properties.ts";
import { withControls } from "./table-controls.ts";
import { describeBriefly } from "./text.ts";

/** The number of rows per page. Without scripts, the table ends in "… n more rows" after the first page. */
const pageSize = 50;
/** Rows beyond the first page are stored in the notebook too, so they are limited to about 5 MB in total. */
const defaultLimits = { cells: 500_000, characters: 5_000_000 };
const noLimits = { cells: Infinity, characters: Infinity };
type Limits = typeof defaultLimits;
/** How many items of an array are checked to decide whether it holds records. */
const checkLimit = 1_000;
/** The longest text of a table cell, in characters. */
const textLimit = 200;
/** An array is shown as a table only if it has at most `columnLimit` columns and at least `minFilled` of its cells are filled. */
const columnLimit = 30;
const minFilled = 0.5;

type Row = Readonly<Record<string, unknown>>;

/** The first rows of a table. */
interface Table {
  readonly rows: readonly Row[];
  /** The total number of rows. */
  readonly count: number;
}

interface Column {
  readonly name: string;
  readonly isNumeric: boolean;
}

/**
 * Renders an array of records, or an Apache Arrow or Arquero table, as a table. The latter two also get a text form,
 * since `inspect` would only show their internals.
 */
export function renderTable(value: unknown, { allRows = false } = {}): Representations | undefined {
  const limits = allRows ? noLimits : defaultLimits;
  const records = fromRecords(value, limits);
  if (records) return { "text/html": tableToHtml(records, limits) };
  const table = isInspectable(value) ? (fromArrow(value, limits) ?? fromArquero(value, limits)) : undefined;
  return table && { "text/html": tableToHtml(table, limits), "text/plain": tableToText(table) };
}

const rowLimit = (columnCount: number, { cells }: Limits): number =>
  Math.floor(cells / Math.max(1, columnCount));

/** An array of plain objects with similar keys. */
function fromRecords(value: unknown, limits: Limits): Table | undefined {
  if (!isRecords(value)) return undefined;
  const page = value.slice(0, pageSize);
  const columns = inferColumns(page);
  if (columns.length > columnLimit || filledFraction(page, columns) < minFilled) return undefined;
  const rows: Row[] = [];
  const names = new Set<string>();
  while (rows.length < rowLimit(columns.length, limits)) {
    const row = ownPropertyValue(value, rows.length);
    if (!isRecord(row)) break;
    for (const name of Object.keys(row)) names.add(name);
    if (names.size > columnLimit) break;
    rows.push(row);
  }
  return { rows, count: value.length };
}

/** Arrow lists its columns in `schema.fields` and returns each by its index. */
function fromArrow(value: object, limits: Limits): Table | undefined {
  const [schema, getChildAt] = [propertyValue(value, "schema"), methodOf(value, "getChildAt")];
  const fields = isInspectable(schema) ? propertyValue(schema, "fields") : undefined;
  if (!getChildAt || !Array.isArray(fields) || !hasProperty(value, "numRows")) return undefined;
  const count = Number(Reflect.get(value, "numRows"));
  const columns = fields.map((field: { readonly name: unknown }, index) => {
    const column = Reflect.apply(getChildAt, value, [index]) as { get(row: number): unknown } | null;
    return { name: String(field.name), at: (row: number): unknown => column?.get(row) };
  });
  const rows = Array.from({ length: Math.min(count, rowLimit(columns.length, limits)) }, (_, row) =>
    Object.fromEntries(columns.map(({ name, at }) => [name, at(row)])),
  );
  return { rows, count };
}

function fromArquero(value: object, limits: Limits): Table | undefined {
  const [numRows, columnNames, objects] = ["numRows", "columnNames", "objects"].map((name) =>
    methodOf(value, name),
  );
  if (!numRows || !columnNames || !objects) return undefined;
  const limit = rowLimit((Reflect.apply(columnNames, value, []) as readonly string[]).length, limits);
  const rows = Reflect.apply(objects, value, [{ limit }]) as readonly Row[];
  return { rows, count: Number(Reflect.apply(numRows, value, [])) };
}

function tableToHtml({ rows, count }: Table, limits: Limits): string {
  const columns = inferColumns(rows);
  const texts: (readonly string[])[] = [];
  let characters = 0;
  for (const row of rows) {
    if (characters > limits.characters) break;
    texts.push(columns.map(({ name }) => cellText(row, name)));
    characters += texts.at(-1)!.reduce((sum, { length }) => sum + length + 3, 0);
  }
  const table = firstPage(rows.slice(0, pageSize), count, columns);
  const isNumeric = columns.map((column) => column.isNumeric);
  // The rows may also end early because an item is not a record, which does not count as reaching the limit.
  const isAtLimit = texts.length < rows.length || rows.length >= rowLimit(columns.length, limits);
  return rows.length < 2 ? table : withControls(table, { rows: texts, isNumeric, count, isAtLimit });
}

function firstPage(rows: readonly Row[], count: number, columns: readonly Column[]): string {
  const head = columns.map((column) => `<th scope="col"${alignment(column)}>${escapeHtml(column.name)}</th>`);
  const body = rows.map((row, index) => `<tr>${rowHead(index)}${renderCells(row, columns)}</tr>`);
  return [
    `<table>`,
    `<thead><tr><td></td>${head.join("")}</tr></thead>`,
    `<tbody>`,
    ...body,
    `</tbody>`,
    ...renderFooter(count - rows.length, columns.length + 1),
    `</table>`,
  ].join("\n");
}

function isRecords(value: unknown): value is readonly Row[] {
  if (!Array.isArray(value) || types.isProxy(value) || value.length === 0) return false;
  for (let index = 0; index < Math.min(value.length, checkLimit); index++) {
    if (!isRecord(ownPropertyValue(value, index))) return false;
  }
  return true;
}

/** A plain object with properties and without its own display method. */
function isRecord(value: unknown): value is Row {
  if (!isInspectable(value)) return false;
  const kind: unknown = Object.getPrototypeOf(value);
  if (kind !== Object.prototype && kind !== null) return false;
  if (displayMethod in value || Symbol.for("nodejs.util.inspect.custom") in value) return false;
  return Object.keys(value).length > 0;
}

/** The columns of these rows, in order of first appearance. */
function inferColumns(rows: readonly Row[]): readonly Column[] {
  const names = new Set<string>();
  for (const row of rows) for (const name of Object.keys(row)) names.add(name);
  return [...names].map((name) => {
    const present = rows
      .map((row) => ownPropertyValue(row, name))
      .filter((cell) => cell !== undefined && cell !== null);
    return { name, isNumeric: present.length > 0 && present.every(isNumber) };
  });
}

function isNumber(value: unknown): boolean {
  return typeof value === "number" || typeof value === "bigint";
}

function filledFraction(rows: readonly Row[], columns: readonly Column[]): number {
  const filled = rows.reduce((sum, row) => sum + Object.keys(row).length, 0);
  return filled / (rows.length * columns.length);
}

// Inline styles without colours survive frontends that strip style sheets, and suit every theme.
function rowHead(index: number): string {
  return `<th scope="row" style="text-align: right; font-weight: normal; opacity: 0.6">${index}</th>`;
}

function renderCells(row: Row, columns: readonly Column[]): string {
  return columns
    .map((column) => `<td${alignment(column)}>${escapeHtml(cellText(row, column.name))}</td>`)
    .join("");
}

function alignment({ isNumeric }: Column): string {
  return ` style="text-align: ${isNumeric ? "right; font-variant-numeric: tabular-nums" : "left"}"`;
}

function cellText(row: Row, name: string): string {
  const property = Object.getOwnPropertyDescriptor(row, name);
  if (!property) return "";
  if (!("value" in property)) return "[Getter]";
  const value: unknown = property.value;
  if (value === undefined) return "";
  if (typeof value === "number" && value !== 0) return String(value);
  return truncate(typeof value === "string" ? value : describeBriefly(value), textLimit);
}

function renderFooter(omitted: number, width: number): readonly string[] {
  if (omitted <= 0) return [];
  return [
    `<tfoot><tr><td colspan="${width}" style="text-align: left">${moreRows(omitted)}</td></tr></tfoot>`,
  ];
}

function moreRows(omitted: number): string {
  return `… ${omitted.toLocaleString("en")} more ${pluralise(omitted, "row")}`;
}

/** The maximum number of rows and characters per cell in the plain text form. */
const plainLimits = { rows: 20, text: 40 } as const;

/** A table as text, for terminals and exported notebooks. */
function tableToText({ rows, count }: Table): string {
  const shown = rows.slice(0, plainLimits.rows);
  const numbers = ["", ...shown.map((_, index) => String(index))];
  const columns = inferColumns(rows).map((column) =>
    alignColumn(columnTexts(column, shown), column.isNumeric),
  );
  const lines = numbers.map((_, line) =>
    [alignColumn(numbers, true), ...columns]
      .map((texts) => texts[line] ?? "")
      .join("  ")
      .trimEnd(),
  );
  return [...lines, ...(count > shown.length ? [moreRows(count - shown.length)] : [])].join("\n");
}

function columnTexts({ name }: Column, rows: Table["rows"]): readonly string[] {
  return [name, ...rows.map((row) => cellText(row, name))].map((text) =>
    truncateToFit(text.replaceAll(/\s+/g, " "), plainLimits.text),
  );
}

function alignColumn(texts: readonly string[], isNumeric: boolean): readonly string[] {
  const width = Math.max(...texts.map((text) => text.length));
  return texts.map((text) => (isNumeric ? text.padStart(width) : text.padEnd(width)));
}
