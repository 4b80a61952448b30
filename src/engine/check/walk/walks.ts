import {
  createRandom,
  type Random,
  type Script,
  type Vocabulary,
  type Model,
} from "../../../protocols/core/index.ts";
import type { NumberedStep } from "../engine/space.ts";
import { guarded, type GuardedModel } from "../guards.ts";
import { checkpoint, unlessInterrupted } from "../interruption.ts";
import type { Sighting, Violation, WalkEffort } from "../report.ts";
import { requireValid } from "../validate.ts";
import { modelCalls, whileWatched } from "../surroundings.ts";
import { Cursor, type Choices } from "./cursor.ts";
import { shorten, type WrongRun } from "./shorten.ts";
import { cutShort, nextOutcome, stepKind } from "../engine/step-kind.ts";
import type { Parts } from "../engine/parts.ts";

/** A batch ends after this many walks, or when it has looked at this many states. */
const mostWalks = 1_000;
const mostStates = 1_000_000;
/** The lengths at which a walk may give up. Most models come to rest earlier. */
const lengths = [60, 250, 1_000];

/** The results of a batch of walks. */
export interface WalkReport<V extends Vocabulary> extends WalkEffort {
  /** Short, but perhaps not the shortest. */
  readonly violation: Violation<V> | null;
  readonly sometimes: readonly (Sighting<V> & { readonly walks: number })[];
  /** Why a property had nothing to judge, a sentence each. */
  readonly gaps: readonly string[];
  readonly readsClock: boolean;
  readonly handlerCalls: number;
}

/**
 * Random walks through the states of a model, for models that are too large to search. The same model and seed give the
 * same walks. Walks of a batch learn from each other, so a batch is played again as a whole.
 */
export class Walks<V extends Vocabulary> {
  readonly #model: GuardedModel<V>;
  readonly #cursor: Cursor<V>;
  readonly #random: Random;
  readonly #steering: Steering<V>;
  readonly #seed: number;
  /** For each *sometimes* property, the number of walks in which it was seen, and the first of them. */
  readonly #sightings: number[];
  readonly #witnesses: (Script<V> | null)[];
  #violation: Violation<V> | null = null;
  #found: WalkEffort["found"] = null;
  #walks = 0;
  #steps = 0;
  /** How many states it has looked at: those that it visited, and their neighbours. */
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
    this.#steering = new Steering(this.#cursor.space.parts, this.#random);
    this.#sightings = (model.sometimes ?? []).map(() => 0);
    this.#witnesses = this.#sightings.map(() => null);
  }

  /**
   * Takes so many more walks. Returns whether the batch goes on.
   *
   * @throws StepFault if the protocol's code breaks its contract.
   */
  advance(walks: number): boolean {
    return whileWatched(() => {
      for (let count = 0; count < walks && !this.#isOver; count++) {
        const wrong = unlessInterrupted(() => this.#walk());
        this.#walks++;
        if (wrong === undefined) this.#isInterrupted = true;
        else if (wrong !== null) this.#explain(wrong);
      }
      if (this.#isOver) unlessInterrupted(() => this.#cursor.space.parts.stepper.askAgain());
      return !this.#isOver;
    });
  }

  /** How many walks have been taken. */
  get walks(): number {
    return this.#walks;
  }

  /** Whether a walk has broken a property. It is true while that walk is being shortened. */
  get hasFound(): boolean {
    return this.#found !== null;
  }

  /** The size of the batch's tables. */
  get bytes(): number {
    const { bytes, parts } = this.#cursor.space;
    return bytes + parts.core.calls.bytes();
  }

  get #isOver(): boolean {
    if (this.#isInterrupted) return true;
    return this.#violation !== null || this.#walks >= mostWalks || this.#states >= mostStates;
  }

  report(): WalkReport<V> {
    const { sometimes = [], properties = [] } = this.#model;
    const { stepper } = this.#cursor.space.parts;
    return {
      walks: this.#walks,
      steps: this.#steps,
      violation: this.#violation,
      found: this.#found,
      sometimes: sometimes.map(({ name }, index) => ({
        name,
        walks: this.#sightings[index]!,
        witness: this.#witnesses[index]!,
      })),
      gaps: properties.flatMap(({ gap }) => gap() ?? []),
      readsClock: stepper.readsClock,
      handlerCalls: stepper.calls,
    };
  }

  /** Walks from the start until something is wrong, nothing is left to do, or the walk is long enough. */
  #walk(): WrongRun | null {
    const cursor = this.#cursor;
    const { choices, wrongAtStart } = cursor;
    if (wrongAtStart !== null) return { steps: [], wrong: wrongAtStart };
    const longest = this.#random.pick(lengths);
    const steps: NumberedStep[] = [];
    const seen = new Set<number>();
    let state = cursor.start;
    let calls = -1;
    this.#steering.begin();
    while (steps.length < longest && this.#states < mostStates) {
      if (modelCalls() !== calls) checkpoint();
      calls = modelCalls();
      this.#lookAround(state, steps, seen);
      const wrong = cursor.blaming(steps, () => cursor.look(state));
      if (wrong !== null) return { steps: wrong.step === null ? steps : [...steps, wrong.step], wrong };
      this.#states += 1 + choices.count;
      for (const { step, bits } of choices.idle) this.#note(bits, [...steps, step], seen);
      if (choices.count === 0) break;
      const choice = this.#steering.choose(choices, steps.length);
      steps.push(choices.step(choice));
      this.#note(choices.sightings(choice), steps, seen);
      state = choices.state(choice);
      this.#steps++;
    }
    return null;
  }

  /** Counts the *sometimes* properties of events that a step has satisfied. */
  #note(bits: number, steps: readonly NumberedStep[], seen: Set<number>): void {
    for (let index = 0; bits >> index !== 0; index++) {
      if ((bits & (1 << index)) !== 0) this.#sight(index, steps, seen);
    }
  }

  /** Counts the *sometimes* properties of states that are satisfied. */
  #lookAround(state: Int32Array, steps: readonly NumberedStep[], seen: Set<number>): void {
    for (const [index, sometimes] of (this.#model.sometimes ?? []).entries()) {
      if ("state" in sometimes && !seen.has(index) && sometimes.state(this.#cursor.view(state))) {
        this.#sight(index, steps, seen);
      }
    }
  }

  #sight(index: number, steps: readonly NumberedStep[], seen: Set<number>): void {
    if (seen.has(index)) return;
    seen.add(index);
    this.#sightings[index]!++;
    this.#witnesses[index] ??= this.#cursor.script(steps);
  }

  #explain(run: WrongRun): void {
    this.#found = { seed: this.#seed, steps: run.steps.length };
    const { steps, wrong } = shorten(this.#cursor, run);
    const { kind, property, problem } = wrong;
    this.#violation = { kind, property, problem, script: this.#cursor.script(steps) };
  }
}

