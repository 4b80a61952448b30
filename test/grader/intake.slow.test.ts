import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { buffer } from "node:stream/consumers";
import { pack } from "tar-stream";
import { describe, expect, it } from "vitest";
import { ZipFile } from "yazl";
import { findSubmissions, NoSuchPath, type IntakeOptions } from "../../src/grader/intake/class.ts";
import type { StudentSubmission } from "../../src/grader/intake/items.ts";
import { readParts, type HandedIn } from "../../src/grader/intake/read-submission.ts";
import { tagOf } from "../../src/grader/intake/notebook.ts";
import { folderOfSuite } from "../support/folders.ts";
import { needsPosix } from "../support/needs.ts";
import { writeFiles, zip, tar, type Files } from "./fixtures.ts";

const submissionsIn = async (
  paths: readonly string[],
  wanted: IntakeOptions,
): Promise<readonly StudentSubmission[]> => (await findSubmissions(paths, wanted)).submissions;

const code = "export function acceptorRole() {}\n";
const slugs = ["acceptor"];

const root = folderOfSuite();
let count = 0;

const fresh = (ending = ""): string => join(root, `submission-${++count}${ending}`);

const folder = (files: Files): Promise<string> => writeFiles(fresh(), files);

/** The path of a file with this ending. */
async function file(ending: string, content: string | Uint8Array): Promise<string> {
  const path = fresh(ending);
  await writeFile(path, content);
  return path;
}

const zipFile = async (files: Files): Promise<string> => file(".zip", await zip(files));

/** For entries that are no files, or are too many to compress. */
async function zipFilledBy(fill: (archive: ZipFile) => void): Promise<string> {
  const archive = new ZipFile();
  fill(archive);
  archive.end();
  return file(".zip", await buffer(archive.outputStream));
}

const tagged = (source: string | readonly string[]): object => ({
  cell_type: "code",
  source,
  metadata: { tags: [tagOf("acceptor")] },
});

const notebook = (...cells: readonly object[]): Promise<string> =>
  folder({ "homework.ipynb": JSON.stringify({ cells }) });

const names = async (path: string): Promise<readonly string[]> =>
  (await submissionsIn([path], { slugs })).map(({ student }) => student);

const only = async (path: string): Promise<HandedIn> => (await readParts([{ path }], slugs))[0]!;

const text = (exercise = "acceptor"): HandedIn => ({
  kind: "text",
  exercise,
  text: code,
  file: expect.any(Object),
});
const problem = (sentence: RegExp): object => ({
  kind: "problem",
  sentence: expect.stringMatching(sentence),
});

it("readParts returns the path, size and checksum of a solution's file", async () => {
  expect(await only(await folder({ "acceptor/acceptor.ts": "\uFEFFexport {};\r\n" }))).toMatchObject({
    file: {
      path: "acceptor/acceptor.ts",
      size: 15,
      sha256: createHash("sha256").update("\uFEFFexport {};\r\n").digest("hex"),
    },
  });
});

