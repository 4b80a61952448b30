import { compareZxids, type Zab } from "../../../src/protocols/zab/index.ts";
import { inStorms, logSuite, type LogSuite } from "./log-suite.ts";
import { lossy } from "./replicated-log-storms.ts";
import { withMoneyConservation } from "./replicated-log.ts";
import {
  decides,
  differ,
  eventsIn,
  restartsWith,
  sends,
  sentIn,
  someFollows,
  troubles,
  type Sightings,
} from "./sightings.ts";
import { ledgerZab, mapZab } from "./zab-candidate.ts";

const sightings: Sightings<Zab> = {
  ...troubles,
  "a client is answered": decides("answered"),
  "epochs change": (run) => differ(sentIn(run, "commit-ld"), ({ epoch }) => epoch),
  "an epoch is accepted that no leader comes to broadcast in": (run) => {
    const begun = sentIn(run, "commit-ld").map(({ epoch }) => epoch);
    return sentIn(run, "newepoch").some(({ epoch }) => !begun.includes(epoch) && epoch < Math.max(...begun));
  },
  "what a deposed leader proposed is discarded": (run) =>
    someFollows(
      eventsIn(run, "persist"),
      ({ node }) => node,
      (one, next) => next.value.length < one.value.length,
    ),
  "a new leader commits what the one before proposed": (run) =>
    sentIn(run, "commit-ld").some(
      ({ epoch, zxid }) =>
        zxid.epoch > 0 &&
        zxid.epoch < epoch &&
        sentIn(run, "commit").every((old) => old.epoch >= epoch || compareZxids(zxid, old.zxid) > 0),
    ),
  "a follower comes late": (run) => {
    const begun = new Set<number>();
    return eventsIn(run, "send").some(({ message }) => {
      if (message.kind === "commit-ld") begun.add(message.epoch);
      return message.kind === "newleader" && begun.has(message.epoch);
    });
  },
  "a process restarts from a snapshot": restartsWith(({ snapshot }) => snapshot.delivered > 0),
  "a laggard gets a snapshot": ({ trace: { events } }) =>
    events.some(
      (event, place) =>
        event.kind === "decide" && event.decision.kind === "restored" && events[place - 1]?.kind !== "start",
    ),
  "a request is forwarded": sends("request"),
};

export const zabSuites: readonly LogSuite[] = [
  logSuite(
    "Zab with a key-value map",
    [
      inStorms(100, mapZab("5 processes, a snapshot every 5 transactions", 5, { snapshotEvery: 5 })),
      inStorms(100, mapZab("3 processes", 3)),
      inStorms(60, mapZab("3 processes, a third of the messages lost", 3), lossy),
    ],
    sightings,
  ),
  logSuite("Zab with the ward ledger", [
    inStorms(
      40,
      withMoneyConservation(
        ledgerZab("3 processes, a snapshot every 2 transactions", 3, { snapshotEvery: 2 }),
      ),
    ),
  ]),
];
