import { lstatSync, rmSync } from "node:fs";
import { connect, createServer, type Server, type Socket } from "node:net";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { encodeMessage, Peer, type PeerListener, type SocketType } from "./peer.ts";

/** The base class of sockets that bind to an endpoint and accept connections. */
abstract class Listener implements PeerListener {
  readonly #server: Server;
  readonly #peers = new Set<Peer>();

  constructor(type: SocketType) {
    this.#server = createServer((socket) => {
      const peer = new Peer(socket, type, this);
      this.#peers.add(peer);
      socket.on("close", () => this.#peers.delete(peer));
    });
  }

  abstract onReady(peer: Peer): void;
  abstract onMessage(peer: Peer, frames: readonly Buffer[]): void;
  abstract onClose(peer: Peer): void;

  /** @throws the system's error if the endpoint cannot be bound. */
  async bind(endpoint: string): Promise<void> {
    const target = parseEndpoint(endpoint);
    // Remove a stale Unix socket left by a kernel that was killed.
    if ("path" in target && lstatSync(target.path, { throwIfNoEntry: false })?.isSocket())
      rmSync(target.path);
    this.#server.listen(target);
    await once(this.#server, "listening");
  }

  /** Resolves when the last messages are sent. */
  async close(): Promise<void> {
    this.#server.close();
    await Promise.all(Array.from(this.#peers, async (peer) => peer.close()));
  }
}

/** Parses a ZeroMQ endpoint: `tcp://127.0.0.1:5555`, or `ipc://` followed by a path. */
function parseEndpoint(endpoint: string): { path: string } | { port: number; host?: string } {
  const [, transport, target = ""] = /^(\w+):\/\/(.*)$/.exec(endpoint) ?? [];
  if (transport === "ipc") return { path: target };
  const colon = target.lastIndexOf(":");
  const host = target.slice(0, colon).replace(/^\[(.*)\]$/, "$1");
  return { port: Number(target.slice(colon + 1)), ...(host !== "*" && { host }) };
}

/** A ZeroMQ ROUTER socket, on which the first frame of each message is the peer's routing identity. */
export class Router extends Listener {
  readonly #onMessage: (frames: readonly Buffer[]) => void;
  readonly #peers = new Map<string, Peer>();
  readonly #ids = new Map<Peer, Buffer>();

  /** @param onMessage receives the frames of each message, starting with the sender's identity. */
  constructor(onMessage: (frames: readonly Buffer[]) => void) {
    super("ROUTER");
    this.#onMessage = onMessage;
  }

  onReady(peer: Peer): void {
    // As in ZeroMQ, generated identities begin with a zero byte.
    const id = peer.routingId.length > 0 ? peer.routingId : Buffer.concat([zero, randomBytes(8)]);
    this.#ids.set(peer, id);
    // A client that reconnects with the same identity replaces its old connection.
    this.#peers.set(id.toString("latin1"), peer);
  }

  onMessage(peer: Peer, frames: readonly Buffer[]): void {
    this.#onMessage([this.#ids.get(peer) ?? zero, ...frames]);
  }

  onClose(peer: Peer): void {
    const id = this.#ids.get(peer)?.toString("latin1") ?? "";
    this.#ids.delete(peer);
    if (this.#peers.get(id) === peer) this.#peers.delete(id);
  }

  /**
   * Sends a message to the peer whose identity is the first frame.
   *
   * @returns false if that peer is not connected.
   */
  send([id, ...frames]: readonly Uint8Array[]): boolean {
    const peer = id && this.#peers.get(Buffer.from(id).toString("latin1"));
    peer?.send(encodeMessage(frames));
    return peer !== undefined;
  }
}

const zero = Buffer.from([0]);

/** The high-water mark: how many bytes are queued for a subscriber before its messages are dropped. */
const highWaterMark = 128 * 2 ** 20;

/** A ZeroMQ XPUB socket, which sends each message to the peers that subscribed to a prefix of its first frame. */
export class Publisher extends Listener {
  readonly #onSubscribe: (topic: Buffer) => void;
  readonly #subscribers = new Map<Peer, Buffer[]>();
  readonly #warned = new WeakSet<Peer>();

  /** @param onSubscribe called with the topic of each subscription. */
  constructor(onSubscribe: (topic: Buffer) => void) {
    super("XPUB");
    this.#onSubscribe = onSubscribe;
  }

  onReady(peer: Peer): void {
    this.#subscribers.set(peer, []);
  }

  onMessage(peer: Peer, [event = zero]: readonly Buffer[]): void {
    const topic = Buffer.from(event.subarray(1));
    const topics = this.#subscribers.get(peer) ?? [];
    if (event[0] === subscribeFlag) {
      topics.push(topic);
      this.#onSubscribe(topic);
    } else if (event[0] === unsubscribeFlag) {
      const index = topics.findIndex((subscription) => subscription.equals(topic));
      if (index >= 0) topics.splice(index, 1);
    }
  }

  onClose(peer: Peer): void {
    this.#subscribers.delete(peer);
  }

  /**
   * @param canWait whether the message may be delayed briefly for batching.
   * @param notice makes the message droppable. A subscriber above the high-water mark gets the notice once instead of
   * the messages that it misses.
   */
  publish(frames: readonly Uint8Array[], canWait = false, notice?: () => readonly Uint8Array[]): void {
    const [topic = zero] = frames;
    const buffers = encodeMessage(frames);
    for (const [peer, topics] of this.#subscribers) {
      if (!topics.some((subscription) => subscription.equals(topic.subarray(0, subscription.length))))
        continue;
      const isBehind = peer.unreadBytes > highWaterMark;
      if (!isBehind) this.#warned.delete(peer);
      if (!isBehind || !notice) peer.send(buffers, canWait);
      else if (!this.#warned.has(peer)) {
        this.#warned.add(peer);
        peer.send(encodeMessage(notice()));
      }
    }
  }
}

/** The first byte of a subscription message, which is followed by the topic. */
const subscribeFlag = 1;
const unsubscribeFlag = 0;

/** The interval between connection attempts, in milliseconds. */
const reconnectMs = 20;

/**
 * A client's socket: a DEALER, or a SUB that subscribes to all topics. As in ZeroMQ, it reconnects automatically and
 * queues messages while the other end is unavailable.
 */
export class Connector {
  #socket: Socket | undefined;
  #peer: Peer | undefined;
  #queue: (readonly Uint8Array[])[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(
    endpoint: string,
    role: { readonly type: "DEALER"; readonly id: string } | { readonly type: "SUB" },
    onMessage: (frames: readonly Buffer[]) => void,
  ) {
    const listener: PeerListener = {
      onReady: (peer) => {
        this.#peer = peer;
        if (role.type === "SUB") this.send([Buffer.from([subscribeFlag])]);
        for (const frames of this.#queue.splice(0)) this.send(frames);
      },
      onMessage: (_, frames) => onMessage(frames),
      onClose: () => (this.#peer = undefined),
    };
    const attempt = (): void => {
      const socket = connect(parseEndpoint(endpoint));
      this.#socket = socket;
      socket.on("connect", () => new Peer(socket, role.type, listener, "id" in role ? role.id : ""));
      // The `close` event follows any error, and schedules the next attempt.
      socket.on("error", () => undefined);
      socket.on("close", () => {
        if (this.#socket === socket) this.#timer = setTimeout(attempt, reconnectMs);
      });
    };
    attempt();
  }

  send(frames: readonly Uint8Array[]): void {
    if (this.#peer) this.#peer.send(encodeMessage(frames));
    else this.#queue.push(frames);
  }

  /** Closes the socket, dropping any unsent messages. */
  close(): void {
    clearTimeout(this.#timer);
    this.#socket?.destroy();
    this.#socket = undefined;
  }
}
