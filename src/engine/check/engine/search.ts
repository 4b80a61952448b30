import { checkpoint, Interruption, interruptWhen, uninterrupted } from "../interruption.ts";
import type { Ending, Waiting, Limits } from "../report.ts";
import { Core, mostCoreBytes, OutOfMemoryError } from "./core.ts";
import { CheckSchedule, defaultMemory, unsettledBytes } from "./limits.ts";
import { SecondThread } from "./second-thread.ts";
import { findStep, type NumberedStep, type Sink, type Space } from "./space.ts";
import { StateStore, type Arrival, type SavedStates } from "./state-store.ts";

/** The minimum size of each kind of sample, if there are that many states. */
const sampleSize = { spread: 800, first: 4_000 };

/** Creates a core for a search with these limits. */
export const coreFor = ({ help, memory = defaultMemory }: Limits): Core =>
  help === undefined ? new Core() : new Core(memory);

/** Optional callbacks for each state. */
export interface Interest {
  /** Called once for each state, after it has been stored. */
  readonly isNew?: ((vector: Int32Array, length: number, arrival: Arrival) => void) | undefined;
  /** Called once for each state, after it has been expanded. */
  readonly isExpanded?: ((vector: Int32Array, length: number, state: number) => void) | undefined;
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
  readonly #secondThread: SecondThread | undefined;
  readonly #interest: Interest;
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
  #isTorn = false;

  // The last step offered.
  #how = 0;
  #what = 0;

  generated = 0;
  outsideSteps = 0;
  ended: Ending = "unfinished";
  violation: { readonly property: string; readonly problem: string; readonly arrival: Arrival } | null = null;
  /** The first witness for each `sometimes` property on events, by its bit index. */
  readonly sightings = new Map<number, Arrival>();
  #seen = 0;

  constructor(
    space: Space<Step>,
    limits: Limits,
    interest: Interest = {},
    core = space.core ?? coreFor(limits),
  ) {
    const { depth = Infinity, states = Infinity, memory = defaultMemory, shouldStop = () => false } = limits;
    this.#space = space;
    this.#limits = { depth, states, memory, shouldStop };
    this.#secondThread = limits.help && new SecondThread(core, limits.help);
    this.#interest = interest;
    this.#core = core;
    this.#store = new StateStore(core, limits.help?.portion);
  }

  get states(): number {
    return this.#store.size;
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
    return { states, isGrowing: states > this.#store.foundFrom(earlier) - earlier };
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
      this.#settle();
      if (this.ended !== "unfinished") this.#core.calls.dismiss();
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
      this.#isTorn = true;
      if (this.violation === null) this.ended = isFull() ? "memory limit" : "stopped";
    }
  }

