import { colourIndex, hueAmong, namesPinned, pinnedHue } from "../hues.ts";
import {
  formatDuration,
  milliseconds,
  type Duration,
  type NodeId,
  type Time,
} from "../../protocols/core/index.ts";
import { originOf, type Trace } from "../../engine/sim/index.ts";
import { endOf, flightsOf, paxosRoles, roleOf, type Flight, type MessageRoles } from "../messages.ts";
import {
  carriedValue,
  defaultLabels,
  formatValue,
  labelsFromPhrases,
  type AnyPhrases,
  type Words,
} from "../words.ts";
import { isRecord } from "../../text/index.ts";
import { marksOf, type Mark } from "./marks.ts";
import { group } from "./svg.ts";
import { compressedScale, linearScale, type Extent, type TimeRange, type TimeScale } from "./time-scale.ts";

/** Selects the nodes, period and messages that {@link spaceTime} draws, and how they are laid out and labelled. */
export interface SpaceTimeOptions {
  /** By default the protocol and its seed. */
  readonly title?: string;
  /** A line below the title. */
  readonly subtitle?: string;
  /** A line below the drawing. */
  readonly caption?: string;
  /** The nodes that get a lane, from the top. By default all. */
  readonly nodes?: readonly NodeId[];
  /**
   * The group of a node, such as its region: each lane then stands for a group, and messages are combined into
   * bands. Meant for more than a dozen nodes.
   */
  readonly groupBy?: (node: NodeId) => string;
  /** The maximum number of lanes with `groupBy`. The least eventful groups are merged to fit. Default: 10. */
  readonly lanes?: number;
  /** The period to draw. By default the whole trace. */
  readonly from?: Time;
  readonly to?: Time;
  /** Global events that no node observes, such as the moment when a value is chosen. */
  readonly milestones?: readonly Milestone[];
  /** The cycle of a non-terminating run. */
  readonly loop?: { readonly from: Time; readonly to: Time };
  /** Only these messages are drawn. */
  readonly filter?: (flight: Flight) => boolean;
  /**
   * `compressed` leaves out idle periods, so that 30 minutes fit next to 50 ms. Default: `linear`, but
   * `compressed` for a run that ended without a result.
   */
  readonly scale?: "linear" | "compressed";
  /** The shortest idle period that a compressed scale leaves out. Default: five times the median latency. */
  readonly idle?: Duration;
  /** The width in pixels. On a phone the lab uses a separate layout, while other hosts scroll. Default: 780. */
  readonly width?: number;
  /** Whether arrows have labels. By default they do if there are few enough to read. */
  readonly messageLabels?: boolean;
  /** Whether writes to disk are marked. Default: false. */
  readonly persists?: boolean;
  /** The original run, if this one is an edited replay of it. Messages that differ are highlighted. */
  readonly before?: Trace;
  /** The role of each kind of message. By default those of Paxos. */
  readonly roles?: MessageRoles;
  /**
   * Whether messages are coloured by their phase or by the value that they carry (for a promise, the value that it
   * reports). The default is `phase`, unless the messages that belong to no phase, such as proposals, carry more than one
   * distinct value. By default, a message that carries `"drains"` or `"pumps"` always has the colour of that value.
   */
  readonly colourBy?: "phase" | "value";
  /**
   * The phrasebook from which labels are derived. If some messages have no `kind`, the default is the protocol's own
   * phrasebook. Functions in `words` take precedence.
   */
  readonly phrases?: AnyPhrases;
  readonly words?: Partial<Words>;
}

/** A labelled time in a space-time diagram, for an event that no single node observes. */
export interface Milestone {
  readonly at: Time;
  /** A short label: "drains chosen". */
  readonly words: string;
}

/** The part of a trace that a diagram shows, with all options filled in. */
export interface View {
  readonly trace: Trace;
  readonly title: string;
  readonly range: TimeRange;
  readonly nodes: readonly number[];
  readonly flights: readonly Flight[];
  readonly marks: readonly Mark[];
  readonly roles: MessageRoles;
  /** The values that have a colour of their own. */
  readonly values: readonly string[];
  readonly colourBy: "phase" | "value";
  /** Whether the diagram shows a value with a pinned colour, so that the phases need other colours than usual. */
  readonly hasPinned: boolean;
  readonly words: Words;
  readonly width: number;
  readonly typicalLatency: Duration;
}

