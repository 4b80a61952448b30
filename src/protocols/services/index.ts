import type { StateMachine } from "../core/index.ts";
import { markPure } from "../core/purity.ts";

/** A command of {@link keyValueStore}: get, put, append, delete or compare-and-set on one key. */
export type KeyValueCommand = { readonly key: string } & (
  | { readonly kind: "get" }
  | { readonly kind: "put"; readonly value: string }
  /** Appends to the key's value, or sets it if the key has none. */
  | { readonly kind: "append"; readonly value: string }
  | { readonly kind: "delete" }
  /** Sets `value` if the key holds `expected` (null for no value), and returns whether it did. */
  | { readonly kind: "cas"; readonly expected: string | null; readonly value: string }
);

/** The state of {@link keyValueStore}: the value of each key. */
export type KeyValueState = Readonly<Record<string, string>>;

/**
 * A state machine that maps keys to strings. `get` returns the value or null, `cas` returns whether it wrote, and
 * the other commands return "ok".
 */
export const keyValueStore: StateMachine<KeyValueState, KeyValueCommand, string | null | boolean> = markPure({
  name: "key-value store",
  initial: {},
  apply(state, command) {
    const { key } = command;
    const text = Object.hasOwn(state, key) ? state[key]! : null;
    switch (command.kind) {
      case "get":
        return { state, result: text };
      case "put":
        return { state: { ...state, [key]: command.value }, result: "ok" };
      case "append":
        return { state: { ...state, [key]: (text ?? "") + command.value }, result: "ok" };
      case "delete":
        return { state: without(state, key), result: "ok" };
      case "cas":
        if (text !== command.expected) return { state, result: false };
        return { state: { ...state, [key]: command.value }, result: true };
    }
  },
});

function without(state: KeyValueState, key: string): KeyValueState {
  return Object.fromEntries(Object.entries(state).filter(([other]) => other !== key));
}

export type LedgerCommand =
  /** Opens an account with an initial balance. Until then, the account can neither receive nor pay money. */
  | { readonly kind: "open"; readonly account: string; readonly amount: number }
  | { readonly kind: "deposit"; readonly account: string; readonly amount: number }
  | { readonly kind: "withdraw"; readonly account: string; readonly amount: number }
  | { readonly kind: "transfer"; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly kind: "balance"; readonly account: string }
  /** Returns the sum of all balances. */
  | { readonly kind: "total" };

/**
 * The result of a ledger command. `open` and `deposit` return "ok", and `withdraw` and `transfer` return "paid". `balance` and
 * `total` return the amount, except that the balance of an account that is not open is null.
 *
 * A command that moves money returns "refused" if it would overdraw an account, open one twice or use one that is not open. It
 * also does so if the amount is not a positive integer, although an account may be opened with 0.
 */
export type LedgerResult = "ok" | "paid" | "refused" | number | null;

/** The balance of each open account, in the smallest unit of currency. */
export type LedgerState = Readonly<Record<string, number>>;

/**
 * A ledger state machine. In the course's story it holds the emergency fund, with one account per ward.
 *
 * Opening balances are commands at the start of the log rather than options, so that every replica begins with the same
 * ones. (The logs that Megastore replicates work the same way: Baker et al., 2011.)
 */
export const wardLedger: StateMachine<LedgerState, LedgerCommand, LedgerResult> = markPure({
  name: "ward ledger",
  initial: {},
  apply(book, command) {
    switch (command.kind) {
      case "open": {
        const { account, amount } = command;
        if (isOpen(book, account) || !isAmount(amount, 0)) return { state: book, result: "refused" };
        return { state: { ...book, [account]: amount }, result: "ok" };
      }
      case "deposit":
        return moveMoney(book, null, command.account, command.amount, "ok");
      case "withdraw":
        return moveMoney(book, command.account, null, command.amount, "paid");
      case "transfer":
        return moveMoney(book, command.from, command.to, command.amount, "paid");
      case "balance":
        return { state: book, result: isOpen(book, command.account) ? book[command.account]! : null };
      case "total":
        return { state: book, result: totalOf(book) };
    }
  },
});

/** Sample commands for the models. Whichever withdrawal is executed second is refused. */
export const payments: readonly LedgerCommand[] = [
  { kind: "open", account: "Kurla", amount: 10 },
  { kind: "withdraw", account: "Kurla", amount: 6 },
  { kind: "withdraw", account: "Kurla", amount: 7 },
];

export function totalOf(book: LedgerState): number {
  return Object.values(book).reduce((sum, balance) => sum + balance, 0);
}

const isOpen = (book: LedgerState, account: string): boolean => Object.hasOwn(book, account);

const isAmount = (amount: number, min: number): boolean => Number.isSafeInteger(amount) && amount >= min;

/** Moves money between two accounts. Null stands for the outside world, in a deposit or withdrawal. */
function moveMoney(
  book: LedgerState,
  from: string | null,
  to: string | null,
  amount: number,
  success: "ok" | "paid",
): { readonly state: LedgerState; readonly result: LedgerResult } {
  const mayPay = from === null || (isOpen(book, from) && book[from]! >= amount);
  const mayTake = to === null || isOpen(book, to);
  if (!mayPay || !mayTake || !isAmount(amount, 1)) return { state: book, result: "refused" };
  const paid = from === null ? book : { ...book, [from]: book[from]! - amount };
  return { state: to === null ? paid : { ...paid, [to]: paid[to]! + amount }, result: success };
}
