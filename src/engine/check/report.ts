import type {
  Duration,
  Input,
  NodeId,
  Observation,
  Script,
  Time,
  Transition,
  ProtocolTypes,
  Protocol,
} from "../../protocols/core/index.ts";
import type { SavedSearch } from "./engine/saved-format.ts";
import type { WorkerPool } from "./engine/core.ts";

/** A breadth-first search in progress. The caller advances it in batches, so it can show progress or stop early. */
export interface Explorer<V extends ProtocolTypes> {
  /**
   * Expands up to this many more states. Returns whether states are left.
   *
   * @throws StepFault if the protocol's code breaks its contract.
   */
  advance(states: number): boolean;
  /** The results so far. */
  report(): Report<V>;
  /**
   * Returns the data needed to resume the search. Returns null after hash compaction, and for models with `eventually`
   * or `time`.
   */
  save?(): SavedSearch | null;
  /**
   * Repeats some steps with a freshly loaded copy of the protocol's code. This finds code that keeps data outside of
   * its state.
   *
   * @throws StepFault if a repeated step gives another result.
   */
  askAgain?(protocol: Protocol<V>): void;
  /** The calls of the search that has reached the verdict. @internal */
  readonly calls?: RecordedCalls<V> | undefined;
}

/** The distinct calls of a model's code that a search has made. */
export interface RecordedCalls<V extends ProtocolTypes> {
  readonly steps: readonly {
    readonly node: NodeId;
    readonly state: V["state"];
    readonly input: Input<V>;
    readonly now: Time;
  }[];
  /** The results of one of these steps, in which equal states are the same object. */
  outcomesOf?(step: RecordedCalls<V>["steps"][number]): readonly Transition<V>[];
  /** The calls of `observe` of the property with this index. */
  observations(
    property: number,
  ): readonly { readonly memory: unknown; readonly node: NodeId; readonly event: Observation<V> }[];
}

/** When to stop a search early. By default only the memory is limited. */
export interface Limits {
  /** The depth of the deepest states to explore; the initial state has depth 1. */
  readonly depth?: number;
  /** Stop after this many distinct states. */
  readonly states?: number;
  /**
   * The memory limit in bytes, 2 GiB by default. At the limit, the search keeps only a fingerprint of each state (see
   * the report's `omissionProbability`), and it stops when the fingerprints reach the limit too. Stored states never
   * take more than 3.25 GiB; with a higher limit, the report has a `warning` from the start.
   */
  readonly memory?: number;
  /** For deadlines and stop buttons. Called often, at the latest after each state for which the model's code had to run. */
  readonly shouldStop?: () => boolean;
  /**
   * By default, a step that reads the system clock or draws a random number is an error. Use `not watched` if steps run
   * behind a wrapper that needs a clock.
   */
  readonly surroundings?: "watched" | "not watched";
  /** A worker thread that may help to store states. By default, a search uses one thread. */
  readonly help?: WorkerPool;
}

