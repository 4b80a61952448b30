/** JupyterLab's copies from earlier releases record no merge base, so it comes from the digests of the released cells. */
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { readNotebook, type Notebook } from "../../src/kernel/ipynb/index.ts";
import { isAsHandedOut, updatedCopy } from "../../src/lab/server/lessons/jupyter-copy.ts";
import { folderOfSuite } from "../support/folders.ts";
import { unpackSamples } from "./samples.ts";

describe.each(["4cf650b4", "f2ae0208"])("JupyterLab's copies from release %s", (release) => {
  const samples = folderOfSuite();
  beforeAll(async () => unpackSamples(release, samples));
  const copyOf = async (name: string) => readNotebook(join(samples, "learner/notebooks", `${name}.ipynb`));

  // The first of the unedited ones has slide types, and the second has tags.
  it.each([
    ["00-welcome", false],
    ["01-bmc-meeting", true],
    ["06b-what-to-forget", true],
  ])("whether %s is as handed out: %s", async (name, expected) => {
    expect(isAsHandedOut(await copyOf(name))).toBe(expected);
  });

  it("get a changed cell of the course, and keep the learner's edit", async () => {
    const original = await copyOf("01-bmc-meeting");
    const withSource = (index: number, source: string): Notebook => ({
      ...original,
      cells: original.cells.with(index, { ...original.cells[index]!, source }),
    });
    const code = original.cells.findIndex(({ cell_type: type }) => type === "code");
    const edit = `${original.cells[code]!.source}\n// mine`;
    const { cells } = updatedCopy(withSource(code, edit), withSource(0, "# Corrected"))!;
    const expected = original.cells
      .map(({ source }) => source)
      .with(0, "# Corrected")
      .with(code, edit);
    expect(cells.map(({ source }) => source)).toEqual(expected);
  });
});
