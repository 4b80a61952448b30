import {
  formatBallot,
  formatData,
  hintsIn,
  withNames,
  type Ballot,
  type Name,
  type Phrasebook,
  type ProtocolTypes,
  formatDuration,
  type Duration,
  type Time,
} from "../protocols/core/index.ts";
import type { Trace } from "../engine/sim/index.ts";
import { isRecord, truncateToFit } from "../text/index.ts";

/** Turns a protocol's data into text for figures. Callers may replace each function. */
export interface Words {
  /** The label of an arrow: `prepare 1:2`. */
  readonly message: (message: unknown) => string;
  readonly request: (request: unknown) => string;
  readonly decision: (decision: unknown) => string;
  /**
   * The verb for labelling `decide` effects, such as `heard`, in a protocol that uses them for something other than
   * decisions.
   */
  readonly decided?: string;
}

/** Labels for protocols whose data uses the conventional fields `kind`, `ballot`, `value` and `accepted`. */
export const defaultLabels: Words = {
  message: describeMessage,
  request: (request) => {
    const kind = kindOf(request);
    // A node that is asked for a value only wants it: what it proposes depends on the promises that it gets.
    return joinWords([kind === "propose" ? "wants" : kind, valueIn(request)]);
  },
  decision: (decision) => joinWords(["decides", valueIn(decision) ?? formatValue(decision)]),
};

/** A phrasebook with its protocol types erased. */
export type AnyPhrases = Partial<Phrasebook<never>>;

/** Derives diagram labels from a phrasebook. Messages and requests get labels only if the phrasebook defines `label`. */
export function labelsFromPhrases(phrases: AnyPhrases, names: readonly string[]): Partial<Words> {
  const name = nameIn(names);
  const { label, wish, decision } = phrases as Partial<Phrasebook<ProtocolTypes>>;
  const hints = hintsIn(phrases);
  return {
    ...(hints && {
      decision: (decided) => defaultLabels.decision(withNames(decided, "decision", hints, name)),
    }),
    ...(label && { message: (message) => shortened(label(message, name)) }),
    ...(label && wish && { request: (request) => shortened(`asked ${wish(request, name)}`) }),
    ...(decision && { decision: (decided) => shortened(decision(decided, name)) }),
  };
}

/** The `kind` of a message or request; `message` if it has none. */
export function kindOf(data: unknown): string {
  return isRecord(data) && typeof data["kind"] === "string" ? data["kind"] : "message";
}

/** A value in one short line. */
export function formatValue(value: unknown, maxLength?: number): string {
  return shortened(typeof value === "string" ? value : formatData(value), maxLength);
}

/** Truncates a string to at most `maxLength` characters. */
export function shortened(text: string, maxLength = 40): string {
  return truncateToFit(text, maxLength);
}

export function ballotOf(data: unknown): Ballot | null {
  const ballot = isRecord(data) ? data["ballot"] : undefined;
  return isBallot(ballot) ? ballot : null;
}

/** The value in a message, request or decision; undefined if there is none. */
export function valueIn(data: unknown): string | undefined {
  return isRecord(data) && "value" in data ? formatValue(data["value"]) : undefined;
}

/** The value that a message carries, reports as accepted, or asks acceptors to vote for. */
export function carriedValue(message: unknown): string | undefined {
  if (!isRecord(message)) return undefined;
  return valueIn(message) ?? valueIn(message["accepted"]) ?? valueIn(message["ask"]);
}

/** `Bandra, Kurla`, or `Bandra, Kurla and 4 more`. */
export function abbreviateList(names: readonly string[], max = 8): string {
  const some = names.slice(0, max).join(", ");
  return names.length > max ? `${some} and ${names.length - max} more` : some;
}

function describeMessage(message: unknown): string {
  const ballot = ballotOf(message);
  return joinWords([
    kindOf(message),
    ballot && formatBallot(ballot),
    valueIn(message),
    askedFor(message),
    alreadyAccepted(message),
  ]);
}

/** The value that a 2a message of Fast Paxos asks for, or `any`. */
function askedFor(message: unknown): string | undefined {
  const ask = isRecord(message) ? message["ask"] : undefined;
  return isRecord(ask) ? (valueIn(ask) ?? kindOf(ask)) : undefined;
}

function alreadyAccepted(message: unknown): string | undefined {
  const accepted = isRecord(message) ? message["accepted"] : undefined;
  if (!isRecord(accepted)) return undefined;
  return `(had ${joinWords([valueIn(accepted), "at", formatBallot(ballotOf(accepted))])})`;
}

const joinWords = (words: readonly (string | null | undefined)[]): string =>
  words.filter((word) => word !== null && word !== undefined && word !== "").join(" ");

export function isBallot(data: unknown): data is Ballot {
  return isRecord(data) && typeof data["round"] === "number" && typeof data["node"] === "number";
}

/** Explains why the run stalled, or returns undefined if it reached a result. */
export function outcomeOf({ explanation }: Pick<Trace, "explanation">): string | undefined {
  return explanation?.text.replace(/^Nothing can be decided:/, "Nobody decided:");
}

/** Appends the reason why the run stalled, if it did. */
export function withExplanation(
  { explanation }: Pick<Trace, "explanation">,
  words?: string,
): string | undefined {
  if (explanation === undefined) return words;
  return words === undefined ? explanation.text : `${words} ${explanation.text}`;
}

/** The unit of the numbers on an axis. */
export interface TimeUnit {
  readonly name: "µs" | "ms" | "s" | "min";
  /** In microseconds. */
  readonly size: Duration;
}

/** The most readable unit for a span of this length. */
export function unitFor(span: Duration): TimeUnit {
  if (span < 2_000) return { name: "µs", size: 1 };
  if (span < 2_000_000) return { name: "ms", size: 1_000 };
  if (span < 120_000_000) return { name: "s", size: 1_000_000 };
  return { name: "min", size: 60_000_000 };
}

/** The smallest round number (1, 2 or 5 times a power of ten) that is at least `rough`. */
export function roundStep(rough: number): number {
  const power = 10 ** Math.floor(Math.log10(rough));
  const step = [1, 2, 5, 10].find((factor) => factor * power >= rough * 0.999) ?? 10;
  return step * power;
}

/** The value below which the given share (0 to 1) of the sorted values lies, by the nearest-rank method. */
export function percentile(sorted: readonly number[], share: number): number {
  if (sorted.length === 0) throw new RangeError("Cannot compute a percentile of an empty list.");
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] as number;
}

/** `5 ms to 20 ms`. */
export const period = (from: Time, to: Time): string => `${formatDuration(from)} to ${formatDuration(to)}`;

/** Looks up a node's name, and falls back to its id. */
export function nameIn(names: readonly string[]): Name {
  return (node) => names[node] ?? `node ${node}`;
}
