import { describe, expect, test } from "vitest";
import { drains, naiveMajority, pumps } from "../../../src/course/scenarios/index.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import { share } from "./support.ts";

describe("naiveMajority with one vote per node", () => {
  const votes = seedsUpTo(200).map((seed) => naiveMajority.run({ seed }).summary);

  test("decides nothing by default, because the vote is split", () => {
    const { summary, run } = naiveMajority.run();
    expect(summary).toMatchObject({ decided: {}, undecided: 227 });
    expect(run.ended).toBe("quiet");
  });

  test("deadlocks in roughly half of the runs", () => {
    const stuck = share(votes, ({ undecided }) => undecided === 227);
    expect(stuck).toBeGreaterThan(0.3);
    expect(stuck).toBeLessThan(0.7);
  });

  test("never decides two values", () => {
    expect(share(votes, ({ decided }) => Object.keys(decided).length <= 1)).toBe(1);
  });
});

describe("naiveMajority with a second vote", () => {
  test("violates agreement with every seed when the first winner is partitioned", () => {
    for (const seed of seedsUpTo(50)) {
      const { decided } = naiveMajority.run({ seed, askAgain: true }).summary;
      expect(decided, `seed ${seed}`).toEqual({ [drains]: 1, [pumps]: 226 });
    }
  });

  test("leaves all nodes but one undecided if votes cannot change", () => {
    const mayVote = (earlier: string, proposed: string) => earlier === proposed;
    const { decided, undecided } = naiveMajority.run({ askAgain: true, mayVote }).summary;
    expect([decided, undecided]).toEqual([{ [drains]: 1 }, 226]);
  });
});
