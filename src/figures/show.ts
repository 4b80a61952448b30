import { isRecord } from "../text/index.ts";
import { displayOf, mimeBundle, type MimeBundle } from "./mime.ts";
import { isTrace, summary, table } from "./table.ts";

/** The options of `show`. */
export interface ShowOptions {
  /** Default: the host in which the code is running. */
  readonly host?: Host;
}

/**
 * Displays a value in the lab, in another notebook kernel such as tslab, or as text in a terminal. It draws figures,
 * renders strings as Markdown, summarises traces and runs, and shows an array of records as a table. Values that can
 * display themselves do so, and anything else is printed as JSON.
 *
 * @example
 * show(spaceTime(run.trace));
 */
export function show(value: unknown, options: ShowOptions = {}): void {
  (options.host ?? findHost()).publish(toBundle(value));
}

function toBundle(value: unknown): MimeBundle {
  const display = displayOf(value);
  if (display !== null) return display();
  if (typeof value === "string") return { "text/markdown": value, "text/plain": value };
  if (isTrace(value)) return toBundle(summary(value));
  if (isRecord(value) && isTrace(value["trace"])) return toBundle(summary(value["trace"]));
  if (isListOfRecords(value)) return toBundle(table(value));
  if (isRecord(value) && isListOfRecords(value["data"]) && isRecord(value["layout"])) {
    const [data, layout, config] = [value["data"], value["layout"], Object(value["config"]) as object];
    return mimeBundle({ kind: "plotly", title: "A Plotly chart", alt: "", data, layout, config });
  }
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

/** The lab's kernel stores a function here that publishes `display_data`. */
const publishKey = Symbol.for("paxoslab.publish");

type Publish = (message: { readonly data: object; readonly metadata: object }) => void;

function kernelHost(): Host | null {
  const publish = (globalThis as { [publishKey]?: Publish })[publishKey];
  if (typeof publish !== "function") return null;
  return { name: "paxoslab", publish: (data) => publish({ data, metadata: {} }) };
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
}
