import { expect, it } from "vitest";
import { weakEvidenceNotes } from "../../../src/tools/verify/effort.ts";

const fine = { properties: [{}], unseen: [], gaps: [], steps: 1 };

it("weakEvidenceNotes warns of runs with no properties, no steps or timers that never fired", () => {
  expect(weakEvidenceNotes(fine)).toEqual([]);
  expect(weakEvidenceNotes({ ...fine, properties: [] })).toMatchInlineSnapshot(`
    [
      "Nothing was checked: the model has no \`properties\`.",
    ]
  `);
  expect(weakEvidenceNotes({ ...fine, steps: 0 })).toMatchInlineSnapshot(`
    [
      "No step was ever taken: there are no requests, timers or messages.",
    ]
  `);
  expect(weakEvidenceNotes({ ...fine, silent: ["suspect"] })).toMatchInlineSnapshot(`
    [
      "Every run ended before these timers fired: “suspect”. Use shorter timeouts to test what follows.",
    ]
  `);
});
