import { isDeepStrictEqual } from "node:util";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { compareData, dataKey, orderedKey, sameData } from "../../../../src/protocols/core/index.ts";
import { always } from "../../../support/always.ts";

/** Removes the differences that do not count, so that Node's own comparison can serve as the reference. */
function normal(data: unknown): unknown {
  if (typeof data !== "object" || data === null) return data === 0 ? 0 : data;
  if (Array.isArray(data)) return Array.from(data, normal);
  if (data instanceof Set) return new Set([...data].map(normal));
  if (data instanceof Map) return new Map([...data].map(([key, value]) => [normal(key), normal(value)]));
  const fields = Object.entries(data).filter(([, value]) => value !== undefined);
  return { fields: new Map(fields.map(([key, value]) => [key, normal(value)])) };
}

const small = fc.anything({
  values: [fc.constantFrom<unknown>(0, -0, 1, NaN, "1", null, undefined, 1n)],
  key: fc.constantFrom("a", "constructor", "__proto__"),
  maxDepth: 2,
  maxKeys: 2,
  withMap: true,
  withSet: true,
  withNullPrototype: true,
});

test("sameData, dataKey and compareData agree with Node's deep equality", async () => {
  let equalObjects = 0;
  await always(
    fc.property(fc.array(small, { minLength: 12, maxLength: 12 }), (values) => {
      for (const [a, b] of values.flatMap((one) => values.map((other) => [one, other]))) {
        const isEqual = isDeepStrictEqual(normal(a), normal(b));
        if (isEqual && a !== b && typeof a === "object") equalObjects++;
        const answers = [sameData(a, b), dataKey(a) === dataKey(b), compareData(a, b) === 0];
        if (answers.some((answer) => answer !== isEqual)) return false;
      }
      return true;
    }),
  );
  expect(equalObjects).toBeGreaterThan(100);
});

test("an instance with private fields equals only itself, unless it has a toJSON", () => {
  class Secret {
    readonly #value: number;
    constructor(value: number) {
      this.#value = value;
    }
    read(): number {
      return this.#value;
    }
  }
  class Disclosed extends Secret {
    toJSON(): number {
      return this.read();
    }
  }
  const one = new Secret(1);
  expect([one, new Secret(2)].map((other) => sameData([one], [other]))).toEqual([true, false]);
  expect(dataKey(one)).not.toBe(dataKey(new Secret(2)));
  expect([1, 2].map((value) => sameData(new Disclosed(1), new Disclosed(value)))).toEqual([true, false]);
});

test("orderedKey tells apart two Sets with the same members in another order", () => {
  const [one, other] = [new Set([1, 2]), new Set([2, 1])];
  expect([dataKey, orderedKey].map((keyOf) => keyOf(one) === keyOf(other))).toEqual([true, false]);
});

test("compareData keeps the order in which released versions have stored sets", () => {
  expect([[1], [1, true], "a", 10, 9, null].toSorted(compareData)).toEqual([
    "a",
    10,
    9,
    [1, true],
    [1],
    null,
  ]);
});
