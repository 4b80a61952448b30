/**
 * Renders charts and JSX in the kernel with the libraries that the notebook's project has installed, so that they also
 * show in frontends that lack those libraries. Loaded lazily, with the first chart.
 */
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { licenceComment } from "../../../platform/files/licences.ts";
import { folderOfPackage, installCommand } from "../../project/packages.ts";
import { escapeHtml, formatList, tracesBeyondCartesian } from "../../../text/index.ts";
import { imageHtml, jsonForScript, svgForms } from "./markup.ts";
import { drawPlotly, type Plotly, type PlotlyFigure } from "./plotly.ts";
import type { Representations } from "./properties.ts";

/** The parts of the libraries that are used here. */
interface Modules {
  readonly vega: {
    readonly Warn: number;
    parse(specification: unknown): unknown;
    logger(
      level: number,
      method: undefined,
      onLog: (method: string, level: string, parts: unknown[]) => void,
    ): object;
    readonly View: new (runtime: unknown, options: object) => { toSVG(): Promise<string>; finalize(): void };
  };
  readonly "vega-lite": { compile(specification: unknown): { readonly spec: unknown } };
  readonly linkedom: { parseHTML(html: string): { readonly document: Document } };
  readonly jsdom: {
    readonly JSDOM: new (html: string, options?: object) => { readonly window: PlotlyWindow };
    readonly VirtualConsole: new () => object;
  };
  readonly "preact-render-to-string": { render(element: unknown): string };
  readonly "react-dom/server": { renderToStaticMarkup(element: unknown): string };
}

type PlotlyWindow = typeof globalThis & { readonly Plotly: Plotly };

/** A static image of a figure, or the reason why there is none. */
type StaticImage = { readonly svg: string } | { readonly reason: string };

type Plotter = (this: unknown, options?: object) => unknown;

/** The packages that contain the full build of plotly.js, with the path of its bundle. */
const fullPlotly = [
  ["plotly.js-dist-min", "plotly.min.js"],
  ["plotly.js", "dist/plotly.min.js"],
  ["plotly.js-dist", "plotly.js"],
] as const;

/** The trace types that Plotly draws as pure SVG. The others need a canvas, which jsdom lacks. */
const drawnAsSvg = /^(?:bar|box|histogram|pie|scatter|scatterternary|violin)$/;

/** A static image of a Plotly figure takes a fifth of a second, so animations and large figures get none. */
const imageLimits = { perCell: 10, characters: 200_000 } as const;

export class Libraries {
  readonly #folder: string;
  readonly #import: (specifier: string) => Promise<unknown>;
  /** The gzipped, base64-encoded builds of plotly.js, by file. */
  readonly #packed = new Map<string, string>();
  #plotlyFigures = { cell: -1, count: 0 };
  #plotlyWindow: PlotlyWindow | undefined;
  #document: Document | undefined;

  /** @param importModule imports a module as a cell would. */
  constructor(folder: string, importModule: (specifier: string) => Promise<unknown>) {
    this.#folder = folder;
    this.#import = importModule;
  }

