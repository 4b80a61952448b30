import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  checkLinearizability,
  fifoQueue,
  register,
  transactions,
  type Call,
  type History,
  type LinearizabilityVerdict,
  type QueueOperation,
  type QueueResult,
  type RegisterOperation,
  type RegisterResult,
  type SequentialSpecification,
  type Transaction,
  type TransactionStep,
} from "../../../../src/protocols/properties/index.ts";
import { always } from "../../../support/always.ts";
import { isAllowed, keepsRealTime } from "./brute-force.ts";

/** The same specification without its shortcut: the checker always has to search. */
const searched = <State, Operation, Result>(
  specification: SequentialSpecification<State, Operation, Result>,
): SequentialSpecification<State, Operation, Result> => ({
  ...specification,
  shortcut: () => "does not apply",
});

/**
 * A specification's shortcut gives the same verdict as the search, and the order that it finds is one. Returns the share of the
 * histories that got each verdict.
 */
async function agreesWithTheSearch<State, Operation, Result>(
  histories: fc.Arbitrary<History<Operation, Result>>,
  specification: SequentialSpecification<State, Operation, Result>,
): Promise<Readonly<Record<LinearizabilityVerdict<unknown>["kind"], number>>> {
  const verdicts = { linearizable: 0, "not linearizable": 0, unknown: 0 };
  const slow = searched(specification);
  const tried = await always(
    fc.property(histories, (history) => {
      const verdict = checkLinearizability(history, specification);
      expect(verdict.kind).toBe(checkLinearizability(history, slow).kind);
      verdicts[verdict.kind]++;
      if (verdict.kind !== "linearizable") return;
      const order = verdict.order.map(({ call }) => history[call]!);
      expect(history.filter((call) => call.returnedAt !== null && !order.includes(call))).toEqual([]);
      expect(keepsRealTime(order) && isAllowed(order, slow)).toBe(true);
    }),
    3_000,
  );
  for (const kind of Object.keys(verdicts) as (keyof typeof verdicts)[]) verdicts[kind] /= tried;
  return verdicts;
}

type Registered = History<RegisterOperation<number>, RegisterResult<number>>;

/** Each write has a value of its own; reads and compare-and-sets return what a register may have held then, or later. */
const registerHistories: fc.Arbitrary<Registered> = fc
  .array(
    fc.record({
      kind: fc.constantFrom("write", "write", "read", "read", "read", "cas"),
      invokedAt: fc.integer({ min: 0, max: 30 }),
      lasts: fc.integer({ min: 0, max: 10 }),
      isPending: fc.constantFrom(false, false, true),
      happened: fc.boolean(),
      slip: fc.constantFrom(0, 0, 0, 0, 0, 6, -4),
    }),
    { minLength: 3, maxLength: 14, size: "max" },
  )
  .map((drafts) => {
    const at = (draft: (typeof drafts)[number]): number =>
      draft.invokedAt + (draft.isPending ? 2 : 1) * (draft.lasts / 2) + draft.slip;
    let held = 0;
    const calls = new Map<object, Call<RegisterOperation<number>, RegisterResult<number>>>();
    for (const draft of drafts.toSorted((a, b) => at(a) - at(b))) {
      const value = drafts.indexOf(draft) + 1;
      const { kind, invokedAt, isPending, happened, lasts } = draft;
      const operation: RegisterOperation<number> =
        kind === "read"
          ? { kind }
          : kind === "write"
            ? { kind, value }
            : { kind: "cas", expected: held, value };
      const result = kind === "read" ? held : kind === "write" ? "ok" : true;
      if (kind !== "read" && (!isPending || happened)) held = value;
      const call = { client: value, operation, invokedAt };
      calls.set(
        draft,
        isPending ? { ...call, returnedAt: null } : { ...call, returnedAt: invokedAt + lasts, result },
      );
    }
    return drafts.map((draft) => calls.get(draft)!);
  });

