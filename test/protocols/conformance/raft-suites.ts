import { sparseDifference } from "../../../src/protocols/core/index.ts";
import type { Raft } from "../../../src/protocols/raft/index.ts";
import { inStorms, logSuite, type LogSuite } from "./log-suite.ts";
import { ledgerCandidate, mapCandidate } from "./raft-candidate.ts";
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

const conflicts = (isShort: boolean): Sightings<Raft>[string] =>
  sends(
    "append-entries-reply",
    ({ outcome }) => outcome.kind === "conflict" && (outcome.conflictTerm === null) === isShort,
  );

const sightings: Sightings<Raft> = {
  ...troubles,
  "a client is answered": decides("answered"),
  "leaders change": (run) => differ(sentIn(run, "append-entries"), ({ term }) => term),
  "an election is lost": sends("request-vote-reply", ({ voteGranted }) => !voteGranted),
  "a candidate is refused for its log": (run) =>
    someFollows(
      sentIn(run, "request-vote"),
      () => "any",
      (one, next) => (next.lastLogTerm - one.lastLogTerm || next.lastLogIndex - one.lastLogIndex) < 0,
    ),
  "a follower's log lacks entries": conflicts(true),
  "a follower's log has a conflicting term": conflicts(false),
  "conflicting entries are dropped": (run) =>
    someFollows(
      eventsIn(run, "persist"),
      ({ node }) => node,
      ({ value: before }, { value: { log } }) =>
        sparseDifference(log.entries, before.log.entries).set.some(({ index }) => index > log.base.index),
    ),
  "an entry of an earlier term is committed along with one of the leader's own": ({ trace }) => {
    const terms = new Map<number, number>();
    return trace.events.some((event) => {
      if (event.kind === "persist") terms.set(event.node, event.value.currentTerm);
      if (event.kind !== "decide" || event.decision.kind !== "applied") return false;
      return (terms.get(event.node) ?? 0) > event.decision.term;
    });
  },
  "several entries go together": sends("append-entries", ({ entries }) => entries.length > 1),
  "a command stands in the log twice": decides(
    "applied",
    ({ content, executed }) => content.kind === "command" && executed.length === 0,
  ),
  "a laggard gets a snapshot": sends("install-snapshot"),
  "a node restarts from a snapshot": restartsWith(({ snapshot }) => snapshot.lastApplied > 0),
  "a command is forwarded": sends("forward"),
};

const restless = { batchSize: 1, window: 1, snapshotEvery: 3, isSticky: false, tellsCommit: false };

const unchecked = { preVote: true, checkQuorum: false };

export const raftSuites: readonly LogSuite[] = [
  logSuite(
    "Raft with a key-value map",
    [
      inStorms(80, mapCandidate("5 nodes, a snapshot every 5 entries", 5, { snapshotEvery: 5 })),
      inStorms(
        80,
        mapCandidate("3 nodes, one entry at a time, a snapshot every 3 entries, not sticky", 3, restless),
      ),
      inStorms(80, mapCandidate("3 nodes, a third of the messages lost", 3), lossy),
      inStorms(80, mapCandidate("5 nodes, with pre-vote", 5, { preVote: true })),
      inStorms(40, mapCandidate("3 nodes, with pre-vote, leaders that never step down", 3, unchecked)),
    ],
    sightings,
  ),
  logSuite(
    "Raft with the ward ledger",
    [
      inStorms(
        80,
        withMoneyConservation(
          ledgerCandidate("3 nodes, a snapshot every 4 entries", 3, { snapshotEvery: 4 }),
        ),
      ),
      inStorms(
        60,
        withMoneyConservation(ledgerCandidate("5 nodes, no no-op", 5, { hasNoOp: false, snapshotEvery: 7 })),
      ),
    ],
    sightings,
  ),
];
