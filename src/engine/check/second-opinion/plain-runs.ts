import {
  createRandom,
  hashOf,
  mix,
  constraintOf,
  namesOf,
  type Model,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
  type SystemState,
} from "../../../protocols/core/index.ts";
import { without } from "../engine/premises.ts";
import { checkpoint } from "../interruption.ts";
import {
  actorOf,
  crashPoints,
  faultActions,
  isWithin,
  nodeActions,
  type Successor,
} from "../reference/actions.ts";
import { apply, initialOutcome, type Outcome } from "../reference/semantics.ts";
import { at, nextMoment } from "../reference/time.ts";
import type { Report, Violation } from "../report.ts";
import { StepFault } from "../step-fault.ts";
import { muted } from "../surroundings.ts";
import { boundsIn, pacesOf } from "../time/clocks.ts";
import type { BranchingTwins } from "./branching-twins.ts";
import { comparedModel } from "./compared-model.ts";

/** The end of a run, with the action that led to it. */
interface Point<V extends ProtocolTypes> {
  readonly state: SystemState<V>;
  readonly last?: { readonly action: ScriptAction<V>; readonly from: Point<V> };
}

/**
 * The runs of a longer search may take more steps: so many for each state that it generated, and for each call of `step`. A step with a
 * twin costs twice as much.
 */
const budget = { min: 2_000, minWithTwins: 1_000, perState: 5e-5, perCall: 5e-3 };
/** Runs end early when this many steps have shown nothing new, and at least as many as there were before them. */
const minStaleSteps = 200;
const stepsPerRun = 30;

/**
 * Plays seeded random runs of a model that a search has found safe. They use the reference semantics on the data exactly as the
 * model's code returns it, and so share neither the search's tables nor its copies. They prefer steps that they have not yet taken.
 */
export class PlainRuns<V extends ProtocolTypes> {
  /** A violation that the search has missed. */
  violation: Violation<V> | null = null;
  readonly #model: Model<V>;
  /** The points at which a node or a monitor was in a new state. Most runs continue from one of them. */
  readonly #archive: Point<V>[] = [];
  /** How often each step has been taken, and each such state reached, by its hash. */
  readonly #tries = new Map<number, number>();
  readonly #twins: BranchingTwins;
  readonly #maxSteps: number;
  readonly #random = createRandom(1);
  readonly #hashes = new WeakMap<object, number>();
  #steps = 0;
  #lastNewStep = 0;

  /** @param report that of the search. */
  constructor(
    original: Model<V>,
    { until, generated, handlerCalls }: Pick<Report<V>, "until" | "generated" | "handlerCalls">,
    twins: BranchingTwins,
  ) {
    this.#twins = twins;
    const bounded = {
      ...original,
      ...(original.time && until !== undefined && { time: { ...original.time, until } }),
    };
    this.#model = comparedModel(without(bounded, ["listeners"]), twins);
    this.#maxSteps = budget.perState * generated + budget.perCall * handlerCalls;
  }

  /**
   * Plays runs until they find a violation, have used their steps or are interrupted.
   * @param steps how many more steps to take instead, even if they show nothing new.
   * @throws StepFault or ModelFault if the model's code behaves differently on copies, or breaks its contract.
   */
  play(steps?: number): void {
    const start = this.#steps;
    const isOver = (): boolean => {
      if (steps !== undefined) return this.#steps >= start + steps;
      const min = this.#twins.steps > 0 ? budget.minWithTwins : budget.min;
      return (
        this.#steps >= Math.max(min, this.#maxSteps) || this.#steps > 2 * this.#lastNewStep + minStaleSteps
      );
    };
    while (this.violation === null && !isOver()) muted(() => this.#run());
  }

  #run(): void {
    const archive = this.#archive;
    const isFresh = archive.length === 0 || this.#random.chance(0.2);
    let point: Point<V> | null = isFresh ? this.#start() : this.#random.pick(archive);
    for (const end = this.#steps + stepsPerRun; point !== null && this.#steps < end;) {
      checkpoint();
      this.#steps++;
      point = this.#next(point);
    }
    // A model without steps must become stale too.
    this.#steps++;
  }

