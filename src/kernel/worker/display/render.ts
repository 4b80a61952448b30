import { setImmediate as nextTurn, setTimeout as sleep } from "node:timers/promises";
import { inspect, types } from "node:util";
import { toPlotlyJson } from "../../../text/index.ts";
import type { MimeBundle } from "../protocol.ts";
import { plotlyMime } from "./plotly.ts";
import { type Representations, displayMethod, isDictionary } from "./properties.ts";
import { representationsOf } from "./representations.ts";
import { renderTable } from "./tables.ts";
import { describe } from "./text.ts";

/** How long to wait for a promise to settle, in milliseconds. */
const promiseTimeoutMs = 250;

export interface Rendering {
  /** Absent if there is nothing to show. */
  readonly bundle?: MimeBundle;
  /** An error in the value's own display method; `bundle` then holds the value as text. */
  readonly failure?: { readonly error: unknown };
}

/**
 * Renders a value in every known representation. Returns a promise only if some representation is asynchronous. Never
 * throws.
 */
export function render(value: unknown): Rendering | Promise<Rendering> {
  try {
    const method = displayMethodOf(value);
    if (!method) return renderKnown(value);
    const shown: unknown = Reflect.apply(method, value, []);
    if (!types.isPromise(shown)) return renderShown(value, shown);
    return shown.then(
      (settled) => renderShown(value, settled),
      (error: unknown) => renderFailure(value, error),
    );
  } catch (error) {
    return renderFailure(value, error);
  }
}

/**
 * Like {@link render}, but shows the value of a promise if it resolves quickly to something with a rich representation.
 */
export function renderSettled(value: unknown): Rendering | Promise<Rendering> {
  return types.isPromise(value) ? renderPromise(value) : render(value);
}

/** Like {@link renderSettled}, but without a row limit for tables. */
export function renderAllRows(value: unknown): Rendering | Promise<Rendering> {
  const table = renderTable(value, { allRows: true });
  return table ? withText(value, table) : renderSettled(value);
}

async function renderPromise(promise: Promise<unknown>): Promise<Rendering> {
  const deadline = performance.now() + promiseTimeoutMs;
  while (stateOf(promise) === "pending" && performance.now() < deadline) await sleep(5);
  // Node reports an unhandled rejection in the next turn of the event loop.
  await nextTurn();
  if (stateOf(promise) !== "fulfilled") return render(promise);
  const found = await render(await promise);
  const isRich = Object.keys(found.bundle?.data ?? {}).some((mime) => mime !== "text/plain");
  return isRich ? found : render(promise);
}

/** Reads a promise's state from the output of `inspect`, because attaching a handler would hide an unhandled rejection. */
function stateOf(promise: Promise<unknown>): string {
  const text = inspect(promise, { depth: 0, customInspect: false, maxStringLength: 0, maxArrayLength: 0 });
  return /^[^{]*\{\s*<(pending|rejected)>/.exec(text)?.[1] ?? "fulfilled";
}

/**
 * The value's own display method, if any. Some proxies, such as RPC clients, return a function for every property, so a
 * proxy must also pass the `in` test.
 */
function displayMethodOf(value: unknown): Function | undefined {
  if (!isDictionary(value) && typeof value !== "function") return undefined;
  if (types.isProxy(value) && !isIn(displayMethod, value)) return undefined;
  const method: unknown = Reflect.get(value, displayMethod);
  return typeof method === "function" ? method : undefined;
}

function isIn(name: symbol, proxy: object): boolean {
  try {
    return name in proxy;
  } catch {
    return false;
  }
}

/** Renders the return value of the value's own display method. */
function renderShown(value: unknown, shown: unknown): Rendering {
  try {
    if (!isDictionary(shown)) {
      throw new TypeError(
        `[Symbol.for("Jupyter.display")]() must return a MIME bundle, not ${describe(shown)}.`,
      );
    }
    const [data, metadata = {}] = isDictionary(shown["data"]) ? [shown["data"], shown["metadata"]] : [shown];
    if (Object.keys(data).length === 0) return {};
    const plain = "text/plain" in data ? {} : { "text/plain": describe(value) };
    return { bundle: bundle({ data: { ...plain, ...data }, metadata }) };
  } catch (error) {
    return renderFailure(value, error);
  }
}

function renderFailure(value: unknown, error: unknown): Rendering {
  return { bundle: textOnly(value), failure: { error } };
}

function renderKnown(value: unknown): Rendering | Promise<Rendering> {
  const forms = representationsOf(value);
  return types.isPromise(forms) ? forms.then((found) => withText(value, found)) : withText(value, forms);
}

/** Always adds text/plain, for frontends that cannot show the other types. */
function withText(value: unknown, forms: Representations | undefined): Rendering {
  if (!forms) return { bundle: textOnly(value) };
  const plain = "text/plain" in forms ? {} : { "text/plain": describe(value) };
  return { bundle: bundle({ data: { ...forms, ...plain } }) };
}

function textOnly(value: unknown): MimeBundle {
  return { data: { "text/plain": describe(value) }, metadata: {}, transient: {} };
}

/** Converts all parts to JSON. Throws on values that JSON cannot represent, such as cycles. */
export function bundle(parts: Representations): MimeBundle {
  const { data, metadata = {}, transient = {} } = parts;
  return JSON.parse(JSON.stringify({ data, metadata, transient }, toJson)) as MimeBundle;
}

/** A JSON replacer that reads the original value, since `Buffer.toJSON` has already converted it. */
function toJson(this: unknown, key: string, value: unknown): unknown {
  if (key === plotlyMime && isDictionary(value)) return toPlotlyJson(value);
  const original = (this as Representations)[key];
  return original instanceof Uint8Array ? Buffer.from(original).toString("base64") : value;
}
