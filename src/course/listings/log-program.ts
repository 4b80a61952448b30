/** The listing of lesson 05, which lesson 05b continues. A test compares the texts. */
import {
  compareBallots,
  isAbove,
  Process,
  sameBallot,
  type Ballot,
  type NodeId,
} from "../../protocols/core/index.ts";

type Value = string | object;
type Entry = { slot: number; value: Value };
type Vote = Entry & { ballot: Ballot };

/** Multi-Paxos, as lesson 05 lists it. */
export class MultiPaxos extends Process<MultiPaxos, Entry> {
  role: "follower" | "candidate" | "leader" = "follower";
  promised = { round: 0, node: 0 };
  votes: Record<number, Vote> = {};
  log: Entry[] = [];
  ballot = { round: 0, node: 0 };
  reports = new Map<NodeId, Vote[]>();
  nextSlot = 0;
  proposals = new Map<number, { value: Value; voters: Set<NodeId> }>();
  get quorum(): number {
    return Math.floor(this.n / 2) + 1;
  }
  get commitIndex(): number {
    return this.log.length;
  }

  onTimeout(): void {
    this.ballot = { round: this.promised.round + 1, node: this.id };
    this.raisePromise(this.ballot);
    this.role = "candidate";
    this.broadcast("prepare", { ballot: this.ballot, first: this.commitIndex });
  }

  onPrepare({ ballot, first }: { ballot: Ballot; first: number }, from: NodeId): void {
    if (isAbove(this.promised, ballot)) return;
    this.raisePromise(ballot);
    const votes = Object.values(this.votes).filter(({ slot }) => slot >= first);
    this.send(from, "promise", { ballot, votes });
  }

  onPromise({ ballot, votes }: { ballot: Ballot; votes: Vote[] }, from: NodeId): void {
    if (this.role !== "candidate" || !sameBallot(ballot, this.ballot)) return;
    this.reports.set(from, votes);
    if (this.reports.size < this.quorum) return;
    const highestFirst = [...this.reports.values()].flat().sort((a, b) => compareBallots(b.ballot, a.ballot));
    this.role = "leader";
    this.reports.clear();
    this.nextSlot = this.commitIndex;
    while (highestFirst.some(({ slot }) => slot >= this.nextSlot))
      this.propose(highestFirst.find(({ slot }) => slot === this.nextSlot)?.value ?? "no-op");
  }

  onCommand({ value }: { value: Value }): void {
    if (this.role !== "leader") return;
    this.propose(value);
  }

  propose(value: Value): void {
    const slot = this.nextSlot++;
    this.proposals.set(slot, { value, voters: new Set() });
    this.broadcast("accept", { slot, ballot: this.ballot, value });
  }

  onAccept(vote: Vote, from: NodeId): void {
    if (isAbove(this.promised, vote.ballot)) return;
    this.raisePromise(vote.ballot);
    this.votes[vote.slot] = vote;
    this.send(from, "accepted", vote);
  }

  onAccepted({ slot, ballot }: Vote, from: NodeId): void {
    if (!sameBallot(ballot, this.ballot)) return;
    this.proposals.get(slot)?.voters.add(from);
    for (const [open, { value, voters }] of this.proposals) {
      if (open !== this.commitIndex || voters.size < this.quorum) return;
      this.apply({ slot: open, value });
      this.broadcast("heartbeat", { ballot, commitIndex: this.commitIndex });
    }
  }

  raisePromise(ballot: Ballot): void {
    if (!isAbove(ballot, this.promised)) return;
    this.promised = ballot;
    this.stepDown();
  }

  stepDown(): void {
    this.role = "follower";
    this.reports.clear();
    this.proposals.clear();
  }

  onHeartbeat({ ballot, commitIndex }: { ballot: Ballot; commitIndex: number }, from: NodeId): void {
    for (let slot = this.commitIndex; slot < commitIndex; slot++) {
      const vote = this.votes[slot];
      if (vote === undefined) return this.send(from, "fetch", { first: slot });
      if (!sameBallot(vote.ballot, ballot)) return this.send(from, "fetch", { first: slot });
      this.apply({ slot, value: vote.value });
    }
  }

  onFetch({ first }: { first: number }, from: NodeId): void {
    this.send(from, "entries", { ballot: this.promised, entries: this.log.slice(first) });
  }

  onEntries({ ballot, entries }: { ballot: Ballot; entries: Entry[] }): void {
    this.raisePromise(ballot);
    for (const entry of entries) if (entry.slot === this.commitIndex) this.apply(entry);
  }

  apply(entry: Entry): void {
    this.log.push(entry);
    this.proposals.delete(entry.slot);
    this.decide(entry);
  }
}
