import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from "vitest";
import type { Playback } from "../../../../src/figures/playback/data.ts";
import { written } from "../../../lessons/lessons.ts";
import { playsOf } from "../../../lessons/support/plays.ts";
import {
  gameType,
  levelIn,
  readNotebook,
  writeNotebook,
  type Cell,
} from "../../../../src/kernel/ipynb/index.ts";
import { isAsHandedOut, updatedCopy } from "../../../../src/lab/server/lessons/jupyter-copy.ts";
import { findDependencies } from "../../../../src/lab/shared/needed-cells.ts";
import { parseNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { gameLevels } from "../../../../src/course/levels/catalogue.ts";
import { solutions } from "../../../course/levels/solutions.ts";
import { folderOfSuite } from "../../../support/folders.ts";
import { needs } from "../../../support/needs.ts";
import { playOn, playRounds } from "../../../lab/e2e/board.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { finale, firstAttack, RepairOnPage, wholeGame } from "../../../lab/e2e/opening.ts";
import {
  command,
  documented,
  openNotebook,
  runAboveAndSave,
  runCell,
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

  // One begins with a level and the other with a player. games.slow.test.ts runs every game's cell alone, without a browser.
  test.each(written.filter(({ slug }) => /^0[12]-/.test(slug)))(
    "the first game of $slug is won in a fresh kernel by running only its cell",
    async ({ slug, notebook }) => {
      const bundles = notebook.cells.map((cell) =>
        (cell.cell_type === "code" ? cell.outputs : [])
          .flatMap((output) => ("data" in output ? [output.data] : []))
          .find((data) => gameType in data || levelIn(data["text/html"]) !== null),
      );
      const index = bundles.findIndex((data) => data !== undefined);
      // Another test needs an untouched copy, and a new name gets a new kernel.
      copyFileSync(join(home, `work/notebooks/${slug}.ipynb`), join(home, `work/fresh-${slug}.ipynb`));
      const page = await open(`fresh-${slug}.ipynb`);
      await runCell(page, index);
      const cell = page.locator(".jp-Cell").nth(index);
      const json = bundles[index]![gameType] as string | undefined;
      if (json === undefined) {
        const game = new RepairOnPage(page);
        await game.press(...wholeGame);
        await game.see("You have invented Paxos.");
      } else {
        const { answers } = playsOf(JSON.parse(json) as Playback).find(
          ({ ending }) => ending.grade === "met",
        )!;
        for (const name of answers) await cell.getByRole("button", { name }).click();
        await cell.getByText("Goal met.").waitFor();
      }
      await command(page, "notebook:show-cell-code");
      expect(await cell.locator(".jp-InputPrompt").first().textContent()).toBe("[1]:");
    },
  );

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
    expect(await page.locator(".jp-Cell").count()).toBe(2);

    await runAboveAndSave(page, 1);
    await game.see("You have invented Paxos.");
    await page.getByText("not recorded in your progress").waitFor();
  });

  test.each([
    [1366, 768, "Light"],
    [390, 844, "Dark"],
  ] as const)("the opening game is won by taps at %i × %i in the %s theme", async (width, height, theme) => {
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

  test("a level and a game play in a reopened notebook whose other outputs were cleared", async () => {
    const ids = ["three-wards", "by-hand-witness", "level-3", "level-4"];
    await run("cleared", "02-single-decree", ids);
    const saved = await readNotebook(join(home, "work/cleared.ipynb"));
    const page = await open("cleared.ipynb");
    for (const id of ["three-wards", "level-3"]) {
      await page
        .locator(".jp-Cell")
        .nth(saved.cells.findIndex((cell) => cell.id === id))
        .click({ position: { x: 40, y: 10 } });
      await command(page, "notebook:clear-cell-output");
    }
    await command(page, "notebook:shutdown-kernel");
    await command(page, "docmanager:save");
    const reopened = await open("cleared.ipynb");
    await reopened.getByRole("button", { name: "Promise, and report my vote at 1:0" }).click();
    await playOn(reopened.getByRole("region", { name: "Level 4:" }), solutions[4]!);
    await reopened.getByText("You broke it in").waitFor();
    expect(await reopened.locator(".paxoslab-player, .paxoslab-level").count()).toBe(2);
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

  // Level 14 is played on the same board as level 13.
  test.each(gameLevels.filter(({ number }) => number !== 14))(
    "level $number is won round by round",
    async ({ number, lesson, load }) => {
      const page = await run(`rounds-${number}`, lesson!, [`level-${number}`]);
      const board = page.getByRole("region", { name: `Level ${number}:` });
      await playRounds(board, await load());
      expect(await board.getByRole("button", { name: "Next round" }).count()).toBe(0);
    },
  );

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
    await outputOf(page).getByText("Error: no such ward").waitFor();
    expect(await outputOf(page).innerText()).not.toMatch(/Kurla is late|restart/);

    await command(page, "notebook:shutdown-kernel");
    await page.getByRole("switch", { name: "late" }).uncheck();
    await outputOf(page).getByText("The kernel has stopped or restarted.").waitFor();
    await command(page, "docmanager:save");
    const reopened = await open("knobs.ipynb");
    await outputOf(reopened).getByText("To change it, run the cells above").first().waitFor();
    expect(await reopened.getByRole("switch", { name: "late" }).count()).toBe(0);
  });

  /** Runs these cells in a notebook of their own. */
  async function withSliders(name: string, ...cells: readonly string[]) {
    const page = await run(name, "01-bmc-meeting", [], 'import { knob } from "paxoslab/figures";', ...cells);
    const cellAt = (index: number): Locator => page.locator(".jp-Cell").nth(index + 1);
    return {
      page,
      toEnd: async (label: string) => page.getByRole("slider", { name: label }).press("End"),
      shown: (text: string | RegExp): Locator =>
        page.locator(".jp-OutputArea").getByText(text).filter({ visible: true }),
      /** Replaces a cell's code and runs it. The cell after the given ones is empty. */
      async edit(index: number, code: string): Promise<void> {
        await cellAt(index).locator(".cm-content").fill(code);
        await runCell(page, index + 1);
      },
    };
  }

  test("a slider's cell sees the variables that it saw before, and leaves them as they are", async () => {
    const { toEnd, shown, edit } = await withSliders(
      "variables",
      'const wards = ["Bandra", "Kurla", "Andheri"]; let total = 100; const report = () => `${size} nodes`;',
      'total += 1; const size = knob("size", { from: 3, to: 9 }); total += size; console.log(report(), wards[0], total);',
      'let wards = ["X"];',
    );
    await toEnd("size");
    await shown("9 nodes Bandra 110").waitFor();
    await edit(3, 'wards = [...wards, "Y"]; console.log("after:", size, wards.join(), total);');
    await shown("after: 3 X,Y 104").waitFor();
  });

  test("a slider takes up an edit of a cell above it", async () => {
    const { toEnd, shown, edit } = await withSliders(
      "edited",
      'const ward = "Bandra";',
      'console.log(ward, knob("votes", { from: 1, to: 9 }));',
    );
    await edit(0, 'const ward = "Kurla";');
    await toEnd("votes");
    await shown("Kurla 9").waitFor();
  });

  test("a slider that is interrupted restores the variables, and one whose kernel has restarted says so", async () => {
    const { page, toEnd, shown, edit } = await withSliders(
      "interrupted",
      'const laps = knob("laps", { from: 1, to: 9 }); while (laps === 9);',
    );
    await toEnd("laps");
    await shown("Running…").waitFor();
    await command(page, "notebook:interrupt-kernel");
    await shown(/interrupted/i)
      .first()
      .waitFor();
    await edit(1, 'console.log("laps:", laps, knob("laps", { from: 2 }))');
    await shown("laps: 1 2").waitFor();
    await edit(1, "process.exit(1)");
    await page.getByRole("slider", { name: "laps" }).press("Home");
    await shown("The kernel no longer knows this cell.").waitFor();
  });

  test("a slider's range follows the slider that it depends on", async () => {
    const { toEnd, shown } = await withSliders(
      "ranges",
      'const n = knob("members", { from: 3, to: 9 }); console.log(knob("absent", { from: 0, to: n }), "of", n);',
    );
    await toEnd("members");
    await shown("0 of 9").waitFor();
    await toEnd("absent");
    await shown("9 of 9").waitFor();
  });

  const kindsOfOutput = [
    'const faults = knob("faults", { from: 1, to: 5 }); md`**Need ${2 * faults + 1}** nodes`',
    'console.log(`\\x1b[31mred ${knob("shade", { from: 1, to: 9 })}\\x1b[0m`)',
    `({ $schema: "https://vega.github.io/schema/vega-lite/v5.json", mark: "bar", encoding: { x: { field: "v", type: "quantitative" } },
      data: { values: [{ v: 1 }] }, width: knob("width", { from: 100, to: 600 }) })`,
  ];

  test("a slider redraws Markdown, coloured text and a Vega-Lite chart as JupyterLab draws them", async () => {
    const { page, toEnd, shown } = await withSliders("kinds", ...kindsOfOutput);
    for (const label of ["faults", "shade", "width"]) await toEnd(label);
    await shown("Need 11").and(page.locator("strong")).waitFor();
    await shown("red 9").and(page.locator(".ansi-red-fg")).waitFor();
    const chart = page.locator(".vega-embed canvas:visible");
    await expect.poll(async () => (await chart.boundingBox())?.width).toBeGreaterThan(600);
  });

  test("without access to JupyterLab's renderers, a slider redraws text, and reports what it cannot redraw", async () => {
    const { page, toEnd, shown } = await withSliders("no-renderers", ...kindsOfOutput);
    await page.evaluate(() => Reflect.deleteProperty(globalThis, "jupyterapp"));
    for (const label of ["faults", "shade", "width"]) await toEnd(label);
    await shown(/^red 9\s*$/).waitFor();
    await shown(/could not be updated.* text\/markdown /).waitFor();
    await shown(/could not be updated.*vegalite/).waitFor();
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

  test("a lesson that was only opened and saved keeps its merge base, and takes updates", async () => {
    const [path, file] = ["notebooks/04-duels.ipynb", join(home, "work/notebooks/04-duels.ipynb")];
    const original = readFileSync(file, "utf8");
    await command(await open(path), "docmanager:save");
    const saved = readFileSync(file, "utf8");
    expect(saved).not.toBe(original);
    const [copy, next] = [saved, original.replace("## Recap", "## Summary")].map((text) =>
      parseNotebook(text, path),
    );
    expect([isAsHandedOut(copy!), copy!.metadata["paxoslab"]]).toEqual([true, next!.metadata["paxoslab"]]);
    expect(JSON.stringify(updatedCopy(copy!, next!))).toContain("## Summary");
  });
});
