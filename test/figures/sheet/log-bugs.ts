/** Lesson 05's class, with one bug each. */
import { MultiPaxos } from "../../../src/course/listings/log-program.ts";
import {
  compareBallots,
  isAbove,
  sameBallot,
  type Ballot,
  type NodeId,
} from "../../../src/protocols/core/index.ts";

type Vote = MultiPaxos["votes"][number];
type Input<Handler extends "onPrepare" | "onPromise" | "onHeartbeat" | "onEntries"> = Parameters<
  MultiPaxos[Handler]
>[0];

/** The same takeover, in steps that can be overridden. */
class InSteps extends MultiPaxos {
  override onPromise({ ballot, votes }: Input<"onPromise">, from: NodeId): void {
    if (this.role !== "candidate" || !sameBallot(ballot, this.ballot)) return;
    this.reports.set(from, votes);
    if (this.reports.size < this.quorum) return;
    const highestFirst = [...this.reports.values()].flat().sort((a, b) => compareBallots(b.ballot, a.ballot));
    this.role = "leader";
    this.reports.clear();
    this.nextSlot = this.firstSlot();
    this.recover(highestFirst);
  }

  firstSlot(): number {
    return this.commitIndex;
  }

  recover(highestFirst: Vote[]): void {
    while (highestFirst.some(({ slot }) => slot >= this.nextSlot))
      this.propose(highestFirst.find(({ slot }) => slot === this.nextSlot)?.value ?? "no-op");
  }
}

/** By the letter of the line that is struck out. */
export const without = {
  A: class extends InSteps {
    override firstSlot(): number {
      return this.nextSlot;
    }
  },
  B: class extends InSteps {
    override recover(): void {}
  },
  C: class extends MultiPaxos {
    override onCommand({ value }: { value: string }): void {
      this.propose(value);
    }
  },
  D: class extends MultiPaxos {
    override raisePromise(ballot: Ballot): void {
      if (isAbove(ballot, this.promised)) this.promised = ballot;
    }
  },
  E: class extends MultiPaxos {
    override onHeartbeat({ commitIndex }: Input<"onHeartbeat">, from: NodeId): void {
      for (let slot = this.commitIndex; slot < commitIndex; slot++) {
        const vote = this.votes[slot];
        if (vote === undefined) return this.send(from, "fetch", { first: slot });
        this.apply({ slot, value: vote.value });
      }
    }
  },
  F: class extends MultiPaxos {
    override onEntries({ entries }: Input<"onEntries">): void {
      super.onEntries({ ballot: this.promised, entries });
    }
  },
} satisfies Record<string, typeof MultiPaxos>;

export const otherBugs = {
  "votes below its promise": class extends MultiPaxos {
    override onAccept(vote: Vote, from: NodeId): void {
      this.raisePromise(vote.ballot);
      this.votes[vote.slot] = vote;
      this.send(from, "accepted", vote);
    }
  },
  "forgets its promise": class extends MultiPaxos {
    override onPrepare(prepare: Input<"onPrepare">, from: NodeId): void {
      const { promised } = this;
      super.onPrepare(prepare, from);
      this.promised = promised;
    }
  },
  "reports no votes": class extends MultiPaxos {
    override onPrepare({ ballot }: Input<"onPrepare">, from: NodeId): void {
      super.onPrepare({ ballot, first: Infinity }, from);
    }
  },
  "adopts the lowest vote": class extends InSteps {
    override recover(highestFirst: Vote[]): void {
      super.recover(highestFirst.toReversed());
    }
  },
  "takes two of five for a quorum": class extends MultiPaxos {
    override get quorum(): number {
      return 2;
    }
  },
  "does not report the first slot asked for": class extends MultiPaxos {
    override onPrepare({ ballot, first }: Input<"onPrepare">, from: NodeId): void {
      super.onPrepare({ ballot, first: first + 1 }, from);
    }
  },
  "counts each promise twice": class extends MultiPaxos {
    override onPromise(promise: Input<"onPromise">, from: NodeId): void {
      for (const sender of [from, from + this.n]) super.onPromise(promise, sender);
    }
  },
  "proposes twice in a slot": class extends MultiPaxos {
    override onCommand(command: { value: string }): void {
      this.nextSlot = this.commitIndex;
      super.onCommand(command);
    }
  },
  "serves its votes as chosen entries": class extends MultiPaxos {
    override onFetch({ first }: { first: number }, from: NodeId): void {
      const entries = Object.values(this.votes).map(({ slot, value }) => ({ slot, value }));
      this.send(from, "entries", { ballot: this.promised, entries: entries.slice(first) });
    }
  },
  "applies a fetched entry in the wrong slot": class extends MultiPaxos {
    override onEntries({ ballot, entries }: Input<"onEntries">): void {
      this.raisePromise(ballot);
      for (const { value } of entries) this.apply({ slot: this.commitIndex, value });
    }
  },
} satisfies Record<string, typeof MultiPaxos>;
