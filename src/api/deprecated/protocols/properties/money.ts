import {
  emptyArray,
  itemAt,
  type Property,
  type SparseArray,
  type ProtocolTypes,
  withItem,
} from "../../../../protocols/core/index.ts";
import { type Violation, describeViolation } from "../../../../protocols/properties/log/agreement.ts";

/** Maps a decision of a replicated ledger to its effect on the total balance, or to null if it has none. */
export type MoneyLens<V extends ProtocolTypes> = (decision: V["decision"]) => MoneyEvent | null;

export type MoneyEvent =
  | { readonly kind: "applied"; readonly slot: number; readonly entries: readonly MoneyEntry[] }
  /** The node has restored a snapshot that covers all slots below this one. */
  | { readonly kind: "restored"; readonly slot: number; readonly total: number };

export interface MoneyEntry {
  /** The amount that this entry adds to the total, which is negative for a withdrawal. */
  readonly growth: number;
  /** The total balance that the node reports at this point, or null if it reports none. */
  readonly total: number | null;
}

interface MoneyMemory {
  /** The expected total before each slot. */
  readonly before: SparseArray<number>;
  /** The first slot that no node has applied yet. */
  readonly frontier: number;
  readonly flaw: Violation | null;
}

/**
 * Conservation of money: at every point in the log, the total of all accounts equals the opening balances plus the
 * deposits minus the withdrawals.
 *
 * It checks the first node that applies each slot, and every node that restores a snapshot.
 */
export function moneyConserved<V extends ProtocolTypes>(lens: MoneyLens<V>): Property<V, MoneyMemory> {
  return {
    name: "money is neither made nor lost",
    initial: { before: withItem(emptyArray as SparseArray<number>, 0, 0), frontier: 0, flaw: null },
    watches: ["decide"],
    observe(memory, node, event) {
      const seen = event.kind === "decide" ? lens(event.decision) : null;
      if (seen === null) return memory;
      const expected = itemAt(memory.before, seen.slot);
      if (seen.kind === "restored") {
        if (expected === null || expected === seen.total) return memory;
        return {
          ...memory,
          flaw: { node, problem: describeImbalance(seen.total, expected, `before slot ${seen.slot}`) },
        };
      }
      if (expected === null || seen.slot < memory.frontier) return memory;
      let sum = expected;
      for (const { growth, total } of seen.entries) {
        sum += growth;
        if (total === null || total === sum) continue;
        return { ...memory, flaw: { node, problem: describeImbalance(total, sum, `in slot ${seen.slot}`) } };
      }
      const frontier = seen.slot + 1;
      return { ...memory, frontier, before: withItem(memory.before, frontier, sum) };
    },
    violation: ({ flaw }) => describeViolation(flaw),
  };
}

const describeImbalance = (total: number, expected: number, where: string): string =>
  `has a total balance of ${total} ${where}, but deposits minus withdrawals come to ${expected}`;
