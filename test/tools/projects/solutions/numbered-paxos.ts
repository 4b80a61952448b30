// A model-made solution with integer ballots. Its proposer counts only the other servers, adds its own promise or vote when
// that completes a quorum, and pauses between two ballots.
import { milliseconds, nodes, Process, protocolOf, type NodeId } from "paxoslab/core";

export type Operation = { kind: "propose"; value: string };
type Vote = { ballot: number; value: string };

class Server extends Process<Server> {
  static durable = ["ballot", "promised", "vote"] as const;
  promised = 0;
  vote: Vote | null = null;
  ballot = 0;
  phase: "idle" | "preparing" | "accepting" = "idle";
  wanted: string | null = null;
  value = "";
  best: Vote | null = null;
  promisers = new Set<NodeId>();
  voters = new Set<NodeId>();
  chosen: string | null = null;
  waiting = new Map<NodeId, number>();
  get others() {
    return nodes(this.n).filter((id) => id !== this.id);
  }

  onCall({ sequence, operation }: { sequence: number; operation: Operation }, client: NodeId) {
    if (this.chosen !== null) return this.send(client, "reply", { sequence, result: this.chosen });
    this.waiting.set(client, sequence);
    if (this.wanted !== null) return;
    this.wanted = operation.value;
    this.onRetry();
  }

  onRetry() {
    this.ballot = (Math.floor(Math.max(this.ballot, this.promised) / this.n) + 1) * this.n + this.id;
    this.save();
    this.phase = "preparing";
    this.best = null;
    this.promisers.clear();
    this.voters.clear();
    for (const to of this.others) this.send(to, "prepare", { ballot: this.ballot });
    this.setTimer("timeout", { min: milliseconds(30), max: milliseconds(30) });
  }

  onTimeout() {
    this.phase = "idle";
    this.setTimer("retry", { min: milliseconds(5), max: milliseconds(60) });
  }

  onPrepare({ ballot }: { ballot: number }, from: NodeId) {
    if (ballot < this.promised) return this.send(from, "nack", { promised: this.promised });
    this.promised = ballot;
    this.save();
    this.send(from, "promise", { ballot, vote: this.vote });
  }

  onNack({ promised }: { promised: number }) {
    this.promised = Math.max(this.promised, promised);
  }

  onPromise({ ballot, vote }: { ballot: number; vote: Vote | null }, from: NodeId) {
    if (this.phase !== "preparing" || ballot !== this.ballot) return;
    this.consider(vote);
    if (2 * (this.promisers.add(from).size + 1) <= this.n) return;
    if (this.ballot < this.promised) return;
    this.promised = this.ballot;
    this.save();
    this.consider(this.vote);
    this.phase = "accepting";
    this.value = this.best?.value ?? this.wanted!;
    for (const to of this.others) this.send(to, "accept", { ballot, value: this.value });
  }

  consider(vote: Vote | null) {
    if (vote !== null && vote.ballot > (this.best?.ballot ?? 0)) this.best = vote;
  }

  accept(vote: Vote) {
    if (vote.ballot < this.promised) return false;
    this.promised = vote.ballot;
    this.vote = vote;
    this.save();
    return true;
  }

  onAccept({ ballot, value }: Vote, from: NodeId) {
    if (this.accept({ ballot, value })) this.send(from, "accepted", { ballot });
  }

  onAccepted({ ballot }: { ballot: number }, from: NodeId) {
    if (this.phase !== "accepting" || ballot !== this.ballot) return;
    if (2 * (this.voters.add(from).size + 1) <= this.n) return;
    if (!this.accept({ ballot: this.ballot, value: this.value })) return;
    this.chosen = this.value;
    this.phase = "idle";
    this.cancelTimer("timeout");
    for (const [client, sequence] of this.waiting)
      this.send(client, "reply", { sequence, result: this.value });
    this.waiting.clear();
  }
}

export function server({ servers }: { servers: number }) {
  return protocolOf(Server, servers);
}
