import { describe, expect, it } from "vitest";
import { milliseconds, seconds } from "../../../src/protocols/core/index.ts";
import { flappingNode, leaderCrash, shrinkingCluster } from "../../../src/course/scenarios/index.ts";

const ms = milliseconds(1);

describe("leaderCrash", () => {
  const summaries = [1, 2, 3, 4, 5].map((seed) => leaderCrash.run({ seed, trace: "off" }).summary);

  it("clients wait until a new leader is elected, and no command is lost or duplicated", () => {
    for (const { victim, gap, leaderless, asked, answered, executed, problem, metrics } of summaries) {
      expect(problem).toBeNull();
      expect([asked, answered, executed]).toEqual([1_600, 1_600, 1_600]);
      const [first, second] = metrics.leaders.reigns;
      expect(first).toMatchObject({ node: victim, ended: "crashed", to: seconds(2) });
      expect(second?.node).not.toBe(victim);
      expect(leaderless).toBe(second!.from - first!.to!);
      // It takes the rest of the followers' patience, a moment of the span, and a round of phase 1 and 2.
      expect(gap).toBeGreaterThan(150 * ms);
      expect(gap).toBeLessThan(460 * ms);
      expect(Math.abs(gap - leaderless)).toBeLessThan(30 * ms);
    }
  });

  it("restarting the crashed node causes no leader change", () => {
    const { restartAt } = leaderCrash.defaults;
    for (const { metrics } of summaries) {
      expect(metrics.leaders.reigns.filter(({ from }) => from >= restartAt!)).toEqual([]);
    }
  });

  it("a longer election timeout causes a longer outage", () => {
    const { gap } = leaderCrash.run({ seed: 1, patience: 600 * ms, trace: "off" }).summary;
    expect(gap).toBeGreaterThan(550 * ms);
  });

  it("the same seed gives the same summary, with or without tracing", () => {
    expect(leaderCrash.run({ seed: 1 }).summary).toEqual(summaries[0]);
  });

  it("rejects a restart before the crash", () => {
    expect(() => leaderCrash.run({ crashAt: seconds(3), restartAt: seconds(2) })).toThrow(
      "restartAt after crashAt",
    );
  });
});

it("flappingNode: leader stickiness reduces the leader changes that a flapping link causes", () => {
  const rates = (isSticky: boolean) =>
    [1, 2].map((seed) => {
      const { summary } = flappingNode.run({ seed, isSticky, endsAt: seconds(32), trace: "off" });
      expect(summary.problem).toBeNull();
      expect(summary.answered).toBe(summary.asked);
      return summary.changesPerMinute;
    });
  expect(Math.max(...rates(true)) * 1.8).toBeLessThan(Math.min(...rates(false)));
});

describe("shrinkingCluster", () => {
  it("with five nodes, the quorum-distance alarm fires promptly and the 60 % rule fires late", () => {
    const { judgements } = shrinkingCluster.run({ seed: 1 }).summary;
    const [share, distance] = judgements.map(({ detections }) => detections[0]?.delay ?? null);
    expect(distance).toBeLessThan(250 * ms);
    expect(share).toBeGreaterThan(1_000 * ms);
  });

  it("with 14 of 25 nodes left, only the 60 % rule raises a false alarm", () => {
    const { judgements } = shrinkingCluster.run({
      seed: 1,
      nodes: 25,
      cutOff: 11,
      rate: 10,
      every: 400 * ms,
    }).summary;
    expect(judgements.map(({ falseAlarms }) => falseAlarms.length > 0)).toEqual([true, false]);
  });

  it("with phase 2 quorums of 3 in 10, losing 6 nodes fails no request but trips the 60 % rule", () => {
    const { judgements, metrics } = shrinkingCluster.run({
      nodes: 10,
      quorums: { phase1: 8, phase2: 3 },
      cutOff: 6,
      every: 400 * ms,
      phases: "phase 2",
    }).summary;
    expect(judgements.map(({ falseAlarms }) => falseAlarms.length > 0)).toEqual([true, false]);
    expect(metrics.proposals.succeeded).toBe(metrics.proposals.asked);
  });
});
