import { expect, test } from "vitest";
import { phasesForEach, quizVerdicts } from "../../../src/api/deprecated/trial.ts";

test("quizVerdicts judges each short claim by running it", async () => {
  expect(await quizVerdicts()).toEqual({
    "next ballot for the next value": "unsafe",
    "one refusal is ignored": "sound",
    "three of four have answered": "unsafe",
    "the batch is done": "unsafe",
    "new members from the next slot on": "unsafe",
    "half of the followers": "stuck",
    "the ledger compares lock numbers": "sound",
  });
});

test("running both phases for each command is wasteful", () => {
  expect(Object.values(phasesForEach()).map(({ verdict }) => verdict)).toEqual(["wasteful", "sound"]);
});
