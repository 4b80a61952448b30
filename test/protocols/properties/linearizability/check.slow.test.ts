import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { keyValueHistory, withStaleRead } from "../../../../bench/histories.ts";
import {
  checkLinearizability,
  keyValueMap,
  ledger,
  type Call,
  type Counterexample,
  type KeyValueOperation,
  type KeyValueResult,
  type SequentialSpecification,
} from "../../../../src/protocols/properties/index.ts";
import { always } from "../../../support/always.ts";
import { histories, subjects } from "./histories.ts";

type KeyValueCall = Call<KeyValueOperation, KeyValueResult>;

const call = (
  client: number,
  operation: KeyValueOperation,
  [invokedAt, returnedAt]: readonly [number, number],
  result: KeyValueResult = "ok",
): KeyValueCall => ({ client, operation, invokedAt, returnedAt, result });
const put = (key: string, value: string) => ({ kind: "put", key, value }) as const;
const append = (key: string, value: string) => ({ kind: "append", key, value }) as const;
const get = (key: string) => ({ kind: "get", key }) as const;

function counterexampleOf(history: readonly KeyValueCall[]): Counterexample<KeyValueResult> {
  const verdict = checkLinearizability(history, keyValueMap);
  if (verdict.kind !== "not linearizable") throw new Error(`The history is ${verdict.kind}.`);
  return verdict.counterexample;
}

describe("a linearizability counterexample", () => {
  test("for a stale read gives the missed write, the result's source and the valid results", () => {
    const history = [
      call(0, put("road", "gravel"), [0, 1]),
      call(1, put("road", "tar"), [2, 3]),
      call(0, put("drain", "open"), [2, 9]),
      call(2, get("road"), [4, 5], "gravel"),
      call(1, put("road", "stone"), [6, 7]),
    ];
    expect(counterexampleOf(history)).toEqual({
      part: "road",
      calls: [1, 3],
      blamed: 3,
      couldReturn: ["tar"],
      sources: [0],
      needsOthers: false,
      isMinimal: true,
      explanation:
        'No order of the calls explains client 2\'s result: get road → "gravel". ' +
        'Completed before it was invoked: client 1, put road = "tar". ' +
        'Its result could come from client 0, put road = "gravel", ' +
        'but that call must have taken effect before client 1, put road = "tar". ' +
        'It could have returned "tar". ' +
        "The contradiction remains whether or not the other calls (2) took effect.",
    });
  });

  test("for a value that nobody wrote contains only the read", () => {
    const { calls, couldReturn } = counterexampleOf([
      call(0, put("road", "tar"), [0, 4]),
      call(1, get("road"), [1, 2], "gold"),
    ]);
    expect(calls).toEqual([1]);
    expect(new Set(couldReturn)).toEqual(new Set([null, "tar"]));
  });

  test("for two readers that disagree on the order of writes needs at least three calls", () => {
    const { calls, blamed } = counterexampleOf([
      call(0, put("road", "tar"), [0, 9]),
      call(1, put("road", "stone"), [0, 9]),
      call(2, get("road"), [1, 2], "tar"),
      call(3, get("road"), [1, 4], "stone"),
      call(2, get("road"), [5, 6], "stone"),
      call(3, get("road"), [7, 8], "tar"),
    ]);
    expect(calls).toContain(blamed);
    expect(blamed).toBe(5);
    expect(calls.length).toBeGreaterThanOrEqual(3);
  });
});

describe.each([10, 50])("10,000 calls of %i clients", (clients) => {
  const good = keyValueHistory({ calls: 10_000, clients, keys: 10 }, 1);

  test("are linearizable, in less than 100 steps a call", () => {
    const { kind, steps } = checkLinearizability(good, keyValueMap);
    expect(kind).toBe("linearizable");
    expect(steps).toBeLessThan(100 * good.length);
  });

  test.each([0.1, 0.5, 0.9])(
    "with one stale read at fraction %f shrink to a counterexample of at most 5 calls",
    (share) => {
      const bad = withStaleRead(good, share);
      const place = bad.findIndex((one, index) => one !== good[index]);
      const { calls, isMinimal } = counterexampleOf(bad);
      expect(calls).toContain(place);
      expect(calls.length).toBeLessThanOrEqual(5);
      expect(isMinimal).toBe(true);
    },
  );
});

/** The map without what it tells of its reads and states: appends in any order are then different states. */
const { isReadOnly: _reads, telling: _states, ...bareMap } = keyValueMap;

/** Twelve appends at once, and a read that no order of them explains: half a billion orders. */
const hard = (key: string): readonly KeyValueCall[] => [
  ...Array.from({ length: 12 }, (_, client) => call(client, append(key, `${client}.`), [0, 10])),
  call(12, get(key), [11, 12], "none of these"),
];

