import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { explore } from "../../../../src/engine/check/index.ts";
import { playbackHtml, playbackText } from "../../../../src/figures/playback/html.ts";
import { player } from "../../../../src/figures/player/index.ts";
import { committeeRun, propose, separate, steadyNetwork } from "../../../../src/course/scenarios/index.ts";
import { yourVote } from "../../../support/fixtures/scenarios/voting/repaired-vote.ts";
import { explorerView, modelNamed, verify } from "../../../../src/tools/verify/index.ts";
import { displayOf } from "../../../../src/figures/mime.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { needs } from "../../../support/needs.ts";

/** As an exported page holds it: a file, and no kernel behind it. */
describe("the player in a browser", needs(whyNoBrowser), () => {
  let browser: Browser;
  let folder: string;
  const problems: string[] = [];

  beforeAll(async () => {
    browser = await launchBrowser();
    folder = await mkdtemp(join(tmpdir(), "player-"));
  });
  afterAll(async () => {
    await browser?.close();
    await rm(folder, { recursive: true, force: true });
    expect(problems).toEqual([]);
  });

  const open = async (html: string, javaScriptEnabled = true): Promise<Page> => {
    const file = join(folder, "page.html");
    await writeFile(file, `<!doctype html><meta charset="utf-8">${html}`);
    const context = await browser.newContext({ javaScriptEnabled, reducedMotion: "reduce" });
    const page = await context.newPage();
    page.on("pageerror", (error) => problems.push(error.message));
    await page.goto(pathToFileURL(file).href);
    return page;
  };

  const run = committeeRun([propose(0, "drains")], { wards: 3, network: steadyNetwork });
  const { playback } = player(run, {
    title: "Bandra asks for promises",
    you: "Kurla",
    ask: [{ on: { kind: "prepare" } }],
  });

  test("the learner chooses a move by keyboard alone, and sees its outcome", async () => {
    const page = await open(playbackHtml(playback));
    await page.keyboard.press("Tab");
    await page.getByText("You are Kurla.").waitFor();
    await page.getByText("your turn").waitFor();
    await page.getByRole("button", { name: "Do nothing" }).press("Enter");
    await page.getByText("All 3 decide: drains").waitFor();
    await page.getByText("here the protocol’s answer is").waitFor();
    await page.getByRole("button", { name: "Choose again" }).press("Enter");
    await page.getByRole("button", { name: "Do nothing ○ tried" }).waitFor();
  });

  test("an attack names the step of the proof that fails at its end, and in its still and plain versions", async () => {
    const proofStep = "Step 2 of the proof fails: Kurla voted at 1:0 after it had promised 1:1.";
    const { playback: attack } = player(run, { title: "Two values are chosen." });
    const explained = {
      ...attack,
      isCounterexample: true as const,
      listing: { methods: [], steps: [], proofStep },
    };
    const page = await open(playbackHtml(explained));
    await page.locator(".told").getByText(proofStep).waitFor();
    await page.getByRole("button", { name: "Step back" }).click();
    await page.getByText(proofStep).waitFor({ state: "detached" });
    await (await open(playbackHtml(explained), false)).getByText(proofStep).waitFor();
    expect(playbackText(explained).split("\n").at(-1)).toContain(proofStep);
  });

  test("until the learner has answered, the page shows and reads aloud only what their node has seen", async () => {
    const secret = committeeRun([propose(0, "drains"), separate("flood", [[0, 1], [2]])], {
      wards: 3,
      network: steadyNetwork,
    });
    const title = "Andheri is cut off";
    const { playback: flood } = player(secret, { title, you: "Kurla", ask: [{ on: { kind: "accept" } }] });
    const page = await open(playbackHtml(flood));
    const texts = async () => (await page.locator("section.player").textContent()) ?? "";
    const tree = async () => page.locator("section.player").ariaSnapshot();
    for (const told of [await texts(), await tree()]) expect(told).not.toMatch(/cut off|lost|flood|split/);
    await page.getByRole("button", { name: "Do nothing" }).click();
    await page.getByRole("button", { name: "See the whole run" }).click();
    await page.getByText("You could not see this").waitFor();
    expect(await texts()).toMatch(/cut off/);
  });

  test("on a phone, the messages, one's own card and the choices are on one screen", async () => {
    const [wards, options] = yourVote("two old votes");
    const page = await open(playbackHtml(player(wards, options).playback));
    await page.setViewportSize({ width: 390, height: 844 });
    await page.getByRole("slider").press("End");
    await page.getByText("your turn").waitFor();
    const stage = page.locator(".stage");
    await expect.poll(async () => (await stage.boundingBox())!.width).toBeLessThanOrEqual(390);
    const screen = page.locator(".player");
    await screen.evaluate((one) => one.scrollIntoView());
    const parts = [
      stage,
      stage.getByRole("group", { name: "Andheri" }),
      ...(await page.getByRole("button").all()),
    ];
    for (const part of parts) {
      const { y, height } = (await part.boundingBox())!;
      expect(y + height).toBeLessThanOrEqual(844);
      expect(height).toBeGreaterThanOrEqual(44);
    }
  });

  test("a button switches between the stage and the diagram, and keeps the step", async () => {
    const page = await open(playbackHtml(player(run, { title: "One proposal" }).playback));
    const messages = page.getByRole("img", { name: /prepare.*\(in flight\)/ });
    const shown = async () => ({
      messages: await messages.count(),
      hasDiagram: await page.locator(".diagram").isVisible(),
      step: await page.getByRole("slider").inputValue(),
    });
    await page.getByRole("button", { name: "Step forward" }).click();
    await page.getByRole("button", { name: "Diagram" }).click();
    expect(await shown()).toEqual({ messages: 0, hasDiagram: true, step: "1" });
    await page.getByRole("button", { name: "Stage" }).click();
    expect(await shown()).toEqual({ messages: 2, hasDiagram: false, step: "1" });
  });

  test("Play goes through the run with a sentence for each step, from a bar that fits a phone", async () => {
    const page = await open(playbackHtml(player(run, { title: "One proposal" }).playback));
    await page.setViewportSize({ width: 360, height: 800 });
    await page.emulateMedia({ reducedMotion: "no-preference" });
    await page.reload();
    await page.getByRole("button", { name: "Play" }).click();
    await page.locator(".told .number", { hasText: "2." }).waitFor();
    await page.getByRole("button", { name: "Pause" }).click();
    await page.getByRole("button", { name: "Play" }).waitFor();
    expect(await page.locator(".step-bar").evaluate((bar) => bar.scrollWidth - bar.clientWidth)).toBe(0);
  });

  test("lists the steps of the run when JavaScript is disabled", async () => {
    const page = await open(playbackHtml(player(run, { title: "An evening" }).playback), false);
    await page.getByRole("img").waitFor();
    await page.getByText("The steps of this run").click();
    expect(await page.getByRole("listitem").count()).toBeGreaterThan(5);
    await page.getByText("All 3 decide: drains.").waitFor();
  });

  test("a counterexample's steps are folded in a notebook, and unfolded on a page of its own", async () => {
    const result = await verify(modelNamed("naive-first-come"));
    const html = String(displayOf(result)!()["text/html"]);
    const stepsOn = (page: Page) =>
      page.getByRole("list", { name: "The steps of this run" }).getByRole("listitem");
    const notebook = await open(html);
    await notebook.getByText("step 4 of 4").waitFor();
    expect(await stepsOn(notebook).count()).toBe(0);
    await notebook.getByText("The steps of this run").click();
    await expect.poll(() => stepsOn(notebook).count()).toBe(4);

    const page = await open(`<body data-unfolded>${html}`);
    await stepsOn(page).first().waitFor();
    const steps = await stepsOn(page).allInnerTexts();
    expect(steps.map((step) => step.split("\n")[0])).toEqual(
      result.counterexample!.story.map(({ text }) => text),
    );
    expect(steps[1]).toContain("\n↳ ");
  });

  test("the state explorer can take another event, and return to the first run with one click", async () => {
    const model = modelNamed("naive-first-come");
    const view = explorerView(model, { script: explore(model).violation!.script });
    const page = await open(String(displayOf(view)!()["text/html"]));
    await page.getByText("step 4 of 4").waitFor();
    await page.keyboard.press("Tab");
    await page.keyboard.press("End");
    await page.getByText("agreement:").waitFor();
    await page.keyboard.press("Home");
    await page.getByText("events can happen next").click();
    await page.locator("li button:not(.chosen)").last().click();
    await page.getByText("step 1 of 1").waitFor();
    await page.getByRole("button", { name: "Back to the first run" }).click();
    await page.getByText("step 1 of 4").waitFor();
  });
});
