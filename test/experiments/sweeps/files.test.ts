import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  experiment,
  formatCsv,
  formatJson,
  mergeShards,
  parseJson,
  runSweep,
  type NamedSweep,
} from "../../../src/experiments/sweeps/index.ts";
import { parseCsv } from "../../support/fixtures/experiments/parse-csv.ts";
import { coin } from "./coin.ts";
import { always } from "../../support/always.ts";

/** An experiment that measures whatever numbers it is given, seed by seed. */
const experimentReturning = (numbers: readonly (number | null)[]) =>
  experiment({
    name: "dictated",
    question: "What was dictated?",
    parameters: { text: ["a,b", 'c"d', "=1+1", "two\nlines", ""], is: [true, false], factor: [0.1] },
    measures: { number: { title: "number", unit: "" } },
    seeds: numbers.length,
    run: (_, seed) => ({ number: numbers[seed - 1] ?? null }),
  });

const numbers = fc.array(fc.option(fc.double({ noNaN: true, noDefaultInfinity: true })), {
  minLength: 1,
  maxLength: 5,
});

describe("sweep result files", () => {
  it("JSON and CSV round-trip exactly, including strings with special characters", async () => {
    await always(
      fc.property(numbers, (numbers) => {
        const sweep = runSweep(experimentReturning(numbers));
        const text = formatJson(sweep);
        expect(parseJson(text)).toEqual(sweep);
        expect(formatJson(parseJson(text))).toBe(text);
        expect(parseCsv(formatCsv(sweep), experimentReturning(numbers))).toEqual(sweep.runs);
      }),
      30,
    );
  });

  it("formatCsv writes a row per run, with an empty cell for a null measure", () => {
    const csv = formatCsv(
      runSweep(coin, { set: { chance: [0.01], patience: [3], thrower: ["left, hand"] }, seeds: 1 }),
    );
    const [header, row] = csv.split("\n");
    expect(header).toBe("chance,patience,thrower,fair,seed,throws,luck,error");
    expect(row).toMatch(/^0\.01,3,"left, hand",true,1,,0\.\d+,$/);
  });

  it("formatCsv can add units to the header, and parseCsv still reads it", () => {
    const sweep = runSweep(coin, { seeds: 1 });
    const csv = formatCsv(sweep, true);
    expect(csv).toMatch(/^chance,patience,thrower,fair,seed,throws \(throws\),luck,error\n/);
    expect(parseCsv(csv, coin)).toEqual(sweep.runs);
  });

  it.each([
    ["no JSON", /^it is not valid JSON/],
    ["[1]", /^its "format" field is not/],
    ['{"format":"paxoslab-experiment","version":2}', /^it uses format version 2/],
    ['{"format":"paxoslab-experiment","version":1,"experiment":"x"}', /needs a `question`/],
  ])("parseJson rejects the input %s", (text, sentence) => {
    expect(() => parseJson(text)).toThrow(sentence);
  });

  it("parseCsv rejects a missing column or a malformed number", () => {
    expect(() => parseCsv("seed\n1\n", coin)).toThrow("The CSV header has no column chance");
    const csv = formatCsv(runSweep(coin, { seeds: 1 }));
    expect(() => parseCsv(csv.replace("\n0.5,3", "\n0.5,three"), coin)).toThrow(
      /patience in line 2 is not a number: "three"/,
    );
  });
});

const shard = (index: number, options: object = {}, count = 3): NamedSweep => ({
  name: `${index}.json`,
  sweep: runSweep(coin, { seeds: 4, ...options, shard: { index, count } }),
});
const [a, b, c] = [shard(0), shard(1), shard(2)];

