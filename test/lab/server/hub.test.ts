import { expect, test, onTestFinished, afterAll, beforeAll } from "vitest";
import { hubSettings, Hub } from "../../../src/lab/server/hub/hub.ts";
import { reachHub, admitHubUsers, withoutPrefix } from "../../../src/lab/server/hub/index.ts";
import { LabStartError, addErrorHandlers } from "../../../src/lab/server/http.ts";
import { createHash } from "node:crypto";
import Fastify, { type FastifyInstance } from "fastify";

/** What JupyterHub 3 sets for the server of one user. */
const environment = {
  JUPYTERHUB_API_TOKEN: "secret",
  JUPYTERHUB_API_URL: "http://127.0.0.1:8081/hub/api",
  JUPYTERHUB_ACTIVITY_URL: "http://127.0.0.1:8081/hub/api/users/asha/activity",
  JUPYTERHUB_BASE_URL: "/",
  JUPYTERHUB_CLIENT_ID: "jupyterhub-user-asha",
  JUPYTERHUB_HOST: "",
  JUPYTERHUB_OAUTH_ACCESS_SCOPES: '["access:servers!server=asha/"]',
  JUPYTERHUB_OAUTH_CALLBACK_URL: "/user/asha/oauth_callback",
  JUPYTERHUB_SERVER_NAME: "",
  JUPYTERHUB_SERVICE_PREFIX: "/user/asha/",
  JUPYTERHUB_SERVICE_URL: "http://127.0.0.1:40123/user/asha/",
  JUPYTERHUB_USER: "asha",
};

test.each([
  ["http://127.0.0.1:40123/user/asha/", "127.0.0.1", 40_123],
  ["http://:8888/user/asha/", "0.0.0.0", 8888],
  ["http://[::]:8888/user/asha/", "::", 8888],
  ["http://:::8888/user/asha/", "::", 8888],
])("hubSettings takes the host and port from the service URL %s", (address, host, port) => {
  expect(hubSettings({ ...environment, JUPYTERHUB_SERVICE_URL: address })).toMatchObject({ host, port });
});

test("hubSettings uses JUPYTERHUB_HOST in the login URL", () => {
  const settings = hubSettings({ ...environment, JUPYTERHUB_HOST: "https://hub.example.org" });
  expect(settings.login).toBe("https://hub.example.org/hub/api/oauth2/authorize");
});

test("hubSettings explains that it needs JupyterHub and does not support internal_ssl", () => {
  expect(() => hubSettings({})).toThrow(/is not set: this command is for JupyterHub.*`paxoslab lab`/);
  const encrypted = { ...environment, JUPYTERHUB_SERVICE_URL: "https://127.0.0.1:40123/user/asha/" };
  expect(() => hubSettings(encrypted)).toThrow(/internal_ssl/);
});

const pauses = [1, 2, 3, 4];

/** A Hub that is ready at one of the attempts, and what the lab writes meanwhile. */
async function hubReadyAt(attempt: number) {
  const server = Fastify();
  let attempts = 0;
  server.get("/", async (_, reply) =>
    ++attempts < attempt ? reply.code(503).send({}) : { version: "6.0.0" },
  );
  const api = await server.listen({ port: 0 });
  onTestFinished(() => server.close());
  const written: string[] = [];
  const log = { error: (line: string) => void written.push(line) };
  const hub = new Hub({ ...hubSettings(environment), api });
  return { api, server, written, attempts: () => attempts, reach: async () => reachHub(hub, log, pauses) };
}

test("the lab starts when the Hub answers at the third attempt", async () => {
  const { api, reach, attempts, written } = await hubReadyAt(3);
  expect(await reach()).toBe("6.0.0");
  expect(attempts()).toBe(3);
  expect(written).toEqual([
    `JupyterHub responded with status 503 at ${api}/. Retrying in 0.001 s.`,
    `JupyterHub responded with status 503 at ${api}/. Retrying in 0.002 s.`,
  ]);
});

test("the lab gives up on JupyterHub after five attempts", async () => {
  const { reach, attempts } = await hubReadyAt(6);
  await expect(reach()).rejects.toThrow(LabStartError);
  expect(attempts()).toBe(5);
});

test("the lab reports why JupyterHub is unreachable", async () => {
  const { api, server, reach } = await hubReadyAt(1);
  await server.close();
  await expect(reach()).rejects.toThrow(
    `Cannot reach JupyterHub at ${api}/ (ECONNREFUSED). Gave up after 5 attempts: ` +
      "this server must be able to reach the Hub at JUPYTERHUB_API_URL.",
  );
});

/** Answers as the Hub does to a server's questions; test/lab/e2e/jupyterhub asks a real one. */
const hub = Fastify();
hub.addContentTypeParser(
  "application/x-www-form-urlencoded",
  { parseAs: "string" },
  async (_: unknown, body: string) => Object.fromEntries(new URLSearchParams(body)),
);
/** A code of this Hub is the challenge that the login came with. */
hub.post<{ Body: Readonly<Record<string, string>> }>("/oauth2/token", async ({ body }, reply) => {
  const challenge = createHash("sha256")
    .update(body["code_verifier"] ?? "")
    .digest("base64url");
  if (body["code"] !== challenge) return reply.code(400).send({ error: "invalid_grant" });
  return { access_token: "ashas", token_type: "Bearer" };
});
hub.get("/user", async ({ headers }, reply) => {
  const name = { "token ashas": "asha", "token bens": "ben" }[headers.authorization ?? ""];
  if (name === undefined) return reply.code(403).send({});
  return { name, scopes: [`access:servers!server=${name}/`] };
});

