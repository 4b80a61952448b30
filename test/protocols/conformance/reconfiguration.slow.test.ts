import { it } from "vitest";
import { formatBallot, majority, milliseconds } from "../../../src/protocols/core/index.ts";
import { expectTrialPasses, inOwnStorms, logSuite } from "./log-suite.ts";
import type { MapPaxos } from "./multi-paxos-candidate.ts";
import { drawReadStorm, readCandidate } from "./reads.ts";
import { drawMovingStorm, movingCandidate, small, withMoves } from "./reconfiguration.ts";
import { decides, eventsIn, sends, type Sightings } from "./sightings.ts";

const candidates = [
  movingCandidate("small slots, a window of 3, a snapshot every 5 slots", small),
  movingCandidate("one slot at a time, thrifty", { ...small, window: 1, isThrifty: true }),
  movingCandidate("a snapshot every 2 slots, not sticky", { ...small, snapshotEvery: 2, isSticky: false }),
  movingCandidate("all as it is by default"),
];

const sightings: Sightings<MapPaxos> = {
  "a configuration is put into the log": decides(
    "reconfigured",
    ({ membership }) => membership.kind !== "joint",
  ),
  "a joint configuration is put into the log": decides(
    "reconfigured",
    ({ membership }) => membership.kind === "joint",
  ),
  "a leader asks new members for their promises": (run) => {
    const led = new Set<string>();
    return eventsIn(run, "send").some(({ message }) => {
      if (message.kind === "heartbeat") led.add(formatBallot(message.ballot));
      return message.kind === "prepare" && led.has(formatBallot(message.ballot));
    });
  },
  "a newcomer leads": sends("heartbeat", ({ ballot }) => ballot.node > 2),
  "a wish for other members is forwarded": sends("reconfigure"),
};

const trials = candidates.map((candidate) =>
  inOwnStorms(50, candidate, (seed) => drawMovingStorm(candidate, seed)),
);
logSuite("Multi-Paxos whose members come and go", trials, sightings)();

it("Multi-Paxos reads that bypass the log stay linearizable during reconfiguration", () => {
  const candidate = readCandidate("three of five nodes", 5, { quorums: majority([0, 1, 2]) });
  expectTrialPasses(
    inOwnStorms(30, candidate, (seed) => withMoves(drawReadStorm(5, seed), milliseconds(600))),
  );
});
