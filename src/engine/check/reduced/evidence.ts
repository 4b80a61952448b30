import type { Model, ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { findCoverageGaps } from "../engine/diagnosis.ts";
import type { NumberedStep } from "../engine/space.ts";
import { guarded, type GuardedModel } from "../guards.ts";
import type { Violation } from "../report.ts";
import { follow } from "../walk/confirm.ts";
import { Cursor } from "../walk/cursor.ts";
import { shortViolation } from "../walk/shorten.ts";

/**
 * What replays on the model's own network have shown. The reduced search allows more runs than the model does, so it is believed
 * when it says that something cannot happen, but never when it says that something can. The two share no tables.
 */
export class Evidence<V extends ProtocolTypes> {
  readonly #model: GuardedModel<V>;
  readonly #cursor: Cursor<V>;
  /** A run for each `sometimes` property, or null. */
  readonly witnesses: (Script<V> | null)[];
  violation: Violation<V> | null = null;

  constructor(model: Model<V>) {
    this.#model = guarded(model);
    this.#cursor = new Cursor(this.#model);
    this.witnesses = (model.sometimes ?? []).map(() => null);
    const { choices, initialViolation } = this.#cursor;
    this.#witness(choices.sometimesBits(0), []);
    if (initialViolation !== null)
      this.violation = shortViolation(this.#cursor, { steps: [], violation: initialViolation });
  }

  /** The parts of the model that no replay has exercised. */
  get gaps(): readonly string[] {
    return findCoverageGaps(this.#model, this.#cursor.space.tables);
  }

  /** Takes those actions of a run that the model allows. */
  replay(script: Script<V>): void {
    const run = follow(this.#cursor, script, (state, steps) => this.#lookAt(state, steps));
    if (run !== null) this.violation ??= shortViolation(this.#cursor, run);
  }

  #lookAt(state: Int32Array, steps: readonly NumberedStep[]): void {
    const { choices, space } = this.#cursor;
    for (const [index, predicate] of space.tables.rules.sometimes) {
      if (predicate.holdsIn(space.hostsOf(state), () => space.view(state)))
        this.witnesses[index] ??= space.script(steps);
    }
    for (const { bits, step } of choices.idle) this.#witness(bits, [...steps, step]);
    for (let choice = 0; choice < choices.count; choice++)
      this.#witness(choices.sometimesBits(choice), [...steps, choices.step(choice)]);
  }

  #witness(bits: number, steps: readonly NumberedStep[]): void {
    for (const index of this.witnesses.keys())
      if ((bits & (1 << index)) !== 0) this.witnesses[index] ??= this.#cursor.script(steps);
  }
}
