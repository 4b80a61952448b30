// The fixed scenarios. The judge does not know which server leads, so each fault strikes every server in turn.
import { milliseconds, nodes, seconds, type NodeId } from "../../protocols/core/index.ts";
import { scheduleLimits, type Period, type Round, type Schedule } from "../../engine/rounds/index.ts";
import { answerDeadline } from "./project.ts";

/** The names of the operations that a scenario uses to change the service's state and to look at it. */
export interface Calls {
  readonly write: string;
  readonly read: string;
}

export type Settings = Omit<Period, "kind" | "calls">;

const clientsIn = (round: Round): number =>
  round.kind === "period" ? (round.concurrency ?? 1) : "client" in round ? round.client + 1 : 1;

export const scenario = (
  servers: number,
  rounds: readonly Round[],
  snapshotEvery = 4,
  seed = 1,
): Schedule => ({
  version: 1,
  servers,
  clients: Math.max(...rounds.map(clientsIn)),
  snapshotEvery,
  seed,
  rounds,
});

/** A period in which all of these calls, and those that are still open, must be answered. */
export const answers = (calls: readonly string[], settings: Settings = {}): Period => ({
  kind: "period",
  calls,
  deadline: answerDeadline,
  ...settings,
});

/** A period in which the servers need not answer. */
const attempts = (calls: readonly string[], settings: Settings): Period => ({
  kind: "period",
  calls,
  duration: milliseconds(400),
  ...settings,
});

const repeat = (count: number, ...calls: string[]): readonly string[] =>
  nodes(count).map((index) => calls[index % calls.length]!);

/** The largest minorities that consist of consecutive servers, so that every server is in one. */
const minorities = (servers: number): readonly (readonly NodeId[])[] =>
  nodes(servers).map((first) =>
    nodes(servers)
      .slice(0, servers >> 1)
      .map((offset) => (first + offset) % servers)
      .sort((a, b) => a - b),
  );

/** Calls at each server, and then concurrent calls. */
export const calm = (servers: number, { write, read }: Calls): Schedule =>
  scenario(servers, [
    ...nodes(servers).map((via) => answers([write, read], { via })),
    answers(repeat(9, write, write, read), { concurrency: 3 }),
  ]);

/** Clients compete from the start, each at its own server. */
export const contention = (servers: number, { write, read }: Calls, seed: number): Schedule =>
  scenario(servers, [answers(repeat(3, write), { concurrency: 3 }), answers([read])], 4, seed);

/** Messages are lost, duplicated and reordered. Afterwards, the servers must finish what they have begun. */
export function lossy(servers: number, { write, read }: Calls, calls: number, seed: number): Schedule {
  const network = { loss: 0.25, duplication: 0.25, latency: { min: milliseconds(1), max: milliseconds(40) } };
  const faults = attempts(repeat(calls, write, write, read), {
    ...network,
    concurrency: 3,
    duration: seconds(2),
  });
  return scenario(servers, [faults, answers([write, read])], 4, seed);
}

/** For a moment, every message between servers is lost, just after a call has reached one of them. */
export function blackout(servers: number, { write, read }: Calls, before: readonly string[]): Schedule {
  const lostCalls = nodes(servers).map((node): Round => ({
    kind: "call",
    operation: write,
    client: 0,
    node,
    group: [node],
    hops: 0,
  }));
  return scenario(servers, [answers(before), ...lostCalls, answers([write, read])]);
}

/** A client repeats its call at every server, and all their replies are lost. */
export function lostReplies(servers: number, { write, read }: Calls): Schedule {
  const flow = { group: nodes(servers), hops: scheduleLimits.hops, holdsReplies: true };
  const calls = nodes(servers).map((node): Round => ({
    kind: "call",
    operation: write,
    client: 0,
    isRetry: true,
    node,
    ...flow,
  }));
  return scenario(servers, [...calls, answers([read])]);
}

/** The reply to a write is lost, so its client repeats it, perhaps after a restart. Much later, a copy of each call arrives. */
export function repeatedCall({ write, read }: Calls, restarts: boolean): Schedule {
  const flow = { node: 0, group: [0], hops: scheduleLimits.hops };
  const restart: readonly Round[] = restarts ? [{ kind: "reboot", ...flow }] : [];
  const unanswered: Round = { kind: "call", operation: write, client: 0, holdsReplies: true, ...flow };
  const duplicates: Round = { kind: "late", isDuplicate: true, count: 8, skip: 0, ...flow };
  return scenario(1, [
    unanswered,
    ...restart,
    answers([write, read]),
    ...restart,
    duplicates,
    answers([read]),
  ]);
}

