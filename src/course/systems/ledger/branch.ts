import type { StateMachine, Time } from "../../../protocols/core/index.ts";
import type { Book, BookRules, Change, Order, Outcome, Vote } from "./book.ts";

/** Moves money from one account to another, possibly in a different branch. */
export interface Transfer {
  /** A client-chosen ID, which makes the request idempotent. */
  readonly transfer: number;
  readonly from: Place;
  readonly to: Place;
  readonly amount: number;
}

export interface Place {
  readonly branch: number;
  readonly account: string;
}

/** The commands in a branch's replicated log. */
export type BranchCommand =
  /** A client has requested the transfer `wish` from this branch, which becomes its coordinator. */
  | { readonly kind: "begin"; readonly wish: Transfer; readonly latest: Time }
  | { readonly kind: "prepare"; readonly order: Order; readonly latest: Time }
  | ({ readonly kind: "vote"; readonly transfer: number; readonly branch: number } & Prepared)
  /** The wait for votes has timed out. */
  | { readonly kind: "give up"; readonly transfer: number }
  | { readonly kind: "finish"; readonly transfer: number; readonly result: Result }
  | { readonly kind: "finished"; readonly transfer: number; readonly branch: number };

export interface Prepared {
  readonly vote: Vote;
  /** The prepare timestamp. The branch will assign no earlier timestamp from now on. */
  readonly timestamp: Time;
}

export interface Result {
  readonly outcome: Outcome;
  /** The commit timestamp, which is the same in all branches. It is meaningless for an aborted transfer. */
  readonly timestamp: Time;
}

export interface BranchState {
  readonly book: Book;
  /** The highest timestamp that the branch has assigned or seen. */
  readonly lastTimestamp: Time;
  /** The transfers that this branch coordinates, by ID. */
  readonly coordinated: Readonly<Record<number, Coordinated>>;
  /** Every change to a balance, in log order. */
  readonly entries: readonly Entry[];
}

export interface Coordinated {
  /** The client's request. */
  readonly wish: Transfer;
  /** An upper bound on the true time at which the branch received the request. */
  readonly asked: Time;
  /** The votes received so far, by branch. */
  readonly votes: Readonly<Record<number, Prepared>>;
  readonly result: Result | null;
  /** The branches that have applied the outcome. */
  readonly finished: readonly number[];
}

export interface Entry extends Change {
  readonly transfer: number;
  readonly timestamp: Time;
}

/** Only "prepare" has a result. */
export type BranchResult = Prepared | null;

export function transferOf(command: BranchCommand): number {
  if (command.kind === "begin") return command.wish.transfer;
  return command.kind === "prepare" ? command.order.transfer : command.transfer;
}

/** The branches that take part in a transfer, in ascending order. */
export function branchesOf({ from, to }: Transfer): readonly number[] {
  return from.branch === to.branch ? [from.branch] : [from.branch, to.branch].toSorted((a, b) => a - b);
}

export function orderFor(branch: number, { transfer, from, to, amount }: Transfer): Order {
  const changes = [
    { ...from, amount: -amount },
    { ...to, amount },
  ];
  return {
    transfer,
    changes: changes
      .filter((change) => change.branch === branch)
      .map((change) => ({ account: change.account, amount: change.amount })),
  };
}

/**
 * One branch as a replicated state machine. It is a participant in transfers, and the coordinator of those
 * that clients submit to it.
 */
export function branchService(
  balances: Readonly<Record<string, number>>,
  rules: BookRules,
): StateMachine<BranchState, BranchCommand, BranchResult> {
  return {
    name: "branch of a bank",
    initial: { book: rules.opened(balances), lastTimestamp: 0, coordinated: {}, entries: [] },
    apply(state, command) {
      switch (command.kind) {
        case "begin":
          return { state: begin(state, command.wish, command.latest), result: null };
        case "prepare":
          return prepare(state, command.order, command.latest, rules);
        case "vote":
          return { state: withVote(state, command, rules), result: null };
        case "give up":
          return { state: tryToDecide(state, command.transfer, true, rules), result: null };
        case "finish":
          return { state: finish(state, command, Object.keys(balances), rules), result: null };
        case "finished":
          return { state: recordFinished(state, command.transfer, command.branch), result: null };
      }
    },
  };
}

function begin(state: BranchState, request: Transfer, asked: Time): BranchState {
  if (request.transfer in state.coordinated) return state;
  return withCoordinated(state, { wish: request, asked, votes: {}, result: null, finished: [] });
}

/** A prepare timestamp is higher than any earlier one in this branch (Corbett et al. 2012, section 4.2.1). */
function prepare(
  state: BranchState,
  order: Order,
  latest: Time,
  rules: BookRules,
): { readonly state: BranchState; readonly result: Prepared } {
  const { book, vote } = rules.prepare(state.book, order);
  const timestamp = Math.max(latest, state.lastTimestamp + 1);
  return { state: { ...state, book, lastTimestamp: timestamp }, result: { vote, timestamp } };
}

function withVote(
  state: BranchState,
  { transfer, branch, vote, timestamp }: Extract<BranchCommand, { readonly kind: "vote" }>,
  rules: BookRules,
): BranchState {
  const known = state.coordinated[transfer];
  if (known === undefined || known.result !== null) return state;
  const votes = { ...known.votes, [branch]: { vote, timestamp } };
  return tryToDecide(withCoordinated(state, { ...known, votes }), transfer, false, rules);
}

/**
 * Decides the transfer if the rules allow it. The commit timestamp is no lower than any prepare timestamp or the time of the
 * request, and is higher than any earlier timestamp in this branch (section 4.2.1).
 */
function tryToDecide(state: BranchState, transfer: number, isLate: boolean, rules: BookRules): BranchState {
  const known = state.coordinated[transfer];
  if (known === undefined) return state;
  const votes = branchesOf(known.wish).map((branch) => known.votes[branch] ?? null);
  const outcome = rules.decide({
    decided: known.result?.outcome ?? null,
    votes: votes.map((reply) => reply?.vote ?? null),
    isLate,
  });
  if (outcome === null || outcome === known.result?.outcome) return state;
  const prepared = votes.map((reply) => reply?.timestamp ?? 0);
  const timestamp = Math.max(known.asked, ...prepared, state.lastTimestamp + 1);
  const result = { outcome, timestamp };
  return withCoordinated({ ...state, lastTimestamp: timestamp }, { ...known, result, finished: [] });
}

function finish(
  state: BranchState,
  { transfer, result }: Extract<BranchCommand, { readonly kind: "finish" }>,
  accounts: readonly string[],
  rules: BookRules,
): BranchState {
  const { outcome, timestamp } = result;
  const book = rules.finish(state.book, transfer, outcome);
  const balance = (branchBook: Book, account: string): number => rules.balance(branchBook, account) ?? 0;
  const changes = accounts
    .map((account) => ({ account, amount: balance(book, account) - balance(state.book, account) }))
    .filter(({ amount }) => amount !== 0);
  return {
    ...state,
    book,
    lastTimestamp: Math.max(state.lastTimestamp, timestamp),
    entries: [...state.entries, ...changes.map((change) => ({ ...change, transfer, timestamp }))],
  };
}

function recordFinished(state: BranchState, transfer: number, branch: number): BranchState {
  const known = state.coordinated[transfer];
  if (known === undefined || known.finished.includes(branch)) return state;
  return withCoordinated(state, { ...known, finished: [...known.finished, branch] });
}

const withCoordinated = (state: BranchState, record: Coordinated): BranchState => ({
  ...state,
  coordinated: { ...state.coordinated, [record.wish.transfer]: record },
});
