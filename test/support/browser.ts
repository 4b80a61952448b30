import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from "playwright-core";
import { installedBrowser } from "./installed-browser.ts";

const installed = installedBrowser("Chromium", "PAXOSLAB_CHROMIUM", [
  // The same engine without the browser's own windows, which cost more processor time than our pages do.
  "/usr/bin/chromium-headless-shell",
  "/usr/bin/chromium",
  "/usr/bin/chromium-browser",
  "/usr/bin/google-chrome",
  "/usr/bin/google-chrome-stable",
  "/Applications/Chromium.app/Contents/MacOS/Chromium",
  "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
]);

/** A reason for `needs` if Chromium is missing. */
export const whyNoBrowser = installed.whyNot;

/** How long a page may take for one thing on a machine that is busy with others. */
const patienceMs = 90_000;

/** Otherwise each new visitor of a site or a workshop downloads the whole course for offline use, which takes seconds. */
export const withoutOfflineCache: BrowserContextOptions = { serviceWorkers: "block" };

export const insecureHost = "laptop.test";

let shared: Browser | undefined;

/**
 * Files of tests that run in one process share a browser: to start one costs more than most files. Each closes it at its
 * end, which closes its pages only. A program gets a browser of its own.
 */
export async function launchBrowser(): Promise<Browser> {
  if (shared?.isConnected()) return shared;
  const browser = await startBrowser();
  if (process.env["VITEST"] === undefined) return browser;
  browser.close = async () => {
    await Promise.all(browser.contexts().map(async (context) => context.close()));
  };
  shared = browser;
  return browser;
}

async function startBrowser(): Promise<Browser> {
  const isRoot = process.getuid?.() === 0;
  const browser = await chromium.launch({
    executablePath: installed.path(),
    args: [
      // Chromium's sandbox refuses to run as root, as containers do.
      ...(isRoot ? ["--no-sandbox"] : []),
      // As in desktop Chrome. Without it, the headless shell runs an output's frame on the thread of the page.
      "--site-per-process",
      "--disable-gpu",
      "--disable-quic",
      // A name for this machine under which a page is not a secure context, like one that a phone opens over plain HTTP.
      `--host-resolver-rules=MAP ${insecureHost} 127.0.0.1`,
      "--no-proxy-server",
      "--no-first-run",
      "--disable-background-networking",
      "--disable-component-update",
      "--disable-sync",
    ],
  });
  browser.on("context", (context) => context.setDefaultTimeout(patienceMs));
  return browser;
}

/** Resolves when the page has drawn twice, and so has shown the effects of the events that it has received. */
export async function afterRedraw(page: Page): Promise<void> {
  await page.evaluate(
    async () => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))),
  );
}

/** Replaces a code editor's text. `fill` alone selects only in the DOM, where the editor may restore its own selection. */
export async function fillEditor(editor: Locator, text: string): Promise<void> {
  await editor.press("ControlOrMeta+a");
  await editor.fill(text);
}

/** Delays the next matching request, or its response, until `release` is called, so that a test decides a race. */
export async function holdNext(page: Page, part: "request" | "response", method: string, url: string) {
  const held = Promise.withResolvers<void>();
  const released = Promise.withResolvers<void>();
  let isUsed = false;
  await page.route(url, async (route) => {
    if (isUsed || route.request().method() !== method) return route.fallback();
    isUsed = true;
    // Playwright sends this request itself, without the headers by which the lab recognises its own page.
    const headers = { ...route.request().headers(), origin: new URL(page.url()).origin };
    const response = part === "response" ? await route.fetch({ headers }) : null;
    if (response?.ok() === false) held.reject(new Error(`${method} ${url}: status ${response.status()}`));
    held.resolve();
    await released.promise;
    return response ? route.fulfill({ response }) : route.continue();
  });
  return { held: held.promise, release: released.resolve };
}

/** The link that a lab has printed, changed to lead to another path. It keeps the token, which signs the browser in. */
export const labLink = (printed: string, path: string): string =>
  new URL(path + new URL(printed).search, printed).href;
