/**
 * Repairs the dependencies between cells after a merge, by inserting collapsed cells that declare missing names.
 *
 * A cell-by-cell merge can break code in two directions:
 * - A learner's cell uses a name that the new lesson no longer declares, or declares quite differently. The old
 *   declaring cell is retained, with an id that starts with `keptPrefixes.earlier`. If the name was an import, only its
 *   import statement is retained, in one shared cell at the top.
 * - A lesson cell uses a name declared in a cell that the learner has rewritten or deleted. The lesson's version of
 *   that cell is inserted, with an id that starts with `keptPrefixes.lesson`.
 *
 * Example. Version 1 has a cell `sum` with `const wards = […]`, and the learner adds a cell with `wards.length`.
 * Version 2 removes `sum`. The learner never edited it, so the merge drops it, and their cell would throw a
 * ReferenceError. This pass puts the old `sum` back above their cell, and then does the same for whatever `sum` uses.
 *
 * Invariant: the merged cells keep their text and their order; cells are only inserted.
 * Invariant: an old cell never shadows a declaration that a lesson cell further down relies on. It is placed above that
 * declaration instead, so the lesson's meaning of a name wins when the two sides disagree.
 */

import { isKeptId, keptPrefixes, withIds, type CodeCell } from "../../../notebook/ipynb/browser.ts";
import type { LessonVersion } from "./course-texts.ts";
import { isAlike } from "./moved.ts";
import { namesIn, type Names } from "./needed-cells.ts";
import type { NamedCell } from "./cells.ts";

/** A cell with the names that it declares and uses. A text cell has none. */
interface Place {
  readonly cell: NamedCell;
  readonly names: Names;
  /** Whether the cell's source equals that in the current lesson. */
  readonly isLessons: boolean;
}

const noNames: Names = { declared: new Map(), used: new Set() };

const placeOf = (cell: NamedCell, isLessons: boolean): Place => ({
  cell,
  names: cell.cell_type === "code" ? namesIn(cell.source) : noNames,
  isLessons,
});

/**
 * Returns the merged cells with their missing dependencies inserted.
 *
 * @param cells the result of the merge.
 * @param before the learner's cells before the merge, in order.
 */
export function withNeeded(
  cells: readonly NamedCell[],
  before: readonly NamedCell[],
  { notebook }: LessonVersion,
): readonly NamedCell[] {
  const lesson = withIds(notebook.cells).map((cell) => placeOf(cell, true));
  const today = new Map(lesson.map(({ cell }) => [cell.id, cell.source]));
  const places = cells.map((cell) => placeOf(cell, today.get(cell.id) === cell.source));
  const keeper = new DependencyKeeper(places, before, lesson);
  for (const place of places) if (place.isLessons) keeper.keepForLesson(place);
  for (const place of places) if (!place.isLessons) keeper.keepForLearner(place);
  return keeper.cells();
}

/** Two declarations of a name count as the same definition if their word overlap is at least this (see `isSimilar`). */
const leastShared = 0.6;

class DependencyKeeper {
  readonly #before: readonly Place[];
  readonly #lesson: readonly Place[];
  #places: readonly Place[];
  readonly #kept = new Map<Place, Place>();
  readonly #imports = new Map<string, string>();
  /** The old cells on the current recursion path. Guards against cyclic dependencies. */
  readonly #begun = new Set<Place>();

  constructor(places: readonly Place[], before: readonly NamedCell[], lesson: readonly Place[]) {
    this.#places = places;
    this.#before = before.map((cell) => placeOf(cell, false));
    this.#lesson = lesson;
  }

