import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { readNotebook, writeNotebook, type Cell } from "../../../../src/kernel/ipynb/index.ts";
import { byCells } from "../../../../src/lab/server/lessons/by-cells.ts";
import { findDependencies } from "../../../../src/lab/shared/needed-cells.ts";
import { digestOf } from "../../../../src/judge/study/stubs.ts";
import { gameLevels } from "../../../../src/course/levels/catalogue.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { folderOfSuite } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { inTurn } from "../../../support/turns.ts";
import { playOn, playRounds } from "../../../lab/e2e/board.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { finale, firstAttack, RepairOnPage, wholeGame } from "../../../lab/e2e/opening.ts";
import {
  command,
  documented,
  openNotebook,
  runAboveAndSave,
  startJupyterLab,
  whyNoJupyterLab,
  type RunningServer,
} from "./running-jupyterlab.ts";

describe("in JupyterLab", { timeout: 240_000, ...needs(whyNoJupyterLab, whyNoBrowser) }, () => {
  const home = folderOfSuite();
  let server: RunningServer;
  let browser: Browser;
  beforeAll(async () => {
    [server, browser] = await Promise.all([startJupyterLab(home, documented("jupyter")), launchBrowser()]);
  });
  afterAll(async () => Promise.all([server.stop(), browser.close()]));

  async function open(path: string): Promise<Page> {
    const page = await browser.newPage({
      viewport: { width: 1366, height: 900 },
      reducedMotion: "reduce",
      hasTouch: true,
    });
    page.setDefaultTimeout(30_000);
    const [errors, foreign] = [[] as string[], [] as string[]];
    page.on("pageerror", ({ message, stack }) => /\/static\/lab\//.test(stack ?? "") || errors.push(message));
    page.on("request", (request) => request.url().includes(server.url.origin) || foreign.push(request.url()));
    onTestFinished(async () => {
      await page.close();
      expect({ errors, foreign }).toEqual({ errors: [], foreign: [] });
    });
    await openNotebook(page, server, path);
    return page;
  }

  /** Runs a notebook of its own with some cells of a lesson and their dependencies, and with further code after them. */
  async function run(name: string, lesson: string, ids: readonly string[], ...more: readonly string[]) {
    const copy = await readNotebook(join(home, "work/notebooks", `${lesson}.ipynb`));
    const added = [...more, ""].map(
      (source) => ({ cell_type: "code", source, metadata: {}, outputs: [], execution_count: null }) as const,
    );
    const code = copy.cells.filter((cell) => cell.cell_type === "code");
    const wanted = code.filter(({ id }) => ids.includes(id!));
    const needed = new Set<Cell>([...findDependencies(code, ...wanted), ...wanted]);
    const cells = [...copy.cells.filter((cell) => needed.has(cell)), ...added];
    await writeNotebook(join(home, "work", `${name}.ipynb`), { ...copy, cells });
    const page = await open(`${name}.ipynb`);
    await runAboveAndSave(page, cells.length - 1);
    return page;
  }

  test("the opening game is won with cards and a typed rule, and resumes when its cell is run again", async () => {
    const page = await run("opening", "01-bmc-meeting", ["beat-the-checker"]);
    const game = new RepairOnPage(page);
    await game.press(...firstAttack, "Repair it", "Write your own");
    // Outside an editor, JupyterLab takes a, b and x for commands.
    await game.board.getByRole("textbox").pressSequentially("Math.max(voters.length, 0) > 1 // ab");
    await game.press("Let the checker attack it");
    await game.bounce(1);
    await game.win(2, 5);
    await game.press(...finale);
    await game.see("You have invented Paxos.");
    expect(await page.locator(".jp-Cell").count()).toBe(3);

    await runAboveAndSave(page, 2);
    await game.see("You have invented Paxos.");
    await page.getByText("not recorded in your progress").waitFor();
  });

  test.each(
    inTurn([
      [1366, 768, "Light"],
      [1366, 768, "Dark"],
      [390, 844, "Light"],
      [390, 844, "Dark"],
    ] as const),
  )("the opening game is won by taps at %i × %i in the %s theme", async (width, height, theme) => {
    const page = await run(`tapped-${width}-${theme}`, "01-bmc-meeting", ["beat-the-checker"]);
    await page.setViewportSize({ width, height });
    // A narrow window has no room for the file browser.
    if (width < 800) await command(page, "application:toggle-left-area");
    await command(page, "apputils:change-theme", { theme: `JupyterLab ${theme}` });
    const game = new RepairOnPage(page, undefined, async (button) => button.tap());
    await game.press(...wholeGame);
    await game.see("You have invented Paxos.");
    await command(page, "apputils:change-theme", { theme: "JupyterLab Light" });
  });

  test("a level gives a hint from the checker, and is won", async () => {
    const page = await run("level", "02-single-decree", ["level-3", "level-4"]);
    const [third, fourth] = [
      page.getByRole("region", { name: "Level 3:" }),
      page.getByRole("region", { name: "Level 4:" }),
    ];
    await third.getByRole("button", { name: "Hint" }).click();
    await third.getByRole("button", { name: "Show a move" }).click();
    await third.getByText("tap this", { exact: true }).waitFor();
    await playOn(fourth, solutions[4]!);
    await fourth.getByText("You broke it in").waitFor();
  });

  test.each(gameLevels)("level $number is won round by round", async ({ number, lesson, load }) => {
    const page = await run(`rounds-${number}`, lesson!, [`level-${number}`]);
    const board = page.getByRole("region", { name: `Level ${number}:` });
    await playRounds(board, await load());
    expect(await board.getByRole("button", { name: "Next round" }).count()).toBe(0);
  });

  test("a slider redraws its figure, and changes neither the notebook nor its variables", async () => {
    const page = await run("slider", "01-bmc-meeting", ["majority-run"]);
    const figure = async () => page.locator(".paxoslab-drawing:visible > img").getAttribute("alt");
    const first = await figure();
    expect(first).toContain("110");
    const slider = page.getByRole("slider", { name: "seed" });
    await slider.click({ position: { x: 100, y: 8 } });
    await expect.poll(figure).not.toBe(first);
    await slider.press("Home");
    for (let seed = 1; seed < 4; seed++) await slider.press("ArrowRight");
    await expect.poll(figure).toBe(first);
    await slider.press("ArrowRight");
    await expect.poll(figure).not.toBe(first);

    const last = page.locator(".jp-Cell").last();
    await last.locator(".cm-content").fill("tally.drains");
    await page.keyboard.press("Control+Enter");
    await last.locator(".jp-OutputArea-output").getByText("110").waitFor();
    expect(await last.locator(".jp-InputPrompt").textContent()).toBe("[3]:");
  });

  const outputOf = (page: Page): Locator => page.locator(".jp-OutputArea").first();

  test("a switch and a menu work together, report an error, and give way to text once the kernel is gone", async () => {
    const page = await run(
      "knobs",
      "01-bmc-meeting",
      [],
      `import { knob } from "paxoslab/figures";
      const [ward, isLate] = [knob("ward", ["Bandra", "Kurla", "</script>"]), knob("late", false)];
      if (ward.length > 6) throw new Error("no such ward");
      \`\${ward} is \${isLate ? "late" : "on time"}\``,
    );
    await page.getByRole("combobox", { name: "ward" }).selectOption("Kurla");
    await page.getByRole("switch", { name: "late" }).check();
    await outputOf(page).getByText("Kurla is late").waitFor();
    expect(await outputOf(page).getByText("Bandra is on time").isVisible()).toBe(false);
    await page.getByRole("combobox", { name: "ward" }).selectOption("</script>");
    await outputOf(page).getByText("The figure could not be updated. Error: no such ward.").waitFor();

    await command(page, "notebook:shutdown-kernel");
    await page.getByRole("switch", { name: "late" }).uncheck();
    await outputOf(page).getByText("The kernel has stopped or restarted.").waitFor();
    await command(page, "docmanager:save");
    const reopened = await open("knobs.ipynb");
    await outputOf(reopened).getByText("To change it, edit").first().waitFor();
    expect(await reopened.getByRole("switch", { name: "late" }).count()).toBe(0);
  });

  test("the text of a chart and of a game's vote sheet follows a change of theme", async () => {
    const page = await run("theme", "01-bmc-meeting", ["beat-the-checker", "absent-experiment"]);
    const texts = [
      page.locator(".xtick text").first(),
      page.locator(".board text").getByText("Kurla").first(),
    ];
    const areLight = async () =>
      Promise.all(
        texts.map(async (text) =>
          text.evaluate((one) => Number(/\d+/.exec(getComputedStyle(one).fill)) > 128),
        ),
      );
    expect(await areLight()).toEqual([false, false]);
    await command(page, "apputils:change-theme", { theme: "JupyterLab Dark" });
    await expect.poll(areLight, { timeout: 30_000 }).toEqual([true, true]);
    await command(page, "apputils:change-theme", { theme: "JupyterLab Light" });
  });

  test("a lesson that was only opened and saved still takes updates, also if 0.4.0 handed it out", async () => {
    const [path, file] = ["notebooks/04-duels.ipynb", join(home, "work/notebooks/04-duels.ipynb")];
    const original = readFileSync(file, "utf8");
    await command(await open(path), "docmanager:save");
    const saved = readFileSync(file, "utf8");
    expect(saved).not.toBe(original);
    const next = original.replace("## Recap", "## Summary");
    for (const recorded of [byCells.digestOf(original), digestOf(original)])
      expect(byCells.stateOf(saved, next, recorded)).toBe("outdated");
  });
});
