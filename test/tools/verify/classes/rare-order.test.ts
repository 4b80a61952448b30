// A class whose result depends on just one of the orders in which a collection can be filled. No sample of orders would find it.
import { expect, test } from "vitest";
import { verify } from "../../../../src/tools/verify/index.ts";
import { createRandom, Process, protocolOf } from "../../../../src/protocols/core/index.ts";

type Kind<T> = [make: () => T, add: (all: T, key: string) => unknown, list: (all: T) => string[]];
const kindOf = <T>(...kind: Kind<T>) => kind as unknown as Kind<object>;

class Holder {
  record: Record<string, number> | null = null;
}

const collections: Record<string, Kind<object>> = {
  Set: kindOf(
    () => new Set<string>(),
    (all, key) => all.add(key),
    (all) => [...all],
  ),
  Map: kindOf(
    () => new Map<string, number>(),
    (all, key) => all.set(key, 0),
    (all) => [...all.keys()],
  ),
  dictionary: kindOf(
    (): Record<string, number> => ({}),
    (all, key) => (all[key] = 0),
    Object.keys,
  ),
  "nested Set": kindOf(
    () => ({ in: [new Set<string>()] }),
    (all, key) => all.in[0]!.add(key),
    (all) => [...all.in[0]!],
  ),
  "nested record": kindOf(
    () => ({ in: {} as Record<string, number> }),
    (all, key) => (all.in[key] = 0),
    (all) => Object.keys(all.in),
  ),
  "record that begins with keys": kindOf(
    (): Record<string, number> => ({ y: 0, x: 0 }),
    (all, key) => (all[key] = 0),
    (all) => Object.keys(all).slice(2),
  ),
  "record in a Map": kindOf(
    () => new Map<number, Record<string, number>>(),
    (all, key) => all.set(1, { ...all.get(1), [key]: 0 }),
    (all) => Object.keys(all.get(1)!),
  ),
  "record in a helper object": kindOf(
    () => new Holder(),
    (all, key) => ((all.record ??= {})[key] = 0),
    (all) => Object.keys(all.record!),
  ),
};

/** The first keys arrive in a fixed order, and the last five in any. */
function modelOf(kind: string, order: readonly string[], forbidden: readonly string[]) {
  const [make, add, list] = collections[kind]!;
  class Collector extends Process<Collector> {
    all = make();
    count = 0;
    onStart() {
      for (const key of order.slice(0, -5)) this.onPut({ key });
    }
    onPut({ key }: { key: string }) {
      add(this.all, key);
      this.count++;
    }
    onRead() {
      if (this.count === order.length) this.decide(list(this.all).join() === forbidden.join());
    }
  }
  const requests = [...order.slice(-5).map((key) => ({ kind: "put", key })), { kind: "read" }];
  return {
    protocol: protocolOf(Collector, 1),
    nodes: 1,
    requests: requests.map((request) => ({ node: 0, request })),
    properties: [
      {
        name: "never that order",
        initial: false,
        observe: (seen: boolean, _: number, event: { decision?: unknown }) => seen || event.decision === true,
        violation: (seen: boolean) => (seen ? "it occurred" : null),
      },
    ],
  } as never;
}

const cases = Object.keys(collections).flatMap((kind) =>
  [2, 4, 5, 7, 10].map((size) => [kind, size] as const),
);

test.each(cases)("a %s of %d entries", async (kind, size) => {
  const order = createRandom(size, kind).shuffle("abcdefghij".split("").slice(0, size));
  expect((await verify(modelOf(kind, order, order))).outcome.kind).toBe("violated");
  const unreachable = size > 5 ? order.toReversed() : [...order, "z"];
  const { outcome, report } = await verify(modelOf(kind, order, unreachable));
  expect([outcome.kind, report.assumptions]).toEqual(["held", undefined]);
});
