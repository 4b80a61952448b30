import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { deserialize } from "node:v8";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parseJson } from "../../src/experiments/sweeps/index.ts";
import { parseReport } from "../../src/grader/index.ts";
import { Catalogue } from "../../src/lab/server/lessons/catalogue.ts";
import { lessonCells } from "../../src/lab/shared/cells.ts";
import { packageRoot } from "../../src/judge/study/package-root.ts";
import { readProgress } from "../../src/judge/study/index.ts";
import { subjectNamed } from "../../src/tools/verify/whole-protocols.ts";
import { parseRecording, playIn, registerPaxos } from "../../src/tools/verify/index.ts";
import { explorer, type SavedSearch } from "../../src/engine/check/index.ts";
import { WorkFolder } from "../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../src/lab/shared/working-copies.ts";
import { workingCopy } from "../../src/lab/shared/merge.ts";

/** Files that the first release has written, one of each kind. They stay as they are; a later format adds its own. */
const stored = fileURLToPath(new URL("stored", import.meta.url));
const text = async (name: string): Promise<string> => readFile(join(stored, name), "utf8");

let folder = "";
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "stored-"));
  await cp(stored, folder, { recursive: true });
});
afterAll(async () => rm(folder, { recursive: true }));

describe("files saved by the first release", () => {
  it("a search resumes and reaches the published number of states", async () => {
    const saved = deserialize(gunzipSync(await readFile(join(stored, "register.search.gz")))) as SavedSearch;
    const search = explorer(registerPaxos(2), {}, saved);
    expect(search.report().states).toBe(saved.states.size);
    while (search.advance(10_000));
    expect(search.report()).toMatchObject({ ended: "exhausted", states: 16_668, generated: 32_971 });
  });

  it("a working copy keeps its text, outputs and added cells", async () => {
    const lesson = { slug: "my-lesson", digest: "of a later version" };
    const copy = workingCopy((await new WorkFolder(folder).read(lesson.slug))!, lesson);
    expect(copy.lessonChanged).toBe(true);
    expect(lessonCells(copy.notebook)).toEqual([
      { kind: "markdown", id: "title", source: "# A short lesson\n\nMy note: ₹500 crore." },
      {
        kind: "code",
        id: "sum",
        source: "1 + 2",
        executionCount: 3,
        outputs: [
          { output_type: "execute_result", data: { "text/plain": "3" }, metadata: {}, execution_count: 3 },
        ],
        run: { requestId: "r1", finished: true, elapsedMs: 12 },
        isCompleted: true,
      },
      {
        kind: "code",
        id: "mine",
        source: "// a cell of my own",
        executionCount: null,
        outputs: [],
        run: null,
      },
    ]);
  });

  it("a working copy of a changed lesson keeps the learner's edits and updates the rest", async () => {
    const catalogue = new Catalogue(join(packageRoot, "notebooks"));
    const lesson = await catalogue.read("00-welcome");
    const copy = await new WorkingCopies(new WorkFolder(folder), catalogue).open(lesson);
    const mine = /corporators = 24;|corporators \* 2|My note/;
    const texts = copy!.notebook.cells.map(({ source }) => source);
    expect(texts.filter((text) => mine.test(text))).toHaveLength(3);
    const ofLesson = copy!.notebook.cells.filter(({ id }) => !id!.startsWith("learner-") && id !== "mine");
    expect(ofLesson.map(({ source }) => source)).toEqual(lesson.notebook.cells.map(({ source }) => source));
  });

  it("readProgress reads the progress file", async () => {
    const { exercises } = await readProgress(join(folder, "progress.json"));
    expect(exercises["ballots"]).toMatchObject({ attempts: 1, best: 1, of: 14, passedAt: null, hints: 0 });
  });

  it("parseReport reads a class report", async () => {
    const { seed, grades } = parseReport(await text("report.json"), "report.json");
    expect(seed).toBe(7);
    expect(grades.map(({ student }) => student)).toEqual(["asha", "ben"]);
  });

  it("parseJson reads an experiment's result", async () => {
    expect(parseJson(await text("experiment.json")).experiment).toBe("duel");
  });

  it("a counterexample replays and violates the same property", async () => {
    const { subject, script, property } = parseRecording(await text("counterexample.json"));
    if (subject.kind !== "model") throw new Error("It names a model.");
    const loaded = subjectNamed(subject.name, subject.settings);
    if (loaded.kind !== "protocol") throw new Error("It is about a protocol.");
    expect(playIn(loaded.model, script).violation?.property).toBe(property);
  });
});
