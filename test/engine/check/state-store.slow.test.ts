import { expect, test } from "vitest";
import { Core } from "../../../src/engine/check/engine/core.ts";
import { StateStore } from "../../../src/engine/check/engine/state-store.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";

/** A store that was offered these vectors. Each state is the parent of three. */
function storeOf(vectors: readonly (readonly number[])[]): StateStore {
  const core = new Core();
  const store = new StateStore(core);
  for (const [index, vector] of vectors.entries()) {
    core.calls.offerFrom(Math.floor((index - 1) / 3));
    store.offer(Int32Array.from(vector), vector.length, 0, index);
  }
  core.calls.flush();
  return store;
}

test("StateStore stores each vector once, even if it is a prefix of another", () => {
  const vectors = [[1, 2], [1, 3], [1, 2, 0], [], [0], [2 ** 30 - 1], Array<number>(15_000).fill(40_000)];
  const store = storeOf([...vectors, ...vectors]);
  expect(store.size).toBe(vectors.length);
  expect(vectors.map((_, state) => [...store.vector(state)])).toEqual(vectors);
  expect(() => storeOf([Array<number>(15_001).fill(0)])).toThrow("bound them with `within`");
});

test("StateStore preserves numbers beyond 15 bits and parent links as it grows", () => {
  const vectors = Array.from({ length: 80_000 }, (_, state) => [state, 5]);
  const store = storeOf([...vectors, ...vectors]);
  expect(store.size).toBe(vectors.length);
  for (const state of [1, 32_767, 32_768, 65_535, 65_536, 79_999]) {
    expect([...store.vector(state)]).toEqual([state, 5]);
    expect(store.pathTo(state).at(-2) ?? 0).toBe(Math.floor((state - 1) / 3));
    expect([state, state - 1].map((first) => store.matchesState(state, Int32Array.of(first, 5)))).toEqual([
      true,
      false,
    ]);
  }
  const again = new StateStore(new Core());
  const saved = store.save(0);
  again.refill({ ...saved, next: 0 });
  expect(again.save(0)).toEqual(saved);
});

interface Odometer {
  readonly state: { readonly high: number; readonly low: number };
  readonly message: never;
  readonly request: never;
  readonly persisted: never;
  readonly timer: "tick";
  readonly decision: never;
}

/** One node that counts to 70,000 in two digits: more different states than one unit can number. */
const odometer: Model<Odometer> = {
  protocol: {
    name: "odometer",
    initial: () => ({ high: 0, low: 0 }),
    step({ high, low }, input) {
      const after = { min: 0, max: 0 };
      if (input.kind === "timer" && high === 350) return { state: { high, low }, effects: [] };
      const next = low === 199 ? { low: 0, high: high + 1 } : { high, low: low + 1 };
      return { state: next, effects: [{ kind: "set-timer", timer: "tick", after }] };
    },
  },
  nodes: 1,
  sometimes: [{ name: "arrives", state: ({ nodes }) => nodes[0]!.state?.high === 350 }],
};

test("explore visits all 70,001 states of a counting node", () => {
  const report = explore(odometer);
  expect(report).toMatchObject({ states: 70_001, depth: 70_001, ended: "exhausted" });
  expect(report.sometimes[0]!.witness).toHaveLength(69_999);
});
