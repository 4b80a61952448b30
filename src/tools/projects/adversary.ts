// The two randomised searches of a stage, which share its budget. Random schedules also check progress, and find most bugs
// sooner. The branching search finds those that need several rare events in a row.
import { createRandom } from "../../protocols/core/index.ts";
import {
  BranchingSearch,
  randomSchedules,
  runSchedule,
  shrinkRandomSchedule,
  trySchedule,
  type Profile,
  type Schedule,
  type System,
} from "../../engine/rounds/index.ts";

export interface Adversary {
  readonly profile: Profile;
  /** The budget for random schedules, in steps of servers. */
  readonly steps: number;
  /** The clusters that the branching search explores in turn, each from scratch and with its own budget. */
  readonly clusters?: readonly (Pick<Schedule, "servers" | "clients" | "snapshotEvery"> & {
    readonly steps: number;
    /** The search begins just before the last of this many ballots that gains a digit, such as round 10 or 100. */
    readonly ballots?: number;
  })[];
}

type SystemFor = (schedule: Schedule) => System;

/** One run or branch. */
interface Attempt {
  readonly steps: number;
  readonly failing: Schedule | null;
}

export const budgetOf = ({ steps, clusters = [] }: Adversary): number =>
  clusters.reduce((sum, cluster) => sum + cluster.steps, steps);

/** The branching search gives up if it has not got a single call answered in this many steps. */
const maxBlindSteps = 30_000;

/** The branches that are played between two random runs. */
const branchesAtOnce = 10;

/** Yields the steps taken since it last yielded, and returns a failing schedule or sentences on what it has covered. */
export function* attack(
  systemFor: SystemFor,
  adversary: Adversary,
  seed: number,
  budget: number,
): Generator<number, Schedule | readonly string[]> {
  const schedules = randomSchedules(adversary.profile, seed);
  const branching = new Branching(systemFor, adversary, seed);
  const randomShare = adversary.steps / budgetOf(adversary);
  let runs = 0;
  for (let spent = 0, onRandom = 0; spent < budget;) {
    let attempt: Attempt;
    if (onRandom > randomShare * spent && !branching.isBlind) attempt = branching.advance();
    else {
      const schedule = schedules.next().value;
      const { steps, problem } = trySchedule(systemFor(schedule), schedule);
      attempt = { steps, failing: problem === null ? null : schedule };
      onRandom += steps;
      runs++;
    }
    spent += attempt.steps;
    yield attempt.steps;
    if (attempt.failing !== null) return attempt.failing;
  }
  const { branches, dismissed, isBlind } = branching;
  // `formatCount` needs `Intl`, which the QuickJS sandbox lacks.
  const tried = (isBlind ? runs : runs + branches).toLocaleString("en");
  return [
    `No failure in ${tried} adversarial runs with seed ${seed}.`,
    ...(isBlind ? [blindness] : []),
    ...(dismissed > 0 ? [unconfirmed] : []),
  ];
}

/** A run with more steps than `length` is hard to follow, so `budget` steps are spent on looking for another. */
const secondSearch = { length: 50, budget: 60_000 };

/**
 * Shrinks a failure that {@link attack} has found. Shrinking keeps the size of the cluster, so a run that stays long may be
 * replaced by one from a brief search of the smallest cluster.
 */
export function* shortFailure(
  systemFor: SystemFor,
  { profile, steps, clusters = [] }: Adversary,
  failing: Schedule,
): Generator<number, Schedule> {
  const first = yield* shrinkRandomSchedule(systemFor, failing);
  const { problem, steps: length } = runSchedule(systemFor(first), first);
  // A step that breaks its contract explains itself, however long the run before it is.
  if (problem?.kind === "contract" || length <= secondSearch.length) return first;
  const servers = Math.min(...profile.servers);
  const smallest = {
    profile: { ...profile, servers: [servers] },
    steps,
    clusters: clusters.filter((cluster) => cluster.servers === servers),
  };
  const found = yield* attack(systemFor, smallest, failing.seed, secondSearch.budget);
  if (!("rounds" in found)) return first;
  const second = yield* shrinkRandomSchedule(systemFor, found);
  return runSchedule(systemFor(second), second).steps < length ? second : first;
}

const unconfirmed =
  "Some runs failed, but passed when they were replayed, so they do not count. Either `step` changes its state in place or keeps data outside it, or the search has a bug.";

const blindness =
  "The more thorough of the two searches could not get your servers to answer a call, so its time went to purely random runs, which find fewer subtle bugs.";

/** The branching search in one cluster after another. */
class Branching {
  branches = 0;
  /** The accusations that a replay did not confirm. */
  dismissed = 0;
  readonly #systemFor: SystemFor;
  readonly #adversary: Adversary;
  readonly #seeds: ReturnType<typeof createRandom>;
  #current: { readonly search: BranchingSearch; readonly steps: number } | null = null;
  #clusters = 0;
  #steps = 0;
  #hasAnswers = false;

  constructor(systemFor: SystemFor, adversary: Adversary, seed: number) {
    this.#systemFor = systemFor;
    this.#adversary = adversary;
    this.#seeds = createRandom(seed, "clusters");
  }

  get isBlind(): boolean {
    return !this.#hasAnswers && this.#steps >= maxBlindSteps;
  }

  advance(): Attempt {
    if (this.#current === null || this.#current.search.steps >= this.#current.steps)
      this.#current = this.#nextCluster();
    const { search } = this.#current;
    const before = search.steps;
    let accused: Schedule | null = null;
    for (let left = branchesAtOnce; left > 0 && accused === null; left--, this.branches++)
      accused = search.next();
    const replayed = accused === null ? null : runSchedule(this.#systemFor(accused), accused);
    const steps = search.steps - before + (replayed?.steps ?? 0);
    this.#steps += steps;
    if (replayed?.problem === null) this.dismissed++;
    this.#hasAnswers ||= search.answered > 0;
    return { steps, failing: replayed?.problem ? accused : null };
  }

  #nextCluster(): { search: BranchingSearch; steps: number } {
    const { clusters = [], profile } = this.#adversary;
    const { steps, ballots, ...size } = clusters[this.#clusters++ % clusters.length]!;
    const empty: Schedule = { version: 1, ...size, seed: this.#seeds.integer(0, 2 ** 31 - 1), rounds: [] };
    return { search: new BranchingSearch(this.#systemFor(empty), empty, profile, ballots), steps };
  }
}
