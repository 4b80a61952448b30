import { once } from "node:events";
import { createServer, request, type IncomingMessage, type Server } from "node:http";
import type { Readable, Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { nodes, type NodeId } from "../../protocols/core/index.ts";
import type { LinkFault } from "../target.ts";

/**
 * Injects network faults between etcd members by putting a proxy in front of each one.
 *
 * Members communicate over HTTP, and each request carries the sender's address, so a proxy knows which link it is on.
 * As with TCP, data sent during a partition is delivered when the partition heals.
 */
export class MemberLinks {
  readonly #proxies: readonly Server[];
  readonly #ports: readonly number[];
  #faults: readonly LinkFault[] = [];
  #faultsChanged: Promise<void> = Promise.resolve();
  #onFaultsChanged = (): void => {};

  /** @param ports the port of each member's proxy. @param members the port of each member itself. */
  constructor(ports: readonly number[], members: readonly number[]) {
    this.#ports = ports;
    this.#proxies = nodes(ports.length).map((to) =>
      createServer({ requestTimeout: 0, noDelay: true }, (incoming, answer) => {
        const from = this.#sender(incoming);
        const { method, url: path, headers } = incoming;
        const passed = request({
          host: "127.0.0.1",
          port: members[to]!,
          method,
          path,
          headers,
        });
        this.#forward(incoming, passed, from, to);
        passed.on("response", (response: IncomingMessage) => {
          answer.writeHead(response.statusCode ?? 502, response.rawHeaders);
          answer.flushHeaders();
          this.#forward(response, answer, to, from);
        });
        passed.on("error", () => answer.destroy());
        answer.on("close", () => passed.destroy());
      }),
    );
  }

  async listen(): Promise<void> {
    for (const [node, proxy] of this.#proxies.entries()) {
      proxy.listen(this.#ports[node], "127.0.0.1");
      await once(proxy, "listening");
    }
  }

  set faults(faults: readonly LinkFault[]) {
    this.#faults = faults;
    this.#onFaultsChanged();
    this.#faultsChanged = new Promise((resolve) => (this.#onFaultsChanged = resolve));
  }

  close(): void {
    for (const proxy of this.#proxies) {
      proxy.close();
      proxy.closeAllConnections();
    }
  }

  /** The member that sent a request; undefined if the request carries no member's address, as is the case for a health probe. */
  #sender({ headers }: IncomingMessage): NodeId | undefined {
    const port = /:(\d+)$/.exec(String(headers["x-peerurls"]))?.[1];
    const node = this.#ports.indexOf(Number(port));
    return node === -1 ? undefined : node;
  }

  /** Forwards data in order, applying the link's current delay or partition to each chunk. */
  #forward(source: Readable, sink: Writable, from: NodeId | undefined, to: NodeId | undefined): void {
    let last = Promise.resolve();
    const next = (act: () => void): void => {
      const passed = this.#whenPassable(from, to);
      last = last.then(() => passed).then(act);
    };
    source.on("data", (bytes: Buffer) => next(() => void sink.write(bytes)));
    source.on("end", () => next(() => void sink.end()));
    source.on("error", () => sink.destroy());
    sink.on("error", () => source.destroy());
  }

  async #whenPassable(from: NodeId | undefined, to: NodeId | undefined): Promise<void> {
    const delay = this.#faultOf(from)?.delay ?? 0;
    if (delay > 0) await sleep(delay);
    while (this.#isCut(from, to)) await this.#faultsChanged;
  }

  #isCut(from: NodeId | undefined, to: NodeId | undefined): boolean {
    return to !== undefined && this.#faultOf(from)?.cut.includes(to) === true;
  }

  #faultOf(from: NodeId | undefined): LinkFault | undefined {
    return this.#faults.find((fault) => fault.from === from);
  }
}
