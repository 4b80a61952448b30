import { expect, it } from "vitest";
import { drawStorm, type Storm } from "../../../src/engine/sim/index.ts";
import {
  milliseconds,
  nodes,
  type NodeId,
  type Random,
  type Time,
  type Scheduled,
} from "../../../src/protocols/core/index.ts";
import type { KeyValueOperation } from "../../../src/protocols/properties/index.ts";
import { mapCandidate, type MapCandidate, type MapOptions, type MapRaft } from "./raft-candidate.ts";
import { hasty } from "./replicated-log-storms.ts";
import { lateClient, runLogStorm } from "./replicated-log.ts";
import { decidedIn, eventsIn } from "./sightings.ts";

const count = 3;
const begin = milliseconds(300);

/** A small log with many snapshots, and short timeouts, so that much happens in a short storm. */
const readCandidate = (name: string, rules: NonNullable<MapOptions["rules"]> = {}): MapCandidate =>
  mapCandidate(name, count, {
    batchSize: 2,
    snapshotEvery: 5,
    timing: {
      heartbeat: milliseconds(25),
      electionTimeout: { min: milliseconds(100), max: milliseconds(160) },
      retry: milliseconds(60),
    },
    rules,
  });

/** One client writes everywhere, one reads at each server, and an administrator wants other leaders. */
function requests(everybody: readonly NodeId[], calm: Time, random: Random): readonly Scheduled<MapRaft>[] {
  const every = (step: Time): readonly Time[] =>
    Array.from({ length: Math.floor((calm - begin) / step) }, (_, nth) => begin + nth * step);
  const ask = (at: Time, node: NodeId, request: MapRaft["request"]): Scheduled<MapRaft> => ({
    at: at + random.integer(0, milliseconds(15)),
    action: { kind: "request", node, request },
  });
  const get: KeyValueOperation = { kind: "get", key: "x" };
  return [
    ...every(milliseconds(60)).flatMap((at, sequence) => {
      const command: KeyValueOperation = { kind: "put", key: "x", value: `${sequence}` };
      return everybody.map((node) => ask(at, node, { kind: "execute", client: 0, sequence, command }));
    }),
    ...everybody.flatMap((node) =>
      every(milliseconds(20)).map((at, sequence) =>
        ask(at, node, { kind: "read", client: 10 + node, sequence, command: get }),
      ),
    ),
    ...every(milliseconds(120)).map((at) =>
      ask(at, random.pick(everybody), { kind: "transfer", to: random.pick(everybody) }),
    ),
  ];
}

const drawReadStorm = (seed: number): Storm<MapRaft> =>
  drawStorm<MapRaft>(
    {
      nodes: count,
      network: hasty,
      faults: { crashes: 3, pauses: 2, partitions: 3, cuts: 2 },
      lengths: [700, 1_000].map(milliseconds),
      wakeUps: [500, 1_000, 1_500].map(milliseconds),
      requests,
      late: (node) => ({
        kind: "execute",
        client: lateClient(node),
        sequence: 0,
        command: { kind: "put", key: "late", value: `${node}` },
      }),
    },
    seed,
  );

it("ReadIndex reads are linearizable in 100 fault runs with leadership transfers", ({ annotate }) => {
  const candidate = readCandidate("3 servers");
  const seen = { read: 0, "timeout-now": 0 };
  for (let seed = 1; seed <= 100; seed++) {
    const { run, complaint, explained } = runLogStorm(candidate, drawReadStorm(seed));
    if (complaint !== null) expect.fail(explained());
    seen.read += decidedIn(run, "read").length;
    seen["timeout-now"] += eventsIn(run, "deliver").filter(
      ({ message }) => message.kind === "timeout-now",
    ).length;
  }
  expect(seen.read).toBeGreaterThan(1_000);
  expect(seen["timeout-now"]).toBeGreaterThan(20);
  return annotate(JSON.stringify(seen));
});

it.each([
  ["a leader does not ask whether it still leads", { isStillLeader: () => true }],
  ["a new leader trusts its commitIndex at once", { knowsCommitIndex: () => true }],
  ["a server does not wait for the index", { mayAnswer: () => true }],
] as const)("randomised fault runs catch a Raft mutant in which %s", (name, rules) => {
  const candidate = readCandidate(name, rules);
  const found = nodes(400).find((seed) => runLogStorm(candidate, drawReadStorm(seed)).complaint !== null);
  expect(found).toBeDefined();
});
