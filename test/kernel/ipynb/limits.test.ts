import { truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { inlineImages } from "../../../src/kernel/ipynb/html/images.ts";
import { parseNotebook, serializeNotebook, type Notebook } from "../../../src/kernel/ipynb/index.ts";
import { folderOfTest } from "../../support/folders.ts";

const nested = (levels: number, inner = ""): string => "[".repeat(levels) + inner + "]".repeat(levels);

/** The notebook and its metadata are two more levels. */
const withMetadata = (json: string): string => `{"nbformat": 4, "cells": [], "metadata": {"a": ${json}}}`;

it("the deepest notebook that can be read can be written and read again", () => {
  const notebook = parseNotebook(withMetadata(nested(498)), "a.ipynb");
  expect(parseNotebook(serializeNotebook(notebook), "a.ipynb")).toEqual(notebook);
  expect(() => parseNotebook(withMetadata(nested(499)), "a.ipynb")).toThrow(
    "a.ipynb cannot be read: it exceeds the limit of 500 levels of nesting.",
  );
});

it("a compact notebook is rejected if its indentation would make it too large to read again", () => {
  const text = withMetadata(nested(490, `${"1,".repeat(600_000)}1`));
  expect(() => parseNotebook(text, "a.ipynb")).toThrow(
    "in Jupyter's layout, it would exceed the limit of 256 MB",
  );
});

it.each([
  [494, "display_data"],
  [495, "stream"],
])("a notebook with an output of %d levels is saved so that it opens again", (levels, outputType) => {
  const data = { "application/json": JSON.parse(nested(levels)) as unknown };
  const outputs = [{ output_type: "display_data", data, metadata: {} }] as const;
  const cell = { cell_type: "code", source: "list", metadata: {}, execution_count: 1, outputs } as const;
  const notebook: Notebook = { nbformat: 4, nbformat_minor: 4, metadata: {}, cells: [cell] };
  const text = serializeNotebook(notebook);
  expect(parseNotebook(text, "a.ipynb").cells).toMatchObject([{ outputs: [{ output_type: outputType }] }]);
  expect(text.includes("This output was not saved")).toBe(outputType === "stream");
});

it("inlineImages warns about an image that is too large to embed, and keeps the link", async () => {
  const folder = folderOfTest();
  await writeFile(join(folder, "small.png"), "png");
  await writeFile(join(folder, "large.png"), "");
  await truncate(join(folder, "large.png"), 70 * 2 ** 20);
  using warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  expect(await inlineImages('<img src="large.png"><img src="small.png">', folder)).toBe(
    '<img src="large.png"><img src="data:image/png;base64,cG5n">',
  );
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining("the limit for an image is 64 MB"));
});
