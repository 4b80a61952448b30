/** Adds sorting, searching and pagination to the kernel's tables. The lab's web UI and exported pages use it too. */
import { jsonForScript } from "./markup.ts";

/** The text of a table's cells, without the row numbers. */
export interface TableData {
  readonly rows: readonly (readonly string[])[];
  readonly isNumeric: readonly boolean[];
  /** The total number of rows in the table. `rows` may hold only the first part of them. */
  readonly count: number;
  /** Whether the remaining rows were omitted to keep the notebook small. */
  readonly isAtLimit?: boolean;
}

const [before, between] = ['<div class="paxoslab-table">', '<script type="application/json">'];

/** @param table the HTML of the table's first page, which is all that a frontend without scripts shows. */
export function withControls(table: string, data: TableData): string {
  // Notebook 6 runs scripts outside their output area, so search for the tables that have no controls yet.
  const script = `for (const place of (document.currentScript?.getRootNode() ?? document).querySelectorAll(".paxoslab-table:has(script):not([data-live])")) {
    place.dataset.live = "";
    (${addTableControls.toString()})(place, JSON.parse(place.querySelector("script").textContent), ${addSorting.toString()});
  }`;
  return `${before}${table}${between}${jsonForScript(data)}</script><script>${script.replaceAll(/\n\s+/g, "\n")}</script></div>`;
}

/**
 * Parses the result of {@link withControls}, for frontends that do not run a notebook's scripts. Returns null for other
 * HTML.
 */
export function tableIn(html: string): { readonly table: string; readonly data: TableData } | null {
  const start = html.startsWith(before) ? html.indexOf(between) : -1;
  if (start === -1) return null;
  try {
    const data = JSON.parse(
      html.slice(start + between.length, html.indexOf("</script>", start)),
    ) as TableData;
    const isTable =
      data.rows.every(Array.isArray) && Array.isArray(data.isNumeric) && Number.isInteger(data.count);
    return isTable ? { table: html.slice(before.length, start), data } : null;
  } catch {
    // The HTML only resembled one of our tables.
    return null;
  }
}

/** This function may be serialised into the page, so it can only use its arguments. */
export function addTableControls(container: Element, data: TableData, sorting = addSorting): void {
  const { rows, count } = data;
  const table = container.querySelector("table");
  const [body, templateRow] = [table?.tBodies[0], table?.tBodies[0]?.rows[0]];
  if (!table || !body || !templateRow) return;
  const pageSize = body.rows.length;
  const make = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag, style: string, properties: object = {}) =>
    Object.assign(document.createElement(tag), {
      style: `font:inherit;color:inherit;${style}`,
      ...properties,
    });
  const boxed = "background:none;border:1px solid #8888;border-radius:4px;padding:2px 8px";
  const search = make("input", boxed, {
    type: "search",
    placeholder: "Search",
    ariaLabel: "Search the table",
  });
  const previous = make("button", boxed, { textContent: "Previous", onclick: () => show(first - pageSize) });
  const next = make("button", boxed, { textContent: "Next", onclick: () => show(first + pageSize) });
  const status = make("span", "", { role: "status" });
  let [order, first] = [[...rows.keys()], 0];
  let found = order;
  const format = (number: number): string => number.toLocaleString("en");
  const show = (from: number): void => {
    first = from;
    const page = found.slice(first, first + pageSize).map((index) => {
      const row = templateRow.cloneNode(true) as HTMLTableRowElement;
      for (const [column, cell] of [...row.cells].entries())
        cell.textContent = String([index, ...rows[index]!][column]);
      return row;
    });
    body.replaceChildren(...page);
    [previous.disabled, next.disabled] = [first === 0, first + pageSize >= found.length];
    for (const button of [previous, next]) button.style.opacity = button.disabled ? "0.4" : "1";
    const [low, high, all] = [first + 1, first + page.length, found.length].map(format);
    const advice = data.isAtLimit ? "; display(table, { allRows: true }) includes them all" : "";
    const cut =
      count > rows.length ? `, among the first ${format(rows.length)} of ${format(count)} rows${advice}` : "";
    status.textContent = (page.length === 0 ? "No matching rows" : `${low}–${high} of ${all}`) + cut;
  };
  const filter = (): void => {
    const words = search.value.normalize("NFKC").toLowerCase().split(/\s+/).filter(Boolean);
    found = order.filter((index) =>
      words.every((word) => rows[index]!.join("\n").normalize("NFKC").toLowerCase().includes(word)),
    );
    show(0);
  };
  sorting(table, data, (sorted) => {
    order = sorted;
    filter();
  });
  // So few rows need no search box.
  if (rows.length <= 10) return;
  // Keep the notebook from treating keys typed in the search box as shortcuts.
  search.setAttribute("data-lm-suppress-shortcuts", "true");
  search.addEventListener("keydown", (event) => event.stopPropagation());
  search.addEventListener("input", filter);
  const bar = make(
    "div",
    "display:flex;flex-wrap:wrap;gap:8px;align-items:center;margin:4px 0;font:13px system-ui",
  );
  bar.append(search, ...(rows.length > pageSize ? [previous, next] : []), status);
  table.before(bar);
  table.tFoot?.remove();
  show(0);
}

/**
 * Clicking a column header cycles through ascending, descending and the original order. Also serialised into the page.
 */
function addSorting(
  table: Element,
  { rows, isNumeric }: TableData,
  onSorted: (order: number[]) => void,
): void {
  const { compare } = new Intl.Collator(undefined, { numeric: true });
  const headers = [...table.querySelectorAll("thead th")];
  const sort = (column: number): void => {
    const header = headers[column]!;
    const sign = header.ariaSort === null ? 1 : header.ariaSort === "ascending" ? -1 : 0;
    for (const other of headers) [other.ariaSort, other.querySelector("span")!.textContent] = [null, ""];
    if (sign !== 0) header.ariaSort = sign > 0 ? "ascending" : "descending";
    header.querySelector("span")!.textContent = [" ▼", "", " ▲"][sign + 1]!;
    const keys = rows.map((row) => (isNumeric[column] ? Number.parseFloat(row[column]!) : row[column]!));
    const isEmpty = (index: number): number => Number(keys[index] === "" || Number.isNaN(keys[index]));
    const byKey = (a: number, b: number): number =>
      isNumeric[column] ? Number(keys[a]) - Number(keys[b]) : compare(String(keys[a]), String(keys[b]));
    // Empty cells come last in both directions.
    onSorted([...rows.keys()].sort((a, b) => sign && (isEmpty(a) - isEmpty(b) || sign * byKey(a, b) || 0)));
  };
  for (const [column, header] of headers.entries()) {
    const style = "all:unset;outline:revert;cursor:pointer";
    const button = Object.assign(document.createElement("button"), { style, onclick: () => sort(column) });
    button.append(
      ...header.childNodes,
      Object.assign(document.createElement("span"), { ariaHidden: "true" }),
    );
    header.append(button);
  }
}