  /** Renders a Vega or Vega-Lite specification to SVG, or else returns a message that says why it cannot. */
  async vega(specification: unknown, isLite: boolean): Promise<Representations> {
    const missing = (isLite ? ["vega", "vega-lite"] : ["vega"]).filter((name) => !this.#has(name));
    if (missing.length > 0)
      return {
        "text/plain": this.#advice(
          "JupyterLab and the lab draw this chart. To show it elsewhere too",
          missing,
        ),
      };
    const failure = (reason = ""): Representations => ({
      "text/plain": `Vega cannot draw this chart: ${reason}`,
    });
    try {
      const vega = await this.#load("vega");
      const spec = isLite ? (await this.#load("vega-lite")).compile(specification).spec : specification;
      // Vega does not throw on errors: it logs them and draws an empty chart.
      const problems: string[] = [];
      const logger = vega.logger(vega.Warn, undefined, (_, level, parts) => {
        const text = parts.join(" ");
        if (level === "ERROR" || /^(?:Loading|Data ingestion) failed/.test(text)) problems.push(text);
      });
      const view = new vega.View(vega.parse(spec), { renderer: "none", logger });
      const svg = await view.toSVG().finally(() => view.finalize());
      return problems.length > 0 ? failure(problems[0]) : { ...svgForms(svg), "text/plain": "A chart." };
    } catch (error) {
      return failure((error as Error).message);
    }
  }

  /** Returns HTML that draws a figure offline, with a static image for frontends that do not run scripts. */
  async plotly(figure: PlotlyFigure, cell: number): Promise<Representations> {
    const otherTraces = tracesBeyondCartesian(figure);
    const file =
      otherTraces.length === 0 ? (this.#cartesianPlotly() ?? this.#fullPlotly()) : this.#fullPlotly();
    if (file === undefined) {
      const purpose = `To show ${formatList(otherTraces) || "this chart"} in any frontend`;
      return { "text/plain": this.#advice(purpose, ["plotly.js-dist-min"]) };
    }
    const count = this.#plotlyFigures.cell === cell ? this.#plotlyFigures.count + 1 : 1;
    if (otherTraces.length === 0) this.#plotlyFigures = { cell, count };
    const json = jsonForScript(figure);
    const image = await this.#plotlyImage(file, json, figure, count);
    const fallback =
      "svg" in image
        ? imageHtml(image.svg)
        : escapeHtml(
            `This chart needs a frontend that runs scripts. It has no static image: ${image.reason}`,
          );
    // A cell's outputs are always cleared together, so only the first figure needs to embed the library.
    const library = count === 1 || otherTraces.length > 0 ? this.#pack(file) : "";
    const call = `(${drawPlotly.toString()})(${json}, "${library}", ${otherTraces.length > 0})`;
    return {
      "text/html": `<div class="paxoslab-chart">${fallback}<script>${call}</script></div>`,
      ...("svg" in image && { "image/svg+xml": image.svg }),
    };
  }

  /** Renders a React or Preact element to HTML. */
  async jsx(element: object, library: "react" | "preact"): Promise<Representations> {
    const renderer = library === "react" ? "react-dom" : "preact-render-to-string";
    if (!this.#has(renderer)) return { "text/plain": this.#advice("To show this element", [renderer]) };
    try {
      const html =
        library === "react"
          ? (await this.#load("react-dom/server")).renderToStaticMarkup(element)
          : (await this.#load("preact-render-to-string")).render(element);
      return { "text/html": html, "text/plain": html };
    } catch (error) {
      return { "text/plain": `This element cannot be rendered: ${(error as Error).message}` };
    }
  }

  /**
   * Binds Observable Plot or D3 to a DOM document. They normally use the global `document`, but defining that would
   * make other libraries mistake the kernel for a browser.
   */
  withDocument(module: object): object {
    const { Mark, plot, legend, create, creator, select } = module as Readonly<
      Record<string, Plotter | undefined>
    >;
    if (create && creator && select) {
      const createHere = (name: object): unknown =>
        select((creator(name) as Plotter).call(this.#documentFor("D3").documentElement) as object);
      return { ...module, create: createHere };
    }
    if (!Mark || !plot || !legend) return module;
    const withDocumentOption = (options: object = {}): object =>
      "document" in options ? options : { ...options, document: this.#documentFor("Observable Plot") };
    const plotHere: Plotter = (options) => plot(withDocumentOption(options));
    (Mark.prototype as { plot: Plotter }).plot = function ({
      marks = [],
      ...options
    }: { marks?: unknown[] } = {}) {
      return plotHere({ ...options, marks: [...marks, this] });
    };
    return { ...module, plot: plotHere, legend: (options?: object) => legend(withDocumentOption(options)) };
  }

  #documentFor(library: string): Document {
    if (typeof document !== "undefined") return document;
    if (this.#has("jsdom"))
      return (this.#document ??= new (this.#require("jsdom").JSDOM)("").window.document);
    if (this.#has("linkedom"))
      return (this.#document ??= this.#require("linkedom").parseHTML("<html><body></body></html>").document);
    throw new Error(this.#advice(`To give ${library} a document to draw in`, ["jsdom"]));
  }

  /**
   * Renders a static image of a figure, or says why there is none. It checks for jsdom last, so that we suggest
   * installing jsdom only if that would help.
   *
   * @param count the figure's number within its cell.
   */
  async #plotlyImage(file: string, json: string, figure: PlotlyFigure, count: number): Promise<StaticImage> {
    const { perCell, characters } = imageLimits;
    const other = figure.data?.find(({ type = "scatter" }) => !drawnAsSvg.test(type));
    if (other) return { reason: `only a browser can draw traces of type ${other.type}.` };
    if (json.length > characters) return { reason: `it has more than ${characters / 1_000} kB of data.` };
    if (count > perCell) return { reason: `only the first ${perCell} figures of a cell get one.` };
    if (!this.#has("jsdom"))
      return { reason: `that needs jsdom (%${installCommand(this.#folder, "jsdom")}).` };
    try {
      return { svg: await this.#plotlySvg(file, json, figure) };
    } catch (error) {
      return { reason: `Plotly cannot draw it in jsdom (${String(error)}).` };
    }
  }

  async #plotlySvg(file: string, json: string, { layout = {} }: PlotlyFigure): Promise<string> {
    if (!this.#plotlyWindow) {
      const { JSDOM, VirtualConsole } = this.#require("jsdom");
      const options = {
        runScripts: "outside-only",
        pretendToBeVisual: true,
        virtualConsole: new VirtualConsole(),
      };
      const { window } = new JSDOM("", options);
      window.URL.createObjectURL = () => "";
      window.SVGElement.prototype.getBoundingClientRect = estimatedBox;
      window.eval(readFileSync(file, "utf8"));
      this.#plotlyWindow = window;
    }
    const window = this.#plotlyWindow;
    const { width = 700, height = 450 } = layout;
    // Plotly only recognises arrays and objects created in its own window.
    return window.Plotly.toImage(window.JSON.parse(json), {
      format: "svg",
      imageDataOnly: true,
      width,
      height,
    });
  }

  #cartesianPlotly(): string | undefined {
    const name = "plotly.js-cartesian-dist-min";
    const folder = folderOfPackage(name, this.#folder) ?? folderOfPackage(name, import.meta.dirname);
    return folder && join(folder, "plotly-cartesian.min.js");
  }

  #fullPlotly(): string | undefined {
    const found = fullPlotly.find(([name]) => this.#has(name));
    return found && join(folderOfPackage(found[0], this.#folder)!, found[1]);
  }

  #pack(file: string): string {
    if (!this.#packed.has(file)) {
      const source = licenceComment([file]) + readFileSync(file, "utf8");
      this.#packed.set(file, gzipSync(source).toString("base64"));
    }
    return this.#packed.get(file)!;
  }

  #advice(purpose: string, packages: readonly string[]): string {
    return `${purpose}, run this in a cell: %${installCommand(this.#folder, ...packages)}`;
  }

  #has(name: string): boolean {
    return folderOfPackage(name, this.#folder) !== undefined;
  }

  async #load<Name extends keyof Modules>(name: Name): Promise<Modules[Name]> {
    return this.#import(name) as Promise<Modules[Name]>;
  }

  #require<Name extends keyof Modules>(name: Name): Modules[Name] {
    return createRequire(join(this.#folder, "cell.ts"))(name) as Modules[Name];
  }
}

/** Estimates the size of a text element, which Plotly needs to measure but jsdom does not lay out. */
function estimatedBox(this: SVGElement): DOMRect {
  const text = this.matches("text") ? this : this.querySelector("text");
  const size = Number.parseFloat(text?.style.fontSize ?? "") || 12;
  const lines = text
    ? [text, ...text.querySelectorAll("tspan.line")].map((line) => line.textContent.length)
    : [0];
  if (lines.length > 1) lines.shift();
  const [width, height] = [Math.max(...lines) * size * 0.6, text ? lines.length * size * 1.3 : 0];
  const left = -width * ({ middle: 0.5, end: 1 }[text?.getAttribute("text-anchor") ?? ""] ?? 0);
  const top = text ? -size : 0;
  return { x: left, y: top, left, top, width, height, right: left + width, bottom: top + height } as DOMRect;
}
