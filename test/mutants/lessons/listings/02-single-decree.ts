import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "02-single-decree",
  protocol: ["paxos-code"],
  except: ["setRetryTimer", "paxos"],
  check: ["paxos-simulate-run", "paxos-verify-run"],
  unsafe: {
    "an accept does not raise the promise": ["promised: ballot, accepted: {", "accepted: {"],
    "the last report wins": [" && isAbove(report.ballot, state.highest?.ballot ?? null)", ""],
    "the first report wins": [
      "isAbove(report.ballot, state.highest?.ballot ?? null)",
      "state.highest === null",
    ],
    "the ballot is not persisted": ["[persist(next), ...prepares", "[...prepares"],
    "the promise is not persisted": ["[persist(next), send(from, promise)]", "[send(from, promise)]"],
    "an old promise counts": ['"preparing" || !isCurrent(state, ballot)', '"preparing"'],
    "an old vote counts": ['"accepting" || !isCurrent(state, ballot)', '"accepting"'],
    "a duplicate promise counts": ["withNode(state.replies, from); //", "[...state.replies, from]; //"],
    "a quorum is always two": ["Math.floor(acceptors.length / 2) + 1", "2"],
    "a prepare lowers the promise": ["if (hasPromisedAbove(state, ballot)) return unchanged(state);", ""],
    "an acceptor skips the write when it accepts the same value again": [
      "[persist(next), send(from, accepted)]",
      "[...(state.accepted?.value === value ? [] : [persist(next)]), send(from, accepted)]",
    ],
    "a retry keeps the promises collected so far": [
      'phase: "preparing", replies: [], highest: null',
      'phase: "preparing", replies: state.phase === "preparing" ? state.replies : []',
    ],
  },
  harmless: {},
  surviving: {},
};
