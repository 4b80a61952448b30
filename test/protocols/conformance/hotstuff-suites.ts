import { milliseconds } from "../../../src/protocols/core/index.ts";
import type { HotStuff } from "../../../src/protocols/hotstuff/index.ts";
import { ledgerCandidate, mapCandidate } from "./hotstuff-candidate.ts";
import { inStorms, logSuite, type LogSuite } from "./log-suite.ts";
import {
  decidedIn,
  decides,
  restartsWith,
  sends,
  sentIn,
  someFollows,
  troubles,
  type Sightings,
} from "./sightings.ts";

export const hotStuffSightings: Sightings<HotStuff> = {
  ...troubles,
  "a client is answered": decides("answered"),
  "a view begins with its predecessor's certificate": sends("generic", ({ entry }) => entry === null),
  "a view fails, and a quorum's new-view messages open a later one": sends(
    "generic",
    ({ entry }) => entry !== null,
  ),
  "a certified block is committed only by a chain that skips views": (run) =>
    someFollows(
      decidedIn(run, "applied"),
      () => "any",
      (one, next) => next.slot === one.slot + 1 && next.view > one.view + 1,
    ),
  "a block is abandoned": (run) =>
    someFollows(
      sentIn(run, "generic"),
      ({ block }) => block.justify.block,
      (one, next) => one.block.view !== next.block.view,
    ),
  "a node is shown that it is behind": sends("catch-up"),
  "a node asks for blocks that it lacks": sends("missing"),
  "a node restarts with a chain": restartsWith(({ log }) => log.root !== null),
};

const timing = { timeout: milliseconds(80), doublings: 2 };

export const hotStuffSuites: readonly LogSuite[] = [
  logSuite(
    "HotStuff with a key-value map",
    [
      inStorms(60, mapCandidate("4 nodes", 4, { timing })),
      inStorms(30, mapCandidate("4 nodes, one command a block", 4, { timing, batch: 1 })),
      inStorms(30, mapCandidate("4 nodes, votes to the next leader", 4, { timing, votesTo: "next leader" })),
      inStorms(15, mapCandidate("7 nodes", 7, { timing })),
    ],
    hotStuffSightings,
  ),
  logSuite(
    "HotStuff with the ward ledger",
    [inStorms(30, ledgerCandidate("4 nodes", 4, { timing, tenure: 2 }))],
    hotStuffSightings,
  ),
];
