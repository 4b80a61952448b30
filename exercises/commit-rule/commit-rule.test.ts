import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import {
  agreedIndex,
  grantsVote,
  mayCommitUpTo,
  onAppendEntries,
} from "#exercise/commit-rule/commit-rule.ts";

const configuration = { kind: "simple", members: [0, 1, 2, 3, 4] } as const;
const logOf = (...terms: number[]) => terms.map((term) => ({ term, command: `written in term ${term}` }));

test("three of five servers have reached index 5", () => {
  expect(agreedIndex([7, 5, 6, 2, 3], configuration)).toBe(5);
});

test("figure 8: an entry of term 2 is committed only together with one of the current term", () => {
  const leader = { currentTerm: 4, commitIndex: 1, terms: [1, 2, 4], configuration };

  expect(mayCommitUpTo({ ...leader, matchIndex: [3, 2, 2, 1, 1] })).toBe(1);
  expect(mayCommitUpTo({ ...leader, matchIndex: [3, 3, 3, 1, 1] })).toBe(3);
});

test("a longer log does not make up for an earlier last term", () => {
  const voter = { currentTerm: 3, votedFor: null, lastLogIndex: 2, lastLogTerm: 3 };

  expect(grantsVote(voter, { term: 4, candidateId: 1, lastLogIndex: 9, lastLogTerm: 2 })).toBe(false);
});

test("a conflict deletes the rest of the follower's log", () => {
  const follower = { currentTerm: 3, commitIndex: 0, log: logOf(1, 2, 2) };
  const message = { term: 3, prevLogIndex: 1, prevLogTerm: 1, entries: logOf(3), leaderCommit: 1 };

  const answer = onAppendEntries(follower, message);

  expect(answer).toMatchObject({ success: true, log: logOf(1, 3), matchIndex: 2, commitIndex: 1 });
});

test("a delayed message deletes nothing", () => {
  const follower = { currentTerm: 1, commitIndex: 0, log: logOf(1, 1, 1) };
  const message = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: logOf(1), leaderCommit: 0 };

  const answer = onAppendEntries(follower, message);

  expect(answer).toMatchObject({ success: true, log: logOf(1, 1, 1), matchIndex: 1 });
});

test(
  "passes the judge",
  () => assertPasses("#exercise/commit-rule/commit-rule.ts", import.meta.url),
  120_000,
);
