import {
  milliseconds,
  nodes,
  seconds,
  type NodeId,
  type Random,
  type Time,
} from "../../../protocols/core/index.ts";
import {
  drawStorm,
  runStorm,
  type Run,
  type Scheduled,
  type StormProfile,
} from "../../../engine/sim/index.ts";
import { sumOf } from "../../../course/scenarios/scenario.ts";
import { submit } from "../../../course/scenarios/schedule.ts";
import { soundBook, type BookRules, type Change, type Outcome } from "../../../course/systems/ledger/book.ts";
import {
  branchesOf,
  orderFor,
  type BranchState,
  type Coordinated,
  type Entry,
} from "../../../course/systems/ledger/branch.ts";
import { ledger } from "../../../course/systems/ledger/node.ts";
import type { Ledger, LedgerConfiguration, MemberState } from "../../../course/systems/ledger/vocabulary.ts";
import {
  externalConsistency,
  names,
  accounts,
  threeBranches,
  memberNames,
} from "../../../course/systems/ledger/audit.ts";

export interface Audit {
  /** The initial total of all accounts. */
  readonly before: number;
  /** The total after all committed transfers. */
  readonly after: number;
  /** Transfers that some branch has not finished. */
  readonly unfinished: readonly number[];
  /** Accounts with a negative balance. */
  readonly overdrawn: readonly string[];
  /** Finished transfers whose ledger entries do not match their outcome. */
  readonly misbooked: readonly number[];
}

/** Audits the bank's money, given each node's state (null for a node that is down). */
export function audit(
  { branches, rules = soundBook }: LedgerConfiguration,
  states: readonly (MemberState | null)[],
): Audit {
  const latest = branches.map(({ members }) => latestIn(members.map((node) => states[node] ?? null)));
  const accounts = branches.flatMap(({ balances }, branch) =>
    Object.entries(balances).map(([account, before]) => {
      const state = latest[branch] ?? null;
      return { account, before, after: state === null ? before : (rules.balance(state.book, account) ?? 0) };
    }),
  );
  const coordinated = latest.flatMap((state) => Object.values(state?.coordinated ?? {}));
  const transfersThat = (predicate: (transfer: Coordinated) => boolean) =>
    coordinated.filter(predicate).map(({ wish: request }) => request.transfer);
  return {
    before: sumOf(accounts, ({ before }) => before),
    after: sumOf(accounts, ({ after }) => after),
    unfinished: transfersThat((transfer) => !isFinished(transfer)),
    overdrawn: accounts.filter(({ after }) => after < 0).map(({ account }) => account),
    misbooked: transfersThat((transfer) => isFinished(transfer) && !isBooked(transfer, latest)),
  };
}

const isFinished = ({ wish: request, finished }: Coordinated): boolean =>
  finished.length === branchesOf(request).length;

function isBooked(
  { wish: request, result }: Coordinated,
  branches: readonly (BranchState | null)[],
): boolean {
  return branchesOf(request).every((branch) => {
    const entries = branches[branch]?.entries.filter(({ transfer }) => transfer === request.transfer) ?? [];
    const { changes } = orderFor(branch, request);
    const isSame = ({ account, amount }: Change): boolean =>
      entries.some((entry) => entry.account === account && entry.amount === amount);
    return result?.outcome === "commit"
      ? entries.length === changes.length && changes.every(isSame)
      : entries.length === 0;
  });
}

/** The state of the branch member that has applied the most slots. All members apply the same log. */
function latestIn(states: readonly (MemberState | null)[]): BranchState | null {
  const groups = states.flatMap((state) => (state === null ? [] : [state.group.replica]));
  return groups.toSorted((a, b) => b.next - a.next)[0]?.service ?? null;
}

/** All of the bank's entries in timestamp order, which is how a snapshot read sees them. */
export function entriesIn(
  { branches }: LedgerConfiguration,
  states: readonly (MemberState | null)[],
): readonly (Entry & { readonly branch: number })[] {
  return branches
    .flatMap(({ members }, branch) =>
      (latestIn(members.map((node) => states[node] ?? null))?.entries ?? []).map((entry) => ({
        ...entry,
        branch,
      })),
    )
    .toSorted((a, b) => a.timestamp - b.timestamp);
}

const profile: StormProfile<Ledger> = {
  nodes: memberNames,
  requests: (_, faultsEndAt, random) =>
    nodes(12).flatMap((transfer) => transferRequests(transfer, faultsEndAt, random)),
  network: {
    latency: { kind: "log-normal", median: milliseconds(5), sigma: 0.7 },
    loss: 0.05,
    duplication: 0.2,
    ordering: "any",
  },
  lengths: [seconds(3)],
  wakeUps: [milliseconds(1)],
  strikes: 0,
  clockDrift: 0,
};

export interface BankStorm {
  readonly run: Run<Ledger>;
  readonly audit: Audit;
  /** The number of transfers that clients saw commit; `aborted` counts those that they saw abort. */
  readonly committed: number;
  readonly aborted: number;
}

/**
 * Random transfers between three branches, while members crash and the network loses and duplicates messages.
 */
export function bankStorm({
  seed,
  rules,
  trace = "off",
}: {
  readonly seed: number;
  /** Default: the correct rules. */
  readonly rules?: BookRules;
  readonly trace?: "full" | "off";
}): BankStorm {
  const configuration = { branches: threeBranches, ...(rules && { rules }) };
  const storm = drawStorm(profile, seed);
  const properties = [externalConsistency];
  const run = runStorm({ protocol: ledger(configuration), properties, untilTime: seconds(8), trace }, storm);
  const outcomes = [...new Map(run.decisions.map(({ decision }) => [decision.transfer, decision])).values()];
  const count = (outcome: Outcome) =>
    outcomes.filter((end) => end.kind === "settled" && end.outcome === outcome).length;
  const [committed, aborted] = [count("commit"), count("abort")];
  return { run, audit: audit(configuration, run.states), committed, aborted };
}

/**
 * The requests for one transfer, which the client retries at another member after a second. Amounts are large
 * enough that an account can afford only a few.
 */
function transferRequests(transfer: number, faultsEndAt: Time, random: Random): readonly Scheduled<Ledger>[] {
  const [from, to] = random.shuffle(names.map((_, branch) => branch));
  const first = random.integer(milliseconds(400), faultsEndAt);
  const request = {
    transfer,
    from: { branch: from!, account: random.pick(accounts) },
    to: { branch: to!, account: random.pick(accounts) },
    amount: random.integer(3, 9) * 100,
  };
  const ask = (at: Time, node: NodeId): Scheduled<Ledger> => submit(node, request, at);
  const members = random.shuffle(threeBranches[from!]!.members);
  return [ask(first, members[0]!), ask(first + seconds(1), members[1]!)];
}
