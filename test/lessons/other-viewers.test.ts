import { describe, expect, it } from "vitest";
import { isFolded, serializeNotebook } from "../../src/kernel/ipynb/index.ts";
import { written } from "./lessons.ts";

describe.each(written)("outside the lab, lesson $slug", ({ notebook }) => {
  it("names each folded cell in its first line, which is all that JupyterLab shows", () => {
    const unnamed = notebook.cells.filter(
      (cell) => isFolded(cell) && !/^\/\/ [A-Z].{10,90}\.\n/.test(cell.source),
    );
    expect(unnamed.map(({ id }) => id)).toEqual([]);
  });

  it("calls scenes only from folded cells of at most three lines", () => {
    const callers = notebook.cells.filter(
      ({ cell_type: type, source }) => type === "code" && /\bscenes\.\w+\(/.test(source),
    );
    const misplaced = callers.filter((cell) => !isFolded(cell) || cell.source.split("\n").length > 3);
    expect(misplaced.map(({ id }) => id)).toEqual([]);
  });

  it("does not tell a reader on GitHub to use a control that is not there", () => {
    const texts = notebook.cells.flatMap((cell) =>
      cell.cell_type === "code"
        ? cell.outputs.flatMap((output) =>
            "data" in output ? [output.data["text/plain"], output.data["text/html"]] : [],
          )
        : cell.source,
    );
    expect(texts.join("\n").match(/\b(?:tap|drag|slider)\b.{0,40}/gi)).toBeNull();
  });

  it("is stored without scripts, and is small enough for GitHub to show", () => {
    const text = serializeNotebook(notebook);
    expect(text.includes("<script data-player>")).toBe(false);
    expect(Buffer.byteLength(text)).toBeLessThan(1_000_000);
  });
});
