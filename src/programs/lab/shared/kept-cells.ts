import { isKeptId, keptPrefixes, withIds, type CodeCell } from "../../../notebook/ipynb/browser.ts";
import type { LessonVersion } from "./course-texts.ts";
import { isAlike } from "./moved.ts";
import { namesIn, type Names } from "./needed-cells.ts";
import type { NamedCell } from "./cells.ts";

/** A cell among the others. Text declares no names. */
interface Place {
  readonly cell: NamedCell;
  readonly names: Names;
  /** Whether it has the text that the lesson has today. */
  readonly isLessons: boolean;
}

const noNames: Names = { declared: new Map(), used: new Set() };

const placeOf = (cell: NamedCell, isLessons: boolean): Place => ({
  cell,
  names: cell.cell_type === "code" ? namesIn(cell.source) : noNames,
  isLessons,
});

/**
 * Where the course and the learner have both changed a lesson, cells may lack others that declare what they use. Then these
 * stay, folded: cells of the earlier version for the learner's own, and those of today for the lesson's.
 *
 * @param cells today's lesson with the learner's text in it.
 * @param before the cells as the learner had them, in their order.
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

/** Of two statements that declare a name, those with fewer words in common make different things of it. */
const leastShared = 0.6;

class DependencyKeeper {
  readonly #before: readonly Place[];
  readonly #lesson: readonly Place[];
  #places: readonly Place[];
  readonly #kept = new Map<Place, Place>();
  readonly #imports = new Map<string, string>();
  /** Cells whose own needs are being looked for: two may need each other. */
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

  /** The learner has another text in a cell whose names the lesson needs: the lesson's own stands above it. */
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
      // Cells may have changed places since.
      const source = lastOf(this.#before, name, old) ?? lastOf(this.#before, name);
      if (source === undefined || this.#begun.has(source) || this.#isThere(name, place, source)) continue;
      const statement = source.names.declared.get(name)!;
      if (isImport(statement)) this.#imports.set(name, statement);
      else this.#keepAbove(place, source);
    }
  }

  /** Whether a name means above this place what it meant before, or has to mean something else for cells of the lesson. */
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
    // What another cell needed further below is needed here already.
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

  /** The lowest place, from this one up, at which the names replace none that cells of the lesson use further below. */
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

/** The last place that declares the name. @param below how many of the places count; without, all. */
const lastOf = (places: readonly Place[], name: string, below = places.length): Place | undefined =>
  places.slice(0, below).findLast(({ names }) => names.declared.has(name));
