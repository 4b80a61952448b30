import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import {
  dataKey,
  frozenCopy,
  hashOf,
  unfrozenCopy,
  PlainDataError,
  reversedCopy,
} from "../../../../src/protocols/core/index.ts";
import { Interner } from "../../../../src/engine/check/engine/collections.ts";
import { always } from "../../../support/always.ts";

const data = fc.jsonValue({ maxDepth: 3 });

describe("dataKey and hashOf", () => {
  test("dataKey does not depend on the order of keys", () => {
    expect(dataKey({ a: 1, b: [{ d: 2, c: 3 }] })).toBe(dataKey({ b: [{ c: 3, d: 2 }], a: 1 }));
  });

  test("dataKey is the same for a copy and differs for different data", async () => {
    await always(
      fc.property(data, data, (a, b) => {
        expect(dataKey(frozenCopy(a))).toBe(dataKey(a));
        expect(dataKey(unfrozenCopy(a))).toBe(dataKey(a));
        let isEqual = true;
        try {
          expect(plain(a)).toEqual(plain(b));
        } catch {
          isEqual = false;
        }
        expect(dataKey(a) === dataKey(b)).toBe(isEqual);
      }),
    );
  });

  test("dataKey distinguishes strings from numbers, null from undefined, and arrays from objects", () => {
    const distinct = [
      "1",
      1,
      "null",
      null,
      undefined,
      "undefined",
      [],
      {},
      [1, 2],
      [12],
      [[1], 2],
      { 0: 1 },
      1n,
      true,
    ];
    expect(new Set(distinct.map((value) => dataKey(value))).size).toBe(distinct.length);
  });

  test("dataKey treats an undefined field as missing, and -0 as 0", () => {
    expect(dataKey({ a: undefined })).toBe(dataKey({}));
    expect(dataKey(-0)).toBe(dataKey(0));
  });

  test.each([
    ["a Map", new Map()],
    ["a Set", new Set()],
    ["a function", () => 1],
    ["a Date", new Date(0)],
  ])("hashOf rejects %s", (what, value) => {
    expect(() => hashOf({ inside: [value] })).toThrow(PlainDataError);
    expect(() => hashOf({ inside: [value] })).toThrow(what);
  });

  test("dataKey rejects a circular object", () => {
    const loop: { self?: unknown } = {};
    loop.self = loop;
    expect(() => dataKey(loop)).toThrow("contains itself");
  });
});

test("Interner gives two values the same id exactly if their dataKey is the same", async () => {
  const leaf = fc.constantFrom<unknown>(0, -0, 1, 0.5, 2 ** 32, NaN, "", "0", null, undefined, true, 1n);
  const key = fc.constantFrom("a", "b", "0", "length", "constructor", "__proto__");
  const small = fc.anything({ values: [leaf], key, maxDepth: 2, maxKeys: 2 });
  await always(
    fc.property(fc.array(small, { maxLength: 40, size: "max" }), (values) => {
      const interner = new Interner();
      const all = [...values, ...values.map(reversedCopy), ...values.map(frozenCopy)];
      const texts = all.map((value) => dataKey(value));
      const different = [...new Set(texts)];
      expect(all.map((value) => interner.id(value))).toEqual(texts.map((text) => different.indexOf(text)));
    }),
  );
});

test("Interner gives different ids to strings whose hashes collide", () => {
  const seen = new Map<number, string>();
  let text = "";
  for (let count = 0; !seen.has(hashOf(text)); text = (count++ * 7_919).toString(36))
    seen.set(hashOf(text), text);
  const interner = new Interner();
  const other = seen.get(hashOf(text));
  expect([text, other, text, other].map((one) => interner.id(one))).toEqual([0, 1, 0, 1]);
});

/** -0 is 0 here, as everywhere in the checker. */
const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
