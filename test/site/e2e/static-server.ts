import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { answer } from "../../../bench/site/static-files.ts";

/** Serves a folder as GitHub Pages does: files below a path, `index.html` for folders, and no headers of the site's own. */
export class StaticServer {
  readonly address: string;
  readonly #server: Server;

  private constructor(server: Server, base: string) {
    this.#server = server;
    this.address = `http://127.0.0.1:${(server.address() as AddressInfo).port}${base}`;
  }

  static async start(folder: string, base = "/", port = 0): Promise<StaticServer> {
    const server = createServer(async (request, response) => {
      const path = decodeURIComponent(new URL(request.url ?? "/", "http://localhost").pathname);
      const { status, headers, body } = await answer(folder, base, path);
      response.writeHead(status, headers).end(body);
    });
    await new Promise<void>((resolve) => server.listen(port, "127.0.0.1", resolve));
    return new StaticServer(server, base);
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
