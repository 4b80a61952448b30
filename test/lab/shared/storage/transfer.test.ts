import { describe, expect, it } from "vitest";
import { exportWork, hasOtherWork, importWork } from "../../../../src/lab/shared/storage/transfer.ts";
import { readWorkFile, workFile } from "../../../../src/lab/shared/storage/work-file.ts";
import { sourceDigest } from "../../../../src/lab/shared/course-texts.ts";
import { imported, workOf } from "./memory-files.ts";

const progress = (attempts: number, passedAt: string | null): string =>
  JSON.stringify({
    version: 1,
    exercises: { ballots: { attempts, best: attempts, of: 9, passedAt, hints: 0, solutionShown: false } },
  });

it("workFile and readWorkFile round-trip the learner's files", () => {
  const work = new Map([
    ["lessons/02-single-decree.ipynb", '{"nbformat": 4, "cells": []}'],
    ["exercises/acceptor/acceptor.ts", "export {};\n"],
    ["exercises/acceptor/acceptor.attempt-2.ts", "// earlier"],
    ["progress.json", progress(1, null)],
  ]);
  expect(Object.fromEntries(readWorkFile(workFile(work)).work)).toEqual(Object.fromEntries(work));
});

it("readWorkFile rejects other formats and drops unsafe paths", () => {
  expect(() => readWorkFile("rain")).toThrowErrorMatchingInlineSnapshot(
    `[Error: This is not a Paxos Lab work file.]`,
  );
  expect(() => readWorkFile("null")).toThrowErrorMatchingInlineSnapshot(
    `[Error: This is not a Paxos Lab work file.]`,
  );
  expect(() => readWorkFile(workFile(new Map()).slice(0, -5))).toThrowErrorMatchingInlineSnapshot(
    `[Error: This work file is damaged and cannot be opened. Save it again on the device that it came from.]`,
  );
  const paths = [
    "../secret.ipynb",
    "lessons/../../secret.ipynb",
    "lessons\\..\\secret.ipynb",
    "/etc/passwd",
    "exercises/acceptor/package.json",
    "exercises/../acceptor/acceptor.ts",
    "lessons/.hidden.ipynb",
    "lessons/C:secret.ipynb",
  ];
  expect(readWorkFile(workFile(new Map(paths.map((path) => [path, "x"])))).work.size).toBe(0);
});

const lease = "exercises/lease/lease.ts";
const attempt = (nth: number): string => `exercises/lease/lease.attempt-${nth}.ts`;

describe("a solution that differs in a work file", () => {
  /** The laptop has exported its first version, which the desktop has imported. */
  async function twoMachines() {
    const [laptop, desktop] = [workOf({ [lease]: "first" }), workOf()];
    const { text: first } = await exportWork(laptop.store);
    await importWork(desktop.store, first);
    return { laptop, desktop, first };
  }
  const otherVersion = async ({ store }: ReturnType<typeof workOf>) =>
    store.peek(lease, (change) => change.otherVersion(lease)?.text);

  it("replaces the one from which it descends, after a backup", async () => {
    const { laptop, desktop } = await twoMachines();
    desktop.texts.set(lease, "second");
    const opened = await importWork(laptop.store, (await exportWork(desktop.store)).text);
    expect(opened).toEqual({ changed: [lease], notTaken: [], problems: [] });
    expect(laptop.visible()).toEqual({ [lease]: "second", [attempt(1)]: "first" });
  });

  it("becomes an attempt if it is older", async () => {
    const { laptop, first } = await twoMachines();
    laptop.texts.set(lease, "second");
    const { notTaken } = await importWork(laptop.store, first);
    expect(notTaken).toEqual([{ path: lease, backup: attempt(1), age: "older" }]);
    expect([laptop.texts.get(lease), await otherVersion(laptop)]).toEqual(["second", undefined]);
  });

  it("is offered if both have changed, and the choice then travels back", async () => {
    const { laptop, desktop } = await twoMachines();
    laptop.texts.set(lease, "the laptop's");
    desktop.texts.set(lease, "the desktop's");
    const { text } = await exportWork(desktop.store);
    for (const _ of ["once", "twice"]) await importWork(laptop.store, text);
    expect(laptop.visible()).toEqual({ [lease]: "the laptop's", [attempt(1)]: "the desktop's" });
    expect(await otherVersion(laptop)).toBe("the desktop's");

    const { id } = (await laptop.store.peek(lease, (change) => change.otherVersion(lease)))!;
    await laptop.store.change(lease, (change) => change.settle(lease, id));
    await importWork(desktop.store, (await exportWork(laptop.store)).text);
    expect([desktop.texts.get(lease), await otherVersion(desktop)]).toEqual(["the laptop's", undefined]);
  });

  it("replaces a stub without a backup", async () => {
    expect((await imported({ [lease]: "// the stub\n" }, { [lease]: "theirs" })).files).toEqual({
      [lease]: "theirs",
    });
  });

  it("loses nothing if an attempt has the same text here, and the same name in the file", async () => {
    const { files } = await imported(
      { [lease]: "mine", [attempt(1)]: "mine" },
      { [lease]: "second", [attempt(1)]: "first" },
    );
    expect(files).toEqual({
      [lease]: "mine",
      [attempt(1)]: "mine",
      [attempt(2)]: "first",
      [attempt(3)]: "second",
    });
  });

  it("is recognised as work that a later export lacks, unless that export descends from it", async () => {
    const { laptop, first } = await twoMachines();
    const stranger = workOf({ [lease]: "second" });
    laptop.texts.set(lease, "second");
    expect(hasOtherWork(first, (await exportWork(laptop.store)).text)).toBe(false);
    expect(hasOtherWork(first, (await exportWork(stranger.store)).text)).toBe(true);
  });
});

