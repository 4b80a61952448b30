import { describe, expect, test } from "vitest";
import { MultiPaxos, Paxos } from "../../../src/course/listings/index.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import { classEntrant } from "../../../src/experiments/compare/classes.ts";
import { libraryEntrant, protocolNames } from "../../../src/experiments/compare/library.ts";
import type { ProtocolClass, ProtocolName } from "../../../src/experiments/compare/index.ts";
import { requestOf, type CompareOptions } from "../../../src/experiments/compare/options.ts";
import { TimedRun } from "../../../src/experiments/compare/timed-run.ts";

function runOf(
  protocol: ProtocolName | ProtocolClass,
  options: CompareOptions,
  seed: number,
  jitter?: number,
) {
  const conditions = requestOf(options).points[0]!;
  const entrant =
    typeof protocol === "string"
      ? libraryEntrant(protocol, conditions)
      : classEntrant(protocol, conditions, false);
  const timed = new TimedRun(entrant, conditions, seed, jitter);
  const { events } = simulate({ ...timed.setup, trace: "full" }).trace;
  const again = new TimedRun(entrant, conditions, seed, jitter);
  return { ...again.measured(simulate(again.setup)), victim: again.victims[0] ?? null, events };
}

describe("without faults, and with a constant delay", () => {
  const throughLeader = (n: number) => 1 + 3 * (n - 1) + 1;
  test.each([
    // Command; proposal, votes and the announcement of the result; answer.
    ["Multi-Paxos", () => 4, throughLeader],
    ["Zab", () => 4, throughLeader],
    ["Viewstamped Replication", () => 4, throughLeader],
    ["lesson 05's class", () => 4, throughLeader],
    // The announcement is acknowledged too.
    ["Raft", () => 4, (n: number) => throughLeader(n) + n - 1],
    // Command; prepare, promise, accept, accepted; answer.
    ["lesson 02's class", () => 6, (n: number) => 1 + 4 * (n - 1) + 1],
    // Proposals; votes to the client, and to the coordinator, which is an acceptor.
    ["Fast Paxos", () => 2, (n: number) => n + n + n - 1],
    // Request, pre-prepare, the backups' prepares, everybody's commits, replies.
    ["PBFT", () => 5, (n: number) => 1 + (n - 1) + (n - 1) ** 2 + n * (n - 1) + n],
    // Requests; four views of a block, votes and a certificate for the next leader; replies. With f = 1, the two replicas that
    // see the last certificate first are enough for the client.
    ["HotStuff", (n: number) => (n < 7 ? 11 : 12), (n: number) => n + 4 * (2 * (n - 1) + 1) + n],
  ] as const)("%s takes the delays and messages that a count by hand gives", (name, delays, messages) => {
    const protocol = name === "lesson 02's class" ? Paxos : name === "lesson 05's class" ? MultiPaxos : name;
    for (const [seed, nodes] of [5, 7, 11].entries())
      expect(runOf(protocol, { nodes }, seed, 0)).toMatchObject({
        wait: 10_000 * delays(nodes),
        messages: messages(nodes),
        violation: null,
      });
  });

  test("a write delays Multi-Paxos twice, at the leader and at a follower", () => {
    expect(runOf("Multi-Paxos", { disk: 30 }, 1, 0)).toMatchObject({ wait: 100_000, writes: 5 });
  });
});

test.each([
  ["Multi-Paxos", "accept"],
  ["Raft", "append-entries"],
  ["Zab", "propose"],
  ["Viewstamped Replication", "prepare"],
  ["PBFT", "pre-prepare"],
] as const)(
  "the leader of %s that crashes is the node that last sent %s, and a follower is another",
  (protocol, kind) => {
    for (let seed = 1; seed <= 5; seed++)
      for (const fault of ["leader crashes", "follower crashes"] as const) {
        const { events } = runOf(protocol, { fault }, seed);
        const at = events.findIndex((event) => event.kind === "crash");
        const last = events
          .slice(0, at)
          .findLast((event) => event.kind === "send" && (event.message as { kind: string }).kind === kind);
        const [leader, victim] = [last, events[at]].map((event) => (event as { node: number }).node);
        expect(leader === victim).toBe(fault === "leader crashes");
      }
  },
);

test.each(protocolNames)("%s answers within five timeouts, whichever node crashes", (protocol) => {
  const victims = new Set();
  for (let seed = 1; seed <= 16; seed++)
    for (const fault of ["leader crashes", "follower crashes"] as const) {
      const { wait, violation, victim } = runOf(protocol, { fault }, seed);
      expect({ seed, fault, violation, isAnswered: wait !== null && wait < 1_000_000 }).toEqual({
        seed,
        fault,
        violation: null,
        isAnswered: true,
      });
      victims.add(victim);
    }
  expect(victims.size).toBe(5);
});

test("two clients of Fast Paxos collide as often as independent delays predict", () => {
  // A fast quorum is 4 of 5, so a split of 3 to 2 collides: 20 of the 32 equally likely outcomes.
  const waits = Array.from({ length: 200 }, (_, seed) => runOf("Fast Paxos", { clients: 2 }, seed).wait!);
  expect(waits.filter((wait) => wait > 30_000).length / 200).toBeCloseTo(20 / 32, 1);
});
