/** The lab as a single-user server of JupyterHub. */
import type { FastifyInstance, FastifyBaseLogger, FastifyReply, FastifyRequest } from "fastify";
import { formatCount } from "../../../text/index.ts";
import type { KernelRegistry } from "../kernels/registry.ts";
import { Hub, type HubSettings } from "./hub.ts";
import { setTimeout as sleep } from "node:timers/promises";
import { LabStartError, HttpError } from "../http.ts";
import { parseCookie, stringifySetCookie } from "cookie";
import { calculatePKCECodeChallenge, generateRandomCodeVerifier } from "oauth4webapi";
import { sameSecret, tokenInHeader } from "../access.ts";

export { hubSettings, type HubSettings } from "./hub.ts";

/** Sets up authentication and activity reports. @throws LabStartError if the Hub is unreachable. */
export async function joinHub(
  app: FastifyInstance,
  registry: KernelRegistry,
  settings: HubSettings,
): Promise<void> {
  const hub = new Hub(settings);
  // The Hub logs a warning unless a server reports the same version as the Hub, so echo the Hub's version.
  const version = await reachHub(hub, app.log);
  app.addHook("onRequest", async (_, reply) => void reply.header("x-jupyterhub-version", version));
  admitHubUsers(app, hub, settings);
  reportActivity(app, hub, registry, settings.activityIntervalMs);
}

/** Strips the URL prefix, which the Hub's proxy leaves in place, so that the lab's routes match. */
export const withoutPrefix =
  (prefix: string) =>
  ({ url = "/" }: { readonly url?: string | undefined }): string =>
    `${url}/`.startsWith(prefix) ? `/${url.slice(prefix.length)}` : url;

/** The delay before retrying a failed activity report. */
const retryMs = 15_000;

/**
 * Periodically reports the latest kernel activity to the Hub. The Hub's proxy only sees HTTP traffic, so a kernel that
 * keeps computing while no page is open would otherwise look idle.
 */
function reportActivity(app: FastifyInstance, hub: Hub, registry: KernelRegistry, intervalMs: number): void {
  let lastReported = new Date();
  let timer: NodeJS.Timeout | undefined;
  const report = async (): Promise<void> => {
    const latest = registry
      .list()
      .map(({ model }) => new Date(model.last_activity))
      .reduce((one, other) => (one > other ? one : other), lastReported);
    let delayMs = intervalMs;
    try {
      if (latest > lastReported) await hub.reportActivity(latest);
      lastReported = latest;
    } catch (error) {
      app.log.error(error, "Could not report activity to JupyterHub");
      delayMs = Math.min(retryMs, intervalMs);
    }
    timer = setTimeout(() => void report(), delayMs).unref();
  };
  app.addHook("onReady", async () => {
    timer = setTimeout(() => void report(), intervalMs).unref();
  });
  app.addHook("onClose", async () => clearTimeout(timer));
}

/**
 * The backoff between attempts to reach the Hub. By default (`http_timeout`), the Hub gives up on a server that has not
 * started within 30 seconds.
 */
const defaultBackoffMs = [1_000, 2_000, 4_000, 8_000];

/**
 * Fetches the Hub's version, with retries, because a container's network may come up after its processes do.
 * @throws LabStartError if all attempts fail.
 */
export async function reachHub(
  hub: Pick<Hub, "version">,
  log: Pick<FastifyBaseLogger, "error">,
  backoffMs: readonly number[] = defaultBackoffMs,
): Promise<string> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await hub.version();
    } catch (cause) {
      const [{ message }, delayMs] = [cause as Error, backoffMs[attempt - 1]];
      if (delayMs === undefined) {
        const advice = "this server must be able to reach the Hub at JUPYTERHUB_API_URL";
        throw new LabStartError(`${message} Gave up after ${formatCount(attempt, "attempt")}: ${advice}.`, {
          cause,
        });
      }
      log.error(`${message} Retrying in ${delayMs / 1_000} s.`);
      await sleep(delayMs);
    }
  }
}

/** How long a login may take before it has to be restarted. */
const loginTimeoutSeconds = 600;

/**
 * Delegates authentication to JupyterHub. A browser logs in through OAuth and keeps the resulting token in a cookie,
 * whereas programs send a Hub token with each request.
 */
