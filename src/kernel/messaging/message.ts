import { randomUUID, createHmac, timingSafeEqual } from "node:crypto";
import { userInfo } from "node:os";
import { isRecord } from "../../text/index.ts";

/** The implemented version of the Jupyter messaging protocol. */
export const protocolVersion = "5.5";

/** The sockets that carry Jupyter messages. The fifth, the heartbeat, only echoes bytes. */
export type Channel = "shell" | "control" | "iopub" | "stdin";

/** The channels on which a client sends; only the kernel sends on iopub. */
export type RequestChannel = Exclude<Channel, "iopub">;

export interface Header {
  readonly msg_id: string;
  readonly msg_type: string;
  readonly session: string;
  readonly username: string;
  /** ISO 8601. */
  readonly date: string;
  readonly version: string;
  readonly [extra: string]: unknown;
}

export type JsonObject = Readonly<Record<string, unknown>>;

/** One Jupyter message, parsed. */
export interface Message {
  readonly header: Header;
  /** The header of the request that caused this message; empty if there is none. */
  readonly parent_header: Header | Record<string, never>;
  readonly metadata: JsonObject;
  readonly content: JsonObject;
  /** Binary data, as sent by comms. */
  readonly buffers: readonly Uint8Array[];
}

/** Creates a message, optionally as the reply to `parent`. */
export function newMessage(
  type: string,
  session: string,
  content: JsonObject,
  parent?: Pick<Message, "header">,
): Message {
  const [id, date] = [randomUUID(), new Date().toISOString()];
  const header = {
    msg_id: id,
    msg_type: type,
    session,
    username: localUserName,
    date,
    version: protocolVersion,
  };
  return { header, parent_header: parent?.header ?? {}, metadata: {}, content, buffers: [] };
}

const localUserName = currentUserName();

function currentUserName(): string {
  try {
    return userInfo().username;
  } catch {
    // A container may run under a user id without a name.
    return "user";
  }
}

/** Separates the routing identities from the message. */
const delimiter = Buffer.from("<IDS|MSG>");

/** A message from a ROUTER socket, with its sender. */
export interface Envelope {
  /** Routing identities, which precede the frames of a reply. */
  readonly identities: readonly Uint8Array[];
  readonly message: Message;
}

/** Thrown for invalid frames: wrongly signed, replayed, truncated, or not JSON. */
export class WireError extends Error {
  override readonly name = "WireError";
}

/** Serialises a message to its wire frames: identities, delimiter, signature, four JSON dictionaries and buffers. */
export function encode(message: Message, key: string, identities: readonly Uint8Array[] = []): Uint8Array[] {
  const dictionaries = [message.header, message.parent_header, message.metadata, message.content].map(
    (part) => Buffer.from(JSON.stringify(part)),
  );
  const signature = Buffer.from(sign(dictionaries, key));
  return [...identities, delimiter, signature, ...dictionaries, ...message.buffers];
}

/**
 * Verifies the signature over the raw frames, and then decodes the message.
 *
 * @param seen used to reject replayed messages. It has no effect without a key, because messages are then unsigned.
 * @throws WireError
 */
export function decode(frames: readonly Uint8Array[], key: string, seen?: DigestHistory): Envelope {
  const start = frames.findIndex((frame) => delimiter.equals(frame));
  if (start < 0) throw new WireError("The <IDS|MSG> delimiter is missing.");
  const [signature, ...rest] = frames.slice(start + 1);
  const [header, parentHeader, metadata, content, ...buffers] = rest;
  if (!signature || !header || !parentHeader || !metadata || !content) {
    throw new WireError(
      `Expected a signature and four dictionaries, but got ${frames.length - start - 1} frames.`,
    );
  }
  if (!verify(signature, [header, parentHeader, metadata, content], key)) {
    throw new WireError("The signature does not match.");
  }
  if (key !== "" && seen?.add(signature) === false) {
    throw new WireError("The same message was received before.");
  }
  return {
    identities: frames.slice(0, start),
    message: {
      header: asHeader(parse(header)),
      parent_header: parse(parentHeader) as Header,
      metadata: parse(metadata),
      content: parse(content),
      buffers,
    },
  };
}

const utf8 = new TextDecoder("utf-8", { fatal: true });

function parse(bytes: Uint8Array): JsonObject {
  let value: unknown;
  try {
    value = JSON.parse(utf8.decode(bytes));
  } catch (cause) {
    throw new WireError("A frame of the message is not valid JSON.", { cause });
  }
  if (!isRecord(value)) {
    throw new WireError("A frame of the message is not a JSON object.");
  }
  return value;
}

/** Validates a header. Every reply embeds it as `parent_header`, so it must be possible to serialise it again. */
function asHeader(value: JsonObject): Header {
  if (typeof value["msg_id"] !== "string" || typeof value["msg_type"] !== "string") {
    throw new WireError("The header lacks msg_id or msg_type.");
  }
  if (isDeeperThan(maxHeaderDepth, value)) throw new WireError("The header is nested too deeply.");
  return value as Header;
}

/**
 * The maximum nesting depth of a header. It is far more than any real header needs, yet below the depth at which
 * `JSON.stringify` overflows the stack in some Node versions.
 */
const maxHeaderDepth = 500;

function isDeeperThan(depth: number, value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth === 0 || Object.values(value).some((inner) => isDeeperThan(depth - 1, inner));
}

/**
 * HMAC-SHA256 over the frames, in lower-case hex. An empty key turns signing off and gives an empty
 * signature.
 */
export function sign(frames: readonly Uint8Array[], key: string): string {
  if (key === "") return "";
  const hmac = createHmac("sha256", key);
  for (const frame of frames) hmac.update(frame);
  return hmac.digest("hex");
}

/** Compares the signature in constant time. An empty key accepts every signature. */
function verify(signature: Uint8Array, frames: readonly Uint8Array[], key: string): boolean {
  if (key === "") return true;
  const expected = Buffer.from(sign(frames, key));
  return signature.length === expected.length && timingSafeEqual(signature, expected);
}

/** How many signatures are remembered, as in jupyter_client. */
const defaultCapacity = 2 ** 16;

/**
 * Remembers signatures to reject replayed messages. Each message has a unique id and therefore a unique
 * signature. The oldest signatures are forgotten first.
 */
export class DigestHistory {
  readonly #capacity: number;
  readonly #digests = new Set<string>();

  constructor(capacity = defaultCapacity) {
    this.#capacity = capacity;
  }

  /** @returns whether the signature is new. */
  add(signature: Uint8Array): boolean {
    const digest = Buffer.from(signature).toString("latin1");
    if (this.#digests.has(digest)) return false;
    this.#digests.add(digest);
    if (this.#digests.size > this.#capacity) {
      const [oldest = ""] = this.#digests;
      this.#digests.delete(oldest);
    }
    return true;
  }
}

/** Publishes a message on iopub, with the request that caused it as its parent. */
export type Publish = (
  type: string,
  content: JsonObject,
  parent: Message | undefined,
  attached?: Partial<Pick<Message, "metadata" | "buffers">>,
) => void;

/** Thrown for an invalid request, and reported to the client in an error reply. */
export class RequestError extends Error {
  override readonly name = "RequestError";
}

/** Returns a field of the request that must be a string. @throws RequestError */
export function textField({ message }: Envelope, name: string): string {
  const value = message.content[name];
  if (typeof value === "string") return value;
  const actual = value === undefined ? "is missing" : `is ${JSON.stringify(value).slice(0, 40)}`;
  throw new RequestError(`${message.header.msg_type}: ${name} must be a string, but ${actual}.`);
}
