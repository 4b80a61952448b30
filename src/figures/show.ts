import {
  formatCount,
  formatList,
  isRecord,
  plotlyFigureIn,
  tracesBeyondCartesian,
  type PlotlyJson,
} from "../text/index.ts";
import type { PlotlyFigure } from "./figure.ts";
import { displayOf, plotlyBundle, type MimeBundle } from "./mime.ts";
import { isTrace, summary, table } from "./table.ts";

/** The options of `show`. */
export interface ShowOptions {
  /** Default: the host in which the code is running. */
  readonly host?: Host;
}

/**
 * Displays a value in the lab, in another notebook kernel such as tslab, or as text in a terminal. It draws figures,
 * including any `{ data, layout }` in Plotly's own form, renders strings as Markdown, summarises traces and runs, and shows an array of records as a table. Values that can
 * display themselves do so, and anything else is printed as JSON.
 *
 * @throws RangeError for an invalid option.
 * @example
 * show(spaceTime(run.trace));
 */
export function show(value: unknown, options: ShowOptions = {}): void {
  const host = hostIn(options);
  const chart = displayOf(value) === null ? plotlyFigureIn(value) : null;
  if (chart === null) host.publish(toBundle(value));
  else if (host.display) host.display(chart);
  else host.publish(chartBundle(chart));
}

function hostIn(options: unknown): Host {
  // `figures.forEach(show)` passes an index.
  if (typeof options === "number") return findHost();
  if (!isRecord(options) || displayOf(options) !== null)
    throw new RangeError(
      "The second argument of show must be its options. To show two values, call it twice.",
    );
  const { host = findHost(), ...others } = options;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new RangeError(
      `show has no option "${unknown}"; its only option is "host". A figure's options go to the function that makes the figure.`,
    );
  }
  if (!isRecord(host) || typeof host["publish"] !== "function")
    throw new RangeError('The option "host" of show must be an object with a method publish(bundle).');
  return host as unknown as Host;
}

/** Draws a figure in Plotly's own form with the cartesian build of plotly.js, for a host that cannot draw it itself. */
function chartBundle(chart: PlotlyJson): MimeBundle {
  const title = chart.layout.title?.text ?? "A Plotly chart";
  const otherTraces = tracesBeyondCartesian(chart);
  if (otherTraces.length > 0) {
    return {
      "text/plain": `${title}\nDrawing ${formatList(otherTraces)} traces needs a notebook with the paxoslab kernel.`,
    };
  }
  const alt = `A chart with ${formatCount(chart.data.length, "trace")}.`;
  // Still pictures support only the features that the course's own charts use.
  return plotlyBundle({ ...chart, kind: "plotly", title, alt } as PlotlyFigure, null);
}

function toBundle(value: unknown): MimeBundle {
  const display = displayOf(value);
  if (display !== null) return display();
  if (typeof value === "string") return { "text/markdown": value, "text/plain": value };
  if (isTrace(value)) return toBundle(summary(value));
  if (isRecord(value) && isTrace(value["trace"])) return toBundle(summary(value["trace"]));
  if (isListOfRecords(value)) return toBundle(table(value));
  return { "text/plain": JSON.stringify(value, null, 2) ?? String(value) };
}

function isListOfRecords(value: unknown): value is readonly object[] {
  return Array.isArray(value) && value.length > 0 && value.every(isRecord);
}

/** Detects the host on each call, because a kernel may be set up after this module is loaded. */
export function findHost(): Host {
  return kernelHost() ?? tslabHost() ?? terminalHost;
}

/** Any environment with a console: prints figures as text, and tables in columns. */
const terminalHost: Host = {
  name: "terminal",
  // oxlint-disable-next-line no-console -- printing is what this host is for
  publish: (bundle) => console.log(bundle["text/plain"]),
};

/** The lab's kernel stores functions here that publish `display_data`, and that display a value. */
const publishKey = Symbol.for("paxoslab.publish");
const displayKey = Symbol.for("paxoslab.display");

interface KernelGlobals {
  readonly [publishKey]?: (message: { readonly data: object; readonly metadata: object }) => void;
  readonly [displayKey]?: (value: unknown) => void;
}

function kernelHost(): Host | null {
  const { [publishKey]: publish, [displayKey]: display } = globalThis as KernelGlobals;
  if (typeof publish !== "function") return null;
  return {
    name: "paxoslab",
    publish: (data) => publish({ data, metadata: {} }),
    ...(display && { display }),
  };
}

/** tslab 1.0.22 displays only one MIME type per value, so the first available one is used. */
const preferred = ["text/html", "text/markdown", "text/plain"];

/** Reaches tslab's display API through the `require` function that it stores on the global `__tslab__`. */
function tslabHost(): Host | null {
  const tslab = (globalThis as { __tslab__?: { readonly require: (id: string) => unknown } }).__tslab__;
  if (tslab === undefined) return null;
  const module = tslab.require("tslab");
  if (!isRecord(module)) return null;
  const display = module["display"] as { raw(mimeType: string, content: string): void };
  return {
    name: "tslab",
    publish: (bundle) => {
      const type = preferred.find((mime) => typeof bundle[mime] === "string") ?? "text/plain";
      display.raw(type, String(bundle[type]));
    },
  };
}

/** An environment that can display values. */
export interface Host {
  readonly name: string;
  publish(bundle: MimeBundle): void;
  /** Displays a value as the host displays a cell's result. If it exists, `show` passes it figures in Plotly's own form. */
  display?(value: unknown): void;
}
