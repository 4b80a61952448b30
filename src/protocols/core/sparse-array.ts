/**
 * An immutable array that may have holes, for the logs and tables of a protocol. An update shares most of its
 * structure with the previous version, so the cost of a step hardly grows with the log. Arrays with equal contents
 * are equal as data.
 *
 * It is a 16-way trie of minimal height (Bagwell, *Ideal Hash Trees*, 2001). Libraries implement such tries with
 * classes, whose instances cannot be compared, sent or stored as plain data.
 *
 * @example
 * const log = withItem<string>(emptyArray, 3, "x = 1");
 * itemAt(log, 3); // "x = 1"
 * itemAt(log, 0); // null
 */
export interface SparseArray<T> {
  /** How many levels lie above the leaves. */
  readonly height: number;
  readonly root: Tree<T> | null;
}

type Tree<T> = Leaf<T> | Branch<T>;

/** Null is a hole; neither list ends with one. */
interface Leaf<T> {
  readonly items: readonly (T | null)[];
}

interface Branch<T> {
  readonly trees: readonly (Tree<T> | null)[];
}

const bits = 4;
const highest = 2 ** 30;

/** The {@link SparseArray} without any items. */
export const emptyArray: SparseArray<never> = { height: 0, root: null };

/** Returns the item at `index`, or null if there is none. */
export function itemAt<T>({ height, root }: SparseArray<T>, index: number): T | null {
  if (index < 0 || index >= capacity(height)) return null;
  let tree = root;
  for (let shift = height * bits; tree !== null; shift -= bits) {
    if ("items" in tree) return tree.items[digit(index, 0)] ?? null;
    tree = tree.trees[digit(index, shift)] ?? null;
  }
  return null;
}

/**
 * Returns a copy of the array with `item` at `index`.
 *
 * @throws RangeError unless the index is an integer from 0 to 2³⁰.
 */
export function withItem<T>(array: SparseArray<T>, index: number, item: T): SparseArray<T> {
  if (!Number.isInteger(index) || index < 0 || index > highest) {
    throw new RangeError(`An index is a whole number from 0 to 2^30; got ${index}.`);
  }
  let { height, root } = array;
  while (index >= capacity(height)) {
    if (root !== null) root = { trees: [root] };
    height++;
  }
  return { height, root: planted(root, height * bits, index, item) };
}

/** Returns a copy of the array without an item at `index`, or the same array if it has none there. */
export function withoutItem<T>(array: SparseArray<T>, index: number): SparseArray<T> {
  if (itemAt(array, index) === null) return array;
  return lowered(array.height, pruned(array.root, array.height * bits, index));
}

/** The array with holes at all indices below this one. */
export function fromIndex<T>(array: SparseArray<T>, index: number): SparseArray<T> {
  if (index <= 0 || array.root === null) return array;
  if (index >= capacity(array.height)) return emptyArray;
  return lowered(array.height, cut(array.root, array.height * bits, index));
}

/** Lists the items at `start` and above with their indices, in ascending order. */
export function itemsFrom<T>({ height, root }: SparseArray<T>, start = 0): readonly Indexed<T>[] {
  const found: Indexed<T>[] = [];
  if (start < capacity(height)) gather(root, height * bits, Math.max(start, 0), 0, found);
  return found;
}

export interface Indexed<T> {
  readonly index: number;
  readonly item: T;
}

/** Returns the index after the last item, or 0 if the array is empty. */
export function endOf<T>({ root }: SparseArray<T>): number {
  let end = 0;
  let tree = root;
  while (tree !== null) {
    if ("items" in tree) return (end << bits) + tree.items.length;
    end = (end << bits) + tree.trees.length - 1;
    tree = tree.trees.at(-1)!;
  }
  return end;
}

/** How many indices a tree of this height covers: worked out once, for this is asked at every turn. */
const capacities = Array.from({ length: 9 }, (_, height) => 2 ** ((height + 1) * bits));

const capacity = (height: number): number => capacities[height]!;

const digit = (index: number, shift: number): number => (index >>> shift) & ((1 << bits) - 1);

function planted<T>(tree: Tree<T> | null, shift: number, index: number, item: T): Tree<T> {
  const place = digit(index, shift);
  if (shift === 0) return { items: placed(tree !== null && "items" in tree ? tree.items : [], place, item) };
  const trees = tree !== null && "trees" in tree ? tree.trees : [];
  return { trees: placed(trees, place, planted(trees[place] ?? null, shift - bits, index, item)) };
}

function placed<T>(list: readonly (T | null)[], place: number, item: T): readonly (T | null)[] {
  const copy = list.slice();
  while (copy.length < place) copy.push(null);
  copy[place] = item;
  return copy;
}

function pruned<T>(tree: Tree<T> | null, shift: number, index: number): Tree<T> | null {
  if (tree === null) return null;
  const place = digit(index, shift);
  if ("items" in tree) return leaf(tree.items.with(place, null));
  return branch(tree.trees.with(place, pruned(tree.trees[place] ?? null, shift - bits, index)));
}

function cut<T>(tree: Tree<T> | null, shift: number, start: number): Tree<T> | null {
  if (tree === null) return null;
  const place = digit(start, shift);
  if ("items" in tree) return leaf(tree.items.map((item, at) => (at < place ? null : item)));
  return branch(
    tree.trees.map((child, at) => {
      if (at < place) return null;
      return at > place ? child : cut(child, shift - bits, start);
    }),
  );
}

