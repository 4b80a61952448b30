import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { hostname } from "node:os";
import type { FastifyInstance } from "fastify";
import { beforeAll, describe, expect, test } from "vitest";
import { normaliseHost, namesOfMachine } from "../../../src/lab/server/access.ts";
import { token, serverOfSuite } from "./server-for-tests.ts";

/** Every route of the server, so that a new one cannot escape the tests. */
const routes: { method: string; url: string }[] = [];
beforeAll(() => {
  const collect = (message: unknown) =>
    (message as { fastify: FastifyInstance }).fastify.addHook("onRoute", ({ method: methods, url }) => {
      for (const method of [methods].flat()) routes.push({ method, url });
    });
  subscribe("fastify.initialization", collect);
  return () => unsubscribe("fastify.initialization", collect);
});

const server = serverOfSuite();

const host = "127.0.0.1:8227";

async function get(url: string, headers: Record<string, string> = {}) {
  return server.app.inject({ url, headers: { host, ...headers } });
}

describe("the lab's access token", () => {
  test.each([
    ["an Authorization header", "/api/kernels", { authorization: `token ${token}` }],
    ["a bearer token", "/api/kernels", { authorization: `Bearer ${token}` }],
    ["the address", `/api/kernels?token=${token}`, {}],
  ])("is taken from %s", async (_, url, headers) => {
    expect((await get(url, headers)).statusCode).toBe(200);
  });

  test.each([
    ["none", "/api/kernels", {}],
    ["a wrong one", "/api/kernels", { authorization: "token wrong" }],
    ["a wrong one in the address", "/lab/api/course?token=wrong", {}],
    ["a wrong cookie", "/api/kernels", { cookie: "paxoslab=wrong" }],
  ])("a request with %s gets 401 and an explanation", async (_, url, headers) => {
    const answer = await get(url, headers);
    expect(answer.statusCode).toBe(401);
    expect(answer.json()).toMatchObject({ message: expect.stringContaining("send the lab's token") });
  });

  test("in a URL is exchanged for the page's key and an HttpOnly cookie", async () => {
    const answer = await get(`/lessons/00-first-steps?token=${token}`);
    expect(answer.statusCode).toBe(302);
    expect(answer.headers.location).toMatch(/^\/lessons\/00-first-steps\?key=[\da-f]{64}$/);
    const setCookie = String(answer.headers["set-cookie"]);
    expect(setCookie).toMatch(/; Path=\/; HttpOnly; SameSite=Strict$/);
    expect(setCookie).not.toContain(token);
  });

  test("if wrong in a URL, gives a 401 page on which the correct one can be entered", async () => {
    const answer = await get("/?token=yesterday");
    expect(answer.statusCode).toBe(401);
    expect(answer.body).toContain('<div id="lab:page">');
    const enter = async (given: unknown, origin = `http://${host}`) =>
      server.app.inject({
        method: "POST",
        url: "/lab/api/enter",
        headers: { host, origin },
        payload: { token: given },
      });
    expect((await enter("yesterday")).json()).toMatchObject({
      message: expect.stringContaining("Wrong token"),
    });
    expect((await enter(token, "http://127.0.0.1:9999")).statusCode).toBe(403);
    const right = await enter(token);
    expect(right.headers["set-cookie"]).toBe((await get(`/?token=${token}`)).headers["set-cookie"]);
  });
});

describe("the lab's cookie", () => {
  let cookie: string;
  beforeAll(async () => {
    cookie = String((await get(`/?token=${token}`)).headers["set-cookie"]).split(";")[0] ?? "";
  });

  test.each([
    ["Sec-Fetch-Site is same-origin", { "sec-fetch-site": "same-origin" }],
    ["the request has the lab's own Origin", { origin: `http://${host}` }],
    ["browsers send no Sec-Fetch-Site to the host", { host: "192.168.1.7:8227" }],
  ])("opens a linked file if %s", async (_, headers) => {
    expect((await get("/source/docs/kernel.md.txt", { cookie, ...headers })).statusCode).toBe(200);
  });

  test.each([
    ["a client without browser headers", {}],
    ["a page on another port", { "sec-fetch-site": "same-site" }],
    ["an address that somebody typed", { "sec-fetch-site": "none" }],
    ["another Origin", { origin: "http://127.0.0.1:9999", "sec-fetch-site": "same-origin" }],
  ])("is rejected from %s", async (_, headers) => {
    for (const url of ["/lab/api/course", "/api/kernels", "/lab/files/a.png"])
      expect((await get(url, { cookie, ...headers })).statusCode).toBe(401);
  });

  test("is enough to load the start page by direct navigation", async () => {
    expect((await get("/", { cookie, "sec-fetch-site": "none" })).statusCode).toBe(200);
  });

  test("opens only pages, pictures and the package's sources, whatever headers come with it", async () => {
    const headers = { host, origin: `http://${host}`, "sec-fetch-site": "same-origin" };
    const opened: string[] = [];
    for (const { method, url } of routes) {
      const request = { method: method as "GET", url: url.replaceAll(/:\w+|\*/g, "x") };
      const without = await server.app.inject({ ...request, headers });
      const withCookie = await server.app.inject({ ...request, headers: { ...headers, cookie } });
      if (without.statusCode !== withCookie.statusCode && method !== "HEAD") opened.push(`${method} ${url}`);
    }
    expect(routes).toContainEqual({ method: "GET", url: "/api/kernels/:id/channels" });
    expect(opened).toEqual([
      "GET /",
      "GET /lessons/:slug",
      "GET /exercises/:slug",
      "GET /evening",
      "GET /source/*",
      "GET /lab/files/*",
    ]);
  });

  test("is not accepted as a token", async () => {
    const value = cookie.split("=")[1] ?? "";
    expect((await get(`/api/kernels?token=${value}`)).statusCode).toBe(401);
    expect((await get("/api/kernels", { authorization: `token ${value}` })).statusCode).toBe(401);
  });
});

