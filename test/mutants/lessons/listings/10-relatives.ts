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
  harmless: {
 "The left operand is never a falsy value that differs from the default.": [
  "termAt: log[index - 1]?.term ?? 0 → ((log[index - 1]?.term) || (0))"
 ],
 "The term of a missing entry is still below every real term.": [
  "termAt: 0 → (-1)"
 ],
 "The server only sends or writes more than it needs to.": [
  "appendEntriesTo: 1 → 2 #2",
  "onAppendReply: reply.matchIndex <= known → reply.matchIndex < known",
  "raftAmong: currentTerm !== before.currentTerm || votedFor !== before.votedFor || log !== before.log → true",
  "raftAmong: currentTerm !== before.currentTerm || votedFor !== before.votedFor → true",
  "raftAmong: currentTerm !== before.currentTerm → true",
  "raftAmong: votedFor !== before.votedFor → true",
  "raftAmong: log !== before.log → true",
  "raftAmong: hasChanged → true"
 ],
 "The leader ignores the index of a rejection, and a success at index 0.": [
  "onAppendEntries: 0 → 1",
  "onAppendEntries: 0 → (-1)",
  "onAppendEntries: false → true"
 ],
 "A candidate cannot win a term that already has a leader.": [
  "onAppendEntries: { ...state, role: \"follower\", votes: [] } → ({ ...state, votes: [] })",
  "onAppendEntries: { ...state, role: \"follower\", votes: [] } → ({ ...state, role: \"follower\" })"
 ],
 "Every message carries at most one entry, so n is 0.": [
  "onAppendEntries: prevLogIndex + 1 + n → prevLogIndex + 1 - n"
 ],
 "The vote is recorded for the current term, and a log that was up to date enough cannot have lost a committed entry since.": [
  "onRequestVote: request.term === state.currentTerm && mayVote → mayVote",
  "onRequestVote: request.term === state.currentTerm → true"
 ],
 "The field is overwritten before it is next read.": [
  "onVoteReply: { ...state, role: \"leader\", votes: [], nextIndex, matchIndex } → ({ ...state, role: \"leader\", nextIndex, matchIndex })",
  "onMessage: { ...state, role: \"follower\", currentTerm: message.term, vot…[], nextIndex: [], matchIndex: [] } → ({ ...state, role: \"follower\", currentTerm: message.term, vo…l, nextIndex: [], matchIndex: [] })",
  "onMessage: { ...state, role: \"follower\", currentTerm: message.term, vot…[], nextIndex: [], matchIndex: [] } → ({ ...state, role: \"follower\", currentTerm: message.term, vo… null, votes: [], matchIndex: [] })",
  "onMessage: { ...state, role: \"follower\", currentTerm: message.term, vot…[], nextIndex: [], matchIndex: [] } → ({ ...state, role: \"follower\", currentTerm: message.term, vo…: null, votes: [], nextIndex: [] })"
 ],
 "Only a name or a placeholder changes.": [
  "onVoteReply: \"no-op\" → \"\"",
  "raftAmong: \"Raft\" → \"\""
 ]
},
  surviving: {
 "step down needlessly": [
  "peersOf: cluster.filter((other) => other !== id) → cluster",
  "peersOf: other !== id → true"
 ],
 "wait for more than a majority": [
  "majority: Math.floor(cluster.length / 2) → Math.ceil(cluster.length / 2)",
  "majority: 1 → 2",
  "advanceCommitIndex: 1 → (0)",
  "startElection: [id] → []",
  "onVoteReply: votes.length < majority(state) → votes.length <= majority(state)",
  "onVoteReply: { ...state, votes } → ({ ...state })"
 ],
 "break the timers": [
  "replicate: [...messages, heartbeatTimer] → [...messages]",
  "onAppendEntries: [reply(false), electionTimer] → []",
  "onAppendEntries: [reply(false), electionTimer] → [reply(false)]",
  "onAppendEntries: [reply(true, matchIndex), electionTimer] → [reply(true, matchIndex)]",
  "startElection: [...broadcast(peersOf(state), request), electionTimer] → [...broadcast(peersOf(state), request)]",
  "onRequestVote: [reply, electionTimer] → [reply]",
  "onMessage: state.role === \"leader\" → true",
  "onMessage: state.role === \"leader\" → false",
  "onMessage: state.role === \"leader\" → state.role !== \"leader\"",
  "onMessage: { ...step, effects: [...step.effects, electionTimer] } → ({ ...step })",
  "onMessage: [...step.effects, electionTimer] → []",
  "onMessage: [...step.effects, electionTimer] → [...step.effects]"
 ],
 "withhold a vote or a reply": [
  "onAppendEntries: [reply(false)] → []",
  "onRequestVote: state.votedFor === null || state.votedFor === candidate → state.votedFor === null",
  "onRequestVote: state.votedFor === candidate → false",
  "onRequestVote: request.lastLogTerm > lastTerm || (request.lastLogTerm === l…t.lastLogIndex >= state.log.length) → (request.lastLogTerm === lastTerm && request.lastLogIndex >= state.log.length)",
  "onRequestVote: request.lastLogTerm > lastTerm → false",
  "onRequestVote: [reply] → []",
  "onMessage: { ...state, role: \"follower\", currentTerm: message.term, vot…[], nextIndex: [], matchIndex: [] } → ({ ...state, role: \"follower\", currentTerm: message.term, vo…], nextIndex: [], matchIndex: [] })",
  "onMessage: [...step.effects, electionTimer] → [electionTimer]"
 ],
 "slow down or stall replication": [
  "onAppendEntries: [reply(false), electionTimer] → [electionTimer]",
  "onAppendEntries: false → true #2",
  "onAppendReply: 1 → 2",
  "onAppendReply: 1 → (0) #2",
  "onAppendReply: [appendEntriesTo(next, follower)] → []",
  "onAppendReply: reply.matchIndex + 1 → reply.matchIndex - 1",
  "onAppendReply: 1 → (0) #3",
  "onAppendReply: { ...state, matchIndex, nextIndex } → ({ ...state, matchIndex })",
  "onAppendReply: reply.matchIndex < state.log.length → false",
  "onAppendReply: isBehind → false",
  "onAppendReply: [appendEntriesTo(next, follower)] → [] #2",
  "onVoteReply: 0 → (-1)",
  "onInput: state.role === \"leader\" → false",
  "onInput: leads → false"
 ]
},
};
