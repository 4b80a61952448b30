import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { withServiceWorker } from "../../src/site/service-worker.ts";

const scope = "https://example.org/paxos/";

type Listener = (event: object) => void;
type Files = Readonly<Record<string, string>>;

const siteOf = (files: Files) => withServiceWorker(new Map(Object.entries(files)));

/** The surroundings of a service worker, and a server that can be stopped. */
class Surroundings {
  readonly server = new Map<string, string>();
  readonly #caches = new Map<string, Map<string, Response>>();
  #listeners = new Map<string, Listener>();
  fetched: string[] = [];

  /** @param alter what the host does to each page. */
  put(files: Files, alter = (html: string) => html): void {
    this.server.clear();
    for (const [path, content] of siteOf(files)) {
      const text = String(content);
      this.server.set(scope + path.replace("index.html", ""), path.endsWith(".html") ? alter(text) : text);
    }
  }

  /** Starts the worker of a version with these files, and waits until it is installed. */
  async install(files: Files): Promise<void> {
    this.#listeners = new Map();
    runInNewContext(String(siteOf(files).get("service-worker.js")), this.#globals());
    await this.#happen("install");
  }

  async activate(): Promise<void> {
    await this.#happen("activate");
  }

  /** An open page tells the worker something. */
  say(data: string): void {
    this.#listeners.get("message")!({ data });
  }

  async get(path: string): Promise<string> {
    let answer: Promise<Response> | undefined;
    const request = new Request(scope + path);
    this.#listeners.get("fetch")!({ request, respondWith: (found: Promise<Response>) => (answer = found) });
    return (await answer!).text();
  }

  async #happen(type: string): Promise<void> {
    let work: Promise<unknown> | undefined;
    this.#listeners.get(type)!({ waitUntil: (task: Promise<unknown>) => (work = task) });
    await work;
  }

  #globals(): object {
    const cacheOf = (name: string) => {
      const cache = this.#caches.get(name) ?? new Map<string, Response>();
      this.#caches.set(name, cache);
      return {
        match: async (address: string) => cache.get(address)?.clone(),
        put: async (address: string, response: Response) => void cache.set(address, response),
      };
    };
    const globals: Record<string, unknown> = {
      registration: { scope },
      clients: { claim: async () => undefined },
      caches: {
        open: async (name: string) => cacheOf(name),
        keys: async () => [...this.#caches.keys()],
        delete: async (name: string) => this.#caches.delete(name),
        match: async (address: string) =>
          [...this.#caches.values()]
            .find((cache) => cache.has(address))
            ?.get(address)
            ?.clone(),
      },
      addEventListener: (type: string, listener: Listener) => this.#listeners.set(type, listener),
      fetch: async (asked: string | Request) => {
        const address = typeof asked === "string" ? asked : asked.url;
        this.fetched.push(address.slice(scope.length));
        const text = this.server.get(address);
        if (this.server.size === 0) throw new TypeError("Failed to fetch");
        return new Response(text ?? "", { status: text === undefined ? 404 : 200 });
      },
      crypto,
      Date,
      setTimeout,
      Response,
      URL,
      Uint8Array,
    };
    return globals;
  }
}

const first = { "index.html": "front", "lessons/02/index.html": "lesson", "assets/a-1.js": "old program" };
const second = {
  "index.html": "new front",
  "lessons/02/index.html": "lesson",
  "assets/a-2.js": "new program",
};

test("the service worker serves installed pages offline", async () => {
  const browser = new Surroundings();
  browser.put(first);
  await browser.install(first);
  await browser.activate();
  browser.server.clear();
  expect(await browser.get("lessons/02/")).toContain("lesson");
  expect(await browser.get("lessons/02")).toContain("lesson");
  expect(await browser.get("lessons/02/index.html")).toContain("lesson");
  expect(await browser.get("")).toContain("front");
});

test("a service worker update fetches only changed files and keeps old assets for open pages", async () => {
  const browser = new Surroundings();
  browser.put(first);
  await browser.install(first);
  await browser.activate();
  browser.fetched = [];
  browser.put(second);
  await browser.install(second);
  expect(browser.fetched.toSorted()).toEqual(["", "assets/a-2.js"]);
  await browser.activate();
  expect(await browser.get("")).toContain("new front");
  expect(await browser.get("assets/a-1.js")).toBe("old program");
});

test("the service worker refuses to install files from two different versions", async () => {
  const browser = new Surroundings();
  browser.put({ ...second, "index.html": "front" });
  await expect(browser.install(second)).rejects.toThrow("does not match this version of the site.");
});

test("the service worker installs pages to which the host has added something", async () => {
  const browser = new Surroundings();
  browser.put(second, (html) => `<script src="/analytics.js"></script>${html}<!-- served in 3 ms -->`);
  await browser.install(second);
  browser.server.clear();
  expect(await browser.get("")).toContain("new front");
});

test.each([
  ["a sign-in page", () => "<h1>Sign in</h1>"],
  ["a partly uploaded page", (html: string) => html.slice(0, html.length / 2)],
  ["the front page in place of a lesson", () => String(siteOf(second).get("index.html"))],
])("the service worker refuses to install %s", async (_, alter) => {
  const browser = new Surroundings();
  browser.put(second, alter);
  await expect(browser.install(second)).rejects.toThrow("does not match this version of the site.");
});

test("the service worker pauses downloads for as long as a page keeps asking it to wait", async () => {
  vi.useFakeTimers();
  try {
    const browser = new Surroundings();
    browser.put(first);
    const installed = browser.install(first);
    browser.say("wait");
    await vi.advanceTimersByTimeAsync(2_000);
    expect(browser.fetched).toEqual([]);
    browser.say("wait");
    await vi.advanceTimersByTimeAsync(2_000);
    expect(browser.fetched).toEqual([]);
    await vi.advanceTimersByTimeAsync(1_000);
    await installed;
    expect(browser.fetched).toHaveLength(3);
  } finally {
    vi.useRealTimers();
  }
});
