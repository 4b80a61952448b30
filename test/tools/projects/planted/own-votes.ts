// Model-made bugs in Paxos servers that promise and vote for themselves without a message, which the adversary cannot delay.
import { referenceText, solutionText } from "../solutions/index.ts";
import { plantIn, type PlantedBug } from "./bug.ts";

const local = plantIn("paxos-server", solutionText("local-paxos"));
const numbered = plantIn("paxos-server", solutionText("numbered-paxos"));
const reference = plantIn("paxos-server", referenceText("paxos-server"));

const ownVote = "if (this.vote({ ballot, value })) this.voters.add(this.id);";

export const ownVoteBugs: readonly PlantedBug[] = [
  local("safety", "local-paxos: counts its own vote of an earlier ballot", ["this.voters.clear();", ""]),
  local("safety", "local-paxos: counts its own vote although it has refused it", [
    ownVote,
    "this.vote({ ballot, value }); this.voters.add(this.id);",
  ]),
  local("safety", "local-paxos: votes for itself below its promise", [
    ownVote,
    "this.accepted = { ballot, value }; this.save(); this.voters.add(this.id);",
  ]),
  local("safety", "local-paxos: compares only rounds before it votes for itself", [
    ownVote,
    "if (ballot.round >= this.promised.round) { this.accepted = { ballot, value }; this.save(); this.voters.add(this.id); }",
  ]),
  local("safety", "local-paxos: does not save its own vote", [
    ownVote,
    "if (!isAbove(this.promised, ballot)) { this.accepted = { ballot, value }; this.voters.add(this.id); }",
  ]),
  local("safety", "local-paxos: keeps its own report of an earlier ballot", [
    "new Map([[this.id, this.accepted]])",
    "new Map([[this.id, this.reports.get(this.id) ?? this.accepted]])",
  ]),
  local("safety", "local-paxos: lowers its promise to its own ballot", [
    "Math.max(this.seen, this.promised.round) + 1",
    "Math.max(this.seen, this.ballot?.round ?? this.promised.round) + 1",
  ]),
  local(
    "safety",
    "local-paxos: clears its voters only when it votes itself",
    ["this.voters.clear();", ""],
    [ownVote, "if (this.vote({ ballot, value })) this.voters = new Set([this.id]);"],
  ),
  local(
    "safety",
    "local-paxos: clears its voters only after a nack",
    ["this.voters.clear();", ""],
    ["this.seen = Math.max(", "this.voters.clear(); this.seen = Math.max("],
  ),
  local("safety", "local-paxos: keeps the value of its own earlier vote", [
    "best ? best.value : this.wanted!",
    "this.accepted?.ballot.node === this.id ? this.accepted.value : best ? best.value : this.wanted!",
  ]),
  numbered("safety", "numbered-paxos: counts its own vote although it has refused it", [
    "if (!this.accept({ ballot: this.ballot, value: this.value })) return;",
    "this.accept({ ballot: this.ballot, value: this.value });",
  ]),
  numbered("safety", "numbered-paxos: lowers its promise to its own ballot", [
    "if (this.ballot < this.promised) return;",
    "",
  ]),
  numbered("safety", "numbered-paxos: counts its own promise without making it", [
    "this.promised = this.ballot; this.save();",
    "",
  ]),
  numbered("safety", "numbered-paxos: does not save its own promise", [
    "this.promised = this.ballot; this.save();",
    "this.promised = this.ballot;",
  ]),
  numbered(
    "safety",
    "numbered-paxos: reads its own vote before it has promised",
    ["this.consider(this.vote);", ""],
    ["this.best = null;", "this.best = this.vote;"],
  ),
  reference("safety", "takes its own vote for granted in a classic ballot", [
    "value, acks: {} }",
    "value, acks: ballot.round > 0 ? { [this.self]: true } : {} }",
  ]),
];
