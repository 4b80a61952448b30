/** One branch's part of a transfer: amounts to add to its accounts, negative for withdrawals. */
export interface Order {
  readonly transfer: number;
  readonly changes: readonly Change[];
}

export interface Change {
  readonly account: string;
  readonly amount: number;
}

export type Vote = "yes" | "no";
export type Outcome = "commit" | "abort";

/** The state of one branch's accounts. Only {@link BookRules} looks inside it, and it must be plain data. */
export type Book = unknown;

/** What the coordinator of a transfer knows when it must decide. */
export interface Standing {
  /** The coordinator's earlier decision, or null if it has made none. */
  readonly decided: Outcome | null;
  /** Each participating branch's vote, or null if it has not arrived. */
  readonly votes: readonly (Vote | null)[];
  /** Whether the wait for votes has timed out. */
  readonly isLate: boolean;
}

/**
 * The parts of two-phase commit on which the money depends. Requests may be duplicated, delayed and
 * reordered, so every rule must be idempotent.
 */
export interface BookRules {
  /** Creates the book of a branch with these opening balances. */
  readonly opened: (balances: Readonly<Record<string, number>>) => Book;
  /** An account's balance after all committed transfers, or null if the account does not exist. */
  readonly balance: (book: Book, account: string) => number | null;
  /** Phase 1. Voting "yes" is a promise that the branch can commit its part whenever it is told to. */
  readonly prepare: (book: Book, order: Order) => { readonly book: Book; readonly vote: Vote };
  /** Phase 2: commits or aborts the transfer. */
  readonly finish: (book: Book, transfer: number, outcome: Outcome) => Book;
  /** The coordinator's decision, or null to keep waiting. */
  readonly decide: (standing: Standing) => Outcome | null;
}

interface DefaultBook {
  readonly balances: Readonly<Record<string, number>>;
  /**
   * The changes of each transfer that this branch has voted "yes" to and whose outcome it does not yet know.
   */
  readonly prepared: Readonly<Record<number, readonly Change[]>>;
  readonly outcomes: Readonly<Record<number, Outcome>>;
}

export const defaultBook: BookRules = {
  opened: (balances): DefaultBook => ({ balances, prepared: {}, outcomes: {} }),
  balance: (book, account) => balanceOf(book as DefaultBook, account),
  prepare: (book, order) => prepare(book as DefaultBook, order),
  finish: (book, transfer, outcome) => finish(book as DefaultBook, transfer, outcome),
  decide,
};

function prepare(
  book: DefaultBook,
  { transfer, changes }: Order,
): { readonly book: DefaultBook; readonly vote: Vote } {
  const { outcomes, prepared } = book;
  // The outcome can overtake the prepare request, and the request can be duplicated.
  if (transfer in outcomes) return { book, vote: outcomes[transfer] === "commit" ? "yes" : "no" };
  if (transfer in prepared) return { book, vote: "yes" };
  if (!changes.every(({ account }) => canAfford(book, changes, account))) return { book, vote: "no" };
  return { book: { ...book, prepared: { ...prepared, [transfer]: changes } }, vote: "yes" };
}

/** Checks own properties only, so that "toString" and "constructor" are not mistaken for accounts. */
const balanceOf = ({ balances }: DefaultBook, account: string): number | null =>
  Object.hasOwn(balances, account) ? balances[account]! : null;

/** Prepared withdrawals count as already spent, but prepared deposits do not count until they commit. */
function canAfford(book: DefaultBook, changes: readonly Change[], account: string): boolean {
  const balance = balanceOf(book, account);
  if (balance === null) return false;
  const reserved = [...Object.values(book.prepared).flat(), ...changes]
    .filter((change) => change.account === account && change.amount < 0)
    .reduce((sum, { amount }) => sum - amount, 0);
  return reserved <= balance;
}

function finish(book: DefaultBook, transfer: number, outcome: Outcome): DefaultBook {
  if (transfer in book.outcomes) return book;
  const { [transfer]: changes = [], ...prepared } = book.prepared;
  const balances = { ...book.balances };
  if (outcome === "commit") {
    for (const { account, amount } of changes) balances[account] = (balances[account] ?? 0) + amount;
  }
  return { balances, prepared, outcomes: { ...book.outcomes, [transfer]: outcome } };
}

function decide({ decided, votes, isLate }: Standing): Outcome | null {
  if (decided !== null) return decided;
  if (votes.includes("no")) return "abort";
  if (votes.every((vote) => vote === "yes")) return "commit";
  return isLate ? "abort" : null;
}
