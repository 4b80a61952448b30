import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { answer } from "./static-files.ts";

const bytesPerSecond = 10_000_000 / 8;
const latencyMs = 40;
const pieceBytes = 16 * 1024;

/** Serves a site as GitHub Pages does, compressed, over a line of 10 Mbit/s that answers after 40 ms. */
export class SlowLine {
  /** What has been sent, in bytes. */
  sent = 0;
  readonly #server: Server;
  /** When the line is free again. */
  #freeAt = 0;

  private constructor(folder: string, base: string) {
    this.#server = createServer(async (request, response) => {
      const path = decodeURIComponent(new URL(request.url ?? "/", "http://localhost").pathname);
      const { status, headers, body } = await answer(folder, base, path);
      const isText = /text|javascript|json|svg/.test(headers["content-type"] ?? "");
      const content = isText ? compressed(`${folder}${path}`, body) : Buffer.from(body);
      await sleep(latencyMs);
      response.writeHead(status, { ...headers, ...(isText && { "content-encoding": "gzip" }) });
      for (let at = 0; at < content.length; at += pieceBytes) {
        const piece = content.subarray(at, at + pieceBytes);
        await this.#turn(piece.length);
        response.write(piece);
      }
      response.end();
    });
  }

  static async start(folder: string, base: string): Promise<SlowLine> {
    const line = new SlowLine(folder, base);
    await new Promise<void>((resolve) => line.#server.listen(0, "127.0.0.1", resolve));
    return line;
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** All connections share the line. */
  async #turn(bytes: number): Promise<void> {
    this.#freeAt = Math.max(this.#freeAt, performance.now()) + (1000 * bytes) / bytesPerSecond;
    await sleep(Math.max(0, this.#freeAt - performance.now()));
    this.sent += bytes;
  }
}

const known = new Map<string, Buffer>();

function compressed(name: string, body: string | Buffer): Buffer {
  const content = known.get(name) ?? gzipSync(body);
  known.set(name, content);
  return content;
}
