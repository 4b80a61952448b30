import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { answerTo, rounds } from "../src/course/repair/index.ts";
import { startLab } from "../src/lab/server/index.ts";
import { correctTables, tableFor } from "../test/course/repair/support.ts";
import { launchBrowser } from "../test/support/browser.ts";
import { RepairOnPage, rightCards } from "../test/lab/e2e/opening.ts";
import { formatSeconds, median } from "./measure.ts";
import { sized } from "./size.ts";

/** For each round, lines that are on no card. The checker defeats them all. */
const typedLines = [
  ['voters.includes("Kurla")'],
  ["plan === earlier"],
  ['heard ?? "drains"', 'heard === "pumps" ? heard : own'],
  [
    "attempt >= answered - 1",
    "String(attempt) >= String(answered)",
    "attempt >= answered || vote?.plan === plan",
  ],
  ["b.plan", "own"],
];

/** Times the checker's answers to the cards and to typed lines in Chromium. The same searches in Node are the peer. */
export async function repairs(): Promise<void> {
  const work = await mkdtemp(join(tmpdir(), "paxoslab-bench-"));
  const [lab, browser] = [await startLab({ port: 0, work }), await launchBrowser()];
  const [cards, typed, ratios]: [number[], number[], number[]] = [[], [], []];
  try {
    const page = await browser.newPage({ viewport: { width: 1366, height: 768 } });
    await page.goto(lab.url);
    const game = new RepairOnPage(page);
    const answer = async (button: string): Promise<number> => {
      const seconds = await game.button(button).evaluate(secondsToAnswer);
      await game.followHints();
      return seconds;
    };
    for (const [index, round] of sized(rounds, rounds.slice(0, 2)).entries()) {
      await game.attack(index + 1);
      await game.press("Write your own");
      for (const line of typedLines[index]!) {
        await game.board.getByRole("textbox").fill(line);
        typed.push(await answer("Let the checker attack it"));
        const start = performance.now();
        answerTo({
          level: 0,
          tables: [...correctTables(rounds.slice(0, index)), tableFor(round, line)],
        });
        const inNode = (performance.now() - start) / 1000;
        ratios.push(typed.at(-1)! / inNode);
        console.log(
          `${line}: ${formatSeconds(typed.at(-1)!)}, and its search in Node ${formatSeconds(inNode)}`,
        );
      }
      await game.press("Choose a ready-made rule");
      const wrong = round.cards.map(({ words }) => words).filter((words) => words !== rightCards[index]);
      for (const words of [...wrong, rightCards[index]!]) cards.push(await answer(words));
    }
    console.log(`slowest of ${cards.length} cards: ${formatSeconds(Math.max(...cards))}`);
    console.log(
      `median of ${typed.length} typed lines: ${formatSeconds(median(typed))}, ${median(ratios).toFixed(1)} times the search in Node; ` +
        `${typed.filter((seconds) => seconds > 2).length} took more than 2 s, and could be stopped`,
    );
  } finally {
    await browser.close();
    await lab.close();
    await rm(work, { recursive: true });
  }
}

/** Runs in the page, from a click until the checker's run is on the stage. */
async function secondsToAnswer(button: HTMLElement): Promise<number> {
  const root = button.getRootNode() as ShadowRoot;
  const start = performance.now();
  button.click();
  do await new Promise(requestAnimationFrame);
  while (root.querySelector(".choosing") || !root.querySelector(".stage"));
  return (performance.now() - start) / 1000;
}
