import type { NodeId, ProtocolTypes } from "../../protocols/core/index.ts";
import { isPacket } from "../../protocols/packets/index.ts";
import type { TraceEvent } from "../sim/index.ts";
import {
  compressor,
  type Compression,
  type Compressor,
  messagePack,
  type Encoding,
  framed,
} from "./encoding.ts";

export interface WireOptions {
  /** Default: {@link messagePack}. */
  readonly encoding?: Encoding;
  /** Default: "none". */
  readonly compression?: Compression;
}

export interface Traffic {
  readonly packets: number;
  /** More than `packets` if messages share packets. */
  readonly messages: number;
  /** Bytes of the encoded packets. */
  readonly payload: number;
  /** Bytes on the wire: compressed, framed, and with TCP and IP headers. */
  readonly bytes: number;
}

export interface LinkTraffic extends Traffic {
  readonly from: NodeId;
  readonly to: NodeId;
}

export interface KindTraffic {
  readonly kind: string;
  readonly messages: number;
  /** Bytes of these messages, encoded separately. */
  readonly payload: number;
}

export interface WireReading {
  readonly total: Traffic;
  readonly links: readonly LinkTraffic[];
  readonly kinds: readonly KindTraffic[];
}

/**
 * Measures what the nodes of a run send, lost messages included, but not messages to themselves. A crash
 * closes a node's connections and resets their compressors.
 */
export class WireMeter<V extends ProtocolTypes> {
  readonly #encoding: Encoding;
  readonly #compression: Compression;
  readonly #links = new Map<string, Link>();
  readonly #kinds = new Map<string, Counted<KindTraffic>>();

  constructor({ encoding = messagePack, compression = "none" }: WireOptions = {}) {
    this.#encoding = encoding;
    this.#compression = compression;
  }

  /** Counts an event, from the observer of a simulation or from a trace. */
  see(event: TraceEvent<V>): void {
    if (event.kind === "send" && event.to !== event.node) this.#count(event.node, event.to, event.message);
    if (event.kind === "crash") this.#disconnect(event.node);
  }

  get reading(): WireReading {
    const links = [...this.#links.values()].map(({ traffic }) => ({ ...traffic }));
    const sum = (figure: keyof Traffic): number => links.reduce((total, link) => total + link[figure], 0);
    return {
      total: {
        packets: sum("packets"),
        messages: sum("messages"),
        payload: sum("payload"),
        bytes: sum("bytes"),
      },
      links,
      kinds: [...this.#kinds.values()].map((traffic) => ({ ...traffic })),
    };
  }

  #count(from: NodeId, to: NodeId, packet: V["message"]): void {
    const link = this.#link(from, to);
    const { traffic } = link;
    const encoded = this.#encoding.encode(packet);
    link.compress ??= compressor(this.#compression);
    traffic.packets++;
    traffic.payload += encoded.length;
    traffic.bytes += framed(link.compress(encoded));
    const messages = messagesIn(packet);
    traffic.messages += messages.length;
    for (const message of messages) {
      this.#countKind(message, messages.length === 1 ? encoded : this.#encoding.encode(message));
    }
  }

  #countKind(message: unknown, encoded: Uint8Array): void {
    const kind = kindOf(message);
    const counted = this.#kinds.get(kind) ?? { kind, messages: 0, payload: 0 };
    this.#kinds.set(kind, counted);
    counted.messages++;
    counted.payload += encoded.length;
  }

  #link(from: NodeId, to: NodeId): Link {
    const name = `${from} ${to}`;
    let link = this.#links.get(name);
    if (link === undefined) {
      link = { traffic: { from, to, packets: 0, messages: 0, payload: 0, bytes: 0 }, compress: null };
      this.#links.set(name, link);
    }
    return link;
  }

  #disconnect(node: NodeId): void {
    for (const link of this.#links.values()) {
      if (link.traffic.from === node || link.traffic.to === node) link.compress = null;
    }
  }
}

interface Link {
  readonly traffic: Counted<LinkTraffic>;
  /** Null if there is no connection. */
  compress: Compressor | null;
}

type Counted<T> = { -readonly [Field in keyof T]: T[Field] };

function messagesIn(packet: unknown): readonly unknown[] {
  return isPacket(packet) ? packet.messages : [packet];
}

function kindOf(message: unknown): string {
  const isKind = typeof message === "object" && message !== null && "kind" in message;
  return isKind ? String(message.kind) : "message";
}
