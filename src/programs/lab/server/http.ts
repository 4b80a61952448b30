/** What the servers of the lab and of a workshop share: errors as answers, security headers, and finding a port. */
import type { Socket, AddressInfo } from "node:net";
import { errorCodes, type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import type { Duplex } from "node:stream";
import { inMegabytes, LimitError } from "../../../notebook/files/index.ts";

/** The caller's mistake, as the HTTP status and the sentence to answer with. */
export class HttpError extends Error {
  override readonly name = "HttpError";
  readonly statusCode: number;

  constructor(statusCode: number, message: string) {
    super(message);
    this.statusCode = statusCode;
  }
}

export const notFound = (what: string): HttpError => new HttpError(404, `${what} does not exist.`);

/** What the HTTP server or the router refuse before a request is one: broken escapes, names too long. */
export function answerUnrouted(
  error: Error & { statusCode?: number },
  request: FastifyRequest,
  reply: FastifyReply,
): void {
  endRefusedUpgrade(request, reply);
  void answer(reply.headers(securityHeaders), error.statusCode ?? 400, error.message);
}

/** What is not even HTTP. The connection may have gone meanwhile. */
export function answerMalformedHttp(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const body = JSON.stringify({ message: "This is no HTTP request that the lab can read.", reason: null });
  const headers = {
    ...securityHeaders,
    "content-type": "application/json",
    "content-length": Buffer.byteLength(body),
    connection: "close",
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 400 Bad Request\r\n${lines.join("")}\r\n${body}`);
}

/** Errors in the form Jupyter clients read: a status and `{message}`. */
export function answerErrors(app: FastifyInstance): void {
  app.setErrorHandler(async (error: Error & { statusCode?: number }, request, reply) => {
    if (error instanceof errorCodes.FST_ERR_CTP_BODY_TOO_LARGE)
      return answer(
        reply,
        413,
        `The request is larger than ${inMegabytes(request.routeOptions.bodyLimit)}, which is the limit.`,
      );
    if (error instanceof LimitError) return answer(reply, 500, error.message);
    const status = error.statusCode ?? 500;
    // What we answer in a sentence is no surprise to us; anything else is, and its stack is wanted.
    if (!(error instanceof HttpError) && status >= 500) request.log.error(error);
    return answer(reply, status, error.message);
  });
  app.setNotFoundHandler(async (request, reply) => answer(reply, 404, `There is nothing at ${request.url}.`));
}

async function answer(reply: FastifyReply, status: number, message: string): Promise<FastifyReply> {
  return reply.code(status).send({ message, reason: null });
}

/** How long upgraded connections may take to say goodbye, in milliseconds. */
const goodbyeMs = 500;

/**
 * Closing ends the kernels first, and then whatever is still connected. Node takes its hands off a connection that
 * asks for an upgrade, and its server then waits for it for ever.
 */
export function closeInOrder(app: FastifyInstance, endKernels: () => Promise<void>): void {
  const upgraded = new Set<Duplex>();
  app.server.on("upgrade", (_, socket: Duplex) => {
    upgraded.add(socket);
    socket.once("close", () => upgraded.delete(socket));
  });
  app.addHook("onResponse", async (request, reply) => endRefusedUpgrade(request, reply));
  app.addHook("preClose", async () => {
    await endKernels();
    setTimeout(() => upgraded.forEach((socket) => socket.destroy()), goodbyeMs);
  });
}

/** Whoever asked for a WebSocket and got an answer instead can do nothing more with the connection. */
function endRefusedUpgrade(request: FastifyRequest, reply: FastifyReply): void {
  if (request.headers.upgrade === undefined) return;
  const { socket } = request.raw;
  if (reply.raw.writableFinished) socket.destroySoon();
  else reply.raw.once("finish", () => socket.destroySoon());
}

/**
 * The page runs its own scripts only. Styles may be inline, since CodeMirror, KaTeX and Plotly set them;
 * scripts that come out of a notebook run in the sandboxed frame, under its own policy.
 */
export const pagePolicy = [
  "default-src 'self'",
  "script-src 'self'",
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data: blob:",
  "font-src 'self' data:",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
].join("; ");

const securityHeaders = {
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  "content-security-policy": `${pagePolicy}; frame-ancestors 'none'`,
} as const;

export function addSecurityHeaders(app: FastifyInstance): void {
  app.addHook("onRequest", async (request, reply) => {
    reply.headers(securityHeaders);
    if (/^\/(?:lab\/)?api(?:\/|$|\?)/.test(request.url)) reply.header("cache-control", "no-store");
  });
}

export const defaultPort = 8227;

/** How many ports after the default are tried before any free one is taken. */
const extraPorts = 10;

export interface ListenOptions {
  readonly host: string;
  /** Undefined: the default port, or the next free one after it, or any. */
  readonly port: number | undefined;
  /** Where it listened before: tried first if no port is asked for. */
  readonly last?: number | undefined;
}

/** Ports from here on are for everybody; those below need special rights on most systems. */
const firstUnprivilegedPort = 1024;

/** Starts listening and returns the port. @throws LabStartError */
export async function listen(
  app: FastifyInstance,
  wanted: ListenOptions,
  usual = defaultPort,
): Promise<number> {
  const ports = wanted.port === undefined ? portsFrom(usual, wanted.last) : [wanted.port];
  for (const port of ports) {
    try {
      await app.listen({ host: wanted.host, port });
      return (app.server.address() as AddressInfo).port;
    } catch (error) {
      const { code = "unknown error" } = error as NodeJS.ErrnoException;
      if (!isTaken(code, port) || port === ports.at(-1))
        throw new LabStartError(explain(code, wanted.host, port), { cause: error });
    }
  }
  throw new Error("There was no port to try.");
}

/** 0 is any free one: Hyper-V and WSL reserve a hundred ports in a row. */
function portsFrom(usual: number, last = usual): readonly number[] {
  return [last, ...Array.from({ length: extraPorts + 1 }, (_, nth) => usual + nth), 0];
}

/** Windows answers EACCES for a port that Hyper-V or WSL has reserved. */
function isTaken(code: string, port: number): boolean {
  return code === "EADDRINUSE" || (code === "EACCES" && port >= firstUnprivilegedPort);
}

function explain(code: string, host: string, port: number): string {
  switch (code) {
    case "EADDRINUSE":
      return `Port ${port} is in use, perhaps by another lab: choose another with --port, or 0 for any free one.`;
    case "EACCES":
      if (port >= firstUnprivilegedPort)
        return `Port ${port} is reserved by this system: choose another with --port, or 0 for any free one.`;
      return `Port ${port} may not be used without special rights: choose one above 1023 with --port.`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `This machine has no address "${host}": choose another with --host, or leave it out for this machine only.`;
    default:
      return `The lab cannot listen on ${host}:${port} (${code}).`;
  }
}

/** The lab cannot start as asked; the message says why and what to do. */
export class LabStartError extends Error {
  override readonly name = "LabStartError";
}
