import { describe, expect, test } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import { drains, naiveMajority, pumps, repairedMajority } from "../../../src/course/scenarios/index.ts";
import { highestWins } from "../../../src/api/deprecated/scenarios/first-steps.ts";
import {
  checkRules,
  tryRules,
  yourVote,
} from "../../../src/api/deprecated/scenarios/voting/repaired-vote.ts";
import { naiveTwoPhaseCommit } from "../../../src/api/deprecated/scenarios/voting/naive.ts";
import { naiveFirstCome } from "../../../src/api/scenarios.ts";
import { seedsUpTo } from "../../../src/course/scenarios/scenario.ts";
import type { VotingRules } from "../../../src/protocols/naive-votes/index.ts";
import { allRules } from "../../../src/api/deprecated/protocols/naive-votes.ts";
import { share } from "./support.ts";

describe("naiveFirstCome", () => {
  test("violates agreement with every seed: all nodes decide, on two different values", () => {
    for (const seed of seedsUpTo(50)) {
      const { decided, undecided } = naiveFirstCome.run({ seed }).summary;
      expect(Object.keys(decided).sort(), `seed ${seed}`).toEqual([pumps, drains]);
      expect(undecided, `seed ${seed}`).toBe(0);
    }
  });
});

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

describe("naiveTwoPhaseCommit", () => {
  test("blocks all participants if the coordinator crashes before sending the outcome", () => {
    for (const seed of seedsUpTo(50)) {
      const { summary, trace } = naiveTwoPhaseCommit.run({ seed });
      expect(summary, `seed ${seed}`).toMatchObject({ decided: {}, undecided: 5 });
      expect(trace.events.some((event) => event.kind === "send" && event.message.kind === "commit")).toBe(
        false,
      );
    }
  });

  test.each([milliseconds(200), seconds(60)])(
    "commits everywhere if the coordinator restarts at %i µs",
    (returnsAt) => {
      for (const seed of seedsUpTo(20)) {
        const { summary } = naiveTwoPhaseCommit.run({ seed, returnsAt });
        expect(summary, `seed ${seed}`).toMatchObject({ decided: { [drains]: 5 }, undecided: 0 });
      }
    },
  );

  test("rejects a negative restart time", () => {
    expect(() => naiveTwoPhaseCommit.run({ returnsAt: -1 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: A restart is scheduled at -1; a time must be a non-negative whole number of microseconds.]`,
    );
  });
});

const { planToPropose, counts, mayAnswer } = allRules;
const verdicts = (rules: Partial<VotingRules>) => tryRules(rules).map(({ verdict }) => verdict);

test("planToPropose, counts and mayAnswer each restore agreement in their own scenario", () => {
  expect(verdicts({})).toEqual(["two values!", "two values!", "two values!"]);
  expect(verdicts({ planToPropose })).toEqual(["one value", "two values!", "two values!"]);
  expect(verdicts({ planToPropose, counts })).toEqual(["one value", "one value", "two values!"]);
  expect(verdicts({ planToPropose, counts, mayAnswer })).toEqual(["one value", "one value", "one value"]);
  expect(verdicts({ mayAnswer })).toEqual(["two values!", "two values!", "one value"]);
});

test.each([
  ["the first report", () => true],
  ["the last report", () => false],
  ["the oldest vote", (...[vote, other]: Parameters<typeof counts>) => !counts(vote, other)],
])("a `counts` rule that prefers %s gets two values chosen", (_, wrong) => {
  expect(verdicts({ planToPropose, counts: wrong })[1]).toBe("two values!");
});

test("a planToPropose that returns null gets the verdict “no value was proposed!”", () => {
  const forgetful = (_: string, reported: string | null) => reported as string;
  expect(verdicts({ planToPropose: forgetful })).toEqual(Array(3).fill("no value was proposed!"));
});

test("repairedMajority reaches agreement once proposers adopt the reported value", () => {
  expect(Object.values(repairedMajority.run().summary.decided)).toEqual([1, 226]);
  expect(repairedMajority.run({ rules: { planToPropose } }).summary.decided).toEqual({ [drains]: 227 });
});

test("repairedMajority decides only once per node if planToPropose returns null", () => {
  const rules = { ...allRules, planToPropose: (_: string, reported: string | null) => reported as string };
  expect(repairedMajority.run({ rules }).summary.decided).toEqual({ "no plan": 227 });
});

test("checkRules prints a line per rule, including an earlier rule that is still wrong", () => {
  expect(checkRules({ planToPropose: (own) => own, counts, mayAnswer }).split("\n")).toEqual([
    expect.stringContaining('Not yet: planToPropose("pumps", "drains") must be "drains"'),
    "counts is right.",
    "mayAnswer is right.",
  ]);
});

test.each<[VotingRules["planToPropose"]]>([
  [(_, reported) => reported ?? "pumps"],
  [(own, reported) => (reported ? "drains" : own)],
])("checkRules rejects %s, which names the values of an example", (rule) => {
  expect(checkRules({ planToPropose: rule })).toMatch(/^Not yet/);
});

test("yourVote orders its nodes as the lessons do: Bandra, Kurla, Andheri", () => {
  expect(yourVote("a dead phone")[0].trace.names).toEqual(["Bandra", "Kurla", "Andheri"]);
});

test("if the highest ballot simply wins, one slow message breaks agreement", () => {
  const { decisions, trace } = highestWins();
  expect(decisions.map(({ decision }) => decision.value)).toEqual(["pumps", "pumps", "drains"]);
  expect(trace.events.filter(({ kind }) => kind === "drop")).toEqual([]);
});
