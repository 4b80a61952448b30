import {
  type Call,
  type History,
  type LinearizabilityVerdict,
  type Observed,
  describeResult,
} from "../../../protocols/properties/index.ts";
import { formatValue } from "../words.ts";
import { formatCount } from "../../../text/index.ts";

/** The role of a call in the verdict. */
export type Role = "plain" | "part" | "blamed" | "source";

/** One call as a bar. */
export interface Bar {
  readonly place: number;
  readonly client: number;
  readonly words: string;
  readonly role: Role;
  readonly from: number;
  /** Null if it never returned. */
  readonly to: number | null;
  /** Its linearization point and its position in the order, if the verdict has them. */
  readonly point: { readonly at: number; readonly rank: number } | null;
}

/** What went wrong with the system while its clients used it. */
export interface HistoryFault {
  readonly words: string;
  readonly from: number;
  /** Null if it never ended. */
  readonly to: number | null;
}

/** The part of a history that is drawn. */
export interface HistoryView {
  readonly title: string;
  readonly subtitle: string | undefined;
  readonly alt: string;
  /** The clients that have a lane, from the top. */
  readonly clients: readonly number[];
  readonly nameOf: (client: number) => string;
  /** In order of their start. */
  readonly bars: readonly Bar[];
  /** Those that struck while these calls were under way. */
  readonly faults: readonly HistoryFault[];
  readonly axis: string;
  readonly isLinear: boolean;
  readonly width: number;
  /** Each call has a row, and names its client. */
  readonly isNarrow: boolean;
}

const titles = {
  linearizable: "Linearizable: every call took effect at one moment of its time",
  "not linearizable": "Not linearizable: no order explains what the clients were told",
  unknown: "Calls of each client, and their results",
};

/** The default limit on drawn calls. */
const mostCalls = 40;

/** @throws RangeError if the options name a call that the history does not have. */
export function viewOf<Operation, Result>(
  history: History<Operation, Result>,
  options: HistoryOptions<Operation, Result>,
): HistoryView {
  const places = options.calls ?? placesOf(history, options);
  const unknownCall = places.find((place) => history[place] === undefined);
  if (unknownCall !== undefined) {
    throw new RangeError(
      `historyTimeline: options.calls names call ${unknownCall}; the history has calls 0 to ${history.length - 1}.`,
    );
  }
  const order = options.verdict?.kind === "linearizable" ? options.verdict.order : [];
  const points = new Map(order.map(({ call, at }, index) => [call, { at, rank: index + 1 }]));
  const bars = places
    .map((place) => barOf(history[place]!, place, options, points.get(place) ?? null))
    .sort((a, b) => a.from - b.from || a.place - b.place);
  const clients = [...new Set(bars.map(({ client }) => client))].sort((a, b) => a - b);
  const shown = bars.length === history.length ? "" : ` of ${history.length.toLocaleString("en")}`;
  const title = options.title ?? titles[options.verdict?.kind ?? "unknown"];
  const nameOf = options.nameOf ?? ((client: number) => `client ${client}`);
  const isLinear = options.scale === "linear";
  const explanation =
    options.verdict?.kind === "not linearizable"
      ? options.verdict.counterexample.explanation.replaceAll(/\bclient (\d+)/g, (_, id) =>
          nameOf(Number(id)),
        )
      : undefined;
  return {
    title,
    subtitle: options.subtitle ?? captionOf(history, options, nameOf),
    alt:
      `Timeline of ${formatCount(bars.length, "call")}${shown} by ${formatCount(clients.length, "client")}.` +
      (explanation === undefined ? "" : ` ${explanation}`),
    clients,
    nameOf,
    bars,
    faults: faultsDuring(bars, options.faults ?? []),
    axis: options.axis ?? (isLinear ? "time" : "time, one step an event (not to scale)"),
    isLinear,
    width: options.width ?? 780,
    isNarrow: false,
  };
}

