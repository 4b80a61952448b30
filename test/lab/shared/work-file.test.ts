import { expect, it } from "vitest";
import { openWorkFile, readWorkFile, mergeWork, workFile } from "../../../src/lab/shared/work-file.ts";

const now = new Date("2026-07-01T18:00:00Z");
const progress = (attempts: number, passedAt: string | null): string =>
  JSON.stringify({
    version: 1,
    exercises: { ballots: { attempts, best: attempts, of: 9, passedAt, hints: 0, solutionShown: false } },
  });

it("workFile and readWorkFile round-trip the learner's files", () => {
  const work = new Map([
    ["lessons/02-single-decree.ipynb", "{}"],
    ["exercises/acceptor/acceptor.ts", "export {};\n"],
    ["exercises/acceptor/acceptor.attempt-2.ts", "// earlier"],
    ["progress.json", progress(1, null)],
  ]);
  expect(Object.fromEntries(readWorkFile(workFile(work)))).toEqual(Object.fromEntries(work));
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
  expect(readWorkFile(workFile(new Map(paths.map((path) => [path, "x"])))).size).toBe(0);
});

it("mergeWork backs up the files that it replaces, and is idempotent", () => {
  const here = new Map([
    ["lessons/01.ipynb", "mine"],
    ["exercises/lease/lease.ts", "my lease"],
    ["exercises/lease/lease.attempt-1.ts", "older"],
    ["lessons/same.ipynb", "same"],
  ]);
  const brought = new Map([
    ["lessons/01.ipynb", "theirs"],
    ["exercises/lease/lease.ts", "their lease"],
    ["lessons/same.ipynb", "same"],
    ["lessons/new.ipynb", "new"],
  ]);
  const written = mergeWork(here, brought, now);
  expect(Object.fromEntries(written)).toEqual({
    "lessons/01.ipynb": "theirs",
    "backups/01-2026-07-01T18-00-00-000Z.ipynb": "mine",
    "exercises/lease/lease.ts": "their lease",
    "exercises/lease/lease.attempt-2.ts": "my lease",
    "lessons/new.ipynb": "new",
  });
  expect(mergeWork(new Map([...here, ...written]), brought, now).size).toBe(0);
});

it("mergeWork merges the progress of exercises", () => {
  const written = mergeWork(
    new Map([["progress.json", progress(7, null)]]),
    new Map([["progress.json", progress(3, "2026-06-30T10:00:00Z")]]),
    now,
  );
  expect(JSON.parse(written.get("progress.json") ?? "")).toEqual({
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

it("openWorkFile reports invalid files and imports the others", () => {
  const lesson = JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells: [] });
  const file = workFile(
    new Map([
      ["lessons/01.ipynb", lesson],
      ["lessons/02.ipynb", ""],
      ["lessons/03.ipynb", '{"not":"a notebook"}'],
      ["backups/02-before.ipynb", "{"],
      ["exercises/lease/lease.ts", "my lease"],
      ["progress.json", "{"],
      ["../se\u001Bcret.ipynb", lesson],
    ]),
  );
  const here = new Map([["exercises/lease/lease.ts", "older"]]);
  const { kept, written, problems } = openWorkFile(here, file, now);
  expect([...written.keys()].toSorted()).toEqual([
    "backups/02-before.ipynb",
    "exercises/lease/lease.ts",
    "lessons/01.ipynb",
  ]);
  expect(Object.fromEntries(kept)).toEqual({ "exercises/lease/lease.attempt-1.ts": "older" });
  expect(problems.toSorted()).toMatchInlineSnapshot(`
    [
      "../se�cret.ipynb is not a file that a work file may contain.",
      "02.ipynb is empty, so it is not a notebook.",
      "03.ipynb is JSON but not a Jupyter notebook: it has no numeric "nbformat" field.",
      "progress.json is not a valid progress file.",
    ]
  `);
});

it("mergeWork backs up a damaged progress file before replacing it", () => {
  const written = mergeWork(
    new Map([["progress.json", "{half"]]),
    new Map([["progress.json", progress(3, null)]]),
    now,
  );
  expect(written.get("progress.json.unreadable")).toBe("{half");
  expect(written.get("progress.json")).toContain('"attempts": 3');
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
])("openWorkFile does not replace %s with content that could not be opened (%#)", (path, text, problem) => {
  const opened = openWorkFile(new Map([[path, "mine"]]), workFile(new Map([[path, text]])), now);
  expect(opened).toEqual({
    kept: new Map(),
    written: new Map(),
    problems: [expect.stringContaining(problem)],
  });
});

it("workFile and openWorkFile reject more than 20,000 files", () => {
  const work = new Map(Array.from({ length: 20_001 }, (_, nth) => [`backups/${nth}.ipynb`, ""]));
  expect(() => workFile(work)).toThrow("A work file holds at most 512 MB and 20,000 files");
  const text = JSON.stringify({ format: "paxoslab work", version: 1, files: Object.fromEntries(work) });
  expect(() => openWorkFile(new Map(), text, now, "work.json")).toThrow(
    "work.json cannot be read: it has 20,001 files, and the limit is 20,000.",
  );
});