  #start(): Point<V> | null {
    const model = this.#model;
    const paces = model.time && this.#random.pick(pacesOf(namesOf(model).length, boundsIn(model.time)));
    let point = this.#judged(initialOutcome(model, paces));
    for (const action of model.startAfter ?? [])
      point &&= this.#judged(apply(model, point.state, action), { action, from: point });
    return point;
  }

  /** Takes a random step, or lets time pass. Returns null if the run is over. */
  #next(from: Point<V>): Point<V> | null {
    const [model, tries, { state }] = [this.#model, this.#tries, from];
    const actions = [...nodeActions(model, state), ...faultActions(model, state)];
    const later = state.time === undefined ? null : nextMoment(model, state);
    if (later !== null && (actions.length === 0 || this.#random.chance(0.5))) {
      const { startCrashes: _, ...started } = state;
      return { ...from, state: at(started, later) };
    }
    if (actions.length === 0) return null;
    const memories = this.#hashOf(state.memories);
    const keys = actions.map((action) => this.#keyOf(state, action));
    const rarity = (key: number): number => (1 + (tries.get(key) ?? 0)) ** -2;
    const index = this.#weightedIndex(keys.map((key) => rarity(key) + rarity(mix(key, memories))));
    const { action, outcome } = this.#variantOf(from, actions[index]!);
    const point = isWithin(model, outcome.state) ? this.#judged(outcome, { action, from }) : from;
    const count = (key: number): number => tries.set(key, (tries.get(key) ?? 0) + 1).get(key)!;
    const isNew = [count(keys[index]!), count(mix(keys[index]!, memories))].includes(1);
    if (isNew) this.#lastNewStep = this.#steps;
    if (point !== null && count(this.#situationOf(point.state, actorOf(action))) === 1)
      this.#archive.push(point);
    return point;
  }

  /** Applies an action with random choices, and sometimes with a crash between its effects. */
  #variantOf(from: Point<V>, first: ScriptAction<V>): Successor<V> {
    const model = this.#model;
    const take = (action: ScriptAction<V>): Successor<V> => {
      try {
        return { action, outcome: apply(model, from.state, action) };
      } catch (error) {
        throw error instanceof StepFault ? error.after(scriptOf({ action, from })) : error;
      }
    };
    const outcomes = [take(first)];
    while (outcomes.at(-1)!.outcome.choice?.hasNext === true && this.#random.chance(0.9))
      outcomes.push(take({ ...first, outcome: outcomes.length } as ScriptAction<V>));
    const whole = this.#random.pick(outcomes);
    const points = crashPoints(model, from.state, whole.action, whole.outcome);
    if (points === 0 || !this.#random.chance(0.1)) return whole;
    return take({ ...whole.action, crashAfter: this.#random.integer(1, points) } as ScriptAction<V>);
  }

  /** Evaluates the model's predicates after a step. Returns null if the run must end there. */
  #judged({ state, broken }: Outcome<V>, last?: Point<V>["last"]): Point<V> | null {
    const model = this.#model;
    if (broken !== null) this.violation = { kind: "always", ...broken, script: scriptOf(last) };
    // Only the comparison with a copy matters, since a finite run decides no `eventually`.
    for (const { holds, whenever } of model.eventually ?? [])
      for (const predicate of [holds, whenever]) predicate?.(state);
    return broken !== null || constraintOf(model)?.holds(state) === false
      ? null
      : { state, ...(last && { last }) };
  }

  #keyOf({ nodes }: SystemState<V>, action: ScriptAction<V>): number {
    const node = actorOf(action);
    const input =
      "to" in action
        ? mix(mix(action.from, action.kind.length), this.#hashOf(action.message))
        : hashOf(action);
    return mix(mix(node, this.#hashOf(nodes[node])), input);
  }

  #situationOf({ nodes, memories, inFlight }: SystemState<V>, node: number): number {
    const version = this.#twins.beyondData(nodes[node]!.state);
    const view = this.#hashOf(nodes[node]) ^ (version === undefined ? 0 : this.#hashOf(version));
    return mix(mix(mix(-1 - node, view), this.#hashOf(memories)), inFlight.length);
  }

  #hashOf(data: unknown): number {
    if (typeof data !== "object" || data === null) return hashOf(data);
    if (!this.#hashes.has(data)) this.#hashes.set(data, hashOf(data));
    return this.#hashes.get(data)!;
  }

  #weightedIndex(weights: readonly number[]): number {
    let left = this.#random.unit() * weights.reduce((sum, weight) => sum + weight);
    return Math.max(
      0,
      weights.findIndex((weight) => (left -= weight) <= 0),
    );
  }
}

function scriptOf<V extends ProtocolTypes>(last: Point<V>["last"]): Script<V> {
  const script: ScriptAction<V>[] = [];
  for (let step = last; step !== undefined; step = step.from.last) script.push(step.action);
  return script.reverse();
}
