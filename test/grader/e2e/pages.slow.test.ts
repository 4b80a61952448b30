import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { names, six } from "../class-of-six.ts";
import { launchBrowser, whyNoBrowser } from "../../support/browser.ts";
import { writeFiles, reportOf, pagesIn } from "../fixtures.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";

/** The pages of a class in which every name and every sentence means harm. */
describe("the grader's HTML reports in a browser", needs(whyNoBrowser), () => {
  let browser: Browser;
  const folder = folderOfSuite();
  beforeAll(async () => {
    browser = await launchBrowser();
    await writeFiles(folder, Object.fromEntries(pagesIn(six)));
  });
  afterAll(async () => browser?.close());

  it("list the students by name, and run no script from a submission", async () => {
    const page = await browser.newPage();
    const asked: string[] = [];
    page.on("request", (request) => asked.push(request.url()));
    await page.goto(pathToFileURL(join(folder, "index.html")).href);
    const links = page.locator("tbody th a");
    expect(await links.allTextContents()).toEqual(
      expect.arrayContaining([names.right, names.wrong, names.alsoWrong]),
    );
    const count = await links.count();
    expect(count).toBe(6);
    for (let nth = 0; nth < count; nth++) {
      await links.nth(nth).click();
      expect(await page.locator("h2").count()).toBe(1);
      expect(await page.evaluate("window.hacked")).toBeUndefined();
      // A vote sheet is an image that is embedded in the page.
      expect(await page.locator('img:not([src^="data:image/svg+xml;"]), iframe, [onerror]').count()).toBe(0);
      // The one script there may be is that of our own diagrams.
      for (const script of await page.locator("script").allTextContents())
        expect(script).toContain("svg.paxoslab-st");
      await page.goBack();
    }
    // Not one picture, style or script from anywhere else.
    expect(asked.filter((url) => !url.endsWith(".html"))).toEqual([]);
  });

  it("wrap a name that is longer than a line", async () => {
    const long = reportOf(...six.grades.map((grade) => ({ ...grade, student: "W".repeat(200) })));
    const page = await browser.newPage({ viewport: { width: 390, height: 800 } });
    for (const text of pagesIn(long).values()) {
      await page.setContent(text);
      expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(390);
    }
  });

  it("show the failing run in the player", async () => {
    const page = await browser.newPage();
    await page.goto(pathToFileURL(join(folder, "index.html")).href);
    await page.getByRole("link", { name: names.wrong }).click();
    await page.getByText("The failing run", { exact: true }).first().click();
    await page.getByRole("button", { name: "Step back" }).first().click();
  });
});
