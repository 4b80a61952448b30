import Anser from "anser";
import { createMarkdown, highlightCode, type Heading, type MarkdownRenderer } from "../markdown.ts";
import { plotlyMime } from "../../worker/display/plotly.ts";
import { tableIn, withControls } from "../../worker/display/table-controls.ts";
import {
  foldedTitle,
  isFolded,
  tagsOf,
  type Cell,
  type CodeCell,
  type JsonObject,
  type MimeBundle,
  type Notebook,
  type Output,
} from "../types.ts";
import { escapeHtml, isRecord, tracesBeyondCartesian } from "../../../text/index.ts";
import { inlineImages } from "./images.ts";
import { overwriteLines } from "../terminal-lines.ts";
import {
  katexStyle,
  plotlyScript,
  drawFigures,
  figureClass,
  figureHtml,
  fitFrames,
  framedHtml,
} from "./figures.ts";
import { pagePolicy } from "./policy.ts";
import { limitNesting } from "./nesting.ts";
import { sanitize } from "./sanitize.ts";
import { pageStyle } from "./style.ts";
import { latexAsMarkdown } from "../tex.ts";

export interface RenderOptions {
  /** The page's title if the notebook has no heading. */
  readonly fallbackTitle?: string;
  /** The folder against which relative image paths are resolved. If omitted, such images are not embedded. */
  readonly folder?: string;
}

/**
 * Renders a notebook as a single HTML page that works offline. KaTeX's fonts and plotly.js are included only when
 * needed, and HTML outputs with their own scripts or styles are isolated in iframes.
 */
