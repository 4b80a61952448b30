import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "02-single-decree",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "an empty value counts as no vote": ["if (highest)", "if (highest?.value)"],
    "reports are compared as strings": [
      "compareBallots(b.ballot, a.ballot)",
      "`${b.ballot.round}:${b.ballot.node}`.localeCompare(`${a.ballot.round}:${a.ballot.node}`)",
    ],
    "the last report wins": [".sort((a, b) => compareBallots(b.ballot, a.ballot))", ".reverse()"],
    "the first report wins": [".sort((a, b) => compareBallots(b.ballot, a.ballot))", ""],
    "reports are compared by their rounds alone": [
      "compareBallots(b.ballot, a.ballot)",
      "b.ballot.round - a.ballot.round",
    ],
    "a quorum is always two": ["Math.floor(this.n / 2) + 1", "2"],
    "a duplicate promise counts": ["this.reports.set(from,", "this.reports.set(this.reports.size,"],
    "a duplicate vote counts": ["this.voters.add(from)", "this.voters.add(this.voters.size)"],
    "the votes of an old ballot are kept": ["this.voters.clear();", ""],
    "a retry keeps the promises collected so far": [
      "this.reports.clear();",
      "if (this.reports.size >= this.quorum) this.reports.clear();",
    ],
    "two nodes share a ballot": ["node: this.id", "node: 0"],
    "a proposer reuses its ballot": ["++this.round", "1"],
    "a promise reports no vote": ["accepted: this.accepted", "accepted: null"],
  },
  harmless: {
    "The initial ballots stay no higher than any real one, or are replaced before they are read.": [
      "Paxos: 0 → 1",
      "Paxos: 0 → (-1)",
      "Paxos: 0 → 1 #2",
      "Paxos: 0 → (-1) #2",
      "Paxos: 0 → 1 #3",
      "Paxos: 0 → (-1) #3",
      "Paxos: 0 → 1 #4",
      "Paxos: 0 → (-1) #4",
      "Paxos: 0 → 1 #5",
      "Paxos: 0 → (-1) #5",
    ],
    "Only a placeholder changes.": ['Paxos: "" → "mutant"'],
    "The node decides the same value again.": [
      "Paxos: this.voters.size >= this.quorum → false",
      "Paxos: this.voters.size >= this.quorum → this.voters.size > this.quorum",
    ],
    "A larger quorum is safe, and tolerates fewer failures.": [
      "Paxos: Math.floor(this.n / 2) → Math.ceil(this.n / 2)",
      "Paxos: 1 → 2",
    ],
  },
  surviving: {},
};
