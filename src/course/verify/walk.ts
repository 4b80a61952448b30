// Random walks, alone or beside a search, on this thread or on others.
import {
  Walks,
  type Model,
  type Report,
  type WalkEffort,
  type WalkReport,
  defaultMemory,
  interruptWhen,
} from "../../engine/check/index.ts";
import type { Phrasebook, Script, Vocabulary } from "../../protocols/core/index.ts";
import { shorteningSeconds, stopCondition } from "./deadline.ts";
import { explainingFaults } from "./faulty-run.ts";

/** Which random walks to take. They come in batches, and each batch has a seed. */
export interface WalkPlan {
  /** The seed of the first batch; the next batch has the next one. By default 1. */
  readonly seed?: number;
  /** Take only every so many-th seed, if several threads share the work. By default 1. */
  readonly stride?: number;
  /** Stop after so many walks. By default 100,000. */
  readonly walks?: number;
  readonly seconds?: number;
  /** The memory for the tables of all walkers together. By default, each has 2,048. */
  readonly megabytes?: number;
  /** Called several times a second with the number of walks so far. */
  readonly onProgress?: (progress: { readonly walks: number; readonly seed: number }) => void;
  readonly signal?: AbortSignal;
  /** Like `signal`, but polled, so it also works in the middle of a walk. */
  readonly shouldStop?: () => boolean;
  /** Asked before each batch: whether it is still of interest. */
  readonly isWanted?: (seed: number) => boolean;
}

export interface WalkOptions<V extends Vocabulary> extends WalkPlan {
  /** How this protocol is spoken of, for counterexamples. */
  readonly phrases?: Partial<Phrasebook<V>>;
  /** Who shares the walks, such as other threads. By default, this thread takes them all. */
  readonly walkers?: readonly Walker<V>[];
}

/** Takes the walks of a plan, up to the first that breaks a property. Resolves with a report for each batch. */
export type Walker<V extends Vocabulary> = (plan: WalkPlan) => Promise<readonly WalkReport<V>[]>;

export const usualWalks = 100_000;

/** In milliseconds: `setTimeout` fires at once for anything longer. */
const longestTimeout = 2 ** 31 - 1;

const defaultMegabytes = defaultMemory / 2 ** 20;

/** How long walks and searches work before they yield to the event loop, in milliseconds. */
export const slice = 50;

export const yieldToEventLoop = async (): Promise<void> => new Promise((resolve) => setTimeout(resolve, 0));

/** After this many walks beside a search on the same thread, their share of the time falls from a half to a tenth. */
const firstWalks = 1_000;

