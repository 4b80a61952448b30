/** Opens the formats that f1643c5e was the first release to store. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { Playback } from "../../src/figures/index.ts";
import { loadExercise } from "../../src/judge/core/index.ts";
import { ownSpec } from "../../src/kernel/client/index.ts";
import { copyCourse } from "../../src/jupyter/commands/jupyter/copies.ts";
import { weightsFor } from "../../src/grader/course/checks.ts";
import { answersIn, choicesFrom, walkThrough } from "../../src/lab/client/player/walk.ts";
import { Catalogue } from "../../src/lab/server/lessons/catalogue.ts";
import { parseNotebook } from "../../src/kernel/ipynb/index.ts";
import { importWork } from "../../src/lab/shared/storage/transfer.ts";
import { WorkFolder } from "../../src/lab/server/storage/folder.ts";
import { gameCodec } from "../../src/lab/shared/game-answers.ts";
import { WorkingCopies } from "../../src/lab/shared/working-copies.ts";
import { checkedText, checkFile } from "../../src/judge/study/index.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";
import { needs, whyNoHistory } from "../support/needs.ts";
import { writeReleased } from "./month/course.ts";
import { unpackSamples } from "./samples.ts";

const foldersIn = (folder: string) => ({ work: folder, exercises: join(folder, "exercises") });
const textOf = (...path: string[]): string => readFileSync(join(...path), "utf8");

const recordings = [
  {
    release: "f1643c5e",
    gameCell: "by-hand-late",
    rewording: ["Vote for the drains", "Vote for drains"],
    answers: ["Promise ballot 1:2 to Andheri too", "Vote for drains: Bandra had my promise"],
  },
  ...["28cd3314", "509acf58", "4cf650b4", "f2ae0208"].map((release) => ({
    release,
    gameCell: "by-hand-witness",
    rewording: ["Vote again", "Accept again"] as const,
    answers: ["Promise, and report my vote at 1:0", "Accept again: this is a different ballot"],
  })),
] as const;

describe.each(recordings)("from release $release", ({ release, gameCell, rewording, answers }) => {
  let samples: string;
  let work: string;
  beforeEach(async () => {
    samples = folderOfTest();
    work = join(samples, "learner");
    await unpackSamples(release, samples);
  });
  afterEach(() => void vi.unstubAllEnvs());

  it("a saved failure is replayed by its stage", async () => {
    vi.stubEnv("PAXOSLAB_EXERCISES", foldersIn(work).exercises);
    const checked = await checkFile("kv-server", join(work, "exercises/kv-server/kv-server.ts"), { work });
    expect(checkedText(checked)).toMatch(/The saved run of “.*” was replayed first, and still fails/);
  });

  it("course files and saved failures can name every check and stage as that release did", async () => {
    const checks = JSON.parse(textOf(samples, "checks.json")) as Record<string, string[]>;
    for (const [slug, names] of Object.entries(checks)) {
      const { stageNames } = await loadExercise(slug);
      for (const name of names) {
        expect(() => weightsFor(slug, new Map([[name, 1]]))).not.toThrow();
        if (stageNames) expect([...stageNames.keys()]).toContain(name.replaceAll(" ", "-"));
      }
    }
  });

  it(
    "a game's moves are restored after its text has been corrected",
    needs(whyNoHistory(release)),
    async () => {
      // Today's lesson may no longer have the game that the sample played.
      const [name, released] = ["02-single-decree", folderOfTest()];
      await writeReleased(release, released);
      const [before, after] = rewording;
      const corrected = textOf(released, `${name}.ipynb`).replaceAll(before, after);
      const course = writeFiles(folderOfTest(), { [`${name}.ipynb`]: corrected });
      const { cells } = await new WorkingCopies(new WorkFolder(work), new Catalogue(course)).calls.lesson(
        name,
      );
      const cell = cells.find(({ id }) => id === gameCell);
      if (cell?.kind !== "code" || !("data" in cell.outputs[0]!)) throw new Error("The cell has no game.");
      const game = JSON.parse(
        /json">([^<]*)/.exec(String(cell.outputs[0].data["text/html"]))![1]!,
      ) as Playback;
      const { id, fromStored } = gameCodec(game);
      const choices = choicesFrom(game, fromStored(cell.gameAnswers![id]!));
      expect(answersIn(game, walkThrough(game, choices), choices).map(({ chosen }) => chosen.choice)).toEqual(
        answers,
      );
    },
  );

  it("JupyterLab's copies are updated, and the edited one keeps its edit and has a backup", async () => {
    const sourcesOf = (text: string) => parseNotebook(text, "the copy").cells.map(({ source }) => source);
    const fresh = folderOfTest();
    const edited = textOf(work, "notebooks/00-welcome.ipynb");
    for (const folder of [work, fresh]) await copyCourse({ ...foldersIn(folder), kernel: ownSpec() });
    const [updated, course] = [work, fresh].map((folder) =>
      sourcesOf(textOf(folder, "notebooks/00-welcome.ipynb")),
    );
    const own = updated!.filter((source) => !course!.includes(source));
    expect(own).toHaveLength(1);
    expect(sourcesOf(edited)).toContain(own[0]);
    expect(course!.filter((source) => !updated!.includes(source)).length).toBeLessThanOrEqual(1);
    const backups = readdirSync(join(work, "backups")).filter((name) => name.includes("-jupyter-"));
    expect(backups.map((name) => textOf(work, "backups", name))).toEqual([edited]);
    expect(textOf(work, "notebooks/01-bmc-meeting.ipynb")).toContain("image/png");
  });

  it("a work file carries the saved failure and JupyterLab's edited copy, and backs up what they replace", async () => {
    const { text, problems } = await new WorkFolder(work).export();
    const other = writeFiles(folderOfTest(), { "failures/kv-server.json": "mine" });
    await copyCourse({ ...foldersIn(other), kernel: ownSpec() });
    writeFileSync(join(other, "notebooks/00-welcome.ipynb"), "my lesson");
    const opened = await importWork(new WorkFolder(other).work, text);

    const carried = ["failures/kv-server.json", "notebooks/00-welcome.ipynb"];
    expect([...problems, ...opened.problems]).toEqual([]);
    expect(opened.changed.filter((path) => /^(?:failures|notebooks)/.test(path))).toEqual(carried);
    for (const path of carried) expect(textOf(other, path)).toBe(textOf(work, path));
    expect(textOf(other, "failures/kv-server.attempt-1.json")).toBe("mine");
    expect(readdirSync(join(other, "backups")).map((name) => textOf(other, "backups", name))).toContain(
      "my lesson",
    );
  });
});