/** The fastest link of a walk is this many powers of ten faster than the slowest. */
const decades = 3;
/** Not 0, because a walk may have no other way to go on. */
const earlyCrash = 1e-6;
/** The speeds of links change this many times in a walk. */
const changes = 3;

/**
 * Chooses the next step of a walk at random, but not evenly. There are two ways, and each walk draws one or both:
 *
 * - *Rare conditions first*: a step that brings a node into a condition seldom seen in earlier walks is more likely.
 * - *Slow and fast links*: each link gets a speed of its own, so some messages wait for very long. This is in the manner
 *   of Burckhardt and others, *A Randomized Scheduler with Probabilistic Guarantees of Finding Bugs* (2010).
 */
class Steering<V extends Vocabulary> {
  readonly #parts: Parts<V>;
  readonly #random: Random;
  /** How often each host was visited, by its id. */
  readonly #visits: number[] = [];
  #weights = new Float64Array(64);
  #prefersRare = false;
  #speeds: number[] | null = null;
  #changesAt: readonly number[] = [];
  /** Before this step of the walk, nothing crashes: else crashes would come early in most walks. */
  #crashesFrom = 0;
  /** The length of the longest walk so far. */
  #longest = 0;

  constructor(parts: Parts<V>, random: Random) {
    this.#parts = parts;
    this.#random = random;
  }

  /** Draws the ways of the next walk. */
  begin(): void {
    const random = this.#random;
    this.#crashesFrom = random.integer(0, this.#longest);
    const way = random.integer(0, 2);
    this.#prefersRare = way !== 1;
    this.#speeds = null;
    if (way === 0) return;
    const { nodes } = this.#parts;
    this.#speeds = Array.from({ length: nodes * (nodes + 1) }, () => this.#speed());
    this.#changesAt = Array.from({ length: changes }, () => random.integer(0, this.#longest));
  }

  /** The number of the chosen step. @param taken how many steps the walk has taken. */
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
    const { how, what } = choices.step(choice);
    const actor = this.#actor(choices, choice);
    const isCrash = how % cutShort === stepKind.crash || how % nextOutcome >= cutShort;
    let weight = isCrash && taken < this.#crashesFrom ? earlyCrash : 1;
    if (this.#prefersRare) weight /= 1 + (this.#visits[this.#hostAfter(choices, choice, actor)] ?? 0);
    if (this.#speeds === null) return weight;
    const { nodes, events } = this.#parts;
    const link = how % cutShort === stepKind.crash ? -1 : events.link[what]!;
    return weight * this.#speeds[link >= 0 ? link : nodes * nodes + actor]!;
  }

  /** The host that the node becomes. */
  #hostAfter(choices: Choices, choice: number, node: number): number {
    return this.#parts.locals.host(choices.idAt(choice, node));
  }

  /** The node that takes the step. */
  #actor(choices: Choices, choice: number): number {
    const { how, what } = choices.step(choice);
    return how % cutShort === stepKind.crash ? what : this.#parts.events.node[what]!;
  }

  #speed(): number {
    return 10 ** (decades * this.#random.unit());
  }
}