const leaf = <T>(items: readonly (T | null)[]): Leaf<T> | null => {
  const kept = trimmed(items);
  return kept.length === 0 ? null : { items: kept };
};

const branch = <T>(trees: readonly (Tree<T> | null)[]): Branch<T> | null => {
  const kept = trimmed(trees);
  return kept.length === 0 ? null : { trees: kept };
};

function trimmed<T>(list: readonly (T | null)[]): readonly (T | null)[] {
  const length = list.findLastIndex((item) => item !== null) + 1;
  return length === list.length ? list : list.slice(0, length);
}

/** The array of this tree, as low as it can be. */
function lowered<T>(height: number, root: Tree<T> | null): SparseArray<T> {
  if (root === null) return emptyArray;
  if (!("trees" in root) || root.trees.length > 1) return { height, root };
  return lowered(height - 1, root.trees[0] ?? null);
}

function gather<T>(
  tree: Tree<T> | null,
  shift: number,
  start: number,
  base: number,
  found: Indexed<T>[],
): void {
  if (tree === null) return;
  if ("items" in tree) {
    for (let at = Math.max(0, start - base); at < tree.items.length; at++) {
      const item = tree.items[at]!;
      if (item !== null) found.push({ index: base + at, item });
    }
    return;
  }
  const span = 2 ** shift;
  for (const [at, child] of tree.trees.entries()) {
    const first = base + at * span;
    if (first + span > start) gather(child, shift - bits, start, first, found);
  }
}

/** First come, first served; adding and taking cost the same however long it is. */
export interface Queue<T> {
  readonly items: SparseArray<T>;
  /** Where its first item stands, and where the next one will. */
  readonly head: number;
  readonly tail: number;
}

export const emptyQueue: Queue<never> = { items: emptyArray, head: 0, tail: 0 };

export const lengthOf = ({ head, tail }: Queue<unknown>): number => tail - head;

export function enqueued<T>({ items, head, tail }: Queue<T>, item: T): Queue<T> {
  return { items: withItem(items, tail, item), head, tail: tail + 1 };
}

/** The first items, at most `most`, and the queue without them. */
export function dequeued<T>(
  queue: Queue<T>,
  most: number,
): { readonly taken: readonly T[]; readonly rest: Queue<T> } {
  const { items, head, tail } = queue;
  const next = Math.min(tail, head + most);
  const taken = Array.from({ length: next - head }, (_, nth) => itemAt(items, head + nth)!);
  // Starts at 0 again whenever it is empty, so that empty queues are equal.
  return { taken, rest: next === tail ? emptyQueue : { items: fromIndex(items, next), head: next, tail } };
}

/** What one version of a sparse array has and another has not. */
export interface SparseDifference<T> {
  /** Items that are new, or are other items now. */
  readonly set: readonly Indexed<T>[];
  /** Where there is a hole now. */
  readonly gone: readonly number[];
}

/** Whether some plain data is a sparse array. */
export function isSparseArray(data: object): data is SparseArray<unknown> {
  return "height" in data && "root" in data && Object.keys(data).length === 2;
}

/**
 * What has changed from one version to another. What they share is not looked at, so it costs as little as the
 * change itself, however long the arrays are.
 */
export function sparseDifference<T>(before: SparseArray<T>, after: SparseArray<T>): SparseDifference<T> {
  const [old, young] = unshared(before, after);
  const known = new Map(itemsFrom(old).map(({ index, item }) => [index, item]));
  const set: Indexed<T>[] = [];
  for (const entry of itemsFrom(young)) {
    if (!known.has(entry.index) || known.get(entry.index) !== entry.item) set.push(entry);
    known.delete(entry.index);
  }
  return { set, gone: [...known.keys()] };
}

/** Both arrays with holes wherever they share a tree. */
function unshared<T>(
  before: SparseArray<T>,
  after: SparseArray<T>,
): readonly [SparseArray<T>, SparseArray<T>] {
  const height = Math.max(before.height, after.height);
  const [old, young] = withoutShared(raised(before, height), raised(after, height));
  return [asArray(height, old), asArray(height, young)];
}

function raised<T>({ height, root }: SparseArray<T>, to: number): Tree<T> | null {
  let tree = root;
  for (let level = height; level < to && tree !== null; level++) tree = { trees: [tree] };
  return tree;
}

function withoutShared<T>(
  old: Tree<T> | null,
  young: Tree<T> | null,
): readonly [Tree<T> | null, Tree<T> | null] {
  if (old === young) return [null, null];
  if (old === null || young === null || "items" in old || "items" in young) return [old, young];
  const length = Math.max(old.trees.length, young.trees.length);
  const pairs = Array.from({ length }, (_, at) =>
    withoutShared(old.trees[at] ?? null, young.trees[at] ?? null),
  );
  return [{ trees: pairs.map(([tree]) => tree) }, { trees: pairs.map(([, tree]) => tree) }];
}

function asArray<T>(height: number, root: Tree<T> | null): SparseArray<T> {
  return root === null ? emptyArray : { height, root };
}
