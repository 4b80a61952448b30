import { describe, expect, it } from "vitest";
import { milliseconds } from "../../../src/protocols/core/index.ts";
import { contention, nearAndFar } from "../../../src/course/scenarios/index.ts";
import { leastFastByTrying } from "../../support/fixtures/scenarios/fast-paxos/contention.ts";
import { formatTrace } from "../../../src/engine/sim/index.ts";
import { commonMembers } from "../../../src/figures/index.ts";
import { smallestFastQuorum } from "../../../src/protocols/fast-paxos/index.ts";

const [near, far] = [milliseconds(8), milliseconds(10)];

describe("Fast Paxos: a single proposal", () => {
  it("takes two message delays in a fast round, three in a classic one", () => {
    const fast = contention.run({ proposers: 1 }).summary;
    expect(fast).toMatchObject({ delays: 2, timeToDecide: milliseconds(20), round: 1, collided: false });
    const classic = contention.run({ proposers: 1, rounds: "classic" }).summary;
    expect(classic).toMatchObject({ delays: 3, timeToDecide: milliseconds(30), round: 1, collided: false });
  });
});

describe("Fast Paxos: two proposals that reach the acceptors in different orders", () => {
  const split = { between: nearAndFar(near, far) };

  it("collide, and coordinated recovery takes two delays more", () => {
    const { summary } = contention.run(split);
    expect(summary).toMatchObject({ collided: true, delays: 4, round: 2, votes: { drains: 3, pumps: 2 } });
  });

  it("collide, and uncoordinated recovery takes one delay more", () => {
    const { summary } = contention.run({ ...split, recovery: "uncoordinated" });
    expect(summary).toMatchObject({ collided: true, collidedAgain: false, delays: 3, round: 2 });
  });

  it("collide, and without recovery the next round waits for a timeout", () => {
    const { summary } = contention.run({ ...split, recovery: "new round" });
    expect(summary.round).toBe(2);
    expect(summary.timeToDecide).toBeGreaterThan(milliseconds(200));
  });

  it("do not collide in a classic round, whose coordinator picks the first", () => {
    const { summary } = contention.run({ ...split, rounds: "classic" });
    expect(summary).toMatchObject({ collided: false, delays: 3, votes: { drains: 5 } });
  });

  it("do not collide if the first is well ahead", () => {
    const { summary } = contention.run({ ...split, gap: milliseconds(5) });
    expect(summary).toMatchObject({ collided: false, delays: 2, chosen: "drains" });
  });
});

it("contention gives the same trace for the same seed", () => {
  const options = { proposers: 3, jitter: milliseconds(3), arrivals: "random", gap: 500 } as const;
  expect(formatTrace(contention.run(options).trace)).toBe(formatTrace(contention.run(options).trace));
});

it.each([
  { options: { proposers: 0 }, says: "proposers must be a whole number from 1 to 6; got 0." },
  { options: { acceptors: 2.5 }, says: "acceptors must be a whole number from 1 to 24; got 2.5." },
  {
    options: { gap: 0.1 },
    says: "gap must be a whole number of microseconds, such as milliseconds(5); got 0.1.",
  },
  {
    options: { untilTime: Infinity },
    says: "untilTime must be finite, so that every run ends; got Infinity.",
  },
])("contention rejects invalid options: $says", ({ options, says }) => {
  expect(() => contention.run(options)).toThrow(says);
});

it("smallestFastQuorum agrees with brute force for every phase 1 quorum size", () => {
  for (const count of [3, 4, 5, 6, 7]) {
    for (let phase1 = 1; phase1 <= count; phase1++)
      expect(leastFastByTrying(count, phase1), `${phase1} of ${count}`).toBe(
        Math.min(count, smallestFastQuorum(count, phase1)),
      );
  }
});

it("commonMembers lists the intersection of the groups in its alt text", () => {
  const figure = commonMembers(["Bandra", "Kurla", "Andheri"], {
    heard: ["Bandra", "Kurla"],
    "for the drains": ["Bandra", "Andheri"],
  });
  expect(figure.alt).toMatchInlineSnapshot(
    `"heard: Bandra, Kurla; for the drains: Bandra, Andheri. In all of them: Bandra."`,
  );
});
