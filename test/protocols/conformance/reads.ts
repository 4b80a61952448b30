import { leaseFaults } from "../../support/fixtures/scenarios/reads/fault-run.ts";
import { drawStorm, type Storm } from "../../../src/engine/sim/index.ts";
import {
  milliseconds,
  type NodeId,
  type Random,
  type Time,
  type Scheduled,
} from "../../../src/protocols/core/index.ts";
import type { Execute, Read } from "../../../src/protocols/multi-paxos/index.ts";
import type { KeyValueOperation } from "../../../src/protocols/properties/index.ts";
import { mapCandidate, type MapCandidate, type MapOptions, type MapPaxos } from "./multi-paxos-candidate.ts";
import { hasty } from "./replicated-log-storms.ts";
import { lateClient } from "./replicated-log.ts";

/** Clocks in these storms are wrong by this fraction at most, and the candidates know. */
const clockDrift = 0.3;

const timing = {
  heartbeat: milliseconds(25),
  patience: milliseconds(150),
  spread: milliseconds(10),
  retry: milliseconds(100),
};

/** Multi-Paxos with leases. Small slots and snapshots, so that much happens in a short storm. */
export function readCandidate(name: string, nodes: number, options: MapOptions = {}): MapCandidate {
  const small = { batch: { size: 1 }, window: 4, snapshotEvery: 5 };
  return mapCandidate(name, nodes, { ...small, timing, clockDrift, ...options });
}

/**
 * Storms in which everything is about one key: a client at each node reads it all the time, in one of the three ways,
 * while others write. In every other storm it is a leader with a slow clock that has to suffer, among others whose clocks
 * are fast.
 */
export function drawReadStorm(nodes: number, seed: number): Storm<MapPaxos> {
  const isSiege = seed % 2 === 0;
  const leader = 0;
  const storm = drawStorm<MapPaxos>(
    {
      nodes,
      network: hasty,
      clockDrift,
      faults: isSiege ? noFaults : { crashes: 3, pauses: 2, partitions: 3, cuts: 2 },
      strikes: isSiege ? 0 : 3,
      strikesAmong: 60,
      lengths: [700, 1_000].map(milliseconds),
      wakeUps: [500, 1_000, 1_500].map(milliseconds),
      requests: (everybody, calm, random) => [
        ...readersAndWriters(everybody, calm, random),
        ...(isSiege ? leaseFaults<MapPaxos>(leader, everybody, { from: begin, until: calm }, random) : []),
      ],
      late(node) {
        const command = { kind: "put" as const, key: "late", value: `${node}` };
        return { kind: "execute", client: lateClient(node), sequence: 0, command };
      },
    },
    seed,
  );
  if (!isSiege) return storm;
  const clockRates = storm.clockRates.map((_, node) => (node === leader ? 1 - clockDrift : 1 + clockDrift));
  return { ...storm, clockRates };
}

const noFaults = { crashes: 0, pauses: 0, partitions: 0, cuts: 0 };

type Schedule = readonly Scheduled<MapPaxos>[];

const firstReader = 10;
const writers = [0, 1];
const key = "x";
/** By then, somebody leads. */
const begin = milliseconds(300);

/** A client that stays at each node and reads, and some that write everywhere. */
function readersAndWriters(everybody: readonly NodeId[], calm: Time, random: Random): Schedule {
  return [
    ...everybody.flatMap((node) => reader(node, calm, random)),
    ...writers.flatMap((client) => writer(client, everybody, calm, random)),
  ];
}

function reader(node: NodeId, calm: Time, random: Random): Schedule {
  return moments(calm, milliseconds(20), random).map((at, sequence) => {
    const request: Read<KeyValueOperation> = {
      kind: "read",
      client: firstReader + node,
      sequence,
      command: { kind: "get", key },
      by: random.pick(["log", "lease", "lease", "quorum", "quorum"]),
    };
    return { at, action: { kind: "request", node, request } };
  });
}

/** It asks all nodes for the same, for what is never answered tells little about the order of things. */
function writer(client: number, everybody: readonly NodeId[], calm: Time, random: Random): Schedule {
  return moments(calm, milliseconds(70), random).flatMap((at, sequence) => {
    const command = { kind: "put" as const, key, value: `${client}.${sequence}` };
    const request: Execute<KeyValueOperation> = { kind: "execute", client, sequence, command };
    return everybody.map((node): Scheduled<MapPaxos> => {
      return { at: at + random.integer(0, milliseconds(10)), action: { kind: "request", node, request } };
    });
  });
}

function moments(calm: Time, every: Time, random: Random): readonly Time[] {
  const count = Math.floor((calm + milliseconds(200) - begin) / every);
  return Array.from({ length: count }, (_, nth) => begin + nth * every + random.integer(0, every - 1));
}