/** The results of a search. */
export interface Report<V extends ProtocolTypes> {
  /** Set if the reduced search has reached the verdict, so that the counts are its own. Otherwise they are the exact search's. */
  readonly search?: "reduced";
  /** The number of distinct states reached, including the initial state. A state of the reduced search stands for many of the model. */
  readonly states: number;
  /** The states of the reduced search, while it runs beside the exact one and has no verdict. */
  readonly reducedStates?: number;
  /** States generated, duplicates included. */
  readonly generated: number;
  /** The number of breadth-first levels reached, or of states on the longest path of the reduced search: 1 if there is only the initial state. */
  readonly depth: number;
  /** The frontier of unexpanded states. Missing if it is empty, or if the search has moved on to liveness. */
  readonly waiting?: Waiting;
  /** Why the search ended; `exhausted` if all states have been seen. */
  readonly ended: Ending;
  /**
   * An upper bound on the probability that the search missed a state. It is present only if the search ran short of
   * memory and continued with fingerprints, which can collide.
   */
  readonly omissionProbability?: number;
  /** Steps not taken because they leave the model's `within`. */
  readonly outside: number;
  /** The time at which runs end in a model with `time`; missing if they are unbounded. */
  readonly until?: Time;
  /** Some durations that are not multiples of the model's tick. A smaller tick may allow more runs. */
  readonly offTick?: readonly Duration[];
  /** Whether dead messages were left out of states (see `deadMessages` of the model). */
  readonly deadMessages: "left out" | "kept";
  readonly violation: Violation<V> | null;
  readonly sometimes: readonly Sighting<V>[];
  /**
   * The parts of the model that no run exercised, such as a request that was never submitted, each as a sentence. If
   * there are any, properties may hold vacuously. Empty until the search is exhaustive.
   */
  readonly gaps: readonly string[];
  /**
   * The premises of the verdict that could not be checked exhaustively, each as a clause that follows "assuming that". Missing if
   * there are none.
   */
  readonly assumptions?: readonly string[];
  /**
   * The `eventually` properties that are undecided, because the bounds cut off runs in which they are pending or
   * because only random walks were taken.
   */
  readonly undecided?: readonly string[];
  /**
   * Whether the result of a step depends on `context.now`, which is always 0, so that the search is inconclusive.
   * Always false in a model with `time`.
   */
  readonly readsClock: boolean;
  /** Present if a predicate has read `inFlight`, and so can tell a lost message from a late one. @internal */
  readonly readsMessages?: true;
  /** For a long or incomplete search, a sentence that names a field which keeps growing; otherwise null. */
  readonly growth: string | null;
  /** For a large or incomplete search, the sources of state explosion, largest first. */
  readonly sources?: readonly StateSource[];
  /**
   * A warning about a limit that the search cannot honour, which is available before the first `advance`. It may instead say that
   * a limit was reached before the first step.
   */
  readonly warning?: string;
  /** The reductions that did not help, and why, each in a sentence or two. */
  readonly notes?: readonly string[];
  /** The random walks, if some were taken. */
  readonly walks?: WalkEffort;
  /** The number of calls of the protocol's code. */
  readonly handlerCalls: number;
  /** The size of the search's own tables in bytes, without the rest of the heap. */
  readonly bytes: number;
}

/** The frontier of a search: states that have been found but not yet expanded. */
export interface Waiting {
  readonly states: number;
  /** Whether the frontier has grown recently. If not, the search may be nearing its end. */
  readonly isGrowing: boolean;
}

/** A component of the state, and the factor by which it multiplies the number of states. */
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
  /** Set if the branching search, which `--walk` does not repeat, has found the violation or, if there is none, has taken part. */
  readonly isBranching?: true;
  /** For each `sometimes` property, the number of walks that satisfied it. */
  readonly sometimes: readonly { readonly name: string; readonly walks: number }[];
  /** If a walk found the violation: the seed of its batch, and its length before it was shortened. */
  readonly found: { readonly seed: number; readonly steps: number } | null;
}

/** Why a search ended. With `exhausted`, it has explored every state within the model's bounds. */
export type Ending =
  | "exhausted"
  /** The search was exhaustive, but `within` or `constraint` cuts off runs in which an `eventually` property is pending. */
  | "runs cut off"
  | "violation"
  | "depth limit"
  | "state limit"
  | "memory limit"
  /** All random walks have been taken, and there was no search. */
  | "walks ended"
  /** {@link Limits.shouldStop} returned true. */
  | "stopped"
  /** The search can go on. */
  | "unfinished";

/** A counterexample. A finite one from the exact search is a shortest run; any other is short, but may not be the shortest. */
export interface Violation<V extends ProtocolTypes> {
  readonly kind: "always" | "eventually";
  readonly property: string;
  /** What is wrong, in one sentence. */
  readonly problem: string;
  readonly script: Script<V>;
  /** For an infinite run, the cycle at the end of the script that repeats forever. */
  readonly loop?: Loop;
}

/** The part of a liveness counterexample that repeats forever. */
export interface Loop {
  /** The index of the cycle's first action. */
  readonly from: number;
  /** The amount by which the model's `counters` increase in each cycle; 0 by default. */
  readonly rise?: number;
}

/** A `sometimes` property of the model, with its witness. */
export interface Sighting<V extends ProtocolTypes> {
  readonly name: string;
  /** A run to the first time it held, or null. The exact search finds a shortest one. */
  readonly witness: Script<V> | null;
}

/** Fills in the witnesses that one search lacks from those of another search of the same model. */
export const withWitnesses = <V extends ProtocolTypes>(
  own: readonly Sighting<V>[],
  others: readonly Sighting<V>[],
): readonly Sighting<V>[] =>
  own.map(({ name, witness }, index) => ({ name, witness: witness ?? others[index]?.witness ?? null }));

/** Returns the names of the `sometimes` properties for which no witness was found. */
export function vacuous<V extends ProtocolTypes>(report: Report<V>): readonly string[] {
  return report.sometimes.filter(({ witness }) => witness === null).map(({ name }) => name);
}
