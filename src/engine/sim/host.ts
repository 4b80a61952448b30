import Line from "yocto-queue";
import {
  copyOf,
  type Chooser,
  type Context,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Time,
  type Transition,
  type ProtocolTypes,
  runOutcome,
} from "../../protocols/core/index.ts";
import type { Handled, PendingInput, WorkDone } from "./event-queue.ts";
import type { NodeCode } from "./isolation.ts";
import type { Served } from "./trace.ts";

const nothing: readonly never[] = [];

/** A simulated machine that runs one process of the protocol, with its memory, disk, clock and timers. */
export class Host<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly #code: NodeCode<V>;
  readonly #clockRate: number;
  readonly #draw: Chooser | undefined;
  #state: V["state"] | null = null;
  #timers = new Map<V["timer"], number>();
  #queue: Line<PendingInput<V>> | null = null;
  disk: V["persisted"] | null = null;
  isUp = false;
  isPaused = false;
  /** Overrides the clock reading while a script is replayed. */
  clock: Time | null = null;
  /** Selects the outcome of the next step while a script is replayed. */
  outcome = 0;
  /** The options that `choose` returned in the latest step. */
  chosen: readonly unknown[] = nothing;
  /** The step that the node is working on, if a work model makes steps take time. */
  job: Job<V> | null = null;
  /** Whether the node has decided anything, before or after a crash. */
  hasDecided = false;
  /** The cluster's decision count when this process last got a request; null if it got none. */
  decisionsAtLastRequest: number | null = null;
  /** The context of the latest step. */
  context: Context;
  /** The input of a step that has not returned. */
  runningInput: Input<V> | null = null;
  /** Total time spent on finished steps. */
  busyTime: Duration = 0;

  /** @param draw makes the random choices for `choose`. Without it, {@link outcome} selects them. */
  constructor(code: NodeCode<V>, node: NodeId, clockRate: number, draw?: Chooser) {
    this.#code = code;
    this.node = node;
    this.#clockRate = clockRate;
    this.#draw = draw;
    this.context = { self: node, now: 0 };
  }

  /** A copy for a trial run, with its own source of randomness and without the queued inputs. */
  copy(draw: Chooser): Host<V> {
    const copy = new Host(this.#code, this.node, this.#clockRate, draw);
    copy.#state = copyOf(this.#state);
    copy.#timers = new Map(this.#timers);
    copy.disk = this.disk;
    copy.isUp = this.isUp;
    return copy;
  }

  /** Returns a function that takes an idle host back to this moment. The state is shared, so the protocol must be pure. */
  checkpoint(): () => void {
    const [state, timers, { disk, isUp }] = [this.#state, [...this.#timers], this];
    return () => {
      this.#state = state;
      this.#timers = new Map(timers);
      this.disk = disk;
      this.isUp = isUp;
    };
  }

  /** The input in progress and the queued ones. */
  get pendingInputs(): readonly PendingInput<V>[] {
    return [...(this.job === null ? [] : [this.job.pending]), ...(this.#queue ?? [])];
  }

  /** The state of the process; null while it is down. */
  get state(): V["state"] | null {
    return this.#state;
  }

  boot(): void {
    this.#state = this.#code.initial(this.node);
    this.isUp = true;
  }

  /** Loses everything except the disk. Returns the lost inputs: the one in progress and the queued ones. */
  crash(): readonly PendingInput<V>[] {
    const lost = this.pendingInputs;
    this.#queue = null;
    this.#state = null;
    this.isUp = false;
    this.isPaused = false;
    this.job = null;
    this.decisionsAtLastRequest = null;
    this.#timers = new Map();
    return lost;
  }

  /** Whether new inputs have to wait. */
  get isBusy(): boolean {
    return this.isPaused || this.job !== null;
  }

  /** Queues an input that reaches a paused or busy process. */
  enqueue(pending: PendingInput<V>): void {
    this.#queue ??= new Line();
    this.#queue.enqueue(pending);
  }

  /** Removes and returns the oldest queued input. */
  dequeue(): PendingInput<V> | undefined {
    return this.#queue?.dequeue();
  }

  /** Computes the transition for this input without applying it. */
  step(input: Input<V>, now: Time): Transition<V> {
    this.runningInput = input;
    const transition = this.#transition(input, now);
    this.runningInput = null;
    return transition;
  }

  #transition(input: Input<V>, now: Time): Transition<V> {
    const [self, shown] = [this.node, this.clock ?? Math.floor(now * this.#clockRate)];
    if (this.#draw !== undefined) {
      this.chosen = nothing;
      this.context = { self, now: shown, choose: this.#choose };
      return this.#code.step(this.#state, input, this.context);
    }
    let skipped = 0;
    const { result, chosen } = runOutcome(this.outcome, (choose) => {
      this.context = { self, now: shown, choose };
      // A twin cannot take a step back, so it must not see the outcomes that come before the selected one.
      const context = skipped++ < this.outcome ? { ...this.context, twins: undefined } : this.context;
      return this.#code.step(this.#state, input, context);
    });
    this.chosen = chosen;
    return result;
  }

  readonly #choose: Chooser = (options) => {
    const option = this.#draw!(options);
    this.chosen = [...this.chosen, option];
    return option;
  };

  /** Applies a transition to the state and returns its effects. */
  apply({ state, effects }: Transition<V>): readonly Effect<V>[] {
    this.#state = state;
    return effects;
  }

  /** Starts or resets a timer. `ticket` identifies this setting, so that stale expiries can be ignored. */
  setTimer(timer: V["timer"], ticket: number): void {
    this.#timers.set(timer, ticket);
  }

  cancelTimer(timer: V["timer"]): void {
    this.#timers.delete(timer);
  }

  get hasTimers(): boolean {
    return this.#timers.size > 0;
  }

  isSet(timer: V["timer"], ticket: number): boolean {
    return this.#timers.get(timer) === ticket;
  }

  /** Returns whether this setting of the timer is still valid, and if so removes it. */
  expireTimer(timer: V["timer"], ticket: number): boolean {
    return this.#timers.get(timer) === ticket && this.#timers.delete(timer);
  }

  /** Expires a timer regardless of its deadline. Returns whether it was running. */
  expireTimerNow(timer: V["timer"]): boolean {
    return this.#timers.delete(timer);
  }

  /** Converts a duration on this machine's clock to real time. */
  trueDuration(local: number): number {
    return Math.round(local / this.#clockRate);
  }
}

/** A step in progress, whose transition has been computed but whose effects have not been performed yet. */
export interface Job<V extends ProtocolTypes> {
  readonly pending: PendingInput<V>;
  readonly input: Handled<V>;
  readonly transition: Transition<V>;
  readonly served: Served;
  /** How much work was left at the time `since`, when the node started or resumed it. */
  readonly left: Duration;
  readonly since: Time;
  /** The event that will finish the step; null while the node is paused. */
  readonly due: WorkDone | null;
}
