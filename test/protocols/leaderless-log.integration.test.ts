import { describe, expect, it } from "vitest";
import {
  itemsFrom,
  majority,
  milliseconds,
  nodes,
  at,
  type Scheduled,
} from "../../src/protocols/core/index.ts";
import {
  defaultBatching,
  type Batching,
  leaderlessLog,
  type LeaderlessLog,
} from "../../src/protocols/leaderless-log/index.ts";
import { simulate } from "../../src/engine/sim/index.ts";

const ask = (time: number, client: number, node = 0): Scheduled<LeaderlessLog> =>
  at(milliseconds(time), { kind: "request", node, request: { kind: "ask", client, number: 0 } });

function run(schedule: readonly Scheduled<LeaderlessLog>[], batching: Batching = defaultBatching) {
  return simulate<LeaderlessLog>({
    protocol: leaderlessLog({
      quorums: majority(nodes(3)),
      size: 2,
      delay: milliseconds(20),
      window: 2,
      batching,
    }),
    nodes: 3,
    seed: 1,
    network: { latency: { kind: "constant", latency: 1_000 }, loss: 0, duplication: 0, ordering: "any" },
    schedule,
    untilTime: milliseconds(5_000),
  });
}

/** When a node announced what, and for which clients. */
const batchesOf = (decisions: ReturnType<typeof run>["decisions"], kind: "proposed" | "applied", node = 0) =>
  decisions.flatMap(({ node: who, at: time, decision }) =>
    who === node && decision.kind === kind
      ? [{ at: time, slot: decision.slot, clients: decision.batch.commands.map(({ client }) => client) }]
      : [],
  );

describe("a single proposer in the leaderless log", () => {
  it("proposes a full batch at once, and a partial batch after the batching delay", () => {
    const { decisions } = run([ask(0, 1), ask(5, 2), ask(7, 3)]);
    expect(batchesOf(decisions, "proposed")).toEqual([
      { at: milliseconds(5), slot: 0, clients: [1, 2] },
      { at: milliseconds(27), slot: 1, clients: [3] },
    ]);
  });

  it("has no more batches in flight than the window allows", () => {
    const { decisions } = run(Array.from({ length: 7 }, (_, client) => ask(0, client)));
    const proposed = batchesOf(decisions, "proposed");
    expect(proposed.map(({ slot }) => slot)).toEqual([0, 1, 2, 3]);
    expect(proposed.filter(({ at: time }) => time === 0)).toHaveLength(2);
  });
});

it("the leaderless log fills a gap left by a partition, and applies every command", () => {
  const label = "flood";
  const { decisions } = run([
    // Slots 0 and 1 of desk 0 reach nobody; then somebody else fills slot 0, and desk 0 comes back.
    at(0, { kind: "partition", label, groups: [[0], [1, 2]] }),
    ...[1, 2, 3, 4].map((client) => ask(1, client)),
    ...[5, 6].map((client) => ask(10, client, 1)),
    at(milliseconds(100), { kind: "heal", label }),
  ]);
  const log = batchesOf(decisions, "applied", 2).flatMap(({ clients }) => clients);
  expect(log.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4, 5, 6]);
});

it("a restarted node keeps its accepted values and relearns the decided slots", () => {
  const { states, decisions } = run([
    ask(0, 1),
    ask(1, 2),
    at(milliseconds(50), { kind: "crash", node: 1 }),
    at(milliseconds(60), { kind: "restart", node: 1 }),
    ask(70, 3),
    ask(71, 4),
  ]);
  const accepted = states.map((state) =>
    itemsFrom(state!.instances).map(({ item }) => item.acceptor.accepted?.value),
  );
  expect(accepted[1]).toEqual(accepted[0]);
  const again = batchesOf(decisions, "applied", 1).filter((applied) => applied.at > milliseconds(60));
  expect(again.map(({ clients }) => clients)).toEqual([
    [1, 2],
    [3, 4],
  ]);
});

describe("the leaderless log rejects an invalid batch from nextBatch", () => {
  const asked = [1, 2, 3].map((client) => ask(0, client));
  const stranger = { client: 9, number: 9, askedAt: 0 };

  it.each<readonly [string, Batching["nextBatch"], RegExp]>([
    [
      "all at once",
      ({ queue }) => (queue.length < 3 ? [] : queue),
      /returned 3 commands, but a slot holds at most 2/,
    ],
    ["one by one", ({ queue }) => queue.slice(0, 1), /although the window is full \(2 in flight, window 2\)/],
    ["made up", () => [stranger], /returned command 9 of client 9, which is not in the queue/],
  ])("%s", (_, nextBatch, words) => {
    expect(() => run(asked, { ...defaultBatching, nextBatch })).toThrow(words);
  });
});