describe("readParts finds the solution", () => {
  it.each([
    "acceptor.ts",
    "acceptor/acceptor.ts",
    "exercises/acceptor/acceptor.ts",
    "my-name-main/exercises/acceptor/acceptor.ts",
  ])("in a folder at %s", async (name) =>
    expect(await only(await folder({ [name]: code, "README.md": "" }))).toEqual(text()),
  );

  it("in a checkout of the course, ignoring the reference solution", async () => {
    const path = await folder({
      "exercises/acceptor/acceptor.ts": code,
      "solutions/acceptor/acceptor.ts": "not theirs",
      "node_modules/paxoslab/exercises/acceptor/acceptor.ts": "nor this",
      ".git/acceptor.ts": "nor this",
    });
    expect(await only(path)).toEqual(text());
  });

  it("in a checkout's work folder in preference to its exercises folder", async () => {
    const path = await folder({
      "exercises/acceptor/acceptor.ts": "// earlier",
      "work/exercises/acceptor/acceptor.ts": code,
    });
    expect(await only(path)).toMatchObject({ text: code });
  });

  it("in a single file with a byte order mark and CRLF line endings", async () => {
    const path = join(await folder({ "acceptor.ts": `\uFEFF${code.replace("\n", "\r\n")}` }), "acceptor.ts");
    expect(await only(path)).toMatchObject({ kind: "text", text: code.replace("\n", "\r\n") });
  });

  it("in a zip file, whatever else is in it", async () => {
    const path = await zipFilledBy((archive) => {
      archive.addBuffer(Buffer.from(code), "Asha/acceptor.ts");
      archive.addBuffer(Buffer.from("…"), "Asha/Übung – ✓.txt");
      archive.addEmptyDirectory("Asha/empty");
    });
    expect(await only(path)).toEqual(text());
  });

  it.each([".tar", ".tar.gz", ".tgz"])("in a %s file", async (ending) => {
    const bytes = await tar({ "asha/acceptor.ts": code });
    expect(await only(await file(ending, ending === ".tar" ? bytes : gzipSync(bytes)))).toEqual(text());
  });

  it("in a notebook, in the cell that is tagged", async () => {
    const other = { cell_type: "code", source: ["no"], metadata: { tags: [] } };
    const path = await notebook(tagged([code]), other);
    expect(await only(path)).toMatchObject(text());
    expect(await only(join(path, "homework.ipynb"))).toMatchObject(text());
  });

  it("in a notebook of the format that Jupyter had until 2015", async () => {
    const cells = [{ cell_type: "code", input: [code], metadata: { tags: [tagOf("acceptor")] } }];
    const path = await folder({ "old.ipynb": JSON.stringify({ nbformat: 3, worksheets: [{ cells }] }) });
    expect(await only(path)).toMatchObject(text());
  });

  it("but not in a lesson's example cells", async () => {
    const cells = [{ cell_type: "code", source: code, metadata: { nbgrader: { grade_id: "02-example" } } }];
    const path = await folder({ "lesson.ipynb": JSON.stringify({ cells, metadata: { paxoslab: {} } }) });
    expect(await only(path)).toMatchObject(problem(/has no cell that declares a solution/));
  });

  it.each([
    "Acceptor.ts",
    "acceptor.tsx",
    "acceptor.ts.txt",
    "acceptor.js",
    "acceptor (1).ts",
    "acceptor - Copy.ts",
    "Mira acceptor.ts",
    "\uFF41cceptor.ts",
    "homework.ts",
  ])("in %s, with a note about the file name", async (name) => {
    const note = `${name} was read as acceptor.ts.`;
    expect(await only(await folder({ [name]: code, "README.md": "" }))).toEqual({ ...text(), note });
  });

  it("in acceptor.ts in preference to similarly named files", async () => {
    const path = await folder({ "acceptor.ts": code, "Mira acceptor.ts": "old", "acceptor.js": "compiled" });
    expect(await only(path)).toEqual(text());
  });

  it.each(["acceptor (1).ts", "acceptor-1.ts", "acceptor_v2.ts"])(
    "in the newer of two versions, %s",
    async (name) => {
      const note = `${name} was read as acceptor.ts.`;
      expect(await only(await folder({ "acceptor.ts": "old", [name]: code }))).toEqual({ ...text(), note });
      expect(await only(await folder({ "acceptor.ts": code, [name]: code }))).toMatchObject(text());
    },
  );

  it("in acceptor.ts if it is unclear which version is newer", async () => {
    const path = await folder({ "acceptor.ts": code, "acceptor_final.ts": "old" });
    expect(await only(path)).toEqual(text());
  });

  it("in the last of several copies", async () => {
    const path = await folder({ "acceptor (2).ts": code, "acceptor (1).ts": "old" });
    expect(await only(path)).toMatchObject({ kind: "text", text: code });
  });

  it("in cells that have lost their tags, with the cells that they use", async () => {
    const sources = [
      "function acceptorRole() { return 'first try'; }",
      "console.log('hello');",
      'import { compareBallots } from "paxoslab/core";',
      "const isHigher = (a, b) => compareBallots(a, b) > 0;",
      "function acceptorRole() { return isHigher; }",
    ];
    const cells = sources.map((source) => ({ cell_type: "code", source, metadata: {} }));
    const found = await only(await folder({ "colab.ipynb": JSON.stringify({ cells }) }));
    expect(found).toMatchObject({
      text: `${sources.slice(2).join("\n")}\n`,
      note:
        "colab.ipynb has no tag exercise:acceptor; cells that declare the solution were read. " +
        "The definition of acceptorRole in cell 5 was graded, not the one in cell 1.",
    });
  });

  it("in the one block of code of a text field", async () => {
    const page = `<p>Here is my code:</p><pre>${code}</pre><p>Bye</p>`;
    expect(await only(await folder({ "text.html": page }))).toMatchObject({
      text: expect.not.stringContaining("Here"),
    });
  });

  it("by its declarations if the file names do not identify it", async () => {
    const path = await folder({ "one.ts": code, "two.ts": "export const other = 1;" });
    expect(await readParts([{ path }], ["learner", "acceptor"])).toMatchObject([
      { kind: "nothing" },
      { kind: "text", text: code },
    ]);
  });

  it("but not in the file of another exercise whose name contains this one's", async () => {
    const path = await folder({ "asha_durable-acceptor.ts": code });
    expect(await only(path)).toEqual({ kind: "nothing", exercise: "acceptor" });
  });

  it("in a zip file inside of another one", async () => {
    const outer = await zip({ "homework.zip": await zip({ "hw/acceptor.ts": code }) });
    expect(await only(await file(".zip", outer))).toEqual(text());
    expect(await only(await folder({ "homework.zip": outer }))).toEqual(text());
  });

  it.each([
    ["UTF-16 with a byte order mark", Buffer.from(`\uFEFF${code}`, "utf16le"), /UTF-16/],
    ["UTF-16 without one", Buffer.from(code, "utf16le"), /UTF-16/],
    ["UTF-16, big end first", Buffer.from(`\uFEFF${code}`, "utf16le").swap16(), /UTF-16/],
    ["Windows-1252", Buffer.from(`${code}// M\u00FCnchen`, "latin1"), /Windows-1252/],
  ])("in a file saved in %s", async (_, content, note) => {
    expect(await only(await folder({ "acceptor.ts": content }))).toMatchObject({
      kind: "text",
      text: expect.stringContaining(code),
      note: expect.stringMatching(note),
    });
  });

  it("in a zipped checkout with thousands of entries in node_modules", async () => {
    const path = await zipFilledBy((archive) => {
      for (let nth = 0; nth < 5_001; nth++) archive.addEmptyDirectory(`lab/node_modules/package-${nth}`);
      archive.addBuffer(Buffer.from(code), "lab/exercises/acceptor/acceptor.ts");
    });
    expect(await only(path)).toEqual(text());
  });

  it("for each exercise that is asked for", async () => {
    const path = await folder({ "acceptor.ts": code, "learner/learner.ts": code });
    expect(await readParts([{ path }], ["acceptor", "learner", "quorum"])).toEqual([
      text(),
      text("learner"),
      { kind: "nothing", exercise: "quorum" },
    ]);
  });
});

