// Model-made. Each bug was shown to be harmful by a scripted run whose history is not linearizable. Pre-votes and pipelined
// batches make these runs longer than in a plain Raft.
import { solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const plant = plantIn("replicated-store", solutionText("raft-with-pre-vote"));

export const preVoteBugs: readonly PlantedBug[] = [
  // A lagging voter rejects the winner's first append, and then votes for a rival in the same term.
  plant("safety", "an append clears the vote", [
    's.role = "follower";',
    's.role = "follower"; s.votedFor = null;',
  ]),
  // The voter already knows the term, so nothing else makes it write.
  plant("safety", "a vote is persisted only with a new term", [
    "s.votedFor = from; dirty = true;",
    "s.votedFor = from;",
  ]),
  // A batch of old entries is acknowledged before the batch with the new leader's no-op.
  plant("safety", "a batch of an earlier term is committed by counting", ["termAt(n) === s.term && ", ""]),
  // A follower rejects an entry, receives it after all, and then gets the snapshot that its rejection has caused.
  plant("safety", "a snapshot discards the entries after it", [
    "termAt(snapshot.index) === snapshot.term",
    "false",
  ]),
  // A request from before the leader's restart is rejected in its next term, and that confirms a read after it is deposed.
  plant("safety", "a rejection echoes the round of a read", [
    'if (m.term < s.term) return send(from, { kind: "stale", term: s.term });',
    'if (m.term < s.term) return send(from, { kind: "ack", term: s.term, round: m.round ?? 0, ok: false, index: s.commit });',
  ]),
];