describe("mergeShards", () => {
  it("reconstructs the whole sweep from shards in any order", () => {
    const whole = formatJson(runSweep(coin, { seeds: 4 }));
    expect(formatJson(mergeShards([a, b, c]))).toBe(whole);
    expect(formatJson(mergeShards([c, a, b]))).toBe(whole);
  });

  const stopped = { ...b, sweep: { ...b.sweep, missing: 2, runs: b.sweep.runs.slice(2) } };
  const changed = (change: object): NamedSweep => ({ ...b, sweep: { ...b.sweep, ...change } });

  it.each<[string, readonly NamedSweep[], string | RegExp]>([
    ["none", [], "There is nothing to merge"],
    ["one missing", [a, c], "Shard 1/3 is missing."],
    ["two missing", [b], "Shards 0/3, 2/3 are missing."],
    ["a duplicate shard", [a, b, b, c], "1.json and 1.json are both shard 1/3."],
    ["different shard counts", [a, b, shard(2, {}, 4)], "0.json is one of 3 shards and 2.json one of 4."],
    [
      "a whole sweep",
      [a, { name: "all.json", sweep: runSweep(coin) }],
      /0\.json and all\.json were run with different seeds/,
    ],
    ["not complete", [a, stopped, c], "1.json is incomplete: 2 of its 11 runs are missing."],
    ["other parameters", [a, b, shard(2, { set: { chance: [0.5] } })], "were run with different parameters"],
    ["other seeds", [a, b, shard(2, { firstSeed: 2 })], "were run with different seeds"],
    ["another experiment", [a, changed({ experiment: "dice" }), c], '"coin" and "dice"'],
  ])("rejects an invalid set of shards: %s", (_, shards, sentence) => {
    expect(() => mergeShards(shards)).toThrow(sentence);
  });

  const madeBy = (part: NamedSweep, paxoslab: string, sha256: string): NamedSweep => ({
    ...part,
    sweep: { ...part.sweep, code: { paxoslab, sha256 } },
  });
  const today = "0.10.0+20270102.0900.a66399b5";

  it("rejects shards run with different code, and lists the commands to rerun the older ones", () => {
    const parts = [madeBy(a, "0.9.0", "f00"), madeBy(b, today, "ba5"), madeBy(c, "0.9.0", "f00")];
    const sets = `--set "chance=0.5,0.25" --set "patience=3,100" --set "thrower=left, hand,the \\"right\\"" --set "fair=true"`;
    expect(() => mergeShards(parts)).toThrow(
      `0.json, 2.json and 1.json were run with different code: paxoslab 0.9.0, which is older, and ${today}. Rerun the older parts:
    paxoslab experiment FILE ${sets} --seeds 4 --shard 0/3 --out 0.json
    paxoslab experiment FILE ${sets} --seeds 4 --shard 2/3 --out 2.json`,
    );
    expect(() => mergeShards([madeBy(a, today, "f00"), madeBy(b, today, "ba5")])).toThrow(
      "were run with different code. Rerun whichever parts are older, for example:",
    );
  });

  it("merges shards run with the same code under different package versions", () => {
    expect(
      mergeShards([madeBy(a, "0.9.0", "f00"), madeBy(b, today, "f00"), madeBy(c, today, "f00")]).missing,
    ).toBe(0);
  });

  it("rejects a single complete sweep", () => {
    const whole = { name: "all.json", sweep: runSweep(coin, { seeds: 4 }) };
    expect(() => mergeShards([whole])).toThrowErrorMatchingInlineSnapshot(
      `[SweepError: all.json is a complete sweep, not a shard. Leave it out.]`,
    );
  });

  it("accepts a shard whose JSON keys were reordered", () => {
    const sorted = (_: string, value: unknown): unknown =>
      typeof value !== "object" || value === null || Array.isArray(value)
        ? value
        : Object.fromEntries(Object.entries(value).toSorted(([one], [other]) => (one < other ? -1 : 1)));
    const again = { ...b, sweep: parseJson(JSON.stringify(JSON.parse(formatJson(b.sweep)), sorted)) };
    expect(mergeShards([a, again, c])).toEqual(runSweep(coin, { seeds: 4 }));
  });
});

describe("mergeShards on complete sweeps", () => {
  const whole = (firstSeed: number, seeds: number): NamedSweep => ({
    name: `from-${firstSeed}.json`,
    sweep: runSweep(coin, { firstSeed, seeds }),
  });

  it("joins adjacent seed ranges into one sweep", () => {
    const merged = mergeShards([whole(4, 2), whole(1, 3)]);
    expect(formatJson(merged)).toBe(formatJson(runSweep(coin, { seeds: 5 })));
  });

  it.each([
    [[whole(1, 3), whole(3, 2)], "from-1.json and from-3.json both have the run with seed 3"],
    [[whole(1, 3), whole(6, 2)], "the seeds 4 to 5 are missing. Run them with --first-seed 4 --seeds 2."],
  ])("rejects seed ranges that overlap or leave a gap", (sweeps, words) => {
    expect(() => mergeShards(sweeps)).toThrow(words);
  });
});

describe("parseJson on an edited result", () => {
  const written = JSON.parse(formatJson(runSweep(experimentReturning([1])))) as object;
  const run = { parameters: { text: "", is: true, factor: 0.1 }, seed: 1 };

  it.each([
    [{ seeds: { first: 1, count: 1e9 } }, "the limit is 1,000,000"],
    [{ seeds: { first: 1, count: 1e6 }, parameters: { text: ["a".repeat(1_000)] } }, "the limit of 512 MB"],
    [{ shard: { index: 0, count: 0 } }, "There is no shard 0/0"],
    [{ runs: [null] }, "its run 1 needs parameters"],
    [{ runs: [{ ...run, measures: { number: "1" } }] }, "a number or null for each measure"],
    [{ runs: [{ ...run, measures: {} }] }, "a number or null for each measure"],
  ])("rejects an oversized or malformed sweep (%#)", (change, sentence) => {
    expect(() => parseJson(JSON.stringify({ ...written, ...change }))).toThrow(sentence);
  });
});
