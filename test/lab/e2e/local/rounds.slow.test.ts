import { readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import type { BrowserContextOptions, Locator } from "playwright-core";
import { assert, beforeEach, expect, onTestFinished, test } from "vitest";
import { gameLevelNumbered, gameLevels } from "../../../../src/course/levels/catalogue.ts";
import { play } from "../../../course/levels/solutions.ts";
import { smallQuorums } from "../../../released/pbft-level.ts";
import { playRounds } from "../board.ts";
import { describeLab } from "./suite.ts";
import { isHardToTap, targetsOn } from "./targets.ts";

describeLab("the levels that have rounds", (visit) => {
  const file = () => join(visit.folder, "work/levels.json");
  const stored = async (number: number) => JSON.parse(await readFile(file(), "utf8")).levels[number];

  beforeEach(async () => {
    // The previous test's last move may still be on its way to the disk. Reading the course waits for that write.
    const authorization = `token ${new URL(visit.lab.url).searchParams.get("token")}`;
    const response = await fetch(visit.address("/lab/api/course"), { headers: { authorization } });
    assert(response.ok, await response.text());
    await rm(file(), { force: true });
  });

  /** Opens a level for a new visitor. @param saved the result that their browser has saved. */
  async function open(number: number, device: BrowserContextOptions = {}, saved?: object): Promise<Locator> {
    const localStorage = saved ? [{ name: `paxoslab:level:${number}`, value: JSON.stringify(saved) }] : [];
    const origins = [{ origin: new URL(visit.lab.url).origin, localStorage }];
    const page = await visit.browser.newPage({ ...device, storageState: { cookies: [], origins } });
    onTestFinished(async () => page.close());
    await page.goto(`${visit.lab.url}#level-${number}`);
    const board = page.getByRole("region", { name: `Level ${number}:` });
    await board.locator(".stage").waitFor();
    return board;
  }

  const press = async (board: Locator, ...names: string[]) => {
    for (const name of names) await board.getByRole("button", { name, exact: true }).click();
  };
  const captionOn = async (board: Locator) => board.locator("p.caption").textContent();

  const devices = {
    laptop: { viewport: { width: 1366, height: 768 }, hasTouch: false },
    phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
  };

  test.each(
    gameLevels.flatMap((level) =>
      Object.entries(devices).map(([name, device]) => ({ ...level, name, device })),
    ),
  )(
    "level $number is won on a $name without scrolling, on large targets, and stays won",
    async ({ number, load, device }) => {
      const board = await open(number, { ...device, reducedMotion: "reduce" });
      const page = board.page();
      await playRounds(board, await load(), async (button) => {
        const { x, y, width, height } = (await button.boundingBox())!;
        expect(y + height, (await button.textContent())!).toBeLessThanOrEqual(device.viewport.height);
        expect((await targetsOn(board)).filter((one) => one.isInView && isHardToTap(one))).toEqual([]);
        const middle = [x + width / 2, y + height / 2] as const;
        await (device.hasTouch ? page.touchscreen.tap(...middle) : page.mouse.click(...middle));
      });
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(device.viewport.width);
      await page.reload();
      await board.locator(".triumph").waitFor();
      await press(board, "Round 1");
      expect(await page.getByRole("link", { name: `${number} · ` }).textContent()).toContain("✓ won");
    },
  );

  test.each(gameLevels)("level $number is won with Tab and Enter alone", async ({ number, load }) => {
    const board = await open(number);
    const { keyboard } = board.page();
    await board.locator("button.item").first().focus();
    await playRounds(board, await load(), async (button) => {
      for (let tabs = 0; !(await button.evaluate((element) => element.matches(":focus"))); tabs++) {
        expect(tabs).toBeLessThan(8);
        const isAhead = await button.evaluate((element) => {
          const focused = (element.getRootNode() as ShadowRoot).activeElement!;
          return (focused.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
        });
        await keyboard.press(isAhead ? "Tab" : "Shift+Tab");
      }
      await keyboard.press("Enter");
    });
    await expect.poll(async () => (await stored(number)).best).toBeGreaterThan(0);
  });

  test("tell a screen reader what is in each box, and why a tap was refused", async () => {
    const board = await open(13);
    await press(board, "Round 2", "Propose the drains to Kurla", "Propose the pumps to Kurla");
    expect(await board.getByRole("table").ariaSnapshot()).toMatchSnapshot();
    expect(await board.getByRole("status").first().textContent()).toContain("(line B)");
  });

  test("are completed by following the hints, and offer to take back the tap that made that impossible", async () => {
    const board = await open(14);
    const [drains, other] = ["Andheri", "Bandra"].map((name) => `Give ${name} the prepares for the drains`);
    await press(board, drains!, other!, "Let Dadar time out", "Propose the pumps to Dadar");
    expect(await captionOn(board)).toMatch(/\(line C\)\. You cannot complete the round from here\.$/);
    await press(board, "Take it back", "Hint");
    expect(await captionOn(board)).toBe((await gameLevelNumbered(14)!.load()).rounds[0]!.nudge);
    for (let hints = 0; hints < 5; hints++) {
      await press(board, "Show a move");
      await board.getByRole("cell", { name: "(tap this)" }).getByRole("button").click();
    }
    await board.getByText("The replicas disagree.").waitFor();
    expect((await stored(14)).best).toBeNull();
  });

  test("resume a game that no longer fits after its last possible tap", async () => {
    const moves = [
      { kind: "round", id: "three" },
      ...["Kurla drains", "Dadar pumps"].map((id) => ({ kind: "tap", id })),
    ];
    const board = await open(13, {}, { moves: moves.map((action) => [action]), best: null });
    expect(await captionOn(board)).toContain("Your saved game no longer fits this level");
    await press(board, "Give Kurla the prepares for the drains");
  });

  test("open the win that an earlier release saved in level 13, and keep it won", async () => {
    const { moves } = play(smallQuorums(), [
      ["Bandra", "of “drains”", "Kurla"],
      ["Bandra", "(“drains”)", "Kurla"],
      ["Bandra", "of “pumps”", "Andheri"],
      ["Bandra", "(“pumps”)", "Andheri"],
    ]);
    const board = await open(13, {}, { moves, best: 4 });
    await board.getByText("Two quorums of two need not have a correct replica in common.").waitFor();
    await press(board, "Undo");
    await board.page().reload();
    await press(board, "Give Andheri the prepares for the pumps", "Next round");
    await expect.poll(async () => stored(13)).toMatchObject({ moves: [[{ id: "four" }]], best: 4 });
  });
});
