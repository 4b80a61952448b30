import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { player } from "../../../../src/figures/player/index.ts";
import { lateCall } from "../../../../src/course/scenarios/index.ts";
import { kurlaAmongTwo } from "../../../support/fixtures/scenarios/paxos/seats.ts";
import { gameType } from "../../../../src/kernel/ipynb/lesson.ts";
import { SiteVisit } from "../../../site/e2e/site-visit.ts";
import type { LessonOnPage } from "./lab-page.ts";
import { describeLab } from "./suite.ts";

const source = (options: string): string => `import { show } from "paxoslab/figures";
import { player } from "paxoslab/player";
import { kurlaAmongTwo } from "${new URL("../../../support/fixtures/scenarios/paxos/seats.ts", import.meta.url).href}";
import { lateCall } from "${new URL("../../../../dist/course/scenarios/paxos/scripted-runs.js", import.meta.url).href}";
show(player(lateCall(), ${options}));`;

function lessonWithGame(): string {
  const data = {
    [gameType]: JSON.stringify(player(lateCall(), kurlaAmongTwo).playback).replaceAll("<", "\\u003c"),
  };
  const outputs = [{ output_type: "display_data", metadata: {}, data }];
  const cells = [
    { cell_type: "markdown", id: "title", metadata: {}, source: "# Promises\n\n## Play" },
    {
      cell_type: "code",
      id: "game",
      metadata: {},
      source: source("kurlaAmongTwo"),
      execution_count: 1,
      outputs,
    },
    { cell_type: "markdown", id: "after", metadata: {}, source: "A promise binds." },
    { cell_type: "markdown", id: "end", metadata: {}, source: "## Further reading" },
  ];
  return JSON.stringify({
    cells,
    metadata: { paxoslab: { resultsAfterRun: true } },
    nbformat: 4,
    nbformat_minor: 5,
  });
}

/** Plays the stored game of two questions, with a reload after each answer. */
async function playWithReloads(lesson: LessonOnPage): Promise<void> {
  const { page } = lesson;
  const game = lesson.cell("game");
  const [done, explanation] = [page.locator('[data-progress="done"]'), page.getByText("A promise binds.")];
  const answer = async (name: string, shown: string): Promise<void> => {
    await game.getByRole("button", { name }).click();
    await game.getByText(shown).waitFor();
    await page.reload();
    await game.getByText(shown).waitFor();
  };
  await answer("Refuse: Bandra had my promise first", "Goal missed.");
  expect([await done.count(), await explanation.count()]).toEqual([0, 0]);
  await answer("Play again", "Now Andheri asks you to promise");
  await answer("Promise ballot 1:2 to Andheri too", "accept request arrives late");
  await answer("Vote for the drains", "That did harm.");
  await explanation.waitFor();
  expect(await done.count()).toBe(0);
  await game.getByRole("button", { name: "Play again" }).click();
  await game.getByRole("button", { name: "Promise ballot 1:2 to Andheri too" }).click();
  await answer("Refuse: I have promised ballot 1:2", "Goal met.");
  await done.first().waitFor({ state: "attached" });
  expect(await game.locator(".elapsed").textContent()).toBe("");
}

describeLab("the answers in a game", (visit) => {
  beforeAll(() => writeFileSync(join(visit.folder, "20-game.ipynb"), lessonWithGame()));

  test("survive a reload, a run of the cell and a rewording, but not a change of the game", async () => {
    const lesson = await visit.openLesson("20-game");
    await playWithReloads(lesson);
    const game = lesson.cell("game");
    await lesson.run("game");
    await game.locator(".elapsed", { hasText: /^[\d.]+ m?s$/ }).waitFor();
    await game.getByText("Goal met.").waitFor();
    await lesson.type("game", source('{ ...kurlaAmongTwo, goal: "Another goal." }'));
    await lesson.run("game");
    await lesson.output("game").getByText("Another goal.").waitFor();
    await game.getByText("Goal met.").waitFor();
    await lesson.type("game", source("{ ...kurlaAmongTwo, ask: kurlaAmongTwo.ask.slice(1) }"));
    await lesson.run("game");
    await game.getByText("your turn").waitFor();
    expect(await game.getByRole("button", { name: "Play again" }).count()).toBe(0);
  });

  test("survive a reload on the site", async () => {
    const site = await SiteVisit.begin(visit.folder);
    onTestFinished(async () => site.end());
    await playWithReloads(await site.openLesson("20-game"));
  });
});
