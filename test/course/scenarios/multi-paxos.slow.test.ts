import { describe, expect, it } from "vitest";
import { noOp } from "../../../src/protocols/multi-paxos/index.ts";
import { bmcLedgerStorm, bmcUnheardPayments, firstBadNight } from "../../../src/course/scenarios/index.ts";
import { searchSeeds } from "../../support/fixtures/scenarios/search-seeds.ts";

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
