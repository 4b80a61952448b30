import { sortedElements } from "../../protocols/properties/index.ts";
import { truncatedError, lineError, type Entry } from "./objects.ts";

/**
 * A value in EDN, Clojure's data notation, as plain data. Keywords keep their colon, so that `:a` differs from `"a"`.
 * Lists and vectors become arrays, and a set becomes `{ "#{}": [sorted elements] }`. Ratios, and numbers that
 * JavaScript would round, become strings.
 *
 * The parser is custom because error messages need the line of each value. The maintained package, edn-data, does not
 * report lines, and accepts a truncated file as complete.
 */
export type Edn = null | boolean | number | string | readonly Edn[] | { readonly [key: string]: Edn };

interface Token {
  readonly text: string;
  readonly line: number;
}

const space = /(?:[\s,]|;[^\n]*)+/y;
/** Matches a string, a regular expression, a character, a bracket, a prefix such as a tag or quote, or an atom. */
const token =
  /#?"(?:[^"\\]|\\.)*"|\\(?:[a-zA-Z\d]+|.)|#[{_(^]|#:[^\s,;"()[\]{}]*|[()[\]{}^'`]|[^\s,;"()[\]{}]+/sy;

const endOf: Readonly<Record<string, string>> = { "(": ")", "[": "]", "{": "}", "#{": "}", "#(": ")" };

/** The nesting limit for histories in any format, since values are parsed and compared recursively. */
export const maxDepth = 1_000;

export const tooDeep = (line: number): Error =>
  lineError(
    line,
    `values are nested more than ${maxDepth.toLocaleString("en")} levels deep, which is the limit`,
  );

/**
 * Parses all top-level values or, if there is just one list or vector, its items.
 * @throws HistoryError
 */
export function readEdn(text: string): readonly Entry[] {
  const reader = new Reader(text);
  const [first, ...rest] = reader.all();
  const isWhole = rest.length === 0 && first !== undefined && Array.isArray(first.value);
  return isWhole ? reader.itemsOf(first) : first === undefined ? [] : [first, ...rest];
}

class Reader {
  readonly #tokens: readonly Token[];
  readonly #lastLine: number;
  /** The line of each item of the top-level lists. */
  readonly #lines = new Map<unknown, readonly number[]>();
  #at = 0;
  #depth = 0;
  /** The number of prefixes whose value is still being read. */
  #prefixes = 0;

  constructor(text: string) {
    this.#tokens = tokensOf(text);
    this.#lastLine = this.#tokens.at(-1)?.line ?? 1;
  }

