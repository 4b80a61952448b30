import {
  createRandom,
  type Random,
  type Script,
  type ProtocolTypes,
  type Model,
} from "../../../protocols/core/index.ts";
import type { NumberedStep } from "../engine/space.ts";
import { guarded, type GuardedModel } from "../guards.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import type { Sighting, Violation, WalkEffort } from "../report.ts";
import { requireValid } from "../validate.ts";
import { modelCalls, whileWatched } from "../surroundings.ts";
import { Cursor, type Choices } from "./cursor.ts";
import { shortViolation, type ViolatingRun } from "./shorten.ts";
import { crashStride, outcomeStride, stepKind } from "../engine/step-kind.ts";
import type { SearchTables } from "../engine/search-tables.ts";

/** A batch ends after this many walks or this many generated states. */
const maxWalks = 1_000;
const maxStates = 1_000_000;
/** The possible limits on the length of a walk; each walk picks one at random. Most models become quiescent before the limit. */
const lengths = [60, 250, 1_000];

/** The results of a batch of walks. */
export interface WalkReport<V extends ProtocolTypes> extends WalkEffort {
  /** Short, but perhaps not the shortest. */
  readonly violation: Violation<V> | null;
  readonly sometimes: readonly (Sighting<V> & { readonly walks: number })[];
  /** A sentence for each property that had nothing to check. */
  readonly gaps: readonly string[];
  readonly readsClock: boolean;
  readonly handlerCalls: number;
}

/**
 * One batch of random walks through a model that is too large to search. The same model and seed give the same walks.
 * Each walk is steered by the earlier ones in its batch, so only a whole batch can be reproduced.
 */
export class Walks<V extends ProtocolTypes> {
  readonly #model: GuardedModel<V>;
  readonly #cursor: Cursor<V>;
  readonly #random: Random;
  readonly #steering: Steering<V>;
  readonly #seed: number;
  /** For each `sometimes` property, the number of walks that satisfied it, and its first witness. */
  readonly #witnessCounts: number[];
  readonly #witnesses: (Script<V> | null)[];
  #violation: Violation<V> | null = null;
  #found: WalkEffort["found"] = null;
  #walks = 0;
  #steps = 0;
  /** The number of states generated, which includes the successors that were not chosen. */
  #states = 0;
  #isInterrupted = false;

  /** @throws RangeError if the model is invalid. */
  constructor(model: Model<V>, seed: number) {
    requireValid(model, {});
    if (model.time !== undefined) {
      throw new RangeError(
        "Random walks do not support `time`: search the model, or use randomised fault runs (--random).",
      );
    }
    this.#model = guarded(model);
    this.#seed = seed;
    this.#random = createRandom(seed);
    this.#cursor = whileWatched(() => new Cursor(this.#model));
    this.#steering = new Steering(this.#cursor.space.tables, this.#random);
    this.#witnessCounts = (model.sometimes ?? []).map(() => 0);
    this.#witnesses = this.#witnessCounts.map(() => null);
  }

  /**
   * Takes up to this many more walks. Returns whether the batch can continue.
   * @throws StepFault if the protocol's code breaks its contract.
   */
  advance(walks: number): boolean {
    return whileWatched(() => {
      for (let count = 0; count < walks && !this.#isOver; count++) {
        const violation = unlessInterrupted(() => this.#walk());
        this.#walks++;
        if (violation === undefined) this.#isInterrupted = true;
        else if (violation !== null) this.#recordViolation(violation);
      }
      if (this.#isOver) unlessInterrupted(() => this.#cursor.space.tables.stepper.askAgain());
      return !this.#isOver;
    });
  }

  /** How many walks have been taken. */
  get walks(): number {
    return this.#walks;
  }

  /** Whether a walk has found a violation. It is already true while that walk is being shortened. */
  get hasFound(): boolean {
    return this.#found !== null;
  }

  /** The size of the batch's tables. */
  get bytes(): number {
    const { bytes, tables } = this.#cursor.space;
    return bytes + tables.core.calls.bytes();
  }

  get #isOver(): boolean {
    if (this.#isInterrupted) return true;
    return this.#violation !== null || this.#walks >= maxWalks || this.#states >= maxStates;
  }

  report(): WalkReport<V> {
    const { sometimes = [], properties = [] } = this.#model;
    const { stepper } = this.#cursor.space.tables;
    return {
      walks: this.#walks,
      steps: this.#steps,
      violation: this.#violation,
      found: this.#found,
      sometimes: sometimes.map(({ name }, index) => ({
        name,
        walks: this.#witnessCounts[index]!,
        witness: this.#witnesses[index]!,
      })),
      gaps: properties.flatMap(({ gap }) => gap() ?? []),
      readsClock: stepper.readsClock,
      handlerCalls: stepper.calls,
    };
  }

  /** Walks from the initial state until it finds a violation, has no successor, or reaches its length limit. */
  #walk(): ViolatingRun | null {
    const cursor = this.#cursor;
    const { choices, initialViolation } = cursor;
    if (initialViolation !== null) return { steps: [], violation: initialViolation };
    const longest = this.#random.pick(lengths);
    const steps: NumberedStep[] = [];
    const seen = new Set<number>();
    let state = cursor.start;
    let calls = -1;
    this.#steering.begin();
    while (steps.length < longest && this.#states < maxStates) {
      if (modelCalls() !== calls) checkpoint();
      calls = modelCalls();
      this.#checkState(state, steps, seen);
      const violation = cursor.withFaultContext(steps, () => cursor.expand(state));
      if (violation !== null)
        return { steps: violation.step === null ? steps : [...steps, violation.step], violation };
      this.#states += 1 + choices.count;
      for (const { step, bits } of choices.idle) this.#note(bits, [...steps, step], seen);
      if (choices.count === 0) break;
      const choice = this.#steering.choose(choices, steps.length);
      steps.push(choices.step(choice));
      this.#note(choices.sometimesBits(choice), steps, seen);
      state = choices.state(choice);
      this.#steps++;
    }
    return null;
  }

  /** Counts the *sometimes* properties of events that a step has satisfied. */
  #note(bits: number, steps: readonly NumberedStep[], seen: Set<number>): void {
    for (let index = 0; bits >> index !== 0; index++) {
      if ((bits & (1 << index)) !== 0) this.#recordWitness(index, steps, seen);
    }
  }

