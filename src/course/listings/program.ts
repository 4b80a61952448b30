/**
 * The listings of lessons 02 and 03, for the figures, levels and later lessons that run them. A test compares the texts.
 *
 * Where a lesson has `G: statement`, this copy asks `this.has("G")`, because a level has to strike a line in a page that is minified
 * and may not evaluate code.
 */
import {
  compareBallots,
  isAbove,
  Process,
  sameBallot,
  type Ballot,
  type NodeId,
} from "../../protocols/core/index.ts";

type Proposal = { ballot: Ballot; value: string };

/** Single-decree Paxos, as lesson 02 lists it. */
export class Paxos extends Process<Paxos, Proposal> {
  promised = { round: 0, node: 0 };
  accepted: Proposal | null = null;
  round = 0;
  ballot = { round: 0, node: 0 };
  wanted = "";
  reports = new Map<NodeId, Proposal | null>();
  voters = new Set<NodeId>();
  get quorum(): number {
    return Math.floor(this.n / 2) + 1;
  }

  onPropose({ value }: { value: string }): void {
    if (this.has("A")) this.ballot = { round: ++this.round, node: this.id };
    this.wanted = value;
    this.reports.clear();
    this.voters.clear();
    this.broadcast("prepare", { ballot: this.ballot });
  }

  onPrepare({ ballot }: { ballot: Ballot }, from: NodeId): void {
    if (this.has("B") && isAbove(this.promised, ballot)) return;
    if (this.has("C")) this.promised = ballot;
    this.send(from, "promise", { ballot, accepted: this.accepted });
  }

  onPromise({ ballot, accepted }: { ballot: Ballot; accepted: Proposal | null }, from: NodeId): void {
    if (this.has("D") && !sameBallot(ballot, this.ballot)) return;
    if (this.has("E") && this.reports.size >= this.quorum) return;
    this.reports.set(from, accepted);
    if (this.has("F") && this.reports.size < this.quorum) return;
    this.broadcast("accept", { ballot: this.ballot, value: this.valueToPropose() });
  }

  valueToPropose(): string {
    const votes = [...this.reports.values()].filter((vote): vote is Proposal => vote !== null);
    const [highest] = votes.sort((a, b) => compareBallots(b.ballot, a.ballot));
    if (this.has("G") && highest) return highest.value;
    return this.wanted;
  }

  onAccept({ ballot, value }: Proposal, from: NodeId): void {
    if (this.has("H") && isAbove(this.promised, ballot)) return;
    if (this.has("I")) this.promised = ballot;
    if (this.has("J")) this.accepted = { ballot, value };
    this.send(from, "accepted", { ballot, value });
  }

  onAccepted({ ballot, value }: Proposal, from: NodeId): void {
    if (this.has("K") && !sameBallot(ballot, this.ballot)) return;
    if (this.voters.size >= this.quorum) return;
    this.voters.add(from);
    if (this.has("L") && this.voters.size < this.quorum) return;
    this.decide({ ballot, value });
  }

  /** @internal Whether the line with this letter is part of the program. */
  has(_letter: string): boolean {
    return true;
  }
}

/** Paxos with stable storage, as lesson 03 lists it. */
export class DurablePaxos extends Paxos {
  static durable = ["round", "promised", "accepted"] as const;

  override onPropose({ value }: { value: string }): void {
    this.ballot = { round: ++this.round, node: this.id };
    if (this.has("P")) this.save();
    this.wanted = value;
    this.reports.clear();
    this.voters.clear();
    this.broadcast("prepare", { ballot: this.ballot });
  }

  override onPrepare({ ballot }: { ballot: Ballot }, from: NodeId): void {
    if (isAbove(this.promised, ballot)) return;
    this.promised = ballot;
    if (this.has("Q")) this.save();
    this.send(from, "promise", { ballot, accepted: this.accepted });
  }

  override onAccept({ ballot, value }: Proposal, from: NodeId): void {
    if (isAbove(this.promised, ballot)) return;
    this.promised = ballot;
    this.accepted = { ballot, value };
    if (this.has("R")) this.save();
    this.send(from, "accepted", { ballot, value });
  }
}

/** One of these programs, without the line that has this letter. */
export const withoutLine = (Program: typeof Paxos, struck: string): typeof Paxos =>
  class extends Program {
    override has(letter: string): boolean {
      return letter !== struck;
    }
  };
