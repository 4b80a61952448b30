import type { Run } from "../../../src/engine/sim/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import type { ViewstampedReplication } from "../../../src/protocols/viewstamped-replication/index.ts";
import { inStorms, logSuite, type LogSuite, type LogTrial } from "./log-suite.ts";
import { lossy } from "./replicated-log-storms.ts";
import { withMoneyConservation } from "./replicated-log.ts";
import { decides, eventsIn, sends, sentIn, someFollows, troubles, type Sightings } from "./sightings.ts";
import { hasLostItsLog, ledgerReplication, mapReplication } from "./viewstamped-replication-candidate.ts";

/** Whether a replica prepares again after it has asked to recover: in a later view than its own, or in the same. */
const recovers =
  (isLater: boolean) =>
  (run: Run<ViewstampedReplication>): boolean =>
    someFollows(
      eventsIn(run, "send").flatMap(({ node, message }) =>
        message.kind === "recovery" || message.kind === "prepare-ok" ? [{ node, ...message }] : [],
      ),
      ({ node }) => node,
      (one, next) =>
        one.kind === "recovery" &&
        next.kind === "prepare-ok" &&
        (isLater ? one.view < next.view : one.view >= next.view),
    );

const sightings: Sightings<ViewstampedReplication> = {
  ...troubles,
  "a client is answered": decides("answered"),
  "views change": sends("start-view"),
  "a new primary takes another replica's log": (run) =>
    sentIn(run, "start-view").some(({ view, history }) =>
      sentIn(run, "do-view-change").some(
        (vote) => vote.view === view && vote.history.opNumber > history.commitNumber,
      ),
    ),
  "operations are lost that were prepared in an earlier view": (run) =>
    sentIn(run, "start-view").some(({ view, history }) =>
      sentIn(run, "prepare").some((old) => old.view === view - 1 && old.opNumber > history.opNumber),
    ),
  "a replica recovers": recovers(false),
  "a replica recovers as a backup of a later view": recovers(true),
  "a laggard gets what it missed": sends("new-state"),
  "a laggard gets the application": decides("restored"),
  "a request is forwarded": sends("request"),
};

/** It keeps nothing on disk: storms that crash too many at once take its log, and then it cannot go on. */
function unlessLost<V extends ProtocolTypes>(trial: LogTrial<V>): LogTrial<V> {
  const because = "too many replicas were down at once, and with them its log";
  const servesAtLeast = Math.ceil(trial.runs / 3);
  return { ...trial, excuse: { because, excuses: (run) => hasLostItsLog(run as never), servesAtLeast } };
}

const maps = [
  inStorms(120, mapReplication("5 replicas, logs cut every 5 operations", 5, { checkpointEvery: 5 })),
  inStorms(120, mapReplication("3 replicas", 3)),
  inStorms(60, mapReplication("5 replicas, a third of the messages lost", 5), lossy),
];

const ledgers = [
  inStorms(
    40,
    withMoneyConservation(
      ledgerReplication("3 replicas, logs cut every 3 operations", 3, { checkpointEvery: 3 }),
    ),
  ),
];

export const replicationSuites: readonly LogSuite[] = [
  logSuite("Viewstamped Replication with a key-value map", maps.map(unlessLost), sightings),
  logSuite("Viewstamped Replication with the ward ledger", ledgers.map(unlessLost)),
];
