import { expect, it } from "vitest";
import { isLike, type Run } from "../../../src/engine/sim/index.ts";
import { flexible, nodes } from "../../../src/protocols/core/index.ts";
import { inOwnStorms, logSuite } from "./log-suite.ts";
import type { MapOptions, MapPaxos } from "./multi-paxos-candidate.ts";
import { drawReadStorm, readCandidate } from "./reads.ts";
import { runLogStorm } from "./replicated-log.ts";
import { decidedIn, eventsIn, troubles, type Sightings } from "./sightings.ts";

/** The answers to reads that took no slot, each with what came right before it, and whether its node led then. */
function readsIn({ trace: { events } }: Run<MapPaxos>) {
  const leading = new Set<number>();
  return events.flatMap((event, place) => {
    if (event.kind === "send" && event.message.kind === "heartbeat") leading.add(event.node);
    if (event.kind === "start" || (event.kind === "send" && event.message.kind === "alive"))
      leading.delete(event.node);
    if (event.kind !== "decide" || event.decision.kind !== "read") return [];
    const before = events[place - 1]!;
    const isAtOnce = before.kind === "request" && before.at === event.at;
    const hasWaited = before.kind === "decide" && before.decision.kind === "applied";
    return [{ by: event.decision.by, isLeader: leading.has(event.node), isAtOnce, hasWaited }];
  });
}

const reads = (like: Partial<ReturnType<typeof readsIn>[number]>) => (run: Run<MapPaxos>) =>
  readsIn(run).some((read) => isLike(read, like));

const sightings: Sightings<MapPaxos> = {
  ...troubles,
  "a leader answers by its lease, in the very step in which it is asked": reads({
    by: "lease",
    isLeader: true,
    isAtOnce: true,
  }),
  "a leader answers by its lease later": reads({ by: "lease", isLeader: true, isAtOnce: false }),
  "another node answers, told by the leader how far to go": reads({ by: "lease", isLeader: false }),
  "a leader answers by quorum": reads({ by: "quorum", isLeader: true, hasWaited: false }),
  "another node answers by quorum": reads({ by: "quorum", isLeader: false, hasWaited: false }),
  "a read by quorum waits for what it is told of": reads({ by: "quorum", hasWaited: true }),
  "a read by quorum goes through the log in the end": (run) =>
    decidedIn(run, "answered").some(({ client, sequence }) =>
      eventsIn(run, "request").some(({ request }) => isLike(request, { client, sequence, by: "quorum" })),
    ),
};

const reading = (runs: number, name: string, count: number, options?: MapOptions) =>
  inOwnStorms(runs, readCandidate(name, count, options), (seed) => drawReadStorm(count, seed));

logSuite(
  "reads through the log, by lease and by quorum, with clocks as wrong as they may be",
  [
    reading(100, "3 nodes", 3),
    reading(30, "5 nodes", 5),
    reading(30, "4 of 5 to prepare, 2 to accept", 5, {
      quorums: flexible(nodes(5), { phase1: 4, phase2: 2 }),
    }),
  ],
  sightings,
)();

it("a lease read can be stale if clocks drift by more than clockDrift", ({ annotate }) => {
  const trusting = readCandidate("clocks trusted too much", 3, { clockDrift: 0.05 });
  // The first of these storms in which it happens, with little of what is in it.
  const storm = drawReadStorm(3, 142);
  const { complaint, explained } = runLogStorm(trusting, storm);
  if (complaint === null) expect.fail("the storm of this seed shows nothing; look for another one");
  const explanation = explained();
  const [headline, size, ...happenings] = explanation.split("\n");
  expect(headline).toMatchInlineSnapshot(
    `"clocks trusted too much, seed 142: No order of the calls explains client 10's result: get x → null. Completed before it was invoked: client 1, put x = "1.3". It could have returned "1.3"."`,
  );
  expect(size).toMatch(/It takes \d+ of the storm's 162 happenings/);
  expect(happenings.length).toBeLessThanOrEqual(10);
  expect(happenings.filter((happening) => happening.includes('"lease"'))).toHaveLength(1);
  expect(happenings.filter((happening) => happening.includes('"partition"'))).toHaveLength(1);
  expect(runLogStorm(readCandidate("clocks trusted as far as they may be", 3), storm).complaint).toBeNull();
  return annotate(explanation);
});
