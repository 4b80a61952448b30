import { variationsOf } from "../../../src/judge/core/exercise.ts";
import { defaultBook } from "../../../src/course/systems/ledger/book.ts";
import type { Memory } from "../../../src/judge/exercises/ledger/mutants.ts";

const nobodys = { account: "nobody", amount: 0 };

export const planted = variationsOf(defaultBook, {
  "remembers only the last 50 outcomes": {
    finish(book, transfer, outcome) {
      const after = defaultBook.finish(book, transfer, outcome) as Memory;
      const { ended = [] } = book as { readonly ended?: readonly number[] };
      const last = [...ended, transfer].slice(-50);
      const outcomes = Object.entries(after.outcomes).filter(([known]) => last.includes(Number(known)));
      return { ...after, ended: last, outcomes: Object.fromEntries(outcomes) };
    },
  },
  "considers only the first eight votes": {
    decide: (standing) => defaultBook.decide({ ...standing, votes: standing.votes.slice(0, 8) }),
  },
  "checks reservations only for the first change of an order": {
    prepare(book, order) {
      const { prepared, ...rest } = book as Memory;
      const { transfer, changes } = order;
      const [first, ...others] = changes;
      const isPossible =
        defaultBook.prepare(book, { transfer, changes: first === undefined ? [] : [first] }).vote === "yes" &&
        defaultBook.prepare({ ...rest, prepared: {} }, { transfer, changes: others }).vote === "yes";
      if (!isPossible || transfer in prepared || transfer in rest.outcomes)
        return defaultBook.prepare(book, isPossible ? order : { transfer, changes: [nobodys] });
      return { book: { ...rest, prepared: { ...prepared, [transfer]: changes } }, vote: "yes" };
    },
  },
  "applies only the last of several changes to one account": {
    finish(book, transfer, outcome) {
      const { balances, prepared } = book as Memory;
      const after = defaultBook.finish(book, transfer, outcome) as Memory;
      if (outcome === "abort" || after === book) return after;
      const changed = (prepared[transfer] ?? []).map(
        ({ account, amount }) => [account, balances[account]! + amount] as const,
      );
      return { ...after, balances: { ...balances, ...Object.fromEntries(changed) } };
    },
  },
});

export const contrived = variationsOf(defaultBook, {
  "refuses an empty order": {
    prepare: (book, order) =>
      order.changes.length === 0 ? { book, vote: "no" } : defaultBook.prepare(book, order),
  },
  "needs yes votes from at least two branches": {
    decide: (standing) => {
      const { decided, votes, isLate } = standing;
      const isAlone = decided === null && !isLate && votes.length === 1 && votes[0] === "yes";
      return isAlone ? null : defaultBook.decide(standing);
    },
  },
});
