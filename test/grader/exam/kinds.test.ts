import { describe, expect, test } from "vitest";
import { adopt } from "../../../src/grader/exam/adopt.ts";
import type { Call } from "../../../src/grader/exam/call.ts";
import { chosen } from "../../../src/grader/exam/chosen.ts";
import { crash } from "../../../src/grader/exam/crash.ts";
import type { Step } from "../../../src/grader/exam/crash-run.ts";
import { election, oneElectionAhead } from "../../../src/grader/exam/election.ts";
import type { Kind } from "../../../src/grader/exam/kind.ts";
import { reading } from "../../../src/grader/exam/reading.ts";
import { takeover } from "../../../src/grader/exam/takeover.ts";
import { sameData } from "../../../src/protocols/core/index.ts";
import { randomTables } from "./random-tables.ts";

function expectAgreement<Table, Aim>(kind: Kind<Table, Aim>, tables: readonly Table[]) {
  expect(tables.map(kind.key)).toEqual(tables.map(kind.rule));
  expect(new Set(tables.map((table) => kind.key(table).join())).size).toBeGreaterThan(5);
}

describe("on random runs, the implementation and the rule give the same answer to", () => {
  test("chosen", () => {
    expectAgreement(chosen, randomTables(chosen, 300));
  });
  test("adopt", () => {
    expectAgreement(adopt, randomTables(adopt, 100));
  });
  test("crash", () => {
    expectAgreement(crash, randomTables(crash, 300));
  });
  test("takeover", () => {
    const fillsSixSlots = randomTables(takeover, 100).filter(({ logs }) =>
      logs.some((log) => log[5] !== null),
    );
    expectAgreement(takeover, fillsSixSlots);
  });
  test("election", () => {
    const tables = randomTables(election, 60);
    expectAgreement(
      election,
      tables.filter((table) => sameData(oneElectionAhead(table), election.rule(table))),
    );
  });
  test("reading", () => {
    expectAgreement(reading, randomTables(reading, 200));
  });
});

test("a value is chosen by three votes at one ballot, even if the last is late and the first is overwritten", () => {
  const votes = [
    [0, 1],
    [1, 1],
    [2, 2],
    [0, 2],
    [3, 1],
  ].map(([acceptor, ballot]) => ({ acceptor: acceptor!, ballot: ballot!, value: "A" }));
  expect(chosen.key(votes)).toEqual(["5"]);
  expect(Object.values(chosen.misconceptions).flatMap(({ answer }) => answer(votes))).toEqual([
    "3",
    "never",
    "never",
  ]);
});

test("a field must be on disk from the message that depends on it, and a higher ballot in that field will do", () => {
  const steps: readonly Step[] = [
    { action: "receives", kind: "prepare", ballot: 2 },
    { action: "sends", kind: "promise", ballot: 2 },
    { action: "receives", kind: "accept", ballot: 3, value: "A" },
    { action: "writes", promise: 3 },
    { action: "sends", kind: "accepted", ballot: 3, value: "A" },
    { action: "writes", vote: { ballot: 3, value: "A" } },
    { action: "sends", kind: "prepare", ballot: 4 },
    { action: "writes", ownBallot: 4 },
  ];
  expect(crash.key(steps)).toEqual(["2, 3, 5, 7"]);
});

test("a Raft entry that every possible next leader has can still be lost, and such logs are not asked about", () => {
  const terms = [
    { leader: 2, logs: [[1], [1], [1], [1], [1]] },
    { leader: 2, logs: [[1, 2], [1], [1, 2, 2], [1], [1]] },
    { leader: 3, logs: [[1, 2], [1], [1, 2, 2], [1, 3], [1]] },
    { leader: 0, logs: [[1, 2, 4], [1], [1, 2, 2], [1, 3], [1]] },
    { leader: 2, logs: [[1, 2, 4], [1, 2, 2, 5], [1, 2, 2, 5], [1, 3], [1]] },
  ];
  const table = { terms, logs: terms.at(-1)!.logs };
  expect(oneElectionAhead(table)).toEqual(["S1, S2, S3", "2"]);
  expect(election.key(table)).toEqual(["S1, S2, S3", "1"]);
  expect(election.goals(table, election.rule(table), { winners: 3, safeIndex: 1 })).toContain(false);
});

test("a planned run that Raft cannot take has no key", () => {
  const first = { leader: 0, logs: [[1], [1], [1], [], []] };
  const keyOf = (second: typeof first) => () => election.key({ terms: [first, second], logs: second.logs });
  expect(keyOf({ leader: 3, logs: [[1], [1], [1], [2], []] })).toThrow("Raft does not elect");
  expect(keyOf({ leader: 0, logs: [[1, 2], [2], [1], [], []] })).toThrow("Raft does not reach");
});

test("the diagram of a history is the same whatever the read in question returned", () => {
  const write: Call = { client: 0, kind: "write", value: 1, invokedAt: 1, returnedAt: Infinity };
  const [old, fresh] = [0, 1].map((value) => {
    const asked: Call = { client: 1, kind: "read", value, invokedAt: 2, returnedAt: 3 };
    return reading.html({ calls: [write, asked], asked });
  });
  expect(old).toContain("read → ?");
  expect(fresh).toBe(old);
});
