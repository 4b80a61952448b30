import { execFileSync } from "node:child_process";
import { cpSync, mkdtempSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, afterAll, afterEach, beforeAll, beforeEach, test } from "vitest";
import { program } from "../../support/program.ts";
import { folderOfSuite } from "../../support/folders.ts";
import type { Browser, Page } from "playwright-core";
import { launchBrowser } from "../../support/browser.ts";
import { playOn } from "../../lab/e2e/board.ts";
import { boxes, firstAttack, RepairOnPage } from "../../lab/e2e/opening.ts";
import { solutions } from "../../course/levels/solutions.ts";
import { courseSite } from "./site-visit.ts";
import { StaticServer } from "./static-server.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";

const folder = folderOfSuite();

function writeSite(name: string, base = "/paxos/"): string {
  const out = join(folder, name);
  execFileSync(process.execPath, [program, "site", "--out", out, "--base", base], { stdio: "pipe" });
  return out;
}

const filesIn = (site: string): readonly string[] =>
  (readdirSync(site, { recursive: true }) as string[])
    .filter((name) => statSync(join(site, name)).isFile())
    .map((name) => name.replaceAll("\\", "/"))
    .sort();

const site = courseSite();
const pages = filesIn(site).filter((name) => name.endsWith("index.html"));
const textOf = (name: string): string => readFileSync(join(site, name), "utf8");

test("the site has a page for each lesson and exercise, with text, a description and a CSP", () => {
  expect(pages.length).toBeGreaterThan(30);
  const lesson = textOf("lessons/02-single-decree/index.html");
  expect(lesson).toContain("because it makes exactly one decision");
  for (const page of pages) {
    expect(textOf(page)).toMatch(/<meta name="description" content="[^"]{20,}">/);
    expect(textOf(page)).toMatch(/<meta http-equiv="content-security-policy" content="default-src 'self'; /);
  }
});

test("the site has no broken internal links", () => {
  const files = new Set(filesIn(site));
  const links = pages.flatMap((page) =>
    [...textOf(page).matchAll(/(?:href|src)="(\/[^"#]*)/g)].map(([, link = ""]) => ({ page, link })),
  );
  expect(links.length).toBeGreaterThan(200);
  const broken = links.filter(({ link }) => {
    const path = decodeURIComponent(link).replace(/^\/paxos\//, "");
    return !files.has(path === "" || path.endsWith("/") ? `${path}index.html` : path);
  });
  expect(broken).toEqual([]);
});

test("the site's 404 page lists the lessons and needs no script", () => {
  const page = readFileSync(join(site, "404.html"), "utf8");
  expect(page).toMatch(/Page not found[^]*href="[^"]*\/lessons\//);
  expect(page).not.toContain("<script");
});

test("the site build is reproducible byte for byte", () => {
  const again = writeSite("second");
  expect(filesIn(again)).toEqual(filesIn(site));
  for (const name of filesIn(site)) {
    expect(readFileSync(join(again, name)).equals(readFileSync(join(site, name))), name).toBe(true);
  }
});

test("og:image and the sitemap use absolute URLs if the site's URL is given", () => {
  const known = writeSite("known", "https://example.org/course");
  const front = readFileSync(join(known, "index.html"), "utf8");
  expect(front).toContain('<meta property="og:image" content="https://example.org/course/picture.png">');
  expect(readFileSync(join(known, "sitemap.txt"), "utf8")).toContain(
    "https://example.org/course/exercises/quorum/\n",
  );
});

test("paxoslab site replaces an earlier site, but rejects a folder with other files", () => {
  const out = join(folder, "again");
  cpSync(site, out, { recursive: true });
  writeSite("again", "/");
  expect(readFileSync(join(out, "index.html"), "utf8")).toContain('data-base="/"');
  const others = mkdtempSync(join(folder, "others-"));
  writeFileSync(join(others, "thesis.txt"), "mine");
  const write = () => writeSite(others.slice(folder.length + 1));
  expect(write).toThrow(/contains other files, such as thesis\.txt\. Choose an empty folder/);
  expect(readdirSync(others)).toEqual(["thesis.txt"]);
});

describeInBrowser("the front page of the static site", {}, () => {
  let server: StaticServer;

  let browser: Browser;
  let page: Page;

  beforeAll(async () => {
    server = await StaticServer.start(site, "/paxos/");

    browser = await launchBrowser();
  });

  afterAll(async () => {
    await browser.close();
    await server.stop();
  });

  beforeEach(async () => {
    page = await browser.newPage();
    await page.goto(server.address);
  });

  afterEach(async () => {
    await page.close();
  });

  test("can be read without scripts", async () => {
    const reader = await browser.newContext({ javaScriptEnabled: false });
    const still = await reader.newPage();
    await still.goto(server.address);
    for (const words of ["Learn consensus by breaking it", "invent Paxos", "For instructors"])
      expect(await still.getByText(words).first().isVisible(), words).toBe(true);
    await reader.close();
  });

  test("opens with a game that judges a typed line, and remembers it", async () => {
    const game = new RepairOnPage(page);
    await game.press(...firstAttack, "Repair it");
    await game.submit("voters.length === 2");
    await game.bounce(1);
    await page.reload();
    await game.see("round 2 of 5");
    expect(await game.board.locator(".program code").first().textContent()).toBe(
      "enough: voters.length === 2",
    );
  });

  test("opens the link of a challenge, and gives its winner another", async () => {
    const home = page.url();
    await page.goto("about:blank");
    await page.goto(`${home}#without-newest-in-11`);
    const game = new RepairOnPage(page);
    await game.see("Break Paxos in 11 moves.");
    await game.press(...boxes("K2? A2? K2 A2"), "Ask Colaba to try", ...boxes("B3? K3? B3 K3"));
    expect(await game.board.getByRole("textbox").inputValue()).toBe(`${home}#without-newest-in-9`);
  });

  test("has a level that a visitor can win, with hints from the checker", async () => {
    await page.evaluate(() => (location.hash = "#level-3"));
    for (const name of ["Hint", "Show a move"]) await page.getByRole("button", { name }).click();
    await page.locator("p.caption", { hasText: "Deliver the request to accept “drains”" }).waitFor();
    await page.getByRole("button", { name: "(tap this)" }).click();
    await page.getByRole("button", { name: "Undo" }).click();
    await playOn(page.locator(".board"), solutions[3]!);
    expect(await page.locator(".outcome .ending").textContent()).toContain("You broke it in 4 moves");
  });

  test("has a search that finds lessons, exercises and glossary terms", async () => {
    const find = page.getByRole("searchbox");
    await find.fill("lease");
    await page.getByRole("search").getByText("A right that is granted for a limited time").waitFor();
    await find.fill("aceptor");
    await page.getByRole("search").getByRole("link", { name: "exercise The acceptor" }).first().waitFor();
    await find.fill("livelock duel");
    await page.getByRole("search").getByRole("link").first().click();
    await page.waitForURL(/lessons\/04-duels/);
  });
});
