import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "10-relatives",
  protocol: ["raft-state", "raft-replication", "raft-election", "raft-step"],
  except: ["electionTimer", "heartbeatTimer", "smallRaft"],
  check: ["raft-run", "raft-invariants", "raft-check"],
  unsafe: {
    "there is no commit rule": [
      "termAt(state.log, index) === state.currentTerm",
      "index > state.commitIndex",
    ],
    "a follower always truncates": ["hasAll ? state.log : ", ""],
    "nothing is persisted": ["[...writes, ...effects", "[...effects"],
    "the write follows the messages": ["...writes, ...effects", "...effects, ...writes"],
    "the longest log wins": [
      "request.lastLogTerm > lastTerm ||",
      "",
      "request.lastLogTerm === lastTerm && ",
      "",
    ],
    "a longer log wins too": ["request.lastLogTerm === lastTerm && ", ""],
    "the length of the log is ignored": [" && request.lastLogIndex >= state.log.length", ""],
    "a vote alone is not persisted": [" || votedFor !== before.votedFor", ""],
    "a term alone is not persisted": ["currentTerm !== before.currentTerm || ", ""],
    "a duplicate vote counts": ["withNode(state.votes, voter)", "[...state.votes, voter]"],
    "an old vote counts": [" && reply.term === state.currentTerm", ""],
    "an old acknowledgement counts": [" || reply.term !== state.currentTerm", ""],
    "a follower commits its whole log": [
      "Math.min(leaderCommit, matchIndex)",
      "Math.min(leaderCommit, log.length)",
    ],
    "a follower acknowledges its whole log": ["reply(true, matchIndex)", "reply(true, log.length)"],
    "the consistency check ignores the term": [
      "termAt(state.log, prevLogIndex) === prevLogTerm",
      "state.log.length >= prevLogIndex",
    ],
    "a candidate keeps the votes of its last term": ["votes: [id]", "votes: withNode(state.votes, id)"],
    "a follower keeps the entries after a conflict": [
      "prevLogIndex), ...entries]",
      "prevLogIndex), ...entries, ...state.log.slice(prevLogIndex + 1)]",
    ],
    "AppendEntries clears the vote": [
      'role: "follower", votes: [] }',
      'role: "follower", votes: [], votedFor: null }',
    ],
    "the log is written only when its length changes": [
      "log !== before.log",
      "log.length !== before.log.length",
    ],
    "the commit rule looks at the entry just acknowledged": [
      "advanceCommitIndex({ ...state, matchIndex, nextIndex })",
      "advanceCommitIndex({ ...state, matchIndex, nextIndex }, reply.matchIndex)",
      "advanceCommitIndex(state: Server)",
      "advanceCommitIndex(state: Server, acknowledged: number)",
      "termAt(state.log, index) === state.currentTerm",
      "index > state.commitIndex && termAt(state.log, acknowledged) === state.currentTerm",
    ],
  },
  harmless: {},
  surviving: {},
};
