import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { secondVoteScene } from "../../../src/course/systems/notes-on-trial/index.ts";
import { quizVerdicts, trial, type Findings, type Verdict } from "../../../src/course/trial/index.ts";
import { playbackOf } from "../../../src/course/player/player.ts";
import type { Outcome } from "../../../src/course/verify/index.ts";
import { readNotebook } from "../../../src/notebook/ipynb/index.ts";
import { namesIn } from "../../../src/programs/lab/shared/needed-cells.ts";
import { runHere } from "./run-here.ts";

vi.spyOn(console, "log").mockImplementation(() => undefined);

/** By the name of its findings in lesson 12: the verdicts on each note as written, and on its other versions. */
const verdicts: Readonly<Record<string, readonly Verdict[]>> = {
  replies: ["unsafe", "unsafe", "sound"],
  three: ["sound", "stuck"],
  unpromised: ["sound", "unsafe"],
  ownValue: ["unsafe", "sound"],
  asText: ["stuck", "sound"],
  kept: ["sound", "unsafe"],
  phases: ["wasteful", "sound"],
  monitor: ["unsafe", "sound"],
  leaders: ["sound", "stuck"],
};

/** Thirty searches take twenty seconds of processor time, and longer on a busy machine. */
const timeout = 400_000;

const { cells } = await readNotebook(join(import.meta.dirname, "../../../notebooks/12-notes-on-trial.ipynb"));

describe("lesson 12", { timeout }, () => {
  test("runs give each note the verdict that the lesson tells", async () => {
    const wanted = [...Object.keys(verdicts), "found"];
    const lesson = await runHere("12-notes-on-trial", { without: [], wanted });
    for (const [note, expected] of Object.entries(verdicts)) {
      const found = Object.values(lesson[note] as Findings<string>);
      expect(
        found.map(({ verdict }) => verdict),
        note,
      ).toEqual(expected);
    }
    const mistakes = Object.entries(lesson["found"] as Readonly<Record<string, { outcome: Outcome }>>);
    expect(mistakes).toHaveLength(10);
    for (const [mistake, { outcome }] of mistakes) {
      expect(outcome, mistake).toEqual({ kind: "violated", property: "at most one value is chosen" });
    }
  });

  test("runs give the short notes their verdicts", async () => {
    expect(Object.values(await quizVerdicts())).toEqual([
      "unsafe",
      "sound",
      "unsafe",
      "unsafe",
      "unsafe",
      "stuck",
      "sound",
    ]);
  });

  test("no text prints code, which nothing would run", () => {
    const texts = cells.filter(({ cell_type: type }) => type === "markdown");
    expect(
      texts
        .filter(({ source }) =>
          /```|`[^`]*[=(][^`]*`/.test(source.replaceAll(/<!--.*?-->/g, "").replaceAll(/`[^`=(]+`/g, "")),
        )
        .map(({ id }) => id),
    ).toEqual([]);
  });

  test.each([
    [
      "replies",
      {
        firstVersion: '"first version": { mayAsk: firstVersion }',
        secondVersion: '"second version": { mayAsk: secondVersion }',
      },
    ],
    ["text", { comparesTexts: '"as written": comparesTexts,' }],
    ["kept", { overwrites: '"as written": overwrites,' }],
  ])("the trial of %s gets the printed code, unchanged", (note, uses) => {
    for (const [name, use] of Object.entries(uses)) {
      const declaring = cells.filter(
        ({ cell_type: type, source }) => type === "code" && namesIn(source).declared.has(name),
      );
      expect(declaring).toMatchObject([{ id: `${note}-note` }]);
      expect(declaring[0]!.metadata).not.toHaveProperty("jupyter.source_hidden");
      expect(cells.find(({ id }) => id === `${note}-trial`)?.source).toContain(use);
    }
  });

  test("a learner who mends the first note gets another verdict, after as short a search as for usual rules", async () => {
    const { mended, usual } = await trial({
      usual: {},
      mended: {
        mayAsk: (answers, wards) => answers.filter((answer) => answer === "promise").length > wards / 2,
      },
    });
    expect(mended).toEqual(usual);
  });

  test("Andheri has voted for the drains, and two plans are chosen if it keeps that vote", () => {
    const scene = secondVoteScene();
    const { situations } = playbackOf(scene.run.trace, scene);
    const asked = situations.find(({ question }) => question !== undefined)!;
    expect(JSON.stringify(asked.seen)).toContain("accepts “the drains” at ballot 1:0");
    const endings = asked.moves.map(({ choice, to }) => {
      let last = situations[to]!;
      while (last.moves[0] !== undefined) last = situations[last.moves[0].to]!;
      return [choice, last.ending?.verdict];
    });
    expect(Object.fromEntries(endings)).toMatchObject({
      "Vote, and overwrite the drains": "good",
      "Vote, but keep the drains on your disk": "broken",
    });
  });
});
