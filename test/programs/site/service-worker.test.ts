import { createHash } from "node:crypto";
import { runInNewContext } from "node:vm";
import { expect, test, vi } from "vitest";
import { serviceWorkerScript } from "../../../src/programs/site/service-worker.ts";

const scope = "https://example.org/paxos/";

type Listener = (event: object) => void;

/** The surroundings of a service worker, and a server that can be stopped. */
class Surroundings {
  readonly server = new Map<string, string>();
  readonly #caches = new Map<string, Map<string, Response>>();
  #listeners = new Map<string, Listener>();
  fetched: string[] = [];

  put(files: Readonly<Record<string, string>>): void {
    this.server.clear();
    for (const [path, text] of Object.entries(files)) this.server.set(scope + path, text);
  }

  /** Starts the worker of a version with these files, and waits until it is installed. */
  async install(version: string, files: Readonly<Record<string, string>>): Promise<void> {
    const digests = Object.entries(files).map(([path, text]) => [
      path,
      createHash("sha256").update(text).digest("hex").slice(0, 16),
    ]);
    this.#listeners = new Map();
    const script = serviceWorkerScript({ version, files: Object.fromEntries(digests) });
    runInNewContext(script, this.#globals());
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

const first = { "": "front", "lessons/02/": "lesson", "assets/a-1.js": "old program" };
const second = { "": "new front", "lessons/02/": "lesson", "assets/a-2.js": "new program" };

test("the service worker serves installed pages offline", async () => {
  const browser = new Surroundings();
  browser.put(first);
  await browser.install("1", first);
  await browser.activate();
  browser.put({});
  expect(await browser.get("lessons/02/")).toBe("lesson");
  expect(await browser.get("lessons/02")).toBe("lesson");
  expect(await browser.get("lessons/02/index.html")).toBe("lesson");
  expect(await browser.get("")).toBe("front");
});

test("a service worker update fetches only changed files and keeps old assets for open pages", async () => {
  const browser = new Surroundings();
  browser.put(first);
  await browser.install("1", first);
  await browser.activate();
  browser.fetched = [];
  browser.put(second);
  await browser.install("2", second);
  expect(browser.fetched.toSorted()).toEqual(["", "assets/a-2.js"]);
  await browser.activate();
  expect(await browser.get("")).toBe("new front");
  expect(await browser.get("assets/a-1.js")).toBe("old program");
});

test("the service worker refuses to install files from two different versions", async () => {
  const browser = new Surroundings();
  browser.put({ ...second, "": "front" });
  await expect(browser.install("2", second)).rejects.toThrow("does not match this version of the site.");
});

test("the service worker pauses downloads for as long as a page keeps asking it to wait", async () => {
  vi.useFakeTimers();
  try {
    const browser = new Surroundings();
    browser.put(first);
    const installed = browser.install("1", first);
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
