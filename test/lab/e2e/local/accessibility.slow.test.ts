import { copyFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import axe from "axe-core";
import type { Page } from "playwright-core";
import { beforeAll, expect, test } from "vitest";
import { explore } from "../../../../src/engine/check/index.ts";
import { explorerHtml } from "../../../support/fixtures/figures/html.ts";
import { explorerView, modelNamed } from "../../../../src/tools/verify/index.ts";
import { gameLevels } from "../../../../src/course/levels/catalogue.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { playOn, playRounds } from "../board.ts";
import { boxes, finale, firstAttack, RepairOnPage, rightCards } from "../opening.ts";
import { sampled } from "../../../support/always.ts";
import { typed } from "../../../support/typed.ts";
import { describeLab } from "./suite.ts";
import type { LabVisit } from "./lab-page.ts";

Object.assign(process.env, typed);

const lesson = "02-single-decree";

/** The first two have each theme and each width. */
const displays = sampled(
  [
    ["light", 390],
    ["dark", 1280],
    ["light", 1280],
    ["dark", 390],
  ] as const,
  (_, index) => index < 2,
);

describeLab("accessibility of the lab (axe-core)", accessibilityTests, { timeout: 300_000 });

function accessibilityTests(visit: LabVisit): void {
  beforeAll(async () => {
    const notebooks = join(import.meta.dirname, "../../../../notebooks");
    await copyFile(join(notebooks, `${lesson}.ipynb`), join(visit.folder, `${lesson}.ipynb`));
  });

  test("no serious violations on the start page, and none on any screen of its game", async () => {
    const page = await visit.open("/");
    await page.locator(".board .stage").waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    const game = new RepairOnPage(page);
    const steps = [
      async () => game.press(...firstAttack),
      async () => game.press("Repair it", "All three.", ...boxes("K2")),
      async () => game.press("Try another rule"),
      async () => game.submit("1").then(async () => game.see("has to give")),
      async () => game.press("Choose a ready-made rule", rightCards[0]!).then(async () => game.bounce(1)),
      async () => game.win(2, 5).then(async () => game.see("The checker gives up.")),
      ...[...finale, "two votes"].map((name) => async () => game.press(name)),
      async () => game.press(...boxes("B1? B1 K2? K2")).then(async () => game.see("You broke Paxos.")),
    ];
    for (const step of steps) {
      await step();
      expect(await allViolations(page, ".level-place")).toEqual([]);
    }
  });

  test("no violations at all on the sheet or the stage, with a hint, with a warning or in its history", async () => {
    const page = await visit.open("/#level-4");
    const board = page.getByRole("region", { name: "Level 4:" });
    await playOn(board, solutions[4]!.slice(0, 4));
    for (const name of ["Hint", "Show a move"]) await board.getByRole("button", { name }).click();
    await board.getByRole("button", { name: "(tap this)" }).waitFor();
    expect(await allViolations(page, ".level-place")).toEqual([]);
    for (const name of [/Stage/, /no effect/, /History/]) {
      await board.getByRole("button", { name }).first().click();
      expect(await allViolations(page, ".level-place")).toEqual([]);
    }
  });

  test.each(gameLevels)(
    "no violations at all in level $number, at its start or its end",
    async ({ number, load }) => {
      const page = await visit.open(`/#level-${number}`);
      const board = page.getByRole("region", { name: `Level ${number}:` });
      await board.getByRole("button", { name: "Round 1" }).click();
      expect(await allViolations(page, ".level-place")).toEqual([]);
      await playRounds(board, await load());
      expect(await allViolations(page, ".level-place")).toEqual([]);
    },
  );

  test("no serious violations in the single-player game, before and after it ends", async () => {
    const page = await visit.open("/evening");
    await page.getByRole("button", { name: "Vote for it" }).click();
    // Axe measures the colours of a call when it has faded in.
    await page.getByRole("button", { name: "Vote for it" }).click({ trial: true });
    expect(await seriousViolations(page)).toEqual([]);
    for (const name of ["End the game and collect guesses", "One value"])
      await page.getByRole("button", { name }).click();
    await page.locator(".player").waitFor();
    expect(await seriousViolations(page)).toEqual([]);
  });

  test("a notebook with a word of 20,000 letters does not make the start page wider", async () => {
    const source = `# ${"x".repeat(20_000)}\n\n${"y".repeat(20_000)}`;
    const cells = [{ cell_type: "markdown", id: "title", metadata: {}, source }];
    const file = join(visit.folder, "00-data.ipynb");
    await writeFile(file, JSON.stringify({ cells, metadata: {}, nbformat: 4, nbformat_minor: 5 }));
    const page = await visit.open("/");
    await page.locator(".lessons .title", { hasText: "xxx" }).waitFor();
    for (const width of [390, 820, 1366]) {
      await page.setViewportSize({ width, height: 900 });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
    }
    await rm(file);
  });

  test("no serious violations in a fully run lesson or in the keyboard shortcuts dialog", async () => {
    const opened = await visit.openLesson(lesson);
    const { page } = opened;
    await opened.skipAll();
    await opened.showTools();
    await opened.click("Run all");
    await page.locator('.pill.kernel[data-status="busy"]').waitFor();
    await page.locator('.pill.kernel[data-status="idle"]').waitFor();
    expect(await seriousViolations(page)).toEqual([]);
    await page.getByRole("button", { name: "Keyboard shortcuts" }).click();
    await page.getByRole("dialog").waitFor();
    expect(await seriousViolations(page, "dialog")).toEqual([]);
  });

  test("no serious violations on an exercise page with a report and a failing run", async () => {
    const page = await visit.open("/exercises/acceptor");
    await page.getByRole("textbox", { name: "Your solution" }).press("Control+Enter");
    await page.getByText("This step breaks the promise rule.").first().waitFor();
    expect(await seriousViolations(page)).toEqual([]);
  });

  test("no serious violations in the counterexample explorer", async () => {
    const model = modelNamed("naive-first-come");
    const { script } = explore(model).violation!;
    const view = explorerHtml(explorerView(model, { script }).data);
    const file = join(visit.folder, "explorer.html");
    const head = '<!doctype html><html lang="en"><meta charset="utf-8"><title>Explorer</title>';
    // Without a background that is said in words, axe-core takes the dark page for a white one.
    const style = "<style>:root { color-scheme: light dark; background: Canvas; color: CanvasText }</style>";
    await writeFile(file, `${head}${style}<main>${view}</main></html>`);
    const page = await visit.open("/");
    await page.goto(pathToFileURL(file).href);
    await page.getByRole("button", { name: "Step back" }).click();
    expect(await seriousViolations(page)).toEqual([]);
  });
}

const seriousViolations = async (page: Page, part = "html"): Promise<readonly string[]> =>
  (await allViolations(page, part)).filter((violation) => /^(serious|critical) /.test(violation));

/** Each violation begins with its impact. */
async function allViolations(page: Page, part: string): Promise<readonly string[]> {
  const found = new Set<string>();
  await page.evaluate(axe.source);
  // The browser neither restyles nor lays out a cell that is off the screen, so axe would see old colours and overlapping cells.
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync("* { content-visibility: visible !important }");
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  });
  for (const [colorScheme, width] of displays) {
    // Axe would otherwise measure a legend while it fades in.
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.setViewportSize({ width, height: 900 });
    for (const violation of await violationsOn(page, part))
      found.add(`${violation} (${colorScheme}, ${width} px)`);
  }
  await page.emulateMedia({ reducedMotion: null });
  await page.setViewportSize({ width: 1280, height: 900 });
  return [...found];
}

async function violationsOn(page: Page, part: string): Promise<readonly string[]> {
  return page.evaluate(async (within) => {
    const { run } = (globalThis as unknown as { axe: typeof axe }).axe;
    const { violations } = await run(within, { resultTypes: ["violations"] });
    return violations.flatMap(({ id, impact, nodes }) =>
      nodes.map(
        ({ target, failureSummary = "" }) => `${impact} ${id} at ${target.join(" ")}: ${failureSummary}`,
      ),
    );
  }, part);
}
