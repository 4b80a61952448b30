/** Uses the digests of cells by which `paxoslab jupyter` recognises a lesson that the learner has not edited. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, it } from "vitest";
import { byCells } from "../../src/lab/server/lessons/by-cells.ts";
import { updateUntouched } from "../../src/judge/study/stubs.ts";
import { folderOfTest } from "../support/folders.ts";
import { unpackSamples } from "./samples.ts";

const edited = "00-welcome.ipynb";
/** The digest also covers slide types, which the first of these has, and tags, which the second has. */
const unedited = ["01-bmc-meeting.ipynb", "06b-what-to-forget.ipynb"];
const names = [edited, ...unedited];

const nextVersion = JSON.stringify({
  nbformat: 4,
  nbformat_minor: 5,
  metadata: {},
  cells: [{ cell_type: "markdown", id: "title", metadata: {}, source: "# The next version" }],
});

describe.each(["4cf650b4", "f2ae0208"])("JupyterLab's copies from release %s", (release) => {
  let folder: string;
  const textOf = (name: string): string => readFileSync(join(folder, name), "utf8");

  beforeEach(async () => {
    const samples = folderOfTest();
    await unpackSamples(release, samples);
    folder = join(samples, "learner/notebooks");
    // Running a lesson changes its file, so that only a digest of its cells can still match.
    for (const name of names) {
      const copy = JSON.parse(textOf(name));
      for (const cell of copy.cells)
        if (cell.cell_type === "code") Object.assign(cell, { execution_count: 1, outputs: [] });
      writeFileSync(join(folder, name), JSON.stringify(copy));
    }
  });

  /** Hands out the next version of each lesson, and returns the names of the copies that have changed. */
  async function update(): Promise<readonly string[]> {
    const before = names.map(textOf);
    await updateUntouched(folder, Object.fromEntries(names.map((name) => [name, nextVersion])), byCells);
    return names.filter((name, index) => textOf(name) !== before[index]);
  }

  it("are updated if they have only been run, and kept if they have been edited", async () => {
    expect(await update()).toEqual(unedited);
    for (const name of unedited) expect(textOf(name)).toBe(nextVersion);
  });

  it("are all kept without the recorded digests", async () => {
    rmSync(join(folder, ".handed-out.json"));
    expect(await update()).toEqual([]);
  });
});
