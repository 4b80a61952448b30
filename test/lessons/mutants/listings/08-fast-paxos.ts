import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "08-fast-paxos",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "an empty value is no candidate": ["if (candidate)", "if (candidate?.value)"],
    "an empty value counts as no vote": ["if (this.accepted !== null)", "if (this.accepted?.value)"],
    "rounds are compared as strings": [
      "isAbove(other.ballot, vote.ballot)",
      "`${other.ballot.round}` > `${vote.ballot.round}`",
    ],
    "the lowest round wins": ["isAbove(other.ballot, vote.ballot)", "isAbove(vote.ballot, other.ballot)"],
    "votes of all rounds count": ["!reported.some((other) => isAbove(other.ballot, vote.ballot))", "true"],
    "a fast quorum is a majority": ["Math.ceil((3 * this.n) / 4)", "this.quorum"],
    "a fast quorum is rounded down": ["Math.ceil((3", "Math.floor((3"],
    "votes for different values add up": ["sameData(other, vote)", "sameData(other.ballot, vote.ballot)"],
    "votes in different rounds add up": ["sameData(other, vote)", "other.value === vote.value"],
  },
  harmless: {
    "Classic rounds start one higher.": ["FastPaxos: 1 → 2"],
    "At most one value can pass the test.": [
      "FastPaxos: votes.find((vote) => count(vote) + silent >= this.fastQuorum) → votes.findLast((vote) => count(vote) + silent >= this.fastQuorum)",
    ],
    "An older vote replaces a newer one, or the same value is decided again.": [
      "FastPaxos: last && !isAbove(vote.ballot, last.ballot) → false",
    ],
    "A larger quorum is safe, and tolerates fewer failures.": [
      "FastPaxos: 3 → 4",
      "FastPaxos: 4 → (3)",
      "FastPaxos: vote.ballot.round === 1 → true",
    ],
  },
  surviving: {},
};
