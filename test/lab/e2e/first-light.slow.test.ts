import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { launchBrowser, whyNoBrowser } from "../../support/browser.ts";
import { program } from "../../support/program.ts";
import { typed } from "../../support/typed.ts";
import { needs } from "../../support/needs.ts";
import { LessonOnPage } from "./local/lab-page.ts";

/**
 * What the README's first command ends with: the built lab, started as a learner starts it, and
 * lesson 01 running to its last figure in a real browser.
 */
describe("the lab, end to end", needs(whyNoBrowser), () => {
  let work: string;
  let lab: ChildProcess;
  let address: string;
  let browser: Browser;

  beforeAll(async () => {
    work = await mkdtemp(join(tmpdir(), "paxoslab-first-light-"));
    lab = spawn(process.execPath, [program, "lab", "--no-open", "--port", "0", "--work", work], {
      stdio: ["ignore", "pipe", "inherit"],
      env: { ...process.env, ...typed },
    });
    address = await addressIn(lab);
    browser = await launchBrowser();
  });

  afterAll(async () => {
    await browser?.close();
    if (lab.exitCode === null) {
      const ended = once(lab, "exit");
      lab.kill("SIGINT");
      await ended;
    }
    await rm(work, { recursive: true, force: true });
  });

  test("lesson 01 runs from its first cell to its last, and all 227 agree", async () => {
    const page = await browser.newPage();
    await page.goto(address);
    await page.locator(`a[href*="01-bmc-meeting"]`).first().click();
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    await new LessonOnPage(page).skipAll();
    await new LessonOnPage(page).click("Run all");

    // The end of a lesson is drawn when its reader comes there.
    await page.locator(".contents").getByRole("link", { name: "Recap" }).click();
    const cells = page.locator("[data-cell][data-run]");
    await cells.last().and(page.locator('[data-run="finished"]')).waitFor();
    expect(await page.locator(".outputs .error").count()).toBe(0);

    await page.locator(".contents").getByRole("link", { name: "Why your rules work" }).click();
    const chamber = cells.locator("svg.paxoslab-st", { hasText: "All 227 agree" });
    await chamber.scrollIntoViewIfNeeded();
    expect(await chamber.locator(".seat .hue0").count()).toBe(227);
    await page.close();
  });
});

/** The first address that the lab prints. */
async function addressIn(lab: ChildProcess): Promise<string> {
  for await (const line of createInterface({ input: lab.stdout! })) {
    const [found] = /http:\/\/\S+/.exec(line) ?? [];
    if (found !== undefined) return found;
  }
  throw new Error("The lab ended without printing its address.");
}
