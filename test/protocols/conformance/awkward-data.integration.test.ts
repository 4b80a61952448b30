/** Every runtime either treats each of these values correctly, or rejects it and names the field. */
import { describe, expect, it } from "vitest";
import { OwnClasses, plainData, revived } from "../../../src/judge/core/plain-data.ts";
import { explore } from "../../../src/engine/check/index.ts";
import { guardedServer } from "../../../src/engine/rounds/guard.ts";
import { simulate } from "../../../src/engine/sim/index.ts";
import { sameData, type Protocol, type ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { agreementOn, checkLinearizability, register } from "../../../src/protocols/properties/index.ts";

class Coin {
  readonly side: number;
  constructor(side: number) {
    this.side = side;
  }
}

const withHole = (last: number): unknown[] => Object.assign([], { 1: last });
const withoutPrototype = (fields: object): object => Object.assign(Object.create(null), fields);

/** A value, one that equals it, one that does not, and what the searches reject it as if it is not plain data. */
const table: readonly (readonly [
  name: string,
  value: unknown,
  equal: unknown,
  other: unknown,
  rejected?: string,
])[] = [
  [
    "a Map",
    new Map(Object.entries({ a: 1, b: 2 })),
    new Map(Object.entries({ b: 2, a: 1 })),
    new Map([["a", 2]]),
    "a Map",
  ],
  ["a Set", new Set([1, 2]), new Set([2, 1]), new Set([1, 3]), "a Set"],
  ["an undefined field", { a: 1, b: undefined }, { a: 1 }, { a: 1, b: null }],
  ["the key constructor", { constructor: { a: 1 } }, { constructor: { a: 1 } }, { constructor: { a: 2 } }],
  ["an object without a prototype", withoutPrototype({ a: 1 }), { a: 1 }, withoutPrototype({ a: 2 })],
  ["NaN", [NaN], [NaN], [null], "NaN"],
  ["-0", [-0], [0], [1]],
  ["an array with a hole", withHole(1), [undefined, 1], [null, 1], "an array with holes"],
  ["reordered keys", { a: 1, b: 2 }, { b: 2, a: 1 }, { a: 2, b: 1 }],
  ["an instance of a class", new Coin(1), new Coin(1), new Coin(2), "a Coin"],
];

/** Each of two nodes decides one of the values, in the field `chosen`. */
const deciding = (...values: readonly unknown[]): Protocol<ProtocolTypes> => ({
  name: "two decisions",
  initial: () => null,
  step: (state, { kind }, { self }) => ({
    state,
    effects: kind === "start" ? [{ kind: "decide", decision: { chosen: values[self] } }] : [],
  }),
});

describe.each(
  table.map(([name, value, equal, other, rejected]) => ({ name, value, equal, other, rejected })),
)("equality of unusual data: $name", ({ value, equal, other, rejected }) => {
  const setupWith = (second: unknown) => ({
    protocol: deciding(value, second),
    nodes: 2,
    properties: [agreementOn((decision) => decision)],
  });

  /** Asserts that a runtime tells the values apart correctly, or rejects them if it is one for plain data. */
  function expectOf(areEqual: (second: unknown) => boolean, rejectedAs?: string): void {
    if (rejectedAs === undefined) expect([equal, other].map(areEqual)).toEqual([true, false]);
    else expect(() => areEqual(other)).toThrow(new RegExp(`${rejectedAs}.* at \`[\\w.]*chosen`));
  }

  it("in sameData", () => expectOf((second) => sameData(value, second)));

  it("in the simulator's check of agreement", () =>
    expectOf((second) => simulate({ ...setupWith(second), seed: 1 }).violation === null));

  it("in the model checker", () =>
    expectOf((second) => explore(setupWith(second)).violation === null, rejected));

  it("in the round-based search", () => {
    const stateOf = (chosen: unknown) =>
      guardedServer({ ...deciding(), initial: () => ({ chosen }) }, 1, 1).initial(0);
    expectOf((second) => sameData(stateOf(value), stateOf(second)), rejected);
  });

  it("after serialisation between a solution and the judge", () => {
    const classes = new OwnClasses();
    const sent = (data: unknown) => revived(plainData(data, classes), { classes });
    expectOf((second) => sameData(sent(value), sent(second)));
  });

  const writeThenRead = (result: unknown) => [
    { client: 0, operation: { kind: "write" as const, value }, invokedAt: 0, returnedAt: 1, result: "ok" },
    { client: 1, operation: { kind: "read" as const }, invokedAt: 2, returnedAt: 3, result },
  ];

  it("as the value of a register", () =>
    expectOf(
      (second) =>
        checkLinearizability(writeThenRead(second), register<unknown>(other)).kind === "linearizable",
    ));

  it("as the state of a specification without shortcuts", () => {
    const { name, initial, outcomes } = register<unknown>(other);
    expectOf(
      (second) =>
        checkLinearizability(writeThenRead(second), { name, initial, outcomes }).kind === "linearizable",
    );
  });
});

it("checkLinearizability respects the order of a Set that a specification uses as a queue", () => {
  const queue = {
    name: "queue",
    initial: () => new Set<string>(),
    outcomes: (state: Set<string>, item: string | null) =>
      item === null
        ? [{ state, result: [...state][0] }]
        : [{ state: new Set([...state, item]), result: "ok" }],
  };
  const verdictWith = (head: string) =>
    checkLinearizability(
      [
        { client: 0, operation: "a", invokedAt: 0, returnedAt: 1, result: "ok" },
        { client: 1, operation: "b", invokedAt: 0, returnedAt: 1, result: "ok" },
        { client: 2, operation: null, invokedAt: 2, returnedAt: 3, result: head },
      ],
      queue,
    ).kind;
  expect(["a", "b", "c"].map(verdictWith)).toEqual(["linearizable", "linearizable", "not linearizable"]);
});

it("a violation of agreement shows the contents of both Sets", () => {
  const protocol = deciding(new Set([1]), new Set([2]));
  const { violation } = simulate({
    protocol,
    nodes: 2,
    seed: 1,
    properties: [agreementOn((decision) => decision)],
  });
  expect(JSON.stringify(violation)).toMatch(/Set\W+2\W.*Set\W+1\W/);
});
