import { diagramMime, type Diagram, script, tipStyle } from "./diagram.ts";
import type {
  Figure,
  LogFigure,
  PlotlyFigure,
  SheetFigure,
  SpaceTimeFigure,
  TimelineFigure,
  TreeFigure,
  Cell,
  TableFigure,
} from "./figure.ts";
import { drawStillChart } from "./still/chart.ts";
import { imageHtml } from "./still/image.ts";
import { escapeXml, toPlotlyJson } from "../text/index.ts";

/** A value in several formats, by MIME type; the host takes the richest one it supports. */
export type MimeBundle = Readonly<Record<string, unknown>> & { readonly "text/plain": string };

/**
 * Renders a figure in every format that a supported notebook host can display.
 *
 * @param narrow - An alternative SVG for narrow screens, if there is one.
 */
export function mimeBundle(figure: Figure | SheetFigure, narrow?: string): MimeBundle;
export function mimeBundle(figure: Figure | SheetFigure): MimeBundle;

export function mimeBundle(figure: Figure | SheetFigure, narrow?: string): MimeBundle {
  switch (figure.kind) {
    case "plotly":
      return plotlyBundle(figure, drawStillChart(figure));
    case "space-time":
    case "timeline":
    case "log":
    case "tree":
    case "sheet":
      return {
        // The lab takes the SVG from the HTML but does not run its script.
        [diagramMime]: diagramOf(figure, narrow),
        "text/html": spaceTimeHtml(figure),
        // The text of a sheet already says all that its alternative text does.
        "text/plain": figure.kind === "sheet" ? figure.text : `${figure.text}\n\n${figure.alt}`,
      };
    case "table":
      return { "text/html": tableHtml(figure), "text/plain": tableText(figure) };
  }
}

/** @param still - The SVG that stands in for the chart where scripts do not run, if there is one. */
export function plotlyBundle(figure: PlotlyFigure, still: string | null): MimeBundle {
  return {
    // For VS Code and the lab. JupyterLab without the Plotly extension falls back to the HTML.
    "application/vnd.plotly.v1+json": jsonOf(figure),
    "text/html": chartHtml(figure, libraryFor(figure), still),
    "text/plain": `${figure.title}\n${figure.alt}`,
  };
}

const jsonOf = ({ data, layout, config }: PlotlyFigure) => toPlotlyJson({ data, layout, config }) as object;

function diagramOf(figure: Figure | SheetFigure, narrow: string | undefined): Diagram {
  const { outcome = null, isChangeable = false } = figure.kind === "space-time" ? figure : {};
  // The lab already has the style sheet. The type check is needed because `figures.map(mimeBundle)` passes an index.
  const drawing = typeof narrow === "string" ? narrow.replace(/<style>.*?<\/style>/s, "") : undefined;
  return { outcome, isChangeable, ...(drawing === undefined ? {} : { narrow: drawing }) };
}

/**
 * Records the title of the figure that embeds plotly.js for the whole kernel session. It is stored on the global object
 * because modules may be reloaded.
 */
export interface Session {
  embeddedIn: string | null;
}

export const sessionKey = Symbol.for("paxoslab.figures.session");

/**
 * Returns a script with plotly.js and its licence if this figure must embed the library, and null otherwise.
 *
 * Only the first figure of a session embeds it. Rerunning that figure's cell replaces its output, so a later figure with
 * the same title embeds the library again.
 */
function libraryFor(figure: PlotlyFigure): string | null {
  const session = ((globalThis as { [sessionKey]?: Session })[sessionKey] ??= { embeddedIn: null });
  if (session.embeddedIn !== null && session.embeddedIn !== figure.title) return null;
  // The cartesian build is a third of the size of the full one, which matters because every saved notebook embeds it.
  const library = installedText("plotly.js-cartesian-dist-min");
  if (library === null) return null;
  session.embeddedIn = figure.title;
  return packed(
    `/*!\n${installedText("plotly.js-cartesian-dist-min", "../LICENSE")}*/\n${embeddable(library)}`,
  );
}

const installed = new Map<string, string>();

/** Reads an installed module, or a file at `path` relative to it. Returns null in a browser. */
export function installedText(specifier: string, path = ""): string | null {
  if (typeof process === "undefined" || typeof process.getBuiltinModule !== "function") return null;
  const module = process
    .getBuiltinModule("node:module")
    .createRequire(import.meta.url)
    .resolve(specifier);
  const file = process.getBuiltinModule("node:path").resolve(module, path);
  if (!installed.has(file))
    installed.set(file, process.getBuiltinModule("node:fs").readFileSync(file, "utf8"));
  return installed.get(file)!;
}

