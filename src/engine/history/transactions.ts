import {
  transactions,
  type SequentialSpecification,
  type Transaction,
  type TransactionStep,
  canonicalKey,
} from "../../protocols/properties/index.ts";
import { nameIn, textOf } from "./edn.ts";
import { wrongLine, type AnySpecification, type Judged, type Recorded } from "./objects.ts";

export function transactionsIn(operations: readonly Recorded[]): Omit<Judged, "object"> {
  const isByKey = operations.every(({ value }) => Array.isArray(value) && value.length === 1);
  return {
    specification: beginningAsRead(transactions(isByKey), operations) as object as AnySpecification,
    effectsOf({ value, line, end }) {
      const steps = stepsIn(value, line);
      if (end === null) return [{ operation: { steps } }];
      const result = stepsIn(end.value, end.line);
      const isSame =
        result.length === steps.length &&
        result.every(([kind, key], nth) => kind === steps[nth]![0] && key === steps[nth]![1]);
      if (!isSame)
        throw wrongLine(
          end.line,
          `the completed transaction has different steps from its invocation on line ${line}`,
        );
      return [{ operation: { steps }, result }];
    },
  };
}

export const isTransaction = (value: unknown): value is readonly (readonly unknown[])[] =>
  Array.isArray(value) && value.length > 0 && value.every((step) => Array.isArray(step) && step.length === 3);

/** The step names used by Elle and by Knossos. */
const stepKinds: ReadonlyMap<string, TransactionStep[0]> = new Map([
  ["append", "append"],
  ["r", "r"],
  ["read", "r"],
  ["w", "w"],
  ["write", "w"],
]);

function stepsIn(value: unknown, line: number): readonly TransactionStep[] {
  if (!isTransaction(value))
    throw wrongLine(
      line,
      `a transaction must be a list such as [[:append 1 2] [:r 3 nil]]; got ${textOf(value)}`,
    );
  return value.map(([name, key, held]) => {
    const kind = stepKinds.get(nameIn(name));
    if (kind === undefined)
      throw wrongLine(
        line,
        `a step of a transaction must be :append, :r (read) or :w (write); got ${textOf(name)}`,
      );
    // Reading an empty list is the same as reading a missing key.
    return [kind, textOf(key), Array.isArray(held) && held.length === 0 && kind !== "append" ? null : held];
  });
}

type Held = Readonly<Record<string, unknown>>;
type Transactions = SequentialSpecification<Held, Transaction, readonly TransactionStep[]>;

/**
 * A Knossos multi-register starts with values that its history does not record. Each key may therefore start with any
 * value that was read before the first write of that key completed.
 */
function beginningAsRead(specification: Transactions, operations: readonly Recorded[]): Transactions {
  const first = firstValues(operations);
  const known = [...first].flatMap(([key, [value, ...others]]) =>
    others.length === 0 ? [[key, value]] : [],
  );
  const beginning: Held = Object.fromEntries(known);
  if (known.length === first.size) return { ...specification, initial: () => beginning };
  const { name, partition, describe, outcomes } = specification;
  const open = (held: Held, { steps }: Transaction): string | undefined =>
    steps.map(([, key]) => key).find((key) => !Object.hasOwn(held, key) && first.has(key));
  const possible = (held: Held, transaction: Transaction): ReturnType<typeof outcomes> => {
    const key = open(held, transaction);
    if (key === undefined) return outcomes(held, transaction);
    return first.get(key)!.flatMap((value) => possible({ ...held, [key]: value }, transaction));
  };
  return {
    name,
    initial: () => beginning,
    outcomes: possible,
    ...(partition && { partition }),
    ...(describe && { describe }),
  };
}

/** The possible initial values of each key. */
function firstValues(operations: readonly Recorded[]): ReadonlyMap<string, readonly unknown[]> {
  const steps = operations.flatMap(({ at, value, end }) => {
    const told = end?.value ?? value;
    if (!isTransaction(told)) return [];
    const until = end?.at ?? Infinity;
    return told.map(([name, key, held]) => ({ kind: nameIn(name), key: textOf(key), held, from: at, until }));
  });
  /** The earliest completion of a write to each key, and the earliest invocation of a write of each value. */
  const ended = new Map<string, number>();
  const begun = new Map<unknown, number>();
  for (const { kind, key, held, from, until } of steps) {
    if (kind !== "write") continue;
    const value = canonicalKey([key, held]);
    ended.set(key, Math.min(until, ended.get(key) ?? Infinity));
    begun.set(value, Math.min(from, begun.get(value) ?? Infinity));
  }
  const first = new Map<string, Map<unknown, unknown>>();
  const certain = new Map<string, readonly unknown[]>();
  for (const { kind, key, held, from, until } of steps) {
    if (kind !== "read" || until === Infinity || from > (ended.get(key) ?? Infinity)) continue;
    const value = canonicalKey([key, held]);
    first.set(key, (first.get(key) ?? new Map()).set(value, held));
    if (until < (begun.get(value) ?? Infinity)) certain.set(key, [held]);
  }
  return new Map([...first].map(([key, values]) => [key, certain.get(key) ?? [...values.values()]]));
}
