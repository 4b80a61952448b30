import { compareBallots, majoritySize, sameData, type Ballot } from "../../../src/protocols/core/index.ts";

interface Reported {
  readonly ballot: Ballot;
  readonly value: string;
}
interface Payment {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly payment: string;
}
interface Vote {
  readonly replica: number;
  readonly digest: string;
}
type Acceptor = Readonly<Record<"promised" | "accepted", unknown>>;

const told = <T>(reports: readonly (T | null)[]): readonly T[] => reports.filter((one) => one !== null);

const byBallot = (one: { readonly ballot: Ballot }, other: { readonly ballot: Ballot }): number =>
  compareBallots(other.ballot, one.ballot);
const isFree = (promised: Ballot | null, ballot: Ballot): boolean =>
  promised === null || compareBallots(ballot, promised) >= 0;
const doubled = (attempt: number, roundTrip: number, cap: number): number =>
  Math.floor(Math.min(cap, roundTrip * 2 ** Math.min(attempt - 1, 30)));

/** A function that a lesson asks for, as people write it. */
interface Written<Args extends readonly unknown[]> {
  readonly right: (...args: Args) => unknown;
  /** What stands in the cell at first. */
  readonly atFirst: NoInfer<(...args: Args) => unknown>;
  /** What beginners write. The check has to notice each of them. */
  readonly slips: NoInfer<Readonly<Record<string, (...args: Args) => unknown>>>;
}

/** Gives all of them the parameters of the right one. */
const written = <Args extends readonly unknown[]>(functions: Written<Args>): Written<never> => functions;

