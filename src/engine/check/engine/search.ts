import { checkpoint, Interruption, interruptWhen } from "../interruption.ts";
import type { Ending, Waiting, Limits } from "../report.ts";
import { workMeter } from "../work-meter.ts";
import { type Core, maxCoreBytes, OutOfMemoryError } from "./core.ts";
import { CheckSchedule, createCore, defaultMemory, pendingBytes } from "./limits.ts";
import { HelperThread } from "./helper-thread.ts";
import { reconstructPath } from "./path.ts";
import type { Sink, Space } from "./space.ts";
import { StateStore, type PathEnd, type SavedStates } from "./state-store.ts";

/** The minimum size of each kind of sample, if there are that many states. */
const sampleSize = { spread: 800, first: 4_000 };

/** Optional callbacks for each state. */
export interface SearchHooks {
  /** Called once for each state, after it has been stored. */
  readonly onDiscovered?: ((vector: Int32Array, length: number, arrival: PathEnd) => void) | undefined;
  /** Called once for each state, after it has been expanded. */
  readonly onExpanded?: ((vector: Int32Array, length: number, state: number) => void) | undefined;
}

/**
 * Breadth-first search of a {@link Space}, which visits each state within the limits once.
 *
 * States are numbered in order of discovery, so three indices describe the whole search:
 *
 *     0 … expanded … #next … rest of this level … #levelEnd … next level … states
 *
 * Invariant: the states before `#next` have been expanded, and the others are the frontier. Depth never decreases with
 * the state id, so the first violation found has a shortest counterexample. Successors reach the store in batches, so
 * `states` is exact only after `#flush`.
 */
export class Search<Step> implements Sink {
  readonly #space: Space<Step>;
  readonly #limits: Required<Omit<Limits, "surroundings" | "help">>;
  readonly #helperThread: HelperThread | undefined;
  readonly #hooks: SearchHooks;
  readonly #core: Core;
  readonly #store: StateStore;
  readonly #checks = new CheckSchedule();
  #initial: Int32Array = new Int32Array(0);
  /** Samples taken just before hash compaction discarded the vectors; null until then. */
  #samples: Record<"spread" | "first", readonly Int32Array[]> | null = null;
  #next = 0;
  /** States before this one have at most depth {@link #level}. */
  #levelEnd = 1;
  #level = 1;
  /** Whether the search was interrupted while expanding a state, so that it cannot be saved. */
  #wasInterrupted = false;
  /** Whether it was asked to stop before it had its initial state. */
  #wasStoppedEarly = false;

  // The last step offered.
  #actionCode = 0;
  #actionId = 0;

  generated = 0;
  outsideSteps = 0;
  ended: Ending = "unfinished";
  violation: { readonly property: string; readonly problem: string; readonly arrival: PathEnd } | null = null;
  /** The first witness for each `sometimes` property on events, by its bit index. */
  readonly witnesses = new Map<number, PathEnd>();
  #seen = 0;

  constructor(
    space: Space<Step>,
    limits: Limits,
    hooks: SearchHooks = {},
    core = space.core ?? createCore(limits),
  ) {
    const { depth = Infinity, states = Infinity, memory = defaultMemory, shouldStop = () => false } = limits;
    this.#space = space;
    this.#limits = { depth, states, memory, shouldStop };
    this.#helperThread = limits.help && new HelperThread(core, limits.help);
    this.#hooks = hooks;
    this.#core = core;
    this.#store = new StateStore(core, limits.help?.portion);
  }

  get states(): number {
    return this.#store.size;
  }

  get expanded(): number {
    return this.#next;
  }

  get bytes(): number {
    return this.#space.bytes + this.#store.bytes;
  }

  /** The depth of the deepest state. */
  get depth(): number {
    return this.states > this.#levelEnd ? this.#level + 1 : this.#level;
  }

