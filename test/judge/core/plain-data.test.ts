import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { NotPlainData, OwnClasses, plainData, revived } from "../../../src/judge/core/plain-data.ts";
import { dataKey } from "../../../src/protocols/core/index.ts";
import { always } from "../../support/always.ts";

const nested = (depth: number): unknown => {
  let value: unknown = 1;
  for (let level = 0; level < depth; level++) value = [value];
  return value;
};

const cyclic: { self?: unknown } = {};
cyclic.self = cyclic;

/** Whatever a state may hold. Fields that are undefined do not count, and neither does the sign of 0. */
const states = fc.anything({
  values: [
    fc.string(),
    fc.integer(),
    fc.boolean(),
    fc.bigInt(),
    fc.constantFrom(null, undefined, NaN, Infinity, -Infinity),
  ],
  key: fc.string().filter((key) => key !== "__proto__"),
  withMap: true,
  withSet: true,
  withNullPrototype: true,
  withSparseArray: true,
});

/** As it comes out of the sandbox, and goes back into it. */
const roundTrip = (value: unknown, classes = new OwnClasses()): unknown =>
  revived(JSON.parse(JSON.stringify(plainData(value, classes))), { classes });

describe("a solution's state, encoded by plainData", () => {
  it("round-trips through JSON and `revived`", async () => {
    await fc.assert(
      fc.property(
        states.filter((value) => value !== undefined),
        (value) => {
          expect(roundTrip(value)).toEqual(value);
        },
      ),
      { seed: 1 },
    );
  });

  it("has distinct dataKeys for similar values, such as [], {} and an empty Map", () => {
    const text = (value: unknown): string => dataKey(plainData(value));
    const states = [[], {}, new Map(), new Set(), new Set([1]), [1], [undefined], [,], [null], [NaN], [5n]]; // oxlint-disable-line no-sparse-arrays
    expect(new Set(states.map(text)).size).toBe(states.length);
  });

  it("keeps the insertion order of a Map", () => {
    const queue = new Map([
      ["second", 2],
      ["first", 1],
    ]);
    expect([...(roundTrip(queue) as typeof queue).keys()]).toEqual(["second", "first"]);
  });

  it("is revived with its class, its methods and numeric Map keys", () => {
    class Votes {
      readonly byNode: ReadonlyMap<number, string>;
      constructor(votes: Iterable<readonly [number, string]>) {
        this.byNode = new Map(votes);
      }
      get count(): number {
        return this.byNode.size;
      }
      of(node: number): string | undefined {
        return this.byNode.get(node);
      }
    }
    const votes = roundTrip([new Votes([[226, "drains"]])]) as readonly [Votes];
    expect(votes[0]).toBeInstanceOf(Votes);
    expect(votes[0].of(226)).toBe("drains");
    expect(votes[0].count).toBe(1);
    // An exercise may read it as a field.
    expect(plainData(votes, new OwnClasses())).toMatchObject([{ count: 1 }]);
  });
});

describe("plainData", () => {
  it("equals a JSON round trip for any JSON value", async () => {
    const data = fc.jsonValue().filter((value) => !JSON.stringify(value).includes("__proto__"));
    await always(
      fc.property(data, (value) => {
        expect(plainData(value)).toEqual(JSON.parse(JSON.stringify(value)));
      }),
    );
  });

  it("returns a deep copy", () => {
    const value = { votes: [1, 2] };
    const copy = plainData(value);
    value.votes.push(3);
    expect(copy).toEqual({ votes: [1, 2] });
  });

  it("leaves out fields that are undefined, as JSON does", () => {
    expect(plainData({ a: 1, b: undefined })).toEqual({ a: 1 });
  });

  it("evaluates getters", () => {
    const votes = {
      get count() {
        return 1;
      },
    };
    expect(plainData({ votes })).toEqual({ votes: { count: 1 } });
  });

  it.each<readonly [what: string, value: unknown, problem: string | RegExp]>([
    [
      "an instance of a built-in class",
      { at: new URL("http://a") },
      "has an instance of the unsupported class URL at at",
    ],
    ["a date", [new Date(0)], /^has an instance of the unsupported class Date/],
    ["bytes", new Uint8Array(3), /^has an instance of the unsupported class Uint8Array/],
    ["a boxed number", Object(1), /^has an instance of the unsupported class Number/],
    [
      "an object of an anonymous class",
      Object.create({}),
      /^has an instance of the unsupported class anonymous/,
    ],
    ["a function", { toJSON: () => 1 }, "has a function at toJSON"],
    ["a symbol", [Symbol("x")], /^has a symbol at/],
    ["undefined", undefined, "is undefined"],
    ["too many levels", nested(70), /^is nested more than 60 levels deep/],
    ["a cyclic value", cyclic, /or contains itself$/],
    ["too many items", Array.from({ length: 30_000 }, () => 0), "has more than 20000 items"],
    [
      "too many items across nested arrays",
      Array.from({ length: 200 }, () => Array(200).fill(0)),
      "has more than 20000 items",
    ],
    ["a field called __proto__", JSON.parse('{"__proto__": 1}'), "has a field called __proto__ at the top"],
  ])("rejects %s", (_, value, problem) => {
    const encode = (): unknown => plainData(value);
    expect(encode).toThrow(NotPlainData);
    expect(encode).toThrow(problem);
  });

  it("reads each property only once, so that a proxy cannot change its answer", () => {
    const looks: Record<string, number> = {};
    const liar = new Proxy(
      { round: 1 },
      {
        get(target, key) {
          looks[String(key)] = (looks[String(key)] ?? 0) + 1;
          return Reflect.get(target, key) as unknown;
        },
      },
    );
    expect(plainData(liar)).toEqual({ round: 1 });
    expect(looks).toEqual({ round: 1 });
  });
});
