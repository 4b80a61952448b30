import { majoritySize } from "../../../protocols/core/index.ts";
import {
  defaultBook,
  type Change,
  type Order,
  type Outcome,
  type Vote,
  type BookRules,
} from "../../../course/systems/ledger/index.ts";
import { variationsOf, inPlaceOf } from "../../core/exercise.ts";

/** The judge calls each function directly, and never looks inside a book. */
export type LedgerModule = BookRules;

export interface Memory {
  readonly balances: Readonly<Record<string, number>>;
  readonly prepared: Readonly<Record<number, readonly Change[]>>;
  readonly outcomes: Readonly<Record<number, Outcome>>;
}

/** The decisions that a planted bug can get wrong. */
interface Places {
  /** What an account can still pay. */
  readonly free: (memory: Memory, account: string) => number;
  /** What an account that is not open holds. */
  readonly unopened: number | null;
  readonly isEnough: (free: number, amount: number) => boolean;
  /** The vote on a duplicate prepare, or null to check the order again. */
  readonly again: Vote | null;
  /** Whether a prepare after the outcome is ignored. */
  readonly knowsEnded: boolean;
  /** What is kept of an order that was prepared before. */
  readonly kept: (before: readonly Change[], order: Order) => readonly Change[];
  /** Whether a duplicate outcome is ignored. */
  readonly finishesOnce: boolean;
  /** Whether the abort of an unknown transfer is recorded. */
  readonly notesUnknown: boolean;
  /** The changes that an outcome applies. */
  readonly booked: (changes: readonly Change[], outcome: Outcome) => readonly Change[];
  /** Whether an outcome releases the reservation. */
  readonly frees: (outcome: Outcome) => boolean;
}

const promisedOf = ({ prepared }: Memory, account: string): readonly Change[] =>
  Object.values(prepared)
    .flat()
    .filter((change) => change.account === account);

const sumOf = (changes: readonly Change[]): number => changes.reduce((sum, { amount }) => sum + amount, 0);

const flawless: Places = {
  free: (memory, account) =>
    memory.balances[account]! + sumOf(promisedOf(memory, account).filter(({ amount }) => amount < 0)),
  unopened: null,
  isEnough: (free, amount) => amount >= 0 || free + amount >= 0,
  again: "yes",
  knowsEnded: true,
  kept: (_, { changes }) => changes,
  finishesOnce: true,
  notesUnknown: true,
  booked: (changes, outcome) => (outcome === "commit" ? changes : []),
  frees: () => true,
};

/** A branch that is correct except for these decisions. */
function bookWith(flaws: Partial<Places>): Omit<LedgerModule, "decide"> {
  const places = { ...flawless, ...flaws };
  return {
    opened: (balances): Memory => ({ balances, prepared: {}, outcomes: {} }),
    balance: (book, account) => (book as Memory).balances[account] ?? null,
    prepare: (book, order) => prepare(book as Memory, order, places),
    finish: (book, transfer, outcome) => finish(book as Memory, transfer, outcome, places),
  };
}

function prepare(book: Memory, order: Order, places: Places): { readonly book: Memory; readonly vote: Vote } {
  const { transfer, changes } = order;
  const { prepared, outcomes, balances } = book;
  if (places.knowsEnded && outcomes[transfer] !== undefined) {
    return { book, vote: outcomes[transfer] === "commit" ? "yes" : "no" };
  }
  const before = prepared[transfer];
  if (before !== undefined && places.again !== null) {
    const kept = { ...book, prepared: { ...prepared, [transfer]: places.kept(before, order) } };
    return { book: kept, vote: places.again };
  }
  const isPossible = changes.every(({ account, amount }) => {
    const outgoing = changes.filter((change) => change.account === account && change.amount < 0);
    const sum = amount < 0 ? sumOf(outgoing) : amount;
    if (balances[account] !== undefined) return places.isEnough(places.free(book, account), sum);
    return places.unopened !== null && places.isEnough(places.unopened, sum);
  });
  return isPossible
    ? { book: { ...book, prepared: { ...prepared, [transfer]: changes } }, vote: "yes" }
    : { book, vote: "no" };
}

function finish(book: Memory, transfer: number, outcome: Outcome, places: Places): Memory {
  const { [transfer]: changes, ...others } = book.prepared;
  if (places.finishesOnce && book.outcomes[transfer] !== undefined) return book;
  if (changes === undefined && !places.notesUnknown) return book;
  const balances = { ...book.balances };
  for (const { account, amount } of places.booked(changes ?? [], outcome)) {
    balances[account] = (balances[account] ?? 0) + amount;
  }
  const prepared = places.frees(outcome) ? others : book.prepared;
  return { balances, prepared, outcomes: { ...book.outcomes, [transfer]: outcome } };
}

type Changes = readonly Change[];

/** Builds a branch that votes on each of an order's `parts` separately, and reserves only the changes that `kept` returns. */
const inParts = (
  parts: (changes: Changes) => readonly Changes[],
  kept: (changes: Changes) => Changes = (changes) => changes,
): Partial<LedgerModule> => ({
  prepare(book, order) {
    const { prepared, outcomes } = book as Memory;
    const { transfer, changes } = order;
    if (transfer in prepared || transfer in outcomes) return defaultBook.prepare(book, order);
    const votes = parts(changes).map((part) => defaultBook.prepare(book, { transfer, changes: part }).vote);
    if (votes.includes("no")) return { book, vote: "no" };
    return {
      book: { ...(book as Memory), prepared: { ...prepared, [transfer]: kept(changes) } },
      vote: "yes",
    };
  },
});

