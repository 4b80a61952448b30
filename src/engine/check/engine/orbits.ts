import type { ProtocolTypes } from "../../../protocols/core/index.ts";
import type { SearchTables } from "./search-tables.ts";
import type { Renaming } from "./renaming.ts";

/** Finds the canonical representative of a state's orbit under node permutations: the lexicographically smallest vector. */
export class Orbits<V extends ProtocolTypes> {
  readonly #tables: SearchTables<V>;
  readonly #renaming: Renaming<V>;
  /** For each permutation and target slot, the slot from which the local state is taken. */
  readonly #sources: readonly (readonly number[])[];
  readonly #best: Int32Array;

  // The representative that `represent` found last.
  vector: Int32Array;
  /** The index of the permutation that produces it. */
  nth = 0;

  constructor(tables: SearchTables<V>, renaming: Renaming<V>) {
    this.#tables = tables;
    this.#renaming = renaming;
    this.#sources = renaming.inverse.map((nth) => renaming.permutations[nth]!);
    this.#best = new Int32Array(tables.base);
    this.vector = this.#best;
  }

  /** Finds the representative of this vector. */
  represent(vector: Int32Array): void {
    this.nth = 0;
    for (let nth = 1; nth < this.#sources.length; nth++) {
      if (this.#isSmaller(vector, nth, this.nth === 0 ? vector : this.#best)) {
        this.nth = nth;
        this.permute(vector, nth, this.#best);
      }
    }
    this.vector = this.nth === 0 ? vector : this.#best;
  }

  /** Writes the nth permutation of a vector to `into`. */
  permute(vector: Int32Array, nth: number, into: Int32Array): void {
    const { nodes, monitorSlot, budgetSlot } = this.#tables;
    const renaming = this.#renaming;
    const sources = this.#sources[nth]!;
    for (let slot = 0; slot < nodes; slot++) into[slot] = renaming.local(vector[sources[slot]!]!, nth);
    into[monitorSlot] = renaming.monitorState(vector[monitorSlot]!, nth);
    into[budgetSlot] = renaming.budget(vector[budgetSlot]!, nth);
  }

  /** Whether the permuted vector is smaller than the other one. */
  #isSmaller(vector: Int32Array, nth: number, other: Int32Array): boolean {
    const { nodes, monitorSlot, budgetSlot } = this.#tables;
    const renaming = this.#renaming;
    const sources = this.#sources[nth]!;
    for (let slot = 0; slot < nodes; slot++) {
      const difference = renaming.local(vector[sources[slot]!]!, nth) - other[slot]!;
      if (difference !== 0) return difference < 0;
    }
    const difference = renaming.monitorState(vector[monitorSlot]!, nth) - other[monitorSlot]!;
    return (difference || renaming.budget(vector[budgetSlot]!, nth) - other[budgetSlot]!) < 0;
  }
}
