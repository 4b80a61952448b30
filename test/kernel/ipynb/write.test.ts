import { readdir, readFile, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import * as fc from "fast-check";
import { beforeEach, describe, expect, it } from "vitest";
import {
  NotebookFileError,
  parseNotebook,
  readNotebook,
  serializeNotebook,
  writeNotebook,
  type Cell,
  type Notebook,
  type Output,
} from "../../../src/kernel/ipynb/index.ts";
import { codeCell, markdownCell, notebookOf } from "./example.ts";
import { folderOfTest } from "../../support/folders.ts";
import { always } from "../../support/always.ts";

const text = fc.string({ unit: fc.oneof(fc.constantFrom("\n", "\r", "\u2028", "a", "₹"), fc.string()) });
const metadata = fc.dictionary(fc.string(), fc.jsonValue());
const bundle = fc.record({
  "text/plain": text,
  "image/png": fc.base64String(),
  "application/json": fc.jsonValue(),
});

const output: fc.Arbitrary<Output> = fc.oneof(
  fc.record({ output_type: fc.constant("stream" as const), name: fc.constantFrom("stdout", "stderr"), text }),
  fc.record({ output_type: fc.constant("display_data" as const), data: bundle, metadata }),
  fc.record({
    output_type: fc.constant("execute_result" as const),
    execution_count: fc.nat(),
    data: bundle,
    metadata,
  }),
  fc.record({
    output_type: fc.constant("error" as const),
    ename: text,
    evalue: text,
    traceback: fc.array(text),
  }),
);

const cell: fc.Arbitrary<Cell> = fc.oneof(
  fc.record({ cell_type: fc.constantFrom("markdown", "raw"), metadata, source: text }),
  fc.record({
    cell_type: fc.constant("code" as const),
    metadata,
    source: text,
    execution_count: fc.option(fc.nat()),
    outputs: fc.array(output),
  }),
);

const notebook: fc.Arbitrary<Notebook> = fc
  .record({ cells: fc.array(cell), metadata })
  .map(({ cells, metadata }) => ({
    nbformat: 4,
    nbformat_minor: 5,
    metadata,
    cells: cells.map((cell, index) => ({ ...cell, id: `cell-${index}` })),
  }));

describe("serializeNotebook", () => {
  it("round-trips through parseNotebook", async () => {
    await always(
      fc.property(notebook, (original) => {
        const written = serializeNotebook(original);
        const back = parseNotebook(written, "a.ipynb");
        // Through JSON, which knows no -0.
        expect(back).toEqual(JSON.parse(JSON.stringify(original)));
        expect(serializeNotebook(back)).toBe(written);
      }),
    );
  });

  it("uses Jupyter's layout: sorted keys, one-space indent, sources as lines, final newline", () => {
    const cell = { ...codeCell("a\nb"), id: "x" };
    expect(serializeNotebook({ ...notebookOf(cell), metadata: { kernelspec: { name: "x" } } })).toBe(`{
 "cells": [
  {
   "cell_type": "code",
   "execution_count": null,
   "id": "x",
   "metadata": {},
   "outputs": [],
   "source": [
    "a\\n",
    "b"
   ]
  }
 ],
 "metadata": {
  "kernelspec": {
   "name": "x"
  }
 },
 "nbformat": 4,
 "nbformat_minor": 5
}
`);
  });

  it("preserves unknown fields", () => {
    const text = serializeNotebook({
      ...notebookOf({ ...markdownCell("a"), later: 1 } as Cell),
      more: [2],
    } as Notebook);
    expect(serializeNotebook(parseNotebook(text, "a.ipynb"))).toBe(text);
    expect(text).toContain('"later": 1');
    expect(text).toContain('"more": [');
  });
});

describe("notebook files", () => {
  let folder: string;
  beforeEach(() => void (folder = folderOfTest()));

  it("writeNotebook replaces a file and leaves no temporary file", async () => {
    const path = join(folder, "a.ipynb");
    await writeFile(path, "old");
    const written = notebookOf(markdownCell("# New"));
    await writeNotebook(path, written);
    expect(await readNotebook(path)).toEqual(written);
    expect(await readdir(folder)).toEqual(["a.ipynb"]);
  });

  it("writeNotebook throws and creates no file if the folder is missing", async () => {
    const missing = join(folder, "missing", "a.ipynb");
    await expect(writeNotebook(missing, notebookOf())).rejects.toThrow(NotebookFileError);
    await expect(stat(missing)).rejects.toThrow("ENOENT");
  });

  it.each([
    ["missing.ipynb", /^File not found: .*missing\.ipynb$/],
    ["", /is a folder with no notebooks/],
  ])("readNotebook explains why it cannot read %j", async (name, sentence) => {
    await expect(readNotebook(join(folder, name))).rejects.toThrow(sentence);
    await expect(readNotebook(join(folder, name))).rejects.toThrow(NotebookFileError);
  });

  it.each(["utf-16le", "utf-16be", "utf-8"] as const)(
    "readNotebook reads %s with a byte order mark",
    async (encoding) => {
      const path = join(folder, "a.ipynb");
      const notebook = notebookOf(markdownCell("# मुंबई"));
      const text = `\uFEFF${serializeNotebook(notebook)}`;
      const bytes = Buffer.from(text, encoding === "utf-8" ? "utf-8" : "utf-16le");
      await writeFile(path, encoding === "utf-16be" ? bytes.swap16() : bytes);
      expect(await readNotebook(path)).toEqual(notebook);
    },
  );

  it("readNotebook rejects Latin-1 instead of garbling it", async () => {
    const path = join(folder, "a.ipynb");
    await writeFile(path, Buffer.from(serializeNotebook(notebookOf(markdownCell("# Zürich"))), "latin1"));
    await expect(readNotebook(path)).rejects.toThrow(/is not valid UTF-8.*save it as UTF-8\.$/);
  });

  it("readNotebook rejects an oversized file without loading it", async () => {
    const path = join(folder, "a.ipynb");
    await writeFile(path, "");
    await truncate(path, 600 * 1024 * 1024);
    const start = process.memoryUsage().rss;
    await expect(readNotebook(path)).rejects.toThrow(
      /it is 600 MB, and the limit for a notebook is 256 MB; /,
    );
    expect(process.memoryUsage().rss - start).toBeLessThan(100 * 1024 * 1024);
  });

  it("a file in Jupyter's layout is serialised back unchanged", async () => {
    const path = join(import.meta.dirname, "../../jupyter/e2e/run/notebooks/imports.ipynb");
    expect(serializeNotebook(await readNotebook(path))).toBe(await readFile(path, "utf8"));
  });
});
