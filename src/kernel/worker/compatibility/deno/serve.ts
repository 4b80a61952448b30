import { existsSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { isIP, type AddressInfo, type Server } from "node:net";
import { networkInterfaces } from "node:os";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type { ReadableStream } from "node:stream/web";
import { inspect } from "node:util";
import { AddrInUse, AddrNotAvailable, NotFound, PermissionDenied } from "./errors.ts";

export interface NetAddress {
  readonly transport: "tcp" | "unix";
  readonly path?: string;
  readonly hostname: string;
  readonly port: number;
}

type Handler = (
  request: Request,
  info: { readonly remoteAddr: NetAddress; readonly completed: Promise<void> },
) => Response | Promise<Response>;

export interface ServeOptions {
  /** Default: 8000. Pass 0 to pick a free port. */
  readonly port?: number;
  /** Default: the loopback interface. "0.0.0.0" exposes the server to the network. */
  readonly hostname?: string;
  /** A Unix socket, instead of a port. */
  readonly path?: string;
  /** The certificate and the key for HTTPS, in PEM. */
  readonly cert?: string;
  readonly key?: string;
  /** Stops the server. */
  readonly signal?: AbortSignal;
  /** Called instead of printing the address. */
  readonly onListen?: (address: NetAddress) => void;
  /** Provides the response when the handler throws. */
  readonly onError?: (error: unknown) => Response | Promise<Response>;
}

export interface HttpServer extends AsyncDisposable {
  readonly addr: NetAddress;
  /** Resolves when the server has stopped. */
  readonly finished: Promise<void>;
  /** Finishes the requests in progress, and then stops the server. */
  readonly shutdown: () => Promise<void>;
  readonly ref: () => void;
  readonly unref: () => void;
}

/** `Deno.serve`: serves HTTP requests until it is shut down. Later cells can reach it with `fetch`. */
export function serve(handler: Handler): HttpServer;
export function serve(options: ServeOptions & { readonly handler: Handler }): HttpServer;
export function serve(options: ServeOptions, handler: Handler): HttpServer;
export function serve(
  first: Handler | (ServeOptions & { readonly handler?: Handler }),
  second?: Handler,
): HttpServer {
  const options = typeof first === "function" ? { handler: first } : first;
  const handler = second ?? options.handler;
  if (!handler) throw new TypeError("Deno.serve needs a request handler.");
  const {
    port = 8000,
    hostname = "127.0.0.1",
    path,
    cert,
    key,
    signal,
    onError = internalServerError,
  } = options;
  const onRequest = (incoming: IncomingMessage, outgoing: ServerResponse): void => {
    const remoteAddr = toNetAddress(incoming.socket.remoteAddress, incoming.socket.remotePort);
    const completed = new Promise<void>((resolve) => outgoing.once("close", resolve));
    const respond = async (): Promise<Response> =>
      handler(toRequest(incoming, scheme), { remoteAddr, completed });
    respond()
      .catch(onError)
      .catch(internalServerError)
      .then(async (response) => send(response, outgoing))
      // The client has disconnected.
      .catch(() => outgoing.destroy());
  };
  const scheme = cert === undefined && key === undefined ? "http" : "https";
  // Load these modules on demand.
  const server: Server =
    scheme === "http"
      ? process.getBuiltinModule("node:http").createServer(onRequest)
      : process.getBuiltinModule("node:https").createServer({ cert, key }, onRequest);
  listen(server, path ?? { hostname, port });
  const finished = new Promise<void>((resolve) => server.once("close", () => resolve()));
  const shutdown = async (): Promise<void> => {
    server.close();
    await finished;
  };
  const addr = (): NetAddress => {
    const found = server.address() as AddressInfo | null;
    return {
      ...toNetAddress(found?.address ?? hostname, found?.port ?? port),
      ...(path !== undefined && { transport: "unix", path }),
    };
  };
  const {
    onListen = (address) => process.stdout.write(`Listening on ${path ?? formatUrl(scheme, address)}\n`),
  } = options;
  server.once("listening", () => onListen(addr()));
  signal?.addEventListener("abort", () => void shutdown(), { once: true });
  return {
    get addr() {
      return addr();
    },
    finished,
    shutdown,
    ref: () => void server.ref(),
    unref: () => void server.unref(),
    [Symbol.asyncDispose]: shutdown,
  };
}

/** Binds synchronously, as Deno does, so that the port is known on return and a failure throws. */
function listen(server: Server, endpoint: string | Pick<NetAddress, "hostname" | "port">): void {
  if (typeof endpoint === "string") server.listen(endpoint);
  else {
    const host =
      endpoint.hostname === "localhost" ? "127.0.0.1" : endpoint.hostname.replace(/^\[(.*)\]$/, "$1");
    // A host name needs a DNS lookup, which is asynchronous.
    if (isIP(host) === 0) return void server.listen(endpoint.port, host);
    // `listen` does an asynchronous lookup even for an IP address. `_listen2` is its synchronous second half, which
    // Node keeps because packages call it.
    (server as Server & { _listen2(host: string, port: number, family: number): void })._listen2(
      host,
      endpoint.port,
      isIP(host),
    );
  }
  if (server.listening) return;
  // Node only reports the cause asynchronously, so work it out here.
  server.on("error", () => undefined);
  if (typeof endpoint === "string") {
    throw existsSync(endpoint)
      ? new AddrInUse(`${endpoint} is in use.`)
      : new NotFound(`Cannot create the socket ${endpoint}.`);
  }
  const { hostname, port } = endpoint;
  const localAddresses = Object.values(networkInterfaces()).flatMap((each = []) =>
    each.map(({ address }) => address),
  );
  if (
    !/^(?:127\.|0\.0\.0\.0$|\[?::\]?$|localhost$)/.test(hostname) &&
    !localAddresses.includes(hostname.replaceAll(/[[\]]/g, ""))
  ) {
    throw new AddrNotAvailable(`${hostname} is not an address of this machine.`);
  }
  if (port < 1024 && process.platform === "linux" && process.getuid?.() !== 0) {
    throw new PermissionDenied(`Only root may use port ${port}. Choose one above 1023.`);
  }
  throw new AddrInUse(
    `Port ${port} is in use. Call shutdown() on the server that is using it, or choose another port.`,
  );
}

function toNetAddress(hostname = "", port = 0): NetAddress {
  return { transport: "tcp", hostname, port };
}

function formatUrl(scheme: string, { hostname, port }: NetAddress): string {
  return `${scheme}://${hostname.includes(":") ? `[${hostname}]` : hostname}:${port}/`;
}

function internalServerError(error: unknown): Response {
  process.stderr.write(`${inspect(error)}\n`);
  return new Response("Internal Server Error", { status: 500 });
}

function toRequest(incoming: IncomingMessage, scheme: string): Request {
  const { method = "GET", url = "/", headers } = incoming;
  const hasBody = method !== "GET" && method !== "HEAD";
  return new Request(new URL(url, `${scheme}://${headers.host ?? "localhost"}`), {
    method,
    headers: Object.entries(headers).flatMap(([name, value]) =>
      [value ?? []].flat().map((each): [string, string] => [name, each]),
    ),
    ...(hasBody && { body: Readable.toWeb(incoming) as unknown as BodyInit, duplex: "half" }),
  });
}

async function send(response: Response, outgoing: ServerResponse): Promise<void> {
  outgoing.statusCode = response.status;
  outgoing.statusMessage = response.statusText;
  outgoing.setHeaders(response.headers);
  if (response.body) await pipeline(Readable.fromWeb(response.body as ReadableStream), outgoing);
  else outgoing.end();
}
