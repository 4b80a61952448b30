import { formatDuration } from "../protocols/core/index.ts";
import type { Trace } from "../engine/sim/index.ts";
import { formatCount, isRecord } from "../text/index.ts";
import type { Cell, TableFigure } from "./figure.ts";
import { endOf, flightsOf } from "./messages.ts";
import { displayable } from "./mime.ts";
import { defaultLabels, formatValue } from "./words.ts";

/**
 * Creates a table with a row for each record and a column for each field.
 *
 * @param options.columns the fields to show, in order; by default all of them.
 * @example
 * show(table([3, 5, 7].map((size) => ({ size, quorum: majoritySize(size) }))));
 */
export function table(
  records: readonly object[],
  options: { readonly title?: string; readonly columns?: readonly string[] } = {},
): TableFigure {
  const columns = options.columns ?? [...new Set(records.flatMap((record) => Object.keys(record)))];
  const rows = records.map((record) => {
    const fields = new Map<string, unknown>(Object.entries(record));
    return columns.map((column) => toCell(fields.get(column)));
  });
  const title = options.title ?? "";
  const alt = `${title === "" ? "Table" : title}: ${formatCount(rows.length, "row")} of ${columns.join(", ")}.`;
  return displayable({ kind: "table", title, alt, columns, rows });
}

function toCell(value: unknown): Cell {
  if (value === undefined || value === null) return "";
  return typeof value === "number" ? value : formatValue(value, 120);
}

/** Summarises a run as a table of message counts, crashes and decisions. */
export function summary(trace: Trace): TableFigure {
  const flights = flightsOf(trace);
  const sent = new Set(flights.map(({ id }) => id)).size;
  const ends = (kind: string): number => flights.filter(({ end }) => end.kind === kind).length;
  const decisions = trace.events.flatMap((event) => (event.kind === "decide" ? [event] : []));
  const decided = new Set(
    decisions.map(({ decision }) => defaultLabels.decision(decision).replace(/^decides /, "")),
  );
  const facts: Readonly<Record<string, string | number>> = {
    nodes: trace.names.length,
    "messages sent": sent,
    "messages delivered": ends("delivered"),
    "messages lost": ends("dropped"),
    crashes: trace.events.filter(({ kind }) => kind === "crash").length,
    "nodes that decided": new Set(decisions.map(({ node }) => node)).size,
    decided: [...decided].join(" and ") || "nothing",
    "first decision": decisions[0] === undefined ? "never" : formatDuration(decisions[0].at),
    "virtual time": formatDuration(endOf(trace)),
    ...(trace.explanation === undefined ? {} : { "how it ended": trace.explanation.text }),
  };
  return table(
    Object.entries(facts).map(([what, value]) => ({ what, value })),
    { title: trace.seed === null ? trace.protocol : `${trace.protocol}, seed ${trace.seed}` },
  );
}

export function isTrace(value: unknown): value is Trace {
  return (
    isRecord(value) &&
    typeof value["protocol"] === "string" &&
    Array.isArray(value["names"]) &&
    Array.isArray(value["events"])
  );
}
