import { formatBallot, formatDuration, type Duration, type Time } from "../../protocols/core/index.ts";
import { dropLabels, roleOf, type Flight, type MessageRoles } from "../messages.ts";
import { ballotOf, abbreviateList } from "../words.ts";
import { uprightText, pointOnPage, type Flow } from "./layout.ts";
import { drawCross, element, group, round, textWidth, tip, type Box } from "./svg.ts";

/**
 * Messages of one kind and ballot between two groups of nodes, in flight at about the same time. Lost
 * messages may have several groups of receivers.
 */
export interface Bundle {
  readonly from: string;
  /** One group, unless the messages were lost. */
  readonly to: readonly string[];
  readonly kind: string;
  readonly ballot: string;
  /** `delivered`, `under way` (still in flight), or the reason why the messages were dropped. */
  readonly fate: string;
  readonly count: number;
  readonly sent: Range;
  /** When they were delivered or lost; null if they are still in flight. */
  readonly ended: Range | null;
  /** The shortest and the longest latency. */
  readonly latency: Range | null;
}

export interface Range {
  readonly min: number;
  readonly max: number;
}

/**
 * Groups flights into bundles.
 *
 * @param isApart - Whether two moments are too far apart on the page for one bundle.
 */
export function bundlesOf(
  flights: readonly Flight[],
  groupOf: (node: number) => string,
  isApart: (earlier: Time, later: Time) => boolean,
): readonly Bundle[] {
  const similar = Map.groupBy(flights, (flight) =>
    [
      groupOf(flight.from),
      flight.end.kind === "dropped" ? "" : groupOf(flight.to),
      flight.kind,
      ballotLabel(flight),
      fateOf(flight),
    ].join("\n"),
  );
  return [...similar.values()].flatMap((group) =>
    split(group, (flight) => flight.sentAt, isApart)
      .flatMap((wave) => split(wave, endOf, isApart))
      .map((wave) => bundle(wave, groupOf)),
  );
}

/** A tooltip such as `Bandra → Kurla: 9 promise at ballot 1:2`, with the times in further lines. */
function describeBundle({ from, to, kind, ballot, fate, count, sent, ended, latency }: Bundle): string {
  const range = ({ min, max }: Range): string =>
    min === max ? formatDuration(min) : `${formatDuration(min)} to ${formatDuration(max)}`;
  const lines = [
    `${from} → ${abbreviateList(to.map((name) => (name === from ? "its own nodes" : name)))}: ${count} ${kind}${ballot && ` at ballot ${ballot}`}`,
    fate !== "delivered" && (ended === null ? "still in flight" : fate),
    `sent at ${range(sent)}`,
    latency && `delivered after ${range(latency)}`,
    fate !== "delivered" && ended && `at ${range(ended)}`,
  ];
  return lines.filter(Boolean).join("\n");
}

function bundle(flights: readonly Flight[], groupOf: (node: number) => string): Bundle {
  const first = flights[0] as Flight;
  const latencies = flights.flatMap(({ sentAt, end }): Duration[] =>
    end.kind === "delivered" ? [end.at - sentAt] : [],
  );
  return {
    from: groupOf(first.from),
    to: [...new Set(flights.map(({ to }) => groupOf(to)))],
    kind: first.kind,
    ballot: ballotLabel(first),
    fate: fateOf(first),
    count: flights.length,
    sent: rangeOf(flights.map(({ sentAt }) => sentAt)),
    ended: first.end.kind === "under way" ? null : rangeOf(flights.map(endOf)),
    latency: latencies.length === 0 ? null : rangeOf(latencies),
  };
}

/** Splits a list where consecutive moments are apart. */
function split(
  flights: readonly Flight[],
  momentOf: (flight: Flight) => Time,
  isApart: (earlier: Time, later: Time) => boolean,
): readonly (readonly Flight[])[] {
  const waves: Flight[][] = [];
  let last: Time | null = null;
  for (const flight of flights.toSorted((a, b) => momentOf(a) - momentOf(b))) {
    const moment = momentOf(flight);
    if (last === null || isApart(last, moment)) waves.push([flight]);
    else waves.at(-1)?.push(flight);
    last = moment;
  }
  return waves;
}

const endOf = ({ end, sentAt }: Flight): Time => (end.kind === "under way" ? sentAt : end.at);

const fateOf = ({ end }: Flight): string => (end.kind === "dropped" ? dropLabels[end.why] : end.kind);

function ballotLabel({ message }: Flight): string {
  const ballot = ballotOf(message);
  return ballot === null ? "" : formatBallot(ballot);
}

function rangeOf(values: readonly number[]): Range {
  const sorted = values.toSorted((a, b) => a - b);
  return { min: sorted[0] ?? 0, max: sorted.at(-1) ?? 0 };
}

export interface BundleLayout {
  readonly x: (time: Time) => number;
  /** The vertical position of a group's lane. */
  readonly y: (group: string) => number;
  readonly right: number;
  /** The distance between two lanes. */
  readonly gap: number;
  /** The number of messages in the largest bundle. */
  readonly maxCount: number;
}

/**
 * Draws a bundle as a band from its send times to its delivery times, with a centre line whose width grows with the
 * number of messages.
 *
 * @param loss - If the messages were lost, the cross at which their line ends.
 */
