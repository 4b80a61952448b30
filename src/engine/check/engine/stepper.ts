import {
  forServers,
  hasOutcomes,
  sameData,
  unfrozenCopy,
  PlainDataError,
  reversedCopy,
  undefinedFieldIn,
  formatThrown,
  type Context,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type Time,
  type Transition,
  type ProtocolTypes,
  runWithChoices,
  maxOutcomes,
} from "../../../protocols/core/index.ts";
import { checkpoint } from "../interruption.ts";
import { SizeGuard } from "../step-limits.ts";
import { ModelFault } from "../step-fault.ts";
import { dependsOnTime, WatchedClock, callPurely, muted } from "../surroundings.ts";
import { stepFault, mutationAdvice, requireSize, takeStep, type StepCall } from "../step.ts";
import { workMeter } from "../work-meter.ts";
import type { Interner } from "./collections.ts";
import { repeatWithUndefinedFields, type TakenStep, type Variant } from "./undefined-fields.ts";

/** The number of steps to repeat: enough to find mistakes, and few enough to be quick. */
const repeatSampleSize = 256;

/** To detect nondeterminism, the first steps are all run twice, and later ones are sampled. */
const alwaysRepeated = 500;
const repeatedEvery = 32;
/** Only some repeated steps have their keys reversed, because objects of many shapes slow down all code. */
const reversedFirst = 50;
const reversedEvery = 16;

/** A transition as ids. */
export interface Next {
  readonly state: number;
  readonly effectsId: number;
  /** Whether the step read its clock. */
  readonly hasReadClock: boolean;
}

interface RecordedStep<V extends ProtocolTypes> extends StepCall<V> {
  /** One entry per outcome. */
  readonly next: readonly Next[];
  /** The reading of the node's clock. */
  readonly now: Time;
}

/**
 * Calls the protocol's code and checks that it is pure. Arguments are frozen, so the code cannot modify the engine's
 * data. Some steps are repeated immediately on a copy with reversed key order, and all are repeated after an exhaustive
 * search, to detect code that keeps data outside its state.
 */
export class Stepper<V extends ProtocolTypes> {
  readonly #protocol: Protocol<V>;
  readonly #nodes: number;
  readonly #states: Interner<V["state"]>;
  readonly #effects: Interner<readonly Effect<V>[]>;
  readonly #recorded: RecordedStep<V>[] = [];
  /** For each node, the id of the state that the first call of `initial` returned. */
  readonly #initial: number[] = [];
  /** The states that were returned with an `undefined` field, by the id of their stored form. */
  readonly #variants = new Map<number, Variant>();
  readonly #sizes = new SizeGuard();
  #steps = 0;
  #probes = 0;
  #calls = 0;
  readonly #clock = new WatchedClock();
  /** Whether the result of some step depends on `context.now`, which is always 0. */
  readsClock = false;
  /** Whether any step has read its clock. */
  hasReadClock = false;

  constructor(
    protocol: Protocol<V>,
    nodes: number,
    states: Interner<V["state"]>,
    effects: Interner<readonly Effect<V>[]>,
  ) {
    this.#protocol = forServers(protocol, nodes);
    this.#nodes = nodes;
    this.#states = states;
    this.#effects = effects;
  }

  /** Every distinct step so far, in order. */
  get recorded(): readonly RecordedStep<V>[] {
    return this.#recorded;
  }

