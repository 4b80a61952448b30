import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "may-retry",
    judgedBy: ["may-retry-check"],
    replace: "return true; // ← fix me",
    praise: /Every run decides/,
    untouched: /Both stay up, and this run never decides[^]*lets both retry[^]*\d+ ballots got no vote/,
    solution: "return self === Math.min(...alive);",
    mistakes: [
      {
        code: "return false;",
        seen: /Kurla crashes, and this run never decides.\s+Your rule does not let Bandra retry/,
      },
      {
        code: "return alive.length === 1;",
        seen: /A third proposer has pre-empted both and crashed, and this run never decides.\s+Your rule does not let Bandra or Kurla retry/,
      },
      {
        code: "return self === 0;",
        seen: /Bandra crashes, and this run never decides.\s+Your rule does not let Kurla retry/,
      },
      { code: "return alive.includes(self);", seen: /Both stay up, and this run never decides/ },
    ],
  },
  {
    id: "design",
    judgedBy: ["design-check"],
    replace:
      'preempted() { this.setTimer("retry", { min: milliseconds(25), max: milliseconds(25) }); } // \u2190 your design',
    praise: /Challenge met/,
    untouched: /0.1 ms a message: no answer[^]*Not yet/,
    solution: `startedAt = 0;
      onPropose(request: { value: string }) {
        this.startedAt = this.now;
        super.onPropose(request);
      }
      preempted() {
        const elapsed = this.now - this.startedAt; // one or two round trips
        this.setTimer("retry", { min: elapsed, max: 2 * elapsed });
      }`,
    mistakes: [
      { code: "preempted() {}", seen: /no answer in 10 of 10 runs[^]*Not yet/ },
      {
        code: 'wait = 100; preempted() { this.setTimer("retry", { min: 0, max: (this.wait *= 2) }); }',
        seen: /Not yet: MyProposer misses the goal for .*"800 ms a message"/,
      },
      {
        code: "onPropose({ value }: { value: string }) { this.onChosen({ ballot: this.ballot, value }); }",
        seen: /unsafe in run 1[^]*MyProposer is unsafe[^]*Violated: agreement/,
      },
    ],
  },
];
