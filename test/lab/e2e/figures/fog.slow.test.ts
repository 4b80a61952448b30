import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { playbackHtml } from "../../../../src/figures/playback/html.ts";
import type { Move, Playback } from "../../../../src/figures/player/index.ts";
import { gameType } from "../../../../src/kernel/ipynb/lesson.ts";
import { readNotebook } from "../../../../src/kernel/ipynb/index.ts";
import { launchBrowser, whyNoBrowser } from "../../../support/browser.ts";
import { needs } from "../../../support/needs.ts";

const notebooks = join(import.meta.dirname, "../../../../notebooks");

/** The games that stand open in a lesson, by cell. */
async function gamesIn(lesson: string): Promise<readonly (readonly [cell: string, game: Playback])[]> {
  const { cells } = await readNotebook(join(notebooks, lesson));
  return cells.flatMap((cell) =>
    (cell.cell_type === "code" ? cell.outputs : []).flatMap((output) => {
      const data = "data" in output ? output.data[gameType] : undefined;
      return typeof data === "string" ? [[cell.id!, JSON.parse(data) as Playback] as const] : [];
    }),
  );
}

/** Up to each question, the moves of the run as the protocol goes. */
function questionsOf({ situations }: Playback): readonly (readonly Move[])[] {
  const questions: (readonly Move[])[] = [];
  const moves: Move[] = [];
  for (let at = situations[0]!; at.moves.length > 0; at = situations[moves.at(-1)!.to]!) {
    if (at.question !== undefined) questions.push([...moves]);
    moves.push(at.moves.find(({ isRule }) => isRule) ?? at.moves[0]!);
  }
  return questions;
}

/** What the learner's node has not seen. */
const secretsOf = ({ title, note, you }: Playback, moves: readonly Move[]): readonly string[] => [
  title,
  ...(note === undefined ? [] : [note]),
  ...moves.flatMap(({ lane, text, loss, milestone }) => [
    ...(lane === you ? [] : [text]),
    ...[loss, milestone].filter((told) => told !== undefined),
  ]),
];

/** As a lesson shows them: each turn of the course is played by the protocol's answers. */
describe(
  "the games in a lesson reveal nothing that the learner's node cannot see",
  needs(whyNoBrowser),
  () => {
    let browser: Browser;
    let folder: string;
    let page: Page;
    beforeAll(async () => {
      browser = await launchBrowser();
      folder = await mkdtemp(join(tmpdir(), "fog-"));
      page = await browser.newPage({ viewport: { width: 1100, height: 681 } });
    });
    afterAll(async () => {
      await browser?.close();
      await rm(folder, { recursive: true, force: true });
    });

    // Each lesson that has a game has a transcript of it.
    const transcripts = readdirSync(join(import.meta.dirname, "../../../lessons/games"));
    test.each(transcripts.map((name) => name.replace(".txt", ".ipynb")))("%s", async (lesson) => {
      const games = await gamesIn(lesson);
      const turns = games.flatMap(([, game]) => questionsOf(game));
      expect(turns.length).toBeGreaterThan(0);
      const file = join(folder, "page.html");
      for (const [cell, game] of games) {
        await writeFile(file, `<!doctype html><meta charset="utf-8">${playbackHtml(game)}`);
        await page.goto(pathToFileURL(file).href);
        const player = page.locator("section.player");
        for (const moves of questionsOf(game)) {
          await player.getByText("your turn").waitFor();
          for (const name of [game.votes ? "Sheet" : "Stage", "Diagram"]) {
            const button = player.getByRole("button", { name, exact: true });
            if (await button.isVisible()) await button.dispatchEvent("click");
            const rows = await player.locator(".node").evaluateAll((nodes) =>
              nodes.map((node) => ({
                name: node.ariaLabel,
                state: node.querySelector(".spoken")!.textContent,
              })),
            );
            // Another node has a row only to repeat what it has told the learner's, up to the message in question.
            const asked = game.situations[moves.at(-1)?.to ?? 0]!.moves;
            const heard = new Set(
              [...moves, ...asked].flatMap(({ lane, hears }) =>
                lane === game.you ? (game.lanes[hears?.from ?? -1] ?? []) : [],
              ),
            );
            const others = rows.filter(
              ({ name, state }) =>
                name !== game.lanes[game.you!] &&
                !(heard.has(name!) && state.startsWith("its promise reported")),
            );
            expect(others, cell).toEqual([]);
            if (name === "Stage") expect(await player.locator(".item").all(), cell).toHaveLength(1);
            const seen = `${await player.textContent()} ${await player.ariaSnapshot()}`;
            for (const secret of secretsOf(game, moves)) expect(seen, cell).not.toContain(secret);
          }
          const rule = game.situations[moves.at(-1)?.to ?? 0]!.moves.find(({ isRule }) => isRule)!;
          await player.getByRole("button", { name: rule.choice!, exact: true }).click();
        }
        await player.locator(".ending").waitFor();
      }
    });

    test.each([
      { width: 1366, height: 768 },
      { width: 390, height: 844 },
    ])(
      "the controls stay in view when the other nodes appear and disappear, at $width×$height",
      async (viewport) => {
        const [, game] = (await gamesIn("08-fast-paxos.ipynb")).find(([, { votes }]) => !votes)!;
        const file = join(folder, "tall.html");
        const text = '<p style="height: 200vh"></p>';
        await writeFile(file, `<!doctype html><meta charset="utf-8">${text}${playbackHtml(game)}${text}`);
        const tab = await browser.newPage({ viewport, reducedMotion: "reduce" });
        await tab.goto(pathToFileURL(file).href);
        const player = tab.locator("section.player");
        const isInView = async (selector: string): Promise<boolean> => {
          const { y, height } = (await player.locator(selector).boundingBox())!;
          return y >= 0 && y + height <= viewport.height;
        };
        await player.locator(".node").waitFor();
        await player.evaluate((element) => element.scrollIntoView({ block: "end" }));
        await player.locator(".choices button").first().click();
        await expect.poll(() => player.locator(".node").count()).toBe(game.lanes.length);
        await expect.poll(() => isInView(".turn")).toBe(true);
        await player.locator(".turn").evaluate((element) => element.scrollIntoView({ block: "start" }));
        await player.getByRole("button", { name: "Choose again" }).click();
        await expect.poll(() => player.locator(".node").count()).toBe(1);
        await expect.poll(() => Promise.all([".stage", ".turn"].map(isInView))).toEqual([true, true]);
        await tab.close();
      },
    );
  },
);
