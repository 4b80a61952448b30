// A model-made solution whose proposer gets its own promise and vote without a message, and announces the decision.
import {
  isAbove,
  milliseconds,
  nodes,
  Process,
  protocolOf,
  sameBallot,
  type Ballot,
  type NodeId,
} from "paxoslab/core";

export type Operation = { kind: "propose"; value: string };
type Proposal = { ballot: Ballot; value: string };

class Server extends Process<Server> {
  static durable = ["promised", "accepted"] as const;
  promised: Ballot = { round: 0, node: 0 };
  accepted: Proposal | null = null;
  seen = 0;
  ballot: Ballot | null = null;
  wanted: string | null = null;
  reports = new Map<NodeId, Proposal | null>();
  voters = new Set<NodeId>();
  waiting = new Map<NodeId, number>();
  decided: string | null = null;
  get quorum() {
    return Math.floor(this.n / 2) + 1;
  }
  get others() {
    return nodes(this.n).filter((id) => id !== this.id);
  }

  onCall({ sequence, operation }: { sequence: number; operation: Operation }, client: NodeId) {
    if (this.decided !== null) return this.send(client, "reply", { sequence, result: this.decided });
    this.waiting.set(client, sequence);
    if (this.wanted !== null) return;
    this.wanted = operation.value;
    this.onTimeout();
  }

  onTimeout() {
    if (this.decided !== null) return;
    const ballot = { round: Math.max(this.seen, this.promised.round) + 1, node: this.id };
    this.ballot = this.promised = ballot;
    this.reports = new Map([[this.id, this.accepted]]);
    this.voters.clear();
    this.save();
    for (const to of this.others) this.send(to, "prepare", { ballot });
    this.setTimer("timeout", { min: milliseconds(50), max: milliseconds(150) });
  }

  onPrepare({ ballot }: { ballot: Ballot }, from: NodeId) {
    if (isAbove(this.promised, ballot)) return this.send(from, "nack", { promised: this.promised });
    this.promised = ballot;
    this.save();
    this.send(from, "promise", { ballot, accepted: this.accepted });
  }

  onNack({ promised }: { promised: Ballot }) {
    this.seen = Math.max(this.seen, promised.round);
  }

  onPromise({ ballot, accepted }: { ballot: Ballot; accepted: Proposal | null }, from: NodeId) {
    if (this.ballot === null || !sameBallot(ballot, this.ballot)) return;
    if (this.reports.size >= this.quorum) return;
    this.reports.set(from, accepted);
    if (this.reports.size < this.quorum) return;
    let best: Proposal | null = null;
    for (const vote of this.reports.values())
      if (vote && (!best || isAbove(vote.ballot, best.ballot))) best = vote;
    const value = best ? best.value : this.wanted!;
    if (this.vote({ ballot, value })) this.voters.add(this.id);
    for (const to of this.others) this.send(to, "accept", { ballot, value });
  }

  vote({ ballot, value }: Proposal) {
    if (isAbove(this.promised, ballot)) return false;
    this.promised = ballot;
    this.accepted = { ballot, value };
    this.save();
    return true;
  }

  onAccept({ ballot, value }: Proposal, from: NodeId) {
    if (this.vote({ ballot, value })) this.send(from, "accepted", { ballot, value });
  }

  onAccepted({ ballot, value }: Proposal, from: NodeId) {
    if (this.ballot === null || !sameBallot(ballot, this.ballot)) return;
    this.voters.add(from);
    if (this.voters.size >= this.quorum && this.decided === null) this.broadcast("chosen", { value });
  }

  onChosen({ value }: { value: string }) {
    this.decided = value;
    for (const [client, sequence] of this.waiting) this.send(client, "reply", { sequence, result: value });
    this.waiting.clear();
  }
}

export function server({ servers }: { servers: number }) {
  return protocolOf(Server, servers);
}
