import { truncateSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { newProgram } from "../../src/cli/main.ts";
import { readSearch } from "../../src/tools/commands/verify/formats.ts";
import { readCourse } from "../../src/site/course.ts";
import { folderOfTest, writeFiles } from "../support/folders.ts";
import { needsPosix } from "../support/needs.ts";

/** Runs a command in which FILE stands for a file with this text, or with so many megabytes of zeros. */
async function run(command: string, content: string | number): Promise<unknown> {
  const folder = writeFiles(folderOfTest(), { input: typeof content === "string" ? content : "" });
  const file = join(folder, "input");
  if (typeof content === "number") truncateSync(file, content * 2 ** 20);
  const args = command.split(" ").map((word) => ({ FILE: file, FOLDER: folder })[word] ?? word);
  return newProgram().parseAsync(args, { from: "user" });
}

it.each([
  ["work open FILE --work FOLDER", 4, "a work file is 512 MB"],
  ["grade FOLDER --course FILE", 3, "a course file is 2 MB"],
  ["grade FOLDER --roster FILE", 3, "a roster is 16 MB"],
  ["grade --from FILE", 3, "a grading report is 512 MB"],
  ["experiment merge FILE", 4, "the result of an experiment is 512 MB"],
  ["verify --replay FILE", 4, "a saved run is 64 MB"],
])("paxoslab %s names an oversized file and its limit", async (command, exitCode, limit) => {
  await expect(run(command, 700)).rejects.toMatchObject({
    exitCode,
    message: expect.stringContaining(`input cannot be read: it is 700 MB, and the limit for ${limit}.`),
  });
});

const savedRun = (fields: object): string =>
  JSON.stringify({ format: "paxoslab-counterexample", version: 1, script: [], ...fields });
const crashes = Array.from({ length: 10_001 }, () => ({ kind: "crash", node: 0 }));

it.each([
  ["grade --from FILE", "500 levels of nesting", "[".repeat(501)],
  [
    "grade FOLDER --roster FILE",
    "it has 100,001 rows, and the limit is 100,000",
    "Asha\n,,\n".repeat(100_001),
  ],
  ["history FILE", "Line 1: values are nested more than 1,000 levels deep", `{"a": ${"[".repeat(1_000)}`],
  ["verify --replay FILE", "has 10,001 actions, and the limit is 10,000", savedRun({ script: crashes })],
  [
    "verify --replay FILE",
    "must name the model or the file",
    savedRun({ subject: { kind: "model", name: "raft" } }),
  ],
])("paxoslab %s rejects a small file: %s", async (command, sentence, text) => {
  await expect(run(command, text)).rejects.toThrow(sentence);
});

it("paxoslab site names an oversized lesson", async () => {
  const folder = writeFiles(folderOfTest(), { "01-large.ipynb": "" });
  truncateSync(join(folder, "01-large.ipynb"), 700 * 2 ** 20);
  await expect(readCourse(folder)).rejects.toMatchObject({
    name: "SiteError",
    message: expect.stringContaining("01-large.ipynb cannot be read: it is 700 MB"),
  });
});

it.each([
  [5_000, "it is 5,000 MB, and the limit for a saved search is 2,047 MB."],
  [2_000, "is not a saved search"],
])(
  "a file of %d MB is rejected as a saved search without being read",
  needsPosix,
  async (megabytes, sentence) => {
    const file = join(writeFiles(folderOfTest(), { search: "" }), "search");
    truncateSync(file, megabytes * 2 ** 20);
    await expect(readSearch(file)).rejects.toThrow(sentence);
  },
);
