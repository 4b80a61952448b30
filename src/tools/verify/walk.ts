// Random walks, alone or beside a search, on this thread or on others.
import {
  Walks,
  type Model,
  type Report,
  type WalkEffort,
  type WalkReport,
  defaultMemory,
  interruptWhen,
  whileWatched,
  withWitnesses,
} from "../../engine/check/index.ts";
import type { Phrasebook, Script, ProtocolTypes } from "../../protocols/core/index.ts";
import { Branches, canBranch } from "./branches.ts";
import { shorteningSeconds, stopCondition } from "./deadline.ts";
import { explainingFaults } from "./faulty-run.ts";
import { unwatched, type Watch } from "./step-watchdog.ts";

/** Which random walks to take. They come in batches, and each batch has a seed. */
export interface WalkPlan {
  /** The seed of the first batch, 1 by default. Later batches count up from it. */
  readonly seed?: number;
  /** The increment between seeds, for threads that share the work. The default is 1. */
  readonly stride?: number;
  /** Stop after this many walks. The default is 100,000. */
  readonly walks?: number;
  readonly seconds?: number;
  /** The memory limit for the tables of all walkers together. By default, each walker may use 2,048 MB. */
  readonly megabytes?: number;
  /** Called several times a second with the number of walks so far. */
  readonly onProgress?: (progress: { readonly walks: number; readonly seed: number }) => void;
  readonly signal?: AbortSignal;
  /** Like `signal`, but polled, so it also works in the middle of a walk. */
  readonly shouldStop?: () => boolean;
  /** Called before each batch; returning false ends the walks. */
  readonly isWanted?: (seed: number) => boolean;
  /** Ends a step that never returns, for a walker on this thread. @internal */
  readonly watch?: Watch;
}

export interface WalkOptions<V extends ProtocolTypes> extends WalkPlan {
  /** The phrasebook with which to narrate counterexamples. */
  readonly phrases?: Partial<Phrasebook<V>>;
  /** The walkers that share the work, such as worker threads. By default, this thread takes all walks. */
  readonly walkers?: readonly Walker<V>[];
  /** The time limit of one step, or Infinity if another thread enforces one. @internal */
  readonly stepSeconds?: number;
}

/** Takes the walks of a plan until one violates a property, and resolves with a report for each batch. */
export type Walker<V extends ProtocolTypes> = (plan: WalkPlan) => Promise<readonly WalkReport<V>[]>;

export const defaultWalks = 100_000;

/** The longest delay that `setTimeout` supports, in milliseconds. With a longer one it fires at once. */
const longestTimeout = 2 ** 31 - 1;

const defaultMegabytes = defaultMemory / 2 ** 20;

/** How long walks and searches work before they yield to the event loop, in milliseconds. */
export const slice = 50;

export const yieldToEventLoop = async (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0));

/** Runs that share a thread with a search get half of the time until this many have been taken, and about a tenth afterwards. */
const firstRuns = { walks: 1_000, branches: 15_000 };

/** A walker on this thread. @param isBesideSearch whether a search shares the thread. */
export function localWalker<V extends ProtocolTypes>(model: Model<V>, isBesideSearch = false): Walker<V> {
  return walkerOf(model, (seed) => new Walks(model, seed), isBesideSearch ? firstRuns.walks : Infinity);
}

/**
 * What runs beside a long search by default. The branching search keeps its runs short, so every second batch consists of random
 * walks, which reach deep states. So do all batches if the model is beyond the branching search.
 *
 * @param sharesThread whether the search runs on the same thread.
 */
export function branchingWalker<V extends ProtocolTypes>(model: Model<V>, sharesThread: boolean): Walker<V> {
  if (!canBranch(model)) return localWalker(model, sharesThread);
  const batchOf = (seed: number): Batch<V> =>
    seed % 2 === 1 ? new Branches(model, seed) : new Walks(model, seed);
  return walkerOf(model, batchOf, sharesThread ? firstRuns.branches : Infinity);
}

/** The branching search with a thread to itself, or random walks if the model is beyond it. */
export const adversary = <V extends ProtocolTypes>(model: Model<V>): Walker<V> =>
  canBranch(model) ? walkerOf(model, (seed) => new Branches(model, seed), Infinity) : localWalker(model);

type Batch<V extends ProtocolTypes> = Pick<Walks<V>, "advance" | "walks" | "hasFound" | "bytes" | "report">;

