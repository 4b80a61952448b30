import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { secondVoteScene } from "../../src/course/systems/notes-on-trial/index.ts";
import { trial } from "../../src/course/trial/index.ts";
import { playbackOf } from "../../src/figures/player/player.ts";
import { readNotebook } from "../../src/kernel/ipynb/index.ts";
import { namesIn } from "../../src/lab/shared/needed-cells.ts";

vi.spyOn(console, "log").mockImplementation(() => undefined);

const { cells } = await readNotebook(join(import.meta.dirname, "../../notebooks/12-notes-on-trial.ipynb"));

describe("lesson 12", () => {
  test.each([
    [
      "replies",
      {
        firstVersion: '"first version": { mayAsk: firstVersion }',
        secondVersion: '"second version": { mayAsk: secondVersion }',
      },
    ],
    ["text", { stringOrder: '"as written": stringOrder,' }],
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

  test("fixing the first note gives the verdict of the standard rules, after an equally short search", async () => {
    const { mended, usual } = await trial({
      usual: {},
      mended: {
        mayAsk: (answers, wards) => answers.filter((answer) => answer === "promise").length > wards / 2,
      },
    });
    expect(mended).toEqual(usual);
  });

  test("a trial covers a restart and a duplicated message", async () => {
    const { forgets, countsTwice } = await trial({
      forgets: { writesToDisk: () => false },
      countsTwice: { withVoter: (voters) => [...voters, voters.length] },
    });
    expect([forgets.verdict, countsTwice.verdict]).toEqual(["unsafe", "unsafe"]);
    expect(forgets.because).toContain("with one crash");
    expect(countsTwice.because).toContain("with one duplicated message");
  });

  test("Andheri has accepted the drains, and two values are chosen if it keeps that proposal", () => {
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
      "Accept, and overwrite the drains": "good",
      "Accept, but keep the drains on your disk": "broken",
    });
  });
});