export async function renderHtml(notebook: Notebook, options: RenderOptions = {}): Promise<string> {
  const markdown = createMarkdown((html) => sanitize(html).html);
  const headings: Heading[] = [];
  const cells = notebook.cells
    .flatMap(withoutRemovedParts)
    .map((cell) => foldedIf(hasTag(cell, "hide-cell"), "Hidden cell", renderCell(cell, markdown, headings)));
  const body = await inlineImages(cells.join("\n"), options.folder);
  const title = headings[0]?.title ?? options.fallbackTitle ?? "Notebook";
  const hasFormulas = body.includes('class="katex');
  const hasFrames = body.includes('<iframe class="framed"');
  const hasFigures = body.includes(`class="${figureClass}"`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
${pagePolicy}
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>${escapeHtml(title)}</title>
${hasFormulas ? `<style>${await katexStyle()}</style>` : ""}
<style>${pageStyle}</style>
${hasFrames ? `<script>(${fitFrames.toString()})()</script>` : ""}
${hasFigures ? `<script>${await plotlyScript()}</script>` : ""}
</head>
<body>
<div class="page">
${renderContents(headings)}
<main>
${body}
</main>
</div>
${hasFigures ? `<script>(${drawFigures.toString()})()</script>` : ""}
</body>
</html>
`;
}

/** Jupyter Book's tags are also written with an underscore. */
const hasTag = (cell: Cell, tag: `${"remove" | "hide"}-${"cell" | "input" | "output"}`): boolean =>
  tagsOf(cell).some((own) => own.replace("_", "-") === tag);

function withoutRemovedParts(cell: Cell): readonly Cell[] {
  if (hasTag(cell, "remove-cell")) return [];
  if (cell.cell_type !== "code") return hasTag(cell, "remove-input") ? [] : [cell];
  const source = hasTag(cell, "remove-input") ? "" : cell.source;
  return [{ ...cell, source, outputs: hasTag(cell, "remove-output") ? [] : cell.outputs }];
}

const foldedIf = (isHidden: boolean, title: string, html: string): string =>
  isHidden && html !== "" ? `<details class="folded"><summary>${title}</summary>${html}</details>` : html;

/** The table of contents, which is empty if there are fewer than two sections. */
function renderContents(headings: readonly Heading[]): string {
  const listed = headings.filter(({ level }) => level === 2 || level === 3);
  if (listed.length < 2) return "";
  const items = listed.map(
    ({ level, slug, title }) => `<li class="level-${level}"><a href="#${slug}">${escapeHtml(title)}</a></li>`,
  );
  return `<nav aria-label="Contents"><details open><summary>Contents</summary><ul>
${items.join("\n")}
</ul></details>
<script>if (innerWidth < 1152) document.currentScript.previousElementSibling.open = false</script></nav>`;
}

/** @param headings the headings of a Markdown cell are appended to this list. */
function renderCell(cell: Cell, markdown: MarkdownRenderer, headings: Heading[]): string {
  switch (cell.cell_type) {
    case "markdown": {
      const rendered = markdown.render(cell.source, [], cell.attachments);
      headings.push(...rendered.headings);
      return foldedIf(
        hasTag(cell, "hide-input"),
        "Hidden text",
        `<section class="prose">${rendered.html}</section>`,
      );
    }
    case "raw":
      return `<pre class="raw">${escapeHtml(cell.source)}</pre>`;
    case "code":
      return renderCodeCell(cell, markdown);
  }
}

function renderCodeCell(cell: CodeCell, markdown: MarkdownRenderer): string {
  if (cell.source.trim() === "" && cell.outputs.length === 0) return "";
  const count = cell.execution_count ?? " ";
  const outputs = cell.outputs.map((output) => renderOutput(output, markdown)).join("\n");
  const code = `<pre class="source" data-count="[${count}]"><code>${highlightCode(cell.source, "typescript")}</code></pre>`;
  const source = foldedIf(isFolded(cell) || hasTag(cell, "hide-input"), foldedTitle(cell), code);
  return `<section class="code">
${cell.source.trim() === "" ? "" : source}
${outputs === "" ? "" : foldedIf(hasTag(cell, "hide-output"), "Output", `<div class="outputs">${outputs}</div>`)}
</section>`;
}

function renderOutput(output: Output, markdown: MarkdownRenderer): string {
  switch (output.output_type) {
    case "stream":
      return `<pre class="stream ${output.name === "stderr" ? "stderr" : "stdout"}">${terminalHtml(output.text)}</pre>`;
    case "error":
      return `<pre class="error" role="alert">${terminalHtml(formatTraceback(output))}</pre>`;
    case "display_data":
    case "execute_result":
      return renderBundle(output.data, output.metadata, markdown);
    case "unknown":
      return placeholderFor(String(output.stored["output_type"]));
  }
}

function formatTraceback({ ename, evalue, traceback }: Extract<Output, { output_type: "error" }>): string {
  return traceback.length > 0 ? traceback.join("\n") : `${ename}: ${evalue}`;
}

type Renderer = (value: unknown, metadata: JsonObject, markdown: MarkdownRenderer, all: MimeBundle) => string;

/**
 * The renderers by MIME type, richest first. Plotly comes before HTML because the HTML form of a figure repeats both
 * its data and the library.
 */
const renderers: readonly (readonly [mime: string, draw: Renderer])[] = [
  [plotlyMime, (value, _, __, all) => figureHtml(value, all["text/plain"])],
  ["text/html", (value) => htmlOrFrame(String(value), "html")],
  ["image/svg+xml", (value) => htmlOrFrame(String(value).replace(/^[^]*?(?=<svg)/, ""), "picture")],
  ...["image/png", "image/jpeg", "image/gif", "image/webp"].map((mime): readonly [string, Renderer] => [
    mime,
    (value, metadata) => renderImage(mime, value, metadata[mime]),
  ]),
  ["text/markdown", renderProse],
  [
    "text/latex",
    (value, metadata, markdown) => renderProse(latexAsMarkdown(String(value)), metadata, markdown),
  ],
  ["application/json", (value) => `<pre class="result">${highlightCode(pretty(value), "json")}</pre>`],
  ["text/plain", (value) => `<pre class="result">${terminalHtml(String(value))}</pre>`],
];

function renderBundle(data: MimeBundle, metadata: JsonObject, markdown: MarkdownRenderer): string {
  // The page embeds only the cartesian build of plotly.js. Other figures use their HTML form, which has the full build.
  const skipped = tracesBeyondCartesian(data[plotlyMime]).length > 0 ? plotlyMime : null;
  const form = renderers.find(([mime]) => mime !== skipped && data[mime] !== undefined);
  if (form) return form[1](data[form[0]], metadata, markdown, data);
  const mimeTypes = Object.keys(data);
  if (mimeTypes.length === 0) return "";
  return placeholderFor(mimeTypes.join(", "));
}

function placeholderFor(kind: string): string {
  return `<p class="unshown">An output of type ${escapeHtml(kind)} cannot be shown here. To see it, open the notebook in JupyterLab.</p>`;
}

/** Inlines HTML if sanitizing does not change its appearance, and otherwise isolates it in an iframe. */
function htmlOrFrame(written: string, kind: "html" | "picture"): string {
  const source = limitNesting(written);
  const found = tableIn(source);
  if (found) return `<div class="html">${withControls(sanitize(found.table).html, found.data)}</div>`;
  const { html, isWhole } = sanitize(source);
  return `<div class="${kind}">${isWhole ? html : framedHtml(source)}</div>`;
}

function renderProse(value: unknown, _metadata: JsonObject, markdown: MarkdownRenderer): string {
  return `<div class="prose">${markdown.render(String(value)).html}</div>`;
}

function renderImage(mime: string, base64: unknown, size: unknown): string {
  const { width, height } = isRecord(size) ? size : {};
  const attribute = (name: string, value: unknown): string =>
    typeof value === "number" ? ` ${name}="${value}"` : "";
  const data = escapeHtml(String(base64).replaceAll(/\s/g, ""));
  return `<div class="picture"><img alt="Output of the cell" src="data:${mime};base64,${data}"${attribute("width", width)}${attribute("height", height)}></div>`;
}

function pretty(value: unknown): string {
  return JSON.stringify(value, null, 2);
}

/** Converts terminal output to HTML, with classes such as `ansi-red-fg` and `ansi-bold`. */
function terminalHtml(text: string): string {
  return Anser.ansiToHtml(escapeHtml(overwriteLines(text)), { use_classes: true });
}
