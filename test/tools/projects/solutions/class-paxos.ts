// A model-made solution that grows from the stub: the program of lessons 02 and 03, with a timer and with replies to clients.
import {
  isAbove,
  milliseconds,
  Process,
  protocolOf,
  sameBallot,
  type Ballot,
  type NodeId,
} from "paxoslab/core";

export type Operation = { kind: "propose"; value: string };
type Proposal = { ballot: Ballot; value: string };

class Server extends Process<Server> {
  static durable = ["round", "promised", "accepted"] as const;
  promised = { round: 0, node: 0 };
  accepted: Proposal | null = null;
  round = 0;
  ballot = { round: 0, node: 0 };
  wanted: string | null = null;
  reports = new Map<NodeId, Proposal | null>();
  voters = new Set<NodeId>();
  chosen: string | null = null;
  waiting = new Map<NodeId, number>();
  get quorum() {
    return Math.floor(this.n / 2) + 1;
  }

  onCall({ sequence, operation }: { sequence: number; operation: Operation }, client: NodeId) {
    if (this.chosen !== null) return this.send(client, "reply", { sequence, result: this.chosen });
    this.waiting.set(client, Math.max(sequence, this.waiting.get(client) ?? 0));
    if (this.wanted !== null) return;
    this.wanted = operation.value;
    this.onTimeout();
  }

  onTimeout() {
    this.round = Math.max(this.round, this.promised.round) + 1;
    this.ballot = { round: this.round, node: this.id };
    this.save();
    this.reports.clear();
    this.voters.clear();
    this.broadcast("prepare", { ballot: this.ballot });
    this.setTimer("timeout", { min: milliseconds(50), max: milliseconds(150) });
  }

  onPrepare({ ballot }: { ballot: Ballot }, from: NodeId) {
    if (isAbove(this.promised, ballot)) return;
    this.promised = ballot;
    this.save();
    this.send(from, "promise", { ballot, accepted: this.accepted });
  }

  onPromise({ ballot, accepted }: { ballot: Ballot; accepted: Proposal | null }, from: NodeId) {
    if (!sameBallot(ballot, this.ballot) || this.reports.size >= this.quorum) return;
    this.reports.set(from, accepted);
    if (this.reports.size < this.quorum) return;
    let highest: Proposal | null = null;
    for (const vote of this.reports.values())
      if (vote !== null && isAbove(vote.ballot, highest?.ballot ?? null)) highest = vote;
    this.broadcast("accept", { ballot, value: highest?.value ?? this.wanted! });
  }

  onAccept({ ballot, value }: Proposal, from: NodeId) {
    if (isAbove(this.promised, ballot)) return;
    this.promised = ballot;
    this.accepted = { ballot, value };
    this.save();
    this.send(from, "accepted", { ballot, value });
  }

  onAccepted({ ballot, value }: Proposal, from: NodeId) {
    if (!sameBallot(ballot, this.ballot)) return;
    this.voters.add(from);
    if (this.voters.size < this.quorum) return;
    this.chosen = value;
    this.cancelTimer("timeout");
    for (const [client, sequence] of this.waiting) this.send(client, "reply", { sequence, result: value });
    this.waiting.clear();
  }
}

export function server({ servers }: { servers: number }) {
  return protocolOf(Server, servers);
}
