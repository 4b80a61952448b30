import { describe, expect, it } from "vitest";
import { NotebookFormatError, parseNotebook, serializeNotebook } from "../../../src/kernel/ipynb/index.ts";

const parseErrorOf = (text: string): string => {
  try {
    parseNotebook(text, "a.ipynb");
  } catch (error) {
    if (error instanceof NotebookFormatError) return error.message;
    throw error;
  }
  throw new Error("Nothing was found wrong.");
};

const withCells = (...cells: object[]): string =>
  JSON.stringify({ nbformat: 4, nbformat_minor: 5, metadata: {}, cells });

const code = { cell_type: "code", id: "a", metadata: {}, source: "1", execution_count: null, outputs: [] };

describe("an invalid notebook is rejected with a message that locates the problem", () => {
  it.each([
    ["", "a.ipynb is empty, so it is not a notebook."],
    ['{\n "cells": [}', "a.ipynb is not valid JSON: value expected at line 2, column 12."],
    ['{\n "nbformat": 4\n "cells": []}', "a.ipynb is not valid JSON: comma expected at line 3, column 2."],
    ['{"a": NaN}', "a.ipynb is not valid JSON: invalid symbol at line 1, column 7."],
    ["[]", 'a.ipynb is JSON but not a Jupyter notebook: it has no numeric "nbformat" field.'],
    [
      '{"nbformat": 3}',
      "a.ipynb is in notebook format 3, not 4; convert it with: jupyter nbconvert --to notebook a.ipynb.",
    ],
    [
      '{"nbformat": 5}',
      "a.ipynb is in notebook format 5, but only format 4 is supported; save it as format 4 in Jupyter.",
    ],
    ['{"nbformat": 4}', 'a.ipynb has no "cells" list.'],
  ])("%s", (text, sentence) => {
    expect(parseErrorOf(text)).toBe(sentence);
  });
});

describe("parseNotebook reports an invalid cell by its number", () => {
  it.each([
    [["text"], "it is not an object"],
    [{ ...code, source: 7 }, 'its "source" is not a string or a list of strings'],
    [{ ...code, cell_type: "heading" }, 'its "cell_type" is "heading", not "markdown", "code" or "raw"'],
    [{ ...code, outputs: {} }, 'its "outputs" field is not a list'],
    [{ ...code, execution_count: "1" }, 'its "execution_count" is not a number or null'],
    [{ ...code, outputs: ["text"] }, "output 1 is not an object"],
  ])("%j", (cell, sentence) => {
    const good = { ...code, id: "b" };
    expect(parseErrorOf(withCells(good, cell))).toBe(`a.ipynb has an invalid cell 2: ${sentence}.`);
  });
});

describe("parseNotebook repairs incomplete notebooks", () => {
  const read = (text: string) => {
    const repairs: string[] = [];
    const notebook = parseNotebook(text, "a.ipynb", (sentence) => repairs.push(sentence));
    return { ...notebook, repairs };
  };
  const { id: _, ...withoutId } = code;

  it("replaces missing, duplicate and malformed ids deterministically", () => {
    const text = withCells(code, code, withoutId, { ...code, id: "a b" }, { ...code, id: "cell-2" });
    const { cells, repairs } = read(text);
    expect(cells.map(({ id }) => id)).toEqual(["a", "cell-2-2", "cell-3", "cell-4", "cell-2"]);
    expect(read(text).cells).toEqual(cells);
    expect(repairs).toMatchInlineSnapshot(`
      [
        "a.ipynb was repaired on loading: cell 2 had the id of another cell; cell 3 had no id; cell 4 had an id that Jupyter does not allow.",
      ]
    `);
  });

  it("abbreviates a long list of repaired cells", () => {
    const { repairs } = read(withCells(...Array.from({ length: 20 }, () => withoutId)));
    expect(repairs).toMatchInlineSnapshot(`
      [
        "a.ipynb was repaired on loading: cells 1, 2, 3 and 17 more had no id.",
      ]
    `);
  });

  it("fills in missing metadata, outputs and execution counts", () => {
    const bare = { cell_type: "code", id: "a", source: "1" };
    expect(read(JSON.stringify({ nbformat: 4, cells: [bare] }))).toMatchObject({
      nbformat_minor: 0,
      metadata: {},
      cells: [{ metadata: {}, outputs: [], execution_count: null }],
    });
  });

  it.each([
    [
      { output_type: "stream", name: "stdlog", text: ["a\n", "b"] },
      { name: "stdlog", text: "a\nb" },
    ],
    [
      { output_type: "stream", text: "a" },
      { name: "stdout", text: "a" },
    ],
    [{ output_type: "display_data" }, { data: {}, metadata: {} }],
    [
      { output_type: "execute_result", data: {} },
      { execution_count: null, metadata: {} },
    ],
    [
      { output_type: "error", ename: "E" },
      { ename: "E", evalue: "", traceback: [] },
    ],
  ])("fills in the missing fields of %j", (output, filledIn) => {
    expect(read(withCells({ ...code, outputs: [output] })).cells).toMatchObject([{ outputs: [filledIn] }]);
  });

  it("preserves an output of unknown type", () => {
    const text = withCells({ ...code, outputs: [{ output_type: "pyout", text: ["7"] }] });
    const notebook = parseNotebook(text, "a.ipynb");
    expect(JSON.parse(serializeNotebook(notebook))).toMatchObject({
      cells: [{ outputs: [{ output_type: "pyout", text: ["7"] }] }],
    });
  });

  it("reports no repairs for a valid notebook", () => {
    expect(read(withCells(code)).repairs).toEqual([]);
  });
});

describe("parseNotebook", () => {
  it("reads a source stored as a string or as an array of lines", () => {
    const asLines = { ...code, id: "b", source: ["let a = 1;\n", "a"] };
    const { cells } = parseNotebook(withCells(code, asLines), "a.ipynb");
    expect(cells.map((cell) => cell.source)).toEqual(["1", "let a = 1;\na"]);
  });

  it("joins arrays of lines in text outputs, but keeps arrays in JSON outputs", () => {
    const data = { "application/json": ["a", "b"], "text/plain": ["a\n", "b"] };
    const outputs = [{ output_type: "display_data", data, metadata: {} }];
    const { cells } = parseNotebook(withCells({ ...code, outputs }), "a.ipynb");
    expect(cells[0]).toMatchObject({
      outputs: [{ data: { "application/json": ["a", "b"], "text/plain": "a\nb" } }],
    });
  });

  it("accepts cells without ids before format 4.5", () => {
    const { id: _, ...withoutId } = code;
    const old = { nbformat: 4, nbformat_minor: 4, metadata: {}, cells: [withoutId] };
    expect(parseNotebook(JSON.stringify(old), "a.ipynb").cells).toHaveLength(1);
  });

  it("accepts a byte order mark", () => {
    expect(parseNotebook(`\uFEFF${withCells(code)}`, "a.ipynb").cells).toHaveLength(1);
  });
});
