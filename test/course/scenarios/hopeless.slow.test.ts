import { expect, it } from "vitest";
import { milliseconds, minutes } from "../../../src/protocols/core/index.ts";
import { bmcCommit } from "../../../src/api/scenarios.ts";
import {
  bmcDuel,
  bmcMeeting,
  crash,
  leaderCrash,
  naiveTwoPhaseCommit,
  resolutions,
  retryImmediately,
} from "../../../src/course/scenarios/index.ts";
import type { Run } from "../../../src/engine/sim/index.ts";

type Outcome = Pick<Run<never>, "ended" | "steps" | "explanation">;

const noQuorum = [0, 2, 3].map((node) => crash(node));

it.each<[string, () => Outcome, string]>([
  [
    "a coordinator that dies for good",
    () => bmcCommit.run({ untilTime: minutes(60) }).run,
    "Bandra, the coordinator, has crashed permanently",
  ],
  [
    "a coordinator that dies, among the naive ways to vote",
    () => naiveTwoPhaseCommit.run().run,
    "Bandra, the coordinator, has crashed permanently",
  ],
  [
    "a duel that goes round in circles",
    () => bmcDuel.run({ strategy: retryImmediately, apart: milliseconds(10.5), untilTime: minutes(600) }).run,
    "all nodes are alive, but they repeat the same steps forever",
  ],
  [
    "a meeting in which no message arrives",
    () => bmcMeeting.run({ loss: 1 }).run,
    "none of the 227 nodes can reach another, but 114 are needed (the network loses every message)",
  ],
  [
    "a log of two that has lost one, with clients who go on asking",
    () => leaderCrash.run({ nodes: 2, restartAt: null, endsAt: minutes(5) }).run,
    "1 of 2 nodes is alive, but 2 are needed",
  ],
  [
    "three liars' worth of crashes",
    () =>
      resolutions.run({
        motions: [{ plan: "drains", node: 1, at: 0 }],
        happenings: noQuorum,
        untilTime: minutes(60),
      }).run,
    "1 of 4 nodes is alive, but 3 are needed",
  ],
])("%s: the run ends soon, and says why", (_, play, why) => {
  const { steps, explanation } = play();
  expect(explanation?.text).toContain(`can be decided: ${why}.`);
  expect(steps).toBeLessThan(15_000);
});

it("clients who ask for 100 s in vain are served once the dead node is back", () => {
  const back = { nodes: 2, rate: 100, restartAt: minutes(1.6), endsAt: minutes(1.7), trace: "off" as const };
  const { run, summary } = leaderCrash.run(back);
  expect(run).toMatchObject({ ended: "time limit", explanation: null });
  expect(summary.answered).toBeGreaterThan(summary.asked / 2);
});
