/** A format-independent report, which is rendered as HTML, Markdown or plain text. Its strings are never markup. */
import { oneLine } from "../../judge/core/index.ts";
import { pagePolicy } from "../../kernel/ipynb/index.ts";
import { escapeMarkdown, escapeXml } from "../../text/index.ts";

export interface Document {
  readonly title: string;
  readonly blocks: readonly Block[];
}

export type Block =
  | { readonly kind: "heading"; readonly text: string }
  | { readonly kind: "paragraph"; readonly text: string; readonly look?: "small" | "strong" }
  | { readonly kind: "list"; readonly items: readonly string[] }
  /** In a table of `points`, the first cell names the row and the others are numbers. */
  | {
      readonly kind: "table";
      readonly head: readonly string[];
      readonly rows: readonly Row[];
      readonly look?: "points" | "bars";
    }
  /** Preformatted lines. `html` is trusted markup with the same content, which may include diagrams. */
  | { readonly kind: "code"; readonly text: () => string; readonly html: () => string };

/** Only HTML shows a link, a tooltip, and a bar for a share from 0 to 1. */
interface Cell {
  readonly text: string;
  readonly link?: string;
  readonly tooltip?: string;
  readonly share?: number;
}

export type Row = readonly (string | Cell)[];

const textsOf = (row: Row): readonly string[] =>
  row.map((cell) => (typeof cell === "string" ? cell : cell.text));

export const heading = (text: string): readonly Block[] => [{ kind: "heading", text }];

// An empty paragraph, list or table produces no block.
export const paragraph = (text: string | null | undefined, look?: "small" | "strong"): readonly Block[] =>
  text ? [{ kind: "paragraph", text, ...(look && { look }) }] : [];

export const list = (items: readonly string[]): readonly Block[] =>
  items.length > 0 ? [{ kind: "list", items }] : [];

export const table = (
  head: readonly string[],
  rows: readonly Row[],
  look?: "points" | "bars",
): readonly Block[] => (rows.length > 0 ? [{ kind: "table", head, rows, ...(look && { look }) }] : []);

/** Renders a self-contained HTML page. */
export const toHtml = ({ title, blocks }: Document): string =>
  `<!doctype html>\n<html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width">` +
  `<title>${escapeXml(title)}</title><style>${style}</style>${pagePolicy}</head>` +
  `<body><main>${element("h1", title)}${blocks.map(blockInHtml).join("")}</main></body></html>\n`;

const attribute = (name: string, value: string | undefined): string =>
  value === undefined ? "" : ` ${name}="${escapeXml(value)}"`;

const element = (name: string, text: string, attributes = ""): string =>
  `<${name}${attributes}>${escapeXml(text)}</${name}>`;

function blockInHtml(block: Block): string {
  switch (block.kind) {
    case "heading":
      return element("h2", block.text);
    case "paragraph":
      return element("p", block.text, attribute("class", block.look));
    case "list":
      return `<ul>${block.items.map((item) => element("li", item)).join("")}</ul>`;
    case "table": {
      const head = block.head.map((text) => element("th", text, ' scope="col"')).join("");
      const cells = block.rows.map((row) => row.map((cell, index) => cellInHtml(cell, index, block.look)));
      const rows = cells.map((row) => `<tr>${row.join("")}</tr>`);
      return `<div class="wide"><table${attribute("class", block.look)}><thead><tr>${head}</tr></thead><tbody>${rows.join("")}</tbody></table></div>`;
    }
    case "code":
      return block.html();
  }
}

function cellInHtml(cell: string | Cell, column: number, look: string | undefined): string {
  const { text, link, tooltip, share }: Cell = typeof cell === "string" ? { text: cell } : cell;
  const bar =
    share === undefined ? "" : `<span class="bar" style="width:${(share * 100).toFixed(1)}%"></span>`;
  const inside = bar + (link === undefined ? escapeXml(text) : element("a", text, attribute("href", link)));
  if (column === 0 && look !== undefined) return `<th scope="row">${inside}</th>`;
  return `<td${look === "points" ? ' class="number"' : ""}${attribute("title", tooltip)}>${inside}</td>`;
}

export const toMarkdown = ({ title, blocks }: Document): string =>
  `${[`# ${markdownLine(title)}`, ...blocks.map(blockInMarkdown)].join("\n\n")}\n`;

/** Students may choose their names, which must not break a table or contain markup. */
const markdownLine = (text: string): string => escapeMarkdown(oneLine(text, Infinity));

function blockInMarkdown(block: Block): string {
  switch (block.kind) {
    case "heading":
      return `## ${markdownLine(block.text)}`;
    case "paragraph":
      return markdownLine(block.text);
    case "list":
      return block.items.map((item) => `- ${markdownLine(item)}`).join("\n");
    case "table":
      return [block.head, block.head.map(() => "---"), ...block.rows]
        .map((row) => `| ${textsOf(row).map(markdownLine).join(" | ")} |`)
        .join("\n");
    case "code":
      return block.text().replaceAll(/^/gm, "    ");
  }
}

/** With a byte order mark, so that every program shows accents. */
export const toText = ({ title, blocks }: Document): string =>
  `\uFEFF${title}\n${blocks.map(blockInText).join("\n\n")}\n`;

function blockInText(block: Block): string {
  switch (block.kind) {
    case "heading":
      return `${block.text}\n${"-".repeat(block.text.length)}`;
    case "paragraph":
      return block.text;
    case "list":
      return block.items.map((item) => `- ${item}`).join("\n");
    case "table":
      return block.rows.map((row) => textsOf(row).join(": ")).join("\n");
    case "code":
      return block.text();
  }
}

const style = `
:root { color-scheme: light dark; }
body { font: 16px/1.5 system-ui, sans-serif; margin: 0; background: Canvas; color: CanvasText; overflow-wrap: break-word; }
main { max-width: 62rem; margin: 2rem auto; padding: 0 1rem; }
h2 { margin-top: 2.2rem; border-bottom: 1px solid color-mix(in srgb, CanvasText 25%, Canvas); }
h3 { font-size: 1rem; margin: 1.2rem 0 .3rem; }
table { border-collapse: collapse; }
.points thead th + th { text-align: right; }
th, td { padding: .2rem .7rem; text-align: left; font-weight: normal; border-bottom: 1px solid color-mix(in srgb, CanvasText 12%, Canvas); }
thead th { font-weight: 600; }
tbody th, td:not(.number) { overflow-wrap: anywhere; min-width: 7rem; }
.strong { font-weight: 600; }
.wide { overflow-x: auto; }
.number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap; }
.bars { width: 100%; margin-top: 1.2rem; }
.bars th { width: 45%; }
.bar { display: inline-block; height: .8em; max-width: 75%; background: #0072b2; vertical-align: middle; margin-right: .6em; }
summary { cursor: pointer; padding: .2rem 0; }
.pair { display: grid; grid-template-columns: 1fr 1fr; gap: 1rem; margin-bottom: 1.5rem; }
.pair pre { margin: 0; font-size: .8rem; white-space: pre-wrap; overflow-wrap: anywhere; }
.pair mark { color: inherit; background: color-mix(in srgb, #e69f00 30%, Canvas); }
.small { opacity: .7; font-size: .85rem; }
`.replaceAll("\n", " ");