describe("the Host header", () => {
  test.each([
    "LocalHost:8227",
    "localhost.",
    "localhost.:8227",
    hostname(),
    `${hostname().toUpperCase()}:8227`,
  ])("%s is accepted as a name of this machine", async (host) => {
    expect((await get(`/api/kernels?token=${token}`, { host })).statusCode).toBe(200);
  });

  test.each([
    ["Anns-MacBook.local", "anns-macbook.local"],
    ["Anns-MacBook.fritz.box", "Anns-MacBook.local:8227"],
    ["DESKTOP-7Q", "desktop-7q:8227"],
    ["DESKTOP-7Q", "desktop-7q.local."],
    ["Küche", new URL("http://Küche:8227").host],
  ])("the machine %s answers to %s", (hostname, host) => {
    expect(namesOfMachine(hostname)).toContain(normaliseHost(host));
  });

  test.each([
    ["[FE80::1]:8227", "fe80::1"],
    ["[::1]", "::1"],
    ["::1", "::1"],
  ])("%s is normalised to %s", (host, address) => {
    expect(normaliseHost(host)).toBe(address);
  });

  test.each(["localhost:8227", "127.0.0.1", "[::1]:8227", "192.168.1.7:8227"])(
    "%s is accepted",
    async (host) => {
      expect((await get(`/api/kernels?token=${token}`, { host })).statusCode).toBe(200);
    },
  );

  test.each(["evil.example:8227", "localhost.evil.example", "127.0.0.1.evil.example"])(
    "%s is refused even with the token: DNS rebinding",
    async (host) => {
      expect((await get(`/api/kernels?token=${token}`, { host })).statusCode).toBe(403);
    },
  );
});

describe("the Origin header", () => {
  const post = async (origin: string, to = host) =>
    server.app.inject({
      method: "POST",
      url: `/lab/api/lessons/00-first-steps/reset?token=${token}`,
      headers: { host: to, origin },
    });

  test("a POST from the lab's own origin is accepted", async () => {
    expect((await post(`http://${host}`)).statusCode).toBe(200);
    expect((await post("http://localhost:8227", "LocalHost:8227")).statusCode).toBe(200);
  });

  test.each(["http://evil.example", "http://127.0.0.1:9999", "null"])(
    "a POST from %s gets 403",
    async (origin) => {
      expect((await post(origin)).statusCode).toBe(403);
    },
  );
});

test("the lab's Content-Security-Policy allows only same-origin scripts", async () => {
  const answer = await get("/", { authorization: `token ${token}` });
  expect(answer.headers["content-security-policy"]).toContain("script-src 'self';");
  expect(answer.headers["x-content-type-options"]).toBe("nosniff");
});

test("the frame for notebooks' scripts has an origin of its own and no network", async () => {
  const policy = (await get("/lab/frame")).headers["content-security-policy"];
  expect(policy).toContain("sandbox allow-scripts;");
  expect(policy).toContain("default-src 'none'");
});

test.each([
  ["broken escapes", "/lab/files/%zz.png", 400],
  ["a name that no disk allows", `/lab/api/lessons/${"a".repeat(1000)}`, 414],
  ["no such address", "/nothing", 404],
  ["no token", "/api/kernels", 401],
])("the error response for %s has the security headers", async (_, url, status) => {
  const answer = await get(url);
  expect(answer.statusCode).toBe(status);
  expect(answer.headers["content-security-policy"]).toContain("default-src 'self'");
  expect(answer.headers["x-content-type-options"]).toBe("nosniff");
  expect(answer.json()).toMatchObject({ message: expect.any(String) });
});

test("an unknown URL gets 404 with a message", async () => {
  const answer = await get("/api/nonsense");
  expect(answer.statusCode).toBe(404);
  expect(answer.json()).toMatchObject({ message: "Not found: /api/nonsense" });
});
