import { describe, expect, it } from "vitest";
import {
  comparedProtocols,
  findComparedProtocol,
  randomOutage,
} from "../../../../src/course/scenarios/index.ts";
import { compare } from "../../../../src/api/deprecated/scenarios/comparison/compare.ts";
import {
  faultKindOf,
  faultKinds,
  randomSchedule,
} from "../../../../src/api/deprecated/scenarios/comparison/schedule.ts";
import { describeSchedule } from "../../../../src/api/scenarios.ts";

/** What papers have a command cost, with n nodes. Commands come one at a time, so that nothing is batched. */
interface ByHand {
  /** When it is asked at the leader. */
  readonly messages: (n: number) => number;
  /** So many more bring it there from another node. */
  readonly more: number;
  /** Message delays until the node that was asked has the answer: asked at the leader, and elsewhere. */
  readonly atLeader: Delays;
  readonly atFollower: Delays;
}

type Delays = readonly [least: number, most: number];

const exactly = (delays: number): Delays => [delays, delays];
const through = { more: 1, atLeader: exactly(2), atFollower: exactly(4) };

const byHand: Readonly<Record<string, ByHand>> = {
  // Accept, accepted, and to all others that it is chosen.
  "Multi-Paxos": { messages: (n) => 3 * (n - 1), ...through },
  // The commit index goes with an appendEntries, which is answered like any other.
  Raft: { messages: (n) => 4 * (n - 1), ...through },
  // Prepare, prepare-ok, commit.
  "Viewstamped Replication": { messages: (n) => 3 * (n - 1), ...through },
  // Propose, ack, commit.
  Zab: { messages: (n) => 3 * (n - 1), ...through },
  // Pre-prepare; prepare of every backup to all others, commit of everybody to all others; replies.
  PBFT: {
    messages: (n) => n - 1 + (n - 1) ** 2 + n * (n - 1) + (n - 1),
    more: 1,
    atLeader: exactly(4),
    atFollower: exactly(5),
  },
  // All are told of it; four views, each with a proposal, votes and a certificate for the next leader; replies. There is
  // no leader to be near: who leads next saves a delay or two.
  HotStuff: {
    messages: (n) => n - 1 + 4 * (2 * (n - 1) + 1) + (n - 1),
    more: 0,
    atLeader: [9, 12],
    atFollower: [9, 12],
  },
};

