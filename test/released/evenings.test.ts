import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { openGame } from "../../src/course/evening/saved.ts";
import { folderOfTest } from "../support/folders.ts";
import { outcomeOf } from "./evening-outcome.ts";
import { unpackSamples } from "./samples.ts";

// If this fails after a change of the rules, do not record it again: see `gameFormat`.
it.each(["01e32498", "f1643c5e", "28cd3314", "509acf58", "4cf650b4", "f2ae0208"])(
  "workshop games saved by %s replay with the same votes and steps",
  async (release) => {
    const folder = folderOfTest();
    await unpackSamples(release, folder);
    const recorded = readFileSync(join(folder, "evenings.jsonl"), "utf8")
      .trim()
      .split("\n")
      .map((line) => JSON.parse(line) as { readonly file: unknown; readonly outcome: unknown });
    expect(recorded).toHaveLength(30);
    expect(recorded.map(({ file }) => outcomeOf(openGame(file)))).toEqual(
      recorded.map(({ outcome }) => outcome),
    );
  },
);
