import {
  type Call,
  type History,
  type LinearizabilityVerdict,
  type Observed,
  describeResult,
} from "../../protocols/properties/index.ts";
import { formatValue } from "../words.ts";
import { formatCount, formatList } from "../../text/index.ts";

/**
 * A call's role in a counterexample to linearizability. The `blamed` call returned an impossible result, a `source` call
 * produced that result, and a `part` is any other call of the counterexample. All remaining calls are `plain`.
 */
export type Role = "plain" | "part" | "blamed" | "source";

/** One call as a bar. */
export interface Bar {
  readonly index: number;
  readonly client: number;
  readonly words: string;
  readonly role: Role;
  readonly from: number;
  /** Null if it never returned. */
  readonly to: number | null;
  /** The time of its linearization point (`at`) and its 1-based position in the linearization (`rank`), if known. */
  readonly point: { readonly at: number; readonly rank: number } | null;
}

/** A fault that was injected while the history was recorded. */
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
  /** The faults that overlap these calls in time. */
  readonly faults: readonly HistoryFault[];
  readonly axis: string;
  readonly isLinear: boolean;
  readonly width: number;
  /** Selects the layout for narrow screens, where each call has its own row and is labelled with its client. */
  readonly isNarrow: boolean;
}

const titles = {
  linearizable: "Linearizable: each call takes effect between its invocation and its return",
  "not linearizable": "Not linearizable: no order of the calls explains their results",
  unknown: "Each client’s calls and their results",
};

/** The default limit on drawn calls. */
const maxCalls = 40;

/** @throws RangeError if the options refer to a call that is not in the history. */
export function viewOf<Operation, Result>(
  history: History<Operation, Result>,
  options: HistoryOptions<Operation, Result>,
): HistoryView {
  const indices = options.calls ?? defaultCalls(history, options);
  const unknownCall = indices.find((index) => history[index] === undefined);
  if (unknownCall !== undefined) {
    throw new RangeError(
      `historyTimeline: options.calls refers to call ${unknownCall}, but the history has calls 0 to ${history.length - 1}.`,
    );
  }
  const order = options.verdict?.kind === "linearizable" ? options.verdict.order : [];
  const points = new Map(order.map(({ call, at }, index) => [call, { at, rank: index + 1 }]));
  const bars = indices
    .map((index) => barOf(history[index]!, index, options, points.get(index) ?? null))
    .sort((a, b) => a.from - b.from || a.index - b.index);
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
    axis: options.axis ?? (isLinear ? "time" : "time (events evenly spaced, not to scale)"),
    isLinear,
    width: options.width ?? 780,
    isNarrow: false,
  };
}

/**
 * A one-sentence explanation of the violation. The full one is too long for a subtitle and appears only in the alt
 * text.
 */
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
  const expected = couldReturn?.length
    ? `would have returned ${formatList(couldReturn.map(words), "or")}`
    : "could not have returned that";
  return `The response to ${nameOf(call.client)} was ${words(call.result)}, but a single server ${expected}.`;
}

/** The faults that overlap these calls, clipped to the period that the calls span. */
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

function defaultCalls<Operation, Result>(
  history: History<Operation, Result>,
  { verdict }: HistoryOptions<Operation, Result>,
): readonly number[] {
  if (history.length <= maxCalls) return [...history.keys()];
  if (verdict?.kind !== "not linearizable") return [...history.keys()].slice(0, maxCalls);
  const { calls, sources } = verdict.counterexample;
  return [...calls, ...sources];
}

function barOf<Operation, Result>(
  call: Call<Operation, Result>,
  index: number,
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
  const role =
    (["blamed", "part", "source"] as const).find((candidate) => roles[candidate]?.includes(index)) ?? "plain";
  return { index, client, words, role, from, to, point };
}

/** The options of `historyTimeline`. */
export interface HistoryOptions<Operation, Result> {
  /** Default: a statement of the verdict. */
  readonly title?: string;
  /** A line below the title. Default: a sentence about the result that cannot be linearized, if there is one. */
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
   * The indices of the calls to draw. By default, a history of up to 40 calls is drawn in full. A longer one is reduced
   * to its counterexample and the calls that produced the impossible result, or to its first 40 calls if it has no
   * counterexample.
   */
  readonly calls?: readonly number[];
  /** Drawn as bands behind the calls. */
  readonly faults?: readonly HistoryFault[];
  /** The title of the time axis. */
  readonly axis?: string;
  /**
   * With `linear`, the length of a bar is proportional to the call's duration. The default, `events`, spaces events
   * evenly, so that calls far apart in time fit in one figure.
   */
  readonly scale?: "linear" | "events";
  /** In pixels; on narrower pages the drawing scrolls. Default: 780. */
  readonly width?: number;
}