  /** The size of the frontier, and whether it has grown during the last eighth of the search. */
  get waiting(): Waiting | undefined {
    const states = this.states - this.#next;
    if (states === 0) return undefined;
    const earlier = Math.floor((7 / 8) * this.#next);
    return { states, isGrowing: states > this.#store.countFoundAfter(earlier) - earlier };
  }

  /**
   * An upper bound on the probability that hash compaction missed a state; 0 if it was not needed. Two states share a
   * fingerprint with probability 2^-64, and there are n² / 2 pairs.
   */
  get omissionProbability(): number {
    return this.#samples === null ? 0 : this.states ** 2 / 2 ** 65;
  }

  /** Expands up to this many more states. Returns whether the search can continue. */
  advance(states: number): boolean {
    if (this.ended !== "unfinished") return false;
    try {
      this.#advanceTo(this.#next + states);
      this.#flush();
      if (this.ended !== "unfinished") this.#core.calls.stopHelper();
    } catch (error) {
      if (!(error instanceof OutOfMemoryError)) throw error;
      if (this.violation === null) this.ended = "memory limit";
    }
    return this.ended === "unfinished";
  }

  #advanceTo(end: number): void {
    const isFull = (): boolean => this.#space.bytes > this.#limits.memory;
    try {
      interruptWhen(isFull, () => {
        if (this.states === 0) this.#begin();
        while (this.#next < end && this.ended === "unfinished") {
          if (this.#next === this.#levelEnd) this.#enterLevel();
          this.ended = this.#reasonToStop();
          if (this.ended === "unfinished") this.#expand(Math.min(end, this.#levelEnd));
        }
      });
    } catch (error) {
      if (!(error instanceof Interruption)) throw error;
      this.#wasInterrupted = true;
      if (this.violation === null) this.ended = isFull() ? "memory limit" : "stopped";
    }
  }

  #begin(): void {
    // A space may first run the dead-message analysis, which it abandons if it is interrupted.
    const shouldStop = (): boolean => (this.#wasStoppedEarly ||= this.#limits.shouldStop());
    interruptWhen(shouldStop, () => this.#space.begin(this));
    this.#flush();
    this.#initial = this.#store.vector(0);
  }

  /** Waits until all offered states have been stored. */
  #flush(): void {
    this.#core.calls.flush();
    if (this.#hooks.onDiscovered !== undefined) this.#store.forEachNew(this.#hooks.onDiscovered);
  }

  #enterLevel(): void {
    this.#flush();
    if (this.states === this.#levelEnd) return;
    this.#level++;
    this.#levelEnd = this.states;
  }

  /** Expands the states before `until`, or fewer if the search ends or a check of its limits is due. */
  #expand(until: number): void {
    const { calls } = this.#core;
    const { onExpanded } = this.#hooks;
    const before = this.generated;
    const isOwn = this.#space.core === this.#core && this.#level > (this.#space.startLevels ?? 0);
    const isDelegated = isOwn && onExpanded === undefined && this.#space.delegateToCore?.(this) === true;
    do {
      if (isDelegated) {
        this.#next = calls.run(Math.min(until, this.#checks.nextStop(this.#next)), this.#limits.states);
        this.generated += calls.takeGenerated();
      } else {
        const length = this.#store.takeNext();
        this.#space.expand(this.#store.taken, length, this, isOwn);
        onExpanded?.(this.#store.taken, length, this.#next);
        this.#next++;
      }
    } while (
      !this.#isCheckDue &&
      this.#next < until &&
      this.ended === "unfinished" &&
      calls.hasReached(this.#limits.states) === 0
    );
    if (isDelegated) this.outsideSteps += calls.takeOutside();
    workMeter()?.charge("successor", this.generated - before);
  }

  get #isCheckDue(): boolean {
    return this.#hooks.onExpanded !== undefined || this.#checks.isDue(this.#next, this.generated);
  }

  #reasonToStop(): Ending {
    const { depth, states, memory, shouldStop } = this.#limits;
    if (this.#next === this.#levelEnd) return "exhausted";
    if (this.#level >= depth) return "depth limit";
    if (this.#core.calls.hasReached(states) === 1) return "state limit";
    this.#helperThread?.wakeIfNeeded(this.#next);
    if (!this.#isCheckDue) return "unfinished";
    this.#checks.restart(this.#next, this.generated);
    if (this.#wasStoppedEarly || shouldStop()) return "stopped";
    checkpoint();
    if (this.#freeBytes > pendingBytes(memory)) return "unfinished";
    // Near the limit, wait for the helper thread, so that the search stops at the same state with or without it.
    this.#flush();
    if (this.#samples === null && this.#freeBytes < 0) {
      this.#samples = { spread: this.sample("spread"), first: this.sample("first") };
      this.#core.calls.compact();
    }
    return this.#freeBytes < 0 ? "memory limit" : "unfinished";
  }

  get #freeBytes(): number {
    return Math.min(this.#limits.memory - this.bytes, maxCoreBytes - this.#store.bytes);
  }

  /** A sample of states in order of discovery, either spread over the whole search or taken from its start. */
  sample(which: "spread" | "first"): readonly Int32Array[] {
    if (this.#samples !== null) return this.#samples[which];
    const size = which === "first" ? Math.min(this.states, sampleSize.first) : this.states;
    const stride = Math.max(1, Math.floor(size / sampleSize[which]));
    return Array.from({ length: Math.ceil(size / stride) }, (_, index) => this.#store.vector(index * stride));
  }

  /** The data needed to resume the search; null after hash compaction or if successors may have been lost. */
  save(): SavedStates | null {
    if (this.#samples !== null || this.#wasInterrupted || this.ended === "memory limit") return null;
    return {
      ...this.#store.save(this.#next),
      next: this.#next,
      level: this.#level,
      levelEnd: this.#levelEnd,
      generated: this.generated,
      outsideSteps: this.outsideSteps,
      sightings: [...this.witnesses],
    };
  }

  /** Resumes a saved search. The space must already have been started and its ids restored. */
  resume(saved: SavedStates): void {
    this.#store.refill(saved);
    this.#initial = this.#store.vector(0);
    this.#next = saved.next;
    this.#level = saved.level;
    this.#levelEnd = saved.levelEnd;
    this.generated = saved.generated;
    this.outsideSteps = saved.outsideSteps;
    for (const [bit, arrival] of saved.sightings) {
      this.witnesses.set(bit, arrival);
      this.#seen |= 1 << bit;
    }
  }

  /** A shortest run that ends as given. */
  scriptTo({ state, how: actionCode, what: actionId }: PathEnd): readonly Step[] {
    const steps = reconstructPath(this.#space, this.#store, this.#initial, state);
    return this.#space.script(actionCode < 0 ? steps : [...steps, { actionCode, actionId }]);
  }

  /** The state being expanded, and the last step offered. */
  get arrival(): PathEnd {
    const state = this.#core.calls.parent.value;
    return { state, how: state < 0 ? -1 : this.#actionCode, what: this.#actionId };
  }

  /** Ends the search because the last step offered violates a property. */
  broken(property: string, problem: string): void {
    if (this.violation !== null) return;
    this.violation = { property, problem, arrival: this.arrival };
    this.ended = "violation";
  }

  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void {
    // The model's code, such as an invariant, has just run and may have been slow, so check whether to stop.
    if (this.#checks.hasCalledModel() && this.#initial.length > 0) checkpoint();
    this.#checks.countVector(length);
    this.#store.offer(vector, length, actionCode, actionId);
    this.known(actionCode, actionId, 1);
  }

  known(actionCode: number, actionId: number, times: number): void {
    this.#actionCode = actionCode;
    this.#actionId = actionId;
    this.generated += times;
  }

  outside(): void {
    this.outsideSteps++;
  }

  satisfied(bits: number): void {
    const fresh = bits & ~this.#seen;
    if (fresh === 0) return;
    this.#seen |= fresh;
    for (let bit = 0; bit < 31; bit++) {
      if ((fresh & (1 << bit)) !== 0) this.witnesses.set(bit, this.arrival);
    }
  }
}