/** One sentence. The whole explanation is too long to read above a drawing, so only the text alternative has it. */
function captionOf<Operation, Result>(
  history: History<Operation, Result>,
  options: HistoryOptions<Operation, Result>,
  nameOf: HistoryView["nameOf"],
): string | undefined {
  const { verdict, specification = {} } = options;
  if (verdict?.kind !== "not linearizable") return undefined;
  const { blamed, couldReturn } = verdict.counterexample;
  const call = history[blamed];
  if (call === undefined || call.returnedAt === null) return undefined;
  const words = (result: Result): string => describeResult(specification, call.operation, result);
  const right = couldReturn?.length
    ? `would have said ${couldReturn.map(words).join(" or ")}`
    : "could not have said that";
  return `The answer to ${nameOf(call.client)} was ${words(call.result)}, but a single copy ${right}.`;
}

/** Without what they lasted before the first of these calls, and after the last. */
function faultsDuring(bars: readonly Bar[], faults: readonly HistoryFault[]): readonly HistoryFault[] {
  const first = Math.min(...bars.map(({ from }) => from));
  const last = Math.max(...bars.map(({ from, to }) => to ?? from));
  return faults
    .filter(({ from, to }) => from <= last && (to ?? Infinity) >= first)
    .map((fault) => ({
      ...fault,
      from: Math.max(first, fault.from),
      to: fault.to === null || fault.to > last ? null : fault.to,
    }));
}

function placesOf<Operation, Result>(
  history: History<Operation, Result>,
  { verdict }: HistoryOptions<Operation, Result>,
): readonly number[] {
  if (history.length <= mostCalls) return [...history.keys()];
  if (verdict?.kind !== "not linearizable") return [...history.keys()].slice(0, mostCalls);
  const { calls, sources } = verdict.counterexample;
  return [...calls, ...sources];
}

function barOf<Operation, Result>(
  call: Call<Operation, Result>,
  place: number,
  { verdict, specification }: HistoryOptions<Operation, Result>,
  point: Bar["point"],
): Bar {
  const { client, operation, invokedAt: from, returnedAt: to } = call;
  const observed = call.returnedAt === null ? null : call;
  const plain = observed === null ? "" : ` → ${formatValue(observed.result)}`;
  const words = specification?.describe?.(operation, observed) ?? `${formatValue(operation)}${plain}`;
  const counterexample = verdict?.kind === "not linearizable" ? verdict.counterexample : null;
  const roles = {
    blamed: [counterexample?.blamed],
    part: counterexample?.calls,
    source: counterexample?.sources,
  };
  const role = (["blamed", "part", "source"] as const).find((one) => roles[one]?.includes(place)) ?? "plain";
  return { place, client, words, role, from, to, point };
}

export interface HistoryOptions<Operation, Result> {
  /** By default the result of the verdict. */
  readonly title?: string;
  /** A line below the title; by default one sentence on the answer that fits no order, if there is one. */
  readonly subtitle?: string;
  /** Determines which calls are marked; without it, none are. */
  readonly verdict?: LinearizabilityVerdict<Result>;
  /** Describes operations; by default they are printed as data. */
  readonly specification?: {
    readonly describe?: (operation: Operation, observed: Observed<Result>) => string;
  };
  /** The label of a client. Default: `client 3`. */
  readonly nameOf?: (client: number) => string;
  /**
   * The calls to draw, by their index in the history. By default all of a short history; of a long one the
   * calls that fit no order and the source of their result, or else the first calls.
   */
  readonly calls?: readonly number[];
  /** Drawn as bands behind the calls. */
  readonly faults?: readonly HistoryFault[];
  /** What the times are. */
  readonly axis?: string;
  /**
   * `linear` draws a call as long as it took. Default: `events`, where each event is one step, so that calls far apart in
   * time fit on one page.
   */
  readonly scale?: "linear" | "events";
  /** In pixels; on narrower pages the drawing scrolls. Default: 780. */
  readonly width?: number;
}
