import { describe, expect, it } from "vitest";
import { noOp } from "../../../src/protocols/multi-paxos/index.ts";
import { bmcLedgerStorm, bmcUnheardPayments, firstBadNight } from "../../../src/course/scenarios/index.ts";
import { bmcCutOff } from "../../../src/api/deprecated/scenarios/multi-paxos/payments.ts";
import { searchSeeds } from "../../../src/api/deprecated/scenarios/search-seeds.ts";

describe("bmcCutOff: Multi-Paxos with a partitioned leader", () => {
  it("all replicas converge, and every client gets one response", () => {
    const { summary, run } = bmcCutOff.run();
    expect(run.violation).toBeNull();
    expect(summary).toMatchObject({ applied: [8, 8, 8, 8, 8], left: [0, 0, 0, 0, 0] });
    expect(summary.ballotsLed[0]).toBe("1.0");
    expect(new Set(summary.answers.map(({ client }) => client)).size).toBe(7);
    expect(summary.answers).toHaveLength(7);
    expect(summary.answers.at(-1)).toEqual({ client: 5, result: "refused" });
  });

  it("a retried command takes an extra slot but is executed once", () => {
    const { summary, run } = bmcCutOff.run({ asksAgain: true });
    expect(run.violation).toBeNull();
    expect(summary).toMatchObject({ applied: [9, 9, 9, 9, 9], left: [0, 0, 0, 0, 0] });
  });

  it("a new leader that ignores the votes in promises violates log agreement", () => {
    const { run } = bmcCutOff.run({ rules: { adopts: () => noOp } });
    expect(run.violation).toMatchObject({ property: "log agreement" });
  });
});

describe("bmcLedgerStorm: Multi-Paxos under random faults", () => {
  it.each([3, 5])("%i replicas stay safe, and all make progress once the faults end", (members) => {
    const stuck: string[] = [];
    for (let seed = 1; seed <= 25; seed++) {
      const { run, summary } = bmcLedgerStorm.run({ seed, members });
      expect(run.violation).toBeNull();
      stuck.push(...summary.stuck);
    }
    expect(stuck).toEqual([]);
  });

  it("exposes a leader that ignores the votes in promises", () => {
    expect(searchSeeds(bmcLedgerStorm, 20, { rules: { adopts: () => noOp } }).shortest).not.toBeNull();
  });

  it("rejects more than 5 members", () => {
    expect(() => bmcLedgerStorm.run({ members: 6 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: members must be a whole number from 3 to 5; got 6.]`,
    );
  });
});

it("a new Multi-Paxos leader recovers commands that only the old leader knew were chosen", () => {
  const { summary } = bmcUnheardPayments.run();
  expect(summary).toEqual({ paid: 5, left: [250, 250, 250, 250, 250], broken: null });
});

it("a new Multi-Paxos leader that replaces reported votes with no-ops loses chosen commands", () => {
  const { paid, left, broken } = bmcUnheardPayments.run({
    rules: { adopts: () => ({ kind: "no-op" }) },
  }).summary;
  expect(paid).toBe(5);
  expect(new Set(left).size).toBe(2);
  expect(broken?.property).toBe("log agreement");
});

it("firstBadNight returns a seed that reproduces the violation of a planted bug", () => {
  const { night, problem } = firstBadNight(bmcLedgerStorm, { adopts: () => noOp }, 50);
  expect(problem).not.toBeNull();
  const { violation } = bmcLedgerStorm.run({ seed: night!, rules: { adopts: () => noOp } }).run;
  expect(violation?.property).toBe(problem);
});

it("firstBadNight returns no seed for the correct rules", () => {
  expect(firstBadNight(bmcLedgerStorm, {}, 3)).toEqual({ night: null, problem: null });
});
