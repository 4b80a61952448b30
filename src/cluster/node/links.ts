import { connect, type Socket } from "node:net";
import type { NodeId } from "../../protocols/core/index.ts";

/** The network faults that apply to the messages this node sends. */
export interface LinkFaults {
  /** Messages to these nodes are dropped. */
  readonly cut: readonly NodeId[];
  /** Messages to all other nodes are delayed by this many milliseconds. */
  readonly delay: number;
}

const noFaults: LinkFaults = { cut: [], delay: 0 };

/**
 * The outgoing TCP connections to the other nodes, all on the loopback interface.
 *
 * A message that cannot be sent immediately is dropped, which the protocols have to tolerate anyway.
 */
export class Links {
  readonly #hello: object;
  readonly #sockets = new Map<NodeId, Socket>();
  #ports: readonly (number | null)[] = [];
  #faults = noFaults;
  /** The last message with its encoding, so that a broadcast is serialised only once. */
  #last: { readonly message: unknown; readonly bytes: Buffer } | null = null;

  constructor(hello: object) {
    this.#hello = hello;
  }

  /** The port of each node, or null if it is down. */
  set ports(ports: readonly (number | null)[]) {
    for (const [node, socket] of this.#sockets) {
      if (ports[node] === this.#ports[node]) continue;
      socket.destroy();
      this.#sockets.delete(node);
    }
    this.#ports = ports;
  }

  set faults(faults: LinkFaults) {
    this.#faults = faults;
  }

  send(to: NodeId, message: unknown): void {
    const { cut, delay } = this.#faults;
    if (cut.includes(to)) return;
    const last = this.#last;
    const bytes = last !== null && last.message === message ? last.bytes : frame({ message });
    this.#last = { message, bytes };
    if (delay === 0) this.#write(to, bytes);
    else setTimeout(() => this.#write(to, bytes), delay);
  }

  #write(to: NodeId, bytes: Buffer): void {
    const socket = this.#sockets.get(to) ?? this.#connect(to);
    if (socket === null || socket.writableLength > maxUnsentBytes) return;
    // Batch the messages of one turn of the event loop.
    if (socket.writableCorked === 0) {
      socket.cork();
      setImmediate(() => socket.uncork());
    }
    socket.write(bytes);
  }

  #connect(to: NodeId): Socket | null {
    const port = this.#ports[to] ?? null;
    return port === null ? null : connectTo(to, port, this.#hello, this.#sockets);
  }
}

/** A paused node reads nothing, so the send buffer is capped to keep its peers from running out of memory. */
const maxUnsentBytes = 16 * 2 ** 20;

/** Connects to a local node and sends the handshake. The socket stays in `sockets` until it closes. */
export function connectTo(node: NodeId, port: number, hello: object, sockets: Map<NodeId, Socket>): Socket {
  const socket = connect({ port, host: "127.0.0.1", noDelay: true });
  const forget = (): void => {
    if (sockets.get(node) === socket) sockets.delete(node);
  };
  socket.on("error", forget);
  socket.on("close", forget);
  socket.write(frame(hello));
  sockets.set(node, socket);
  return socket;
}

/** Encodes a frame: a four-byte length followed by JSON. */
export function frame(data: unknown): Buffer {
  const text = JSON.stringify(data);
  const length = Buffer.byteLength(text);
  const bytes = Buffer.allocUnsafe(4 + length);
  bytes.writeUInt32BE(length);
  bytes.write(text, 4);
  return bytes;
}

/** Calls `onFrame` for each frame that arrives. A connection that sends invalid JSON is closed. */
export function onFrames(socket: Socket, onFrame: (data: unknown) => void): void {
  let rest = Buffer.alloc(0);
  socket.on("data", (chunk: Buffer<ArrayBuffer>) => {
    const bytes = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    let at = 0;
    while (bytes.length - at >= 4) {
      const end = at + 4 + bytes.readUInt32BE(at);
      if (bytes.length < end) break;
      const data = tryParse(bytes.toString("utf8", at + 4, end));
      if (data === undefined) return void socket.destroy();
      onFrame(data);
      at = end;
    }
    rest = bytes.subarray(at);
  });
}

function tryParse(text: string): unknown {
  try {
    return JSON.parse(text) as unknown;
  } catch {
    return undefined;
  }
}
