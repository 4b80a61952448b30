import type { Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { reassemble } from "../ipc.ts";

/*
 * ZMTP 3.0, the wire protocol between two ZeroMQ sockets: https://rfc.zeromq.org/spec/23/
 *
 * A frame consists of a flags byte, its size in one or eight bytes, and a body. The `more` flag means that the next
 * frame belongs to the same message.
 */

const flags = { more: 1, long: 2, command: 4 } as const;

const greetingBytes = 64;

/**
 * The greeting that both peers send first. It selects the NULL security mechanism, since Jupyter authenticates messages
 * by their signatures.
 */
export const greeting: Buffer = Buffer.concat(
  [Buffer.from([0xff, 0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 3, 0]), Buffer.from("NULL")],
  greetingBytes,
);

/** Whether the first bytes of a connection are a prefix of a compatible greeting. */
export function isGreeting(bytes: Buffer): boolean {
  return (
    bytes[0] === 0xff &&
    (bytes.length <= 9 || ((bytes[9] ?? 0) & 1) === 1) &&
    (bytes.length <= 10 || (bytes[10] ?? 0) >= 3) &&
    (bytes.length < 32 || bytes.toString("latin1", 12, 32) === "NULL".padEnd(20, "\0"))
  );
}

/** Encodes a multipart message as buffers to be written in order. */
export function encodeMessage(frames: readonly Uint8Array[]): readonly Uint8Array[] {
  return frames.flatMap((body, index) => [
    encodeHeader(body, index === frames.length - 1 ? 0 : flags.more),
    body,
  ]);
}

/** Encodes a command frame, such as READY. */
function encodeCommand(name: string, data: Uint8Array): Buffer {
  const body = Buffer.concat([Buffer.from([name.length]), Buffer.from(name), data]);
  return Buffer.concat([encodeHeader(body, flags.command), body]);
}

function encodeHeader({ length }: Uint8Array, ownFlags: number): Buffer {
  if (length < 256) return Buffer.from([ownFlags, length]);
  const header = Buffer.alloc(longHeaderBytes, ownFlags | flags.long);
  header.writeBigUInt64BE(BigInt(length), 1);
  return header;
}

const shortHeaderBytes = 2;
const longHeaderBytes = 9;

export interface Frame {
  readonly body: Buffer;
  readonly isCommand: boolean;
  readonly hasMore: boolean;
}

/** Returns a listener for the chunks of a stream. It throws a RangeError for a frame of more than `maxBytes`. */
export function readFrames(maxBytes: number, onFrame: (frame: Frame) => void): (chunk: Buffer) => void {
  const headerBytes = (bytes: Buffer): number =>
    (bytes[0] ?? 0) & flags.long ? longHeaderBytes : shortHeaderBytes;
  const lengthOf = (bytes: Buffer): number => {
    const header = headerBytes(bytes);
    if (bytes.length < header) return header;
    const size = header === longHeaderBytes ? Number(bytes.readBigUInt64BE(1)) : bytes.readUInt8(1);
    if (size > maxBytes) throw new RangeError(`A frame of ${size} bytes is too large.`);
    return header + size;
  };
  return reassemble(lengthOf, (frame) => {
    const has = (flag: number): boolean => (frame.readUInt8() & flag) !== 0;
    onFrame({
      body: frame.subarray(headerBytes(frame)),
      isCommand: has(flags.command),
      hasMore: has(flags.more),
    });
  });
}

export type SocketType = "ROUTER" | "XPUB" | "DEALER" | "SUB";

/** The socket types that each type may be connected to. */
const compatibleTypes: Readonly<Record<SocketType, readonly string[]>> = {
  ROUTER: ["REQ", "DEALER", "ROUTER"],
  XPUB: ["SUB", "XSUB"],
  DEALER: ["ROUTER", "REP"],
  SUB: ["PUB", "XPUB"],
};

/** The timeout of the handshake, in milliseconds. */
const handshakeTimeoutMs = 30_000;
/**
 * The maximum size of a message, which is about that of V8's longest string. A peer that sends more is disconnected.
 */
const maxMessageBytes = 2 ** 29;
/** How long a message that can wait is held back for batching, in milliseconds. */
const holdMs = 5;
/** How long a closing connection may take to send its last messages, in milliseconds (ZeroMQ's linger period). */
const lingerMs = 500;

export interface PeerListener {
  onReady(peer: Peer): void;
  onMessage(peer: Peer, frames: readonly Buffer[]): void;
  onClose(peer: Peer): void;
}

/** One ZMTP connection, which performs the handshake and frames messages. */
export class Peer {
  readonly #socket: Socket;
  readonly #type: SocketType;
  readonly #identity: string;
  readonly #listener: PeerListener;
  readonly #read = readFrames(maxMessageBytes, (frame) => this.#onFrame(frame));
  #greeting: Buffer | undefined = Buffer.alloc(0);
  #isReady = false;
  #routingId: Buffer = Buffer.alloc(0);
  /** The received frames of an incomplete message. */
  #frames: Buffer[] = [];
  #frameBytes = 0;
  #unsent: Uint8Array[] = [];
  #isFlushing = false;
  #timer: NodeJS.Timeout | undefined;

  /** @param localIdentity the routing identity to announce to a ROUTER at the other end. */
  constructor(socket: Socket, type: SocketType, listener: PeerListener, localIdentity = "") {
    this.#identity = localIdentity;
    this.#socket = socket;
    this.#type = type;
    this.#listener = listener;
    socket.setNoDelay(true);
    socket.setTimeout(handshakeTimeoutMs, () => socket.destroy());
    socket.on("data", (bytes: Buffer) => this.#receive(bytes));
    socket.on("error", () => undefined);
    socket.on("close", () => {
      clearTimeout(this.#timer);
      if (this.#isReady) listener.onClose(this);
    });
    socket.write(greeting);
  }

  /** The number of bytes queued because the remote peer has not read earlier ones yet. */
  get unreadBytes(): number {
    return this.#socket.writableLength;
  }

  /** The routing identity that the remote peer announced, which may be empty. */
  get routingId(): Buffer {
    return this.#routingId;
  }

  /**
   * Batches messages into a single write, since every write wakes the process at the other end.
   *
   * @param canWait whether these messages may be delayed briefly so that others can join them.
   */
  send(buffers: readonly Uint8Array[], canWait = false): void {
    for (const buffer of buffers) this.#unsent.push(buffer);
    if (this.#isFlushing) return;
    if (canWait) {
      this.#timer ??= setTimeout(() => this.#flush(), holdMs);
      return;
    }
    this.#isFlushing = true;
    // Flush after pending promise callbacks, but before the next turn of the event loop.
    process.nextTick(() => this.#flush());
  }

  /** Resolves when the last messages have been sent, or the linger period has expired. */
  async close(): Promise<void> {
    this.#flush();
    const sent = new Promise<void>((resolve) => {
      this.#socket.once("close", () => resolve());
      this.#socket.end(() => resolve());
    });
    await Promise.race([sent, sleep(lingerMs, undefined, { ref: false })]);
    this.#socket.destroy();
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#isFlushing = false;
    const buffers = this.#unsent;
    this.#unsent = [];
    if (buffers.length > 0 && this.#socket.writable) this.#socket.write(Buffer.concat(buffers));
  }

  #receive(bytes: Buffer): void {
    try {
      if (this.#greeting) this.#greet(Buffer.concat([this.#greeting, bytes]));
      else this.#read(bytes);
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      this.#socket.destroy();
    }
  }

  #greet(bytes: Buffer): void {
    if (!isGreeting(bytes)) this.#socket.destroy();
    else if (bytes.length < greetingBytes) this.#greeting = bytes;
    else {
      this.#greeting = undefined;
      const identity = this.#identity === "" ? [] : [encodeProperty("Identity", this.#identity)];
      const properties = Buffer.concat([encodeProperty("Socket-Type", this.#type), ...identity]);
      this.#socket.write(encodeCommand("READY", properties));
      this.#read(bytes.subarray(greetingBytes));
    }
  }

  #onFrame({ body, isCommand, hasMore }: Frame): void {
    if (this.#socket.destroyed) return;
    if (isCommand) this.#onCommand(body);
    else if (!this.#isReady) this.#socket.destroy();
    else {
      this.#frames.push(body);
      this.#frameBytes += body.length;
      if (this.#frameBytes > maxMessageBytes) this.#socket.destroy();
      if (hasMore) return;
      const frames = this.#frames;
      this.#frames = [];
      this.#frameBytes = 0;
      this.#listener.onMessage(this, frames);
    }
  }

  #onCommand(body: Buffer): void {
    const start = 1 + (body[0] ?? 0);
    const data = body.subarray(start);
    const name = body.toString("latin1", 1, start);
    if (name === "READY") this.#onReady(parseProperties(data));
    // The first two bytes of a PING are its time to live, and the rest is the context to echo.
    else if (name === "PING") this.send([encodeCommand("PONG", data.subarray(2))]);
    else if (name === "ERROR") this.#socket.destroy();
  }

  #onReady(properties: ReadonlyMap<string, Buffer>): void {
    if (this.#isReady || !compatibleTypes[this.#type].includes(String(properties.get("socket-type")))) {
      this.#socket.destroy();
      return;
    }
    this.#isReady = true;
    this.#socket.setTimeout(0);
    this.#routingId = Buffer.from(properties.get("identity") ?? []);
    this.#listener.onReady(this);
  }
}

/** Encodes a metadata property: a name with a one-byte length, and a value with a four-byte length. */
function encodeProperty(name: string, value: string): Buffer {
  const size = Buffer.alloc(4);
  size.writeUInt32BE(Buffer.byteLength(value));
  return Buffer.concat([Buffer.from([name.length]), Buffer.from(name), size, Buffer.from(value)]);
}

/**
 * Parses the metadata of a READY command.
 *
 * @throws RangeError if it is truncated.
 */
function parseProperties(data: Buffer): ReadonlyMap<string, Buffer> {
  const found = new Map<string, Buffer>();
  for (let offset = 0; offset < data.length;) {
    const nameEnd = offset + 1 + data.readUInt8(offset);
    const valueStart = nameEnd + 4;
    const end = valueStart + data.readUInt32BE(nameEnd);
    found.set(data.toString("latin1", offset + 1, nameEnd).toLowerCase(), data.subarray(valueStart, end));
    offset = end;
  }
  return found;
}