export function drawBundle(
  bundle: Bundle,
  layout: BundleLayout,
  roles: MessageRoles,
  loss: Loss | undefined,
): string {
  const { phase, part } = roleOf(bundle.kind, roles);
  const { spine, band } = loss === undefined ? flight(bundle, layout) : stub(bundle, layout, loss);
  const width = round(0.7 + 1.8 * Math.sqrt(bundle.count / layout.maxCount));
  return element(
    "g",
    { class: `m ${phase}${part === "answer" ? " answer" : ""}${loss === undefined ? "" : " lost"}` },
    [
      tip(describeBundle(bundle)),
      band,
      element("path", { class: "line spine", style: `--w:${width}px`, d: spine }),
      element("path", { class: "hit", d: spine }),
    ],
  );
}

function flight({ from, to, sent, ended }: Bundle, { x, y, right }: BundleLayout) {
  const [y1, yTo] = [y(from), y(to[0] ?? from)];
  if (to[0] === from) return { spine: selfArc(x(sent.min), x((ended ?? sent).max), y1), band: "" };
  // Messages that are still in flight leave at the right edge.
  const y2 = ended === null ? (y1 + yTo) / 2 : yTo;
  const arrival = ended === null ? { min: right, max: right } : { min: x(ended.min), max: x(ended.max) };
  const spine = path([
    [middle({ min: x(sent.min), max: x(sent.max) }), y1],
    [middle(arrival), y2],
  ]);
  const corners = [
    [x(sent.min), y1],
    [x(sent.max), y1],
    [arrival.max, y2],
    [arrival.min, y2],
  ];
  return { spine, band: element("path", { class: "bundle", d: `${path(corners)}Z` }) };
}

/** Draws lost messages as a short line to a cross. Several bundles share a cross, so that the crosses do not hide the lanes. */
function stub({ from, sent }: Bundle, { x, y }: BundleLayout, loss: Loss) {
  const spine = path([
    [middle({ min: x(sent.min), max: x(sent.max) }), y(from)],
    [loss.x, loss.y],
  ]);
  return { spine, band: "" };
}

const middle = ({ min, max }: Range): number => (min + max) / 2;

const path = (points: readonly (readonly number[])[]): string =>
  `M${points.map((point) => point.map(round).join(" ")).join("L")}`;

/** Messages within a group: a small arc above its lane. */
function selfArc(from: number, to: number, y: number): string {
  const end = Math.max(to, from + 8);
  return `M${round(from)} ${round(y)}Q${round((from + end) / 2)} ${round(y - 16)} ${round(end)} ${round(y)}`;
}

/** A cross near a sender's lane, which stands for all of that sender's messages that were lost at about the same time. */
export interface Loss {
  readonly x: number;
  readonly y: number;
  readonly bundles: readonly Bundle[];
}

const stubHeight = 13;
const fontSize = 11;
const crossWidth = 12;

const isLost = ({ ended, fate }: Bundle): boolean => ended !== null && fate !== "delivered";

/** Places the crosses so that neither they nor their counts overlap. */
export function lossesOf(bundles: readonly Bundle[], layout: BundleLayout): readonly Loss[] {
  const rows = Map.groupBy(bundles.filter(isLost), (bundle) => crossHeight(bundle, layout));
  return [...rows].flatMap(([y, row]) => {
    const width = crossWidth + textWidth(String(countIn(row)), fontSize);
    const losses: { x: number; y: number; bundles: Bundle[] }[] = [];
    // From the right, so that the line from each message to its cross leads forward in time.
    for (const bundle of row.toSorted((a, b) => lostAt(b, layout) - lostAt(a, layout))) {
      const x = lostAt(bundle, layout);
      const last = losses.at(-1);
      if (last === undefined || last.x - x > width) losses.push({ x, y, bundles: [bundle] });
      else last.bundles.push(bundle);
    }
    return losses;
  });
}

/** The crosses, each with the number of its messages if it is more than one. */
export const drawLosses = (losses: readonly Loss[], flow: Flow): string =>
  group(
    "losses",
    losses.map(({ x, y, bundles }) => {
      const count = countIn(bundles);
      return (
        drawCross(x, y, 3) +
        (count > 1 ? uprightText(flow, "tally halo", { x, y }, [6, 4], String(count)) : "")
      );
    }),
  );

/** The bounding box of a cross and its count. */
export function lossBounds({ x, y, bundles }: Loss, flow: Flow): Box {
  const point = pointOnPage(flow, { x, y });
  const width = textWidth(String(countIn(bundles)), fontSize);
  return { left: point.x - 5, right: point.x + 6 + width, top: point.y - 6, bottom: point.y + 6 };
}

const countIn = (bundles: readonly Bundle[]): number => bundles.reduce((sum, { count }) => sum + count, 0);

function crossHeight({ from, to }: Bundle, { y, gap }: BundleLayout): number {
  const mean = to.reduce((sum, group) => sum + y(group), 0) / to.length;
  // Where lanes are close, the crosses below one lane keep clear of those above the next.
  const height = Math.min(stubHeight, gap / 4);
  return mean > y(from) ? y(from) + height : y(from) - height;
}

function lostAt({ sent, ended }: Bundle, { x }: BundleLayout): number {
  const { min, max } = ended ?? sent;
  return Math.max((x(sent.min) + x(sent.max)) / 2 + 6, (x(min) + x(max)) / 2);
}
