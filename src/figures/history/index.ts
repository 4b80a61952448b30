import type { History } from "../../protocols/properties/index.ts";
import type { TimelineFigure } from "../figure.ts";
import { displayable } from "../mime.ts";
import { drawAxis, drawHeading, drawPage, type LegendEntry, drawGrid } from "../space-time/canvas.ts";
import { clip, narrowWidth } from "../space-time/layout.ts";
import { element, fitText, group, text, textWidth, tip } from "../space-time/svg.ts";
import { historyStyle } from "../styles.ts";
import { formatTime, layOut, type Layout, type PlacedBar, type PlacedFault } from "./layout.ts";
import { viewOf, type Bar, type HistoryOptions, type HistoryView, type Role } from "./view.ts";

/**
 * Draws a history with a row for each client and a bar for each call, from its invocation to its return. Given a
 * verdict, it marks either the linearization points or the calls that cannot be linearized.
 *
 * @throws RangeError if the options refer to a call that is not in the history.
 */
export function historyTimeline<Operation, Result>(
  history: History<Operation, Result>,
  options: HistoryOptions<Operation, Result> = {},
): TimelineFigure {
  const view = viewOf(history, options);
  const { title, alt } = view;
  return displayable(
    { kind: "timeline", title, alt, svg: drawHistory(view), text: formatHistory(view) },
    () => drawHistory({ ...view, width: narrowWidth, isNarrow: true }),
  );
}

export type { HistoryOptions } from "./view.ts";

/** The history as text, with a line for each call and fault. Calls that cannot be linearized are marked with an x. */
function formatHistory(view: HistoryView): string {
  const sign: Readonly<Record<Bar["role"], string>> = { plain: " ", source: "·", part: "x", blamed: "X" };
  const calls = view.bars.map((bar) => {
    const span = `${formatTime(bar.from)} to ${bar.to === null ? "…" : formatTime(bar.to)}`;
    const effect = bar.point === null ? "" : ` (effect ${bar.point.rank})`;
    return {
      at: bar.from,
      line: `${sign[bar.role]} ${view.nameOf(bar.client)}, ${span}: ${bar.words}${effect}`,
    };
  });
  const faults = view.faults.map(({ words, from, to }) => {
    const end = to === null ? "…" : formatTime(to);
    return { at: from, line: `! fault, ${formatTime(from)} to ${end}: ${words}` };
  });
  const lines = [...calls, ...faults].sort((a, b) => a.at - b.at).map(({ line }) => line);
  return [view.title, ...lines].join("\n");
}

const halfHeight = 9;

function drawHistory(view: HistoryView): string {
  const { title, subtitle, alt, axis, width } = view;
  const heading = drawHeading({ title, subtitle, legend: legendOf(view) }, width);
  const layout = layOut(view, heading.bottom);
  const { left, right, top, bottom, ticks } = layout;
  const drawnAxis = drawAxis({ ticks, breaks: [], title: axis }, left, right, bottom);
  const inside = [
    drawGrid(layout, top, bottom),
    ...layout.faults.map((fault) => drawFault(fault, layout)),
    ...layout.bars.map((bar) => drawBar(bar, view)),
  ];
  return drawPage({
    title,
    alt,
    width,
    height: drawnAxis.bottom + 8,
    style: historyStyle,
    content: [
      heading.svg,
      view.isNarrow ? "" : drawNames(view, layout),
      clip({ flow: "right", ...layout }, inside),
      drawnAxis.svg,
    ],
  });
}

function drawNames(view: HistoryView, { lanes, left }: Layout): string {
  const named = lanes.filter(({ client }, index) => lanes[index - 1]?.client !== client);
  return group(
    "",
    named.map(({ client, y }) => text("name", left - 10, y, fitText(view.nameOf(client), 12, 150))),
  );
}

function drawFault({ fault, left, right, y, room }: PlacedFault, { top, bottom }: Layout): string {
  const { words, from, to } = fault;
  const span = to === null ? `from ${formatTime(from)} on` : `${formatTime(from)} to ${formatTime(to)}`;
  return element("g", { class: "m struck" }, [
    tip(`${words}\n${span}`),
    element("path", { class: "outage", d: `M${left} ${top}H${right}V${bottom}H${left}Z` }),
    text("words halo", left + 4, y, fitText(words, 11, room - 4)),
  ]);
}

