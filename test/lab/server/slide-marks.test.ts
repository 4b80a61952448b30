import { mkdir, mkdtemp } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { writeNotebook, type Cell } from "../../../src/kernel/ipynb/index.ts";
import { Catalogue } from "../../../src/lab/server/lessons/catalogue.ts";
import { WorkFolder } from "../../../src/lab/server/storage/folder.ts";
import { WorkingCopies } from "../../../src/lab/shared/working-copies.ts";

const cell = (id: string, type = "-"): Cell => ({
  cell_type: "markdown",
  id,
  source: id,
  metadata: { slideshow: { slide_type: type } },
});

test.each([
  ["has none", "-", [undefined, undefined, "skip"]],
  ["has some", "slide", ["slide", "fragment", "skip"]],
])("a working copy keeps its slide marks only if the lesson has any: it %s", async (_, type, types) => {
  const folder = await mkdtemp(join(tmpdir(), "slide-marks-"));
  const write = async (name: string, cells: readonly Cell[]): Promise<void> => {
    await mkdir(join(folder, name));
    await writeNotebook(join(folder, name, "01-a.ipynb"), {
      nbformat: 4,
      nbformat_minor: 5,
      metadata: {},
      cells,
    });
  };
  await write("lessons", [cell("kept", type)]);
  await write("work", [cell("kept", "slide"), cell("gone", "fragment"), cell("mine", "skip")]);
  const copies = new WorkingCopies(
    new WorkFolder(join(folder, "work")),
    new Catalogue(join(folder, "lessons")),
  );

  const { cells } = await copies.calls.lesson("01-a");

  expect(cells.map(({ slideType }) => slideType)).toEqual(types);
});
