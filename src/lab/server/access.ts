import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { hostname } from "node:os";
import { isIP } from "node:net";
import { domainToASCII } from "node:url";
import type { FastifyInstance, FastifyRequest } from "fastify";
import { HttpError } from "./http.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    /** The route needs no token, as for static assets. */
    public?: boolean;
    /** The route serves an HTML page, so a token in its URL is exchanged for the page's key and a cookie. */
    page?: boolean;
    /** Pages reach the route through `<img>` or `<a>`, which cannot send a header, so the cookie suffices. */
    linked?: boolean;
  }
}

export const newToken = (): string => randomBytes(32).toString("hex");

/**
 * Requires the token on all but public routes, and rejects requests made by other websites. The Host check prevents DNS
 * rebinding. The Origin check stops pages served from other ports of this machine, which share the lab's cookies.
 *
 * A browser exchanges the token for two secrets. The page's key opens every route, and is kept in `localStorage`, which
 * browsers separate by port. The cookie reaches every server on this machine, so it opens only pages and linked files.
 * Both are derived from the token alone, so that they survive a restart of the lab.
 */
export function requireToken(app: FastifyInstance, token: string, extraHosts: readonly string[]): void {
  const names = new Set(["localhost", ...extraHosts.map(normaliseHost)]);
  const cookie = new PageCookie(token);
  const key = derive("page key", token);
  app.post<{ Body: { readonly token?: unknown } | null }>(
    "/lab/api/enter",
    { config: { public: true } },
    async ({ body }, reply) => {
      if (!sameSecret(body?.token, token))
        throw new HttpError(403, "Wrong token. Use the link that the running lab printed in the terminal.");
      return reply.header("set-cookie", cookie.header).send({ key });
    },
  );
  app.addHook("onRequest", async (request, reply) => {
    checkHost(request, names);
    checkOrigin(request);
    if (request.routeOptions.config.public || request.is404) return;
    const { page = false, linked = false } = request.routeOptions.config;
    const query = request.query as { readonly token?: unknown; readonly key?: unknown };
    if (page && sameSecret(query.token, token))
      return reply.header("set-cookie", cookie.header).redirect(pageUrl(request, key));
    // The page stores the key that it finds in its URL, so a link with a wrong one would sign the browser out.
    if (page && query.key !== undefined && !sameSecret(query.key, key))
      return reply.redirect(pageUrl(request));
    const given = [tokenInHeader(request), query.token, query.key];
    if (given.some((secret) => sameSecret(secret, token))) return;
    if (given.some((secret) => sameSecret(secret, key))) {
      if (!cookie.isIn(request)) reply.header("set-cookie", cookie.header);
      return;
    }
    if (cookie.isIn(request) && (page || (linked && isFromOwnPage(request)))) return;
    // Serve the page anyway, with status 401: it holds no secrets, and asks for the token unless it has the key.
    if (page) return void reply.code(401);
    throw new HttpError(
      401,
      "Authentication required: send the lab's token as `Authorization: token …` or ?token=….",
    );
  });
}

export const tokenInHeader = ({ headers }: FastifyRequest): string | undefined =>
  /^(?:token|bearer) +(\S+)$/i.exec(headers.authorization ?? "")?.[1];

function checkHost(request: FastifyRequest, names: ReadonlySet<string>): void {
  const name = normaliseHost(request.headers.host ?? "");
  // DNS rebinding needs a host name under the attacker's control, so IP addresses are safe.
  if (names.has(name) || isIP(name) !== 0 || namesOfMachine(hostname()).includes(name)) return;
  throw new HttpError(403, `This lab does not accept requests for the host name "${name}".`);
}

function checkOrigin(request: FastifyRequest): void {
  const { origin, host, upgrade } = request.headers;
  const changesNothing = (request.method === "GET" || request.method === "HEAD") && upgrade === undefined;
  // Browsers always send Origin with a write or a WebSocket upgrade. Programs such as VS Code omit it, so they pass this
  // check, but they still need the token.
  if (changesNothing || origin === undefined) return;
  if (origin.toLowerCase() !== `${request.protocol}://${host}`.toLowerCase()) {
    throw new HttpError(403, `Requests from ${origin} are refused: only the lab's own page may send them.`);
  }
}

/** Normalises a host name: lower case, and without the port, IPv6 brackets or a trailing dot. */
export function normaliseHost(host: string): string {
  if (isIP(host) !== 0) return host.toLowerCase();
  const name = /^\[(.+)\](?::\d+)?$/.exec(host)?.[1] ?? host.replace(/:\d+$/, "");
  return name.replace(/\.$/, "").toLowerCase();
}

/** The names of this machine. macOS and Windows also answer to `NAME.local`, whatever domain the router assigns. */
export function namesOfMachine(hostname: string): readonly string[] {
  // Browsers send non-ASCII host names in Punycode (`xn--…`).
  const name = normaliseHost(domainToASCII(hostname) || hostname);
  const [first = ""] = name.split(".");
  return first === "" ? [] : [name, first, `${first}.local`];
}

/** The requested URL without its token, and with the given key, if any. The fragment is left to the link's anchor. */
function pageUrl(request: FastifyRequest, key?: string): string {
  const url = new URL(request.url, "http://lab");
  url.searchParams.delete("token");
  if (key === undefined) url.searchParams.delete("key");
  else url.searchParams.set("key", key);
  return url.pathname + url.search;
}

/** A secret that reveals neither the token nor the secrets for other purposes. */
const derive = (purpose: string, token: string): string =>
  createHash("sha256").update(`${purpose} of ${token}`).digest("hex");

/** Each token has its own cookie, so old ones have to expire. The page's key renews the current one. */
const cookieSeconds = 30 * 24 * 60 * 60;

class PageCookie {
  readonly #name: string;
  readonly #value: string;

  constructor(token: string) {
    const digest = derive("cookie", token);
    this.#name = `paxoslab-${digest.slice(0, 12)}`;
    this.#value = digest.slice(12);
  }

  /** The value of the Set-Cookie header. */
  get header(): string {
    return `${this.#name}=${this.#value}; Max-Age=${cookieSeconds}; Path=/; HttpOnly; SameSite=Strict`;
  }

  isIn(request: FastifyRequest): boolean {
    const pairs = (request.headers.cookie ?? "").split(";").map((pair) => pair.trim().split("="));
    return pairs.some(([name, value]) => name === this.#name && sameSecret(value, this.#value));
  }
}

/** Whether the browser marks the request as same-origin. */
function isFromOwnPage({ headers, protocol, hostname }: FastifyRequest): boolean {
  if (headers.origin !== undefined) return headers.origin === `${protocol}://${headers.host}`;
  const site = headers["sec-fetch-site"];
  // Browsers omit Sec-Fetch-Site unless the URL is https or loopback.
  return site === "same-origin" || (site === undefined && !isLoopback(hostname));
}

export const isLoopback = (host: string): boolean =>
  /^(localhost|.+\.localhost|127\.[\d.]+|\[?::1\]?)$/i.test(host);

/** A constant-time comparison. Hashing both sides first also hides the secret's length. */
export function sameSecret(given: unknown, secret: string): boolean {
  if (typeof given !== "string") return false;
  const digest = (text: string) => createHash("sha256").update(text).digest();
  return timingSafeEqual(digest(given), digest(secret));
}
