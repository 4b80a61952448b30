import type { Planned, Storm } from "../../../src/engine/sim/index.ts";
import {
  createRandom,
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Time,
} from "../../../src/protocols/core/index.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import type { Raft, Reconfigure } from "../../../src/protocols/raft/index.ts";
import { inOwnStorms, logSuite, onlySafe, type LogTrial } from "./log-suite.ts";
import { mapCandidate, type MapCandidate, type MapOptions, type MapRaft } from "./raft-candidate.ts";
import { drawLogStorm } from "./replicated-log-storms.ts";
import { decides, eventsIn, sends, someFollows, type Sightings } from "./sightings.ts";

/** Three of them are members at first; the others have only been started. */
const everybody = nodes(5);

/**
 * The suite's storm of this seed, in which administrators have members come and go. Once it is over they want all nodes
 * to be members, for only members serve clients.
 */
function drawMovingStorm(candidate: MapCandidate, seed: number): Storm<MapRaft> {
  const storm = drawLogStorm<MapRaft, KeyValueOperation, KeyValueResult>(candidate, seed);
  const random = createRandom(1_000_000 + seed);
  const during = Array.from({ length: random.integer(3, 12) }, () =>
    reconfigureAt(random.integer(milliseconds(300), seconds(2)), random.pick(everybody), {
      kind: "reconfigure",
      change: random.pick(["add", "remove"]),
      server: random.pick(everybody),
    }),
  );
  // Twice in turn, at each node: who is a member brings it to the leader.
  const after = [...everybody, ...everybody].flatMap((server, nth) =>
    everybody.map((node) =>
      reconfigureAt(seconds(4) + nth * milliseconds(400), node, {
        kind: "reconfigure",
        change: "add",
        server,
      }),
    ),
  );
  return { ...storm, happenings: [...storm.happenings, ...during, ...after] };
}

function reconfigureAt(at: Time, node: NodeId, request: Reconfigure): Planned<MapRaft> {
  return { kind: "planned", at, action: { kind: "request", node, request } };
}

const configurationsIn = ({ log }: Raft["persisted"]): number =>
  JSON.stringify(log).split('"configuration"').length;

const sightings: Sightings<MapRaft> = {
  "a configuration is committed": decides("reconfigured"),
  "a configuration in a log is dropped": (run) =>
    someFollows(
      eventsIn(run, "persist"),
      ({ node }) => node,
      ({ value: before }, { value: after }) =>
        before.log.base === after.log.base && configurationsIn(before) > configurationsIn(after),
    ),
  "a newcomer leads": sends("append-entries", ({ leaderId }) => leaderId > 2),
  "a leader is removed": ({ trace }) => {
    let leader = -1;
    return trace.events.some((event) => {
      if (event.kind === "send" && event.message.kind === "append-entries") leader = event.node;
      if (event.kind !== "decide" || event.decision.kind !== "reconfigured") return false;
      return event.node === leader && !event.decision.members.includes(leader);
    });
  },
  "a laggard gets a snapshot": sends("install-snapshot"),
};

function membershipTrial(name: string, options: MapOptions): LogTrial<MapRaft> {
  const candidate = mapCandidate(name, everybody.length, { members: [0, 1, 2], ...options });
  return inOwnStorms(25, candidate, (seed) => drawMovingStorm(candidate, seed));
}

logSuite(
  "Raft whose members come and go",
  [
    membershipTrial("a snapshot every 5 entries", { snapshotEvery: 5 }),
    membershipTrial("one entry at a time", { batchSize: 1, window: 1 }),
    // Where servers are loyal to a leader, it took longer than the suite's grace in one of 300 storms.
    onlySafe(
      "removed servers keep campaigning",
      membershipTrial("not sticky", { isSticky: false, snapshotEvery: 3 }),
    ),
  ],
  sightings,
)();