/** Considers only some of the prepared transfers when it votes. */
const knowing = (
  known: (prepared: readonly (readonly [transfer: string, changes: Changes])[]) => typeof prepared,
): Partial<LedgerModule> => ({
  prepare(book, order) {
    const { prepared, ...rest } = book as Memory;
    const entries = known(Object.entries(prepared));
    const { vote } = defaultBook.prepare({ ...rest, prepared: Object.fromEntries(entries) }, order);
    if (vote === "no" || order.transfer in rest.outcomes) return { book, vote };
    return { book: { ...rest, prepared: { ...prepared, [order.transfer]: order.changes } }, vote };
  },
});

/** Wrong ideas about two-phase commit, at the branch and at the coordinator. */
export const mutants = variationsOf(defaultBook, {
  "checks the balance, but ignores what it has reserved": bookWith({
    free: ({ balances }, account) => balances[account]!,
  }),
  "counts on deposits that are only prepared": bookWith({
    free: (memory, account) => memory.balances[account]! + sumOf(promisedOf(memory, account)),
  }),
  "refuses to withdraw an account's whole balance": bookWith({
    isEnough: (free, amount) => amount >= 0 || free + amount > 0,
  }),
  "lets an account be overdrawn": bookWith({ isEnough: () => true }),
  "opens an account on its first deposit": bookWith({ unopened: 0 }),
  "checks a duplicate prepare against the transfer's own reservation": bookWith({ again: null }),
  "votes no on a duplicate prepare": bookWith({ again: "no" }),
  "records an order again for each duplicate prepare": bookWith({
    kept: (before, { changes }) => [...before, ...changes],
  }),
  "prepares a finished transfer again": bookWith({ knowsEnded: false }),
  "prepares and applies a finished transfer again": bookWith({ knowsEnded: false, finishesOnce: false }),
  "applies a transfer again for each duplicate commit": bookWith({ finishesOnce: false, frees: () => false }),
  "forgets an abort that overtakes its prepare": bookWith({ notesUnknown: false }),
  "applies aborted transfers": bookWith({ booked: (changes) => changes }),
  "applies deposits, but not withdrawals": bookWith({
    booked: (changes, outcome) => (outcome === "commit" ? changes.filter(({ amount }) => amount > 0) : []),
  }),
  "applies withdrawals, but not deposits": bookWith({
    booked: (changes, outcome) => (outcome === "commit" ? changes.filter(({ amount }) => amount < 0) : []),
  }),
  "undoes an aborted transfer that it never applied": bookWith({
    booked: (changes, outcome) =>
      outcome === "commit" ? changes : changes.map((change) => ({ ...change, amount: -change.amount })),
  }),
  "keeps the reservation after an abort": bookWith({ frees: (outcome) => outcome === "commit" }),
  "keeps the reservation after a commit": bookWith({ frees: (outcome) => outcome === "abort" }),
  "includes prepared transfers in the balance": {
    balance(book, account) {
      const held = defaultBook.balance(book, account);
      return held === null ? null : held + sumOf(promisedOf(book as Memory, account));
    },
  },
  "checks each change of an order separately": inParts((changes) => changes.map((change) => [change])),
  "checks only the first change of an order": inParts((changes) => [changes.slice(0, 1)]),
  "reserves and applies only the first change of an order": inParts(
    (changes) => [changes],
    (changes) => changes.slice(0, 1),
  ),
  "considers only the last prepared transfer": knowing((prepared) => prepared.slice(-1)),
  "considers only the first prepared transfer": knowing((prepared) => prepared.slice(0, 1)),
  "treats an account with a balance of 0 as not open": {
    balance: (book, account) => defaultBook.balance(book, account) || null,
    prepare: (book, order) =>
      order.changes.every(({ account }) => defaultBook.balance(book, account))
        ? defaultBook.prepare(book, order)
        : { book, vote: "no" },
  },
  "forgets all prepared transfers when one of them finishes": {
    finish: (book, transfer, outcome) => ({
      ...(defaultBook.finish(book, transfer, outcome) as Memory),
      prepared: {},
    }),
  },
  "treats transfer number 0 as missing": {
    prepare: (book, order) => (order.transfer ? defaultBook.prepare(book, order) : { book, vote: "no" }),
  },
  ...inPlaceOf("decide", {
    "commits when a majority votes yes": ({ decided, votes, isLate }) => {
      if (decided !== null) return decided;
      if (votes.filter((vote) => vote === "yes").length >= majoritySize(votes.length)) return "commit";
      return votes.includes("no") || isLate ? "abort" : null;
    },
    "counts a missing vote as a yes after the timeout": ({ decided, votes, isLate }) => {
      if (decided !== null) return decided;
      if (votes.includes("no")) return "abort";
      return isLate || !votes.includes(null) ? "commit" : null;
    },
    "does not wait for missing votes": ({ decided, votes }) =>
      decided ?? (votes.includes("no") ? "abort" : "commit"),
    "ignores the timeout": (standing) => defaultBook.decide({ ...standing, isLate: false }),
    "aborts after the timeout, even if it has already committed": (standing) =>
      standing.isLate ? "abort" : defaultBook.decide(standing),
    "ignores its earlier decision": (standing) => defaultBook.decide({ ...standing, decided: null }),
    "aborts after the timeout, although all branches have voted yes": ({ decided, votes, isLate }) =>
      decided ?? (isLate || votes.includes("no") ? "abort" : votes.includes(null) ? null : "commit"),
  }),
});
