import { describe, expect, it } from "vitest";
import { distributionOf } from "../../../src/engine/monitoring/index.ts";
import {
  alarmTimeline,
  clusterTimeline,
  latencyHistogram,
  type ClusterRecord,
} from "../../../src/figures/index.ts";
import { leaderCrash, shrinkingCluster } from "../../../src/course/scenarios/index.ts";
import { describeGallery, seriesOf } from "../support/charts.ts";
import { sum } from "../../course/scenarios/support.ts";

const { metrics } = leaderCrash.run({ seed: 1, trace: "off" }).summary;
const { alarms, dangers, until, judgements, leader } = shrinkingCluster.run({ seed: 1 }).summary;
const rules = judgements.map(({ rule }) => rule);
const { timeToDecide } = metrics.proposals;

describeGallery({
  latencyHistogram: latencyHistogram(timeToDecide),
  alarmTimeline: alarmTimeline(alarms, dangers, until, rules),
});

it("latencyHistogram counts every command and marks p50, p90 and p99", () => {
  const [bars] = seriesOf(latencyHistogram(timeToDecide));
  expect(sum(bars!.y)).toBe(timeToDecide.count);
  const marks = latencyHistogram(timeToDecide).layout.annotations?.map(({ text }) => text);
  expect(marks).toMatchObject([/^p50 /, /^p90 /, /^p99 /].map((pattern) => expect.stringMatching(pattern)));
});

it("latencyHistogram rejects empty input", () => {
  expect(() => latencyHistogram(distributionOf([]))).toThrow("the distribution is empty");
});

it("alarmTimeline shows one observer's actual state, its later alarm and its contact periods", () => {
  const figure = alarmTimeline(alarms, dangers, until, rules, { observers: [leader!] });
  expect(figure.layout.yaxis?.categoryarray).toHaveLength(4);
  const first = (lane: RegExp, name: RegExp) => {
    const { y, base } = seriesOf(figure).find((bars) => name.test(bars.name))!;
    return Math.min(...base.filter((_, nth) => lane.test(String(y[nth]))));
  };
  expect(first(/actual state/, /one failure from/)).toBe(3);
  expect(first(/actual state/, /no quorum/)).toBe(4);
  expect(first(/alarm/, /one failure from/)).toBeGreaterThan(3);
  expect(first(/contacting/, /contacting/)).toBeLessThan(1);
});

describe("clusterTimeline", () => {
  const run: ClusterRecord = {
    words: "hasty Paxos",
    nodes: 3,
    duration: 2_000,
    answeredAt: [100, 150, 1_950],
    faults: [{ kind: "kill", nodes: [0, 2], from: 500, to: 900, words: "nodes 0, 2 killed" }],
    verdict: "Not linearizable",
    violationAt: 1_950,
  };

  it("shows responses per second and the faults injected into each node", () => {
    const { data, layout, alt } = clusterTimeline(run);
    const [answers, killed] = data as unknown as readonly Record<string, readonly unknown[]>[];
    expect(answers!["y"]!.slice(0, 3)).toEqual([0, 20, 0]);
    expect(killed).toMatchObject({
      name: "killed",
      y: ["node 0", "node 2"],
      base: [0.5, 0.5],
      x: [0.4, 0.4],
    });
    expect(layout.shapes).toHaveLength(1);
    expect(alt).toContain("3 nodes run hasty Paxos and answer 3 commands in 2 s");
    expect(alt).toContain("nodes 0, 2 killed from 500 ms to 900 ms");
  });

  it("draws no marker for a run without a violation or faults", () => {
    const { layout, alt } = clusterTimeline({ ...run, violationAt: null, faults: [] });
    expect(layout.shapes).toEqual([]);
    expect(alt).toContain("No faults are injected.");
  });
});
