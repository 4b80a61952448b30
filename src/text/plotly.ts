/** Recognises and serialises Plotly figures, so that `show` and the kernel treat them alike. */

/** The trace types in the cartesian build of plotly.js, which ships with `paxoslab`. */
const cartesian = words(`bar box contour heatmap histogram histogram2d histogram2dcontour image pie scatter
  scatterternary violin`);

const otherTypes =
  words(`barpolar candlestick carpet choropleth choroplethmap choroplethmapbox cone contourcarpet
  densitymap densitymapbox funnel funnelarea icicle indicator isosurface mesh3d ohlc parcats parcoords sankey scatter3d
  scattercarpet scattergeo scattergl scattermap scattermapbox scatterpolar scatterpolargl scattersmith splom streamtube
  sunburst surface table treemap volume waterfall`);

/** The properties that hold the data of a trace. */
const traceData = words(
  "x y z values labels r theta lat lon locations open ids parents dimensions link cells value a image",
);

function words(text: string): readonly string[] {
  return text.split(/\s+/);
}

/** A figure in the form of `Plotly.newPlot`, as plain JSON. */
export interface PlotlyJson {
  readonly data: readonly { readonly type?: string }[];
  readonly layout: {
    readonly title?: { readonly text?: string };
    readonly width?: number;
    readonly height?: number;
  };
  readonly config: object;
}

/** Reads a property of an object. */
type Read = (holder: object, name: string) => unknown;

/**
 * Recognises a figure such as `{ data: [{ type: "bar", y: [1, 2] }], layout }`, and returns null for any other value.
 *
 * @param read - By default an ordinary property access, which runs getters.
 */
export function plotlyFigureIn(value: unknown, read: Read = Reflect.get): PlotlyJson | null {
  if (!isObject(value)) return null;
  const data = read(value, "data");
  if (!Array.isArray(data) || data.length === 0 || !data.every((trace) => isTrace(trace, read))) return null;
  const [layout, config, frames] = ["layout", "config", "frames"].map((name) => read(value, name));
  // Many other objects have a `data` property, so also require a layout or a trace type.
  if (!isObject(layout) && data.every((trace: object) => read(trace, "type") === undefined)) return null;
  const parts = { data, layout: isObject(layout) ? layout : {}, config, frames };
  const given = withTitleObjects(toPlotlyJson(parts) as PlotlyJson);
  // Frontends draw this with their own plotly.js, whose toolbar offers to upload the chart by default.
  return { ...given, config: { ...given.config, showSendToCloud: false } };
}

const isObject = (value: unknown): value is object => typeof value === "object" && value !== null;

function isTrace(trace: unknown, read: Read): boolean {
  if (!isObject(trace)) return false;
  const type = read(trace, "type") ?? "scatter";
  if (typeof type !== "string" || !(cartesian.includes(type) || otherTypes.includes(type))) return false;
  return type === "indicator" || traceData.some((name) => typeof read(trace, name) === "object");
}

/** The trace types in a figure that need the full build. The cartesian build would show empty axes for them. */
export function tracesBeyondCartesian(figure: unknown): readonly string[] {
  const data = (figure as Partial<PlotlyJson> | null)?.data;
  const types = Array.isArray(data) ? data.map((trace: { type?: unknown } | null) => trace?.type) : [];
  return [...new Set(types)]
    .filter((type) => typeof type === "string")
    .filter((type) => !cartesian.includes(type));
}

/** Turns each `title: "Sales"` into `title: { text: "Sales" }`: plotly.js 3 and later ignore the short form. */
export function withTitleObjects<Json>(part: Json): Json {
  if (!isObject(part)) return part;
  if (Array.isArray(part)) return part.map(withTitleObjects) as Json;
  const entries = Object.entries(part).map(([key, value]: [string, unknown]) => {
    if (key === "title" && typeof value === "string") return [key, { text: value }];
    // These hold the user's own data.
    return [key, ["customdata", "meta", "geojson"].includes(key) ? value : withTitleObjects(value)];
  });
  return Object.fromEntries(entries) as Json;
}

/**
 * Converts a Plotly figure to plain JSON. Plotly ignores the time zone in a date string, so each instant is written as local
 * time, which is also how Plotly draws a `Date` that it is given directly.
 */
export const toPlotlyJson = (figure: unknown): unknown => toChartJson(figure, localTimeOf);

/* oxlint-disable no-restricted-globals -- this formats a given time, and reads no clock */
/** The local time of a `Date`, `Temporal.Instant` or `Temporal.ZonedDateTime`, and null for any other value. */
function localTimeOf(value: unknown): string | null {
  if (!isObject(value)) return null;
  const time: unknown = value instanceof Date ? value.getTime() : Reflect.get(value, "epochMilliseconds");
  if (typeof time !== "number" || Number.isNaN(time) || !("toJSON" in value)) return null;
  const offset = new Date(time).getTimezoneOffset() * 60_000;
  return new Date(time - offset).toISOString().replace("T", " ").replace("Z", "");
}
/* oxlint-enable no-restricted-globals */

/**
 * Converts a chart's data to plain JSON, turning typed arrays into arrays and bigints into numbers.
 *
 * @param formatDate - Returns the string for a date, or null to leave the value to its `toJSON`.
 */
export function toChartJson(value: unknown, formatDate?: (part: unknown) => string | null): unknown {
  const text = JSON.stringify(value, function (this: object, key, part: unknown) {
    // `part` has already been through `toJSON`.
    const original: unknown = Reflect.get(this, key);
    if (typeof part === "bigint") return Number(part);
    const isTypedArray = ArrayBuffer.isView(original) && !(original instanceof DataView);
    return isTypedArray ? Array.from(original as Uint8Array) : (formatDate?.(original) ?? part);
  });
  return JSON.parse(text);
}
