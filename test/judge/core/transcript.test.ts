import * as fc from "fast-check";
import { runInThisContext } from "node:vm";
import { describe, expect, it } from "vitest";
import { literal } from "../../../src/judge/core/literal.ts";
import { plainData } from "../../../src/judge/core/plain-data.ts";
import { Transcript } from "../../../src/judge/core/transcript.ts";
import { Trial } from "../../../src/judge/core/trial.ts";
import { correct } from "./wallet.ts";

it("a literal evaluates to the value that was encoded", async () => {
  const values = fc.anything({
    values: [
      fc.string(),
      fc.double().filter((x) => !Object.is(x, -0)),
      fc.bigInt(),
      fc.constantFrom(null, true, undefined),
    ],
    key: fc.oneof(
      fc.constantFrom("0", "7", "007", "1e3", "9".repeat(30), "a-b", "class"),
      fc.stringMatching(/^[a-z "\\]*$/),
    ),
    withMap: true,
    withSet: true,
    withNullPrototype: true,
    withSparseArray: true,
    maxDepth: 3,
  });
  await fc.assert(
    fc.property(values, (value) => {
      expect(runInThisContext(`"use strict"; (${literal(plainData([value]))})`)).toEqual([value]);
    }),
    { seed: 1, numRuns: 200 },
  );
});

describe("Transcript", () => {
  it("refers to earlier results by name, and logs the last one", () => {
    const transcript = new Transcript();
    const { open, pay } = transcript.recording(correct);
    const { state } = pay(open(5), 2);
    transcript.note("The wallet is restored from disk.");
    pay(state, 4);
    expect(transcript.lines("isPaid: true")).toEqual([
      "const r1 = open(5);",
      "const r2 = pay(r1, 2);",
      "// The wallet is restored from disk.",
      "console.log(pay(r2.state, 4));",
      "// returned: { state: { balance: 3 }, isPaid: false }",
      "// expected: isPaid: true",
    ]);
  });

  it("prints a call in the exercise's custom form, with the import that it needs", () => {
    const transcript = new Transcript({ open: () => "open(core.seconds(1))" });
    transcript.recording(correct).open(5);
    expect(transcript.lines().slice(0, 2)).toEqual([
      'import * as core from "paxoslab/core";',
      "console.log(open(core.seconds(1)));",
    ]);
  });

  it("omits a probe that found nothing", () => {
    const transcript = new Transcript();
    const trial = new Trial(transcript);
    const { open, pay } = trial.watching(correct);
    const state = open(5);
    trial.probe(() => pay(state, 1));
    pay(state, 2);
    expect(transcript.lines().slice(0, 2)).toEqual(["const r1 = open(5);", "console.log(pay(r1, 2));"]);
  });
});