describe("readParts rejects", () => {
  it("a symbolic link", needsPosix, async () => {
    const path = await folder({ "other.ts": code });
    await symlink(join(path, "other.ts"), join(path, "acceptor.ts"));
    expect(await only(path)).toMatchObject(problem(/^acceptor\.ts is a link/));
  });

  it("a named pipe", async () => {
    const path = await folder({ "other.ts": code });
    execFileSync("mkfifo", [join(path, "acceptor.ts")]);
    expect(await only(path)).toMatchObject(problem(/^acceptor\.ts is not a regular file/));
  });

  it.each([
    ["nothing in it", "", /empty/],
    ["10 MB of text", "a".repeat(10_000_000), /larger than 64 KB/],
    ["binary content", new Uint8Array([0x7f, 0x45, 0x4c, 0x46, 2, 1, 1, 0]), /is not a text file/],
  ])("a file with %s", async (_, content, sentence) => {
    expect(await only(await folder({ "acceptor.ts": content }))).toMatchObject(problem(sentence));
  });

  it("a damaged archive in an archive", async () => {
    const path = await zipFile({ "inner.zip": "PK" });
    expect(await only(path)).toMatchObject(problem(/^inner\.zip: The zip file is damaged/));
  });

  it("a zip bomb, without unpacking all of it", async () => {
    const path = await zipFile({ "acceptor.ts": Buffer.alloc(80_000_000) });
    const before = process.memoryUsage().rss;
    expect(await only(path)).toMatchObject(problem(/larger than 64 KB/));
    expect(process.memoryUsage().rss - before).toBeLessThan(60_000_000);
  });

  it("a tar bomb", async () => {
    const path = await file(".tgz", gzipSync(Buffer.alloc(80_000_000)));
    expect(await only(path)).toMatchObject(problem(/unpacks to more than 64 MB|damaged/));
  });

  it.each([".zip", ".tar", ".tgz", ".ipynb"])("a malformed %s file", async (ending) => {
    const path = await file(ending, "this is no archive at all".repeat(40));
    expect(await only(path)).toMatchObject(problem(/damaged|not a notebook/));
  });

  it("path traversal in a zip file", async () => {
    const bytes = await zip({ "aa/aa/acceptor.ts": code });
    const path = await file(
      ".zip",
      Buffer.from(bytes.toString("latin1").replaceAll("aa/aa/", "../../"), "latin1"),
    );
    expect(await only(path)).toMatchObject(problem(/\.\.\/\.\.\/acceptor\.ts|invalid relative path/));
  });

  it("links in a tar file", async () => {
    const archive = pack();
    archive.entry({ name: "acceptor.ts", type: "symlink", linkname: "other.ts" });
    archive.finalize();
    const path = await file(".tar", await buffer(archive));
    expect(await only(path)).toMatchObject(problem(/is a link/));
  });

  const nothing = Buffer.alloc(0);

  it("thousands of files in a zip file", async () => {
    const path = await zipFilledBy((archive) => {
      for (let nth = 0; nth < 5_001; nth++) archive.addBuffer(nothing, `file-${nth}`, { compress: false });
    });
    expect(await only(path)).toMatchObject(problem(/more than 5000 files/));
  });

  it("thousands of files in a tar file", async () => {
    const files = Object.fromEntries(Array.from({ length: 5_002 }, (_, nth) => [`file-${nth}`, ""]));
    expect(await only(await file(".tar", await tar(files)))).toMatchObject(problem(/more than 5000 files/));
  });
});

