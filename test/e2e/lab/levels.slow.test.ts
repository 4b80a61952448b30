import { spawnSync } from "node:child_process";
import { copyFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { solutions } from "../../course/board/solutions.ts";
import { playOn } from "../board.ts";
import { program } from "../program.ts";
import { describeLab } from "./suite.ts";

describeLab("the game levels", (visit) => {
  test("can all be won by touch at 390 pixels, and the start page keeps the results", async () => {
    const page = await visit.browser.newPage({ viewport: { width: 390, height: 800 }, hasTouch: true });
    await page.goto(visit.lab.url);
    await page.getByRole("link", { name: "1 · First come" }).tap();
    for (const [number, moves] of Object.entries(solutions)) {
      if (number !== "1") await page.getByRole("link", { name: "Next level" }).tap();
      await playOn(page.getByRole("region", { name: `Level ${number}:` }), moves, async (button) =>
        button.tap(),
      );
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
    }
    await page.reload();
    await page.getByText("With the correct line, the same moves go differently at step 1.").waitFor();
    expect(await page.getByText("✓ won in").count()).toBe(13);
    await page.close();
  });

  test("warn when they can no longer be won, and offer to undo the moves since the mistake", async () => {
    const board = (await visit.open("/")).locator(".board");
    await playOn(board, solutions[3]!.slice(1));
    await board.getByText("Since move 2, this level can no longer be won.").waitFor();
    await board.getByRole("button", { name: "Take back 2 moves" }).click();
    expect(await board.locator(".score").textContent()).toBe("1 move · par 4");
  });

  test("can be won in a lesson with Tab and Enter alone, which reveals the text below", async () => {
    const file = "01-bmc-meeting.ipynb";
    await copyFile(join(import.meta.dirname, "../../../notebooks", file), join(visit.folder, file));
    const page = await visit.open("/lessons/01-bmc-meeting#cell:level-2");
    const board = page.getByRole("region", { name: "Level 2:" });
    await board.getByRole("list").focus();
    const below = page.getByText("The full meeting fares no better.");
    expect(await below.isVisible()).toBe(false);
    await playOn(board, solutions[2]!, async (button) => {
      for (let tabs = 0; !(await button.evaluate((element) => element.matches(":focus"))); tabs++) {
        expect(tabs).toBeLessThan(12);
        await page.keyboard.press("Tab");
      }
      await page.keyboard.press("Enter");
    });
    await below.waitFor();
  });

  test("stay in place when a win adds the replay below them", async () => {
    const file = "02-single-decree.ipynb";
    await copyFile(join(import.meta.dirname, "../../../notebooks", file), join(visit.folder, file));
    const page = await visit.open("/lessons/02-single-decree#cell:level-4");
    await page.setViewportSize({ width: 1366, height: 768 });
    const board = page.getByRole("region", { name: "Level 4:" });
    await playOn(board, solutions[4]!.slice(0, -1));
    await board.evaluate((element) =>
      scrollBy({ top: element.getBoundingClientRect().top - 70, behavior: "instant" }),
    );
    await playOn(board, solutions[4]!.slice(-1));
    await page.getByText("the same moves go differently").waitFor();
    await page.evaluate(async () => new Promise(requestAnimationFrame));
    expect((await board.getByText("You broke it").boundingBox())!.y).toBeGreaterThan(200);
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
      await playOn(board, moves);
    }
    await page.getByRole("button", { name: /^Check/ }).click();
    await page.getByText("best 10 of 10").waitFor();
    const file = join(visit.exercises, "find-the-bug/find-the-bug.ts");
    await writeFile(file, (await readFile(file, "utf8")).replace("timer Bandra", "timer Kurla"));
    await expect
      .poll(async () => board.locator(".advice").textContent())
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
      expect(await page.locator("strong.milestone").textContent()).toBe("★ chosen: Kurla's plan");
      await page.getByText("other events can happen next").click();
      await page.getByRole("button", { name: "Kurla crashes.", exact: true }).click();
      await page.getByRole("button", { name: "Restart", exact: true }).waitFor();
    },
  );

  test("falls back to precomputed states, with a warning, if the model needs Node", async () => {
    const { page, stderr } = await explore("node", `import { cpus } from "node:os"; cpus(); ${paxos}`);
    expect(stderr).toContain("the model does not load in a browser: it needs “node:os”");
    await page.getByText("events can happen next").waitFor();
  });
});
