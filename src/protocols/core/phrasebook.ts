import { inWords } from "./data.ts";
import type { NodeId } from "./nodes.ts";
import type { Vocabulary } from "./vocabulary.ts";
import { itemsFrom, type SparseArray } from "./sparse-array.ts";

/** Describes a protocol's messages, requests and decisions in English, for narrated runs and the labels of figures. */
export interface Phrasebook<V extends Vocabulary> {
  /**
   * What a message is called: "request 1". Diagrams write it on the arrow, and sentences use it where there is no
   * `letter` or `act`: "receives request 1", "sends request 1". Without it, diagrams label the data that they know.
   */
  readonly label?: (message: V["message"], name: Name) => string;
  /** What arrives, with its article: "the prepare for ballot 1:0". */
  readonly letter: (message: V["message"], name: Name) => string;
  /** What a node does by sending it: "promises ballot 1:0". An arrow and the receivers come right after. */
  readonly act: (message: V["message"], name: Name) => string;
  /** What a client asks a node for: "to get “drains” chosen". */
  readonly wish: (request: V["request"], name: Name) => string;
  /** In place of `wish`, for requests that no client makes, by their `kind`: "The water reaches Kurla". */
  readonly occasion?: (kind: unknown, node: string) => string;
  /** What a node does by deciding: "learns that “drains” is chosen". */
  readonly decision: (decision: V["decision"], name: Name) => string;
  /** What a node knows, for the card beside a run. Without it, the card lists the data. */
  readonly card?: CardWords<V["state"], V["persisted"]>;
}

export interface CardWords<State, Persisted> {
  /** What is on its disk (null: it never wrote), by name: `promised` → `2.1`. */
  readonly disk: (disk: Persisted | null, name: Name) => Facts;
  /** What it forgets in a crash. `role` says what it is doing: "waits for promises". */
  readonly memory: (state: State, name: Name) => Facts & { readonly role?: string };
}

/** Short lines, each with its name. */
export type Facts = Readonly<Record<string, string>>;

/** What people call a node. */
export type Name = (node: NodeId) => string;

/** Completes a partial {@link Phrasebook} with defaults that print the raw data. */
export function phrasebook<V extends Vocabulary>(phrases: Partial<Phrasebook<V>> = {}): Phrasebook<V> {
  const { label = messageInWords } = phrases;
  return {
    letter: label,
    act: (message, name) => `sends ${label(message, name)}`,
    wish: (request) => `for ${inWords(request)}`,
    decision: (decision) => `decides ${inWords(decision)}`,
    ...phrases,
  };
}

/** What each kind of message means. Sentences, metrics and figures read this table. */
export type MessageTable<M extends { readonly kind: string }> = {
  readonly [Kind in M["kind"]]: MessageMeaning<M & { readonly kind: Kind }>;
};

export interface MessageMeaning<M> {
  /**
   * `phase1` elects a leader, `phase2` chooses a value, and `decision` spreads the news. Figures colour a message by its
   * phase, and list the kinds in the order of the table.
   */
  readonly phase?: "phase1" | "phase2" | "decision" | "refusal" | "other";
  /** Alarms notice a node that answers no question. */
  readonly part?: "question" | "answer";
  /** What arrives, with its article. */
  readonly noun: (message: M, name: Name) => string;
  /** What a node does by sending it. */
  readonly verb: (message: M, name: Name) => string;
}

/** A solution or a liar may send a kind that the table lacks: it is told as data. */
export function meaningIn<M extends { readonly kind: string }>(
  table: MessageTable<M>,
  message: M,
): MessageMeaning<M> {
  if (Object.hasOwn(table, message.kind)) return table[message.kind as M["kind"]];
  return { noun: () => inWords(message), verb: () => `sends ${inWords(message)}` };
}

export function phrasesOfMessages<M extends { readonly kind: string }>(
  table: MessageTable<M>,
): Readonly<Record<"letter" | "act", (message: M, name: Name) => string>> {
  return {
    letter: (message, name) => meaningIn(table, message).noun(message, name),
    act: (message, name) => meaningIn(table, message).verb(message, name),
  };
}

/** Calls of clients and their replies have a number, as those of `withClients`: "call 2: read". */
function messageInWords(message: unknown): string {
  const { kind, sequence, ...rest } = Object(message) as Readonly<Record<string, unknown>>;
  const key = kind === "call" ? "operation" : kind === "reply" ? "result" : null;
  const isNumbered = key !== null && typeof sequence === "number" && Object.keys(rest).join() === key;
  return isNumbered ? `${kind as string} ${sequence}: ${inWords(rest[key])}` : inWords(message);
}

const longest = 34;

/** Data for a line of a card: no quotation marks, and no more than fits. */
export function briefly(data: unknown): string {
  const text = typeof data === "string" ? data : inWords(data);
  return text.length <= longest ? text : `${text.slice(0, longest - 1)}…`;
}

/** The last entries of a log, a line each: `slot 3` → `drains`. */
export function lastLines<T>(
  log: SparseArray<T>,
  what: string,
  say: (item: T, index: number) => string,
  most = 3,
): Facts {
  const items = itemsFrom(log);
  const shown = items.slice(-most).map(({ index, item }) => [`${what} ${index}`, briefly(say(item, index))]);
  return Object.fromEntries(shown) as Facts;
}