const host = "hub.example.org";
let lab: FastifyInstance;
beforeAll(async () => {
  const settings = { ...hubSettings(environment), api: await hub.listen({ port: 0 }) };
  lab = Fastify({ rewriteUrl: withoutPrefix(settings.prefix) });
  addErrorHandlers(lab);
  admitHubUsers(lab, new Hub(settings), settings);
  lab.get("/lessons/:slug", { config: { page: true } }, async () => "a lesson");
  lab.get("/api/kernels", async () => []);
});
afterAll(async () => {
  await lab.close();
  await hub.close();
});

const get = async (path: string, headers: Record<string, string> = {}) =>
  lab.inject({ url: `/user/asha/${path}`, headers: { host, ...headers } });

/** Goes to the Hub, which sends the browser back to `callback`. */
async function goToHub(path: string, headers: Record<string, string> = {}) {
  const sent = await get(path, headers);
  const login = new URL(String(sent.headers.location), `https://${host}`).searchParams;
  const cookie = String(sent.headers["set-cookie"]).split(";")[0]!;
  const [code, state] = [login.get("code_challenge")!, login.get("state")!];
  return { login, cookie, code, state, callback: `oauth_callback?code=${code}&state=${state}` };
}

/** Goes to the Hub and comes back. */
async function logIn(path: string) {
  const sent = await goToHub(path);
  return { ...sent, answer: await get(sent.callback, { cookie: sent.cookie }) };
}

test("the JupyterHub login redirects back to the requested page", async () => {
  const { answer } = await logIn("lessons/00-welcome?present");
  expect(answer.headers.location).toBe("/user/asha/lessons/00-welcome?present");
  const kept = String(answer.headers["set-cookie"]);
  expect(kept).toMatch(/; Path=\/user\/asha\/; HttpOnly; SameSite=Lax$/);
  const cookie = kept.split(";")[0]!;
  expect((await get("lessons/00-welcome", { cookie })).body).toBe("a lesson");
  expect((await get("api/kernels", { cookie, "sec-fetch-site": "same-origin" })).statusCode).toBe(200);
  // Another site can make the browser send its cookie.
  for (const headers of [{ "sec-fetch-site": "cross-site" }, { origin: "https://other.example.org" }])
    expect((await get("api/kernels", { cookie, ...headers })).statusCode).toBe(401);
});

test("the OAuth callback rejects a login that another browser started", async () => {
  const { callback } = await goToHub("lessons/00-welcome");
  const { cookie } = await goToHub("lessons/00-welcome");
  expect((await get(callback)).statusCode).toBe(403);
  expect((await get(callback, { cookie })).statusCode).toBe(403);
});

test("the Hub gives a token only to the browser that began the login (PKCE)", async () => {
  const { login, cookie, state } = await goToHub("lessons/00-welcome");
  expect(login.get("code_challenge_method")).toBe("S256");
  // Who reads the address does not learn what the browser keeps.
  expect(login.toString()).not.toContain(cookie.split("=")[1]);
  const { code: stolen } = await goToHub("lessons/00-welcome");
  const answer = await get(`oauth_callback?code=${stolen}&state=${state}`, { cookie });
  expect(answer.statusCode).toBe(403);
  expect(answer.json<{ message: string }>().message).toMatch(/^JupyterHub did not complete the login/);
});

test("several tabs log in at once", async () => {
  const first = await goToHub("lessons/00-welcome");
  const second = await goToHub("lessons/01-one-value", { cookie: first.cookie });
  // The browser keeps what the answers set.
  const jar = new Map([first.cookie, second.cookie].map((one) => one.split("=") as [string, string]));
  const finishLogin = async (callback: string) => {
    const answer = await get(callback, { cookie: [...jar].map((pair) => pair.join("=")).join("; ") });
    for (const set of [answer.headers["set-cookie"] ?? []].flat()) {
      const [name = "", value = ""] = set.split(";")[0]!.split("=");
      jar.set(name, value);
    }
    return answer.headers.location;
  };
  expect(await finishLogin(first.callback)).toBe("/user/asha/lessons/00-welcome");
  expect(await finishLogin(second.callback)).toBe("/user/asha/lessons/01-one-value");
});

test("the OAuth callback does not redirect to another site", async () => {
  const { cookie, code } = await goToHub("lessons/00-welcome");
  const next = Buffer.from("//other.example.org/user").toString("base64url");
  const answer = await get(`oauth_callback?code=${code}&state=${code}.${next}`, { cookie });
  expect(answer.headers.location).toBe("/user/asha/user");
});

test("an API request needs a JupyterHub token with access to this server", async () => {
  const status = async (token: string): Promise<number> =>
    (await get("api/kernels", { authorization: `token ${token}` })).statusCode;
  expect([await status("ashas"), await status("bens"), await status("nobodys")]).toEqual([200, 403, 401]);
});