describe("checkLinearizability on hard histories", () => {
  test("finds a violation even if an earlier object is too hard to decide", () => {
    const easy = [call(20, put("easy", "1"), [0, 1]), call(20, get("easy"), [2, 3], null)];
    const verdict = checkLinearizability([...hard("hard"), ...easy], bareMap);
    expect(verdict).toMatchObject({ kind: "not linearizable", counterexample: { part: "easy" } });
    expect(verdict.steps).toBeLessThan(2_000);
  });

  test("returns unknown at maxSteps, and lists the undecided objects", () => {
    const easy = [call(20, put("easy", "1"), [0, 1]), call(20, get("easy"), [2, 3], "1")];
    const verdict = checkLinearizability([...hard("hard"), ...easy], bareMap, { maxSteps: 10_000 });
    expect(verdict).toMatchObject({ kind: "unknown", undecided: ["hard"] });
    expect(verdict.steps).toBeLessThanOrEqual(10_100);
  });

  test("needs fewer than 200,000 steps with the hints of keyValueMap", () => {
    expect(checkLinearizability(hard("hard"), keyValueMap).steps).toBeLessThan(200_000);
  });

  test("decides 100 concurrent puts followed by a read", () => {
    const puts = (told: string): readonly KeyValueCall[] => [
      ...Array.from({ length: 100 }, (_, client) =>
        call(client, put("road", String(client)), [client, 1_000]),
      ),
      call(100, get("road"), [1_001, 1_002], told),
    ];
    expect(checkLinearizability(puts("7"), keyValueMap).kind).toBe("linearizable");
    expect(checkLinearizability(puts("stone"), keyValueMap).kind).toBe("not linearizable");
  });

  test("decides 50 concurrent appends that are read in reverse order", () => {
    const clients = Array.from({ length: 50 }, (_, client) => client);
    const appends = clients.map((client) => call(client, append("road", `${client}.`), [client, 1_000]));
    const told = clients.toReversed().map((client) => `${client}.`);
    const read = (text: string): KeyValueCall => call(50, get("road"), [1_001, 1_002], text);
    expect(checkLinearizability([...appends, read(told.join(""))], keyValueMap).kind).toBe("linearizable");
    const one = counterexampleOf([...appends, read(told.slice(1).join(""))]);
    expect(one.calls.length).toBeLessThanOrEqual(5);
  });
});

test.each(subjects.map((subject) => [subject.specification.name, subject] as const))(
  "%s: the specification's optional hints do not change the verdict",
  async (_, subject) => {
    const { name, initial, outcomes, partition } = subject.specification;
    const bare: SequentialSpecification<unknown, unknown, unknown> = {
      name,
      initial,
      outcomes,
      ...(partition && { partition }),
    };
    await always(
      fc.property(histories(subject, 14), (history) => {
        const verdict = checkLinearizability(history, subject.specification);
        expect(checkLinearizability(history, bare).kind).toBe(verdict.kind);
      }),
      500,
    );
  },
);

describe("checkLinearizability rejects", () => {
  test("a call that returns before it is invoked", () => {
    expect(() =>
      checkLinearizability([call(3, get("road"), [5, 4], null)], keyValueMap),
    ).toThrowErrorMatchingInlineSnapshot(
      `[RangeError: history[0], a call of client 3, lasts from 5 to 4: invokedAt must be a finite number, and returnedAt either null or a finite number that is not smaller.]`,
    );
  });

  test("a maxSteps of 0", () => {
    expect(() => checkLinearizability([], keyValueMap, { maxSteps: 0 })).toThrow(
      "maxSteps must be at least 1; got 0.",
    );
  });
});

test("checkLinearizability returns unknown when goOn returns false", () => {
  const history = [call(0, append("a", "x"), [0, 1]), call(0, get("a"), [2, 3], "x")];
  expect(checkLinearizability(history, keyValueMap, { goOn: () => false }).kind).toBe("unknown");
  expect(checkLinearizability(history, keyValueMap, { goOn: () => true }).kind).toBe("linearizable");
});

test("an empty history is linearizable", () => {
  expect(checkLinearizability([], keyValueMap)).toEqual({ kind: "linearizable", steps: 0, order: [] });
});

test("if many calls together contradict a result, the explanation cites the nearest one", () => {
  const deposits = Array.from({ length: 20 }, (_, nth) => ({
    client: nth,
    operation: { kind: "deposit", account: "Kurla", amount: 1 } as const,
    invokedAt: 2 * nth,
    returnedAt: 2 * nth + 1,
    result: "ok" as const,
  }));
  const balance = { kind: "balance", account: "Kurla" } as const;
  const wrong = { client: 20, operation: balance, invokedAt: 40, returnedAt: 41, result: 19 };
  const verdict = checkLinearizability([...deposits, wrong], ledger());
  expect(verdict).toMatchObject({
    counterexample: {
      calls: [19, 20],
      blamed: 20,
      couldReturn: [20],
      needsOthers: true,
      explanation:
        "No order of the calls explains client 20's result: balance of Kurla → 19. " +
        "The result would be valid without this call: client 19, deposit 1 to Kurla. " +
        "It could have returned 20. This depends on the results of all calls up to that point.",
    },
  });
});
