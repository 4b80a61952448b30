import type { ScriptAction, Vocabulary, SystemState } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import type { Report } from "../report.ts";
import type { Search } from "./search.ts";
import type { StateRules } from "./state-questions.ts";
import type { Arrival } from "./state-store.ts";

/**
 * Finds the first witness for each `sometimes` property on states. The search itself finds those for properties on
 * events.
 */
export class StateSightings<V extends Vocabulary> {
  readonly #properties: NonNullable<GuardedModel<V>["sometimes"]>;
  readonly #questions: StateRules<V>["sometimes"];
  /** Keyed by index in `model.sometimes`. */
  readonly arrivals = new Map<number, Arrival>();

  constructor(model: GuardedModel<V>, { sometimes }: StateRules<V>) {
    this.#properties = model.sometimes ?? [];
    this.#questions = sometimes;
  }

  /** Whether the model has such a property. */
  get areWanted(): boolean {
    return this.#questions.size > 0;
  }

  /**
   * Records this state as a witness where it is the first.
   * @param hosts the host of each node.
   * @param decode decodes the whole state.
   */
  lookAt(hosts: Int32Array, decode: () => SystemState<V>, arrival: Arrival): void {
    for (const [index, question] of this.#questions) {
      if (!this.arrivals.has(index) && question.answer(hosts, decode)) this.arrivals.set(index, arrival);
    }
  }

  /** Every `sometimes` property, with a shortest run to its witness. */
  report(search: Search<ScriptAction<V>>): Report<V>["sometimes"] {
    return this.#properties.map(({ name }, index) => {
      const arrival = search.sightings.get(index) ?? this.arrivals.get(index);
      return { name, witness: arrival === undefined ? null : search.scriptTo(arrival) };
    });
  }
}
