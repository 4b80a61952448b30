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
  harmless: {},
  surviving: {},
};
