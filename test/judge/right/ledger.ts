import {
  defaultBook,
  type Change,
  type Order,
  type Outcome,
} from "../../../src/course/systems/ledger/book.ts";
import { variationsOf } from "../../../src/judge/core/exercise.ts";
import type { LedgerModule } from "../../../src/judge/exercises/ledger/mutants.ts";

/** All that a branch has ever heard, in order. */
interface Journal {
  readonly balances: Readonly<Record<string, number>>;
  readonly lines: readonly (Order | { readonly transfer: number; readonly outcome: Outcome })[];
}

/** What was prepared of a transfer before its outcome, and the outcome. */
function standing({ lines }: Journal, transfer: number) {
  const about = lines.filter((line) => line.transfer === transfer);
  const end = about.findIndex((line) => "outcome" in line);
  const order = about.slice(0, end === -1 ? about.length : end).find((line) => "changes" in line);
  const last = about[end];
  return {
    changes: order !== undefined && "changes" in order ? order.changes : [],
    outcome: last !== undefined && "outcome" in last ? last.outcome : null,
  };
}

function changesIn(journal: Journal, outcome: Outcome | null): readonly Change[] {
  const transfers = [...new Set(journal.lines.map(({ transfer }) => transfer))];
  return transfers
    .map((transfer) => standing(journal, transfer))
    .filter((one) => one.outcome === outcome)
    .flatMap(({ changes }) => changes);
}

function held(journal: Journal, account: string): number | null {
  const first = journal.balances[account];
  if (first === undefined) return null;
  return changesIn(journal, "commit")
    .filter((change) => change.account === account)
    .reduce((sum, { amount }) => sum + amount, first);
}

const journal: Partial<LedgerModule> = {
  opened: (balances): Journal => ({ balances, lines: [] }),
  balance: (book, account) => held(book as Journal, account),
  prepare(book, order) {
    const before = book as Journal;
    const { outcome, changes } = standing(before, order.transfer);
    if (outcome !== null || changes.length > 0) return { book, vote: outcome === "abort" ? "no" : "yes" };
    const promised = [...changesIn(before, null), ...order.changes].filter(({ amount }) => amount < 0);
    const isPossible = order.changes.every(({ account }) => {
      const taken = promised.filter((change) => change.account === account);
      return taken.reduce((sum, { amount }) => sum + amount, held(before, account) ?? -1) >= 0;
    });
    return isPossible
      ? { book: { ...before, lines: [...before.lines, order] }, vote: "yes" }
      : { book, vote: "no" };
  },
  finish(book, transfer, outcome): Journal {
    const before = book as Journal;
    return { ...before, lines: [...before.lines, { transfer, outcome }] };
  },
};

/** Takes money when it prepares, and pays it back after an abort. */
interface Purse {
  readonly free: Readonly<Record<string, number>>;
  /** By transfer; an empty list: it has ended. */
  readonly open: Readonly<Record<number, readonly Change[]>>;
}

function added(free: Purse["free"], changes: readonly Change[], sign: 1 | -1): Purse["free"] {
  const after = { ...free };
  for (const { account, amount } of changes) after[account] = after[account]! + sign * amount;
  return after;
}

const isTaken = ({ amount }: Change): boolean => amount < 0;

const purse: Partial<LedgerModule> = {
  opened: (balances): Purse => ({ free: balances, open: {} }),
  balance(book, account) {
    const { free, open } = book as Purse;
    const taken = Object.values(open)
      .flat()
      .filter((change) => change.account === account && isTaken(change));
    return free[account] === undefined
      ? null
      : taken.reduce((sum, { amount }) => sum - amount, free[account]);
  },
  prepare(book, { transfer, changes }) {
    const { free, open } = book as Purse;
    // A coordinator that repeats an old question no longer cares for the answer.
    if (transfer in open) return { book, vote: "yes" };
    const left = added(free, changes.filter(isTaken), 1);
    const isPossible = changes.every(({ account }) => account in free && left[account]! >= 0);
    if (!isPossible) return { book, vote: "no" };
    return {
      book: { free: left, open: { ...open, [transfer]: changes } },
      vote: "yes",
    };
  },
  finish(book, transfer, outcome): Purse {
    const { free, open } = book as Purse;
    const changes = open[transfer] ?? [];
    const after =
      outcome === "commit"
        ? added(
            free,
            changes.filter((change) => !isTaken(change)),
            1,
          )
        : added(free, changes.filter(isTaken), -1);
    return { free: after, open: { ...open, [transfer]: [] } };
  },
};

/** Correct solutions that differ from the reference. */
export const variants = variationsOf(defaultBook, {
  "keeps a journal, and works everything out from it": journal,
  "withdraws when it prepares, refunds after an abort, and votes yes on finished transfers": purse,
  "counts the prepares in its book": {
    prepare(book, order) {
      const { book: after, vote } = defaultBook.prepare(book, order);
      const { asked = 0 } = book as { readonly asked?: number };
      return { book: { ...(after as object), asked: asked + 1 }, vote };
    },
  },
  "counts the votes of each kind": {
    decide({ decided, votes, isLate }) {
      const count = (wanted: string | null): number => votes.filter((vote) => vote === wanted).length;
      if (decided !== null) return decided;
      if (count("yes") === votes.length) return "commit";
      return count("no") > 0 || isLate ? "abort" : null;
    },
  },
  "adds up the changes of each account first, and remembers its own no as an abort": {
    prepare(book, { transfer, changes }) {
      const sums = new Map<string, number>();
      for (const { account, amount } of changes) sums.set(account, (sums.get(account) ?? 0) + amount);
      const summed = [...sums].map(([account, amount]) => ({ account, amount }));
      const answer = defaultBook.prepare(book, { transfer, changes: summed });
      return answer.vote === "no"
        ? { ...answer, book: defaultBook.finish(answer.book, transfer, "abort") }
        : answer;
    },
  },
});
