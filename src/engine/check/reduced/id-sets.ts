import { PairMap, VectorTable } from "../engine/collections.ts";

/** An interned set of ids: equal sets from one table are the same object. */
export interface IdSet {
  readonly id: number;
  /** In ascending order. */
  readonly items: readonly number[];
}

/** Unlike `includes`, this loop is inlined, and stops early. */
export function has({ items }: IdSet, item: number): boolean {
  for (let at = 0; at < items.length; at++) if (items[at]! >= item) return items[at] === item;
  return false;
}

export class IdSets {
  readonly #ids = new VectorTable();
  readonly #sets: IdSet[] = [];
  readonly #extended = new PairMap();
  readonly empty = this.of([]);

  get bytes(): number {
    return 3 * this.#ids.bytes + this.#extended.bytes;
  }

  value(id: number): IdSet {
    return this.#sets[id]!;
  }

  /** @param items distinct ids in ascending order. */
  of(items: readonly number[]): IdSet {
    const id = this.#ids.id(items);
    return (this.#sets[id] ??= { id, items });
  }

  with(set: IdSet, item: number): IdSet {
    const known = this.#extended.get(set.id, item);
    if (known >= 0) return this.value(known);
    const extended = set.items.includes(item) ? set : this.of([...set.items, item].sort((a, b) => a - b));
    this.#extended.add(set.id, item, extended.id);
    return extended;
  }
}