/** The server crashes in the middle of a write, just before it reaches the disk. */
export function crashBeforeWrite({ write, read }: Calls, writes: number): Schedule {
  const call: Round = {
    kind: "call",
    operation: write,
    client: 0,
    node: 0,
    group: [0],
    hops: 1,
    crash: { node: 0, writes },
  };
  return scenario(1, [answers([write]), call, answers([read])]);
}

/** Each minority in turn is down or cut off, so each server must catch up before the next majority can do without another. */
export function rollingOutage(
  servers: number,
  { write, read }: Calls,
  fault: "down" | "cutOff",
  snapshotEvery: number,
): Schedule {
  const outages = minorities(servers).flatMap((minority) => [
    answers([write, write], { [fault]: minority }),
    // A deposed leader must not answer from its own state.
    answers([read], { [fault]: minority, via: minority[0]! }),
  ]);
  return scenario(servers, [answers([write]), ...outages, answers([read])], snapshotEvery);
}

/** A minority is missing from the start, and later replaces a part of the majority that has made progress without it. */
export function laggingMinority(
  servers: number,
  { write, read }: Calls,
  writes: number,
): readonly Schedule[] {
  const all = minorities(servers);
  return all.map((minority, index) => {
    const next = all[(index + minority.length) % servers]!;
    return scenario(
      servers,
      [
        answers(repeat(writes, write), { down: minority }),
        answers([read, write, read], { down: next, via: minority[0]! }),
      ],
      4,
      index + 1,
    );
  });
}

/** Both sides of a partition are called. Only the majority may answer. */
export const splitBrain = (servers: number, { write, read }: Calls): readonly Schedule[] =>
  minorities(servers).map((cutOff, index) =>
    scenario(
      servers,
      [
        answers([write], { cutOff, via: cutOff[0]! }),
        answers([write, read], { cutOff, via: (cutOff[0]! + servers - 1) % servers }),
        answers([read]),
      ],
      4,
      index + 1,
    ),
  );

export const outage = (servers: number): Period =>
  attempts([], { down: nodes(servers), duration: milliseconds(20) });

/** All servers crash at once, and only a majority returns. */
export const powerFailure = (
  servers: number,
  { write, read }: Calls,
  writes: number,
  snapshotEvery: number,
): readonly Schedule[] =>
  minorities(servers).map((down, index) =>
    scenario(
      servers,
      [
        answers(repeat(writes, write)),
        outage(servers),
        answers([read, write], { down }),
        outage(servers),
        answers([read]),
      ],
      snapshotEvery,
      index + 1,
    ),
  );

/** The number of calls in a storage test during which the baseline is measured, and the number that follow. */
const storageCalls = { baseline: 100, further: 200 } as const;

/** Each append is soon overwritten, so that the data itself does not grow. */
const storageCycle = ["put x", "append y", "get y", "append x", "put y"];

/** After a few calls under the conditions `first`, storage is measured under the conditions `then`. */
function storageTest(first: Settings, then: Settings, cycle = storageCycle): readonly Period[] {
  const storageWork = (count: number, settings: Settings): Period =>
    answers(repeat(count, ...cycle), { concurrency: 3, ...settings });
  const few = 10;
  return [
    storageWork(few, first),
    storageWork(storageCalls.baseline - few, { ...then, storage: "baseline" }),
    storageWork(storageCalls.further, { ...then, storage: "bounded", duration: seconds(1) }),
  ];
}

/** @param laggards servers that miss the first calls, and then either return or stay down. */
export const storage = (
  servers: number,
  laggards: readonly NodeId[],
  fate: "return" | "stay down",
  cycle = storageCycle,
): Schedule =>
  scenario(servers, [
    ...storageTest({ down: laggards }, { down: fate === "return" ? [] : laggards }, cycle),
    // The laggards are needed now, so they must catch up from a snapshot.
    answers(["get x", "get y"], { down: laggards.map((node) => (node + 1) % servers) }),
  ]);

/** Each server in turn is cut off, perhaps while it leads, and every call reaches it first. */
export const storageWhileCutOff = (servers: number): readonly Schedule[] =>
  nodes(servers).map((node) => scenario(servers, storageTest({}, { cutOff: [node], via: node })));

/** A lone proposal in an idle cluster has time for four messages: the call, two between servers, and the reply. */
export function fastDecision(servers: number, via: NodeId): Schedule {
  const delay = milliseconds(10);
  const latency = { min: delay, max: delay };
  return scenario(servers, [
    attempts([], { duration: seconds(2), latency }),
    answers(["propose"], { via, latency, deadline: 4.5 * delay }),
  ]);
}
