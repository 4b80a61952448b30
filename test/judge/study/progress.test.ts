import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, it } from "vitest";
import { noteProgress, ProgressError, readProgress } from "../../../src/judge/study/progress.ts";
import {
  afterAttempt,
  noProgress,
  untouched,
  openedHints,
  withHint,
} from "../../../src/judge/study/progress-record.ts";
import { version } from "../../../src/platform/runtime/version.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needsLinux } from "../../support/needs.ts";

let folder: string;
beforeEach(() => void (folder = folderOfTest()));

it("noteProgress records the best score and the time of the first pass", async () => {
  const file = join(folder, "new/progress.json");
  const at = (day: number): Date => new Date(Date.UTC(2026, 10, day));
  await noteProgress("acceptor", (before) => afterAttempt(before, { points: 9, of: 13 }, at(1)), file);
  await noteProgress("acceptor", (before) => afterAttempt(before, { points: 13, of: 13 }, at(2)), file);
  await noteProgress("acceptor", (before) => afterAttempt(before, { points: 4, of: 13 }, at(3)), file);
  await noteProgress("quorum", (before) => ({ ...before, hints: 2 }), file);
  expect((await readProgress(file)).exercises).toEqual({
    acceptor: {
      attempts: 3,
      best: 13,
      of: 13,
      passedAt: "2026-11-02T00:00:00.000Z",
      passedWith: version,
      hints: 0,
      solutionShown: false,
    },
    quorum: { attempts: 0, best: 0, of: 0, passedAt: null, hints: 2, solutionShown: false },
  });
});

it("noteProgress loses no concurrent updates", async () => {
  const file = join(folder, "progress.json");
  const slugs = ["acceptor", "proposer", "learner"];
  await Promise.all(slugs.map((slug) => noteProgress(slug, (before) => ({ ...before, hints: 1 }), file)));
  expect(Object.keys((await readProgress(file)).exercises)).toEqual(slugs);
});

it("noteProgress throws ProgressError if the file cannot be written", async () => {
  await writeFile(join(folder, "file"), "");
  const noted = noteProgress("acceptor", (before) => before, join(folder, "file/progress.json"));
  await expect(noted).rejects.toThrow(ProgressError);
  await expect(noted).rejects.toThrow(
    /^Your progress could not be saved in .*\. Set PAXOSLAB_WORK to a folder/,
  );
});

it("noteProgress suggests PAXOSLAB_WORK if the folder cannot be created", needsLinux, async () => {
  const noted = noteProgress("acceptor", (before) => before, "/proc/paxoslab/progress.json");
  await expect(noted).rejects.toThrow("Set PAXOSLAB_WORK to a folder that you can write to");
});

it("readProgress returns empty progress for a missing file", async () => {
  expect(await readProgress(join(folder, "none.json"))).toEqual(noProgress);
});

it("readProgress accepts a byte order mark and UTF-16", async () => {
  const file = join(folder, "progress.json");
  const known = { version: 1, exercises: { acceptor: { ...untouched, attempts: 3 } } } as const;
  const text = `\uFEFF${JSON.stringify(known)}`;
  for (const bytes of [Buffer.from(text), Buffer.from(text, "utf16le")]) {
    await writeFile(file, bytes);
    expect(await readProgress(file)).toEqual(known);
  }
});

it.each(["{", "[]", '{"version":2,"exercises":{}}'])(
  "readProgress renames an unreadable file and returns empty progress: %s",
  async (text) => {
    const file = join(folder, "progress.json");
    await writeFile(file, text);
    expect(await readProgress(file)).toEqual(noProgress);
    expect(await readdir(folder)).toEqual(["progress.json.unreadable"]);
    expect(await readFile(`${file}.unreadable`, "utf8")).toBe(text);
  },
);

it("openedHints and withHint accept the hint count of an earlier version", () => {
  const two = { ...untouched, hints: 2 };
  expect(openedHints(two)).toEqual([0, 1]);
  expect(withHint(withHint(two, 4), 4)).toMatchObject({ hints: 3, openHints: [0, 1, 4] });
});
