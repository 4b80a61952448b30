// @ts-check
// Opens a built site in Chrome or Chromium and runs a cell, so that a broken site is not published:
//
//   node dev/try-site.js FOLDER ADDRESS
//
// The browser gets the files from FOLDER as if they were at ADDRESS, and has no other network access.
// This file is plain JavaScript, because it also runs from node_modules, where Node refuses TypeScript.
import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { chromium } from "playwright-core";

const [folder, address] = process.argv.slice(2);
if (folder === undefined || address === undefined) fail("Usage: node try-site.js FOLDER ADDRESS");
const base = new URL(address).href;

const browser = await chromium.launch({ executablePath: findBrowser() });
try {
  // Requests of a service worker would bypass the route.
  const context = await browser.newContext({ serviceWorkers: "block" });
  context.setDefaultTimeout(90_000);
  await context.route("**", (route) => {
    const url = route.request().url();
    if (!url.startsWith(base)) return route.abort();
    const path = decodeURIComponent(url.slice(base.length).replace(/\?.*/, ""));
    const file = join(folder, path.replace(/(?<=^|\/)$/, "index.html"));
    return existsSync(file) ? route.fulfill({ path: file }) : fail(`The site lacks the file ${file}.`);
  });
  const page = await context.newPage();
  page.on("pageerror", (error) => fail(`${page.url()} throws ${error.stack ?? error.message}`));
  await page.goto(base);
  await page.locator('a[href*="lessons/"]:visible').first().click();
  await page.locator('.pill.kernel[data-status="idle"]').waitFor();
  await runCell(page);
  process.stdout.write(`A cell ran in ${page.url()}\n`);
} finally {
  await browser.close();
}

/**
 * Replaces the code of the first cell, so that the check does not depend on what the lesson says.
 *
 * @param {import("playwright-core").Page} page
 */
async function runCell(page) {
  const cell = page.locator("[data-cell]:has(.cm-content:visible)").first();
  await cell.scrollIntoViewIfNeeded();
  const editor = cell.locator(".cm-content[contenteditable=true]");
  await editor.press("ControlOrMeta+a");
  await editor.fill('import * as core from "paxoslab/core"; console.log(typeof core, 6 * 7);');
  await editor.press("Control+Enter");
  await cell.and(page.locator('[data-run="finished"]')).waitFor();
  const output = await cell.locator(".outputs").innerText();
  if (!output.includes("object 42")) fail(`A cell of ${page.url()} does not run: ${output}`);
}

function findBrowser() {
  const folders = (process.env["PATH"] ?? "").split(delimiter);
  const candidates = ["google-chrome", "chromium"].flatMap((name) => folders.map((one) => join(one, name)));
  const found = process.env["PAXOSLAB_CHROMIUM"] || candidates.find((path) => existsSync(path));
  return (
    found ??
    fail("Neither google-chrome nor chromium is in PATH: set PAXOSLAB_CHROMIUM to the browser's path.")
  );
}

/**
 * Playwright closes the browser when the process exits.
 *
 * @param {string} message
 * @returns {never}
 */
function fail(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}
