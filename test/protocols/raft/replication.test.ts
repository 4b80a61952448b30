import { expect, it } from "vitest";
import { assertProgress, progressAfter, unknownProgress } from "../../../src/protocols/raft/replication.ts";
import { log } from "./letters.ts";

const before = { ...unknownProgress(1, 4), matchIndex: 2, told: 1 };

it.each([{ matchIndex: 1 }, { nextIndex: 2 }, { told: 3 }])("assertProgress rejects %j", (change) => {
  expect(() => assertProgress(before, { ...before, ...change })).toThrow("Invariant violated for follower 1");
});

it.each([
  [{ kind: "conflict", prevLogIndex: 3, conflictTerm: null, conflictIndex: 1 }, 2, 3],
  [{ kind: "matched", matchIndex: 0 }, 2, 4],
  [{ kind: "matched", matchIndex: 9 }, 9, 10],
] as const)(
  "progressAfter keeps the invariants if a lost disk or a broken rule causes %j",
  (outcome, matchIndex, nextIndex) => {
    const reply = { kind: "append-entries-reply", term: 1, leaderId: 0, outcome } as const;
    expect(progressAfter(before, reply, log("a1", "b1", "c1"))).toMatchObject({ matchIndex, nextIndex });
  },
);
