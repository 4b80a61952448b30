import type { Property, Time } from "../../../protocols/core/index.ts";
import type { Branch, Ledger } from "./vocabulary.ts";

interface TimestampMonitor {
  /** The highest timestamp returned to any client so far, and its transfer. */
  readonly highest: { readonly transfer: number; readonly timestamp: Time } | null;
  /** For each transfer, the value that `highest` had when the transfer was first requested. */
  readonly before: Readonly<Record<number, TimestampMonitor["highest"]>>;
  readonly problem: string | null;
}

/**
 * If a transfer is requested after another was answered, it must get a higher timestamp (Corbett et al. 2012,
 * section 4.1.2).
 */
export const externalConsistency: Property<Ledger, TimestampMonitor> = {
  name: "external consistency",
  initial: { highest: null, before: {}, problem: null },
  watches: ["request", "decide"],
  observe(memory, _, event) {
    if (event.kind === "request") {
      const { transfer } = event.request;
      if (transfer in memory.before) return memory;
      return { ...memory, before: { ...memory.before, [transfer]: memory.highest } };
    }
    if (event.kind !== "decide" || event.decision.kind === "refused") return memory;
    const { transfer, outcome, timestamp } = event.decision;
    if (outcome === "abort") return memory;
    const { highest } = memory;
    const earlier = memory.before[transfer] ?? null;
    const problem =
      earlier !== null && earlier.timestamp >= timestamp
        ? `transfer ${transfer} began after transfer ${earlier.transfer} was acknowledged, but has an earlier timestamp.`
        : memory.problem;
    return {
      ...memory,
      highest: highest === null || highest.timestamp < timestamp ? { transfer, timestamp } : highest,
      problem,
    };
  },
  violation: ({ problem }) => problem,
};

export const names = ["Bandra", "Kurla", "Andheri"] as const;
export const accounts = ["drains", "roads"] as const;

/** Three branches, each with three members and two accounts that hold 1,000 apiece. */
export const threeBranches: readonly Branch[] = names.map((_, branch) => ({
  members: [0, 1, 2].map((member) => 3 * branch + member),
  balances: Object.fromEntries(accounts.map((account) => [account, 1_000])),
}));

export const memberNames: readonly string[] = names.flatMap((name) =>
  [1, 2, 3].map((index) => `${name} ${index}`),
);
