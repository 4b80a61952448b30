import { truncateToFit } from "../../text/index.ts";
import { formatData } from "./data/index.ts";
import { hintsIn, withNames } from "./field-hints.ts";
import type { Name } from "./nodes.ts";
import type { Picture } from "./picture.ts";
import type { ProtocolTypes } from "./vocabulary.ts";
import { itemsFrom, type SparseArray } from "./sparse-array.ts";

/** Describes a protocol's messages, requests and decisions in English, for narrated runs and the labels of figures. */
export interface Phrasebook<V extends ProtocolTypes> {
  /**
   * A short name for a message, such as "request 1". Diagrams put it on the arrow, and narration falls back on it
   * ("receives request 1", "sends request 1") if `letter` or `act` is missing. By default, diagrams label the fields that
   * they recognise.
   */
  readonly label?: (message: V["message"], name: Name) => string;
  /** A noun phrase for a message, with its article: "the prepare for ballot 1:0". */
  readonly letter: (message: V["message"], name: Name) => string;
  /** A verb phrase for sending a message: "promises ballot 1:0". The narration appends an arrow and the receivers. */
  readonly act: (message: V["message"], name: Name) => string;
  /** Describes a request by completing "A client asks Kurla …": "to get “drains” chosen". */
  readonly wish: (request: V["request"], name: Name) => string;
  /**
   * Describes a request that models an external event, given the request's `kind`. The result replaces the whole sentence "A
   * client asks Kurla …", as in "The water reaches Kurla".
   */
  readonly occasion?: (kind: unknown, node: string) => string;
  /** A verb phrase for a decision: "learns that “drains” is chosen". */
  readonly decision: (decision: V["decision"], name: Name) => string;
  /** Summarises a node's state in lines of text. By default the card lists the raw data. */
  readonly card?: CardWords<V["state"], V["persisted"]>;
  /**
   * Draws nodes and messages on the stage, which otherwise shows the lines of `card` or the raw data. It takes a `Picture<V>`,
   * but is typed with `never` so that a phrasebook can be spread into that of another protocol.
   */
  readonly picture?: Picture<never>;
}

/** How the player summarises a node's disk and memory. */
export interface CardWords<State, Persisted> {
  /** Labelled lines for the stable storage, which is null before the first write: `promised` → `2:1`. */
  readonly disk: (disk: Persisted | null, name: Name) => Facts;
  /** Labelled lines for the volatile state. `role` says what the node is doing, such as "leader". */
  readonly memory: (state: State, name: Name) => Facts & { readonly role?: string };
}

/** The lines of a state card, as a map from label to text. */
export type Facts = Readonly<Record<string, string>>;

/** Completes a partial {@link Phrasebook} with defaults that print the raw data. */
export function phrasebook<V extends ProtocolTypes>(phrases: Partial<Phrasebook<V>> = {}): Phrasebook<V> {
  const hints = hintsIn(phrases);
  const { label = (message, name) => defaultLabel(withNames(message, "message", hints, name)) } = phrases;
  return {
    letter: label,
    act: (message, name) => `sends ${label(message, name)}`,
    wish: (request, name) => `for ${formatData(withNames(request, "request", hints, name))}`,
    decision: (decision, name) => `decides ${formatData(withNames(decision, "decision", hints, name))}`,
    ...phrases,
  };
}

/** Describes each kind of message of a protocol, for narration, metrics and figures. */
export type MessageTable<M extends { readonly kind: string }> = {
  readonly [Kind in M["kind"]]: MessageMeaning<M & { readonly kind: Kind }>;
};

/** The role of one kind of message in its protocol, for narration, figures and monitoring. */
export interface MessageMeaning<M> {
  /**
   * `phase1` elects a leader, `phase2` chooses a value, and `decision` announces the result. Figures colour a message by
   * its phase, and list the kinds in the order of the table.
   */
  readonly phase?: "phase1" | "phase2" | "decision" | "refusal" | "other";
  /** Whether the message is a request or a response, so that alarms can detect a node that never responds. */
  readonly part?: "question" | "answer";
  /** A noun phrase for the message, with its article. */
  readonly noun: (message: M, name: Name) => string;
  /** A verb phrase for sending the message. */
  readonly verb: (message: M, name: Name) => string;
}

/**
 * Looks up a message in the table. An exercise solution or a Byzantine node may send an unknown kind, which is printed as
 * data.
 */
export function meaningIn<M extends { readonly kind: string }>(
  table: MessageTable<M>,
  message: M,
): MessageMeaning<M> {
  if (Object.hasOwn(table, message.kind)) return table[message.kind as M["kind"]];
  return { noun: () => formatData(message), verb: () => `sends ${formatData(message)}` };
}

export function phrasesOfMessages<M extends { readonly kind: string }>(
  table: MessageTable<M>,
): Readonly<Record<"letter" | "act", (message: M, name: Name) => string>> {
  return {
    letter: (message, name) => meaningIn(table, message).noun(message, name),
    act: (message, name) => meaningIn(table, message).verb(message, name),
  };
}

/**
 * The default label. It prints the raw data, except that the numbered calls and replies of `withClients` get a short form, such
 * as "call 2: read".
 */
function defaultLabel(message: unknown): string {
  const { kind, sequence, ...rest } = Object(message) as Readonly<Record<string, unknown>>;
  const key = kind === "call" ? "operation" : kind === "reply" ? "result" : null;
  const isNumbered = key !== null && typeof sequence === "number" && Object.keys(rest).join() === key;
  return isNumbered ? `${kind as string} ${sequence}: ${formatData(rest[key])}` : formatData(message);
}

const maxLineLength = 34;

/** Formats data for a line of a state card, truncated to fit. A string is shown without quotation marks. */
export function briefly(data: unknown): string {
  return truncateToFit(typeof data === "string" ? data : formatData(data), maxLineLength);
}

/** The card lines for the last entries of a log, such as `slot 3` → `drains`. */
export function lastLines<T>(
  log: SparseArray<T>,
  label: string,
  format: (item: T, index: number) => string,
  maxLines = 3,
): Facts {
  const items = itemsFrom(log);
  const shown = items
    .slice(-maxLines)
    .map(({ index, item }) => [`${label} ${index}`, briefly(format(item, index))]);
  return Object.fromEntries(shown) as Facts;
}