/** @param urgentRuns the number of runs after which the walker leaves most of its thread to a search. */
function walkerOf<V extends ProtocolTypes>(
  model: Model<V>,
  batchOf: (seed: number) => Batch<V>,
  urgentRuns: number,
): Walker<V> {
  return async ({
    seed = 1,
    stride = 1,
    walks = defaultWalks,
    megabytes = defaultMegabytes,
    watch = unwatched,
    ...plan
  }) => {
    const shouldStop = stopCondition(plan);
    const batches: WalkReport<V>[] = [];
    let [taken, since] = [0, performance.now()];
    for (let next = seed; taken < walks && !shouldStop() && plan.isWanted?.(next) !== false; next += stride) {
      const batch = watch(() => batchOf(next));
      const shouldEnd = batchStopCondition(batch, shouldStop, megabytes);
      const before = taken;
      for (let canContinue = true; canContinue && taken < walks && !shouldStop();) {
        const sliceEnd = since + (taken >= urgentRuns ? slice / 10 : slice);
        const mustPause = (): boolean =>
          before + batch.walks >= walks || shouldStop() || performance.now() >= sliceEnd;
        canContinue = watch(() =>
          explainingFaults(model, () => interruptWhen(shouldEnd, () => advanceUntil(mustPause, batch))),
        );
        taken = before + batch.walks;
        if (performance.now() < sliceEnd) continue;
        plan.onProgress?.({ walks: taken, seed: next });
        await yieldToEventLoop();
        since = performance.now();
      }
      const report = batch.report();
      batches.push(report);
      if (report.violation !== null) break;
    }
    return batches;
  };
}

/** Returns whether the batch can continue. Wrapping the impure globals takes longer than a short run, so it is done only once. */
const advanceUntil = <V extends ProtocolTypes>(mustPause: () => boolean, batch: Batch<V>): boolean =>
  whileWatched(() => {
    while (batch.advance(1)) if (mustPause()) return true;
    return false;
  });

/** Ends a batch when its tables exceed the memory limit, since that frees them, or when shortening a violation takes too long. */
function batchStopCondition<V extends ProtocolTypes>(
  batch: Batch<V>,
  shouldStop: () => boolean,
  megabytes: number,
): () => boolean {
  let shortening: (() => boolean) | undefined;
  return () => {
    if (shouldStop() || batch.bytes > megabytes * 2 ** 20) return true;
    return batch.hasFound && (shortening ??= stopCondition({ seconds: shorteningSeconds }))();
  };
}

/**
 * Distributes the seeds of a plan over several walkers. The violation with the lowest seed wins, so the counterexample
 * does not depend on the number of walkers. Resolves with the batches of the walker that found it, or else with all
 * batches.
 */
export async function shareWalks<V extends ProtocolTypes>(
  walkers: readonly Walker<V>[],
  { seed = 1, stride = 1, walks = defaultWalks, megabytes, onProgress, signal, ...plan }: WalkPlan,
): Promise<readonly WalkReport<V>[]> {
  const taken = walkers.map(() => 0);
  /** The lowest seed with a violation so far. Higher seeds can be abandoned. */
  let lastSeed = Infinity;
  const overdue = new AbortController();
  // Enforce the time limit here as well, because a walker on another thread starts its own clock late.
  const deadline = setTimeout(
    () => overdue.abort(),
    Math.min(1000 * (plan.seconds ?? Infinity), longestTimeout),
  );
  let timer: ReturnType<typeof setTimeout> | undefined;
  const walkPart = async (walker: Walker<V>, index: number): Promise<readonly WalkReport<V>[]> => {
    const stop = new AbortController();
    try {
      const batches = await walker({
        ...plan,
        seed: seed + index * stride,
        stride: stride * walkers.length,
        walks: Math.ceil((walks - index) / walkers.length),
        ...(megabytes !== undefined && { megabytes: megabytes / walkers.length }),
        signal: AbortSignal.any([stop.signal, overdue.signal, ...(signal ? [signal] : [])]),
        onProgress(progress) {
          if (progress.seed > lastSeed) stop.abort();
          taken[index] = progress.walks;
          onProgress?.({ ...progress, walks: taken.reduce((sum, count) => sum + count) });
        },
      });
      lastSeed = Math.min(lastSeed, seedOfViolation(batches));
      if (lastSeed < Infinity) timer ??= setTimeout(() => overdue.abort(), 1000 * shorteningSeconds);
      return batches;
    } catch (error) {
      overdue.abort();
      throw error;
    }
  };
  const parts = await Promise.all(walkers.map(walkPart)).finally(() => {
    clearTimeout(timer);
    clearTimeout(deadline);
  });
  return lastSeed < Infinity ? parts.find((part) => seedOfViolation(part) === lastSeed)! : parts.flat();
}

/** The seed that found a violation; Infinity if there is none. */
const seedOfViolation = (batches: readonly WalkEffort[]): number => batches.at(-1)?.found?.seed ?? Infinity;