export function admitHubUsers(app: FastifyInstance, hub: Hub, settings: HubSettings): void {
  const { clientId, prefix } = settings;
  const cookies = { token: `paxoslab-${clientId}`, login: `paxoslab-${clientId}-login` };

  const cookie = (request: FastifyRequest, name: string, value: string, maxAge?: number): string =>
    stringifySetCookie({
      name,
      value,
      path: prefix,
      httpOnly: true,
      // Not "strict", because a login through another site, such as GitHub, ends with a cross-site redirect.
      sameSite: "lax",
      secure: isEncrypted(request),
      ...(maxAge !== undefined && { maxAge }),
    });

  /** The PKCE verifier from the login cookie. Only its hash, the challenge, ever appears in a URL. */
  const verifierOf = (request: FastifyRequest): string | undefined =>
    /^[\w-]{43}$/.exec(cookiesOf(request)[cookies.login] ?? "")?.[0];

  const logIn = async (request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> => {
    // Several tabs may log in at once, so they share the verifier, and each puts its own return URL in `state`.
    const verifier = verifierOf(request) ?? generateRandomCodeVerifier();
    const challenge = await calculatePKCECodeChallenge(verifier);
    const state = `${challenge}.${Buffer.from(request.url).toString("base64url")}`;
    return reply
      .header("set-cookie", cookie(request, cookies.login, verifier, loginTimeoutSeconds))
      .redirect(hub.loginUrl(state, challenge));
  };

  app.addHook("onRequest", async (request, reply) => {
    const { public: isPublic = false, page = false } = request.routeOptions.config;
    if (isPublic || request.is404) return;
    const sent = sentToken(request);
    const fromCookie = page || isFromThisHost(request) ? cookiesOf(request)[cookies.token] : undefined;
    const token = sent ?? fromCookie;
    const user = token === undefined ? null : await hub.findUser(token);
    if (user === null && page) return logIn(request, reply);
    if (user === null)
      throw new HttpError(401, "Authentication required: log in to JupyterHub, or send a JupyterHub token.");
    if (!hub.hasAccess(user)) throw new HttpError(403, `This server belongs to ${settings.user}.`);
  });

  app.get("/oauth_callback", { config: { public: true } }, async (request, reply) => {
    const answer = new URL(request.url, "http://lab").searchParams;
    const state = answer.get("state") ?? "";
    const [challenge = "", next = ""] = state.split(".");
    const verifier = verifierOf(request);
    if (verifier === undefined || !sameSecret(await calculatePKCECodeChallenge(verifier), challenge))
      throw new HttpError(403, `This login has expired: open ${prefix} again.`);
    const token = await hub.exchangeCode(answer, state, verifier).catch((cause: unknown) => {
      throw new HttpError(403, `JupyterHub did not complete the login: ${(cause as Error).message}`);
    });
    // Use only the path and query, to prevent an open redirect.
    const { pathname, search } = new URL(Buffer.from(next, "base64url").toString(), "http://lab");
    // Leave the login cookie to expire, since another tab may still be logging in.
    return reply
      .header("set-cookie", cookie(request, cookies.token, token))
      .redirect(prefix + pathname.replace(/^\/+/, "") + search);
  });
}

const cookiesOf = ({ headers }: FastifyRequest) => parseCookie(headers.cookie ?? "");

function sentToken(request: FastifyRequest): string | undefined {
  const { token } = request.query as { readonly token?: unknown };
  return tokenInHeader(request) ?? (typeof token === "string" ? token : undefined);
}

/** The CSRF check for the cookie. It compares hosts only, because a proxy may hide the scheme. */
function isFromThisHost({ headers }: FastifyRequest): boolean {
  if (headers.origin !== undefined) return URL.parse(headers.origin)?.host === headers.host;
  const site = headers["sec-fetch-site"];
  return site === undefined || site === "same-origin";
}

/** Whether the browser uses HTTPS. In a chain of proxies, the first entry is the browser's connection. */
const isEncrypted = ({ headers, protocol }: FastifyRequest): boolean =>
  (String(headers["x-forwarded-proto"] ?? protocol).split(",")[0] ?? "").trim() === "https";
