// The lessons' own solutions and commonest mistakes are in `answers`. The designs here are model-made.
import { describe, expect, test } from "vitest";
import { outputsAfter } from "./editable-cell.ts";
import { cells as failures } from "./answers/03-failures.ts";
import { cells as duels } from "./answers/04-duels.ts";
import { cells as log } from "./answers/05-multi-paxos.ts";
import { cells as fast } from "./answers/08-fast-paxos.ts";
import { written } from "./lessons.ts";

const [met, missed, unsafe] = [/Challenge met/, /Not yet/, /fast enough, but unsafe/];

const ownPromise = `
  onPropose(request: { value: string }) { Paxos.prototype.onPropose.call(this, request); }
  onPromise(promise: { ballot: Ballot; accepted: any }, from: NodeId) {
    const isLast = this.reports.size === this.quorum - 1;
    if (from === this.id || this.reports.has(this.id) || !isLast) super.onPromise(promise, from);
  }`;

const reserving = (rounds: number, refill = "") => `
  next = 0;
  onStart() { this.next = this.round; this.round += ${rounds}; this.save(); }
  onPropose({ value }: { value: string }) {
    this.ballot = { round: ++this.next, node: this.id };
    ${refill}
    this.wanted = value;
    this.reports.clear();
    this.voters.clear();
    this.broadcast("prepare", { ballot: this.ballot });
  }`;

const echo = `
  left = 0;
  preempted() { this.broadcast("ping", { ballot: this.ballot, left: (this.left = 2) }); }
  onPing(ping: { ballot: Ballot; left: number }, from: NodeId) { if (from !== this.id) this.send(from, "pong", ping); }
  onPong({ ballot, left }: { ballot: Ballot; left: number }) {
    if (!sameBallot(ballot, this.ballot) || left !== this.left) return;
    if (--this.left === 0) this.onRetry();
    else this.broadcast("ping", { ballot, left: this.left });
  }`;

const preVote = `
  timeout = milliseconds(65);
  heartbeat = milliseconds(31);
  heardAt = 0;
  doubters = new Set<NodeId>();
  onHeartbeat(heartbeat: { ballot: Ballot; commitIndex: number }, from: NodeId) {
    if (!isAbove(this.promised, heartbeat.ballot)) this.heardAt = this.now;
    super.onHeartbeat(heartbeat, from);
  }
  suspect() {
    this.doubters.clear();
    this.broadcast("doubt");
    this.setTimer("tick", { min: milliseconds(10), max: milliseconds(20) });
  }
  onDoubt(_: object, from: NodeId) { if (this.now - this.heardAt >= this.timeout) this.send(from, "agree"); }
  onAgree(_: object, from: NodeId) { if (this.role !== "leader" && this.doubters.add(from).size === this.quorum) super.suspect(); }`;

const earlyPromise = `
  onFastProposal(proposal: { value: string }) {
    if (this.accepted !== null) return;
    super.onFastProposal(proposal);
    this.onPrepare({ ballot: { round: 2, node: this.n } }, this.n);
  }
  onPromise(promise: { ballot: Ballot; accepted: Vote | null }, from: NodeId) {
    if (this.ballot.round === 0) this.ballot = { round: ++this.round, node: this.id };
    this.wanted ||= promise.accepted?.value ?? "";
    super.onPromise(promise, from);
  }`;

const backoff = (first: number, factor: number) =>
  `wait = ${first / factor}; preempted() { this.wait *= ${factor}; this.setTimer("retry", { min: Math.round(0.3 * this.wait), max: this.wait }); }`;

const timing = (heartbeat: number, timeout: number) =>
  `heartbeat = milliseconds(${heartbeat}); timeout = milliseconds(${timeout});`;

const lessons: Record<string, { cells: typeof failures; designs: [string, string, RegExp][] }> = {
  "03-failures": {
    cells: failures,
    designs: [
      [
        "its own promise records the ballot",
        `${ownPromise} onStart() { this.round = Math.max(this.round, this.promised.round); }`,
        met,
      ],
      ["the same without onStart fails after two crashes", ownPromise, unsafe],
      [
        "a block of rounds that is refilled",
        reserving(1_000, "if (this.next > this.round) { this.round += 1000; this.save(); }"),
        met,
      ],
      [
        "prepare travels during the write",
        `onPropose(request: { value: string }) { Paxos.prototype.onPropose.call(this, request); this.save(); }`,
        /all nodes up: 133 [^]*Not yet/,
      ],
      ["one round that is never refilled", reserving(1), unsafe],
      [
        "a block that is never refilled",
        reserving(1_000),
        /but unsafe[^]*After 1,00\d requests and 1 restart/,
      ],
    ],
  },
  "04-duels": {
    cells: duels,
    designs: [
      ["two round trips of pings", echo, met],
      ...[
        [200, 5],
        [200, 10],
        [300, 20],
        [600, 3],
      ].map(([first, factor]): [string, string, RegExp] => [
        `a backoff from ${first} µs by a factor of ${factor}`,
        backoff(first!, factor!),
        missed,
      ]),
      [
        "a vote that expires",
        `${echo} votedAt = 0;
        onAccept(accept: any, from: NodeId) { super.onAccept(accept, from); this.votedAt = this.now; }
        onPrepare(prepare: any, from: NodeId) { if (this.now - this.votedAt > 3_600e6) this.accepted = null; super.onPrepare(prepare, from); }`,
        unsafe,
      ],
      [
        "votes that add up across ballots",
        `${echo} tally = new Map<string, Set<NodeId>>();
        onAccepted(vote: { ballot: Ballot; value: string }, from: NodeId) {
          this.tally.set(vote.value, (this.tally.get(vote.value) ?? new Set<NodeId>()).add(from));
          if (this.tally.get(vote.value)!.size === this.quorum) this.decide(vote);
        }`,
        /but unsafe|cannot pass it[^]*no majority has voted at one ballot/,
      ],
      [
        "a timer that never stops",
        'preempted() { this.setTimer("spin", { min: 0, max: 0 }); } onSpin() { this.preempted(); }',
        /had not ended after 100,000 steps/,
      ],
    ],
  },
  "05-multi-paxos": {
    cells: log,
    designs: [
      ["a pre-vote", preVote, met],
      ...[
        [26, 90],
        [26, 100],
        [26, 105],
        [28, 100],
        [40, 130],
      ].map(([heartbeat, timeout]): [string, string, RegExp] => [
        `a heartbeat of ${heartbeat} ms and a timeout of ${timeout} ms`,
        timing(heartbeat!, timeout!),
        missed,
      ]),
      [
        "an election whenever a client asks a follower",
        'onCommand(command: any) { if (this.role === "follower") this.onTimeout(); super.onCommand(command); }',
        /misses the goal for "needless elections"/,
      ],
    ],
  },
  "08-fast-paxos": { cells: fast, designs: [["a promise with every vote", earlyPromise, met]] },
};

describe.each(Object.entries(lessons))("the challenge of %s", (slug, { cells, designs }) => {
  test("gives each design its verdict", { timeout: 600_000 }, async () => {
    const { notebook } = written.find((lesson) => lesson.slug === slug)!;
    const cell = cells.find(({ id }) => id === "design")!;
    const outputs = await outputsAfter(
      designs.map(([, code]) => ({ cell, code })),
      { notebook, cells },
    );
    for (const [nth, [name, , verdict]] of designs.entries())
      expect.soft(outputs[nth], name).toMatch(verdict);
  });
});
