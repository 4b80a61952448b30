import { describe, expect, it } from "vitest";
import { milliseconds } from "../../../../src/protocols/core/index.ts";
import {
  commandCost,
  measureLoad,
  replicasFor,
  viewChangeCosts,
  type LogName,
} from "../../../../src/course/scenarios/index.ts";
import { unsigned } from "../../../support/fixtures/scenarios/byzantine/unsigned.ts";

/** What papers have a command cost that is asked by a client elsewhere, with n replicas. */
const byHand: Readonly<Record<string, { messages: (n: number) => number; delays: (n: number) => number }>> = {
  // Ask; accept, accepted, chosen; answer.
  "Multi-Paxos": { messages: (n) => 1 + 3 * (n - 1) + 1, delays: () => 4 },
  // Request, pre-prepare, prepare, commit, reply (section 4.2); and a hundredth of a checkpoint.
  PBFT: {
    messages: (n) => 1 + (n - 1) + (n - 1) ** 2 + n * (n - 1) + n + (n * (n - 1)) / 100,
    delays: () => 5,
  },
  // To all replicas; four views of a proposal, votes and the certificate for the next leader; replies of all. Of four
  // replicas two have seen the last certificate before the next block is proposed on it: enough for the client.
  HotStuff: { messages: (n) => n + 4 * (2 * (n - 1) + 1) + n, delays: (n) => (n === 4 ? 11 : 12) },
  // The collector of the votes leads the next view, so no certificate travels alone.
  "HotStuff, votes to the next leader": { messages: (n) => n + 4 * 2 * (n - 1) + n, delays: () => 9 },
};

describe.each([
  ["Multi-Paxos", "Multi-Paxos", {}],
  ["PBFT", "PBFT", {}],
  ["HotStuff", "HotStuff", {}],
  ["HotStuff, votes to the next leader", "HotStuff", { votesTo: "next leader" }],
] as const)("%s with a single command", (title, name, variant) => {
  it.each([1, 2])("has the replica, message and delay counts of its paper, f = %i", (f) => {
    const { messages, delays, bytes, signaturesChecked } = commandCost(name, {
      f,
      clientAt: "its own",
      ...variant,
    });
    const { messages: expected, delays: time } = byHand[title]!;
    const [replicas, isSigned] = [replicasFor(name, f), name !== "Multi-Paxos"];
    expect(replicas).toBe(isSigned ? 3 * f + 1 : 2 * f + 1);
    expect(messages).toBeCloseTo(expected(replicas), 9);
    expect(delays).toBe(time(replicas));
    // No message is shorter than its headers; where nobody believes anybody, each carries a signature.
    expect(bytes / messages).toBeGreaterThan(isSigned ? 44 + 64 : 44);
    expect(signaturesChecked > 0).toBe(isSigned);
  });
});

describe("under load", () => {
  const short = { seed: 1, warmUp: milliseconds(60), length: milliseconds(60), clients: 150, batch: 25 };
  const underLoad = (name: LogName, f: number, more = {}) => measureLoad(name, { ...short, f, ...more });

  it("Paxos has higher throughput than PBFT and HotStuff, and signatures slow PBFT down", () => {
    const [paxos, pbft, hotStuff] = (["Multi-Paxos", "PBFT", "HotStuff"] as const).map(
      (name) => underLoad(name, 1).perSecond,
    );
    expect(paxos!).toBeGreaterThan(4 * pbft!);
    expect(pbft!).toBeGreaterThan(hotStuff!);
    expect(
      underLoad("PBFT", 1, { signatures: unsigned, length: milliseconds(10) }).perSecond,
    ).toBeGreaterThan(3 * pbft!);
  });

  it("HotStuff sends more messages than PBFT with f = 1, and fewer with f = 4", () => {
    const messageCost = (name: LogName, f: number): number => underLoad(name, f).messagesPerCommand;
    expect(messageCost("HotStuff", 1)).toBeGreaterThan(messageCost("PBFT", 1));
    expect(messageCost("HotStuff", 4)).toBeLessThan(messageCost("PBFT", 4));
  });
});

describe("a view change", () => {
  const sizes = [4, 7, 13, 22];

  it("takes n(n − 1) messages in PBFT", () => {
    for (const replicas of sizes) {
      for (const seed of [1, 2]) {
        expect(viewChangeCosts.PBFT({ replicas, seed }).change.messages).toBe(replicas * (replicas - 1));
      }
    }
  });

  it("takes 4n + f + 3 messages in HotStuff if the next leader is down", () => {
    for (const replicas of sizes) {
      for (const seed of [1, 2]) {
        const { change, toCommit } = viewChangeCosts.HotStuff({ replicas, seed });
        const f = (replicas - 1) / 3;
        // n - 2 new-view messages to the crashed leader, n - 2 answers to repeated votes, n - 3 new-view messages to the next
        // leader, f - 1 answers to the late ones, a proposal to n - 1, 2 relayed certificates, and 10 from the last collector,
        // which is a view ahead and resends.
        expect(change.messages).toBe(4 * replicas + f + 3);
        // The repeated votes, two more proposals, and three rounds of votes.
        expect(toCommit.messages - change.messages).toBe(6 * replicas - 10);
      }
    }
  });

  it.each([
    ["PBFT", 3],
    ["HotStuff", 2],
    ["HotStuff, threshold signatures", 1],
  ] as const)("in %s takes O(n^%i) bytes and signatures", (name, power) => {
    const [small, large] = [16, 31].map((replicas) => viewChangeCosts[name]({ replicas, seed: 1 }).change);
    const growth = (of: "bytes" | "signatures"): number =>
      Math.log(large![of] / small![of]) / Math.log(31 / 16);
    for (const of of ["bytes", "signatures"] as const) {
      expect(growth(of)).toBeGreaterThan(power - 0.15);
      expect(growth(of)).toBeLessThan(power + 0.1);
    }
  });
});
