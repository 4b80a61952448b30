import { brief, type Candidate, type SequentialSpecification, type Shortcut } from "../specification.ts";
import { orderOfClusters } from "../clusters.ts";
import { orderOfTransactions, type ListStep } from "../transaction-order.ts";

/** One operation within a transaction, which appends to the list at a key, writes a key, or reads a key. */
export type TransactionStep = readonly [kind: "append" | "w" | "r", key: string, value: unknown];

export interface Transaction {
  readonly steps: readonly TransactionStep[];
}

type Held = Readonly<Record<string, unknown>>;

/**
 * The sequential specification of a map with multi-key transactions. A transaction returns its operations with the values
 * that they read, which are null for keys that were never written. A linearizable history of such a map is *strictly
 * serializable*.
 *
 * @param isByKey - whether every transaction has a single operation, so that each key is a separate object.
 */
export const transactions = (
  isByKey: boolean,
): SequentialSpecification<Held, Transaction, readonly TransactionStep[]> => ({
  name: "transactions",
  initial: () => ({}),
  outcomes(held, { steps }) {
    // Use a Map, because a key may be called "toString".
    const state = new Map(Object.entries(held));
    const result: TransactionStep[] = [];
    for (const step of steps) {
      const [kind, key, value] = step;
      const before = state.get(key) ?? null;
      // Only a list can be appended to.
      if (kind === "append" && before !== null && !Array.isArray(before)) return [];
      if (kind === "w") state.set(key, value);
      if (kind === "append") state.set(key, [...((before ?? []) as readonly unknown[]), value]);
      result.push(kind === "r" ? [kind, key, before] : step);
    }
    return [{ state: Object.fromEntries(state), result }];
  },
  isReadOnly: ({ steps }) => steps.every(([kind]) => kind === "r"),
  ...(isByKey
    ? { partition: ({ steps }: Transaction) => steps[0]![1], shortcut: orderOfSteps }
    : { shortcut: orderOfLists }),
  describe({ steps }, observed) {
    const parts = (observed?.result ?? steps).map(([kind, key, value]) => {
      if (kind === "append") return `append ${brief(value)} to ${key}`;
      if (kind === "w") return `write ${key} = ${brief(value)}`;
      return observed === null ? `read ${key}` : `read ${key} → ${brief(value)}`;
    });
    return parts.join(", ");
  },
});

/** Returns null if the transaction overwrites a key or reads a non-list, because the order of values is then unknown. */
function listStepsOf({ operation, observed }: Candidate): readonly ListStep[] | null {
  const steps = (observed?.result ?? (operation as Transaction).steps) as readonly TransactionStep[];
  const isOfList = ([kind, , value]: TransactionStep): boolean =>
    kind === "append" || (kind === "r" && (value === null || Array.isArray(value)));
  if (!steps.every(isOfList)) return null;
  return steps.map(([kind, key, value]) => {
    if (kind === "append") return { key, appends: value };
    return observed === null ? { key } : { key, reads: (value ?? []) as readonly unknown[] };
  });
}

const orderOfLists = orderOfTransactions(listStepsOf);

/** The shortcut for transactions that consist of a single read or write. */
const orderOfWrites = orderOfClusters(
  (operation, observed) => {
    const [[kind, , value]] = (observed?.result ?? (operation as Transaction).steps) as [TransactionStep];
    return kind === "w" ? { writes: value } : observed === null ? {} : { reads: value };
  },
  (operation, value) => (operation as Transaction).steps.map(([kind, key]) => [kind, key, value]),
);

const orderOfSteps: Shortcut = (calls, initial) => {
  const steps = calls.map(({ operation }) => (operation as Transaction).steps[0]!);
  if (steps.some(([kind]) => kind === "append")) return orderOfLists(calls, initial);
  return orderOfWrites(calls, (initial as Held)[steps[0]?.[1] ?? ""] ?? null);
};
