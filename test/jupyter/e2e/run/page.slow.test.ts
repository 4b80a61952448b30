import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { renderHtml, type Output } from "../../../../src/kernel/ipynb/index.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { codeCell, markdownCell, notebookOf } from "../../../kernel/ipynb/example.ts";
import { needs } from "../../../support/needs.ts";

let folder: string;
let browser: Browser;
let page: Page;
const problems: string[] = [];

const shown = (html: string): Output => ({
  output_type: "display_data",
  data: { "text/html": html },
  metadata: {},
});

const figure = { data: [{ type: "bar", x: ["prepare", "accept"], y: [227, 114] }], layout: { width: 400 } };
const notebook = notebookOf(
  markdownCell("# Messages\n\nA quorum is $\\lfloor n/2 \\rfloor + 1$.\n\n## Counted\n\n## Drawn"),
  codeCell("show(figure);", [
    {
      output_type: "display_data",
      data: { "application/vnd.plotly.v1+json": figure, "text/plain": "Bars" },
      metadata: {},
    },
    shown('<p id="own"></p><script>document.querySelector("#own").append("ran")</script>'),
  ]),
);

describe("a notebook exported as HTML, in an offline browser", needs(whyNoBrowser), () => {
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), "paxoslab-page-"));
    const path = join(folder, "page.html");
    await writeFile(path, await renderHtml(notebook));
    browser = await launchBrowser();
    page = await browser.newPage({ colorScheme: "light", viewport: { width: 1280, height: 800 } });
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (message) => message.type() === "error" && problems.push(message.text()));
    page.on("request", (request) => {
      if (!/^(file|data|blob):/.test(request.url())) problems.push(`It asked for ${request.url()}`);
    });
    await page.goto(pathToFileURL(path).href);
  });

  afterAll(async () => {
    await browser.close();
    await rm(folder, { recursive: true });
  });

  it("draws figures, formulas, and the HTML a cell printed", async () => {
    await page.locator(".figure .bars .point").first().waitFor();
    expect(await page.locator(".figure .bars .point").count()).toBe(2);
    expect(await page.evaluate("document.fonts.check('16px KaTeX_Main')")).toBe(true);
    const frame = page.locator("iframe.framed");
    await frame.contentFrame().locator("#own", { hasText: "ran" }).waitFor();
    expect(await page.locator("#own").count()).toBe(0);
    // The frame takes the height of what is in it.
    await expect.poll(async () => (await frame.boundingBox())?.height).toBeLessThan(100);
  });

  it("links from the table of contents to a section", async () => {
    await page.locator("nav a", { hasText: "Drawn" }).click();
    expect(new URL(page.url()).hash).toBe("#drawn");
    expect(await page.locator("h2#drawn").isVisible()).toBe(true);
  });

  it("follows a switch to dark mode, including its figures", async () => {
    const ink = async (): Promise<unknown> =>
      page.evaluate("getComputedStyle(document.querySelector('.figure .xtick text')).fill");
    const light = await ink();
    await page.emulateMedia({ colorScheme: "dark" });
    await expect.poll(ink).not.toBe(light);
    expect(await page.evaluate("getComputedStyle(document.body).backgroundColor")).toBe("rgb(18, 24, 28)");
  });

  it("does not scroll sideways on a phone, where the contents are folded", async () => {
    await page.setViewportSize({ width: 390, height: 800 });
    await page.reload();
    await page.locator(".figure .bars .point").first().waitFor();
    expect(await page.locator("nav details").getAttribute("open")).toBeNull();
    expect(await page.evaluate("document.documentElement.scrollWidth")).toBeLessThanOrEqual(390);
  });

  it("prints long and wide outputs in full", async () => {
    const rows = "<p>row</p>".repeat(150);
    const outputs = [
      rows,
      `<style></style>${rows}`,
      `<table><tr>${"<td>commitIndex</td>".repeat(20)}</tr></table>`,
    ].map(shown);
    const paper = await browser.newPage();
    await paper.setContent(await renderHtml(notebookOf(codeCell("1", outputs))));
    await paper.emulateMedia({ media: "print" });
    await expect
      .poll(async () => (await paper.locator("iframe").boundingBox())?.height)
      .toBeGreaterThan(5_000);
    const overflows = await paper
      .locator(".html, table")
      .evaluateAll((all) =>
        all.map((box) => box.scrollHeight - box.clientHeight + box.scrollWidth - box.clientWidth),
      );
    expect(overflows).toEqual([0, 0, 0, 0]);
  });

  it("fits a frame that grows while it is out of sight", async () => {
    const far = ["<p>row</p>".repeat(50), "<style></style><p>row</p>"].map(shown);
    const visit = await browser.newPage({ viewport: { width: 800, height: 300 } });
    await visit.setContent(await renderHtml(notebookOf(codeCell("1", far))));
    const frame = visit.locator("iframe");
    await expect.poll(async () => (await frame.boundingBox())?.height).toBeLessThan(100);
    await frame
      .contentFrame()
      .locator("body")
      .evaluate(({ style }) => (style.height = "900px"));
    await expect.poll(async () => (await frame.boundingBox())?.height).toBe(900);
  });

  it("makes no network requests, even if its outputs try to", async () => {
    const asked: string[] = [];
    const server = createServer((request, answer) => {
      asked.push(request.url ?? "");
      answer.end("somebody else's page");
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const there = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const hostile = notebookOf(
      markdownCell(`![a](${there}/markdown) <img src="${there}/html">`),
      codeCell("1", [
        shown(`<script>location.href = "${there}/script"</script>`),
        shown(`<meta http-equiv="refresh" content="0;url=${there}/refresh"><script>1</script>`),
        shown("<p id=last></p><script>document.querySelector('#last').append('ran')</script>"),
      ]),
    );
    const path = join(folder, "hostile.html");
    await writeFile(path, await renderHtml(hostile));
    const visit = await browser.newPage();
    await visit.goto(pathToFileURL(path).href);
    await visit.locator("iframe").last().contentFrame().locator("#last", { hasText: "ran" }).waitFor();
    await visit.waitForLoadState("networkidle");
    server.close();
    expect(asked).toEqual([]);
  });

  it("needs no network and meets no error", () => {
    expect(problems).toEqual([]);
  });
});
