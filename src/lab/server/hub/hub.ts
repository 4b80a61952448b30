import * as oauth from "oauth4webapi";
import { LabStartError } from "../http.ts";

export interface HubUser {
  readonly name: string;
  readonly scopes: readonly string[];
}

/** How long a token lookup is cached, and so how long access continues after a logout. */
const cacheMs = 60_000;

/** The timeout for requests to the Hub. */
const timeoutMs = 10_000;

/** A client for the JupyterHub API, as used by a single-user server. */
export class Hub {
  readonly #settings: HubSettings;
  readonly #server: oauth.AuthorizationServer;
  /** The user of each recently verified token. Rejected tokens are not cached. */
  readonly #cache = new Map<string, { readonly user: HubUser; readonly until: number }>();

  constructor(settings: HubSettings) {
    this.#settings = settings;
    this.#server = { issuer: settings.api, token_endpoint: `${settings.api}/oauth2/token` };
  }

  /**
   * The OAuth authorisation URL. The Hub passes `state` back to the callback.
   * @param challenge the PKCE challenge: the hash of the verifier later given to `exchangeCode`.
   */
  loginUrl(state: string, challenge: string): string {
    const { clientId, callback, login } = this.#settings;
    const query = new URLSearchParams({
      client_id: clientId,
      redirect_uri: callback,
      response_type: "code",
      state,
      code_challenge: challenge,
      code_challenge_method: "S256",
    });
    return `${login}?${query}`;
  }

  /** Exchanges the callback's authorisation code for a token. @throws Error if the response does not match `state`. */
  async exchangeCode(answer: URLSearchParams, state: string, verifier: string): Promise<string> {
    const { clientId, token, callback } = this.#settings;
    const client: oauth.Client = { client_id: clientId };
    const response = await oauth.authorizationCodeGrantRequest(
      this.#server,
      client,
      oauth.ClientSecretPost(token),
      oauth.validateAuthResponse(this.#server, client, answer, state),
      callback,
      verifier,
      // The Hub and its servers use plain HTTP on their internal network.
      { [oauth.allowInsecureRequests]: true },
    );
    const result = await oauth.processAuthorizationCodeResponse(this.#server, client, response);
    return result.access_token;
  }

  /** The user who owns this token, or null if the Hub rejects it. */
  async findUser(token: string): Promise<HubUser | null> {
    const known = this.#cache.get(token);
    if (known && known.until > performance.now()) return known.user;
    this.#cache.delete(token);
    const response = await fetchFromHub(`${this.#settings.api}/user`, {
      headers: { authorization: `token ${token}` },
    });
    if (response.status === 401 || response.status === 403) return null;
    checkStatus(response);
    const user = (await response.json()) as HubUser;
    this.#cache.set(token, { user, until: performance.now() + cacheMs });
    return user;
  }

  /** Whether the user may access this server: its owner, or anybody else with an access scope, such as an administrator. */
  hasAccess({ scopes }: HubUser): boolean {
    // An unfiltered scope such as `access:servers` includes filtered ones such as `access:servers!user=asha`.
    return this.#settings.scopes.some((one) => scopes.includes(one) || scopes.includes(one.split("!")[0]!));
  }

  /** Reports activity, so that the Hub does not cull this server as idle. @throws Error if the request fails. */
  async reportActivity(at: Date): Promise<void> {
    const { activityUrl: activityAddress, serverName, token } = this.#settings;
    const moment = { last_activity: at.toISOString() };
    const response = await fetchFromHub(activityAddress, {
      method: "POST",
      headers: { authorization: `token ${token}`, "content-type": "application/json" },
      body: JSON.stringify({ servers: { [serverName]: moment }, ...moment }),
    });
    checkStatus(response);
  }

  /** @throws Error if the Hub is unreachable. */
  async version(): Promise<string> {
    const response = await fetchFromHub(`${this.#settings.api}/`);
    checkStatus(response);
    return ((await response.json()) as { readonly version: string }).version;
  }
}

/** Like `fetch` with a timeout, but its error names the URL and the cause instead of just "fetch failed". */
async function fetchFromHub(url: string, request: RequestInit = {}): Promise<Response> {
  try {
    return await fetch(url, { ...request, signal: AbortSignal.timeout(timeoutMs) });
  } catch (error) {
    const { message, cause } = error as Error & { readonly cause?: NodeJS.ErrnoException };
    throw new Error(`Cannot reach JupyterHub at ${url} (${cause?.code ?? message}).`, {
      cause: error,
    });
  }
}

function checkStatus({ ok, status, url }: Response): void {
  if (!ok) throw new Error(`JupyterHub responded with status ${status} at ${url}.`);
}

/** The settings that JupyterHub passes to a single-user server through environment variables. */
export interface HubSettings {
  readonly user: string;
  /** Empty for the user's default server. */
  readonly serverName: string;
  /** The URL prefix under which the Hub's proxy serves the lab. It starts and ends with a slash. */
  readonly prefix: string;
  readonly host: string;
  readonly port: number;
  /** The Hub's API URL, as seen from this server. */
  readonly api: string;
  readonly activityUrl: string;
  readonly token: string;
  readonly clientId: string;
  /** The OAuth redirect URI. */
  readonly callback: string;
  /** The OAuth authorisation endpoint, as seen from the browser. */
  readonly login: string;
  /** Any one of these scopes grants access to this server. */
  readonly scopes: readonly string[];
  readonly activityIntervalMs: number;
}

type Environment = Readonly<Record<string, string | undefined>>;

/** @throws LabStartError if this process was not started by JupyterHub 2 or later. */
export function hubSettings(environment: Environment): HubSettings {
  const read = (name: string): string => {
    const value = environment[`JUPYTERHUB_${name}`];
    if (value !== undefined) return value;
    throw new LabStartError(
      `JUPYTERHUB_${name} is not set: this command is for JupyterHub, which starts it for each user. ` +
        "On your own machine, use `paxoslab lab`.",
    );
  };
  const api = read("API_URL");
  return {
    user: read("USER"),
    serverName: read("SERVER_NAME"),
    prefix: read("SERVICE_PREFIX"),
    ...parseServiceUrl(read("SERVICE_URL")),
    api,
    activityUrl: read("ACTIVITY_URL"),
    token: read("API_TOKEN"),
    clientId: read("CLIENT_ID"),
    callback: read("OAUTH_CALLBACK_URL"),
    login: `${read("HOST")}${read("BASE_URL")}hub/api/oauth2/authorize`,
    // JupyterHub 2 sets JUPYTERHUB_OAUTH_SCOPES instead.
    scopes: JSON.parse(
      environment["JUPYTERHUB_OAUTH_ACCESS_SCOPES"] ?? read("OAUTH_SCOPES"),
    ) as readonly string[],
    activityIntervalMs: Number(environment["JUPYTERHUB_ACTIVITY_INTERVAL"] ?? 300) * 1_000,
  };
}

/** Parses the service URL. An empty host (`http://:8888/…`) means all interfaces, and IPv6 brackets may be missing. */
function parseServiceUrl(url: string): Pick<HubSettings, "host" | "port"> {
  const [, host = "", port] = /^http:\/\/\[?([^/]*?)\]?:(\d+)(?:\/|$)/.exec(url) ?? [];
  if (port === undefined) {
    throw new LabStartError(
      `The lab cannot listen at JUPYTERHUB_SERVICE_URL=${url}: it needs http and a port. ` +
        "Encryption between the Hub and its servers (internal_ssl) is not supported.",
    );
  }
  return { host: host === "" ? "0.0.0.0" : host, port: Number(port) };
}
