import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "least",
    judgedBy: ["least-check"],
    replace: "return Math.ceil((3 * count) / 4); // ← fix me: what about phase1?",
    praise: /smallestFast: correct/,
    untouched: /have no member in common/,
    solution: "return Math.floor((2 * count - phase1) / 2) + 1;",
    mistakes: [
      { code: "return Math.ceil((2 * count - phase1) / 2);", seen: /have no member in common/ },
      { code: "return count - phase1 + 1;", seen: /have no member in common/ },
      { code: "return count;", seen: /are large enough/ },
    ],
  },
  {
    id: "may",
    judgedBy: ["may-check"],
    replace: "return votes >= fast; // ← fix me",
    praise: /mayHaveWon: correct/,
    untouched: /mayHaveWon returns false/,
    solution: "return votes + (count - heard) >= fast;",
    mistakes: [
      { code: "return votes + (count - heard) > fast;", seen: /mayHaveWon returns false/ },
      { code: "return votes > 0;", seen: /mayHaveWon returns true/ },
      { code: "return votes > heard / 2;", seen: /mayHaveWon returns true/ },
    ],
  },
  {
    id: "design",
    judgedBy: ["design-check"],
    replace: "// \u2190 your design",
    praise: /Challenge met/,
    untouched: /misses the goal for "three clients at once"\./,
    solution: `onAccepted(vote: Vote, from: NodeId) {
        super.onAccepted(vote, from);
        const values = new Set([...this.heard.values()].map(({ value }) => value));
        if (this.ballot.round > 0 || this.heard.size < this.quorum || values.size === 1) return;
        this.ballot = { round: ++this.round, node: this.id };
        this.reports = new Map(this.heard);
        this.broadcast("accept", { ballot: this.ballot, value: this.valueToPropose() });
      }`,
    mistakes: [
      {
        code: "onAccepted(vote: Vote, from: NodeId) { super.onAccepted(vote, from); this.onRecover(); }",
        seen: /misses the goal for "three clients at once"\./,
      },
      {
        code: `onAccepted(vote: Vote, from: NodeId) {
        super.onAccepted(vote, from);
        if (this.ballot.round > 0 || vote.value === this.wanted) return;
        this.ballot = { round: ++this.round, node: this.id };
        this.broadcast("accept", { ballot: this.ballot, value: this.wanted });
      }`,
        seen: /fast enough, but unsafe[^]*Violated: agreement/,
      },
      { code: "get fastQuorum() { return 1; }", seen: /unsafe[^]*Violated: agreement/ },
    ],
  },
];
