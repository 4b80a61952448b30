import { spawnSync } from "node:child_process";
import { copyFile, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { BrowserContextOptions, Locator } from "playwright-core";
import { assert, beforeEach, expect, onTestFinished, test } from "vitest";
import { isCopyOf } from "../../../../src/tools/board/taps.ts";
import { levelNumbered, levels } from "../../../../src/course/levels/index.ts";
import { buttonsFor, play, solutions } from "../../../course/levels/solutions.ts";
import { playOn } from "../board.ts";
import { afterRedraw } from "../../../support/browser.ts";
import { program } from "../../../support/program.ts";
import { describeLab } from "./suite.ts";
import { isHardToTap, movedTargets, targetsOn } from "./targets.ts";

describeLab("the game levels", (visit) => {
  beforeEach(async () => {
    // The previous test's last move may still be on its way to the disk. Reading the course waits for that write.
    const authorization = `token ${new URL(visit.lab.url).searchParams.get("token")}`;
    const response = await fetch(visit.address("/lab/api/course"), { headers: { authorization } });
    assert(response.ok, await response.text());
    await rm(join(visit.folder, "work/levels.json"), { force: true });
  });

  async function newPage(options: BrowserContextOptions = {}) {
    const page = await visit.browser.newPage(options);
    onTestFinished(async () => page.close());
    return page;
  }

  /** Opens a level for a new visitor. @param moves the game that their browser has saved. */
  async function openLevel(number: number, moves: readonly unknown[] = []): Promise<Locator> {
    const localStorage = [
      {
        name: `paxoslab:level:${number}`,
        value: JSON.stringify({ moves, best: null, playedAt: new Date() }),
      },
    ];
    const origins = [{ origin: new URL(visit.lab.url).origin, localStorage }];
    const page = await newPage({ storageState: { cookies: [], origins } });
    await page.goto(`${visit.lab.url}#level-${number}`);
    const board = page.getByRole("region", { name: `Level ${number}:` });
    await board.locator(".stage").first().waitFor();
    return board;
  }

  const scoreOn = async (board: Locator) => board.locator(".score").textContent();
  const captionOn = async (board: Locator) => board.locator("p.caption").textContent();

  test.each([
    ["laptop", { viewport: { width: 1366, height: 768 }, hasTouch: false }],
    ["phone", { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true }],
  ])("can all be won on a %s without scrolling, on large targets that stay in place", async (_, device) => {
    const page = await newPage({ ...device, reducedMotion: "no-preference" });
    const board = page.locator(".board");
    const scrolling = async () =>
      page.evaluate(() => ({ top: scrollY, width: document.documentElement.scrollWidth }));
    /** Taps the middle of a target, and returns the other targets that have moved as a result. */
    async function tap(name: RegExp) {
      const where = `${new URL(page.url()).hash}, before ${name}`;
      const before = await targetsOn(board);
      expect.soft(before.filter(isHardToTap), where).toEqual([]);
      const target = before.find((one) => name.test(one.name));
      assert(target?.isInView, where);
      const [x, y] = [target.x + target.width / 2, target.y + target.height / 2];
      await (device.hasTouch ? page.touchscreen.tap(x, y) : page.mouse.click(x, y));
      return movedTargets(
        before.filter((one) => one !== target),
        await targetsOn(board),
      );
    }

    await page.goto(visit.lab.url);
    await board.locator(".stage").waitFor();
    await page.evaluate(() => (location.hash = "#level-1"));
    for (const [number, moves] of Object.entries(solutions)) {
      if (number !== "1") await tap(/^Next level$/);
      await page
        .getByRole("region", { name: `Level ${number}:` })
        .locator(".stage")
        .first()
        .waitFor();
      await page.evaluate(async () => void (await document.fonts.ready));
      const { top } = await scrolling();
      if (device.hasTouch) await tap(/^Play$/);
      const names = moves.flatMap(buttonsFor);
      for (const name of names) {
        const where = `level ${number}, after ${name}`;
        const moved = await tap(name);
        // The winning tap makes room for the outcome.
        if (name !== names.at(-1)) expect.soft(moved, where).toEqual([]);
        expect.soft(await scrolling(), where).toEqual({ top, width: device.viewport.width });
      }
      expect(await board.locator(".outcome").textContent()).toContain(
        `You broke it in ${moves.length} moves`,
      );
    }
    await page.reload();
    await board.getByText("You broke it").waitFor();
    expect(await page.getByText("✓ won in").count()).toBe(levels.length);
  });

  test("bring all of their controls into view when a visitor on a phone presses Play", async () => {
    const page = await newPage({ viewport: { width: 390, height: 844 }, reducedMotion: "reduce" });
    await page.goto(`${visit.lab.url}#level-3`);
    await playOn(page.locator(".board"), []);
    expect((await targetsOn(page.locator(".board"))).filter(isHardToTap)).toEqual([]);
  });

  test("mark the item that a hint describes, and are won by following the hints", async () => {
    const board = await openLevel(3);
    const marked = board.getByRole("button", { name: "(tap this)" });
    await board.getByRole("button", { name: "Hint" }).click();
    for (let hints = 0; !(await board.getByText("You broke it").isVisible()); hints++) {
      expect(hints).toBeLessThan(15);
      await board.getByRole("button", { name: "Show a move" }).click();
      const name = (await marked.getAttribute("title"))!;
      expect(await captionOn(board)).toContain(name.replace(" (tap this)", "."));
      await marked.click();
    }
  });

  test("name and mark the tap after which they cannot be won, and offer to take it back", async () => {
    const board = await openLevel(3);
    await playOn(board, solutions[3]!.slice(1));
    const mistake = board.getByRole("row").filter({ hasText: "(mistake)" });
    expect(await mistake.getByRole("rowheader").textContent()).toBe("Andheri");
    expect(await captionOn(board)).toMatch(
      /^You can no longer win, because you chose to deliver the prepare .* from Kurla to Andheri, and its reply\.$/,
    );
    await board.getByRole("button", { name: "Take it back" }).click();
    expect([await scoreOn(board), await mistake.count()]).toEqual(["2 moves · aim for 4", 0]);
    await playOn(board, [
      ["Bandra", "to accept", "Bandra", "Andheri"],
      ["Kurla", "prepare", "Andheri"],
      ["Kurla", "to accept", "Kurla", "Andheri"],
    ]);
    await board.getByText("You broke it").waitFor();
  });

  test("explain on the stage why a message has no effect, without counting a move", async () => {
    const board = await openLevel(4);
    await playOn(board, solutions[4]!.slice(0, 4));
    await board.getByRole("button", { name: "Stage" }).click();
    await board.getByRole("button", { name: /prepare .* from Bandra to Andheri \(no effect\)/ }).click();
    expect(await captionOn(board)).toContain("1:0 is below my promise, 1:1.");
    expect(await scoreOn(board)).toBe("4 moves · aim for 6");
  });

  test("refuse a proposal in a closed box, and give a hint after that", async () => {
    const board = await openLevel(5);
    await playOn(board, solutions[5]!.slice(0, 4));
    await board.getByRole("button", { name: "(no effect)" }).first().click();
    await board.getByRole("cell", { name: "closed, refused" }).waitFor({ state: "attached" });
    await board.getByRole("button", { name: "Hint" }).click();
    expect(await captionOn(board)).toBe((await levelNumbered(5).load()).nudge);
  });

  test("show after a win why the correct code withstands the same moves", async () => {
    const board = await openLevel(4);
    await playOn(board, solutions[4]!);
    await board.getByRole("button", { name: "Try the correct code" }).click();
    expect(await captionOn(board)).toMatch(/^Kurla .*‘1:0 is below my promise, 1:1\.’/);
  });

  test("can be won with the arrow keys and Enter", async () => {
    const board = await openLevel(3);
    const { keyboard } = board.page();
    await board.locator("button.item").first().focus();
    await playOn(board, solutions[3]!, async (button) => {
      const goal = (await button.boundingBox())!;
      for (let presses = 0; !(await button.evaluate((element) => element.matches(":focus"))); presses++) {
        expect(presses).toBeLessThan(8);
        const { x, y } = (await board.locator(":focus").boundingBox())!;
        if (y === goal.y) await keyboard.press(x < goal.x ? "ArrowRight" : "ArrowLeft");
        else await keyboard.press(y < goal.y ? "ArrowDown" : "ArrowUp");
      }
      await keyboard.press("Enter");
    });
    expect(await board.locator(":focus").textContent()).toBe("Try the correct code");
  });

  test("animate a tap, unless the visitor prefers reduced motion", async () => {
    const board = await openLevel(3);
    const animationsOfTap = async () =>
      board
        .getByRole("button", { name: /^Deliver / })
        .first()
        .evaluate(async (button: HTMLElement) => {
          const root = button.getRootNode() as ShadowRoot;
          button.click();
          // Preact renders in a microtask.
          await Promise.resolve();
          return root.getAnimations().length;
        });
    await board.page().emulateMedia({ reducedMotion: "reduce" });
    expect(await animationsOfTap()).toBe(0);
    await board.getByRole("button", { name: "Undo" }).click();
    await board.page().emulateMedia({ reducedMotion: "no-preference" });
    expect(await animationsOfTap()).toBeGreaterThan(0);
  });

  const winOfLevel4 = async () => play((await levelNumbered(4).load()).model, solutions[4]!).moves;

  test("resume a saved game that no longer fits after its last possible move", async () => {
    const withoutKurlasRequest = (await winOfLevel4()).toSpliced(2, 1);
    const board = await openLevel(4, withoutKurlasRequest);
    expect(await captionOn(board)).toContain("Your saved game no longer fits this level");
    expect(await scoreOn(board)).toBe("2 moves · aim for 6");
  });

  test("resume a game of an earlier release, which delivered all copies of a message before any reply", async () => {
    const moves = (await winOfLevel4())
      .slice(0, 4)
      .map((move) => [
        ...move.filter((action) => isCopyOf(move[0], action)),
        ...move.filter((action) => !isCopyOf(move[0], action)),
      ]);
    const board = await openLevel(4, moves);
    expect(await scoreOn(board)).toBe("4 moves · aim for 6");
    await playOn(board, solutions[4]!.slice(4));
    await board.getByText("You broke it in 6 moves").waitFor();
  });

  test("can be won in a lesson with Tab and Enter alone, which reveals the next level", async () => {
    const file = "02-single-decree.ipynb";
    await copyFile(join(import.meta.dirname, "../../../../notebooks", file), join(visit.folder, file));
    const page = await visit.open("/lessons/02-single-decree#cell:level-3");
    const board = page.getByRole("region", { name: "Level 3:" });
    await board.locator("button.item").first().focus();
    const below = page.getByRole("region", { name: "Level 4:" });
    expect(await below.isVisible()).toBe(false);
    await playOn(board, solutions[3]!, async (button) => {
      for (let tabs = 0; !(await button.evaluate((element) => element.matches(":focus"))); tabs++) {
        expect(tabs).toBeLessThan(12);
        const isAhead = await button.evaluate((element) => {
          const focused = (element.getRootNode() as ShadowRoot).activeElement!;
          return focused.compareDocumentPosition(element) === Node.DOCUMENT_POSITION_FOLLOWING;
        });
        await page.keyboard.press(isAhead ? "Tab" : "Shift+Tab");
      }
      await page.keyboard.press("Enter");
    });
    await below.waitFor();
  });

  test("stay in place in a lesson when a win adds its outcome", async () => {
    const file = "02-single-decree.ipynb";
    await copyFile(join(import.meta.dirname, "../../../../notebooks", file), join(visit.folder, file));
    const page = await visit.open("/lessons/02-single-decree#cell:level-4");
    await page.setViewportSize({ width: 1366, height: 768 });
    await page.locator("[data-drawn=true]").waitFor();
    const board = page.getByRole("region", { name: "Level 4:" });
    await playOn(board, solutions[4]!.slice(0, -1));
    await board.evaluate((element) =>
      scrollBy({ top: element.getBoundingClientRect().top - 70, behavior: "instant" }),
    );
    const before = await board.locator(".stage").boundingBox();
    await playOn(board, solutions[4]!.slice(-1));
    await board.getByText("You broke it").waitFor();
    await afterRedraw(page);
    expect(await board.locator(".stage").boundingBox()).toEqual(before);
  });
});

describeLab("the game board", (visit) => {
  test("writes schedules that pass find-the-bug, and follows the editor", async () => {
    const page = await visit.open("/exercises/find-the-bug");
    const board = page.locator(".board");
    await board.getByRole("button", { name: "Start again" }).click();
    const opening = solutions[4]!.slice(0, 4).with(1, ["Bandra", "prepare", "Bandra", "Andheri"]);
    const wins = { acceptor: [...opening, ...solutions[7]!], disk: solutions[5]!, proposer: solutions[6]! };
    for (const [name, moves] of Object.entries(wins)) {
      await board.getByRole("button", { name, exact: true }).click();
      expect(await board.locator(":focus").allTextContents()).toEqual([name]);
      await playOn(board, moves);
    }
    await page.getByRole("button", { name: /^Check/ }).click();
    await page.getByText("best 10 of 10").waitFor();
    const file = join(visit.exercises, "find-the-bug/find-the-bug.ts");
    await writeFile(file, (await readFile(file, "utf8")).replace("timer Bandra", "timer Kurla"));
    await expect
      .poll(async () => board.locator("p.caption").textContent())
      .toContain("Kurla has no timer running");
  });

  const explore = async (name: string, source: string | Buffer) => {
    await writeFile(join(visit.folder, `${name}.ts`), source);
    const args = [
      program,
      "verify",
      `${name}.ts`,
      "--no-types",
      "--max-states",
      "50",
      "--explore",
      `${name}.html`,
    ];
    const { stderr } = spawnSync(process.execPath, args, { cwd: visit.folder, encoding: "utf8" });
    return { stderr, page: await visit.open(pathToFileURL(join(visit.folder, `${name}.html`)).href) };
  };
  const paxos = `import { singleDecreeModel } from "paxoslab/verify";
    const model = singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2, crashes: 1 });
    export default { ...model, protocol: { ...model.protocol, name: "<!--<script></script>" } };`;

  test.each(["utf8", "utf16le"] as const)(
    "of verify --explore follows a long run of a model in %s",
    async (encoding) => {
      const { page } = await explore(encoding, Buffer.from(`\uFEFF${paxos}`, encoding));
      await playOn(page.locator(".board"), solutions[4]!);
      expect(await page.locator(".stake").textContent()).toBe("<!--<script></script>, step by step");
      await page.getByRole("button", { name: "History" }).click();
      expect(await page.locator("strong.milestone").textContent()).toBe(" ★ chosen: Kurla's plan");
      await page.getByRole("button", { name: "Stage" }).click();
      await page.getByText("other events can happen next").click();
      await page.getByRole("button", { name: "Kurla crashes.", exact: true }).click();
      await page.getByRole("button", { name: "Restart Kurla", exact: true }).waitFor();
    },
  );

  test("of verify --explore reports a step that throws beyond the search, and Undo recovers", async () => {
    const { page } = await explore(
      "throws",
      `import { singleDecreeModel } from "paxoslab/verify";
      const model = singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2, crashes: 1 });
      function step(state, input, ...rest) {
        if (input.message?.kind === "accept") throw new Error("Phase 2 is not written yet.");
        return model.protocol.step(state, input, ...rest);
      }
      export default { ...model, protocol: { ...model.protocol, step } };`,
    );
    const board = page.locator(".board");
    await playOn(board, solutions[4]!.slice(0, 2));
    expect(await board.getByRole("alert").textContent()).toContain("Phase 2 is not written yet.");
    await board.getByRole("button", { name: "Undo" }).click();
    await board.getByRole("button", { name: /prepare .* from Bandra to Kurla$/ }).waitFor();
    expect(await board.getByRole("alert").count()).toBe(0);
  });

  test("falls back to precomputed states, with a warning, if the model needs Node", async () => {
    const { page, stderr } = await explore("node", `import { cpus } from "node:os"; cpus(); ${paxos}`);
    expect(stderr).toContain("the model does not load in a browser: it needs “node:os”");
    await page.getByText("events can happen next").waitFor();
  });
});
