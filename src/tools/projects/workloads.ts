// Scripted runs for the bugs that no order of events reveals in a small run, because they need a certain size or input.
import { nodes, type NodeId } from "../../protocols/core/index.ts";
import { alone, scheduleLimits, type Period, type Round, type Schedule } from "../../engine/rounds/index.ts";
import { awkwardStrings, generatedStrings } from "./awkward-strings.ts";
import { literal } from "./literals.ts";
import type { ScriptedWorkload } from "./project.ts";
import { answers, lossy, outage, powerFailure, scenario, type Settings } from "./scenarios.ts";

/** A correct server may catch up by one entry per heartbeat, or serve one client at a time, so large runs allow more time. */
const eventually = (calls: readonly string[], settings: Settings = {}): Period =>
  answers(calls, { deadline: scheduleLimits.time, ...settings });

/** Calls of one kind that cycle through the keys k0, k1 and so on. */
const onKeys = (kind: string, keys: number, count = keys): readonly string[] =>
  nodes(count).map((index) => `${kind} k${index % keys}`);

/** One server, counted cyclically, unless it is the only one. */
const spare = (servers: number, index: number): readonly NodeId[] => (servers > 1 ? [index % servers] : []);

/** Server 0 misses all writes, and stands for election when another server is lost, in one run after a power failure. */
export function longLog(...lengths: readonly number[]): ScriptedWorkload {
  const reads = onKeys("get", 5);
  const failover = (
    entries: number,
    lost: NodeId,
    kept: NodeId,
    faults: readonly Round[],
  ): readonly Round[] => [
    eventually(onKeys("append", reads.length, entries), { down: [0] }),
    ...faults,
    eventually([], { down: [lost] }),
    { kind: "election", node: 0, group: [0, kept], hops: 1 },
    eventually(reads, { down: [lost], releases: true }),
    eventually(reads, { down: [kept] }),
  ];
  return {
    covers: `a failover after up to ${Math.max(...lengths)} writes with no snapshot due`,
    schedules: (seed) =>
      lengths
        .flatMap((entries) => [failover(entries, 1, 2, []), failover(entries, 2, 1, [outage(3)])])
        .map((rounds) => scenario(3, rounds, scheduleLimits.calls, seed)),
  };
}

/** Server 0 misses all writes. It catches up, and after a power failure it is the only server left that is up to date. */
export function manyKeys(servers: number, keys: number): ScriptedWorkload {
  const rounds = [
    eventually(onKeys("put", keys), { down: spare(servers, 0) }),
    eventually(onKeys("append", 25), { down: spare(servers, 1) }),
    outage(servers),
    eventually(onKeys("get", keys), { down: spare(servers, 2) }),
  ];
  return {
    covers: `over ${2 * keys} calls by one client on ${keys} keys`,
    schedules: (seed) => [scenario(servers, rounds, 20, seed)],
  };
}

/** A call reaches a server, and nothing else happens yet. Only such calls can be repeated by {@link copiesOfCalls}. */
const arrival = (operation: string, client: number, node: NodeId, isRetry = false): Round => ({
  kind: "call",
  operation,
  client,
  isRetry,
  holdsReplies: true,
  ...alone(node),
});

const copiesOfCalls = (node: NodeId): Round => ({
  kind: "late",
  isDuplicate: true,
  count: scheduleLimits.rounds,
  skip: 0,
  holdsReplies: true,
  ...alone(node),
});

/** Waves of new clients make one call each while the servers are cut off in turn. In the end, every call arrives again. */
export function manyClients(servers: number, waves: number, atOnce: number): ScriptedWorkload {
  const rounds = [
    answers(["get k0"]),
    ...nodes(waves).flatMap((wave) => [
      ...onKeys("append", atOnce).map((call, index) => arrival(call, wave * atOnce + index, index % servers)),
      eventually([], { cutOff: spare(servers, wave), releases: true }),
    ]),
    outage(servers),
    eventually(["get k0"]),
    ...nodes(servers).flatMap((node) => [copiesOfCalls(node), eventually(["get k0"], { releases: true })]),
    eventually(onKeys("get", atOnce)),
  ];
  return {
    covers: `${waves * atOnce} clients, ${atOnce} at a time`,
    schedules: (seed) => [scenario(servers, rounds, 20, seed)],
  };
}

/**
 * A server misses a call, and learns of it only from a snapshot. Then the other two are cut off in turn, so that it probably
 * leads, and it must recognise the call when that arrives again: as a retry whose replies were lost, or as a late copy.
 */