  cells(): readonly NamedCell[] {
    const cells = this.#places.map(({ cell }) => cell);
    if (this.#imports.size === 0) return cells;
    const first = cells.findIndex(({ cell_type: type }) => type === "code");
    const statements = [...this.#imports.values()].join("\n");
    return cells.toSpliced(first, 0, this.#folded(keptPrefixes.earlier, "imports", statements));
  }

  /** Inserts the lesson's version of each cell that this lesson cell depends on but the merged cells lack. */
  keepForLesson(place: Place, id = place.cell.id): void {
    const inLesson = this.#lesson.findIndex(({ cell }) => cell.id === id);
    for (const name of this.#missingIn(place)) {
      const source = lastOf(this.#lesson, name, inLesson);
      if (source === undefined || this.#kept.has(source)) continue;
      const { cell, names } = source;
      const kept = { cell: this.#folded(keptPrefixes.lesson, cell.id, cell.source), names, isLessons: true };
      this.#kept.set(source, kept);
      const above = this.#places.findIndex((one) => one.cell.id === cell.id);
      this.#insert(kept, above === -1 ? this.#places.indexOf(place) : above);
      this.keepForLesson(kept, cell.id);
    }
  }

  keepForLearner(place: Place, old = this.#oldPlaceOf(place.cell)): void {
    for (const name of place.names.used) {
      if (place.names.declared.has(name) || this.#imports.has(name)) continue;
      // Fall back to any old cell, since the cells may have been reordered.
      const source = lastOf(this.#before, name, old) ?? lastOf(this.#before, name);
      if (source === undefined || this.#begun.has(source) || this.#isThere(name, place, source)) continue;
      const statement = source.names.declared.get(name)!;
      if (isImport(statement)) this.#imports.set(name, statement);
      else this.#keepAbove(place, source);
    }
  }

  /**
   * Whether retaining `source` is pointless: either the name still has its old meaning at this cell, or the lesson
   * needs its new meaning, which would shadow the retained one anyway.
   */
  #isThere(name: string, place: Place, source: Place): boolean {
    const at = this.#places.indexOf(place);
    const here = lastOf(this.#places, name, at);
    if (here === undefined) return false;
    const [today, before] = [here, source].map(({ names }) => names.declared.get(name)!);
    const isSame = !here.isLessons || isImport(before!) || isAlike(today!, before!, leastShared);
    return isSame || this.#roomFor(source.names, at) < at;
  }

  #keepAbove(place: Place, source: Place): void {
    const at = this.#places.indexOf(place);
    // The dependency was already inserted further down for another cell, so move it up.
    const known = this.#kept.get(source);
    if (known && this.#places.indexOf(known) > at) this.#places = this.#places.filter((one) => one !== known);
    const { cell, names } = source;
    const kept = { cell: this.#folded(keptPrefixes.earlier, cell.id, cell.source), names, isLessons: false };
    this.#kept.set(source, kept);
    this.#insert(kept, this.#roomFor(names, at));
    this.#begun.add(source);
    this.keepForLearner(kept, this.#before.indexOf(source));
    this.#begun.delete(source);
  }

  #insert(place: Place, at: number): void {
    this.#places = this.#places.toSpliced(at, 0, place);
  }

  #missingIn(place: Place): readonly string[] {
    const { declared, used } = place.names;
    const at = this.#places.indexOf(place);
    const isKnown = (name: string): boolean =>
      declared.has(name) || this.#imports.has(name) || lastOf(this.#places, name, at) !== undefined;
    return [...used].filter((name) => !isKnown(name));
  }

  #oldPlaceOf({ id, source }: NamedCell): number {
    const same = this.#before.findLastIndex(({ cell }) => cell.id === id && cell.source === source);
    return same === -1 ? this.#before.findLastIndex(({ cell }) => cell.id === id) : same;
  }

  /** The largest index, at most `maxIndex`, at which `names` shadow nothing that a later lesson cell uses. */
  #roomFor(names: Names, lowest: number): number {
    const replaced = [...names.declared].map(([name, statement]) => {
      const above = lastOf(this.#places, name, lowest);
      const next = this.#places
        .slice(lowest)
        .find((one) => one.names.declared.has(name) || (one.isLessons && one.names.used.has(name)));
      const other = above?.names.declared.get(name) ?? "";
      const isSame = statement === other || (isImport(statement) && isImport(other));
      const isFree = !above || isSame || !next || next.names.declared.has(name);
      return isFree ? lowest : this.#places.indexOf(above);
    });
    const place = Math.min(lowest, ...replaced);
    return place === lowest ? place : this.#roomFor(names, place);
  }

  #folded(prefix: string, name: string, source: string): CodeCell & { readonly id: string } {
    const taken = new Set(this.#places.map(({ cell }) => cell.id));
    const base = isKeptId(name) ? name : `${prefix}${name}`.slice(0, 60);
    let id = base;
    for (let copy = 2; taken.has(id); copy += 1) id = `${base}-${copy}`;
    const metadata = { jupyter: { source_hidden: true } };
    return { cell_type: "code", id, metadata, source, execution_count: null, outputs: [] };
  }
}

const isImport = (statement: string): boolean => statement.startsWith("import ");

/** The last cell that declares the name, among those before index `end`. */
const lastOf = (places: readonly Place[], name: string, below = places.length): Place | undefined =>
  places.slice(0, below).findLast(({ names }) => names.declared.has(name));
