import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { withServiceWorker } from "../../../src/site/service-worker.ts";
import { fillEditor } from "../../support/browser.ts";
import { LessonOnPage } from "../../lab/e2e/local/lab-page.ts";
import { checkOwnNotebook } from "../../lab/e2e/local/own-notebook.ts";
import { SiteVisit } from "./site-visit.ts";
import { describeInBrowser } from "../../lab/e2e/local/suite.ts";

const solutions = join(import.meta.dirname, "../../../solutions");

describeInBrowser("a learner on the static site", {}, () => {
  let visit: SiteVisit;
  let page: Page;

  beforeAll(async () => {
    visit = await SiteVisit.begin(undefined, { serviceWorkers: "allow" });
  });

  afterAll(async () => visit.end());

  const runFirst = async (): Promise<void> => {
    await page.locator(".code-cell .run").first().click();
    await page.locator('.code-cell[data-run="finished"]').first().locator(".outputs").waitFor();
  };

  test("reads lesson 02 and runs its first cell", async () => {
    page = await visit.open("lessons/02-single-decree/");
    await new LessonOnPage(page).kernelIs("idle");
    await runFirst();
    expect(await page.locator("#lab\\:text").count()).toBe(0);
  });

  test("is told when the course works offline", async () => {
    await page.getByText("The course is now stored in this browser").waitFor({ timeout: 120_000 });
  });

  test("passes an exercise", async () => {
    await page.locator(".lesson-exercises").getByRole("link", { name: "The acceptor" }).click();
    const editor = page.getByRole("textbox", { name: "Your solution" });
    await fillEditor(editor, await readFile(join(solutions, "acceptor/acceptor.ts"), "utf8"));
    await editor.press("Control+Enter");
    await page.getByText("All checks passed.").waitFor();
  });

  test("is told when a new version cannot be stored", async () => {
    await page.evaluate(async () => navigator.serviceWorker.ready);
    await page.reload();
    await page.getByRole("textbox", { name: "Your solution" }).waitFor();
    const worker = join(visit.folder, "site/service-worker.js");
    const script = await readFile(worker);
    await writeFile(worker, withServiceWorker(new Map([["not-uploaded.js", "1"]])).get("service-worker.js")!);
    await page.evaluate(async () => void (await (await navigator.serviceWorker.ready).update()));
    await page.getByRole("button", { name: "Open it online" }).waitFor();
    await writeFile(worker, script);
  });

  test("keeps working offline, with the server stopped", async () => {
    await page.evaluate(async () => navigator.serviceWorker.ready);
    await visit.visitor.setOffline(true);
    await visit.server.stop();
    await page.reload();
    await page.getByRole("textbox", { name: "Your solution" }).getByText("acceptorRole").first().waitFor();
    await page.goto(`${visit.server.address}lessons/05-multi-paxos/`);
    await new LessonOnPage(page).kernelIs("idle");
    await runFirst();
    await new LessonOnPage(page).isSaved();
  });

  test("works in a notebook of their own, still offline", async () => {
    await page.goto(visit.server.address);
    await page.getByLabel("Name of a new notebook").fill("scratch");
    await page.keyboard.press("Enter");
    await checkOwnNotebook(page);
  });

  test("exports their work and imports it in another browser", async () => {
    await page.goto(visit.server.address);
    const saving = page.waitForEvent("download");
    await page.getByRole("button", { name: "Save all work to a file" }).click();
    const file = join(visit.folder, "work.json");
    await (await saving).saveAs(file);
    const { port } = new URL(visit.server.address);
    await visit.restart(Number(port));
    const other = await visit.open("");
    await other.getByLabel("Open work from a file").setInputFiles(file);
    await other.getByText("Your work has been imported.").waitFor();
    await other.reload();
    await other.locator(".exercises .passed", { hasText: "The acceptor" }).waitFor();
    await other.getByRole("link", { name: "sums & more #1.ipynb" }).waitFor();
    // Lessons 02 and 05 are begun, but no section is done: the question before each first cell is unanswered.
    expect(await other.locator(".lessons .progress", { hasText: "0 of" }).count()).toBe(2);
  });
});
