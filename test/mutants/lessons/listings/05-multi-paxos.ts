import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "05-multi-paxos",
  protocol: ["minimal-multi-paxos"],
  except: ["electionTimer", "heartbeatTimer", "minimalMultiPaxos"],
  check: ["minimal-phrases", "minimal-run", "minimal-invariants", "minimal-check"],
  unsafe: {
    "nothing is persisted": ['[{ kind: "persist", value: { promised, log } }, ...effects]', "effects"],
    "the write follows the messages": [
      '[{ kind: "persist", value: { promised, log } }, ...effects]',
      '[...effects, { kind: "persist", value: { promised, log } }]',
    ],
    "the lowest report wins": ["b.ballot - a.ballot", "a.ballot - b.ballot"],
    "the first report wins": [".sort((a, b) => b.ballot - a.ballot)", ""],
    "a candidate ignores its own log": ["[self]: entriesFrom(state, firstSlot)", "[self]: []"],
    "a duplicate vote counts": [
      "[...new Set([...(state.acks[slot] ?? []), from])]",
      "[...(state.acks[slot] ?? []), from]",
    ],
    "an accept does not raise the promise": [
      "if (message.ballot > state.promised)",
      'if (message.ballot > state.promised && message.kind !== "accept")',
    ],
    "an old vote counts": [
      "if (message.ballot < state.promised)",
      'if (message.ballot < state.promised && message.kind !== "accepted")',
    ],
    "an old promise counts": [
      "if (message.ballot < state.promised)",
      'if (message.ballot < state.promised && message.kind !== "promise")',
    ],
    "a candidate keeps the promises of its last ballot": [
      "{ [self]: entriesFrom",
      "{ ...state.promises, [self]: entriesFrom",
    ],
    "only the last promise is read": ["Object.values(promises).flat()", "[...promises[self]!, ...entries]"],
    "a follower applies an entry that is not chosen": [
      "entry.slot < commitIndex &&",
      "entry.slot <= commitIndex &&",
    ],
    "recovery stops at a gap": ["slot >= leader.nextSlot", "slot === leader.nextSlot"],
    "a retry is executed again": ["value.sequence >", "value.sequence >="],
    "a new leader keeps the old ballot of an entry": [
      "ballot: state.promised, value }",
      "ballot: state.log[slot]?.ballot ?? state.promised, value }",
    ],
    "a promise leaves out the slots already applied": [
      "const entries = entriesFrom(state, firstSlot);",
      "const entries = entriesFrom(state, Math.max(firstSlot, state.commitIndex));",
    ],
    "the log is written only when it grows": [
      "log === before.log",
      "Object.keys(log).length === Object.keys(before.log).length",
    ],
    "a restarted node resumes the campaign for its own ballot": [
      "{ ...state, ...input.persisted }",
      '{ ...state, ...input.persisted, role: input.persisted && (input.persisted.promised - 1) % state.cluster.length === self ? "candidate" : "follower" }',
    ],
  },
  harmless: {
 "The field is overwritten before it is next read.": [
  "asFollower: 0 → 1",
  "asFollower: 0 → (-1)",
  "becomeLeader: { ...state, role: \"leader\", promises: {}, nextSlot: state.commitIndex } → ({ ...state, role: \"leader\", nextSlot: state.commitIndex })"
 ],
 "The node only sends or writes more than it needs to.": [
  "sendToPeers: cluster.filter((node) => node !== self) → cluster",
  "sendToPeers: node !== self → true",
  "entriesFrom: Object.values(log).filter(({ slot }) => slot >= firstSlot) → Object.values(log)",
  "entriesFrom: slot >= firstSlot → true",
  "onAccepted: commitIndex === state.commitIndex → false",
  "onChosen: firstSlot < commitIndex → true",
  "onChosen: firstSlot < commitIndex → firstSlot <= commitIndex",
  "persistFirst: promised === before.promised && log === before.log → false",
  "persistFirst: promised === before.promised → false",
  "persistFirst: log === before.log → false"
 ],
 "A leader persists its proposals before it sends them, so after a restart it can only repeat them at that ballot.": [
  "campaign: ballot <= state.promised → ballot < state.promised",
  "onMissing: state.role !== \"leader\" → false"
 ],
 "The left operand is never a falsy value that differs from the default.": [
  "becomeLeader: highest?.value ?? \"no-op\" → ((highest?.value) || (\"no-op\"))",
  "onAccepted: state.acks[slot] ?? [] → ((state.acks[slot]) || ([]))",
  "onAccepted: acks[entry.slot] ?? [] → ((acks[entry.slot]) || ([]))"
 ],
 "The acknowledgement is genuine, so counting it can only apply a value that is chosen.": [
  "onAccepted: state.role !== \"leader\" || slot < state.commitIndex → false",
  "onAccepted: state.role !== \"leader\" || slot < state.commitIndex → ((state.role !== \"leader\") && (slot < state.commitIndex))",
  "onAccepted: state.role !== \"leader\" || slot < state.commitIndex → state.role !== \"leader\"",
  "onAccepted: slot < state.commitIndex → false"
 ],
 "No comparison changes its result.": [
  "onAccepted: [...new Set([...(state.acks[slot] ?? []), from])].sort() → [...new Set([...(state.acks[slot] ?? []), from])]",
  "onAccepted: [] → [\"mutant\"] #2",
  "applyWhile: 1 → 2",
  "multiPaxosAmong: 0 → (-1)"
 ],
 "Only a name or a placeholder changes.": [
  "multiPaxosAmong: \"Minimal Multi-Paxos\" → \"\""
 ]
},
  surviving: {
 "demands more replies than necessary or forgets some": [
  "quorum: Math.floor(cluster.length / 2) → Math.ceil(cluster.length / 2)",
  "quorum: 1 → 2",
  "campaign: { ...state, role: \"candidate\", promised: ballot, promises } → ({ ...state, role: \"candidate\", promises })",
  "onPromise: Object.keys(promises).length < quorum(state) → Object.keys(promises).length <= quorum(state)",
  "onPromise: { ...state, promises } → ({ ...state })",
  "proposeNext: { ...state, log, nextSlot: slot + 1, acks: { ...state.acks, [slot]: [self] } } → ({ ...state, log, nextSlot: slot + 1 })",
  "proposeNext: { ...state.acks, [slot]: [self] } → ({})",
  "proposeNext: { ...state.acks, [slot]: [self] } → ({ [slot]: [self] })",
  "proposeNext: { ...state.acks, [slot]: [self] } → ({ ...state.acks })",
  "proposeNext: [self] → []",
  "onAccepted: { ...state.acks, [slot]: acceptors } → ({ [slot]: acceptors })",
  "onAccepted: (acks[entry.slot] ?? []).length >= quorum(state) → (acks[entry.slot] ?? []).length > quorum(state)",
  "onAccepted: { ...state, acks } → ({ ...state })"
 ],
 "the timers, the announcement of chosen slots, retransmission or catch-up": [
  "campaign: [...sendToPeers(state, self, { kind: \"prepare\", ballot, firstSlot }), electionTimer] → [...sendToPeers(state, self, { kind: \"prepare\", ballot, firstSlot })]",
  "onPrepare: [send(from, { kind: \"promise\", ballot, entries }), electionTimer] → [send(from, { kind: \"promise\", ballot, entries })]",
  "becomeLeader: [heartbeatTimer] → []",
  "becomeLeader: effects.push(...step.effects); → ;",
  "onAccept: [send(from, { kind: \"accepted\", ballot, slot }), electionTimer] → [send(from, { kind: \"accepted\", ballot, slot })]",
  "onAccepted: commitIndex === state.commitIndex → true",
  "onAccepted: commitIndex === state.commitIndex → commitIndex !== state.commitIndex",
  "onAccepted: [...step.effects, ...announcement] → [...step.effects]",
  "heartbeat: [...open, { kind: \"chosen\", ballot, commitIndex }] → []",
  "heartbeat: [...open, { kind: \"chosen\", ballot, commitIndex }] → [{ kind: \"chosen\", ballot, commitIndex }]",
  "heartbeat: [...open, { kind: \"chosen\", ballot, commitIndex }] → [...open]",
  "heartbeat: [...sends, heartbeatTimer] → []",
  "heartbeat: [...sends, heartbeatTimer] → [heartbeatTimer]",
  "heartbeat: [...sends, heartbeatTimer] → [...sends]",
  "onChosen: firstSlot < commitIndex → false",
  "onChosen: firstSlot < commitIndex → firstSlot >= commitIndex",
  "onChosen: [send(from, { kind: \"missing\", ballot, firstSlot })] → []",
  "onChosen: [...step.effects, ...catchUp, electionTimer] → [...step.effects, electionTimer]",
  "onChosen: [...step.effects, ...catchUp, electionTimer] → [...step.effects, ...catchUp]",
  "onMissing: state.role !== \"leader\" → true",
  "onMissing: state.role !== \"leader\" → state.role === \"leader\"",
  "multiPaxosAmong: input.timer === \"heartbeat\" → false",
  "multiPaxosAmong: isLeader → false"
 ],
 "accepts any rule for payments": [
  "applyWhile: value.amount <= balance → true",
  "applyWhile: value.amount <= balance → value.amount < balance",
  "applyWhile: [value] → []"
 ]
},
};