it("an import joins the answers on one machine with the code on another, without asking", async () => {
  const copy = (code: string, answer?: object): string =>
    JSON.stringify({
      nbformat: 4,
      nbformat_minor: 5,
      metadata: { paxoslab: { courseTexts: { ask: sourceDigest("Why?"), code: sourceDigest("1;") } } },
      cells: [
        { cell_type: "markdown", id: "ask", source: "Why?", metadata: { paxoslab: { answer } } },
        { cell_type: "code", id: "code", source: code, metadata: {}, outputs: [], execution_count: null },
      ],
    });
  const [path, answer] = ["lessons/01.ipynb", { choice: "Because", isSettled: true }];
  const copies = [{ [path]: copy("1;", answer) }, { [path]: copy("2;") }];
  for (const [here, there] of [copies, copies.toReversed()]) {
    const { files, notTaken } = await imported(here!, there!);
    expect(notTaken).toEqual([]);
    expect(JSON.parse(files[path]!).cells).toMatchObject([
      { metadata: { paxoslab: { answer } } },
      { source: ["2;"] },
    ]);
  }
});

it("an import merges the progress of exercises", async () => {
  const { files } = await imported(
    { "progress.json": progress(7, null) },
    { "progress.json": progress(3, "2026-06-30T10:00:00Z") },
  );
  expect(JSON.parse(files["progress.json"]!)).toEqual({
    version: 1,
    exercises: {
      ballots: {
        attempts: 7,
        best: 7,
        of: 9,
        passedAt: "2026-06-30T10:00:00Z",
        hints: 0,
        solutionShown: false,
      },
    },
  });
});

it("an import reports invalid files and takes the others", async () => {
  const lesson = JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [] });
  const { changed, problems } = await imported(
    {},
    {
      "lessons/01.ipynb": lesson,
      "lessons/02.ipynb": "",
      "lessons/03.ipynb": '{"not":"a notebook"}',
      "backups/02-before.ipynb": "{",
      [lease]: "my lease",
      "progress.json": "{",
      "../se\u001Bcret.ipynb": lesson,
    },
  );
  expect(changed.toSorted()).toEqual(["backups/02-before.ipynb", lease, "lessons/01.ipynb"]);
  expect(problems.toSorted()).toMatchInlineSnapshot(`
    [
      "../se�cret.ipynb is not a file that a work file may contain.",
      "02.ipynb is empty, so it is not a notebook.",
      "03.ipynb is JSON but not a Jupyter notebook: it has no numeric "nbformat" field.",
      "progress.json is not a valid progress file.",
    ]
  `);
});

it("an import sets a damaged progress file aside before replacing it", async () => {
  const { files } = await imported({ "progress.json": "{half" }, { "progress.json": progress(3, null) });
  expect(files).toEqual({
    "progress.json.unreadable": "{half",
    "progress.json": expect.stringContaining('"attempts": 3'),
  });
});

const notebookWith = (fields: string): string => `{"nbformat": 4, "cells": [], ${fields}}`;
const cell = '{"cell_type": "raw", "source": "", "metadata": {}}';

it.each([
  ["lessons/a.ipynb", notebookWith(`"a": ${"[".repeat(5_000)}${"]".repeat(5_000)}`), "500 levels of nesting"],
  ["lessons/b.ipynb", notebookWith(`"cells": [${Array(10_001).fill(cell).join()}]`), "it has 10,001 cells"],
  ["exercises/quorum/quorum.ts", " ".repeat(2 ** 24 + 1), "the limit for a text file is 16 MB"],
  ["progress.json", progress(1, null).replace(/"hints":\d+/, '"hints":1e9'), "not a valid progress file"],
  [
    "progress.json",
    progress(7, null).replace('"attempts":7', '"attempts":1e999'),
    "not a valid progress file",
  ],
])(
  "an import does not replace %s with content that could not be opened (%#)",
  async (path, text, problem) => {
    expect(await imported({ [path]: "mine" }, { [path]: text })).toEqual({
      files: { [path]: "mine" },
      changed: [],
      notTaken: [],
      problems: [expect.stringContaining(problem)],
    });
  },
);

it("workFile and readWorkFile reject more than 20,000 files", () => {
  const work = new Map(Array.from({ length: 20_001 }, (_, nth) => [`backups/${nth}.ipynb`, ""]));
  expect(() => workFile(work)).toThrow("A work file holds at most 512 MB and 20,000 files");
  const text = JSON.stringify({ format: "paxoslab work", version: 1, files: Object.fromEntries(work) });
  expect(() => readWorkFile(text, "work.json")).toThrow(
    "work.json cannot be read: it has 20,001 files, and the limit is 20,000.",
  );
});
