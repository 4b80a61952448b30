import type { Book, BookRules, Order, Outcome, Vote } from "../../../course/systems/ledger/index.ts";

const amountsOf = ({ changes }: Order, account: string): readonly number[] =>
  changes.filter((change) => change.account === account).map(({ amount }) => amount);

const sum = (amounts: readonly number[]): number => amounts.reduce((total, amount) => total + amount, 0);

export const netChange = (order: Order, account: string): number => sum(amountsOf(order, account));

/**
 * One participant in two-phase commit. It holds the solution's state (the book) beside a simple model of what the branch has been
 * told and how it has voted.
 */
export class Branch {
  /** The opening balances, plus all committed transfers. */
  balances: ReadonlyMap<string, number>;
  /** The orders that have a yes vote and no outcome yet. */
  prepared: readonly Order[] = [];
  refused: readonly number[] = [];
  outcomes: ReadonlyMap<number, Outcome> = new Map();
  readonly #module: BookRules;
  #book: Book;

  constructor(module: BookRules, book: Book, balances: ReadonlyMap<string, number>) {
    this.#module = module;
    this.#book = book;
    this.balances = balances;
  }

  /** An independent copy, on which the judge can try a step without changing the history. */
  fork(): Branch {
    const { prepared, refused, outcomes } = this;
    return Object.assign(new Branch(this.#module, this.#book, this.balances), {
      prepared,
      refused,
      outcomes,
    });
  }

  prepare(order: Order): Vote {
    const { book, vote } = this.#module.prepare(this.#book, order);
    this.#book = book;
    if (this.outcomes.has(order.transfer) || this.isPrepared(order.transfer)) return vote;
    if (vote === "yes") this.prepared = [...this.prepared, order];
    else this.refused = [...this.refused, order.transfer];
    return vote;
  }

  finish(transfer: number, outcome: Outcome): void {
    this.#book = this.#module.finish(this.#book, transfer, outcome);
    const order = this.prepared.find((one) => one.transfer === transfer);
    const balances = new Map(this.balances);
    for (const { account, amount } of outcome === "commit" ? (order?.changes ?? []) : [])
      balances.set(account, (balances.get(account) ?? 0) + amount);
    this.balances = balances;
    this.prepared = this.prepared.filter((one) => one !== order);
    this.outcomes = new Map(this.outcomes).set(transfer, outcome);
  }

  reportedBalance(account: string): number | null {
    return this.#module.balance(this.#book, account);
  }

  isPrepared(transfer: number): boolean {
    return this.prepared.some((order) => order.transfer === transfer);
  }

  preparedOn(account: string): readonly Order[] {
    return this.prepared.filter((order) => amountsOf(order, account).length > 0);
  }

  /** The lowest balance that the prepared transfers can leave in an open account. */
  available(account: string): number {
    return (
      this.balances.get(account)! + sum(this.prepared.map((one) => Math.min(0, netChange(one, account))))
    );
  }

  /** An account that forces a no vote, because it is not open or could be overdrawn. */
  obstacleTo(order: Order): string | undefined {
    return order.changes.find(
      ({ account }) => !this.balances.has(account) || this.available(account) + netChange(order, account) < 0,
    )?.account;
  }

  /**
   * Whether every correct branch must vote yes. That is the case if even the most cautious design would: one that locks whole
   * accounts, and does not count the order's own deposits.
   */
  mustAccept(order: Order): boolean {
    return (
      !this.refused.includes(order.transfer) &&
      order.changes.every(({ account }) => {
        const withdrawals = sum(amountsOf(order, account).filter((amount) => amount < 0));
        return this.preparedOn(account).length === 0 && (this.balances.get(account) ?? -1) + withdrawals >= 0;
      })
    );
  }

  accountText(account: string): string {
    const name = JSON.stringify(account);
    if (!this.balances.has(account)) return `Account ${name} is not open.`;
    const pending = this.preparedOn(account).map(
      (order) => `transfer ${order.transfer} (${signed(netChange(order, account))})`,
    );
    const others =
      pending.length === 0
        ? "no transfer is"
        : `${pending.join(" and ")} ${pending.length === 1 ? "is" : "are"}`;
    return `Account ${name} holds ${this.balances.get(account)}, and ${others} prepared on it.`;
  }
}

const signed = (amount: number): string => (amount > 0 ? `+${amount}` : String(amount));

export const orderText = ({ transfer, changes }: Order): string =>
  `transfer ${transfer} (${changes.map(({ account, amount }) => `${signed(amount)} on ${JSON.stringify(account)}`).join(", ") || "no changes"})`;
