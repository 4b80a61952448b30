import type { Outcome, SequentialSpecification } from "../specification.ts";

/** The operations of a ledger, plus those that open an account or involve several accounts. */
export type BookOperation =
  | LedgerOperation
  /** An account must be open before money is paid in or out. */
  | { readonly kind: "open"; readonly account: string; readonly amount: number }
  | { readonly kind: "transfer"; readonly from: string; readonly to: string; readonly amount: number }
  | { readonly kind: "total" };

/** As for a ledger. The balance of an account that is not open is null, and impossible operations are refused. */
export type BookResult = LedgerResult | null;

type Book = Readonly<Record<string, number>>;

/** The sequential specification of a ledger with transfers, which make all accounts together a single object. */
export const accountBook: SequentialSpecification<Book, BookOperation, BookResult> = {
  name: "account book",
  initial: () => ({}),
  outcomes: (book, operation) => [outcome(book, operation)],
  isReadOnly: ({ kind }, observed) =>
    kind === "balance" || kind === "total" || observed?.result === "refused",
  describe(operation, observed) {
    const shownResult = observed === null ? "" : ` → ${observed.result}`;
    switch (operation.kind) {
      case "open":
        return `open ${operation.account} with ${operation.amount}${shownResult}`;
      case "deposit":
        return `deposit ${operation.amount} to ${operation.account}${shownResult}`;
      case "withdraw":
        return `withdraw ${operation.amount} from ${operation.account}${shownResult}`;
      case "transfer":
        return `transfer ${operation.amount} from ${operation.from} to ${operation.to}${shownResult}`;
      case "balance":
        return `balance of ${operation.account}${shownResult}`;
      case "total":
        return `total${shownResult}`;
    }
  },
};

function outcome(book: Book, operation: BookOperation): Outcome<Book, BookResult> {
  switch (operation.kind) {
    case "open": {
      const { account, amount } = operation;
      const isRefused = Object.hasOwn(book, account) || !(Number.isSafeInteger(amount) && amount >= 0);
      return isRefused
        ? { state: book, result: "refused" }
        : { state: { ...book, [account]: amount }, result: "ok" };
    }
    case "deposit":
      return post(book, "ok", operation.amount, [{ account: operation.account, sign: 1 }]);
    case "withdraw":
      return post(book, "paid", operation.amount, [{ account: operation.account, sign: -1 }]);
    case "transfer":
      return post(book, "paid", operation.amount, [
        { account: operation.from, sign: -1 },
        { account: operation.to, sign: 1 },
      ]);
    case "balance":
      return { state: book, result: new Map(Object.entries(book)).get(operation.account) ?? null };
    case "total":
      return { state: book, result: Object.values(book).reduce((sum, balance) => sum + balance, 0) };
  }
}

interface Posting {
  readonly account: string;
  readonly sign: 1 | -1;
}

/** Applies the postings atomically: all of them in order, or none if any is impossible. */
function post(
  book: Book,
  result: BookResult,
  amount: number,
  postings: readonly Posting[],
): Outcome<Book, BookResult> {
  const accounts = new Map(Object.entries(book));
  for (const { account, sign } of postings) {
    const balance = (accounts.get(account) ?? -Infinity) + sign * amount;
    if (!(Number.isSafeInteger(amount) && amount > 0 && balance >= 0))
      return { state: book, result: "refused" };
    accounts.set(account, balance);
  }
  return { state: Object.fromEntries(accounts), result };
}

export type LedgerOperation =
  | { readonly kind: "deposit"; readonly account: string; readonly amount: number }
  | { readonly kind: "withdraw"; readonly account: string; readonly amount: number }
  | { readonly kind: "balance"; readonly account: string };

/** `balance` returns the amount, `deposit` returns "ok", and `withdraw` returns "paid" or "refused". */
export type LedgerResult = number | "ok" | "paid" | "refused";

/**
 * The sequential specification of a ledger whose accounts are never overdrawn. Each account is a separate object.
 *
 * @param opening - the initial balance of each account. The default is 0.
 */
export function ledger(
  opening: Readonly<Record<string, number>> = {},
): SequentialSpecification<number, LedgerOperation, LedgerResult> {
  return {
    name: "ledger",
    initial: (account) => (Object.hasOwn(opening, account) ? opening[account]! : 0),
    partition: ({ account }) => account,
    outcomes(balance, operation) {
      switch (operation.kind) {
        case "deposit":
          return [{ state: balance + operation.amount, result: "ok" }];
        case "withdraw":
          return operation.amount <= balance
            ? [{ state: balance - operation.amount, result: "paid" }]
            : [{ state: balance, result: "refused" }];
        case "balance":
          return [{ state: balance, result: balance }];
      }
    },
    isReadOnly: ({ kind }, observed) =>
      kind === "balance" || (kind === "withdraw" && observed?.result === "refused"),
    describe(operation, observed) {
      const shownResult = observed === null ? "" : ` → ${observed.result}`;
      switch (operation.kind) {
        case "deposit":
          return `deposit ${operation.amount} to ${operation.account}`;
        case "withdraw":
          return `withdraw ${operation.amount} from ${operation.account}${shownResult}`;
        case "balance":
          return `balance of ${operation.account}${shownResult}`;
      }
    },
  };
}
