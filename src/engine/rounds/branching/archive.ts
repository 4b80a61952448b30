import type { Random } from "../../../protocols/core/index.ts";

/** Where a situation is filed. The shelf is a coarse description of it, and the slot a finer one. */
export interface Place {
  readonly shelf: number;
  readonly slot: number;
}

/** How often runs have reached a shelf or a slot, and how often they have continued from it. */
interface Counts {
  visits: number;
  picks: number;
}

interface Slot<Saved> extends Counts {
  readonly key: number;
  saved: Saved;
  /** The length of the run that led to it. */
  length: number;
}

interface Shelf<Saved> extends Counts {
  readonly slots: Slot<Saved>[];
}

/** A grader's sandbox has little memory. Beyond this many slots, only a shelf with less than its share of them grows. */
const maxSlots = 400;

const policy = {
  /** The chance that a run replaces the one in its slot although it is as long, or up to `extraRounds` longer. */
  replaceChance: 0.2,
  extraRounds: 2,
  /** How many shelves or slots are compared to choose one. More draws make the choice greedier. */
  shelfDraws: 2,
  slotDraws: 4,
  /** How much continuing from a shelf counts against it, compared with reaching it. */
  pickWeight: 0.3,
};

/** The saved situations of a search, one for each slot. A shelf with many slots gets no more attention than one with few. */
export class Archive<Saved> {
  readonly #random: Random;
  readonly #shelves: Shelf<Saved>[] = [];
  readonly #shelfOf = new Map<number, Shelf<Saved>>();
  readonly #slotOf = new Map<number, Slot<Saved>>();

  constructor(random: Random) {
    this.#random = random;
  }

  get isEmpty(): boolean {
    return this.#shelves.length === 0;
  }

  /**
   * Keeps a situation if its slot is empty or the run is shorter. A run of about the same length sometimes replaces the old
   * one too, because what the slot ignores may be what matters.
   */
  offer(place: Place, length: number, save: () => Saved): void {
    const shelf = this.#shelfOf.get(place.shelf) ?? this.#addShelf(place.shelf);
    if (shelf === null) return;
    shelf.visits++;
    const old = this.#slotOf.get(place.slot);
    // Hashes can collide, and a shelf must never be empty.
    if (old === undefined || shelf.slots.length === 0)
      return this.#addSlot(shelf, { key: place.slot, saved: save(), length, visits: 1, picks: 0 });
    old.visits++;
    if (
      length < old.length ||
      (length <= old.length + policy.extraRounds && this.#random.chance(policy.replaceChance))
    )
      [old.saved, old.length] = [save(), length];
  }

  /** Prefers a rare shelf, and on it a situation that is rare, close to the start, and little explored. */
  pick(): Saved {
    const shelf = this.#lowest(
      this.#shelves,
      policy.shelfDraws,
      ({ visits, picks }) => visits + policy.pickWeight * picks,
    );
    const slot = this.#lowest(shelf.slots, policy.slotDraws, costOf);
    shelf.picks++;
    slot.picks++;
    return slot.saved;
  }

  /** Draws a few of the items, and returns the one with the lowest score. */
  #lowest<Item>(items: readonly Item[], draws: number, score: (item: Item) => number): Item {
    let best = this.#random.pick(items);
    for (let left = draws - 1; left > 0; left--) {
      const rival = this.#random.pick(items);
      if (score(rival) < score(best)) best = rival;
    }
    return best;
  }

  #addShelf(key: number): Shelf<Saved> | null {
    if (this.#shelves.length >= maxSlots) return null;
    const shelf = { slots: [], visits: 0, picks: 0 };
    this.#shelfOf.set(key, shelf);
    this.#shelves.push(shelf);
    return shelf;
  }

  #addSlot({ slots }: Shelf<Saved>, slot: Slot<Saved>): void {
    if (this.#slotOf.size >= maxSlots && slots.length * this.#shelves.length >= maxSlots) {
      const worst = this.#lowest(slots, policy.slotDraws, (other) => -costOf(other));
      this.#slotOf.delete(worst.key);
      slots[slots.indexOf(worst)] = slot;
    } else slots.push(slot);
    this.#slotOf.set(slot.key, slot);
  }
}

const costOf = ({ picks, visits, length }: Slot<unknown>): number =>
  (1 + picks + Math.sqrt(visits)) * (2 + length);