function drawBar(placed: PlacedBar, view: HistoryView): string {
  const { bar, left, right, y, roomFrom, roomTo, pointX } = placed;
  const fullLabel = view.isNarrow ? `${view.nameOf(bar.client)}: ${bar.words}` : bar.words;
  const words = fitCall(fullLabel, roomTo - roomFrom);
  // Place the label above its bar, or as close to it as space allows.
  const start = Math.max(roomFrom, Math.min(left, roomTo - textWidth(words, 11)));
  const parts = [
    tip(describeBar(placed, view)),
    element("path", { class: "bar", d: outline(left, right, y, bar.to === null) }),
    bar.role === "blamed" ? drawCross(right + 9, y) : "",
    pointX === null ? "" : drawPoint(pointX, y, bar.point!.rank),
    text("words halo", start, y - halfHeight - 5, words),
  ];
  return element("g", { class: `m call ${bar.role}` }, parts);
}

/** Fits a label by truncating the operation rather than its result, since readers compare the results. */
function fitCall(words: string, width: number): string {
  const arrow = words.lastIndexOf(" → ");
  if (arrow === -1 || textWidth(words, 11) <= width) return fitText(words, 11, width);
  const result = words.slice(arrow);
  const rest = width - textWidth(result, 11);
  return rest < 7 ? fitText(words, 11, width) : fitText(words.slice(0, arrow), 11, rest) + result;
}

/** A bar with a closed right end, or an open one if the call never returned. */
function outline(left: number, right: number, y: number, isOpen: boolean): string {
  const [top, bottom] = [y - halfHeight, y + halfHeight];
  return isOpen
    ? `M${right} ${top}H${left}V${bottom}H${right}`
    : `M${left} ${top}H${right}V${bottom}H${left}Z`;
}

const drawCross = (x: number, y: number): string =>
  element("path", { class: "cross", d: `M${x - 4} ${y - 4}l8 8M${x + 4} ${y - 4}l-8 8` });

function drawPoint(x: number, y: number, rank: number): string {
  return (
    element("path", { class: "point", d: `M${x} ${y - 5}l5 5l-5 5l-5 -5Z` }) +
    text("rank halo", x + 7, y + 4, String(rank))
  );
}

function describeBar({ bar }: PlacedBar, { nameOf }: HistoryView): string {
  const roles: Readonly<Record<Role, string>> = {
    plain: "",
    part: "part of the counterexample",
    blamed: "result cannot be linearized",
    source: "source of that result",
  };
  return [
    bar.words,
    `${nameOf(bar.client)}, call ${bar.index} of the history`,
    `from ${formatTime(bar.from)} ${bar.to === null ? "on; never returned" : `to ${formatTime(bar.to)}`}`,
    roles[bar.role],
    bar.point === null ? "" : `position ${bar.point.rank} in the linearization`,
  ]
    .filter((row) => row !== "")
    .join("\n");
}

function legendOf({ bars, faults }: HistoryView): readonly LegendEntry[] {
  const words: Readonly<Record<Role, string>> = {
    plain: "call, from invocation to return",
    part: "part of the counterexample",
    blamed: "result cannot be linearized",
    source: "source of that result",
  };
  const sample = (role: Role, isOpen = false): string => {
    const end = role === "blamed" ? 20 : 30;
    return element("g", { class: `m call ${role}` }, [
      element("path", { class: "bar", d: isOpen ? "M30 -6H2V6H30" : `M2 -6H${end}V6H2Z` }),
      role === "blamed" ? drawCross(end + 8, 0) : "",
    ]);
  };
  const roles = (Object.keys(words) as Role[]).filter((role) => bars.some((bar) => bar.role === role));
  const entries = roles.map((role) => ({ sample: sample(role), words: words[role] }));
  if (bars.some(({ to }) => to === null))
    entries.push({ sample: sample("plain", true), words: "never returned" });
  if (faults.length > 0) {
    const band = element("path", { class: "outage", d: "M2 -8H30V8H2Z" });
    entries.push({ sample: element("g", { class: "m struck" }, band), words: "fault" });
  }
  if (bars.some(({ point }) => point !== null)) {
    const point = element("path", { class: "point", d: "M16 -5l5 5l-5 5l-5 -5Z" });
    entries.push({
      sample: element("g", { class: "m call plain" }, point),
      words: "linearization point",
    });
  }
  return entries;
}
