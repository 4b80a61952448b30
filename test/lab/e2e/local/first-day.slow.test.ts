import { mkdtemp, readFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { startLab, type Lab } from "../../../../src/lab/server/index.ts";
import { launchBrowser } from "../../../support/browser.ts";
import { describeInBrowser } from "./suite.ts";

const root = join(import.meta.dirname, "../../../..");

describeInBrowser("a first visit at phone width, by keyboard alone", { timeout: 300_000 }, () => {
  let lab: Lab;
  let page: Page;

  beforeAll(async () => {
    const folder = await mkdtemp(join(tmpdir(), "first-day-"));
    lab = await startLab({ port: 0, notebooks: join(root, "notebooks"), work: join(folder, "work") });
    const browser = await launchBrowser();
    page = await browser.newPage({ viewport: { width: 390, height: 844 }, colorScheme: "dark" });
    await page.goto(lab.url);
    // A page that is still loading can move the focus to all of its text, which any name would match.
    await page.locator(".level-place[aria-busy=false]").waitFor();
  });

  afterAll(async () => {
    await page.context().browser()!.close();
    await lab.close();
  });

  /** Presses Tab until something with this text or name has the focus. */
  async function tabTo(name: RegExp): Promise<void> {
    const passed: string[] = [];
    for (let nth = 0; nth < 150; nth++) {
      await page.keyboard.press("Tab");
      const found = await page.evaluate(() => {
        const element = document.activeElement as HTMLElement;
        const label =
          element.getAttribute("aria-label") ?? (element as HTMLInputElement).labels?.[0]?.textContent;
        return element === document.body ? "" : (label ?? element.textContent ?? "");
      });
      if (name.test(found)) return;
      passed.push(found.trim().slice(0, 40));
    }
    expect.fail(`Tab does not reach ${name}; it passed ${passed.join(" | ")}`);
  }

  const press = async (key: string): Promise<void> => page.keyboard.press(key);

  /** Chooses what has the focus, and commits to it, which reveals the stored result. */
  async function answer(): Promise<void> {
    await press("Space");
    await press("Enter");
    await page.locator(".explanation:focus").waitFor();
  }

  test("the learner opens lesson 02 from the start page and answers a question", async () => {
    await tabTo(/Single-decree Paxos: choosing one value/);
    await press("Enter");
    await page.getByRole("heading", { name: "Single-decree Paxos: choosing one value" }).first().waitFor();
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    await tabTo(/^Skip the game$/);
    await press("Enter");
    await tabTo(/^Yes, if the next proposer hears from Bandra/);
    await answer();
    await page.locator('[data-cell="scattered-votes-run"] .outputs svg').first().waitFor();
  });

  test("the learner moves the cloudburst with a slider, until the pumps win", async () => {
    await tabTo(/^Skip$/);
    await press("Enter");
    await page.locator(":focus", { hasText: "You can still answer" }).waitFor();
    const figure = page.locator('[data-cell="rain-run"] .outputs');
    await figure.locator("svg").first().waitFor();
    await tabTo(/^cloudburst after/);
    await press("Home");
    await figure
      .getByText(/pumps.*chosen|chosen.*pumps/)
      .first()
      .waitFor({ state: "attached" });
  });

  test("the learner opens the lesson's exercise and passes it", async () => {
    await tabTo(/^learner$/);
    await press("Enter");
    await page.locator(".cm-content").first().waitFor();
    await page.locator(".cm-content").first().focus();
    await press("Control+A");
    await page.keyboard.insertText(await readFile(join(root, "solutions/learner/learner.ts"), "utf8"));
    await press("Control+Enter");
    await page.getByText("All checks passed.").waitFor();
  });

  test("Tab reaches the cells further down even if the browser is never idle", async () => {
    await page.addInitScript(() => (window.requestIdleCallback = () => 0));
    await page.goto(new URL("/lessons/05-multi-paxos", lab.url).href);
    await page.locator(".undrawn").first().waitFor({ state: "attached" });
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    await press("Tab");
    expect(await page.locator(".undrawn").count()).toBe(0);
  });
});
