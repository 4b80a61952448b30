import { describe, expect, it } from "vitest";
import { commandCost, logNames, outage, replicasFor } from "../../../../src/course/scenarios/index.ts";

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
  // Pre-prepare; prepare of every backup to all others, commit of everybody to all others; replies; a hundredth of a checkpoint.
  PBFT: {
    messages: (n) => n - 1 + (n - 1) ** 2 + n * (n - 1) + (n - 1) + (n * (n - 1)) / 100,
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

describe.each(logNames)("%s", (name) => {
  it.each([1, 2])("has the message and delay counts of its paper when nothing fails, f = %i", (f) => {
    const { messages, more, atLeader, atFollower } = byHand[name]!;
    const atLeast = messages(replicasFor(name, f));
    for (const [clientAt, count, [least, most]] of [
      ["leader", atLeast, atLeader],
      ["follower", atLeast + more, atFollower],
    ] as const) {
      const cost = commandCost(name, { f, clientAt });
      expect(cost.messages).toBeCloseTo(count, 9);
      expect(cost.delays).toBeGreaterThanOrEqual(least);
      expect(cost.delays).toBeLessThanOrEqual(most);
      expect(cost.bytes).toBeGreaterThan(44 * count);
    }
  });

  it("answers every command exactly once across an outage of its leader, after at least one timeout", () => {
    const { gap, ...report } = outage(name, 1, 1);
    expect(report).toMatchObject({ unanswered: 0, lost: 0, doubled: 0, problem: null });
    expect(gap).toBeGreaterThan(150_000);
  });
});
