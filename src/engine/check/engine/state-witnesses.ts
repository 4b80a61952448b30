import type { ScriptAction, ProtocolTypes, SystemState } from "../../../protocols/core/index.ts";
import type { GuardedModel } from "../guards.ts";
import type { Report } from "../report.ts";
import type { Search } from "./search.ts";
import type { StatePredicates } from "./state-predicates.ts";
import type { PathEnd } from "./state-store.ts";

/**
 * Finds the first witness for each `sometimes` property on states. The search itself finds those for properties on
 * events.
 */
export class StateWitnesses<V extends ProtocolTypes> {
  readonly #properties: NonNullable<GuardedModel<V>["sometimes"]>;
  readonly #predicates: StatePredicates<V>["sometimes"];
  /** Keyed by index in `model.sometimes`. */
  readonly arrivals = new Map<number, PathEnd>();

  constructor(model: GuardedModel<V>, { sometimes }: StatePredicates<V>) {
    this.#properties = model.sometimes ?? [];
    this.#predicates = sometimes;
  }

  /** Whether the model has such a property. */
  get areWanted(): boolean {
    return this.#predicates.size > 0;
  }

  /**
   * Records this state as the witness of each property that it satisfies and that has no witness yet.
   *
   * @param hosts the host of each node.
   *
   * @param decode decodes the whole state.
   */
  lookAt(hosts: Int32Array, decode: () => SystemState<V>, arrival: PathEnd): void {
    for (const [index, predicate] of this.#predicates) {
      if (!this.arrivals.has(index) && predicate.holdsIn(hosts, decode)) this.arrivals.set(index, arrival);
    }
  }

  /** Every `sometimes` property, with a shortest run to its witness. */
  report(search: Search<ScriptAction<V>>): Report<V>["sometimes"] {
    return this.#properties.map(({ name }, index) => {
      const arrival = search.witnesses.get(index) ?? this.arrivals.get(index);
      return { name, witness: arrival === undefined ? null : search.scriptTo(arrival) };
    });
  }
}
