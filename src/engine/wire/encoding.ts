import { encode } from "@msgpack/msgpack";
import { isSparseArray, itemsFrom } from "../../protocols/core/index.ts";
import { Deflate, Z_FULL_FLUSH, Z_SYNC_FLUSH } from "pako";

/** A serialisation format, used to measure the size of messages and of stored state. */
export interface Encoding {
  readonly name: string;
  encode(data: unknown): Uint8Array;
}

const utf8 = new TextEncoder();

/** Encodes data as JSON in UTF-8, which is readable but repeats every field name. */
export const json: Encoding = {
  name: "JSON",
  encode: (data) => utf8.encode(JSON.stringify(flattened(data))),
};

/**
 * Encodes data as MessagePack (msgpack.org), a binary form of JSON's data model. Small numbers take one byte, but
 * field names are still repeated.
 */
export const messagePack: Encoding = {
  name: "MessagePack",
  encode: (data) => encode(flattened(data)),
};

/** Encodes a sparse array as a list of its items instead of its tree in memory. */
function flattened(data: unknown): unknown {
  if (typeof data !== "object" || data === null) return data;
  if (Array.isArray(data)) return data.map(flattened);
  if (isSparseArray(data)) return itemsFrom(data).map(({ index, item }) => [index, flattened(item)]);
  return Object.fromEntries(Object.entries(data).map(([name, value]) => [name, flattened(value)]));
}

/** Each packet starts with its length. */
const lengthPrefix = 4;

/** An IPv4 header without options (RFC 791, section 3.1) and a TCP header without options (RFC 9293, section 3.1). */
const headers = 20 + 20;

/** The TCP payload that fits into an Ethernet frame of 1,500 bytes (RFC 894). */
const segmentSize = 1_500 - headers;

/**
 * The bytes of a packet on the wire, in as many TCP segments as it needs; the last is sent without delay.
 * Acknowledgements are not counted: most of them travel with segments in the other direction.
 */
export function framed(bytes: number): number {
  const content = lengthPrefix + bytes;
  return content + headers * Math.ceil(content / segmentSize);
}

/**
 * How a packet is compressed: not at all, with deflate (RFC 1951) for each packet alone, or with one deflate
 * stream for each connection, in which a packet can refer to the 32 KiB before it.
 *
 * The last two are WebSocket's permessage-deflate without and with "context takeover" (RFC 7692).
 */
export type Compression = "none" | "packet" | "stream";

/** The sender's end of a connection: returns the compressed size of a packet. */
export type Compressor = (packet: Uint8Array) => number;

/** Each packet ends with an empty block that is not sent (RFC 7692, section 7.2.1). */
const emptyBlock = 4;

/** @returns A compressor for a new connection; with "stream" it keeps state between packets. */
export function compressor(compression: Compression): Compressor {
  if (compression === "none") return (packet) => packet.length;
  const deflate = new Deflate({ raw: true });
  let bytes = 0;
  deflate.onData = (chunk) => {
    bytes += chunk.length;
  };
  return (packet) => {
    bytes = -emptyBlock;
    // A full flush resets the compression state.
    deflate.push(packet, compression === "stream" ? Z_SYNC_FLUSH : Z_FULL_FLUSH);
    // A packet that is compressed alone is sent as it is if compression would make it larger. A stream must compress every
    // packet.
    return compression === "stream" ? bytes : Math.min(bytes, packet.length);
  };
}
