/** HTTP plumbing shared by the lab and workshop servers: error responses, security headers and port selection. */
import type { Socket, AddressInfo } from "node:net";
import { errorCodes, type FastifyInstance, type FastifyReply, type FastifyRequest } from "fastify";
import type { Duplex } from "node:stream";
import { formatMegabytes, LimitError, AccessError } from "../../platform/files/index.ts";

/** An expected failure, with the status code and the message for the response. */
export class HttpError extends Error {
  override readonly name = "HttpError";
  readonly statusCode: number;

  constructor(statusCode: number, message: string, options?: ErrorOptions) {
    super(message, options);
    this.statusCode = statusCode;
  }
}

export const notFound = (subject: string): HttpError => new HttpError(404, `${subject} does not exist.`);

/** Responds to requests rejected before routing, such as those with invalid percent-encoding or overlong parameters. */
export function handleUnrouted(
  error: Error & { statusCode?: number },
  request: FastifyRequest,
  reply: FastifyReply,
): void {
  endRefusedUpgrade(request, reply);
  void sendError(reply.headers(securityHeaders), error.statusCode ?? 400, error.message);
}

/** Responds to input that is not valid HTTP, if the connection is still open. */
export function handleMalformedHttp(error: NodeJS.ErrnoException, socket: Socket): void {
  if (error.code === "ECONNRESET" || !socket.writable) {
    socket.destroy();
    return;
  }
  const body = JSON.stringify({ message: "Malformed HTTP request.", reason: null });
  const headers = {
    ...securityHeaders,
    "content-type": "application/json",
    "content-length": Buffer.byteLength(body),
    connection: "close",
  };
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.end(`HTTP/1.1 400 Bad Request\r\n${lines.join("")}\r\n${body}`);
}

/** Sends errors in the format that Jupyter clients expect: a status code and `{message}`. */
export function addErrorHandlers(app: FastifyInstance): void {
  app.setErrorHandler(async (error: Error & { statusCode?: number }, request, reply) => {
    if (error instanceof errorCodes.FST_ERR_CTP_BODY_TOO_LARGE)
      return sendError(
        reply,
        413,
        `The request is larger than ${formatMegabytes(request.routeOptions.bodyLimit)}, which is the limit.`,
      );
    if (error instanceof LimitError || error instanceof AccessError)
      return sendError(reply, 500, error.message);
    const status = error.statusCode ?? 500;
    // An HttpError is expected. Log any other server error with its stack.
    if (!(error instanceof HttpError) && status >= 500) request.log.error(error);
    return sendError(reply, status, error.message);
  });
  app.setNotFoundHandler(async (request, reply) => sendError(reply, 404, `Not found: ${request.url}`));
}

async function sendError(reply: FastifyReply, status: number, message: string): Promise<FastifyReply> {
  return reply.code(status).send({ message, reason: null });
}

/** The grace period for WebSocket connections to close. */
const closeGraceMs = 500;

/**
 * On shutdown, stops the kernels first and then destroys the remaining upgraded connections. Node stops tracking a
 * connection once it requests an upgrade, and the server would otherwise wait for it forever.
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
    setTimeout(() => upgraded.forEach((socket) => socket.destroy()), closeGraceMs);
  });
}

/** Closes a connection whose WebSocket upgrade was refused, since it cannot be reused. */
function endRefusedUpgrade(request: FastifyRequest, reply: FastifyReply): void {
  if (request.headers.upgrade === undefined) return;
  const { socket } = request.raw;
  if (reply.raw.writableFinished) socket.destroySoon();
  else reply.raw.once("finish", () => socket.destroySoon());
}

/**
 * The page's Content Security Policy, which allows only its own scripts. Inline styles are allowed because CodeMirror,
 * KaTeX and Plotly set them. Scripts in cell outputs run in the sandboxed frame, under a separate policy.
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

/** How many ports after the default are tried before falling back to any free port. */
const extraPorts = 10;

export interface ListenOptions {
  readonly host: string;
  /** If undefined: the default port, one of the next few, or any free port. */
  readonly port: number | undefined;
  /** The port of the previous start, which is tried first if `port` is undefined. */
  readonly last?: number | undefined;
}

/** On most systems, lower ports require special privileges. */
const firstUnprivilegedPort = 1024;

/** Starts listening and returns the port. @throws LabStartError */
export async function listen(
  app: FastifyInstance,
  wanted: ListenOptions,
  firstPort = defaultPort,
): Promise<number> {
  const ports = wanted.port === undefined ? portsFrom(firstPort, wanted.last) : [wanted.port];
  for (const port of ports) {
    try {
      await app.listen({ host: wanted.host, port });
      return (app.server.address() as AddressInfo).port;
    } catch (error) {
      const { code = "unknown error" } = error as NodeJS.ErrnoException;
      if (!isTaken(code, port) || port === ports.at(-1))
        throw new LabStartError(describeListenError(code, wanted.host, port), { cause: error });
    }
  }
  throw new Error("There was no port to try.");
}

/**
 * The ports to try, in order. The list ends with 0 (any free port), because Hyper-V and WSL reserve blocks of a hundred
 * ports, which may cover all the others.
 */
function portsFrom(firstPort: number, last = firstPort): readonly number[] {
  return [last, ...Array.from({ length: extraPorts + 1 }, (_, offset) => firstPort + offset), 0];
}

/** Windows answers EACCES for a port that Hyper-V or WSL has reserved. */
function isTaken(code: string, port: number): boolean {
  return code === "EADDRINUSE" || (code === "EACCES" && port >= firstUnprivilegedPort);
}

function describeListenError(code: string, host: string, port: number): string {
  switch (code) {
    case "EADDRINUSE":
      return `Port ${port} is in use, perhaps by another lab: choose another with --port, or 0 for any free one.`;
    case "EACCES":
      if (port >= firstUnprivilegedPort)
        return `Port ${port} is reserved by this system: choose another with --port, or 0 for any free one.`;
      return `Port ${port} requires administrator privileges: choose one above 1023 with --port.`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `This machine has no address "${host}": choose another with --host, or omit --host to listen on this machine only.`;
    default:
      return `The lab cannot listen on ${host}:${port} (${code}).`;
  }
}

/** The lab cannot start with the given options. The message says why and how to fix it. */
export class LabStartError extends Error {
  override readonly name = "LabStartError";
}
