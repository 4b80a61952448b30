// Model-made. These safety bugs and the two stores that they are planted in were written without reading or
// running the judge. Each bug was shown to be harmful by a scripted run whose history is not linearizable.
import { solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const raft = plantIn("replicated-store", solutionText("raft-with-read-rounds"));
const paxos = plantIn("replicated-store", solutionText("multi-paxos-with-slot-votes"));

export const blindStoreBugs: readonly PlantedBug[] = [
  // A voter restarts between the requests of two candidates for the same term.
  raft("safety", "forgets its vote when it restarts", [
    "machine: durable.snapshot,",
    "votedFor: null, machine: durable.snapshot,",
  ]),
  // Five servers: a duplicated vote elects a second leader for the same term.
  raft("safety", "counts a duplicated vote twice", [" || s.votes.includes(from)", ""]),
  // A deposed leader with a long uncommitted log stands for election after its successor has committed a write.
  raft("safety", "votes for the longer log, whatever its last term", [
    "theirTerm > ourTerm || (theirTerm === ourTerm && theirIndex >= lastIndex())",
    "theirTerm > ourTerm || theirIndex >= lastIndex()",
  ]),
  // Figure 8 of the Raft paper: a re-elected leader commits its old entry, and a rival then overwrites it.
  raft("safety", "commits an entry of an earlier term by counting its replicas", [
    "if (termAt(replicated) === s.term) commitTo(replicated);",
    "commitTo(replicated);",
  ]),
  // An append arrives after a longer one that was acknowledged, and the leader changes before it repairs the log.
  raft("safety", "truncates its log after every append, even a late one", [
    "const matched = prevIndex + entries.length;",
    `const matched = prevIndex + entries.length;
    if (matched >= s.machine.index && matched < lastIndex()) s.log = s.log.slice(0, matched - s.snapshot.index);`,
  ]),
  // A follower with a stale entry gets an empty append before the entry that replaces it, and later becomes leader.
  raft("safety", "commits up to the end of its log instead of the last matched entry", [
    "commitTo(Math.min(commit, matched));",
    "commitTo(Math.min(commit, lastIndex()));",
  ]),
  // Five servers: a leader loses its entries, is elected again, and then receives an acknowledgement of the lost ones.
  raft("safety", "counts an acknowledgement from an earlier term", [" || ack.term !== s.term", ""]),
  // A new leader gets a read before it has learned that its predecessor's last write was committed.
  raft("safety", "answers reads before it has committed an entry of its own term", [
    "if (s.machine.term !== s.term) return;",
    "",
  ]),
  // A deposed leader gets a read, and then an acknowledgement that was sent before it was deposed.
  raft("safety", "confirms a read with an acknowledgement that is older than the read", [
    "Math.max(s.echoed[from]!, ack.round)",
    "s.round",
  ]),
  // A snapshot arrives after the follower has acknowledged later entries, and the leader then changes.
  raft("safety", "discards the entries that follow a snapshot when it installs one", [
    "s.log = termAt(snapshot.index) === snapshot.term ? entriesAfter(snapshot.index) : [];",
    "s.log = [];",
  ]),

  paxos("safety", "answers reads from the leader's own copy", [
    "const { client, sequence } = command;",
    `const { client, sequence, operation } = command;
    if (operation.kind === "get" && unapplied().length === 0)
      return send(client, { kind: "reply", sequence, result: s.machine.data[":" + operation.key] ?? null });`,
  ]),
  // Five servers: an acceptor misses a prepare, accepts at that ballot, and then gets the previous leader's accept.
  paxos("safety", "accepts a higher ballot without raising its promise", [
    "s.promised = ballot; follow(); if (snapshot !== null",
    "follow(); if (snapshot !== null",
  ]),
  // A candidate holds an unchosen command in a slot for which another one was chosen at a higher ballot.
  paxos("safety", "keeps the first command reported for a slot instead of the one with the highest ballot", [
    "each.ballot > (inSlot(reported, each.slot)?.ballot ?? 0)",
    "inSlot(reported, each.slot) === undefined",
  ]),
  // A promise is delayed until another leader has had a command chosen and its receiver is a candidate again.
  paxos("safety", "counts a promise for an earlier ballot", [" || promise.ballot !== s.promised", ""]),
  // A follower with a stale proposal misses the accept that replaces it, hears a heartbeat, and later becomes leader.
  paxos("safety", "applies whatever it holds in a slot that the leader reports as chosen", [
    " && proposal.ballot === ballot",
    "",
  ]),
  // A server that has fallen behind is elected by acceptors that have compacted the slots that it missed.
  paxos("safety", "ignores the snapshot in a promise and reuses the compacted slots", [
    "if (promise.snapshot.applied > s.machine.applied) adoptSnapshot(promise.snapshot);",
    "",
  ]),
  // An acceptor crashes between its acknowledgement and its write, and the next quorum excludes the old leader.
  paxos("safety", "sends its messages before it writes to disk", ["effects.unshift(", "effects.push("]),
  // Two leaders put the same append into different slots, and a third election recovers the second copy.
  paxos("safety", "recognises a retry when it arrives but not when it is applied", [
    "if (sequence <= (machine.sessions[client]?.sequence ?? 0)) return next;",
    "",
  ]),
  // An append is compacted, and its retry reaches a leader that has restarted since.
  paxos("safety", "leaves the client sessions out of the snapshot on disk", [
    "value: { promised, snapshot, accepted }",
    "value: { promised, snapshot: { ...snapshot, sessions: {} }, accepted }",
  ]),
  // A client reads a key whose value is the empty string.
  paxos("safety", "treats an empty value as a missing key", [
    "machine.data[key] ?? null",
    "machine.data[key] || null",
  ]),
];
