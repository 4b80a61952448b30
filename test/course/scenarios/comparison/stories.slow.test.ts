import { describe, expect, it } from "vitest";
import { logFigure } from "../../../../src/figures/index.ts";
import type { LedgerCommand } from "../../../../src/protocols/services/index.ts";
import { historyOnDisk, logEventIn } from "../../../../src/protocols/zab/index.ts";
import { findComparedProtocol } from "../../../../src/course/scenarios/index.ts";
import {
  compare,
  raftWithPreVote,
  stopsAfterRepair,
} from "../../../../src/api/deprecated/scenarios/comparison/compare.ts";
import {
  deposedLeader,
  deposedLeaderMoments as moments,
  type WardZab,
} from "../../../../src/api/deprecated/scenarios/comparison/deposed-leader.ts";
import { onePayment } from "../../../../src/api/deprecated/scenarios/comparison/one-payment.ts";
import { quorumsLeft } from "../../../../src/api/deprecated/scenarios/quorums.ts";
import {
  explicit,
  flexible,
  majority,
  milliseconds,
  nodes,
  seconds,
} from "../../../../src/protocols/core/index.ts";
import { seedsUpTo } from "../../../../src/course/scenarios/scenario.ts";

const { summary, trace } = deposedLeader.run();

describe("a deposed Zab leader", () => {
  it("discards its uncommitted proposal and delivers what its successor committed", () => {
    expect(summary).toMatchObject({ deposed: "Colaba", proposal: "1.3", problem: null });
    expect(summary.successor).not.toBe("Colaba");
    expect(summary.discardedAt).toBeGreaterThan(moments.ebb);
    expect(summary.delivered).toEqual(summary.delivered.map(() => ["1.1", "1.2", "2.1"]));
  });

  it("resubmits the command in the new epoch if it has not crashed", () => {
    const { summary } = deposedLeader.run({ crashes: false });
    expect(summary).toMatchObject({ proposal: "1.3", problem: null });
    expect(summary.discardedAt).not.toBeNull();
    expect(summary.delivered).toEqual(summary.delivered.map(() => ["1.1", "1.2", "2.1", "2.2"]));
  });

  it("violates log agreement if its history is not truncated", () => {
    const { summary } = deposedLeader.run({
      rules: { synchronised: (state, _epoch, history) => (history.length <= state.length ? null : history) },
    });
    expect(summary.discardedAt).toBeNull();
    expect(summary.problem).toMatch(/^node 4 applied .*amount 20.* in slot 2, where .*amount 10/);
  });
});

it("logFigure shows a deposed Zab leader's log before and after synchronisation", () => {
  const { text } = logFigure<WardZab, LedgerCommand>(trace, {
    see: { disk: historyOnDisk, event: logEventIn },
    at: [
      { at: moments.crash - 1, words: "cut off" },
      { at: moments.end, words: "at the end" },
    ],
    words: (command) => command.kind,
  });
  expect(text).toContain("Colaba: open 1:1 | withdraw 1:2 | (withdraw 1:3)");
  expect(text.split("\n").at(-1)).toBe("  Colaba: open 1:1 | withdraw 1:2 | withdraw 2:1");
});

it("onePayment: only the protocols that write to disk recover from a crash of all nodes", () => {
  const powerCut = {
    down: { nodes: [0, 1, 2], from: seconds(1), to: milliseconds(1_500) },
    secondAt: seconds(4),
    untilTime: seconds(8),
  };
  const summaries = Object.entries(onePayment).map(([name, run]) => [name, run(powerCut).summary] as const);
  const continued = summaries.filter(([, { isSecondAnswered }]) => isSecondAnswered).map(([name]) => name);
  const wrote = summaries.filter(([, { diskWrites }]) => diskWrites > 0).map(([name]) => name);
  expect(continued).toEqual(["Multi-Paxos", "Raft", "Zab"]);
  expect(wrote).toEqual(continued);
});

it("a node that rejoins can stall Raft's clients, but not with pre-vote", () => {
  const countStalledRuns = (protocol: typeof raftWithPreVote): number =>
    seedsUpTo(5).filter((seed) => stopsAfterRepair(compare({ protocol, f: 1, seed }))).length;
  expect(countStalledRuns(findComparedProtocol("Raft"))).toBeGreaterThan(0);
  expect(countStalledRuns(raftWithPreVote)).toBe(0);
});

it("quorumsLeft returns the fraction of failure sets that leave a quorum for each phase", () => {
  expect(quorumsLeft(majority(nodes(3)), 1)).toEqual({ phase1: 1, phase2: 1 });
  expect(quorumsLeft(majority(nodes(3)), 2)).toEqual({ phase1: 0, phase2: 0 });
  expect(quorumsLeft(flexible(nodes(5), { phase1: 4, phase2: 2 }), 2)).toEqual({ phase1: 0, phase2: 1 });
});

it("quorumsLeft accounts for which nodes fail in a grid quorum system", () => {
  const grid = explicit({
    acceptors: nodes(4),
    phase1: [
      [0, 1],
      [2, 3],
    ],
    phase2: [
      [0, 2],
      [1, 3],
    ],
  });
  // Of the six pairs that can be left, two are rows and two are columns.
  expect(quorumsLeft(grid, 2)).toEqual({ phase1: 1 / 3, phase2: 1 / 3 });
});
