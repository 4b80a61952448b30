import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { edited } from "../../lessons/mutants/listing.ts";
import { solutionFile } from "../core/bank.ts";
import { narrowEdits } from "./narrow.ts";

// Only a campaign judges these edits, so a rename in a solution would otherwise break them unnoticed.
test.each(Object.entries(narrowEdits))(
  "every narrowing edit applies to the solution of %s",
  (slug, edits) => {
    const solution = readFileSync(solutionFile(slug), "utf8");
    for (const edit of edits) expect(edited(solution, edit)).not.toBe(solution);
  },
);
