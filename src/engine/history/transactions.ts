import {
  transactions,
  type SequentialSpecification,
  type Transaction,
  type TransactionStep,
  canonicalKey,
} from "../../protocols/properties/index.ts";
import { nameIn, textOf } from "./edn.ts";
import { lineError, type AnySpecification, type ObjectChecker, type Recorded } from "./objects.ts";

export function transactionsIn(operations: readonly Recorded[]): Omit<ObjectChecker, "object"> {
  const isByKey = operations.every(({ value }) => Array.isArray(value) && value.length === 1);
  return {
    specification: withInferredInitialValues(transactions(isByKey), operations) as object as AnySpecification,
    effectsOf({ value, line, end }) {
      const steps = stepsIn(value, line);
      if (end === null) return [{ operation: { steps } }];
      const result = stepsIn(end.value, end.line);
      const isSame =
        result.length === steps.length &&
        result.every(([kind, key], nth) => kind === steps[nth]![0] && key === steps[nth]![1]);
      if (!isSame)
        throw lineError(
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
    throw lineError(
      line,
      `a transaction must be a list such as [[:append 1 2] [:r 3 nil]]; got ${textOf(value)}`,
    );
  return value.map(([name, key, item]) => {
    const kind = stepKinds.get(nameIn(name));
    if (kind === undefined)
      throw lineError(
        line,
        `a step of a transaction must be :append, :r (read) or :w (write); got ${textOf(name)}`,
      );
    // Reading an empty list is the same as reading a missing key.
    return [kind, textOf(key), Array.isArray(item) && item.length === 0 && kind !== "append" ? null : item];
  });
}

type Held = Readonly<Record<string, unknown>>;
type Transactions = SequentialSpecification<Held, Transaction, readonly TransactionStep[]>;

/**
 * A Knossos multi-register starts with values that its history does not record. Each key may therefore start with any
 * value that was read before the first write of that key completed.
 */
function withInferredInitialValues(
  specification: Transactions,
  operations: readonly Recorded[],
): Transactions {
  const first = firstValues(operations);
  const known = [...first].flatMap(([key, [value, ...others]]) =>
    others.length === 0 ? [[key, value]] : [],
  );
  const beginning: Held = Object.fromEntries(known);
  if (known.length === first.size) return { ...specification, initial: () => beginning };
  const { name, partition, describe, outcomes } = specification;
  const open = (item: Held, { steps }: Transaction): string | undefined =>
    steps.map(([, key]) => key).find((key) => !Object.hasOwn(item, key) && first.has(key));
  const possible = (item: Held, transaction: Transaction): ReturnType<typeof outcomes> => {
    const key = open(item, transaction);
    if (key === undefined) return outcomes(item, transaction);
    return first.get(key)!.flatMap((value) => possible({ ...item, [key]: value }, transaction));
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
    const recorded = end?.value ?? value;
    if (!isTransaction(recorded)) return [];
    const until = end?.at ?? Infinity;
    return recorded.map(([name, key, item]) => ({
      kind: nameIn(name),
      key: textOf(key),
      item,
      from: at,
      until,
    }));
  });
  /**
   * For each key, when its first write completed (`ended`). For each key and value, when its first write was invoked (`begun`).
   */
  const ended = new Map<string, number>();
  const begun = new Map<unknown, number>();
  for (const { kind, key, item, from, until } of steps) {
    if (kind !== "write") continue;
    const value = canonicalKey([key, item]);
    ended.set(key, Math.min(until, ended.get(key) ?? Infinity));
    begun.set(value, Math.min(from, begun.get(value) ?? Infinity));
  }
  const first = new Map<string, Map<unknown, unknown>>();
  const certain = new Map<string, readonly unknown[]>();
  for (const { kind, key, item, from, until } of steps) {
    if (kind !== "read" || until === Infinity || from > (ended.get(key) ?? Infinity)) continue;
    const value = canonicalKey([key, item]);
    first.set(key, (first.get(key) ?? new Map()).set(value, item));
    if (until < (begun.get(value) ?? Infinity)) certain.set(key, [item]);
  }
  return new Map([...first].map(([key, values]) => [key, certain.get(key) ?? [...values.values()]]));
}
