import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test, vi } from "vitest";
import { openWork, saveWork } from "../../../src/lab/commands/work-file/run.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";

const solution = "exercises/quorum/quorum.ts";
let printed: string[];
let folder: string;
let file: string;

beforeEach(() => {
  printed = [];
  for (const stream of ["log", "error"] as const)
    vi.spyOn(console, stream).mockImplementation((line) => void printed.push(line));
  folder = folderOfTest();
  file = join(folder, "my-work.json");
});

const workWith = (files: Readonly<Record<string, string>>): string => writeFiles(folderOfTest(), files);

test("work save replaces no file if there is no work", async () => {
  await saveWork(file, workWith({ [solution]: "// mine" }));
  await expect(saveWork(file, folderOfTest())).rejects.toThrow("has no work to save");
  expect(readFileSync(file, "utf8")).toContain("// mine");
});

test("work save replaces its own earlier export, and renames one from another machine", async () => {
  const work = workWith({ [solution]: "// first" });
  await saveWork(file, work);
  await saveWork(file, writeFiles(work, { [solution]: "// second" }));
  expect(readdirSync(folder)).toEqual(["my-work.json"]);
  await saveWork(file, workWith({ [solution]: "// elsewhere" }));
  expect(readFileSync(join(folder, "my-work.earlier-1.json"), "utf8")).toContain("// second");
});

test("work save names the files that it leaves out", async () => {
  const work = workWith({
    [solution]: "// mine",
    "exercises/quorum/helper.ts": "",
    "notebooks/data.csv": "",
  });
  await saveWork(file, work);
  expect(printed.filter((line) => line.includes("is left out"))).toEqual([
    expect.stringContaining("data.csv"),
    expect.stringContaining("helper.ts"),
  ]);
});

test("a work file carries two notebooks of the same name, from a list that 0.6.0 wrote", async () => {
  const notebook = (source: string) =>
    JSON.stringify({ nbformat: 4, metadata: {}, cells: [{ cell_type: "raw", source, metadata: {} }] });
  const mine = workWith({ "a/sales.ipynb": notebook("first"), "b/sales.ipynb": notebook("second") });
  const list = JSON.stringify(["a", "b"].map((name) => join(mine, name, "sales.ipynb")));
  await saveWork(file, workWith({ "own-notebooks.json": list }));
  const other = folderOfTest();
  expect(await openWork(file, other)).toBe(0);
  expect(
    ["sales", "sales (2)"].map((name) => readFileSync(join(other, "own", `${name}.ipynb`), "utf8")),
  ).toEqual(["first", "second"].map(notebook));
});