  /** Counts the *sometimes* properties of states that are satisfied. */
  #checkState(state: Int32Array, steps: readonly NumberedStep[], seen: Set<number>): void {
    for (const [index, sometimes] of (this.#model.sometimes ?? []).entries()) {
      if ("state" in sometimes && !seen.has(index) && sometimes.state(this.#cursor.view(state))) {
        this.#recordWitness(index, steps, seen);
      }
    }
  }

  #recordWitness(index: number, steps: readonly NumberedStep[], seen: Set<number>): void {
    if (seen.has(index)) return;
    seen.add(index);
    this.#witnessCounts[index]!++;
    this.#witnesses[index] ??= this.#cursor.script(steps);
  }

  #recordViolation(run: ViolatingRun): void {
    this.#found = { seed: this.#seed, steps: run.steps.length };
    this.#violation = shortViolation(this.#cursor, run);
  }
}

/** Link speeds span this many orders of magnitude. */
const speedRangeDecades = 3;
/** The weight of a crash before `#crashesFrom`. It is not 0, because a walk may have no other step. */
const earlyCrash = 1e-6;
/** The speeds of links change this many times in a walk. */
const changes = 3;

/**
 * Picks the next step of a walk with a biased random choice. Each walk uses one or both of two heuristics:
 *
 * - *Rare states first*: a step is more likely if it takes a node to a state that earlier walks seldom visited.
 * - *Slow and fast links*: each link gets a random speed, so that some messages are delayed for a long time. This
 *   follows Burckhardt and others, *A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs* (2010).
 */
class Steering<V extends ProtocolTypes> {
  readonly #tables: SearchTables<V>;
  readonly #random: Random;
  /** How often each host was visited, by its id. */
  readonly #visits: number[] = [];
  #weights = new Float64Array(64);
  #prefersRare = false;
  #speeds: number[] | null = null;
  #changesAt: readonly number[] = [];
  /** Crashes are unlikely before this step, because otherwise most walks would use them up early. */
  #crashesFrom = 0;
  /** The length of the longest walk so far. */
  #longest = 0;

  constructor(tables: SearchTables<V>, random: Random) {
    this.#tables = tables;
    this.#random = random;
  }

  /** Draws the heuristics for the next walk. */
  begin(): void {
    const random = this.#random;
    this.#crashesFrom = random.integer(0, this.#longest);
    const heuristic = random.integer(0, 2);
    this.#prefersRare = heuristic !== 1;
    this.#speeds = null;
    if (heuristic === 0) return;
    const { nodes } = this.#tables;
    this.#speeds = Array.from({ length: nodes * (nodes + 1) }, () => this.#speed());
    this.#changesAt = Array.from({ length: changes }, () => random.integer(0, this.#longest));
  }

  /**
   * Returns the index of the chosen step.
   * @param taken the length of the walk so far.
   */
  choose(choices: Choices, taken: number): number {
    this.#longest = Math.max(this.#longest, taken);
    if (this.#speeds !== null && this.#changesAt.includes(taken)) {
      this.#speeds[this.#random.integer(0, this.#speeds.length - 1)] = this.#speed();
    }
    const { count } = choices;
    if (count > this.#weights.length) this.#weights = new Float64Array(2 * count);
    let sum = 0;
    for (let choice = 0; choice < count; choice++) {
      sum += this.#weights[choice] = this.#weight(choices, choice, taken);
    }
    let left = this.#random.unit() * sum;
    let chosen = 0;
    while (chosen < count - 1 && (left -= this.#weights[chosen]!) > 0) chosen++;
    const host = this.#hostAfter(choices, chosen, this.#actor(choices, chosen));
    this.#visits[host] = (this.#visits[host] ?? 0) + 1;
    return chosen;
  }

  #weight(choices: Choices, choice: number, taken: number): number {
    const { actionCode, actionId } = choices.step(choice);
    const actor = this.#actor(choices, choice);
    const isCrash = actionCode % crashStride === stepKind.crash || actionCode % outcomeStride >= crashStride;
    let weight = isCrash && taken < this.#crashesFrom ? earlyCrash : 1;
    if (this.#prefersRare) weight /= 1 + (this.#visits[this.#hostAfter(choices, choice, actor)] ?? 0);
    if (this.#speeds === null) return weight;
    const { nodes, events } = this.#tables;
    const link = actionCode % crashStride === stepKind.crash ? -1 : events.link[actionId]!;
    return weight * this.#speeds[link >= 0 ? link : nodes * nodes + actor]!;
  }

  /** The node's host after the step. */
  #hostAfter(choices: Choices, choice: number, node: number): number {
    return this.#tables.locals.host(choices.idAt(choice, node));
  }

  /** The node that takes the step. */
  #actor(choices: Choices, choice: number): number {
    const { actionCode, actionId } = choices.step(choice);
    return actionCode % crashStride === stepKind.crash ? actionId : this.#tables.events.node[actionId]!;
  }

  #speed(): number {
    return 10 ** (speedRangeDecades * this.#random.unit());
  }
}
