import type { Listing } from "../listing.ts";

const byBallot = "compareBallots(b.ballot, a.ballot)";
const reported = ".filter(({ slot }) => slot >= first)";

export const listing: Listing = {
  lesson: "05-multi-paxos",
  protocol: ["listing"],
  check: ["listing-check"],
  unsafe: {
    "a promise reports at most ten votes": [reported, `${reported}.slice(0, 10)`],
    "a promise leaves out the slots already applied": [
      "slot >= first",
      "slot >= Math.max(first, this.commitIndex)",
    ],
    "reports are sorted as strings": [
      byBallot,
      "`${b.ballot.round}:${b.ballot.node}`.localeCompare(`${a.ballot.round}:${a.ballot.node}`)",
    ],
    "the lowest report wins": [byBallot, "compareBallots(a.ballot, b.ballot)"],
    "the longest report wins": [
      `.flat().sort((a, b) => ${byBallot})`,
      ".sort((a, b) => b.length - a.length).flat()",
    ],
    "the first report wins": [`.sort((a, b) => ${byBallot})`, ""],
    "a candidate ignores its own votes": ["set(from, votes)", "set(from, from === this.id ? [] : votes)"],
    "only the last promise is read": ["[...this.reports.values()].flat()", "[...votes]"],
    "a duplicate vote counts": ["voters.add(from)", "voters.add(this.proposals.get(slot)!.voters.size)"],
    "an accept does not raise the promise": ["this.raisePromise(vote.ballot);", ""],
    "an old vote counts": ["    if (!sameBallot(ballot, this.ballot)) return;\n", ""],
    "an old promise counts": [" || !sameBallot(ballot, this.ballot)", ""],
    "a candidate keeps the promises of its last ballot": [
      '"follower";\n    this.reports.clear();',
      '"follower";',
    ],
    "a deposed leader keeps its role": ['    this.role = "follower";\n', ""],
    "a deposed leader keeps its proposals": ["this.proposals.clear();", ""],
    "a follower applies an entry that is not chosen": ["slot < commitIndex", "slot <= commitIndex"],
    "fetched entries are taken to begin at the commit index": [
      "if (entry.slot === this.commitIndex) this.apply(entry)",
      "this.apply({ ...entry, slot: this.commitIndex })",
    ],
    "fetched entries carry the ballot of their sender's last campaign": [
      "ballot: this.promised, entries",
      "ballot: this.ballot, entries",
    ],
    "a follower compares only the rounds": [
      "!sameBallot(vote.ballot, ballot)",
      "vote.ballot.round !== ballot.round",
    ],
    "recovery stops at a gap": ["slot >= this.nextSlot", "slot === this.nextSlot"],
    "an acceptor keeps the old ballot of a vote": [
      "this.votes[vote.slot] = vote;",
      "this.votes[vote.slot] = { ...vote, ballot: this.votes[vote.slot]?.ballot ?? vote.ballot };",
    ],
    "the leader applies a slot as soon as it is chosen": [
      "open !== this.commitIndex || voters.size < this.quorum) return",
      "voters.size < this.quorum) continue",
    ],
  },
  harmless: {
    "The initial numbers stay below every real ballot, or are replaced before they are read.": [
      "MultiPaxos: 0 → 1",
      "MultiPaxos: 0 → (-1)",
      "MultiPaxos: 0 → 1 #2",
      "MultiPaxos: 0 → (-1) #2",
      "MultiPaxos: 0 → 1 #3",
      "MultiPaxos: 0 → (-1) #3",
      "MultiPaxos: 0 → 1 #4",
      "MultiPaxos: 0 → (-1) #4",
      "MultiPaxos: 0 → 1 #5",
      "MultiPaxos: 0 → (-1) #5",
    ],
    "A candidate skips a round.": ["MultiPaxos: 1 → 2 #2"],
    "The node only sends or keeps more than it needs to.": [
      "MultiPaxos: Object.values(this.votes).filter(({ slot }) => slot >= first) → Object.values(this.votes)",
      "MultiPaxos: slot >= first → true",
      "MultiPaxos: this.reports.clear(); → ;",
      "MultiPaxos: this.log.slice(first) → this.log",
    ],
    "A larger quorum is safe, and tolerates fewer failures.": [
      "MultiPaxos: Math.floor(this.n / 2) → Math.ceil(this.n / 2)",
      "MultiPaxos: 1 → 2",
      "MultiPaxos: voters.size < this.quorum → voters.size <= this.quorum",
      "MultiPaxos: this.reports.size < this.quorum → this.reports.size <= this.quorum",
    ],
    "Only the placeholder for a gap, or an empty command, changes.": [
      'MultiPaxos: highestFirst.find(({ slot }) => slot === this.nextSlot)?.value ?? "no-op" → ((highestFirst.find(({ slot }) => slot === this.nextSlot)?.value) || ("no-op"))',
      'MultiPaxos: "no-op" → ""',
    ],
    "The first open proposal is always at the commit index.": [
      "MultiPaxos: open !== this.commitIndex || voters.size < this.quorum → voters.size < this.quorum",
      "MultiPaxos: open !== this.commitIndex → false",
    ],
  },
  surviving: {},
};
