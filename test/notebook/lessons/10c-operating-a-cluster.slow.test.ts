import { milliseconds, nodes, seconds } from "paxoslab/core";
import { raft } from "paxoslab/protocols/raft";
import { simulate } from "paxoslab/sim";
import { expect, test } from "vitest";
import { letters, clientCommand } from "../../protocols/letters.ts";
import { safe, safeAnd } from "./support/goals.ts";
import { runLesson } from "./support/run-lesson.ts";

const { read, textOf, correctChoice } = await runLesson("10c-operating-a-cluster", {
  "first-change-turn": safe,
  "undo-turn": safeAnd("Bandra", "answers client 1"),
  "stranger-turn": safe,
  "two-changes-turn": safe,
  "new-leader-turn": safeAnd("Bandra", "answers client 2"),
  "late-yes-turn": safeAnd("Bandra", "answers client 1"),
});

test("removing the dead member first keeps a majority alive", async () => {
  const { crashed, violation, members } = await read(({ order }, { whoCrashed }) => ({
    crashed: whoCrashed(order.run.trace),
    violation: order.run.violation,
    members: order.run.states[0]!.replica.members.map((node) => order.run.trace.names[node]),
  }));
  expect(violation).toBeNull();
  expect(crashed).toEqual(["Worli", "Colaba", "Andheri"]);
  expect(members).toEqual(["Bandra", "Kurla", "Andheri", "Dadar", "Worli"]);
});

test("an unreachable new server uses up the tolerance for one crash, unless it is a learner", async () => {
  expect(await read(({ expansions }) => expansions.map(Object.values))).toEqual([
    ["a voter", "no"],
    ["a learner", "yes"],
  ]);
});

test("only Dadar, whom Kurla does not know as a member, becomes leader", async () => {
  expect(await read(({ stranger }, { whoSent }) => whoSent(stranger.run.trace, "append-entries"))).toEqual([
    "Dadar",
  ]);
});

test("two single changes give two disjoint majorities", async () => {
  const [second, third] = await read(({ twoChanges }, { whoSent }) =>
    [2, 3].map((term) => whoSent(twoChanges.run.trace, { term })),
  );
  expect(second).toEqual(["Kurla", "Andheri"]);
  expect(third).toEqual(["Bandra", "Dadar", "Colaba"]);
});

test("forcing a configuration loses payments, and splits the ledger if the others are alive", async () => {
  const [waiting, forced, partitioned] = await read(({ lostMajorityTable, behind }) =>
    lostMajorityTable(behind),
  );
  expect(waiting!["paid later in Andheri"]).toBe(0);
  expect(textOf("lost-after")).toMention(
    forced!["missing in Andheri's ledger"],
    partitioned!["paid later in Bandra"],
  );
  expect(forced!["missing in Andheri's ledger"]).toBeGreaterThan(0);
  expect(correctChoice("lost-question")).toBe(
    "They are lost, because Bandra and Kurla alone were a majority.",
  );
  expect(partitioned!["paid later in Andheri"]).toBeGreaterThan(0);
  expect(partitioned!["paid later in Bandra"]).toBeGreaterThan(0);
});

test("a leadership transfer costs some message delays instead of an election timeout", async () => {
  const { handsOver, nothing } = await read(({ waits }) => waits);
  const roundTrips = handsOver / 10_000;
  expect(roundTrips).toBeGreaterThan(2);
  expect(roundTrips).toBeLessThan(5);
  expect(correctChoice("handover-question")).toBe("a few message delays longer than usual");
  expect(textOf("handover-after")).toMention(handsOver / 1000, Math.floor(nothing / handsOver));
});

test("a returning follower interrupts Raft unless it has pre-vote", async () => {
  const gaps = await read(({ stops }) =>
    stops.map((row) => [row.protocol, row["runs with an outage on rejoining (of 10)"]]),
  );
  expect(gaps).toEqual([
    ["Raft", 10],
    ["Raft with pre-vote", 0],
  ]);
  expect(correctChoice("rejoin-question")).toBe(
    "A pause, because the follower's term makes the leader step down.",
  );
});

test("repeated elections and a lost majority need an engineer", async () => {
  const nights = await read(({ nights }) => nights);
  const urgent = nights
    .filter(({ changes, silence }) => changes > 1 || silence > 1_000_000)
    .map(({ night }) => night);
  expect(correctChoice("alarms-question")).toBe(urgent.join(" and "));
});

test("Thursday's silence lasts from the crashes, two seconds before the end of the data, to that end", async () => {
  const { night, silence } = await read(({ nights }) => nights[3]!);
  expect(night).toBe("Thursday");
  expect(silence).toBeGreaterThanOrEqual(seconds(2));
});

test("with pre-vote, Tuesday's loose cable causes no election", async () => {
  expect(await read(({ nightsOnCall }) => nightsOnCall({ preVote: true })[1])).toMatchObject({
    night: "Tuesday",
    changes: 0,
  });
});

test.each([
  { delay: 100, checkQuorum: true, recovers: true },
  { delay: 5_000, checkQuorum: true, recovers: false },
  { delay: 5_000, checkQuorum: false, recovers: true },
])(
  "a removal undoes a bad addition only until the leader steps down: %j",
  ({ delay, checkQuorum, recovers }) => {
    const ask = <const Request>(ms: number, request: Request) => ({
      at: milliseconds(ms),
      action: { kind: "request", node: 0, request } as const,
    });
    const crash = (ms: number, node: number) => ({
      at: milliseconds(ms),
      action: { kind: "crash", node } as const,
    });
    const { decisions } = simulate({
      protocol: raft({ members: nodes(5), service: letters, checkQuorum }),
      nodes: 6,
      seed: 1,
      untilTime: seconds(12),
      schedule: [
        crash(0, 4),
        crash(0, 5),
        ask(1_000, { kind: "transfer", to: 0 }),
        ask(1_500, { kind: "reconfigure", change: "add", server: 5 }),
        crash(3_000, 2),
        ask(3_000 + delay, { kind: "reconfigure", change: "remove", server: 4 }),
        ask(10_000, { kind: "execute", ...clientCommand("a") }),
      ],
    });
    expect(decisions.some(({ decision }) => decision.kind === "answered")).toBe(recovers);
  },
);

test("the figures show who has each membership change", async () => {
  const holders = await read(({ strangerLogs, twoChangesLogs }) =>
    [strangerLogs, twoChangesLogs].map(({ text }) => text.match(/\w+(?=( \(down\))?: .*\+ )/g)),
  );
  expect(holders).toEqual([
    ["Bandra", "Andheri", "Dadar"],
    ["Bandra", "Colaba"],
  ]);
});
