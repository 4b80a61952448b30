import type { Duration, Script, Time, Vocabulary, Protocol } from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import type { Help } from "./engine/core.ts";

/** A breadth-first search in progress. The caller advances it in batches, so it can show progress or stop early. */
export interface Explorer<V extends Vocabulary> {
  /**
   * Expands up to this many more states. Returns whether states are left.
   *
   * @throws StepFault if the protocol's code breaks its contract.
   */
  advance(states: number): boolean;
  /** The results so far. */
  report(): Report<V>;
  /**
   * The search as data, to go on with it later. Null if it has run short of memory, and has only fingerprints of its states. A
   * search for `eventually` or with `time` cannot be saved.
   */
  save?(): SavedSearch | null;
  /**
   * Repeats some steps with a freshly loaded copy of the protocol's code. This finds code that keeps data outside of
   * its state.
   *
   * @throws StepFault if a repeated step gives another result.
   */
  askAgain?(protocol: Protocol<V>): void;
}

/** When to stop a search early. By default only the memory is limited. */
export interface Limits {
  /** The depth of the deepest states to explore; the initial state has depth 1. */
  readonly depth?: number;
  /** Stop at this many different states. */
  readonly states?: number;
  /**
   * How many bytes the search may use; by default 2 GiB. When it needs more, it keeps only a fingerprint of each state (see
   * `omissionProbability` of the report), and stops when these take as much. Stored states never take more than 3.25 GiB; with a
   * higher limit, the report has a `warning` from the start.
   */
  readonly memory?: number;
  /** For deadlines and stop buttons. Called often, at the latest after each state for which the model's code had to run. */
  readonly shouldStop?: () => boolean;
  /**
   * By default, a step that reads the machine's clock or draws a random number is an error. `not watched` is for steps
   * that run behind other code, which needs a clock.
   */
  readonly surroundings?: "watched" | "not watched";
  /** A second thread that may help. By default, a search has one thread. */
  readonly help?: Help;
}

/** The results of a search. */
export interface Report<V extends Vocabulary> {
  /** Different states reached, the initial one included. */
  readonly states: number;
  /** States generated, duplicates included. */
  readonly generated: number;
  /** The number of states on the longest shortest path: 1 if there is only the initial state. */
  readonly depth: number;
  /** States that are still to be looked at. Missing if none are, or if the search looks for something else by now. */
  readonly waiting?: Waiting;
  /** Why the search ended; `exhausted` if all states have been seen. */
  readonly ended: Ending;
  /**
   * An upper bound on the chance that the search overlooked a state. Missing if it cannot have: a search that runs out of memory goes
   * on with a fingerprint of each state, and two states may have the same.
   */
  readonly omissionProbability?: number;
  /** Steps not taken because they leave the model's `within`. */
  readonly outside: number;
  /** When runs end, in a model with `time`; missing if they may go on for ever. */
  readonly until?: Time;
  /** Lengths of time that are no multiple of the model's tick, some of them. With a smaller tick, there may be more runs. */
  readonly offTick?: readonly Duration[];
  /** Whether dead messages were left out of states (see `deadMessages` of the model). */
  readonly deadMessages: "left out" | "kept";
  readonly violation: Violation<V> | null;
  readonly sometimes: readonly Sighting<V>[];
  /**
   * What the model contains but no run did, a sentence each: no request was submitted, a fault never happened … Then
   * properties may hold vacuously. Empty until all states have been seen.
   */
  readonly gaps: readonly string[];
  /**
   * The premises of the verdict that could not be checked exhaustively, each as a clause that follows "assuming that". Missing if
   * there are none.
   */
  readonly assumptions?: readonly string[];
  /** The `eventually` properties that are open: runs are cut off that still wait for them, or there were only random walks. */
  readonly undecided?: readonly string[];
  /**
   * Whether what a step does depends on `context.now`, which is always 0. Then the search decides nothing. False in a model with
   * `time`.
   */
  readonly readsClock: boolean;
  /** If a limit ended the search, or it is long: which field was still growing, in one sentence; else null. */
  readonly growth: string | null;
  /** Of a search that a limit ended, or of a large one: what multiplies the states, the strongest first. */
  readonly sources?: readonly StateSource[];
  /** What to know about the limits of the search. If it cannot honour one, this says so before the first `advance`. */
  readonly warning?: string;
  /** The random walks, if some were taken. */
  readonly walks?: WalkEffort;
  /** The number of calls of the protocol's code. */
  readonly handlerCalls: number;
  /** The size of the search's own tables in bytes, without the rest of the heap. */
  readonly bytes: number;
}

/** What a search has found and not looked at. */
export interface Waiting {
  readonly states: number;
  /** Whether there are more of them than a while ago. If there are fewer, the search may come to an end. */
  readonly isGrowing: boolean;
}

/** A part of states, and how many times fewer states there would be without it. */
export interface StateSource {
  readonly part: string;
  readonly times: number;
  /** How to model this part with fewer states, if there is a known way. */
  readonly advice?: string;
}

/** How many random walks were taken, and what they saw. */
export interface WalkEffort {
  readonly walks: number;
  readonly steps: number;
  /** For each *sometimes* property of the model, in how many walks it was seen. */
  readonly sometimes: readonly { readonly name: string; readonly walks: number }[];
  /** If a walk found the violation: the seed of its batch, and its length before it was shortened. */
  readonly found: { readonly seed: number; readonly steps: number } | null;
}

export type Ending =
  | "exhausted"
  /** All states within the bounds have been seen, but `within` or `constraint` cuts off runs that still wait for an `eventually`. */
  | "runs cut off"
  | "violation"
  | "depth limit"
  | "state limit"
  | "memory limit"
  /** All random walks have been taken, and there was no search. */
  | "walks ended"
  /** {@link Limits.shouldStop} said so. */
  | "stopped"
  /** The search can go on. */
  | "unfinished";

/** A shortest run that breaks a property; an endless one is short, but perhaps not the shortest. */
export interface Violation<V extends Vocabulary> {
  readonly kind: "always" | "eventually";
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly problem: string;
  readonly script: Script<V>;
  /** Of an endless run: its script ends with a lap that is taken again and again. */
  readonly loop?: Loop;
}

export interface Loop {
  /** The index of the first action of the lap. */
  readonly from: number;
  /** How much higher the model's `counters` are after each lap; by default they are not. */
  readonly rise?: number;
}

/** A *sometimes* property of the model, and whether it was seen. */
export interface Sighting<V extends Vocabulary> {
  readonly name: string;
  /** A shortest run to the first time it held, or null. */
  readonly witness: Script<V> | null;
}

/** The names of the *sometimes* properties that were never seen. */
export function vacuous<V extends Vocabulary>(report: Report<V>): readonly string[] {
  return report.sometimes.filter(({ witness }) => witness === null).map(({ name }) => name);
}