/** By exercise and name. A lesson that asks for a whole function of an exercise is not here: its planted bugs are the slips. */
export const lessonFunctions: Readonly<Record<string, Readonly<Record<string, Written<never>>>>> = {
  ballots: {
    isHigher: written({
      right: (a: Ballot, b: Ballot) => compareBallots(a, b) > 0,
      atFirst: (a, b) => `${a.round}_${a.node}` > `${b.round}_${b.node}`,
      slips: {
        "one of the numbers is higher": (a, b) => a.round > b.round || a.node > b.node,
        "both are higher": (a, b) => a.round > b.round && a.node > b.node,
        "the round alone": (a, b) => a.round > b.round,
        "the same ballot counts, too": (a, b) => compareBallots(a, b) >= 0,
        "the wrong way round": (a, b) => compareBallots(a, b) < 0,
        "the sum": (a, b) => a.round + a.node > b.round + b.node,
        "one number, with two digits for the node": (a, b) => 100 * a.round + a.node > 100 * b.round + b.node,
        "a decimal number": (a, b) => Number(`${a.round}.${a.node}`) > Number(`${b.round}.${b.node}`),
      },
    }),
  },
  quorum: {
    mustMeet: written({
      right: (a: number, b: number, count: number) => a + b > count,
      atFirst: (a, b, count) => a + b >= count,
      slips: {
        "more than one too many": (a, b, n) => a + b > n + 1,
        "both are majorities": (a, b, n) => a > n / 2 && b > n / 2,
        "one is a majority": (a, b, n) => a > n / 2 || b > n / 2,
      },
    }),
    mayBeMissing: written({
      right: (count: number) => count - majoritySize(count),
      atFirst: (count) => Math.floor(count / 2),
      slips: {
        "half, less one": (n) => Math.floor(n / 2) - 1,
        "half, rounded up": (n) => Math.ceil(n / 2),
        "not rounded": (n) => (n - 1) / 2,
        "a third": (n) => Math.floor((n - 1) / 3),
      },
    }),
  },
  acceptor: {
    mayPromise: written({
      right: isFree,
      atFirst: () => true,
      slips: {},
    }),
    mayAccept: written({
      right: isFree,
      atFirst: () => true,
      slips: {
        "only above the promise": (promised, ballot) =>
          promised === null || compareBallots(ballot, promised) > 0,
        "the wrong way round": (promised, ballot) =>
          promised === null || compareBallots(promised, ballot) >= 0,
        "the round alone": (promised, ballot) => promised === null || ballot.round >= promised.round,
      },
    }),
  },
  proposer: {
    valueToPropose: written({
      right: (own: string, reports: readonly (Reported | null)[]) =>
        reports.filter((report) => report !== null).toSorted(byBallot)[0]?.value ?? own,
      atFirst: (own) => own,
      slips: {
        "the first report": (own, reports) => told(reports)[0]?.value ?? own,
        "the last report": (own, reports) => told(reports).at(-1)?.value ?? own,
        "the lowest ballot": (own, reports) =>
          told(reports).toSorted((a, b) => compareBallots(a.ballot, b.ballot))[0]?.value ?? own,
        "the highest round": (own, reports) =>
          told(reports).toSorted((a, b) => b.ballot.round - a.ballot.round)[0]?.value ?? own,
        "an empty plan is none": (own, reports) =>
          told(reports).toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0]?.value || own,
      },
    }),
  },
  "durable-acceptor": {
    mustWrite: written({
      right: (before: Acceptor, after: Acceptor) => !sameData(before, after),
      atFirst: (before, after) => after.accepted !== before.accepted,
      slips: {
        never: () => false,
        "only promises": (before, after) => before.promised !== after.promised,
        always: () => true,
      },
    }),
  },
  backoff: {
    stepBack: written({
      right: (...refusal: [number, number, number]) => ({ min: 0, max: doubled(...refusal) }),
      atFirst: () => ({ min: 0, max: 0 }),
      slips: {
        "doubles without jitter": (...refusal) => ({ min: doubled(...refusal), max: doubled(...refusal) }),
        "no chance": (_, roundTrip, cap) => ({
          min: Math.min(roundTrip, cap),
          max: Math.min(roundTrip, cap),
        }),
        "above the cap": (attempt, roundTrip) => ({ min: 0, max: roundTrip * 2 ** attempt }),
        "the same range for ever": (_, roundTrip, cap) => ({
          min: 0,
          max: Math.min(roundTrip, cap),
        }),
      },
    }),
  },
  leader: {
    proposeIn: written({
      right: (slot: number, reports: readonly Payment[]) =>
        reports.filter((report) => report.slot === slot).toSorted(byBallot)[0]?.payment ?? "no-op",
      atFirst: () => "no-op",
      slips: {
        "the first report": (slot, reports) =>
          reports.find((report) => report.slot === slot)?.payment ?? "no-op",
        "the highest report of any slot": (_, reports) =>
          reports.toSorted((a, b) => compareBallots(b.ballot, a.ballot))[0]?.payment ?? "no-op",
      },
    }),
  },
  replica: {
    mayExecute: written({
      right: (last: number | null, sequence: number) => last === null || sequence > last,
      atFirst: () => true,
      slips: {
        "the last command again": (last, sequence) => last === null || sequence >= last,
        "only the next number": (last, sequence) => last === null || sequence === last + 1,
        "0 is none": (last, sequence) => !last || sequence > last,
      },
    }),
  },
  reconfiguration: {
    firstSlotOf: written({
      right: (chosenIn: number, window: number) => chosenIn + window,
      atFirst: (chosenIn) => chosenIn + 1,
      slips: {
        "one slot too late": (chosenIn, window) => chosenIn + window + 1,
        "one slot too early": (chosenIn, window) => chosenIn + window - 1,
      },
    }),
    mayPropose: written({
      right: (promises: readonly number[], members: readonly number[]) =>
        2 * promises.filter((node) => members.includes(node)).length > members.length,
      atFirst: (promises, members) => promises.length + members.length > 0,
      slips: {
        "promises of others count": (promises, members) => 2 * promises.length > members.length,
        "half is enough": (promises, members) =>
          2 * promises.filter((node) => members.includes(node)).length >= members.length,
        "all are needed": (promises, members) => members.every((node) => promises.includes(node)),
      },
    }),
  },
  lease: {
    leaseUntil: written({
      right: (sentAt: number, _: number, patience: number, drift: number) =>
        sentAt + Math.floor((patience * (1 - drift)) / (1 + drift)) - 1,
      atFirst: (_, answeredAt, patience, __) => answeredAt + patience,
      slips: {
        "clocks are right": (sentAt, _, patience) => sentAt + patience,
        "one clock is wrong": (sentAt, _, patience, drift) => sentAt + patience * (1 - drift),
        "from the answer on": (_, answeredAt, patience, drift) =>
          answeredAt + (patience * (1 - drift)) / (1 + drift),
        "the drift is taken off twice": (sentAt, _, patience, drift) => sentAt + patience * (1 - 2 * drift),
        "no lease": (sentAt) => sentAt,
      },
    }),
  },
  "fast-quorum": {
    smallestFast: written({
      right: (count: number, phase1: number) => Math.floor((2 * count - phase1) / 2) + 1,
      atFirst: (count) => Math.ceil((3 * count) / 4),
      slips: {
        "all of them": (count) => count,
        "not rounded": (count, phase1) => (2 * count - phase1) / 2,
        "one too many": (count, phase1) => Math.floor((2 * count - phase1) / 2) + 2,
      },
    }),
  },
  "fast-recovery": {
    mayHaveWon: written({
      right: (votes: number, heard: number, count: number, fast: number) => votes + count - heard >= fast,
      atFirst: (votes, _, __, fast) => votes >= fast,
      slips: {
        "a majority of the votes": (votes, heard) => votes > heard / 2,
        "one vote too many": (votes, heard, count, fast) => votes + count - heard > fast,
        always: () => true,
      },
    }),
  },
  "byzantine-quorum": {
    mayLie: written({
      right: (count: number) => Math.floor((count - 1) / 3),
      atFirst: (count) => Math.floor(count / 3),
      slips: {
        "as many as may crash": (count) => Math.floor((count - 1) / 2),
        "not rounded": (count) => (count - 1) / 3,
      },
    }),
    smallestQuorum: written({
      right: (count: number, faults: number) => Math.floor((count + faults) / 2) + 1,
      atFirst: (count) => majoritySize(count),
      slips: {
        "all but the faulty ones": (count, faults) => count - faults,
        "twice the faults, and one": (_, faults) => 2 * faults + 1,
      },
    }),
  },
  "pbft-backup": {
    hasPrepared: written({
      right: (digest: string, votes: readonly Vote[], primary: number, faults: number) => {
        const matching = votes.filter((vote) => vote.digest === digest && vote.replica !== primary);
        return new Set(matching.map(({ replica }) => replica)).size >= 2 * faults;
      },
      atFirst: (_, votes, __, faults) => votes.length >= 2 * faults,
      slips: {
        "any digest": (_, votes, primary, faults) =>
          new Set(votes.filter(({ replica }) => replica !== primary).map(({ replica }) => replica)).size >=
          2 * faults,
        "the primary counts": (digest, votes, _, faults) =>
          new Set(votes.filter((vote) => vote.digest === digest).map(({ replica }) => replica)).size >=
          2 * faults,
        "messages count": (digest, votes, primary, faults) =>
          votes.filter((vote) => vote.digest === digest && vote.replica !== primary).length >= 2 * faults,
        "one vote more": (digest, votes, primary, faults) =>
          new Set(
            votes
              .filter((vote) => vote.digest === digest && vote.replica !== primary)
              .map(({ replica }) => replica),
          ).size >
          2 * faults,
      },
    }),
  },
  "commit-rule": {
    commitUpTo: written({
      right: (terms: readonly number[], currentTerm: number, agreed: number) =>
        terms[agreed - 1] === currentTerm ? agreed : 0,
      atFirst: (_, __, agreed) => agreed,
      slips: {
        "up to the last entry of its own term": (terms, currentTerm) => terms.lastIndexOf(currentTerm) + 1,
        "the entry after it": (terms, currentTerm, agreed) => (terms[agreed] === currentTerm ? agreed : 0),
        "one less": (terms, currentTerm, agreed) => (terms[agreed - 1] === currentTerm ? agreed - 1 : 0),
        "any term but an older one than the last": (terms, _, agreed) =>
          terms[agreed - 1] === terms.at(-1) ? agreed : 0,
      },
    }),
  },
  "flexible-quorum": {
    cheapest: written({
      right: (count: number, steady: number, takeover: number) =>
        takeover + 1 <= count - steady ? { phase1: count - takeover, phase2: takeover + 1 } : null,
      atFirst: (count, steady, takeover) => ({
        phase1: count - steady,
        phase2: takeover + 1,
      }),
      slips: {
        "never impossible": (count, _, takeover) => ({
          phase1: count - takeover,
          phase2: takeover + 1,
        }),
        "one too few": (count, steady, takeover) =>
          takeover <= count - steady ? { phase1: count - takeover, phase2: takeover } : null,
      },
    }),
  },
};
