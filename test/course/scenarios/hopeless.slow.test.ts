import { expect, it } from "vitest";
import { milliseconds, minutes } from "../../../src/protocols/core/index.ts";
import { bmcCommit } from "../../support/fixtures/scenarios/votes.ts";
import { bmcDuel, crash, leaderCrash, retryImmediately } from "../../../src/course/scenarios/index.ts";
import { resolutions } from "../../support/fixtures/scenarios/byzantine/resolutions.ts";
import { bmcMeeting } from "../../support/fixtures/scenarios/paxos/meeting.ts";
import { naiveTwoPhaseCommit } from "../../support/fixtures/scenarios/voting/naive.ts";
import type { Run } from "../../../src/engine/sim/index.ts";

type Outcome = Pick<Run<never>, "ended" | "steps" | "explanation">;

const noQuorum = [0, 2, 3].map((node) => crash(node));

it.each<[string, () => Outcome, string]>([
  [
    "bmcCommit with a crashed coordinator",
    () => bmcCommit.run({ untilTime: minutes(60) }).run,
    "Bandra, the coordinator, has crashed permanently",
  ],
  [
    "naiveTwoPhaseCommit with a crashed coordinator",
    () => naiveTwoPhaseCommit.run().run,
    "Bandra, the coordinator, has crashed permanently",
  ],
  [
    "duelling proposers in a livelock",
    () => bmcDuel.run({ strategy: retryImmediately, apart: milliseconds(10.5), untilTime: minutes(600) }).run,
    "all nodes are alive, but they repeat the same steps forever",
  ],
  [
    "a network that loses every message",
    () => bmcMeeting.run({ loss: 1 }).run,
    "none of the 227 nodes can reach another, but 114 are needed (the network loses every message)",
  ],
  [
    "one of two replicas down, with clients still sending",
    () => leaderCrash.run({ nodes: 2, restartAt: null, endsAt: minutes(5) }).run,
    "1 of 2 nodes is alive, but 2 are needed",
  ],
  [
    "PBFT with three of four replicas down",
    () =>
      resolutions.run({
        motions: [{ plan: "drains", node: 1, at: 0 }],
        happenings: noQuorum,
        untilTime: minutes(60),
      }).run,
    "1 of 4 nodes is alive, but 3 are needed",
  ],
])("a run that cannot decide ends early and explains why: %s", (_, play, why) => {
  const { steps, explanation } = play();
  expect(explanation?.text).toContain(`can be decided: ${why}.`);
  expect(steps).toBeLessThan(15_000);
});

it("leaderCrash does not end early during a long outage if the crashed node will restart", () => {
  const back = { nodes: 2, rate: 100, restartAt: minutes(1.6), endsAt: minutes(1.7), trace: "off" as const };
  const { run, summary } = leaderCrash.run(back);
  expect(run).toMatchObject({ ended: "time limit", explanation: null });
  expect(summary.answered).toBeGreaterThan(summary.asked / 2);
});