/** Data for a script in the same output. A script element ends at the first "</script", even inside a string. */
export const dataScript = (data: object): string =>
  `<script type="application/json">${JSON.stringify(data).replaceAll("<", "\\u003c")}</script>`;

/** One of the lab's bundles, as a script for the output of a cell. It is omitted in a browser, where the lab has the same code. */
export function embeddedScript(name: "player" | "levels" | "knob"): string {
  const text = installedText("paxoslab/package.json", `../dist/lab/${name}/${name}.js`);
  return text === null ? "" : `<script data-player>${packed(text)}</script>`;
}

const packedScripts = new Map<string, string>();

/**
 * Compresses a script, apart from its leading licence notices. Outputs cannot share one copy instead, because any of them may be
 * cleared. The unpacked script runs a moment later, under the same parent: VS Code removes the original as soon as it has run.
 */
function packed(source: string): string {
  if (!packedScripts.has(source)) {
    const [notices] = /^\/\*![^]*?\*\/\n|^/.exec(source)!;
    const bytes = process.getBuiltinModule("node:zlib").gzipSync(source.slice(notices.length));
    packedScripts.set(
      source,
      `${notices}(${unpackScript})(document.currentScript?.parentElement??document.head,"${bytes.toString("base64")}")`,
    );
  }
  return packedScripts.get(source)!;
}

const unpackScript = `async(parent,base64)=>{
const bytes=new Blob([Uint8Array.from(atob(base64),character=>character.charCodeAt(0))]);
const text=await new Response(bytes.stream().pipeThrough(new DecompressionStream("gzip"))).text();
parent.append(Object.assign(document.createElement("script"),{text}));
}`;

/**
 * Attaches non-enumerable display hooks to a value, for kernels that support `Symbol.for("Jupyter.display")` and for
 * Node's console. In all other respects the value remains plain data.
 */
export function withDisplay<T extends object>(data: T, bundle: () => MimeBundle): T {
  const hidden = { enumerable: false, configurable: true };
  return Object.defineProperties(data, {
    [Symbol.for("Jupyter.display")]: { ...hidden, value: bundle },
    [Symbol.for("nodejs.util.inspect.custom")]: { ...hidden, value: () => bundle()["text/plain"] },
  });
}

/** The value's `Jupyter.display` hook, or null if it has none. */
export function displayOf(value: unknown): (() => MimeBundle) | null {
  if (typeof value !== "object" || value === null) return null;
  const display = (value as Record<symbol, unknown>)[Symbol.for("Jupyter.display")];
  if (typeof display !== "function") return null;
  return () => ({ "text/plain": "", ...(display.call(value) as Partial<MimeBundle>) });
}

/**
 * Attaches display hooks to a figure.
 * @param narrow - Draws the variant for narrow screens, which only the lab uses.
 */
export function displayable<F extends Figure | SheetFigure>(figure: F, narrow?: () => string): F {
  return withDisplay(figure, () => mimeBundle(figure, narrow?.()));
}

/**
 * Swaps the still picture for the inline diagram. A sanitiser removes this style element together with the SVG's tags,
 * and the SVG's text then stays hidden. The rules name the element so that they do not affect other, sanitised outputs.
 */
const swapStyle =
  ".paxoslab-drawing>style~img{display:none}.paxoslab-drawing>style~div{display:block!important}";

/** The diagram as self-contained HTML with tooltips, which becomes a still picture if the host sanitises it. */
export function spaceTimeHtml(
  figure: SpaceTimeFigure | TimelineFigure | LogFigure | TreeFigure | SheetFigure,
): string {
  return (
    `<div class="paxoslab-drawing"><style>${swapStyle}${tipStyle}</style>${imageHtml(figure.svg, figure.alt)}` +
    `<div class="paxoslab-figure" style="display:none">${figure.svg}<script>${script}</script></div></div>`
  );
}

/**
 * A Plotly figure as HTML that needs neither network nor extension. It shows a still picture until its script has run.
 *
 * @param library - A script that defines `Plotly`, or null if the page already has it.
 */
export function plotlyHtml(figure: PlotlyFigure, library: string | null): string {
  return chartHtml(figure, library, drawStillChart(figure));
}

