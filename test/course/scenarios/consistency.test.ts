import { describe, expect, it } from "vitest";
import {
  readWriteQuorums,
  threeCopies,
  twoFriends,
  twoTransactions,
} from "../../../src/course/scenarios/index.ts";

describe("twoFriends", () => {
  it.each([
    ["each insists", false, ["dinner", "cinema"]],
    ["each follows the other", false, ["cinema", "dinner"]],
    ["Asha decides", false, ["dinner", "dinner"]],
    ["Asha decides", true, [null, null]],
    ["first in the alphabet", false, ["cinema", "cinema"]],
    ["first in the alphabet", true, [null, null]],
  ] as const)(
    "reaches the expected decisions with the rule “%s” (Asha is unreachable: %s)",
    (rule, isAshaAway, goesTo) => {
      expect(twoFriends.run({ rule, isAshaAway }).summary.goesTo).toEqual(goesTo);
    },
  );
});

describe("threeCopies", () => {
  it.each([
    ["as it arrives", false, 1],
    ["causes first", false, 0],
    ["one leader", true, 0],
  ] as const)(
    "replication “%s” converges, with the expected linearizability and causality",
    (copying, isLinearizable, withoutCause) => {
      const { summary } = threeCopies.run({ copying });
      expect(summary).toMatchObject({ isLinearizable, withoutCause, balances: [480, 480, 480] });
    },
  );

  it("double-spends without a leader, and is unavailable while its leader is down", () => {
    const story = "two payments at once";
    const paid = (summary: ReturnType<typeof threeCopies.run>["summary"]): number =>
      summary.history.filter((call) => call.returnedAt !== null && call.result === "paid").length;
    const equals = threeCopies.run({ story }).summary;
    expect([paid(equals), equals.balances]).toEqual([2, [-300, -300, -300]]);
    const led = threeCopies.run({ story, copying: "one leader" }).summary;
    expect([paid(led), led.balances, led.isLinearizable]).toEqual([1, [100, 100, 100], true]);
    const leaderless = threeCopies.run({ story, copying: "one leader", isBandraDown: true }).summary;
    expect(leaderless.history.every(({ returnedAt }) => returnedAt === null)).toBe(true);
  });

  it("converges after a partition", () => {
    const { summary } = threeCopies.run({ story: "two payments at once", isCutOff: true });
    expect(summary.balances).toEqual([-300, -300, -300]);
  });
});

describe("readWriteQuorums", () => {
  const sizes = [1, 2, 3].flatMap((reads) => [1, 2, 3].map((writes) => ({ reads, writes })));

  it.each(sizes.filter(({ reads, writes }) => reads + writes > 3))(
    "R = $reads, W = $writes: a finished write is seen if R + W > 3",
    ({ reads, writes }) => {
      const { missesFinishedWrite } = readWriteQuorums.run({ reads, writes }).summary;
      expect(missesFinishedWrite).toBe(false);
    },
  );

  it("misses a completed write if the quorums need not intersect", () => {
    expect(readWriteQuorums.run({ reads: 2, writes: 1 }).summary.missesFinishedWrite).toBe(true);
  });

  it("is linearizable only if readers write back", () => {
    expect(readWriteQuorums.run().summary.isLinearizable).toBe(false);
    expect(readWriteQuorums.run({ writesBack: true }).summary.isLinearizable).toBe(true);
  });
});

describe("twoTransactions", () => {
  it.each([
    ["read committed", "deposits", false],
    ["read committed", "payments", false],
    ["snapshot", "deposits", true],
    ["snapshot", "payments", false],
    ["serializable", "deposits", true],
    ["serializable", "payments", true],
  ] as const)(
    "reports whether %s isolation makes concurrent %s serializable",
    (isolation, story, isSerializable) => {
      expect(twoTransactions.run({ isolation, story }).summary.isSerializable).toBe(isSerializable);
    },
  );
});
