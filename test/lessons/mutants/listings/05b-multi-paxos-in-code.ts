import type { Listing } from "../listing.ts";

const isNew = "value.sequence > (sessions[value.client]?.sequence ?? -1)";
const reports = "const reports = votesFrom(state, firstSlot)";
const byBallot = "compareBallots(b.ballot, a.ballot)";
const writeFirst = '[{ kind: "persist", value: { promised, votes } }, ...effects]';
const isHigher = "isAbove(message.ballot, state.promised)";
const isLower = "isAbove(state.promised, message.ballot)";

export const listing: Listing = {
  lesson: "05b-multi-paxos-in-code",
  protocol: [
    "log-types",
    "log-acceptor",
    "log-apply",
    "log-follower",
    "log-leader",
    "log-election",
    "log-node",
  ],
  except: ["electionTimer", "heartbeatTimer"],
  check: ["minimal-phrases", "minimal-invariants", "minimal-check"],
  unsafe: {
    "only a client's latest command counts as a duplicate": [
      isNew,
      "value.sequence !== sessions[value.client]?.sequence",
    ],
    "sequence numbers are compared as strings": [
      isNew,
      "`${value.sequence}` > `${sessions[value.client]?.sequence ?? -1}`",
    ],
    "a session counts commands": [
      "{ sequence: value.sequence,",
      "{ sequence: (sessions[value.client]?.sequence ?? -1) + 1,",
    ],
    "client 0 gets no session": ["sessions = { ...sessions,", "if (value.client) sessions = { ...sessions,"],
    "a refused payment is not recorded": [
      "sessions = { ...sessions,",
      'if (result === "paid") sessions = { ...sessions,',
    ],
    "a promise reports at most ten entries": [reports, `${reports}.slice(0, 10)`],
    "reports are sorted as strings": [
      byBallot,
      "`${b.ballot.round}:${b.ballot.node}`.localeCompare(`${a.ballot.round}:${a.ballot.node}`)",
    ],
    "nothing is persisted": [writeFirst, "effects"],
    "the write follows the messages": [
      writeFirst,
      '[...effects, { kind: "persist", value: { promised, votes } }]',
    ],
    "the lowest report wins": [byBallot, "compareBallots(a.ballot, b.ballot)"],
    "the first report wins": [`.sort((a, b) => ${byBallot})`, ""],
    "a candidate ignores its own log": ["votesFrom(next, firstSlot)", "[]"],
    "a duplicate vote counts": [
      "withNode(state.acks[slot] ?? [], from)",
      "[...(state.acks[slot] ?? []), from]",
    ],
    "an accept does not raise the promise": [isHigher, `${isHigher} && message.kind !== "accept"`],
    "an old vote counts": [isLower, `${isLower} && message.kind !== "accepted"`],
    "an old promise counts": [isLower, `${isLower} && message.kind !== "promise"`],
    "a candidate keeps the promises of its last ballot": [
      "promised: ballot, promises: {}",
      "promised: ballot",
    ],
    "only the last promise is read": ["Object.values(promises).flat()", "[...promises[self]!, ...reports]"],
    "a follower applies an entry that is not chosen": [
      "return slot < commitIndex",
      "return slot <= commitIndex",
    ],
    "a follower applies a stale entry": [" && sameBallot(vote.ballot, ballot)", ""],
    "fetched entries are taken to begin at the commit index": [
      "slot - firstSlot",
      "slot - state.chosen.length",
    ],
    "recovery stops at a gap": ["slot >= step.state.nextSlot", "slot === step.state.nextSlot"],
    "a retry is executed again": ["value.sequence >", "value.sequence >="],
    "a new leader keeps the old ballot of an entry": [
      "[vote.slot]: vote }",
      "[vote.slot]: { ...vote, ballot: state.votes[vote.slot]?.ballot ?? vote.ballot } }",
    ],
    "a promise leaves out the slots already applied": [
      reports,
      "const reports = votesFrom(state, Math.max(firstSlot, state.chosen.length))",
    ],
    "the log is written only when it grows": [
      "votes === before.votes",
      "Object.keys(votes).length === Object.keys(before.votes).length",
    ],
    "a restarted node resumes the campaign for its own ballot": [
      "{ ...state, ...input.persisted }",
      '{ ...state, ...input.persisted, role: input.persisted?.promised.node === self ? "candidate" : "follower" }',
    ],
  },
  harmless: {
    "The field is overwritten before it is next read.": [
      "asFollower: 0 → 1",
      "asFollower: 0 → (-1)",
      'onPromise: { ...state, role: "leader", promises: {}, nextSlot: state.chosen.length } → ({ ...state, role: "leader", nextSlot: state.chosen.length })',
    ],
    "The node only sends or writes more than it needs to.": [
      "sendToPeers: cluster.filter((node) => node !== self) → cluster",
      "sendToPeers: node !== self → true",
      "votesFrom: Object.values(votes).filter(({ slot }) => slot >= firstSlot) → Object.values(votes)",
      "votesFrom: slot >= firstSlot → true",
      "onHeartbeat: firstSlot < commitIndex → true",
      "onHeartbeat: firstSlot < commitIndex → firstSlot <= commitIndex",
      "onAccepted: step.state.chosen.length === state.chosen.length → false",
      "persistFirst: votes === before.votes → false",
      "persistFirst: promised === before.promised → false",
      "persistFirst: promised === before.promised && votes === before.votes → false",
    ],
    "The left operand is never a falsy value that differs from the default.": [
      "onAccepted: state.acks[slot] ?? [] → ((state.acks[slot]) || ([]))",
      "onAccepted: acks[next] ?? [] → ((acks[next]) || ([]))",
      'takeOver: highest?.value ?? "no-op" → ((highest?.value) || ("no-op"))',
    ],
    "The vote is genuine, and its slot has been applied already.": [
      'onAccepted: state.role !== "leader" || slot < state.chosen.length → state.role !== "leader"',
      "onAccepted: slot < state.chosen.length → false",
    ],
    "No comparison changes its result.": ["applySlot: 1 → 2", 'onAccepted: [] → ["mutant"] #2'],
    "Only a name changes.": ['multiPaxosAmong: "Multi-Paxos" → ""'],
  },
  surviving: {
    "demands more replies than necessary or forgets some": [
      "quorum: Math.floor(cluster.length / 2) → Math.ceil(cluster.length / 2)",
      "quorum: 1 → 2",
      "onAccepted: { ...state.acks, [slot]: withNode(state.acks[slot] ?? [], from) } → ({ [slot]: withNode(state.acks[slot] ?? [], from) })",
      "onAccepted: (acks[next] ?? []).length >= quorum(state) → (acks[next] ?? []).length > quorum(state)",
      "onPromise: Object.keys(promises).length < quorum(state) → Object.keys(promises).length <= quorum(state)",
    ],
    "the timers, the announcement of chosen slots": [
      'onPrepare: [send(from, { kind: "promise", ballot, reports }), electionTimer] → [send(from, { kind: "promise", ballot, reports })]',
      'onAccept: [send(from, { kind: "accepted", ballot, slot }), electionTimer] → [send(from, { kind: "accepted", ballot, slot })]',
      "onHeartbeat: { const vote = state.votes[slot]; return slot < commitIndex …ballot) ? vote.value : undefined; } → {}",
      "onHeartbeat: firstSlot < commitIndex → false",
      "onHeartbeat: firstSlot < commitIndex → firstSlot >= commitIndex",
      'onHeartbeat: [send(from, { kind: "fetch", ballot, firstSlot })] → []',
      "onHeartbeat: [...step.effects, ...catchUp, electionTimer] → [...step.effects, electionTimer]",
      "onHeartbeat: [...step.effects, ...catchUp, electionTimer] → [...step.effects, ...catchUp]",
      'onFetch: [send(from, { kind: "entries", ballot, firstSlot, values })] → []',
      "onAccepted: step.state.chosen.length === state.chosen.length → true",
      "multiPaxosAmong: isLeader → false",
      "onAccepted: step.state.chosen.length === state.chosen.length → step.state.chosen.length !== state.chosen.length",
      "multiPaxosAmong: isLeader → true",
      'multiPaxosAmong: input.timer === "heartbeat" → false',
      "onAccepted: [...step.effects, ...sendToPeers(state, self, announcement(step.state))] → [...step.effects]",
      "onHeartbeatTimer: [...open, announcement(state)] → []",
      "onHeartbeatTimer: [...open, announcement(state)] → [announcement(state)]",
      "onHeartbeatTimer: [...open, announcement(state)] → [...open]",
      "onHeartbeatTimer: [...sends, heartbeatTimer] → []",
      "onHeartbeatTimer: [...sends, heartbeatTimer] → [heartbeatTimer]",
      "onHeartbeatTimer: [...sends, heartbeatTimer] → [...sends]",
      "takeOver: [heartbeatTimer] → []",
      'campaign: [...sendToPeers(state, self, { kind: "prepare", ballot, firstSlot }), electionTimer] → [...sendToPeers(state, self, { kind: "prepare", ballot, firstSlot })]',
    ],
    "rule for payments and answers": [
      "applySlot: value.amount <= balance → true",
      "applySlot: value.amount <= balance → value.amount < balance",
      'applySlot: result === "paid" → true',
      'applySlot: value !== "no-op" && sessions[value.client]?.sequence === value.sequence → value !== "no-op"',
      "applySlot: sessions[value.client]?.sequence === value.sequence → true",
      "applySlot: sessions[value.client]?.sequence === value.sequence → false",
      "applySlot: sessions[value.client]?.sequence === value.sequence → sessions[value.client]?.sequence !== value.sequence",
      "applySlot: [value] → []",
    ],
  },
};