  all(): readonly Entry[] {
    const entries: Entry[] = [];
    for (let next = this.#next(); next !== null; next = this.#next()) {
      entries.push({ value: this.#value(next), line: next.line });
    }
    return entries;
  }

  itemsOf({ value, line }: Entry): readonly Entry[] {
    const lines = this.#lines.get(value) ?? [];
    return (value as readonly Edn[]).map((item, nth) => ({ value: item, line: lines[nth] ?? line }));
  }

  /** The next token, skipping values discarded with `#_`; null at the end of the input. */
  #next(): Token | null {
    for (;;) {
      const next = this.#tokens[this.#at++];
      if (next?.text !== "#_") return next ?? null;
      this.#valueAfter(next);
    }
  }

  /** Reads the value that follows a prefix. */
  #valueAfter(prefix: Token): Edn {
    if (++this.#prefixes > maxDepth) throw tooDeep(prefix.line);
    const next = this.#next();
    if (next === null) throw truncatedError(prefix.line, this.#lastLine);
    const value = this.#value(next);
    this.#prefixes--;
    return value;
  }

  #value(from: Token): Edn {
    const { text, line } = from;
    if (Object.hasOwn(endOf, text)) return this.#collection(from);
    if (text === "]" || text === "}" || text === ")") throw lineError(line, `unmatched "${text}"`);
    // Metadata, such as ^:private, is not part of the value.
    if (text === "^" || text === "#^") {
      this.#valueAfter(from);
      return this.#valueAfter(from);
    }
    if (text === "'" || text === "`") return this.#valueAfter(from);
    if (text.startsWith("#:")) return inNamespace(this.#valueAfter(from), text.slice(2));
    // Tags, such as #inst or #jepsen.history.Op, are ignored.
    if (/^#[^#"]/.test(text)) return this.#valueAfter(from);
    return atom(from);
  }

  #collection({ text, line }: Token): Edn {
    if (++this.#depth > maxDepth) throw tooDeep(line);
    const end = endOf[text]!;
    const items: Edn[] = [];
    const lines: number[] = [];
    for (;;) {
      const next = this.#next();
      if (next === null) throw truncatedError(line, this.#lastLine);
      if (next.text === end) break;
      if (["]", "}", ")"].includes(next.text)) {
        throw lineError(next.line, `"${next.text}" does not match the "${text}" on line ${line}`);
      }
      lines.push(next.line);
      items.push(this.#value(next));
    }
    this.#depth--;
    if (text === "{") return mapOf(items, line);
    if (text === "#{") return { [setKey]: sortedElements(items) };
    if (this.#depth === 0) this.#lines.set(items, lines);
    return items;
  }
}

function tokensOf(text: string): readonly Token[] {
  const tokens: Token[] = [];
  let line = 1;
  const lastLine = text.trimEnd().split("\n").length;
  const countLines = (part: string): void => {
    for (let at = part.indexOf("\n"); at >= 0; at = part.indexOf("\n", at + 1)) line++;
  };
  for (let at = 0; at < text.length;) {
    space.lastIndex = at;
    const gap = space.exec(text)?.[0] ?? "";
    countLines(gap);
    at += gap.length;
    if (at >= text.length) break;
    token.lastIndex = at;
    const found = token.exec(text)?.[0];
    if (found === undefined) throw truncatedError(line, lastLine);
    tokens.push({ text: found, line });
    countLines(found);
    at += found.length;
  }
  return tokens;
}

function mapOf(items: readonly Edn[], line: number): Edn {
  if (items.length % 2 === 1) {
    throw lineError(line, `the map on this line has a key without a value (${textOf(items.at(-1)!)})`);
  }
  const pairs = items.flatMap((key, nth) => (nth % 2 === 0 ? [[textOf(key), items[nth + 1]!] as const] : []));
  return Object.fromEntries(pairs);
}

const setKey = "#{}";

/** The elements of a set, a list or a vector; nil has none. Null for anything else. */
export function elementsOf(value: unknown): readonly unknown[] | null {
  if (value === null) return [];
  if (Array.isArray(value)) return value;
  return isSet(value) ? value[setKey] : null;
}

export const isSet = (value: unknown): value is { readonly [setKey]: readonly unknown[] } =>
  Array.isArray((Object(value) as Readonly<Record<string, unknown>>)[setKey]);

/** `#:op{:f :read}` is short for `{:op/f :read}`. */
function inNamespace(value: Edn, namespace: string): Edn {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const full = (key: string): string => (/^:[^/]+$/.test(key) ? `:${namespace}/${key.slice(1)}` : key);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [full(key), item]));
}

/** Returns a string unchanged, and any other value as JSON. */
export const textOf = (value: unknown): string =>
  typeof value === "string" ? value : (JSON.stringify(value) ?? "nothing");

/** A keyword without its colon. */
export const nameIn = (value: unknown): string => textOf(value).replace(/^:/, "");

function atom({ text, line }: Token): Edn {
  if (text === "nil") return null;
  if (text === "true" || text === "false") return text === "true";
  if (text.startsWith('"')) return unescaped(text.slice(1, -1));
  if (text.startsWith("\\")) return character(text.slice(1));
  if (!/^[+-]?\d/.test(text)) return text;
  if (/^[+-]?\d+\/\d+$/.test(text)) return text;
  const digits = text.replace(/[NM]$/, "");
  const number = Number(digits);
  if (Number.isNaN(number)) throw lineError(line, `${text} is not a number`);
  return Number.isInteger(number) && !Number.isSafeInteger(number) ? digits.replace(/^\+/, "") : number;
}

const unescaped = (text: string): string =>
  text.replaceAll(/\\(?:u([\da-fA-F]{4})|(.))/gs, (_, code: string | undefined, sign: string) =>
    code === undefined ? (escapes[sign] ?? sign) : fromHex(code),
  );

const character = (name: string): string =>
  characters.get(name) ?? (/^u[\da-fA-F]{4}$/.test(name) ? fromHex(name.slice(1)) : name);

const fromHex = (code: string): string => String.fromCharCode(Number.parseInt(code, 16));

const escapes: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", b: "\b", f: "\f" };
const characters = new Map([
  ["newline", "\n"],
  ["space", " "],
  ["tab", "\t"],
  ["return", "\r"],
  ["backspace", "\b"],
  ["formfeed", "\f"],
]);
