import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "must-write",
    judgedBy: ["must-write-check"],
    replace: "return after.accepted !== before.accepted; // ← fix me",
    praise: /mustWrite: correct/,
    untouched: /mustWrite\(.*\) must be true[^]*relies on this promise/,
    solution: "return after.accepted !== before.accepted || after.promised !== before.promised;",
    mistakes: [
      {
        code: "return after.promised !== before.promised;",
        seen: /mustWrite\(.*\) must be true[^]*This vote/,
      },
      {
        code: "return after.accepted !== before.accepted && after.promised !== before.promised;",
        seen: /mustWrite\(.*\) must be true[^]*relies on this promise/,
      },
      { code: "return true;", seen: /mustWrite\(.*\) must be false/ },
    ],
  },
  {
    id: "design",
    judgedBy: ["design-check"],
    replace: "// \u2190 your design",
    praise: /Challenge met/,
    untouched: /Not yet: MyPaxos misses the goal for "all nodes up" and "one node down"/,
    solution: `onStart() {
        this.round++; // Reserve a round that no earlier life has used.
        this.save();
      }
      onPropose({ value }: { value: string }) {
        if (this.ballot.round > 0) return super.onPropose({ value }); // The reserved round is spent.
        this.ballot = { round: this.round, node: this.id };
        this.wanted = value;
        this.broadcast("prepare", { ballot: this.ballot });
      }`,
    mistakes: [
      {
        code: "onPropose(request: { value: string }) { Paxos.prototype.onPropose.call(this, request); }",
        seen: /fast enough, but unsafe[^]*Violated: agreement/,
      },
      {
        code: "onPrepare(prepare: { ballot: Ballot }, from: NodeId) { Paxos.prototype.onPrepare.call(this, prepare, from); }",
        seen: /fast enough, but unsafe[^]*Violated: agreement/,
      },
      {
        code: "onPropose({ value }: { value: string }) { this.decide({ ballot: this.ballot, value }); }",
        seen: /fast enough, but unsafe[^]*Violated: agreement/,
      },
    ],
  },
];