describe("the fast path for a register with unique writes", () => {
  it("agrees with the general search, and returns a valid order", async () => {
    const verdicts = await agreesWithTheSearch(registerHistories, register(0));
    expect(verdicts.linearizable).toBeGreaterThan(0.1);
    expect(verdicts["not linearizable"]).toBeGreaterThan(0.1);
    expect(verdicts.unknown).toBe(0);
  });

  it("lists the same valid results for a wrong read as the general search", async () => {
    let count = 0;
    await always(
      fc.property(registerHistories, (history) => {
        const [quick, slow] = [register(0), searched(register(0))].map((by) => {
          const verdict = checkLinearizability(history, by);
          return verdict.kind === "not linearizable" ? verdict.counterexample : null;
        });
        // Of two calls that are wrong by themselves, each may be blamed.
        fc.pre(quick !== null && quick?.blamed === slow?.blamed);
        const [some, same] = [quick?.couldReturn ?? null, slow?.couldReturn ?? null];
        fc.pre(some !== null && same !== null);
        expect(new Set(some)).toEqual(new Set(same));
        if (some.length > 1) count++;
      }),
      300,
    );
    expect(count).toBeGreaterThan(30);
  });

  /** `writes` calls that never return, then reads of some of them, one after the other. */
  const partitioned = (writes: number, read: readonly number[]): Registered => [
    ...Array.from({ length: writes }, (_, nth) => ({
      client: nth,
      operation: { kind: "write" as const, value: nth + 1 },
      invokedAt: nth,
      returnedAt: null,
    })),
    ...read.map((result, nth) => ({
      client: writes,
      operation: { kind: "read" as const },
      invokedAt: writes + 2 * nth,
      returnedAt: writes + 2 * nth + 1,
      result,
    })),
  ];

  it("handles hundreds of writes with unknown outcomes", () => {
    const some = Array.from({ length: 400 }, (_, nth) => 800 - 2 * nth);
    expect(checkLinearizability(partitioned(800, some), register(0)).kind).toBe("linearizable");
    const verdict = checkLinearizability(partitioned(800, [...some, 700]), register(0));
    expect(verdict).toMatchObject({ kind: "not linearizable" });
    expect(
      checkLinearizability(partitioned(40, [3, 5, 3]), searched(register(0)), { maxSteps: 1_000 }).kind,
    ).toBe("unknown");
  });
});

type Queued = Call<QueueOperation<number>, QueueResult<number>>;

/** Each item is different. Dequeues return what a queue may have given them then, or a little later. */
const queueHistories: fc.Arbitrary<readonly Queued[]> = fc
  .array(
    fc.record({
      isEnqueue: fc.boolean(),
      invokedAt: fc.integer({ min: 0, max: 30 }),
      lasts: fc.integer({ min: 0, max: 12 }),
      isPending: fc.constantFrom(false, false, true),
      happened: fc.boolean(),
      slip: fc.constantFrom(0, 0, 0, 7, -5),
    }),
    { minLength: 3, maxLength: 13, size: "max" },
  )
  .map((drafts) => {
    const at = ({ invokedAt, lasts, slip }: (typeof drafts)[number]): number => invokedAt + lasts / 2 + slip;
    const items: number[] = [];
    return drafts
      .toSorted((a, b) => at(a) - at(b))
      .flatMap(({ isEnqueue, invokedAt, lasts, isPending, happened }, client): readonly Queued[] => {
        const operation: QueueOperation<number> = isEnqueue
          ? { kind: "enqueue", queue: "", item: client }
          : { kind: "dequeue", queue: "" };
        const call = { client, operation, invokedAt };
        const hasEffect = !isPending || happened;
        if (isEnqueue && hasEffect) items.push(client);
        const taken = isEnqueue || !hasEffect ? undefined : items.shift();
        if (isPending) return [{ ...call, returnedAt: null }];
        if (!isEnqueue && taken === undefined) return [];
        return [{ ...call, returnedAt: invokedAt + lasts, result: isEnqueue ? "ok" : taken! }];
      });
  });