function retryAfterSnapshot(
  order: readonly NodeId[],
  call: string,
  restarts: boolean,
  seed: number,
): Schedule {
  const servers = nodes(order.length);
  const [laggard, ...others] = order as readonly [NodeId, ...NodeId[]];
  const without = (node: NodeId, calls: readonly string[]): Period =>
    answers(calls, { cutOff: [node], releases: true, losesOtherReplies: true });
  const everywhere = (operation: string, client: number): readonly Round[] =>
    servers.map((node) => arrival(operation, client, node, node > 0));
  const writes = onKeys("put", 1, 5);
  const rounds = [
    answers(["append x", "append y"], { concurrency: 2 }),
    without(laggard, ["get x"]),
    ...everywhere("append y", 2),
    answers([], { cutOff: [laggard], releases: true }),
    ...everywhere(call, 1),
    without(laggard, writes),
    ...others.flatMap((node, index) => [
      ...(restarts && index > 0 ? [{ ...outage(order.length), losesOtherReplies: true }] : []),
      without(node, restarts ? writes.slice(0, 2) : writes),
    ]),
    ...servers.map(copiesOfCalls),
    answers([], { cutOff: others.slice(-1), releases: true }),
    answers(["get x", "get y"], { cutOff: others.slice(-1) }),
  ];
  // A restart must come before the server replaces the snapshot that it has installed with one of its own.
  return scenario(order.length, rounds, restarts ? 8 : 2, seed);
}

/** All orders of three servers, twice, because timeouts decide who leads. */
const orders = [1, 2, 1, 2].flatMap((stride) =>
  nodes(3).map((first) => nodes(3).map((place) => (first + place * stride) % 3)),
);

export const retriesAfterSnapshots: ScriptedWorkload = {
  covers: "retries at a server that has caught up from a snapshot",
  schedules: (seed) =>
    [false, true].flatMap((restarts) =>
      ["append x", "get x"].flatMap((call) =>
        orders.map((order, index) => retryAfterSnapshot(order, call, restarts, seed + index)),
      ),
    ),
};

/** Each string serves as a key, and as the value of another key. One client makes all calls, so each has one right result. */
function stringsAsData(servers: number, strings: readonly string[]): Schedule {
  const reads = strings.map((key) => literal("get", key));
  const writes = (kind: string, shift: number): readonly string[] =>
    strings.map((key, index) => literal(kind, key, strings[(index + shift) % strings.length]!));
  return scenario(servers, [
    answers(reads),
    answers([...writes("append", 1), ...writes("append", 2), ...reads]),
    // Server 0 gets the data from a snapshot, and is then the only connected server that is up to date.
    answers([...writes("put", 1), ...onKeys("put", 1, 4)], { down: spare(servers, 0) }),
    answers(onKeys("put", 1, 4), { down: spare(servers, 1) }),
    answers(reads, { down: spare(servers, 2) }),
    outage(servers),
    answers(reads),
  ]);
}

export const awkwardData = (servers: number): Schedule => stringsAsData(servers, awkwardStrings);

export const generatedData = (servers: number): ScriptedWorkload => ({
  covers: 'unusual keys and values, such as "", "01", "constructor" and very long or nearly identical ones',
  schedules: (seed) => [stringsAsData(servers, generatedStrings(seed))],
});

type Write = readonly [kind: "put" | "append", key: string, value: string];

/** All servers crash directly after each write, because a later one would repair the loss in a server that saves its whole state. */
const crashAfterEach = (servers: number, writes: readonly Write[]): Schedule =>
  scenario(
    servers,
    writes.flatMap((write) => [
      answers([literal(...write)]),
      outage(servers),
      answers([literal("get", write[1])]),
    ]),
  );

/** All servers crash directly after a put of the empty string. No read returns that string, which is for the last stage. */
export const emptyPut = (servers: number): Schedule =>
  scenario(servers, [
    answers([literal("put", "note", "old"), literal("put", "note", "")]),
    outage(servers),
    answers([literal("append", "note", "new"), literal("get", "note")]),
  ]);

export const crashesAfterUnusualWrites = (servers: number): ScriptedWorkload => ({
  covers: "a crash directly after each such write",
  schedules(seed) {
    const strings = [...awkwardStrings, ...generatedStrings(seed)];
    return (["put", "append"] as const).map((kind) =>
      crashAfterEach(
        servers,
        strings.map((key, index) => [kind, key, strings[(index + 1) % strings.length]!]),
      ),
    );
  },
});

/** The value must be adopted by the ordinary proposals that follow. */
const firstProposal = (value: string): readonly Schedule[] =>
  powerFailure(3, { write: literal("propose", value), read: "propose" }, 1, 4);

export const awkwardProposals: readonly Schedule[] = awkwardStrings.flatMap(firstProposal);

export const generatedProposals: ScriptedWorkload = {
  covers: 'unusual values, such as "", "01", "constructor" and very long ones',
  schedules: (seed) => [
    ...generatedStrings(seed).map((value, index) => firstProposal(value)[index % 3]!),
    // Servers that keep the decision on disk never adopt it from a promise after a power failure, so it needs a rival too.
    ...nodes(80).map((nth) =>
      lossy(5, { write: literal("propose", ""), read: "propose" }, 3, (seed % 10_000) * 80 + nth),
    ),
  ],
};

export const manyProposers = (clients: number): ScriptedWorkload => ({
  covers: `${clients} clients that propose at once`,
  schedules: (seed) => [
    scenario(
      3,
      [
        eventually(
          nodes(clients).map(() => "propose"),
          { concurrency: clients },
        ),
      ],
      4,
      seed,
    ),
  ],
});