/**
 * Whether a search has run long enough to start random walks. Most searches end before that, with a shortest
 * counterexample. The threshold is a state count, so that results do not depend on machine load; the time limit is for
 * very slow protocols.
 */
export const isLong = ({
  states,
  reducedStates = 0,
  seconds,
}: {
  readonly states: number;
  readonly reducedStates?: number;
  readonly seconds: number;
}): boolean => states >= 100_000 || reducedStates >= 30_000 || seconds >= 20;

/** Random walks that begin when a search has become long, and end with it. */
export class ConcurrentWalks<V extends ProtocolTypes> {
  readonly #walkers: readonly Walker<V>[];
  readonly #end = new AbortController();
  readonly #plan: WalkPlan;
  #batches: Promise<readonly WalkReport<V>[]> | null = null;
  #hasFoundFault = false;

  /** @param limits the limits of the search. The walks may use an additional tenth of its memory. */
  constructor(
    walkers: readonly Walker<V>[],
    limits: { shouldStop: () => boolean; megabytes: number | undefined; watch: Watch },
  ) {
    // The default limit grows with the number of walkers, so that what each walker finds does not depend on how many there are.
    const { shouldStop, watch, megabytes = defaultMegabytes * walkers.length } = limits;
    this.#walkers = walkers;
    this.#plan = { walks: Infinity, signal: this.#end.signal, shouldStop, watch, megabytes: megabytes / 10 };
  }

  /**
   * Starts the walks when the search has become long. Returns whether the search can stop, because a walk has found a
   * violation or thrown.
   */
  follow(progress: Parameters<typeof isLong>[0]): boolean {
    if (this.#batches === null && isLong(progress)) {
      this.#batches = shareWalks(this.#walkers, this.#plan);
      this.#batches.then(
        (batches) => (this.#hasFoundFault = seedOfViolation(batches) < Infinity),
        // The error is not lost: `addTo` awaits the same promise and throws it.
        () => (this.#hasFoundFault = true),
      );
    }
    return this.#hasFoundFault;
  }

  end(): void {
    this.#end.abort();
  }

  /** Merges the results of the finished walks into the search's report, unless the search has a verdict of its own. */
  async addTo(report: Report<V>): Promise<Report<V>> {
    if (this.#batches === null || report.ended === "exhausted" || report.violation !== null) return report;
    const { walks, violation, sometimes } = reportOfWalks(await this.#batches);
    if (violation !== null) return { ...report, walks, ended: "violation", violation, growth: null };
    if (walks.walks === 0) return report;
    return { ...report, walks, sometimes: withWitnesses(report.sometimes, sometimes) };
  }
}

/** Combines batches of walks into the report of a search with no states. */
export function reportOfWalks<V extends ProtocolTypes>(
  batches: readonly WalkReport<V>[],
): Report<V> & { readonly walks: WalkEffort } {
  const [first, ...others] = batches;
  const violation = batches.at(-1)?.violation ?? null;
  const witnessOf = (name: string): Script<V> | null =>
    batches
      .map(({ sometimes }) => sometimes.find((other) => other.name === name)?.witness ?? null)
      .find((witness) => witness !== null) ?? null;
  return {
    states: 0,
    generated: 0,
    depth: 0,
    ended: violation === null ? "walks ended" : "violation",
    outside: 0,
    deadMessages: "kept",
    violation,
    sometimes: (batches.find(({ sometimes }) => sometimes.length > 0)?.sometimes ?? []).map(({ name }) => ({
      name,
      witness: witnessOf(name),
    })),
    gaps: (first?.gaps ?? []).filter((gap) => others.every(({ gaps }) => gaps.includes(gap))),
    readsClock: batches.some(({ readsClock }) => readsClock),
    growth: null,
    walks: batches.reduce<WalkEffort>(addWalkEfforts, noWalks),
    handlerCalls: batches.reduce((sum, { handlerCalls }) => sum + handlerCalls, 0),
    bytes: 0,
  };
}

export const noWalks: WalkEffort = { walks: 0, steps: 0, sometimes: [], found: null };

/** Adds up the statistics of two sets of walks. */
export function addWalkEfforts(one: WalkEffort, other: WalkEffort): WalkEffort {
  const names = new Set([...one.sometimes, ...other.sometimes].map(({ name }) => name));
  const seen = ({ sometimes }: WalkEffort, name: string): number =>
    sometimes.find((entry) => entry.name === name)?.walks ?? 0;
  const { isBranching } = [one, other].find(({ found }) => found !== null) ?? (one.isBranching ? one : other);
  return {
    walks: one.walks + other.walks,
    steps: one.steps + other.steps,
    ...(isBranching && { isBranching }),
    sometimes: [...names].map((name) => ({ name, walks: seen(one, name) + seen(other, name) })),
    found: one.found ?? other.found,
  };
}
