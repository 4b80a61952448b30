import {
  milliseconds,
  sameData,
  unchanged,
  type NodeId,
  type Protocol,
} from "../../../protocols/core/index.ts";
import { decide, send } from "../effects.ts";
import { scenario, type Scenario, type SeededOptions } from "../scenario.ts";
import { steadyNetwork, submit } from "../schedule.ts";

export interface TwoTransactionsOptions extends SeededOptions {
  readonly isolation: Isolation;
  /**
   * The workload:
   *
   * - `deposits`: both transactions add 10 to the "drains" account, which can cause a lost update.
   * - `payments`: "drains" and "pumps" hold 100 each, and their sum must not fall below 0. Each transaction
   *   pays 150 from a different account, which can cause write skew.
   */
  readonly story: "deposits" | "payments";
  /** The delay before the second transaction begins, in milliseconds. */
  readonly later: number;
}

export interface TwoTransactionsSummary {
  readonly accounts: Accounts;
  /** The outcome of each transaction. */
  readonly results: readonly string[];
  /** Whether some serial order of the committed transactions gives the same balances. */
  readonly isSerializable: boolean;
}

export const transactionNames = ["Asha", "database", "Farhan"] as const;
const [asha, database, farhan] = [0, 1, 2] as const;
const openingBalances: Accounts = { drains: 100, pumps: 100 };

const deposit: Plan = { kind: "begins", reads: ["drains"], least: 0, writes: "drains", amount: 10 };
const payment: Plan = {
  kind: "begins",
  reads: ["drains", "pumps"],
  least: 150,
  writes: "drains",
  amount: -150,
};
const stories = {
  deposits: [deposit, deposit],
  payments: [payment, { ...payment, writes: "pumps" }],
} as const;

/** Two concurrent transactions on a single database node. */
export const twoTransactions: Scenario<TwoTransactionsOptions, Transactions, TwoTransactionsSummary> =
  scenario({
    name: "two-transactions",
    title: "Two transactions on one machine",
    defaults: { seed: 1, isolation: "snapshot", story: "payments", later: 5 },
    story({ isolation, story, later }) {
      const plans = stories[story];
      return {
        title: `${twoTransactions.title}: ${isolation}`,
        protocol: transactions(database, openingBalances, isolation),
        nodes: transactionNames,
        network: steadyNetwork,
        schedule: [submit(asha, plans[0], 1), submit(farhan, plans[1], 1 + milliseconds(later))],
        summary(run) {
          const { accounts } = run.states[database]!;
          const results = [asha, farhan].map(
            (client) => run.decisions.find(({ node }) => node === client)?.decision.value ?? "no answer",
          );
          const committed = plans.filter((_, index) => results[index] === "committed");
          const orders = [committed, committed.toReversed()].map(runSerially);
          return { accounts, results, isSerializable: orders.some((serial) => sameData(serial, accounts)) };
        },
      };
    },
  });

/** The balances after running the transactions serially, or null if one of them is refused. */
function runSerially(plans: readonly Plan[]): Accounts | null {
  const accounts = { ...openingBalances };
  for (const { reads, least: minTotal, writes, amount } of plans) {
    if (reads.reduce((sum, account) => sum + accounts[account]!, 0) < minTotal) return null;
    accounts[writes]! += amount;
  }
  return accounts;
}

/**
 * The isolation level:
 *
 * - `read committed`: transactions read only committed data, but may overwrite each other's writes.
 * - `snapshot`: a transaction reads the state at its start, and aborts if another has since written an
 *   account that it writes.
 * - `serializable`: it aborts if another has since written an account that it read.
 */
export type Isolation = "read committed" | "snapshot" | "serializable";

export type Accounts = Readonly<Record<string, number>>;

export interface Transactions {
  readonly state: {
    readonly accounts: Accounts;
    /** The version of each account: the number of the commit that last wrote it. */
    readonly written: Accounts;
    readonly commits: number;
    /** The transaction that this client is running. */
    readonly plan: Plan | null;
  };
  readonly message:
    | { readonly kind: "read" }
    | { readonly kind: "balances"; readonly accounts: Accounts; readonly since: number }
    | {
        readonly kind: "commit";
        readonly writes: Accounts;
        readonly read: readonly string[];
        readonly since: number;
      }
    | { readonly kind: "committed" | "aborted" };
  readonly request: Plan;
  readonly persisted: never;
  readonly timer: never;
  readonly decision: { readonly value: "committed" | "aborted" | "refused" };
}

/** A transaction: if the accounts in `reads` total at least `least`, add `amount` to the account `writes`. */
export interface Plan {
  readonly kind: "begins";
  readonly reads: readonly string[];
  readonly least: number;
  readonly writes: string;
  readonly amount: number;
}

/** Clients that run transactions against a single database node, with optimistic concurrency control. */
export function transactions(
  database: NodeId,
  accounts: Accounts,
  isolation: Isolation,
): Protocol<Transactions> {
  return {
    name: `transactions, ${isolation}`,
    initial: () => ({ accounts, written: {}, commits: 0, plan: null }),
    step(state, input) {
      if (input.kind === "request") {
        const plan = input.request;
        return { state: { ...state, plan }, effects: [send(database, { kind: "read" })] };
      }
      if (input.kind !== "message") return unchanged(state);
      const { from, message } = input;
      switch (message.kind) {
        case "read": {
          const balances = { kind: "balances", accounts: state.accounts, since: state.commits } as const;
          return { state, effects: [send(from, balances)] };
        }
        case "balances": {
          const { reads, least: minTotal, writes, amount } = state.plan!;
          const sum = reads.reduce((sum, account) => sum + message.accounts[account]!, 0);
          if (sum < minTotal) return { state, effects: [decide({ value: "refused" })] };
          const changed = { [writes]: message.accounts[writes]! + amount };
          const commit = send(database, {
            kind: "commit",
            writes: changed,
            read: reads,
            since: message.since,
          });
          return { state, effects: [commit] };
        }
        case "commit": {
          const { writes, read, since } = message;
          const checked = { "read committed": [], snapshot: Object.keys(writes), serializable: read }[
            isolation
          ];
          if (checked.some((account) => (state.written[account] ?? 0) > since))
            return { state, effects: [send(from, { kind: "aborted" })] };
          const commits = state.commits + 1;
          const versions = Object.fromEntries(Object.keys(writes).map((account) => [account, commits]));
          const after = {
            accounts: { ...state.accounts, ...writes },
            written: { ...state.written, ...versions },
          };
          return { state: { ...state, ...after, commits }, effects: [send(from, { kind: "committed" })] };
        }
        case "committed":
        case "aborted":
          return { state, effects: [decide({ value: message.kind })] };
      }
    },
  };
}
