import murmurhash from "murmurhash";

/** A signature: either a simulated one, which is a keyed hash, or a real one as a string. */
export type Seal = number | string;

/**
 * A signature scheme. A simulated signature ("seal") is a keyed hash of the content and its author, which any node can
 * verify. It cannot be forged within a simulation, because protocols and lies sign only with their own node's key. The
 * keys are not secret, so it provides no real security. A cost model can add the size and time of real signatures.
 */
export interface Authentication {
  readonly name: string;
  /** Signs the content with the author's key. */
  seal(author: string, content: object): Seal;
  isGenuine(author: string, content: object, seal: Seal): boolean;
}

export const signatures: Authentication = {
  name: "signed",
  seal: keyedHash,
  isGenuine: (author, content, seal) => keyedHash(author, content) === seal,
};

/** Disables signatures, so that every message is accepted as genuine. */
export const unauthenticated: Authentication = {
  name: "not authenticated",
  seal: () => 0,
  isGenuine: () => true,
};

/** A 32-bit digest of some content, such as `1f3a90c2`. The simulation assumes that digests never collide. */
export function digestOf(content: object): string {
  let digest = digests.get(content);
  if (digest === undefined) {
    digest = hashOf(content, 0).toString(16).padStart(8, "0");
    digests.set(content, digest);
  }
  return digest;
}

/** Digests are cached, because batches and blocks are immutable and every node hashes them repeatedly. */
const digests = new WeakMap<object, string>();

const lastSeals = new WeakMap<object, { author: string | null; seal: number }>();

/** Enables caching of the signature of this content, which must be immutable. */
export function cacheSeal<Content extends object>(content: Content): Content {
  lastSeals.set(content, { author: null, seal: 0 });
  return content;
}

function keyedHash(author: string, content: object): number {
  const last = lastSeals.get(content);
  if (last?.author === author) return last.seal;
  const seal = hashOf(content, keyOf(author));
  if (last !== undefined) {
    last.author = author;
    last.seal = seal;
  }
  return seal;
}

/**
 * Returns a function that turns a number into a name, such as `node 0` or `client 1`. The names are cached, because every
 * signature needs one.
 */
export function numbered(kind: string): (number: number) => string {
  const names: string[] = [];
  return (number) => (names[number] ??= `${kind} ${number}`);
}

const keys = new Map<string, number>();

function keyOf(author: string): number {
  let key = keys.get(author);
  if (key === undefined) keys.set(author, (key = murmurhash.v3(`the key of ${author}`, 1)));
  return key;
}

/**
 * The 32-bit MurmurHash3 of plain data, serialised as UTF-8 JSON with sorted keys. A run with signatures computes
 * thousands of hashes, so the JSON is written directly into a reusable buffer.
 */
export function hashOf(data: unknown, seed: number): number {
  length = 0;
  addValue(data);
  return murmurhash.v3(bytes.subarray(0, length), seed);
}

let bytes = new Uint8Array(4_096);
let length = 0;

function addByte(byte: number): void {
  if (length === bytes.length) {
    const larger = new Uint8Array(2 * length);
    larger.set(bytes);
    bytes = larger;
  }
  bytes[length++] = byte;
}

const [quote, comma, colon] = [34, 44, 58];

function addValue(value: unknown): void {
  if (typeof value === "string") addString(value);
  else if (Array.isArray(value)) addList(value);
  else if (typeof value === "object" && value !== null) addFields(value);
  else if (typeof value === "number" && value >= 0 && value < 10 && Number.isInteger(value)) {
    addByte(48 + value);
  } else addAscii(JSON.stringify(value) ?? "null");
}

/** Appends ASCII characters that need no escaping. */
function addAscii(text: string): void {
  for (let index = 0; index < text.length; index++) addByte(text.charCodeAt(index));
}

function addString(text: string): void {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= 32 && code < 127 && code !== quote && code !== 92) continue;
    for (const byte of encoder.encode(JSON.stringify(text))) addByte(byte);
    return;
  }
  addByte(quote);
  addAscii(text);
  addByte(quote);
}

const encoder = new TextEncoder();

function addList(list: readonly unknown[]): void {
  addByte(91);
  for (let index = 0; index < list.length; index++) {
    if (index > 0) addByte(comma);
    addValue(list[index]);
  }
  addByte(93);
}

function addFields(data: object): void {
  addByte(123);
  let isFirst = true;
  for (const key of sortedKeys(data)) {
    const value: unknown = data[key as keyof typeof data];
    if (value === undefined) continue;
    if (!isFirst) addByte(comma);
    isFirst = false;
    addString(key);
    addByte(colon);
    addValue(value);
  }
  addByte(125);
}

/** Uses insertion sort, which takes a third of the time of `sort` for the few fields that a message has. */
function sortedKeys(data: object): readonly string[] {
  const keys = Object.keys(data);
  if (keys.length > 16) return keys.sort();
  for (let next = 1; next < keys.length; next++) {
    const key = keys[next]!;
    let index = next;
    for (; index > 0 && keys[index - 1]! > key; index--) keys[index] = keys[index - 1]!;
    keys[index] = key;
  }
  return keys;
}
