// Runs a search in time slices, so that it can report progress and be cancelled.
import { type Limits, type Report, interruptWhen } from "../../engine/check/index.ts";
import type { ProtocolTypes } from "../../protocols/core/index.ts";
import { stopCondition } from "./deadline.ts";
import type { Progress } from "./effort.ts";
import { unwatched, type Watch } from "./step-watchdog.ts";
import { slice, yieldToEventLoop } from "./walk.ts";

/** The limits of a search, and the means to observe or stop it. */
export interface SearchOptions {
  /** The depth of the deepest states to explore. */
  readonly depth?: number;
  /** Stop when the exact search has found this many states. The reduced search drops out when it has more than this many. */
  readonly states?: number;
  /** The memory limit. At the limit the search keeps only fingerprints of states, and it stops when those reach it too. */
  readonly megabytes?: number;
  /** Stop after this much time. */
  readonly seconds?: number;
  /** Called with the progress several times a second. By default a line in the notebook shows it. */
  readonly onProgress?: (progress: Progress) => void;
  /** Ends the search early, with what it has found by then. */
  readonly signal?: AbortSignal;
  /** Like `signal`, but polled, so it also works while the search blocks the event loop. */
  readonly shouldStop?: () => boolean;
  /** Threads that may help with a large search. @internal */
  readonly help?: NonNullable<Limits["help"]>;
  /** The time limit of one step, or Infinity if another thread enforces one. @internal */
  readonly stepSeconds?: number;
}

/** A search that can be advanced in batches, such as an explorer of a model or of a specification. */
export interface Drivable<Found> {
  advance(states: number): boolean;
  report(): Found;
  /** Whether the search will be saved. If so, it must not be interrupted in the middle of expanding a state. */
  readonly willBeSaved?: boolean;
}

type Effort = Pick<Report<ProtocolTypes>, "states" | "depth" | "bytes" | "waiting"> &
  Partial<Pick<Report<ProtocolTypes>, "growth" | "warning" | "reducedStates">>;

export interface SearchResult<Found> {
  readonly report: Found;
  readonly seconds: number;
  /** The number of states at the start, which is not 0 for a resumed search. */
  readonly before: number;
}

/**
 * Runs a search until it ends or reaches a limit.
 * @param meanwhile called after each time slice with its duration in milliseconds; returns whether to stop.
 */
export async function search<Found extends Effort>(
  begin: (limits: Limits) => Drivable<Found>,
  options: SearchOptions,
  meanwhile: (progress: Progress, milliseconds: number) => boolean = () => false,
  watch: Watch = unwatched,
): Promise<SearchResult<Found>> {
  const { depth, states, megabytes, onProgress, help } = options;
  const shouldStop = stopCondition(options);
  const start = performance.now();
  const elapsed = (): number => (performance.now() - start) / 1000;
  const limits = {
    ...(depth === undefined ? {} : { depth }),
    ...(states === undefined ? {} : { states }),
    ...(megabytes === undefined ? {} : { memory: megabytes * 2 ** 20 }),
    ...(help && { help }),
    shouldStop,
  };
  const exploration = watch(() => begin(limits));
  const initial = exploration.report();
  const { states: before, warning } = initial;
  if (warning !== undefined) onProgress?.({ ...progressOf(initial, elapsed(), before), warning });
  const shouldInterrupt = exploration.willBeSaved === true ? (): boolean => false : shouldStop;
  for (let batch = 4, canContinue = true; canContinue;) {
    const since = performance.now();
    canContinue = interruptWhen(shouldInterrupt, () => watch(() => exploration.advance(batch)));
    const took = performance.now() - since;
    batch = Math.max(1, Math.round(batch * Math.min(batch < 200 ? 8 : 2, slice / Math.max(took, 1))));
    const progress = progressOf(exploration.report(), elapsed(), before);
    onProgress?.(progress);
    await yieldToEventLoop();
    if (canContinue && meanwhile(progress, took)) break;
  }
  return { report: exploration.report(), seconds: elapsed(), before };
}

function progressOf(
  { states, depth, bytes, waiting, growth, reducedStates }: Effort,
  seconds: number,
  before: number,
): Progress {
  const statesPerSecond = seconds === 0 ? 0 : (states - before) / seconds;
  const outlook = { ...(waiting && { waiting }), ...(growth && { growth }) };
  return {
    states,
    ...(reducedStates && { reducedStates }),
    depth,
    ...outlook,
    seconds,
    bytes,
    statesPerSecond,
  };
}
