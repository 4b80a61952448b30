import { describe, expect, it } from "vitest";
import type { Cell, CodeCell, Notebook } from "../../../src/kernel/ipynb/index.ts";
import { isAsHandedOut, updatedCopy } from "../../../src/lab/server/lessons/jupyter-copy.ts";

const printed = (text: string) => [{ output_type: "stream", name: "stdout", text } as const];

const code = (id: string, source: string, more: Partial<CodeCell> = {}): CodeCell => ({
  id,
  cell_type: "code",
  source,
  metadata: {},
  outputs: [],
  execution_count: null,
  ...more,
});

const lesson = (...cells: readonly Cell[]): Notebook => ({
  nbformat: 4,
  nbformat_minor: 5,
  metadata: {},
  cells,
});

const [first, next] = [lesson(code("a", "1"), code("b", "2")), lesson(code("a", "1"), code("b", "3"))];
const handedOut = updatedCopy(null, first)!;
const copyWith = (...cells: readonly Cell[]): Notebook => ({ ...handedOut, cells });
const sourcesAfterUpdate = (copy: Notebook) => updatedCopy(copy, next)!.cells.map(({ source }) => source);

describe("when the course changes a cell, JupyterLab's copy", () => {
  it("takes it, and keeps the learner's edits and cells", () => {
    const copy = copyWith(code("a", "1 + 1"), code("4f1c-added", "'mine'"), code("b", "2"));
    expect(sourcesAfterUpdate(copy)).toEqual(["1 + 1", "'mine'", "3"]);
  });

  it("keeps the learner's version of that cell below it", () => {
    expect(updatedCopy(copyWith(code("a", "1"), code("b", "2 + 2")), next)!.cells.slice(1)).toMatchObject([
      { cell_type: "code", source: "3" },
      { cell_type: "raw", source: "2 + 2" },
    ]);
  });

  it("keeps the learner's results, tags and slide types in the other cells", () => {
    const own = {
      execution_count: 1,
      outputs: printed("mine"),
      metadata: { tags: ["mine"], slideshow: { slide_type: "skip" } },
    };
    expect(updatedCopy(copyWith(code("a", "1", own), code("b", "2")), next)!.cells[0]).toMatchObject(own);
  });

  it("is updated only once", () => {
    expect(updatedCopy(updatedCopy(copyWith(code("a", "1 + 1"), code("b", "2")), next), next)).toBeNull();
  });
});

it("new stored results replace the old ones, but not those of the learner's own run", () => {
  const redrawn = lesson(
    code("a", "1", { outputs: printed("ours") }),
    code("b", "2", { outputs: printed("ours") }),
  );
  const run = copyWith(code("a", "1", { execution_count: 1, outputs: printed("mine") }), code("b", "2"));
  expect(updatedCopy(run, redrawn)!.cells).toMatchObject([
    { outputs: printed("mine") },
    { outputs: printed("ours") },
  ]);
});

it.each([
  ["unfolded and inspected", true, { metadata: { jupyter: {}, tags: [], slideshow: { slide_type: "" } } }],
  ["run", false, { execution_count: 1 }],
  ["edited", false, { source: "1 " }],
  ["tagged", false, { metadata: { tags: ["mine"] } }],
])("whether a copy that was %s is as handed out: %s", (_, expected, change) => {
  expect(isAsHandedOut(copyWith(code("a", "1", change), code("b", "2")))).toBe(expected);
});
