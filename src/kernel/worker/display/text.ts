import { inspect, types, type InspectOptions } from "node:util";
import { isInspectable, ownPropertyValue } from "./properties.ts";

/** The `inspect` limits for a cell's output. */
const pageOptions: InspectOptions = { maxArrayLength: 100, maxStringLength: 10_000, breakLength: 100 };
const lineOptions: InspectOptions = {
  depth: 1,
  maxArrayLength: 10,
  maxStringLength: 200,
  breakLength: Number.POSITIVE_INFINITY,
};

/** The depths to try, so that small values are shown in full and larger ones less deeply. */
const depths = [8, 6, 4, 3, 2, 1] as const;
/** The maximum number of values in one output. At about ten characters each, this fills a few screens. */
const valueBudget = 2_000;
/** The maximum number of properties shown for a very large object. */
const propertyLimit = 200;

/** Formats any value as text, to a depth that suits its size. Never throws. */
export function describe(value: unknown): string {
  const depth = depths.find((item) => estimateCost(value, item, valueBudget) < valueBudget) ?? 0;
  const { shown, omitted } = depth === 0 ? withFewerProperties(value) : { shown: value, omitted: 0 };
  const text = safeInspect(shown, { ...pageOptions, depth });
  return omitted === 0 ? text : `${text}\n… ${omitted.toLocaleString("en")} more properties`;
}

/** Formats any value on one line, for a table cell. */
export function describeBriefly(value: unknown): string {
  const depth = estimateCost(value, 1, propertyLimit) < propertyLimit ? 1 : -1;
  return safeInspect(value, { ...lineOptions, depth });
}

/** Calls `inspect`, allowing for a custom inspect method that throws. */
function safeInspect(value: unknown, options: InspectOptions): string {
  try {
    return inspect(value, options);
  } catch (error) {
    const problem = `(Inspecting the value failed: ${messageOf(error)})`;
    try {
      return `${inspect(value, { ...options, customInspect: false })}\n${problem}`;
    } catch {
      return problem;
    }
  }
}

function messageOf(error: unknown): string {
  try {
    return String(error);
  } catch {
    return "an error that cannot be shown either";
  }
}

/**
 * Estimates how many values `inspect` would visit down to this depth, and stops counting at `limit`. Triggers neither
 * getters nor proxy traps.
 */
function estimateCost(value: unknown, depth: number, limit: number): number {
  if (typeof value === "string") return 1 + Math.min(value.length, 10_000) / 20;
  if (!isInspectable(value)) return 1;
  let cost = 1;
  for (const part of children(value)) {
    cost += depth < 0 ? 1 : estimateCost(part, depth - 1, limit - cost);
    if (cost >= limit) break;
  }
  return cost;
}

function* children(value: object): Iterable<unknown> {
  const listLimit = pageOptions.maxArrayLength ?? 0;
  if (ArrayBuffer.isView(value) || types.isAnyArrayBuffer(value)) return;
  if (Array.isArray(value)) {
    for (let index = 0; index < Math.min(value.length, listLimit); index++)
      yield ownPropertyValue(value, index);
  } else if (types.isMap(value)) {
    for (const [key, item] of first(listLimit, Map.prototype.entries.call(value))) yield* [key, item];
  } else if (types.isSet(value)) {
    yield* first(listLimit, Set.prototype.values.call(value));
  } else {
    for (const key of Object.keys(value)) yield ownPropertyValue(value, key);
  }
}

function* first<T>(count: number, items: Iterable<T>): Iterable<T> {
  let left = count;
  for (const item of items) {
    if (left <= 0) return;
    left -= 1;
    yield item;
  }
}

/** Whether the value has internal slots, which a copy of its properties would lack. */
function hasInternals(value: object): boolean {
  return (
    types.isMap(value) || types.isSet(value) || types.isBoxedPrimitive(value) || ArrayBuffer.isView(value)
  );
}

/**
 * `inspect` cannot limit the number of properties, so this copies the first ones into an object with the same
 * prototype.
 */
function withFewerProperties(value: unknown): { readonly shown: unknown; readonly omitted: number } {
  const isCopied =
    isInspectable(value) &&
    !Array.isArray(value) &&
    !types.isNativeError(value) &&
    !hasInternals(value) &&
    !(inspect.custom in value);
  if (!isCopied) return { shown: value, omitted: 0 };
  const keys = Object.keys(value);
  const shown = Object.create(Object.getPrototypeOf(value) as object | null) as object;
  for (const key of keys.slice(0, propertyLimit)) {
    const property = Object.getOwnPropertyDescriptor(value, key);
    if (property) Object.defineProperty(shown, key, property);
  }
  return { shown, omitted: Math.max(0, keys.length - propertyLimit) };
}
