import type { Outcome } from "../../../src/protocols/raft/messages.ts";
import { started } from "../driver.ts";
import { disk, lettersOn } from "./letters.ts";

type Options = Parameters<typeof lettersOn>[1];

export const requestVote = {
  kind: "request-vote",
  term: 2,
  candidateId: 1,
  lastLogIndex: 3,
  lastLogTerm: 2,
} as const;
export const vote = { kind: "request-vote-reply", term: 3, candidateId: 0, voteGranted: true } as const;
export const heartbeat = {
  kind: "append-entries",
  term: 2,
  leaderId: 1,
  prevLogIndex: 3,
  prevLogTerm: 2,
  entries: [],
  leaderCommit: 0,
} as const;
const reply = (outcome: Outcome) =>
  ({ kind: "append-entries-reply", term: 3, leaderId: 0, outcome }) as const;
export const matched = (matchIndex: number) => reply({ kind: "matched", matchIndex });
export const conflict = (prevLogIndex: number, conflictTerm: number | null, conflictIndex: number) =>
  reply({ kind: "conflict", prevLogIndex, conflictTerm, conflictIndex });

// Server 0 of three starts in term 2 with three entries. As the leader of term 3, it appends a no-op at index 4.
export const follower = (options?: Options) =>
  started(lettersOn(3, options), 0, disk(2, null, "a1", "b2", "c2"));
export const candidate = (options?: Options) => follower(options).fire("election");
export const leader = (options?: Options) => candidate(options).receive(1, vote);
