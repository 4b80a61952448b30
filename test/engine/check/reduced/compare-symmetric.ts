// Compares the reduced search with `symmetry` and without, on random protocols of which some are only almost symmetric.
import assert from "node:assert/strict";
import { SymmetryError, type Model } from "../../../../src/engine/check/index.ts";
import { CloudSearch } from "../../../../src/engine/check/reduced/cloud-search.ts";
import { CloudSpace } from "../../../../src/engine/check/reduced/cloud-space.ts";
import { Combinations } from "../../../../src/engine/check/reduced/combinations.ts";
import { dataKey, type Effect, type Property } from "../../../../src/protocols/core/index.ts";
import { modelOf, send, type Sketch } from "../sketch.ts";
import { dice } from "./seeded-model.ts";

const hub = 2;

/** Nodes 0 and 1 are peers. A rule knows other nodes only by their relation to its own, unless the model has a flaw. */
function peers(seed: number): Model<Sketch> {
  const shape = dice(seed, "shape");
  const flaw = shape.pick("none", "none", "none", "step", "property");
  const ignored = shape.pick(30, 50, 70);
  const kinds = ["decide", shape.pick("decide", "message", "message", "send")];
  const property: Property<Sketch, { n: number; id: number }> = {
    name: "memory",
    initial: { n: 0, id: hub },
    observe(memory, node, event) {
      if (!kinds.includes(event.kind)) return memory;
      const role = flaw === "property" && memory.n === 1 ? node : [node === hub, node === memory.id];
      const { chance, below } = dice(seed, memory.n, role, event.kind, "message" in event && event.message);
      return chance(40) ? { n: below(3), id: node } : memory;
    },
    violation: () => null,
  };
  const rest = {
    properties: [property],
    requests: shape.pick([0, 1], [hub], [0, 1, hub]).map((node) => ({ node, request: {} })),
    crashes: { most: shape.pick(0, 1) },
  };
  return modelOf(3, rest, (state, input, { self }) => {
    if (input.kind === "start") return [input.persisted ?? { n: 0, id: self }];
    const { n = 0, id = self } = state;
    const from = input.kind === "message" ? input.from : self;
    const role = flaw === "step" && n === 2 ? self : self === hub;
    const word = input.kind === "message" && input.message;
    const { below, chance, pick } = dice(seed, role, n, word, from === self, from === hub, from === id);
    if (word !== false && chance(ignored)) return [state];
    const next = { n: Math.min(3, n + below(3)), id: pick(id, id, from) };
    const effects = (_: unknown, sent: number): Effect<Sketch>[] =>
      chance(65)
        ? pick([0, 1], [hub], [from], [id]).map((to) => send(to, (sent + n) % 2))
        : [pick<Effect<Sketch>>({ kind: "persist", value: next }, { kind: "decide", decision: 0 })];
    return [next, ...Array.from({ length: below(3) }, effects).flat()];
  });
}

/** The combinations of nodes and memories in the expanded states and their images; null if there are too many states. */
function covered(model: Model<Sketch>) {
  const space = new CloudSpace(model);
  const search = new CloudSearch(space);
  const { all } = search.expanded;
  const work = search.run(function* () {
    if (all.length > 300) yield;
  });
  if (work.next().done !== true) return null;
  const { images, tables } = space;
  const mirrored = all.flatMap(({ clouds, monitor }) =>
    images ? [{ clouds: images.clouds(clouds, 1), monitor: images.monitor(monitor, 1) }] : [],
  );
  const keys = new Set<string>();
  const [byMonitor, views]: [Combinations<Sketch>[], string[]] = [[], []];
  for (const { clouds, monitor } of [...all, ...mirrored]) {
    const memory = dataKey(tables.monitors.memories(monitor));
    (byMonitor[monitor] ??= new Combinations(space.clouds)).forEachNew(clouds, (hosts) =>
      keys.add(memory + [...hosts].map((host) => (views[host] ??= dataKey(tables.hosts.view(host)))).join()),
    );
  }
  return { keys, states: all.length };
}

/** Throws at the first difference, and otherwise counts how the comparisons ended. */
export function compareSymmetric(first: number, last: number) {
  const counts = { tooLarge: 0, refused: 0, equal: 0, withFewerStates: 0 };
  for (let seed = first; seed <= last; seed++) {
    try {
      const plain = covered(peers(seed));
      const reduced = plain && covered({ ...peers(seed), symmetry: { nodes: [0, 1], idsUnder: ["id"] } });
      counts[reduced === null ? "tooLarge" : "equal"]++;
      if (plain === null || reduced === null) continue;
      assert.deepEqual(
        reduced.keys,
        plain.keys,
        `The searches differ in compareSymmetric(${seed}, ${seed}).`,
      );
      if (reduced.states < plain.states) counts.withFewerStates++;
    } catch (error) {
      if (!(error instanceof SymmetryError)) throw error;
      counts.refused++;
    }
  }
  return counts;
}