function chartHtml(figure: PlotlyFigure, library: string | null, still: string | null): string {
  const { alt } = figure;
  return [
    `<div class="paxoslab-plotly" role="img" aria-label="${escapeXml(alt)}">`,
    `<div class="paxoslab-plot" style="width:100%">${still === null ? escapeXml(alt) : imageHtml(still, alt)}</div>`,
    dataScript(jsonOf(figure)),
    library === null ? "" : `<script>${embeddable(library)}</script>`,
    `<script>${drawScript}</script>`,
    `</div>`,
  ].join("");
}

/** Wraps the library's source so that it defines `window.Plotly`, even if the page has a module loader. */
function embeddable(library: string): string {
  const source = library.replace(/<\/(script)/gi, "<\\/$1");
  return `if(!window.Plotly)(function(module,exports,define){${source}\n}).call(window);`;
}

const missingLibraryMessage =
  "The interactive chart needs plotly.js, which is embedded in the output of the notebook’s first Plotly figure, but that " +
  "output has not been loaded. Run the cell of the first Plotly figure again, then this one; or restart the kernel and run all cells.";

/** JupyterLab and VS Code note their theme on the body. A chart that is out of the page then gets its colour when it returns. */
const drawScript = `
(()=>{
const scope=document.currentScript?.parentElement??document;
const boxes=scope.matches?.(".paxoslab-plotly")?[scope]:scope.querySelectorAll(".paxoslab-plotly:not([data-live])");
for(const box of boxes){
box.dataset.live="";
const target=box.querySelector(".paxoslab-plot");
const {data,layout,config}=JSON.parse(box.querySelector('script[type="application/json"]').textContent);
layout.font={...layout.font,color:getComputedStyle(box).color};
const recolour=()=>{
const {color}=getComputedStyle(box);
if(color===""||color===layout.font.color)return;
if(target.data)window.Plotly.relayout(target,{"font.color":color});else layout.font.color=color;
};
new MutationObserver(recolour).observe(document.body,{attributes:true});
new IntersectionObserver(recolour).observe(box);
matchMedia("(prefers-color-scheme:dark)").addEventListener("change",recolour);
let waited=0;
const draw=()=>{
if(window.Plotly){target.replaceChildren();target.style.minHeight=(layout.height??420)+"px";window.Plotly.newPlot(target,data,layout,{...config,showSendToCloud:false});return}
waited+=100;
if(waited<=5000){setTimeout(draw,100);return}
target.appendChild(document.createElement("p")).textContent=${JSON.stringify(missingLibraryMessage)};
};
draw();
}
})();
`.trim();

function tableHtml({ title, columns, rows }: TableFigure): string {
  const cell = (value: Cell): string =>
    `<td style="text-align:${typeof value === "number" ? "right" : "left"}">${escapeXml(bindUnit(formatCell(value)))}</td>`;
  const caption =
    title === "" ? "" : `<caption style="text-align:left;font-weight:600">${escapeXml(title)}</caption>`;
  const head = columns
    .map((name) => `<th scope="col" style="text-align:left">${escapeXml(name)}</th>`)
    .join("");
  const body = rows.map((row) => `<tr>${row.map(cell).join("")}</tr>`).join("");
  return `<table>${caption}<thead><tr>${head}</tr></thead><tbody>${body}</tbody></table>`;
}

/** Aligned columns, with numbers on the right. */
export function tableText({ title, columns, rows }: TableFigure): string {
  const words = rows.map((row) => row.map(formatCell));
  const widths = columns.map((name, column) =>
    Math.max(name.length, ...words.map((row) => row[column]?.length ?? 0)),
  );
  const isNumber = columns.map((_, column) => rows.every((row) => typeof row[column] === "number"));
  const line = (cells: readonly string[]): string =>
    cells
      .map((cell, column) =>
        isNumber[column] ? cell.padStart(widths[column] ?? 0) : cell.padEnd(widths[column] ?? 0),
      )
      .join("  ")
      .trimEnd();
  const rule = widths.map((width) => "─".repeat(width)).join("  ");
  return [...(title === "" ? [] : [title]), line(columns), rule, ...words.map(line)].join("\n");
}

const formatCell = (value: Cell): string => (typeof value === "number" ? value.toLocaleString("en") : value);

/** Joins a number and its unit with a no-break space. */
const bindUnit = (words: string): string => words.replace(/^([\d.,]+) (%|µs|ms|s|min|h)$/, "$1\u00a0$2");