export function viewOf(trace: Trace, options: SpaceTimeOptions): View {
  const range = { from: options.from ?? 0, to: Math.min(options.to ?? Infinity, endOf(trace)) };
  if (range.to < range.from) {
    throw new RangeError(
      `spaceTime: the range ends (${formatDuration(range.to)}) before it begins (${formatDuration(range.from)}).`,
    );
  }
  const nodes = options.nodes ?? trace.names.map((_, node) => node);
  const unknownNode = nodes.find((node) => trace.names[node] === undefined);
  if (unknownNode !== undefined) {
    throw new RangeError(
      `spaceTime: options.nodes refers to node ${unknownNode}, but the trace has nodes 0 to ${trace.names.length - 1}.`,
    );
  }
  const shown = new Set(nodes);
  const roles = options.roles ?? paxosRoles;
  const phrases = options.phrases ?? ownPhrases(trace);
  const fromPhrases = phrases && labelsFromPhrases(phrases, trace.names);
  const words = { ...defaultLabels, ...fromPhrases, ...options.words };
  const flights = flightsOf(trace).filter(
    (flight) =>
      shown.has(flight.from) &&
      shown.has(flight.to) &&
      overlaps(flight, range) &&
      (options.filter?.(flight) ?? true),
  );
  const { colourBy = defaultColouring(flights, roles) } = options;
  const marks = marksOf(trace, words, options.persists ?? false).filter(
    ({ node, at }) => shown.has(node) && at >= range.from && at <= range.to,
  );
  const title = options.title ?? `${trace.protocol}, seed ${trace.seed}: messages and events over time`;
  const values = valuesOf(flights);
  const notes = [...marks.map(({ label }) => label), ...(options.milestones ?? []).map((one) => one.words)];
  // A band of a grouped diagram stands for many messages, and has no value.
  const mayShowValues = options.colourBy === undefined && options.groupBy === undefined;
  const keepsPinned = mayShowValues && values.some((value) => pinnedHue(value) !== -1);
  return {
    trace,
    title,
    range,
    nodes,
    flights,
    marks,
    roles,
    values: colourBy === "value" || keepsPinned ? values : [],
    colourBy,
    hasPinned: [title, ...values, ...notes].some(namesPinned),
    words,
    width: options.width ?? 780,
    typicalLatency: medianLatency(flights),
  };
}

/** Returns the protocol's phrasebook if some messages have no `kind`, because the default labels cannot name such messages. */
function ownPhrases(trace: Trace): AnyPhrases | undefined {
  const hasKind = (message: unknown): boolean => isRecord(message) && typeof message["kind"] === "string";
  const isNameless = trace.events.some((event) => event.kind === "send" && !hasKind(event.message));
  return isNameless ? originOf(trace)?.protocol.phrases : undefined;
}

export function scaleOf(view: View, options: SpaceTimeOptions, extent: Extent): TimeScale {
  // Stalled runs, and edited runs in which a message was dropped, consist mostly of waiting.
  const isMostlyIdle = view.trace.explanation !== undefined || options.before !== undefined;
  const defaultScale = isMostlyIdle ? "compressed" : "linear";
  if ((options.scale ?? defaultScale) !== "compressed") return linearScale(view.range, extent);
  return compressedScale(view.range, eventTimes(view), options.idle ?? 5 * view.typicalLatency, extent);
}

/**
 * Colours by value if the messages that belong to no phase, such as proposals, carry several values. The choice applies
 * to all messages, so that a colour has only one meaning in a diagram.
 */
function defaultColouring(flights: readonly Flight[], roles: MessageRoles): View["colourBy"] {
  const proposals = flights.filter(({ kind }) => roleOf(kind, roles).phase === "other");
  return valuesOf(proposals).length > 1 ? "value" : "phase";
}

/** The value from which a message takes its colour. For a pre-prepare of PBFT, that is the first operation in its batch. */
export function colouredValue(message: unknown): string | undefined {
  const first: unknown =
    isRecord(message) && Array.isArray(message["batch"]) ? message["batch"][0] : undefined;
  return isRecord(first) && "operation" in first ? formatValue(first["operation"]) : carriedValue(message);
}

const valuesOf = (flights: readonly Flight[]): readonly string[] => [
  ...new Set(flights.flatMap(({ message }) => colouredValue(message) ?? [])),
];

/** The settings that determine the colours of messages. */
export type Colouring = Pick<View, "roles" | "values" | "colourBy">;

/** The class that colours a message. */
export function colourOf({ kind, message }: Flight, { roles, values, colourBy }: Colouring): string {
  const { phase } = roleOf(kind, roles);
  if (phase === "refusal") return phase;
  const hue = hueAmong(values, colouredValue(message));
  if (hue !== -1) return `value${colourIndex(hue)}`;
  return colourBy === "value" ? "other" : phase;
}

/** Moves the phases of a diagram off the pinned colours, if a value needs those. */
export const withPhaseColours = ({ hasPinned }: View, content: readonly string[]): readonly string[] =>
  hasPinned ? [group("pinned", content)] : content;

function overlaps(flight: Flight, { from, to }: TimeRange): boolean {
  const endsAt = flight.end.kind === "under way" ? Infinity : flight.end.at;
  return flight.sentAt <= to && endsAt >= from;
}

/** The median latency of delivered messages, excluding those from a node to itself. It is 10 ms if there are none. */
function medianLatency(flights: readonly Flight[]): Duration {
  const latencies = flights
    .flatMap(({ from, to, sentAt, end }) =>
      end.kind === "delivered" && from !== to ? [end.at - sentAt] : [],
    )
    .sort((a, b) => a - b);
  return latencies[latencies.length >> 1] ?? milliseconds(10);
}

function eventTimes({ flights, marks, range, trace }: View): readonly Time[] {
  const faults = trace.events.filter(({ kind }) => kind === "partition" || kind === "cut" || kind === "heal");
  return [
    ...flights.flatMap(({ sentAt, end }) => (end.kind === "under way" ? [sentAt] : [sentAt, end.at])),
    ...marks.map(({ at }) => at),
    ...faults.map(({ at }) => at),
  ]
    .filter((at) => at >= range.from && at <= range.to)
    .sort((a, b) => a - b);
}
