/** The contract of a branch in two-phase commit. The monitor sees only votes and balances, so a book of any design passes. */
import type { Order, Outcome } from "../../../course/systems/ledger/index.ts";
import type { Trial } from "../../core/trial.ts";
import { netChange, orderText, type Branch } from "./branch.ts";

type Rule =
  | "votes"
  | "commits"
  | "aborts"
  | "reserves"
  | "pending deposits"
  | "duplicate prepare"
  | "applies once"
  | "late prepare";

const basicRules: readonly Rule[] = ["votes", "commits", "aborts"];

/** Builds an order that takes `amount` from an account, for a transfer that the branch has not seen. */
type Withdrawal = (account: string, amount: number) => Order;

export class Monitor {
  readonly #branch: Branch;
  readonly #trial: Trial;
  readonly #overdraft: Withdrawal;
  readonly #withdrawal: Withdrawal;
  /** A wrong balance or a leaked reservation persists, so only the step that causes it is blamed. */
  #isBalanceWrong = false;
  #hasLeaked = false;
  /**
   * For each account, the rule to blame if a leaked reservation shows up later. A repeated or late message can leak one, but the
   * leak cannot be observed while another transfer may hold a lock on the account.
   */
  readonly #suspects = new Map<string, Rule>();

  constructor(branch: Branch, trial: Trial, probes: { overdraft: Withdrawal; withdrawal: Withdrawal }) {
    this.#branch = branch;
    this.#trial = trial;
    this.#overdraft = probes.overdraft;
    this.#withdrawal = probes.withdrawal;
    this.#inspect("votes", () => "The branch has just been opened.");
  }