/** A walker on this thread. @param isBesideSearch whether a search shares the thread. */
export function localWalker<V extends Vocabulary>(model: Model<V>, isBesideSearch = false): Walker<V> {
  return async ({ seed = 1, stride = 1, walks = usualWalks, megabytes = defaultMegabytes, ...plan }) => {
    const shouldStop = stopCondition(plan);
    const batches: WalkReport<V>[] = [];
    let [taken, since] = [0, performance.now()];
    for (let next = seed; taken < walks && !shouldStop() && plan.isWanted?.(next) !== false; next += stride) {
      const batch = new Walks(model, next);
      const shouldEnd = endOfBatch(batch, shouldStop, megabytes);
      const before = taken;
      for (let isGoing = true; isGoing && taken < walks && !shouldStop();) {
        isGoing = explainingFaults(model, () => interruptWhen(shouldEnd, () => batch.advance(1)));
        taken = before + batch.walks;
        if (performance.now() - since < (isBesideSearch && taken >= firstWalks ? slice / 10 : slice))
          continue;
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

/** A batch ends when its tables are full, which frees them, or when it has shortened a violation for long enough. */
function endOfBatch<V extends Vocabulary>(
  batch: Walks<V>,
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
 * Lets walkers share the seeds of a plan. The violation with the lowest seed counts, so the run that is found does not depend on
 * the number of walkers. Resolves with the batches of the walker that found it, or else with all.
 */
export async function shareWalks<V extends Vocabulary>(
  walkers: readonly Walker<V>[],
  { seed = 1, stride = 1, walks = usualWalks, megabytes, onProgress, signal, ...plan }: WalkPlan,
): Promise<readonly WalkReport<V>[]> {
  const taken = walkers.map(() => 0);
  /** Later seeds are of no interest. */
  let lastSeed = Infinity;
  const overdue = new AbortController();
  // Another thread starts late, so its own count of the seconds would end late too.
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

/** Infinite if no walk has found one. */
const seedOfViolation = (batches: readonly WalkEffort[]): number => batches.at(-1)?.found?.seed ?? Infinity;

/**
 * When walks begin: most searches are over by then, with a shortest counterexample. It is a number of states and not a
 * time, so that the result does not depend on how busy the machine is; only very slow protocols are timed.
 */
export const isLong = ({ states, seconds }: { readonly states: number; readonly seconds: number }): boolean =>
  states >= 100_000 || seconds >= 20;

/** Random walks that begin when a search has become long, and end with it. */
export class WalksBeside<V extends Vocabulary> {
  readonly #walkers: readonly Walker<V>[];
  readonly #end = new AbortController();
  readonly #plan: WalkPlan;
  #batches: Promise<readonly WalkReport<V>[]> | null = null;
  #hasFoundFault = false;

  /** @param limits those of the search. The walks get a tenth of its memory on top. */
  constructor(
    walkers: readonly Walker<V>[],
    limits: { shouldStop: () => boolean; megabytes: number | undefined },
  ) {
    // Without a limit, what a walker finds must not depend on how many there are.
    const { shouldStop, megabytes = defaultMegabytes * walkers.length } = limits;
    this.#walkers = walkers;
    this.#plan = { walks: Infinity, signal: this.#end.signal, shouldStop, megabytes: megabytes / 10 };
  }

  /** Takes in how far the search is. Returns whether it can stop: a walk has broken a property, or has thrown. */
  follow(progress: Parameters<typeof isLong>[0]): boolean {
    if (this.#batches === null && isLong(progress)) {
      this.#batches = shareWalks(this.#walkers, this.#plan);
      this.#batches.then(
        (batches) => (this.#hasFoundFault = seedOfViolation(batches) < Infinity),
        // `addTo` throws the error.
        () => (this.#hasFoundFault = true),
      );
    }
    return this.#hasFoundFault;
  }

  end(): void {
    this.#end.abort();
  }

  /** After the end: the report of the search, with what the walks found if the search has no verdict of its own. */
  async addTo(report: Report<V>): Promise<Report<V>> {
    if (this.#batches === null || report.ended === "exhausted" || report.violation !== null) return report;
    const { walks, violation } = reportOfWalks(await this.#batches);
    if (violation !== null) return { ...report, walks, ended: "violation", violation, growth: null };
    return walks.walks === 0 ? report : { ...report, walks };
  }
}

/** The sum of some batches, as the report of a search that has seen no state by itself. */
export function reportOfWalks<V extends Vocabulary>(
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
    sometimes: (first?.sometimes ?? []).map(({ name }) => ({ name, witness: witnessOf(name) })),
    gaps: (first?.gaps ?? []).filter((gap) => others.every(({ gaps }) => gaps.includes(gap))),
    readsClock: batches.some(({ readsClock }) => readsClock),
    growth: null,
    walks: batches.reduce<WalkEffort>(together, noWalks),
    handlerCalls: batches.reduce((sum, { handlerCalls }) => sum + handlerCalls, 0),
    bytes: 0,
  };
}

export const noWalks: WalkEffort = { walks: 0, steps: 0, sometimes: [], found: null };

/** The sum of two efforts. */
export function together(one: WalkEffort, other: WalkEffort): WalkEffort {
  const names = new Set([...one.sometimes, ...other.sometimes].map(({ name }) => name));
  const seen = ({ sometimes }: WalkEffort, name: string): number =>
    sometimes.find((entry) => entry.name === name)?.walks ?? 0;
  return {
    walks: one.walks + other.walks,
    steps: one.steps + other.steps,
    sometimes: [...names].map((name) => ({ name, walks: seen(one, name) + seen(other, name) })),
    found: one.found ?? other.found,
  };
}
