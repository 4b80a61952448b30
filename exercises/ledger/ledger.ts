/** One branch's part of a transfer. A positive amount is a deposit, and a negative one a withdrawal. */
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

/** What the coordinator of a transfer knows. */
export interface Standing {
  /** Its earlier decision; null if there is none. */
  readonly decided: Outcome | null;
  /** The vote of each branch that takes part; null if it has not arrived. */
  readonly votes: readonly (Vote | null)[];
  /** Whether the timeout for the votes has expired. */
  readonly isLate: boolean;
}

/** The state of a branch. Add what you need. */
export interface Book {
  readonly balances: Readonly<Record<string, number>>;
}

/** The book of a branch in which these accounts are open. */
export function opened(balances: Readonly<Record<string, number>>): Book {
  return { balances };
}

/** The opening balance plus all committed changes; null if the account is not open. */
export function balance(book: Book, account: string): number | null {
  return book.balances[account] ?? null;
}

/** Phase 1. A yes vote promises that the branch can carry out the order whenever it is told to. */
export function prepare(book: Book, { changes }: Order): { readonly book: Book; readonly vote: Vote } {
  // TODO: the money may be there now and gone by the commit. This also lets an account that is not open take a deposit.
  const isThere = changes.every(({ account, amount }) => (balance(book, account) ?? 0) + amount >= 0);
  return { book, vote: isThere ? "yes" : "no" };
}

/** Phase 2: applies the coordinator's decision. */
export function finish(book: Book, _transfer: number, _outcome: Outcome): Book {
  // TODO: apply a committed order, and release what was reserved for it.
  return book;
}

/** The coordinator's decision, or null to keep waiting. */
export function decide({ votes }: Standing): Outcome | null {
  // TODO: what if a vote is missing? And what if this was decided before?
  return votes.includes("no") ? "abort" : "commit";
}
