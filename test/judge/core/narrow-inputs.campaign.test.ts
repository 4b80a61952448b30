import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { isPass, loadExercise } from "../../../src/judge/core/index.ts";
import { edited } from "../../lessons/mutants/listing.ts";
import { solutionFile } from "./bank.ts";
import { judgedText } from "./from-text.ts";
import { narrowEdits } from "../planted/narrow.ts";

describe.each(Object.entries(narrowEdits))("the judge of %s", (slug, edits) => {
  test.each(edits)("fails the solution if `%s` becomes `%s`", async (before, after) => {
    const text = edited(readFileSync(solutionFile(slug), "utf8"), [before, after]);
    const verdict = await judgedText(await loadExercise(slug), text, { seed: 1, until: "first failure" });
    expect(isPass(verdict)).toBe(false);
  });
});
