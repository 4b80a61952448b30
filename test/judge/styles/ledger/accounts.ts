// A book is an object of a class, with accounts that are objects, too. It keeps all in private maps.
interface Change {
  readonly account: string;
  readonly amount: number;
}

interface Order {
  readonly transfer: number;
  readonly changes: readonly Change[];
}

type Outcome = "commit" | "abort";

class Account {
  readonly amount: number;
  /** What each transfer may take. */
  readonly #held: ReadonlyMap<number, number>;

  constructor(amount: number, held: Iterable<readonly [number, number]> = []) {
    this.amount = amount;
    this.#held = new Map(held);
  }

  get free(): number {
    return [...this.#held.values()].reduce((rest, amount) => rest - amount, this.amount);
  }

  hold(transfer: number, amount: number): Account {
    const held = new Map(this.#held).set(transfer, (this.#held.get(transfer) ?? 0) + amount);
    return new Account(this.amount, held);
  }

  after(transfer: number, amount: number): Account {
    return new Account(
      this.amount + amount,
      [...this.#held].filter(([one]) => one !== transfer),
    );
  }
}

class Book {
  readonly #accounts: ReadonlyMap<string, Account>;
  readonly #prepared: ReadonlyMap<number, readonly Change[]>;
  readonly #outcomes: ReadonlyMap<number, Outcome>;

  constructor(
    accounts: Iterable<readonly [string, Account]>,
    prepared: Iterable<readonly [number, readonly Change[]]> = [],
    outcomes: Iterable<readonly [number, Outcome]> = [],
  ) {
    this.#accounts = new Map(accounts);
    this.#prepared = new Map(prepared);
    this.#outcomes = new Map(outcomes);
  }

  balance(name: string): number | null {
    return this.#accounts.get(name)?.amount ?? null;
  }

  prepare({ transfer, changes }: Order): { readonly book: Book; readonly vote: "yes" | "no" } {
    const outcome = this.#outcomes.get(transfer);
    if (outcome !== undefined) return { book: this, vote: outcome === "commit" ? "yes" : "no" };
    if (this.#prepared.has(transfer)) return { book: this, vote: "yes" };
    const accounts = new Map(this.#accounts);
    for (const { account, amount } of changes) {
      const before = accounts.get(account);
      if (before === undefined) return { book: this, vote: "no" };
      if (amount < 0) accounts.set(account, before.hold(transfer, -amount));
    }
    if ([...accounts.values()].some(({ free }) => free < 0)) return { book: this, vote: "no" };
    const prepared = new Map(this.#prepared).set(transfer, changes);
    return { book: new Book(accounts, prepared, this.#outcomes), vote: "yes" };
  }

  finish(transfer: number, outcome: Outcome): Book {
    if (this.#outcomes.has(transfer)) return this;
    const changes = outcome === "commit" ? (this.#prepared.get(transfer) ?? []) : [];
    const sumOf = (name: string): number =>
      changes.reduce((sum, { account, amount }) => sum + (account === name ? amount : 0), 0);
    return new Book(
      [...this.#accounts].map(([name, account]) => [name, account.after(transfer, sumOf(name))] as const),
      [...this.#prepared].filter(([one]) => one !== transfer),
      new Map(this.#outcomes).set(transfer, outcome),
    );
  }
}

export const opened = (balances: Readonly<Record<string, number>>): Book =>
  new Book(Object.entries(balances).map(([name, amount]) => [name, new Account(amount)] as const));
export const balance = (book: Book, account: string): number | null => book.balance(account);
export const prepare = (book: Book, order: Order): ReturnType<Book["prepare"]> => book.prepare(order);
export const finish = (book: Book, transfer: number, outcome: Outcome): Book =>
  book.finish(transfer, outcome);

interface Standing {
  readonly decided: Outcome | null;
  readonly votes: readonly ("yes" | "no" | null)[];
  readonly isLate: boolean;
}

export function decide({ decided, votes, isLate }: Standing): Outcome | null {
  if (decided !== null) return decided;
  if (votes.includes("no")) return "abort";
  if (!votes.includes(null)) return "commit";
  return isLate ? "abort" : null;
}