describe.each(comparedProtocols)("$name in the comparison", ({ name, tolerates, calm, nodesFor }) => {
  const seed = 2;

  it.each([1, 2])("has the message and delay counts of its paper when nothing fails, f = %i", (f) => {
    const { messages, more, atLeader, atFollower } = byHand[name]!;
    const costs = calm({ f, seed: f });
    const atLeast = messages(nodesFor(f));
    expect(costs.atLeader!.messages).toBe(atLeast);
    expect(costs.atFollower!.messages).toBe(atLeast + more);
    for (const [cost, [least, most]] of [
      [costs.atLeader!, atLeader],
      [costs.atFollower!, atFollower],
    ] as const) {
      expect(cost.delays).toBeGreaterThanOrEqual(least);
      expect(cost.delays).toBeLessThanOrEqual(most);
    }
    expect(costs.atLeader!.bytes).toBeGreaterThan(44 * atLeast);
  });

  it("needs 2f + 1 nodes for crash faults or 3f + 1 for Byzantine faults", () => {
    expect([1, 2, 3].map(nodesFor)).toEqual(tolerates === "crashes" ? [3, 5, 7] : [4, 7, 10]);
  });

  it.each([1, 2])("neither loses nor duplicates a command under any kind of fault, f = %i", (f) => {
    const report = compare({ protocol: name, f, seed, rate: 40 });
    expect(report.problem).toBeNull();
    expect(report).toMatchObject({ answered: report.asked, executed: report.asked, lost: 0, doubled: 0 });
    expect(report.troubles.map(({ trouble }) => faultKindOf(trouble)).toSorted()).toEqual(
      faultKinds.toSorted(),
    );
    expect(Math.max(...report.troubles.map(({ victims }) => victims.length))).toBe(f);
  });

  it.each([1, 2])("stalls for about an election timeout when the leader is among %i crashed nodes", (f) => {
    const schedule = randomOutage({ f, seed });
    const { gap, troubles, asked, answered } = compare({ protocol: name, f, seed, schedule, rate: 50 });
    expect(answered).toBe(asked);
    expect(troubles[0]!.victims.length).toBe(f);
    expect(troubles[0]!.gap).toBe(gap);
    expect(gap).toBeGreaterThan(140_000);
    // Byzantine views that come to nothing make the next ones longer.
    expect(gap).toBeLessThan(tolerates === "lies" ? 2_000_000 : 1_000_000);
  });

  it("answers no new request while f + 1 nodes are down", () => {
    const tooMany = { kind: "crash", from: 2_000_000, to: 3_000_000, places: [1, 2] } as const;
    const schedule = { troubles: [tooMany], until: 3_500_000 };
    const { answers, problem, lost } = compare({ protocol: name, f: 1, seed: 1, schedule });
    expect({ problem, lost }).toEqual({ problem: null, lost: 0 });
    // Only what was under way may still be answered.
    const { from, to } = tooMany;
    expect(answers.filter(({ at, took }) => at - took > from && at < to)).toEqual([]);
    // Back with their disks, the others go on; without disks, a log is gone for good with more than f of its nodes.
    const later = answers.filter(({ at }) => at >= to).length;
    if (name === "Viewstamped Replication") expect(later).toBe(0);
    else expect(later).toBeGreaterThan(100);
  });
});

describe("randomSchedule", () => {
  it("is deterministic, is the same for Multi-Paxos and Raft, and has a description", () => {
    const schedule = randomSchedule({ f: 2, seed: 1 });
    expect(schedule).toEqual(randomSchedule({ f: 2, seed: 1 }));
    expect(describeSchedule(schedule)).toContain("at 5.39 s, for 1.24 s: 2 followers crash");
    const [paxos, raft] = ["Multi-Paxos", "Raft"].map((protocol) =>
      compare({ protocol, f: 2, seed: 1, rate: 20 }),
    );
    expect(paxos!.schedule).toEqual(raft!.schedule);
    expect(compare({ protocol: "Raft", f: 2, seed: 1, rate: 20 })).toEqual(raft);
  });

  it("injects one fault at a time, into at most f nodes", () => {
    for (let seed = 1; seed <= 50; seed++) {
      const { troubles, until } = randomSchedule({ f: 2, seed });
      const ends = [1_000_000, ...troubles.map(({ to }) => to)];
      for (const [nth, trouble] of troubles.entries()) {
        expect(trouble.from).toBeGreaterThan(ends[nth]!);
        if (trouble.kind === "bad links") continue;
        expect(new Set(trouble.places).size).toBe(trouble.places.length);
        expect(trouble.places.length).toBeLessThanOrEqual(2);
        expect(Math.max(...trouble.places)).toBeLessThanOrEqual(4);
      }
      expect(until).toBeGreaterThan(ends.at(-1)!);
    }
  });

  it("rejects f = 0, and compare rejects a schedule with an unknown node", () => {
    expect(() => randomSchedule({ f: 0, seed: 1 })).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: f, the number of faulty nodes, must be a whole number of at least 1; got 0.]`,
    );
    const schedule = { troubles: [{ kind: "slow", from: 0, to: 1, places: [3] }], until: 2 } as const;
    expect(() => compare({ protocol: "Zab", f: 1, seed: 1, schedule })).toThrow(
      "with 3 nodes they must be from 0 to 2",
    );
  });
});

it("findComparedProtocol lists the valid names when given an unknown one", () => {
  expect(() => findComparedProtocol("Two-phase commit")).toThrow(/Choose one of: Multi-Paxos, /);
});