  #begin(): void {
    // A space may analyse the protocol before its initial state, and abandons that analysis if it is interrupted.
    const shouldStop = (): boolean => (this.#isTorn ||= this.#limits.shouldStop());
    interruptWhen(shouldStop, () => this.#space.begin(this));
    this.#settle();
    this.#initial = this.#store.vector(0);
  }

  /** Waits until all offered states have been stored. */
  #settle(): void {
    this.#core.calls.settle();
    if (this.#interest.isNew !== undefined) this.#store.lookAtNew(this.#interest.isNew);
  }

  #enterLevel(): void {
    this.#settle();
    if (this.states === this.#levelEnd) return;
    this.#level++;
    this.#levelEnd = this.states;
  }

  /** Expands the states before `until`, or fewer if the search ends or a check of its limits is due. */
  #expand(until: number): void {
    const { calls } = this.#core;
    const { isExpanded } = this.#interest;
    const isOwn = this.#space.core === this.#core;
    const isHandedOver = isOwn && isExpanded === undefined && this.#space.handOver?.(this) === true;
    do {
      if (isHandedOver) {
        this.#next = calls.run(Math.min(until, this.#checks.nextStop(this.#next)), this.#limits.states);
        this.generated += calls.takeGenerated();
      } else {
        const length = this.#store.takeNext();
        this.#space.expand(this.#store.taken, length, this, isOwn);
        isExpanded?.(this.#store.taken, length, this.#next);
        this.#next++;
      }
    } while (
      !this.#isCheckDue &&
      this.#next < until &&
      this.ended === "unfinished" &&
      calls.hasReached(this.#limits.states) === 0
    );
    if (isHandedOver) this.outsideSteps += calls.takeOutside();
  }

  get #isCheckDue(): boolean {
    return this.#interest.isExpanded !== undefined || this.#checks.isDue(this.#next, this.generated);
  }

  #reasonToStop(): Ending {
    const { depth, states, memory, shouldStop } = this.#limits;
    if (this.#next === this.#levelEnd) return "exhausted";
    if (this.#level >= depth) return "depth limit";
    if (this.#core.calls.hasReached(states) === 1) return "state limit";
    this.#secondThread?.callIfNeeded(this.#next);
    if (!this.#isCheckDue) return "unfinished";
    this.#checks.restart(this.#next, this.generated);
    if (this.#isTorn || shouldStop()) return "stopped";
    checkpoint();
    if (this.#freeBytes > unsettledBytes(memory)) return "unfinished";
    // Near the limit, wait for the helper thread, so that the search stops at the same state with or without it.
    this.#settle();
    if (this.#samples === null && this.#freeBytes < 0) {
      this.#samples = { spread: this.sample("spread"), first: this.sample("first") };
      this.#core.calls.compact();
    }
    return this.#freeBytes < 0 ? "memory limit" : "unfinished";
  }

  get #freeBytes(): number {
    return Math.min(this.#limits.memory - this.bytes, mostCoreBytes - this.#store.bytes);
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
    if (this.#samples !== null || this.#isTorn || this.ended === "memory limit") return null;
    return {
      ...this.#store.save(this.#next),
      next: this.#next,
      level: this.#level,
      levelEnd: this.#levelEnd,
      generated: this.generated,
      outsideSteps: this.outsideSteps,
      sightings: [...this.sightings],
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
      this.sightings.set(bit, arrival);
      this.#seen |= 1 << bit;
    }
  }

  /**
   * Reconstructs a shortest run to a state. The store records only parents, so each step is found by expanding them
   * again.
   */
  scriptTo({ state, how, what }: Arrival): readonly Step[] {
    const steps: NumberedStep[] = [];
    let vector = this.#initial;
    for (const next of this.#store.wayTo(state)) {
      const step = uninterrupted(() =>
        findStep(this.#space, vector, (found) => this.#store.recognises(next, found.vector)),
      );
      if (step === null) throw new Error("A state in the store cannot be reached from its parent.");
      steps.push({ how: step.how, what: step.what });
      vector = step.vector;
    }
    return this.#space.script(how < 0 ? steps : [...steps, { how, what }]);
  }

  /** The state being expanded, and the last step offered. */
  get arrival(): Arrival {
    const state = this.#core.calls.parent.value;
    return { state, how: state < 0 ? -1 : this.#how, what: this.#what };
  }

  /** Ends the search because the last step offered violates a property. */
  broken(property: string, problem: string): void {
    if (this.violation !== null) return;
    this.violation = { property, problem, arrival: this.arrival };
    this.ended = "violation";
  }

  offer(vector: Int32Array, length: number, how: number, what: number): void {
    // An invariant has just been evaluated, which may be as slow as a step.
    if (this.#checks.hasCalledModel() && this.#initial.length > 0) checkpoint();
    this.#checks.countVector(length);
    this.#store.offer(vector, length, how, what);
    this.known(how, what, 1);
  }

  known(how: number, what: number, times: number): void {
    this.#how = how;
    this.#what = what;
    this.generated += times;
  }

  outside(): void {
    this.outsideSteps++;
  }

  sighted(bits: number): void {
    const fresh = bits & ~this.#seen;
    if (fresh === 0) return;
    this.#seen |= fresh;
    for (let bit = 0; bit < 31; bit++) {
      if ((fresh & (1 << bit)) !== 0) this.sightings.set(bit, this.arrival);
    }
  }
}
