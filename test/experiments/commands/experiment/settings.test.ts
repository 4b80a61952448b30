import { describe, expect, it } from "vitest";
import { progressText, settingsFor } from "../../../../src/experiments/commands/experiment/run.ts";
import { summaryText } from "../../../../src/experiments/commands/experiment/output.ts";
import { runSweep } from "../../../../src/experiments/sweeps/index.ts";
import { coin } from "../../sweeps/coin.ts";

describe("settingsFor (--set)", () => {
  it("converts values to the parameter's type", () => {
    const typed = { chance: ["0.5", "1e-3"], thrower: ["left, hand"], fair: ["true", "false"] };
    expect(settingsFor(coin, typed)).toEqual({
      chance: [0.5, 0.001],
      thrower: ["left, hand"],
      fair: [true, false],
    });
  });

  it.each([
    [{ chance: ["Infinity"] }, 'The parameter chance takes numbers, such as 0.5; got "Infinity".'],
    [{ fair: ["yes"] }, 'The parameter fair takes true or false; got "yes".'],
    [{ thrower: ["nobody"] }, 'The parameter thrower can be left, hand, the "right"; got "nobody".'],
    [
      { toString: ["1"] },
      "coin has no parameter toString; its parameters are: chance, patience, thrower, fair.",
    ],
  ])("rejects %j", (typed, sentence) => {
    expect(() => settingsFor(coin, typed)).toThrow(sentence);
  });
});

describe("a sweep's terminal output", () => {
  it("summaryText tabulates a measure with confidence intervals and missing values", () => {
    const text = summaryText(runSweep(coin, { set: { chance: [0.5], thrower: ["left, hand"] }, seeds: 30 }));
    const [heading, seeds, , throws, columns, , row] = text.split("\n");
    expect(heading).toBe("coin: How often is a coin thrown until it shows its head?");
    expect(seeds).toMatchInlineSnapshot(
      `"Seeds 1 to 30 at each point; in brackets, 95 % confidence intervals."`,
    );
    expect(throws).toBe("throws, throws");
    expect(columns).toMatch(
      /^chance +patience +thrower +fair +runs +did not happen +mean +median +95 % +most$/,
    );
    expect(row).toMatch(/^ +0\.5 +3 +left, hand +true +\d+ +\d+ +[\d.]+ \[[\d.]+, [\d.]+\] +\d+ \[\d, \d\]/);
    expect(text).toMatch(/\d \[\d, \?\]/);
  });

  it("progressText shows the completed runs and the remaining time", () => {
    const after = (seconds: number, computed: number): string =>
      progressText({ total: 1_200, known: 200, computed }, seconds * 1_000);
    expect(after(0, 0)).toBe("200 of 1,200 runs (Ctrl-C stops and keeps the results)");
    expect(after(5, 100)).toMatchInlineSnapshot(
      `"300 of 1,200 runs, about 45 s to go (Ctrl-C stops and keeps the results)"`,
    );
    expect(after(60, 100)).toMatchInlineSnapshot(
      `"300 of 1,200 runs, about 9 min to go (Ctrl-C stops and keeps the results)"`,
    );
    expect(after(9_999, 500)).toMatchInlineSnapshot(
      `"700 of 1,200 runs, about 3 h to go (Ctrl-C stops and keeps the results)"`,
    );
  });
});