describe("the fast path for a queue of unique items", () => {
  it("agrees with the general search, and returns a valid order", async () => {
    const verdicts = await agreesWithTheSearch(queueHistories, fifoQueue<number>());
    expect(verdicts["linearizable"]).toBeGreaterThan(0.1);
    expect(verdicts["not linearizable"]).toBeGreaterThan(0.05);
  });

  it("handles 200 dequeues with unknown outcomes", () => {
    const enqueue = (item: number): Queued => ({
      client: item,
      operation: { kind: "enqueue", queue: "", item },
      invokedAt: 10 * item,
      returnedAt: 10 * item + 5,
      result: "ok",
    });
    const lost = (nth: number): Queued => ({
      client: 1_000 + nth,
      operation: { kind: "dequeue", queue: "" },
      invokedAt: 10 * nth,
      returnedAt: null,
    });
    const last: Queued = {
      client: 2_000,
      operation: { kind: "dequeue", queue: "" },
      invokedAt: 5_000,
      returnedAt: 5_001,
      result: 200,
    };
    const history = (count: number): readonly Queued[] => [
      ...Array.from({ length: 300 }, (_, item) => enqueue(item)),
      ...Array.from({ length: count }, (_, nth) => lost(nth)),
      last,
    ];
    // 200 items are gone before item 200 is taken, so that many dequeues must have taken them.
    expect(checkLinearizability(history(200), fifoQueue<number>())).toMatchObject({ kind: "linearizable" });
    expect(checkLinearizability(history(199), fifoQueue<number>())).toMatchObject({
      kind: "not linearizable",
    });
  });
});

type Committed = Call<Transaction, readonly TransactionStep[]>;

const specification = transactions(false);

interface Lists {
  readonly x: readonly number[];
  readonly y: readonly number[];
}

const after = ({ x, y }: Lists, steps: readonly TransactionStep[]): Lists => {
  const appendedTo = (list: string): readonly number[] =>
    steps.flatMap(([kind, key, value]) => (kind === "append" && key === list ? [value as number] : []));
  return { x: [...x, ...appendedTo("x")], y: [...y, ...appendedTo("y")] };
};

/** The steps with what they read. */
const stepsOn = (lists: Lists, steps: readonly TransactionStep[]): readonly TransactionStep[] =>
  steps.map((step, nth): TransactionStep => {
    const [kind, key] = step;
    if (kind === "append") return step;
    const read = after(lists, steps.slice(0, nth))[key as keyof Lists];
    return [kind, key, read.length === 0 ? null : read];
  });

/** Transactions of one to three steps on two lists. Reads return what a list may have held then, or a little later. */
const transactionHistories: fc.Arbitrary<readonly Committed[]> = fc
  .array(
    fc.record({
      steps: fc.array(fc.record({ isAppend: fc.boolean(), key: fc.constantFrom("x", "y") }), {
        minLength: 1,
        maxLength: 3,
      }),
      invokedAt: fc.integer({ min: 0, max: 30 }),
      lasts: fc.integer({ min: 0, max: 14 }),
      isPending: fc.constantFrom(false, false, true),
      happened: fc.boolean(),
      slip: fc.constantFrom(0, 0, 0, 0, 0, 8, -6),
      isTorn: fc.constantFrom(false, false, false, false, false, false, true),
    }),
    { minLength: 3, maxLength: 10, size: "max" },
  )
  .map((drafts) => {
    const at = ({ invokedAt, lasts, slip }: (typeof drafts)[number]): number => invokedAt + lasts / 2 + slip;
    let held: Lists = { x: [], y: [] };
    let earlier = held;
    return drafts
      .toSorted((a, b) => at(a) - at(b))
      .map(({ steps: drawn, invokedAt, lasts, isPending, happened, isTorn }, client): Committed => {
        const steps = drawn.map(({ isAppend, key }, nth): TransactionStep =>
          isAppend ? ["append", key, 10 * client + nth] : ["r", key, null],
        );
        // A torn transaction has read what the one before has read.
        const result = stepsOn(isTorn ? earlier : held, steps);
        earlier = held;
        if (!isPending || happened) held = after(held, steps);
        const call = { client, operation: { steps }, invokedAt };
        return isPending ? { ...call, returnedAt: null } : { ...call, returnedAt: invokedAt + lasts, result };
      });
  });

describe("the fast path for list-append transactions with unique elements", () => {
  it("agrees with the general search, and returns a valid order", async () => {
    const verdicts = await agreesWithTheSearch(transactionHistories, specification);
    expect(verdicts["linearizable"]).toBeGreaterThan(0.05);
    expect(verdicts["not linearizable"]).toBeGreaterThan(0.05);
  });
});
