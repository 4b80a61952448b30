import { seconds, type Time } from "../../protocols/core/index.ts";
import type { Metrics } from "../../engine/monitoring/index.ts";
import { flappingNode, leaderCrash, shrinkingCluster } from "../../course/scenarios/index.ts";
import { experiment } from "../sweeps/experiment.ts";

const endsAt: Time = seconds(13);
const rate = 50;
const crash = { rate, crashAt: seconds(3), restartAt: null, endsAt, trace: "off" } as const;

/** Scenarios of about ten seconds on five nodes. Each returns the metrics that an operator could monitor. */
const situations = {
  "nothing fails": (seed) => leaderCrash.run({ ...crash, seed, crashes: "nobody" }).summary.metrics,
  "a follower fails": (seed) => leaderCrash.run({ ...crash, seed, crashes: "follower" }).summary.metrics,
  "the leader fails": (seed) => leaderCrash.run({ ...crash, seed, crashes: "leader" }).summary.metrics,
  "a majority fails": (seed) => shrinkingCluster.run({ seed, rate, every: seconds(2) }).summary.metrics,
  "a bad cable": (seed) => flappingNode.run({ seed, rate, endsAt, trace: "off" }).summary.metrics,
} satisfies Record<string, (seed: number) => Metrics>;

/** An alarm is useful if its threshold lies between what a healthy cluster shows and what a failing one shows. */
export default experiment({
  name: "alarm-signals",
  question: "Which metrics show that an operator needs to intervene?",
  parameters: { situation: Object.keys(situations) as readonly (keyof typeof situations)[] },
  measures: {
    silence: { title: "longest time without an answer", unit: "ms" },
    changes: { title: "changes of leader", unit: "in 10 s" },
  },
  seeds: 20,
  plot: {
    kind: "bars",
    title: "What an operator sees",
    x: "situation",
    y: ["silence", "changes"],
  },
  run({ situation }, seed) {
    const { answers, leaders } = situations[situation](seed);
    const silence = answers.longestSilence;
    return {
      silence: silence === null ? null : (silence.to - silence.from) / 1_000,
      changes: leaders.reigns.length - 1,
    };
  },
});
