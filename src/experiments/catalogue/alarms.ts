import { majoritySize, milliseconds } from "../../protocols/core/index.ts";
import type { RuleScore } from "../../engine/monitoring/index.ts";
import { shrinkingCluster } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";
import { memoise, integerBetween } from "../sweeps/helpers.ts";

/**
 * Nodes are disconnected one by one and then reconnected. A warning is due when one more failure would lose the quorum.
 * The 60% rule considers the cluster size but not the quorum size, so it warns too early for some sizes and too late
 * for others.
 */
export default experiment({
  name: "alarms",
  question: "Which rule warns in time that the quorum is at risk, without false alarms?",
  parameters: {
    nodes: [5, 7, 10, 15, 25],
    rule: ["fewer than 60 % answer", "distance from quorum"],
  },
  measures: {
    falseAlarms: { title: "false alarms, two failures before quorum loss", unit: "alarms" },
    missed: { title: "missed alarms, one failure before quorum loss", unit: "% of dangers" },
    delay: { title: "delay of the alarm, if the quorum is lost", unit: "ms" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "Alarms: too early, too late, or in time",
    x: "nodes",
    y: ["falseAlarms", "missed", "delay"],
  },
  refuses: ({ nodes }) => integerBetween(5, 50, { nodes }),
  run({ nodes, rule }, seed) {
    const score = (distance: number): RuleScore =>
      scoreRules(nodes, distance, seed).find(({ rule: name }) => name === rule)!;
    const [early, close, late] = [score(1), score(0), score(-1)];
    const missed = close.detections.filter(({ delay }) => delay === null).length;
    const delay = late.detections[0]?.delay ?? null;
    return {
      falseAlarms: early.falseAlarms.length,
      missed: close.detections.length === 0 ? null : (100 * missed) / close.detections.length,
      delay: delay === null ? null : delay / 1_000,
    };
  },
});

/** Scores every rule on a run in which, at the worst moment, `distance` more nodes than a majority are reachable. */
const scoreRules = memoise((nodes: number, distance: number, seed: number): readonly RuleScore[] => {
  const cutOff = nodes - majoritySize(nodes) - distance;
  return shrinkingCluster.run({ seed, nodes, cutOff, every: milliseconds(500), rate: 10 }).summary.judgements;
});
