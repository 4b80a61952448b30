import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { Browser } from "playwright-core";
import { drawPapers, keyPage, papersPage, type Paper } from "../../../src/grader/exam/index.ts";
import { createRandom, nodes } from "../../../src/protocols/core/index.ts";
import { launchBrowser, whyNoBrowser } from "../../support/browser.ts";
import { needs } from "../../support/needs.ts";

const longest = {
  title: "Advanced Distributed Systems and Consensus, ".repeat(2).slice(0, 80),
  date: "Wednesday 22 September 2027, ".repeat(3).slice(0, 60),
};

describe("with the longest heading", needs(whyNoBrowser), () => {
  let browser: Browser;
  let paper: Paper;
  beforeAll(async () => {
    const names = ["chosen", "adopt", "crash", "takeover", "election", "reading"] as const;
    paper = drawPapers(names, (_, name) => createRandom(1, name)).next().value;
    browser = await launchBrowser();
  }, 120_000);
  afterAll(async () => browser.close());

  async function expectNumberedPages(html: string, format: string) {
    const page = await browser.newPage();
    await page.setContent(html);
    const printed = (await page.pdf({ format })).toString("latin1").match(/\/Type \/Page\b/g)!;
    expect(printed).toHaveLength(html.match(/page \d+ of \d+/g)!.length);
  }

  test.each(["A4", "Letter"])(
    "every %s page of a paper is numbered, whichever questions it has",
    async (format) => {
      const selections = nodes(2 ** paper.length - 1).map((bits) =>
        paper.filter((_, index) => ((bits + 1) >> index) & 1),
      );
      await expectNumberedPages(papersPage(selections, longest), format);
    },
  );

  test.each(["A4", "Letter"])("every %s page of the key is numbered", async (format) => {
    const papers = nodes(7).map(() => paper);
    await expectNumberedPages(keyPage(papers, longest, "0.4.0", "x".repeat(480)), format);
  });
});
