import { flexible, isAbove, milliseconds, nodes, sameData } from "../../../src/protocols/core/index.ts";
import {
  commandsIn,
  type MultiPaxos,
  type Promise as PaxosPromise,
} from "../../../src/protocols/multi-paxos/index.ts";
import { inStorms, logSuite, type LogSuite } from "./log-suite.ts";
import { ledgerCandidate, mapCandidate } from "./multi-paxos-candidate.ts";
import { lossy } from "./replicated-log-storms.ts";
import { withMoneyConservation } from "./replicated-log.ts";
import {
  decidedIn,
  decides,
  differ,
  restartsWith,
  sends,
  sentIn,
  someFollows,
  troubles,
  type Sightings,
} from "./sightings.ts";

const sightings: Sightings<MultiPaxos> = {
  ...troubles,
  "a client is answered": decides("answered"),
  "leaders change": (run) => differ(sentIn(run, "heartbeat"), ({ ballot }) => ballot.round),
  "a promise reports accepted proposals": sends("promise", (promise) => openIn(promise).length > 0),
  "a leader adopts what another proposed": (run) =>
    sentIn(run, "promise")
      .flatMap(openIn)
      .some((open) =>
        sentIn(run, "accept").some(
          ({ ballot, value }) =>
            isAbove(ballot, open.ballot) && value.kind !== "no-op" && sameData(value, open.value),
        ),
      ),
  "a gap is filled with a no-op": sends("accept", ({ value }) => value.kind === "no-op"),
  "a command is chosen in two slots": (run) => {
    const chosen = decidedIn(run, "applied").flatMap(({ slot, value }) =>
      commandsIn(value).map(({ client, sequence }) => ({ slot, name: `${client}.${sequence}` })),
    );
    return someFollows(
      chosen,
      ({ name }) => name,
      (one, other) => one.slot !== other.slot,
    );
  },
  "a laggard catches up": sends("catch-up"),
  "a laggard gets a snapshot": sends("snapshot"),
  "a candidate gets a snapshot": sends("promise", ({ snapshot }) => snapshot !== null),
  "a node restarts from a snapshot": restartsWith(({ snapshot }) => snapshot.next > 0),
  "a command is forwarded": sends("forward"),
  "a nack is sent": sends("nack"),
};

const openIn = ({ accepted, chosenBelow }: PaxosPromise) =>
  accepted.filter(({ slot }) => slot >= chosenBelow);

const heldBack = {
  quorums: flexible(nodes(5), { phase1: 4, phase2: 2 }),
  batch: { size: 3, delay: milliseconds(20) },
  snapshotEvery: 4,
};
const single = { batch: { size: 1 } };
const restless = { ...single, window: 4, snapshotEvery: 2, isSticky: false };

const lost = "3 nodes, one command a slot, a third of the messages lost";
const held = "4 of 5 to prepare, 2 to accept, batches held back";

/** Two thousand runs in all. */
export const multiPaxosSuites: readonly LogSuite[] = [
  logSuite(
    "Multi-Paxos with a key-value map",
    [
      inStorms(400, mapCandidate("5 nodes, a snapshot every 5 slots", 5, { snapshotEvery: 5 })),
      inStorms(
        300,
        mapCandidate("3 nodes, one command a slot, a snapshot every 2 slots, not sticky", 3, restless),
      ),
      inStorms(300, mapCandidate(lost, 3, single), lossy),
      inStorms(150, mapCandidate("3 nodes, one slot at a time", 3, { window: 1 })),
      inStorms(300, mapCandidate(held, 5, heldBack)),
    ],
    sightings,
  ),
  logSuite(
    "Multi-Paxos with the ward ledger",
    [
      inStorms(
        300,
        withMoneyConservation(ledgerCandidate("3 nodes, a snapshot every 3 slots", 3, { snapshotEvery: 3 })),
      ),
      inStorms(150, withMoneyConservation(ledgerCandidate(lost, 3, single)), lossy),
      inStorms(100, withMoneyConservation(ledgerCandidate(held, 5, heldBack))),
    ],
    sightings,
  ),
];
