import type { Script, ProtocolTypes, SystemState } from "../../../protocols/core/index.ts";
import { ProtocolSpace } from "../engine/protocol-space.ts";
import { crashStride, stepKind } from "../engine/step-kind.ts";
import type { NumberedStep, Sink } from "../engine/space.ts";
import type { GuardedModel } from "../guards.ts";
import type { Violation } from "../report.ts";
import { StepFault } from "../step-fault.ts";
import { waitingProblem } from "../observe.ts";
import { TimedSpace } from "../time/timed-space.ts";

/** A violation at the current state, or after one of its steps. */
export interface WalkViolation extends Pick<Violation<ProtocolTypes>, "kind" | "property" | "problem"> {
  /** The violating step; null if the state itself is the violation. */
  readonly step: NumberedStep | null;
}

/**
 * Steps through the states of a model one at a time, for random walks.
 *
 * Walks do not use the search's reductions (symmetry, postponed listeners, dead messages), because these only save
 * states and a walk stores none. In a model with `time`, all clocks are exact.
 */
export class Cursor<V extends ProtocolTypes> {
  readonly space: ProtocolSpace<V> | TimedSpace<V>;
  readonly start: Int32Array;
  readonly choices = new Choices();
  /** A violation in the initial state, if there is one. */
  readonly initialViolation: WalkViolation | null;
  readonly #model: GuardedModel<V>;
  readonly #eventually: NonNullable<GuardedModel<V>["eventually"]>;

  constructor(model: GuardedModel<V>) {
    const { listeners: _, symmetry: __, ...rest } = model;
    this.space =
      model.time === undefined
        ? new ProtocolSpace<V>(
            { ...rest, deadMessages: "kept" },
            model.invariants !== undefined || model.constraint !== undefined,
          )
        : new TimedSpace<V>({ ...rest, time: { ...model.time, drift: 0 } }, true);
    this.#model = model;
    // A property with `whenever` depends on the history of the walk, so it is left to the search.
    this.#eventually = (model.eventually ?? []).filter(({ whenever }) => whenever === undefined);
    this.space.begin(this.choices);
    this.start = this.choices.state(0);
    this.initialViolation = this.#broken(null);
  }

  /** Fills {@link choices} with the successors of a state, and returns the first violation found. */
  expand(state: Int32Array): WalkViolation | null {
    this.choices.clear();
    this.space.expand(state, state.length, this.choices);
    const broken = this.#broken(this.choices.firstBroken?.step ?? null);
    if (broken !== null || this.#eventually.length === 0 || !this.space.isQuiescent) return broken;
    const view = this.view(state);
    const unmet = this.#eventually.find(({ holds }) => !holds(view));
    if (unmet === undefined) return null;
    const isUp = view.nodes.map((node) => node.isUp);
    const problem = waitingProblem(this.#model, unmet.name, isUp, false);
    return { kind: "eventually", property: unmet.name, problem, step: null };
  }

  #broken(step: NumberedStep | null): WalkViolation | null {
    const { firstBroken } = this.choices;
    if (firstBroken === null) return null;
    const { property, problem } = firstBroken;
    return { kind: "always", property, problem, step };
  }

  view(state: Int32Array): SystemState<V> {
    return this.space.view(state);
  }

  /** A key shared by steps that differ only in the contents of a message of the same kind. */
  shape({ actionCode, actionId }: NumberedStep): string {
    const { events } = this.space.tables;
    const link = actionCode % crashStride === stepKind.crash ? -1 : events.link[actionId]!;
    if (link < 0) return `${actionCode} ${actionId}`;
    const event = events.value(actionId);
    const { kind } = (event.kind === "message" ? Object(event.message) : {}) as { readonly kind?: unknown };
    return `${actionCode} link ${link} ${String(kind)}`;
  }

  script(steps: readonly NumberedStep[]): Script<V> {
    return this.space.script(steps);
  }

  /** Runs `work`, and attaches the run so far to any StepFault that it throws. */
  withFaultContext<T>(steps: readonly NumberedStep[], work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof StepFault)) throw error;
      throw error.after(this.script([...steps, this.space.current]));
    }
  }
}

/** A step that violates a property. */
export interface BrokenBy {
  readonly step: NumberedStep;
  readonly property: string;
  readonly problem: string;
}

/** The successors of the current state. */
export class Choices implements Sink {
  /** The vectors end to end; `starts` says where each begins. */
  #cells = new Int32Array(1 << 14);
  readonly #starts: number[] = [0];
  readonly #steps: NumberedStep[] = [];
  readonly #sometimesBits: number[] = [];
  /** No-op steps, which cannot be chosen but satisfy `sometimes` properties. */
  readonly idle: { readonly step: NumberedStep; readonly bits: number }[] = [];
  #lastIdle: NumberedStep | null = null;
  /** The first violation among them. */
  firstBroken: BrokenBy | null = null;
  /** The choices that violate some property. A run ends with such a step. */
  readonly violating: number[] = [];

  get count(): number {
    return this.#steps.length;
  }

  clear(): void {
    this.#starts.length = 1;
    this.#steps.length = 0;
    this.idle.length = 0;
    this.#sometimesBits.length = 0;
    this.firstBroken = null;
    this.violating.length = 0;
  }

  step(choice: number): NumberedStep {
    return this.#steps[choice]!;
  }

  /** A copy of the vector. */
  state(choice: number): Int32Array {
    return this.#cells.slice(this.#starts[choice], this.#starts[choice + 1]);
  }

  /** One slot of a successor's vector. */
  idAt(choice: number, slot: number): number {
    return this.#cells[this.#starts[choice]! + slot]!;
  }

  /** The *sometimes* properties that the step satisfies, one bit each. */
  sometimesBits(choice: number): number {
    return this.#sometimesBits[choice]!;
  }

  /** The index of this step, or -1. */
  find({ actionCode, actionId }: NumberedStep): number {
    return this.#steps.findIndex((step) => step.actionCode === actionCode && step.actionId === actionId);
  }

  /** The index of the first step with the same shape, or -1. */
  findAlike(step: NumberedStep, shape: (step: NumberedStep) => string): number {
    const sought = shape(step);
    return this.#steps.findIndex((other) => shape(other) === sought);
  }

  offer(vector: Int32Array, length: number, actionCode: number, actionId: number): void {
    const start = this.#starts[this.count]!;
    if (start + length > this.#cells.length) {
      const cells = new Int32Array(2 * (start + length));
      cells.set(this.#cells);
      this.#cells = cells;
    }
    for (let slot = 0; slot < length; slot++) this.#cells[start + slot] = vector[slot]!;
    this.#starts.push(start + length);
    this.#steps.push({ actionCode, actionId });
    this.#lastIdle = null;
    this.#sometimesBits.push(0);
  }

  known(actionCode: number, actionId: number): void {
    this.#lastIdle = { actionCode, actionId };
  }

  outside(): void {}

  broken(property: string, problem: string): void {
    this.violating.push(this.count - 1);
    this.firstBroken ??= { step: this.step(this.count - 1), property, problem };
  }

  satisfied(bits: number): void {
    if (this.#lastIdle === null) this.#sometimesBits[this.count - 1]! |= bits;
    else this.idle.push({ step: this.#lastIdle, bits });
  }
}