  /** Returns false after a yes vote that the contract forbids, which ends the history. */
  prepare(order: Order): boolean {
    const branch = this.#branch;
    const { transfer } = order;
    const outcome = branch.outcomes.get(transfer);
    if (outcome !== undefined) {
      branch.prepare(order);
      const event = (): string => `A prepare for ${orderText(order)} arrives after its ${outcome}.`;
      this.#inspect(outcome === "commit" ? "applies once" : "late prepare", event);
    } else if (branch.isPrepared(transfer)) {
      this.#trial.check("duplicate prepare", branch.prepare(order) === "yes", () => ({
        sentence: `The branch has voted yes on ${orderText(order)}, and votes no when the same prepare arrives again.`,
        expected: `the vote "yes"`,
      }));
      this.#inspect("duplicate prepare", () => `The prepare for ${orderText(order)} arrives again.`);
    } else if (this.#hasDiverged) branch.prepare(order);
    else {
      if (branch.obstacleTo(order) !== undefined) {
        if (!this.#refuses(branch, order)) return false;
      } else if (!this.#hasLeaked && branch.mustAccept(order))
        this.#accepts(branch, order, "votes", () => "");
      else branch.prepare(order);
      const vote = branch.isPrepared(transfer) ? "yes" : "no";
      this.#inspect("votes", () => `The branch votes ${vote} on ${orderText(order)}.`);
    }
    return true;
  }

  finish(order: Order, outcome: Outcome): void {
    const isRepeated = this.#branch.outcomes.has(order.transfer);
    this.#branch.finish(order.transfer, outcome);
    this.#inspect(
      isRepeated ? "applies once" : outcome === "commit" ? "commits" : "aborts",
      () => `The ${outcome} of ${orderText(order)} arrives${isRepeated ? " again" : ""}.`,
    );
  }

  /** After each step, reads every balance, and tries the largest withdrawal that must succeed and the smallest that must fail. */
  #inspect(rule: Rule, event: () => string): void {
    const branch = this.#branch;
    for (const [account, balance] of branch.balances) {
      this.checkBalance(account, rule === "votes" ? "commits" : rule, event);
      if (this.#hasDiverged) return;
      const overdraft = this.#overdraft(account, branch.available(account) + 1);
      this.#trial.probe(() => this.#refuses(branch.fork(), overdraft));
      const all = this.#withdrawal(account, balance);
      if (!basicRules.includes(rule)) this.#suspects.set(account, rule);
      if (this.#hasLeaked || !branch.mustAccept(all)) continue;
      const blamed = this.#suspects.get(account) ?? rule;
      this.#suspects.delete(account);
      this.#hasLeaked = !this.#trial.probe(() =>
        this.#accepts(branch.fork(), all, blamed, () => `${event()} `),
      );
    }
  }

  /** Once an outcome may have been applied wrongly, the model can no longer tell which vote is correct. */
  get #hasDiverged(): boolean {
    return this.#isBalanceWrong && this.#branch.outcomes.size > 0;
  }

  checkBalance(account: string, rule: Rule, event: () => string): void {
    if (this.#isBalanceWrong) return;
    const wanted = this.#branch.balances.get(account) ?? null;
    this.#isBalanceWrong = !this.#trial.probe(() => {
      const got = this.#branch.reportedBalance(account);
      return this.#trial.check(rule, got === wanted, () => ({
        sentence: `${event()} The balance of ${JSON.stringify(account)} is then ${got}, but ${wanted === null ? "this account is not open" : `its opening balance and the committed transfers add up to ${wanted}`}.`,
        expected: String(wanted),
        why: "A balance counts every committed transfer exactly once, and nothing else: a transfer that is only prepared may still abort.",
      }));
    });
  }

  #accepts(branch: Branch, order: Order, rule: Rule, event: () => string): boolean {
    const before = branch.fork();
    return this.#trial.check(rule, branch.prepare(order) === "yes", () => {
      const accounts = [...new Set(order.changes.map(({ account }) => account))];
      return {
        sentence: `${event()}${accounts.map((account) => `${before.accountText(account)} `).join("")}The branch votes no on ${orderText(order)}.`,
        expected: `the vote "yes"`,
        why: "Nothing stands in the way of this transfer. A branch that refuses it, or that keeps a reservation for a transfer that is over, makes money unusable although every balance looks right.",
      };
    });
  }

  /**
   * Sends an order that the branch must refuse. If the branch votes yes, the prepared transfers are finished in the most damaging
   * way, to show that the mistake loses money or overdraws an account.
   */
  #refuses(branch: Branch, order: Order): boolean {
    const before = branch.fork();
    const account = branch.obstacleTo(order)!;
    const isOpen = branch.balances.has(account);
    const holds = this.#trial.check(
      refusalRule(before, order, account),
      branch.prepare(order) === "no",
      () => ({
        sentence: `${before.accountText(account)} The branch votes yes on ${orderText(order)}${isOpen ? `, which can leave the account at ${before.available(account) + netChange(order, account)}` : ""}.`,
        expected: `the vote "no"`,
      }),
    );
    if (!holds)
      audit(branch, this.#trial, (one) => (isOpen && netChange(one, account) > 0 ? "abort" : "commit"));
    return holds;
  }
}

function refusalRule(branch: Branch, order: Order, account: string): Rule {
  const balance = branch.balances.get(account);
  if (balance === undefined) return "votes";
  if (balance + netChange(order, account) >= 0) return "reserves";
  return branch.preparedOn(account).some((one) => netChange(one, account) > 0) ? "pending deposits" : "votes";
}

/** Finishes all prepared transfers. Invariant: each account then holds what was committed to it, and no less than 0. */
export function audit(branch: Branch, trial: Trial, outcomeOf: (order: Order) => Outcome): void {
  for (const order of branch.prepared) branch.finish(order.transfer, outcomeOf(order));
  for (const [account, wanted] of branch.balances) {
    trial.probe(() => {
      const got = branch.reportedBalance(account);
      const name = JSON.stringify(account);
      trial.invariant("money", (got ?? 0) === wanted && wanted >= 0, () =>
        got === wanted
          ? {
              sentence: `The branch has voted yes on transfers that, once committed, overdraw account ${name} by ${-wanted}.`,
              expected: "no account pays more than it holds",
            }
          : {
              sentence: `All transfers have finished, and the balance of ${name} is ${got} instead of ${wanted}, so money has been ${(got ?? 0) < wanted ? "lost" : "created"}.`,
              expected: String(wanted),
            },
      );
    });
  }
}
