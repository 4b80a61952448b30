import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "propose-in",
    judgedBy: ["propose-in-check"],
    replace: 'return "no-op"; // ← fix me',
    praise: /proposeIn: correct/,
    untouched: /highest reported ballot/,
    solution: `const here = reports.filter((report) => report.slot === slot);
      here.sort((a, b) => compareBallots(b.ballot, a.ballot));
      return here[0]?.payment ?? "no-op";`,
    mistakes: [
      {
        code: 'return reports.find((report) => report.slot === slot)?.payment ?? "no-op";',
        seen: /highest reported ballot/,
      },
      {
        code: 'return [...reports].sort((a, b) => compareBallots(b.ballot, a.ballot))[0]?.payment ?? "no-op";',
        seen: /highest reported ballot/,
      },
      {
        code: "return reports.filter((report) => report.slot === slot).sort((a, b) => compareBallots(b.ballot, a.ballot))[0]!.payment;",
        seen: /fills every gap/,
      },
    ],
  },
  {
    id: "may-execute",
    judgedBy: ["may-execute-check"],
    replace: "return true; // ← fix me",
    praise: /mayExecute: correct/,
    untouched: /executes a command once/,
    solution: "return last === null || sequence > last;",
    mistakes: [
      { code: "return sequence !== last;", seen: /executes a command once/ },
      { code: "return last === null || sequence >= last;", seen: /executes a command once/ },
      { code: "return !last || sequence > last;", seen: /executes a command once/ },
      { code: "return sequence > (last ?? 0);", seen: /executes the commands of a slot/ },
    ],
  },
  {
    id: "design",
    judgedBy: ["design-check"],
    replace: "timeout = milliseconds(200); // \u2190 your design",
    praise: /Challenge met/,
    untouched: /misses the goal for "median pause"\./,
    solution: `timeout = milliseconds(45);
      knocks = 0;
      suspect() {
        this.knocks = (this.knocks + 1) % 6; // Ask the leader five times before deposing it.
        if (this.knocks === 0 || this.role === "candidate") return super.suspect();
        this.send(this.promised.node, "knock");
        this.setTimer("tick", { min: milliseconds(5), max: milliseconds(7) });
      }
      onKnock(_: object, from: NodeId) {
        if (this.role === "leader") this.send(from, "heartbeat", { ballot: this.ballot, commitIndex: this.commitIndex });
      }
      onHeartbeat(heartbeat: { ballot: Ballot; commitIndex: number }, from: NodeId) {
        this.knocks = 0;
        super.onHeartbeat(heartbeat, from);
      }`,
    mistakes: [
      { code: "timeout = milliseconds(60);", seen: /misses the goal for "needless elections"\./ },
      {
        code: "timeout = milliseconds(60); heartbeat = milliseconds(10);",
        seen: /misses the goal for "messages"\./,
      },
      {
        code: `timeout = milliseconds(110);
      heartbeat = milliseconds(27);
      suspect() {
        this.raisePromise((this.ballot = { round: this.promised.round + 1, node: this.id }));
        this.role = "candidate";
        for (const node of [0, 1, 2]) this.onPromise({ ballot: this.ballot, votes: Object.values(this.votes) }, node);
      }`,
        seen: /unsafe[^]*Violated: log agreement/,
      },
    ],
  },
];