describe("findSubmissions", () => {
  it("recognises a single submission", async () => {
    const path = await folder({ "exercises/acceptor/acceptor.ts": code });
    expect(await submissionsIn([path], { slugs })).toMatchObject([{ parts: [{ path }] }]);
  });

  it("recognises the file names of course platforms", async () => {
    const path = await folder({
      "Asha Rao_4711_assignsubmission_file_/acceptor.ts": code,
      "bela_4712_acceptor-1.ts": code,
      "Chandra.rar": "Rar!",
    });
    const found = await submissionsIn([path], { slugs });
    expect(found.map(({ student }) => student)).toEqual(["Asha Rao_4711", "Chandra", "bela_4712"]);
    expect(await only(found[0]!.parts.at(-1)!.path)).toEqual(text());
    expect(await only(found[1]!.parts.at(-1)!.path)).toMatchObject(
      problem(/cannot be opened\. Submit a zip/),
    );
    expect(await only(found[2]!.parts.at(-1)!.path)).toEqual(text());
  });

  it("rejects a folder without solutions unless isSingle is set", async () => {
    const path = await folder({ "notes.txt": "" });
    await expect(submissionsIn([path], { slugs })).rejects.toThrow(/No submissions found in .*notebook/);
    expect(await submissionsIn([path], { slugs, isSingle: true })).toMatchObject([{ parts: [{ path }] }]);
  });

  it("follows links to students' folders", async () => {
    const path = await folder({ "notes.txt": "" });
    await symlink(await folder({ "acceptor.ts": code }), join(path, "Asha"), "junction");
    expect(await submissionsIn([path], { slugs })).toMatchObject([{ student: "Asha" }]);
  });

  it("skips and reports a solution outside the students' folders", async () => {
    const path = await folder({ "acceptor.ts": code, "Asha/acceptor.ts": code, "Bela/acceptor.ts": code });
    const { submissions, leftOut } = await findSubmissions([path], { slugs });
    expect(submissions.map(({ student }) => student)).toEqual(["Asha", "Bela"]);
    expect(leftOut).toEqual([
      { path: "acceptor.ts", because: expect.stringContaining("not in a student's folder") },
    ]);
  });

  it("treats a checkout with several exercises as one submission", async () => {
    const path = await folder({ ".git/HEAD": "", "week1/acceptor.ts": code, "week2/learner.ts": code });
    expect(await submissionsIn([path], { slugs: ["acceptor", "learner"] })).toMatchObject([
      { parts: [{ path }] },
    ]);
  });

  it.each(["", "class/"])("reads a platform's archive with the path prefix %j", async (around) => {
    const path = await zipFilledBy((archive) => {
      for (const name of ["Asha_1", "Bela_2"])
        archive.addBuffer(Buffer.from(code), `${around}${name}_assignsubmission_file_/acceptor.ts`);
      archive.addBuffer(Buffer.from("x"), "__MACOSX/._acceptor.ts");
    });
    const found = await submissionsIn([path], { slugs });
    expect(found.map(({ student }) => student)).toEqual(["Asha_1", "Bela_2"]);
    expect(await readParts(found[1]!.parts, slugs)).toEqual([text()]);
    // The archive alone in its folder, as people download it.
    expect(await names(await folder({ "class.zip": await readFile(path) }))).toEqual(["Asha_1", "Bela_2"]);
  });

  it.each([
    [
      "folders, archives and notebooks, and sorts them by name",
      ["Zoya/acceptor.ts", "Asha/exercises/acceptor/acceptor.ts", "Bela.ipynb", "notes.txt", ".hidden/x"],
      ["Asha", "Bela", "Zoya"],
    ],
    [
      "somebody who is called like an exercise",
      ["acceptor/homework/acceptor.ts", "Bela/acceptor.ts"],
      ["Bela", "acceptor"],
    ],
    [
      "a checkout with a folder for each student",
      [".git/HEAD", "Asha/acceptor.ts", "Bela/acceptor.ts"],
      ["Asha", "Bela"],
    ],
    ["two of one name apart", ["Asha/acceptor.ts", "Asha.zip"], ["Asha", "Asha (2)"]],
    [
      "Moodle's online texts",
      ["Asha_1_assignsubmission_file_/acceptor.ts", "Asha_1_assignsubmission_onlinetext_/onlinetext.html"],
      ["Asha_1"],
    ],
    ["Moodle's names without folders", ["Asha Rao_1_assignsubmission_file_acceptor.ts"], ["Asha Rao_1"]],
    [
      "Canvas's names",
      ["raoasha_LATE_11_501_acceptor-1.ts", "raoasha_11_402_acceptor.ts", "sen_12_403_acceptor.ts"],
      ["raoasha_11", "sen_12"],
    ],
    [
      "what systems leave behind",
      ["__MACOSX/._x", ".DS_Store", "Thumbs.db", "Asha/acceptor.ts", "Bela/acceptor.ts"],
      ["Asha", "Bela"],
    ],
  ] as const)("handles %s", async (_, files, students) => {
    const path = await folder(Object.fromEntries(files.map((name) => [name, code])));
    expect(await names(path)).toEqual(students);
  });

  it("uses a student's last attempt at each exercise", async () => {
    const path = await folder({
      "mira_2026-12-01-10-00-00_acceptor.ts": "old",
      "mira_2026-12-02-10-00-00_acceptor.ts": code,
      "mira_2026-12-01-10-00-00_learner.ts": "the only one",
      "dev_2026-12-01-09-00-00_acceptor.ts": code,
    });
    const both = ["acceptor", "learner"];
    const [, mira] = await submissionsIn([path], { slugs: both });
    expect(mira).toMatchObject({ student: "mira" });
    expect(await readParts(mira!.parts, both)).toEqual([
      text(),
      { ...text("learner"), text: "the only one" },
    ]);
  });

  it("reports files that are not submissions", async () => {
    const path = await folder({ "Asha/acceptor.ts": code, "Bela/acceptor.ts": code, "notes.pdf": "%PDF" });
    expect((await findSubmissions([path], { slugs })).leftOut).toMatchObject([{ path: "notes.pdf" }]);
  });

  it("throws NoSuchPath for a missing path", async () => {
    await expect(submissionsIn([join(root, "nowhere")], { slugs })).rejects.toThrow(NoSuchPath);
  });
});