  /** @param step one of {@link recorded}. */
  outcomesOf(step: StepCall<V>): readonly Transition<V>[] {
    return (step as RecordedStep<V>).next.map((outcome) => this.#transitionOf(outcome));
  }

  /** The number of calls of `step`. */
  get calls(): number {
    return this.#calls;
  }

  /**
   * The id of a node's state before it starts.
   * @throws ModelFault
   */
  initial(node: NodeId): number {
    const id = this.#initialOf(this.#protocol, node);
    this.#initial[node] ??= this.#initialOf(this.#protocol, node);
    if (id === this.#initial[node]) return id;
    throw new ModelFault(
      `\`initial\` of ${this.#protocol.name} returns different states for node ${node} on different calls; ` +
        "it must depend on the node alone.",
    );
  }

  #initialOf(protocol: Protocol<V>, node: NodeId): number {
    const fail = (problem: string, cause?: unknown): never => {
      throw new ModelFault(`\`initial\` of ${protocol.name}, called for node ${node}, ${problem}.`, {
        cause,
      });
    };
    try {
      const { answer, impurity } = callPurely(() => protocol.initial(node));
      if (impurity !== null) return fail(impurity);
      if (undefinedFieldIn(answer) !== null) this.#noteVariant(answer);
      return this.#states.id(answer);
    } catch (error) {
      if (error instanceof ModelFault) throw error;
      if (!(error instanceof PlainDataError)) return fail(`throws ${formatThrown(error)}`, error);
      return fail(`must return plain data, but its result contains ${error.message}`, error);
    }
  }

  /**
   * Returns every outcome of a step. `state` and `input` must be frozen.
   * @throws StepFault
   */
  step(node: NodeId, state: V["state"], input: Input<V>, now: Time = 0): readonly Next[] {
    const call = { node, state, input, now };
    const next = this.#run(this.#protocol, call);
    this.#steps++;
    if (this.#steps <= alwaysRepeated || this.#steps % repeatedEvery === 0) {
      // A state that keeps growing shows in a sample too, and measuring every step would slow the search down.
      for (const outcome of next) requireSize(this.#protocol, call, this.#transitionOf(outcome), this.#sizes);
      muted(() => this.#repeatOnCopy({ ...call, next }));
    }
    this.#recorded.push({ node, state, input, now, next });
    return next;
  }

  /**
   * Repeats a sample of the steps in reverse order.
   * @param protocol a freshly loaded copy of the protocol's code; by default the original.
   * @throws StepFault if a result differs.
   */
  askAgain(protocol: Protocol<V> = this.#protocol): void {
    const stride = Math.ceil(this.#recorded.length / repeatSampleSize);
    for (const recorded of this.#recorded.filter((_, nth) => nth % stride === 0).toReversed()) {
      const again = muted(() => this.#run(protocol, recorded));
      if (isSame(again, recorded.next)) continue;
      throw stepFault(protocol, recorded, "is not deterministic", differsLater);
    }
  }

  /**
   * Repeats every step in reverse order, on copies with reversed keys, and then on states that keep their `undefined` fields.
   * @throws StepFault if a result differs.
   */
  repeatAll(): void {
    // Many steps share their state or their input.
    const copies = new Map<unknown, unknown>();
    const reversed = <T>(data: T): T =>
      (copies.get(data) ?? copies.set(data, reversedCopy(data)).get(data)) as T;
    for (const recorded of this.#recorded.toReversed()) {
      checkpoint();
      if (this.#isRepeatable(recorded, reversed(recorded.state), reversed(recorded.input))) continue;
      if (!isSame(this.#run(this.#protocol, recorded), recorded.next))
        throw stepFault(this.#protocol, recorded, "is not deterministic", differsLater);
      this.#repeatOnCopy(recorded, true);
      throw stepFault(this.#protocol, recorded, "is not deterministic", differsOnRepeat);
    }
    if (this.#variants.size > 0) this.#repeatWithUndefinedFields();
  }

  #repeatWithUndefinedFields(): void {
    const byState = Map.groupBy(this.#recorded, ({ state }): unknown => state);
    const taken = ({ next, ...call }: RecordedStep<V>): TakenStep<V> => ({
      ...call,
      outcomes: next.map((outcome) => this.#transitionOf(outcome)),
    });
    repeatWithUndefinedFields(this.#protocol, [...this.#variants.values()], (stored) =>
      (byState.get(stored) ?? []).map(taken),
    );
  }

  #transitionOf({ state, effectsId }: Next): Transition<V> {
    return { state: this.#states.value(state), effects: this.#effects.value(effectsId) };
  }

  readonly #noteVariant = (returned: V["state"]): void => {
    const id = this.#states.id(returned);
    if (!this.#variants.has(id)) this.#variants.set(id, { returned, stored: this.#states.value(id) });
  };

  /**
   * Repeats a step and only compares the results, which is several times faster than {@link #run}. The caller diagnoses a
   * mismatch.
   */
  #isRepeatable(
    { node: self, state, now, next }: RecordedStep<V>,
    before: V["state"],
    on: Input<V>,
  ): boolean {
    return hasOutcomes(
      (choose) => {
        this.#calls++;
        return this.#protocol.step(before, on, { self, now, choose });
      },
      next,
      (result, expected) =>
        sameData(result.state === before ? state : result.state, this.#states.value(expected.state)) &&
        sameData(result.effects, this.#effects.value(expected.effectsId)),
    );
  }

  /** Repeats a step on an unfrozen copy, sometimes with its fields reversed. */
  #repeatOnCopy(
    { next, ...call }: RecordedStep<V>,
    isReversed = ++this.#probes <= reversedFirst || this.#probes % reversedEvery === 0,
  ): void {
    const { node, state, input, now } = call;
    const copied = isReversed ? reversedCopy : unfrozenCopy;
    const copy = { node, state: copied(state), input: copied(input), now };
    const again = this.#run(this.#protocol, copy);
    if (!sameData(copy, call)) throw stepFault(this.#protocol, call, "changes its input", mutationAdvice);
    if (isSame(again, next)) return;
    throw stepFault(this.#protocol, call, "is not deterministic", this.#whyCopyDiffers({ ...call, next }));
  }

  /** Finds the smallest change to a step's arguments that changes its result. */
  #whyCopyDiffers({ next, ...call }: RecordedStep<V>): string {
    const repeats = (args: typeof call): boolean => isSame(this.#run(this.#protocol, args), next);
    // Twice, because a counter outside the state may give the same result on every other call.
    if (!repeats(call) || !repeats(call)) return differsOnRepeat;
    const copy = { ...call, state: unfrozenCopy(call.state), input: unfrozenCopy(call.input) };
    return repeats(copy) ? differsByKeyOrder : differsByIdentity;
  }

  #run(protocol: Protocol<V>, call: Omit<RecordedStep<V>, "next">): readonly Next[] {
    const outcomes: Next[] = [];
    for (let picks: readonly number[] | null = []; picks !== null;) {
      // Starts are never interrupted, so that every search has an initial state.
      if (call.input.kind !== "start") checkpoint();
      const recorded = outcomes.length === 0 ? call : { ...call, outcome: outcomes.length };
      if (outcomes.length === maxOutcomes)
        throw stepFault(
          protocol,
          call,
          "returns garbage",
          `a step may have at most ${maxOutcomes} outcomes.`,
        );
      picks = this.#addOutcome(outcomes, picks, call.node, call.now, (context) => {
        this.#calls++;
        return takeStep(protocol, this.#nodes, recorded, context, null, this.#noteVariant);
      });
    }
    return outcomes;
  }

  /** Adds the outcome for these choices, and returns the choices for the next outcome or null. */
  #addOutcome(
    outcomes: Next[],
    picks: readonly number[],
    self: NodeId,
    clockReading: Time,
    step: (context: Context) => Transition<V>,
  ): readonly number[] | null {
    const { result: transition, next } = runWithChoices(picks, (choose) =>
      step(this.#clock.at(self, clockReading, choose)),
    );
    const hasReadClock = this.#clock.hasReadClock();
    this.hasReadClock ||= hasReadClock;
    if (hasReadClock && !this.readsClock)
      this.readsClock = dependsOnTime(
        transition,
        (now) => runWithChoices(picks, (choose) => step({ self, now, choose })).result,
      );
    const { state, effects } = transition;
    workMeter()?.charge("step");
    workMeter()?.chargeForStoring(transition);
    outcomes.push({ state: this.#states.id(state), effectsId: this.#effects.id(effects), hasReadClock });
    return next;
  }
}

export const differsOnRepeat = "two identical calls returned different results.";
export const differsByKeyOrder =
  "its result depends on the order of an object's keys, which the checker does not preserve; " +
  "sort the keys before iterating over them.";
export const differsByIdentity =
  "its result changes when its arguments are copied, as states are in a search and messages on a real network, so it depends on the identity of an object; " +
  "compare objects, including constants, with `sameData` or by their fields, and not with `===`, `includes` or a `Set`.";
const differsLater =
  "the same call returned a different result later, so it depends on something outside its state and input that other " +
  "steps have changed.";

const isSame = (a: readonly Next[], b: readonly Next[]): boolean =>
  a.length === b.length &&
  a.every(({ state, effectsId }, at) => state === b[at]!.state && effectsId === b[at]!.effectsId);

/** The number of fresh copies of the code to load. Each starts with a different step. */
const copies = 6;

type StepArguments<V extends ProtocolTypes> = Parameters<Protocol<V>["step"]>;

/**
 * Repeats a search's sample of steps on fresh copies of the code, each primed with a different first step. A copy that
 * keeps data outside its state then returns different results from those in the search.
 * @param askAgain repeats the sample and throws if a result differs.
 */
export async function askInOtherOrders<V extends ProtocolTypes>(
  askAgain: (protocol: Protocol<V>) => void,
  again: () => Promise<Protocol<V>>,
): Promise<void> {
  const recorded: StepArguments<V>[] = [];
  const first = await again();
  askAgain({
    ...first,
    initial: (self) => first.initial(self),
    step(state, input, context) {
      if (!recorded.some(([, other]) => sameData(other, input))) recorded.push([state, input, context]);
      return first.step(state, input, context);
    },
  });
  const stride = Math.max(1, Math.ceil(recorded.length / copies));
  for (const call of recorded.filter((_, nth) => nth % stride === 0)) {
    const copy = await again();
    muted(() => copy.step(...call));
    askAgain(copy);
  }
}
