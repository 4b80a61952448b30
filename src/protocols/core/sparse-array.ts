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
  /** The number of levels above the leaves. @internal */
  readonly height: number;
  /** @internal */
  readonly root: Tree<T> | null;
}

type Tree<T> = Leaf<T> | Branch<T>;

/** Invariant: null marks a hole, and neither `items` nor `trees` is empty or ends with a hole. */
interface Leaf<T> {
  readonly items: readonly (T | null)[];
}

interface Branch<T> {
  readonly trees: readonly (Tree<T> | null)[];
}

const bits = 4;
const maxIndex = 2 ** 30;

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
  if (!Number.isInteger(index) || index < 0 || index > maxIndex) {
    throw new RangeError(`An index must be an integer from 0 to 2^30; got ${index}.`);
  }
  let { height, root } = array;
  while (index >= capacity(height)) {
    if (root !== null) root = { trees: [root] };
    height++;
  }
  return { height, root: insertInto(root, height * bits, index, item) };
}

/** Returns a copy of the array without an item at `index`, or the same array if it has none there. */
export function withoutItem<T>(array: SparseArray<T>, index: number): SparseArray<T> {
  if (itemAt(array, index) === null) return array;
  return shrinkToFit(array.height, removeFrom(array.root, array.height * bits, index));
}

/** Returns a copy of the array without the items below `index`. */
export function fromIndex<T>(array: SparseArray<T>, index: number): SparseArray<T> {
  if (index <= 0 || array.root === null) return array;
  if (index >= capacity(array.height)) return emptyArray;
  return shrinkToFit(array.height, dropBelow(array.root, array.height * bits, index));
}

/** Lists the items at `start` and above with their indices, in ascending order. */
export function itemsFrom<T>({ height, root }: SparseArray<T>, start = 0): readonly Indexed<T>[] {
  const found: Indexed<T>[] = [];
  if (start < capacity(height)) gather(root, height * bits, Math.max(start, 0), 0, found);
  return found;
}

/** An item of a sparse array, with its index. */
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

/** The number of indices that a trie of each height covers, precomputed because every access needs it. */
const capacities = Array.from({ length: 9 }, (_, height) => 2 ** ((height + 1) * bits));

const capacity = (height: number): number => capacities[height]!;

const digit = (index: number, shift: number): number => (index >>> shift) & ((1 << bits) - 1);

function insertInto<T>(tree: Tree<T> | null, shift: number, index: number, item: T): Tree<T> {
  const offset = digit(index, shift);
  if (shift === 0)
    return { items: withElement(tree !== null && "items" in tree ? tree.items : [], offset, item) };
  const trees = tree !== null && "trees" in tree ? tree.trees : [];
  return { trees: withElement(trees, offset, insertInto(trees[offset] ?? null, shift - bits, index, item)) };
}

function withElement<T>(list: readonly (T | null)[], offset: number, item: T): readonly (T | null)[] {
  const copy = list.slice();
  while (copy.length < offset) copy.push(null);
  copy[offset] = item;
  return copy;
}

function removeFrom<T>(tree: Tree<T> | null, shift: number, index: number): Tree<T> | null {
  if (tree === null) return null;
  const offset = digit(index, shift);
  if ("items" in tree) return leaf(tree.items.with(offset, null));
  return branch(tree.trees.with(offset, removeFrom(tree.trees[offset] ?? null, shift - bits, index)));
}

function dropBelow<T>(tree: Tree<T> | null, shift: number, start: number): Tree<T> | null {
  if (tree === null) return null;
  const offset = digit(start, shift);
  if ("items" in tree) return leaf(tree.items.map((item, at) => (at < offset ? null : item)));
  return branch(
    tree.trees.map((child, at) => {
      if (at < offset) return null;
      return at > offset ? child : dropBelow(child, shift - bits, start);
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

/** Reduces a trie to its minimal height. */
function shrinkToFit<T>(height: number, root: Tree<T> | null): SparseArray<T> {
  if (root === null) return emptyArray;
  if (!("trees" in root) || root.trees.length > 1) return { height, root };
  return shrinkToFit(height - 1, root.trees[0] ?? null);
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

/** An immutable FIFO queue, in which the cost of an operation hardly depends on the length. */
export interface Queue<T> {
  readonly items: SparseArray<T>;
  /** The index of the first item, and the index after the last. */
  readonly head: number;
  readonly tail: number;
}

export const emptyQueue: Queue<never> = { items: emptyArray, head: 0, tail: 0 };

export const lengthOf = ({ head, tail }: Queue<unknown>): number => tail - head;

export function enqueued<T>({ items, head, tail }: Queue<T>, item: T): Queue<T> {
  return { items: withItem(items, tail, item), head, tail: tail + 1 };
}

/** Removes up to `max` items from the front, and returns them with the rest of the queue. */
export function dequeued<T>(
  queue: Queue<T>,
  max: number,
): { readonly taken: readonly T[]; readonly rest: Queue<T> } {
  const { items, head, tail } = queue;
  const next = Math.min(tail, head + max);
  const taken = Array.from({ length: next - head }, (_, offset) => itemAt(items, head + offset)!);
  // Resetting the indices of an empty queue makes all empty queues equal as data.
  return { taken, rest: next === tail ? emptyQueue : { items: fromIndex(items, next), head: next, tail } };
}

/** The changes between two versions of a sparse array. */
export interface SparseDifference<T> {
  /** The items that were added or replaced. */
  readonly set: readonly Indexed<T>[];
  /** The indices whose items were removed. */
  readonly gone: readonly number[];
}

/** Whether some plain data is a sparse array. */
export function isSparseArray(data: object): data is SparseArray<unknown> {
  return "height" in data && "root" in data && Object.keys(data).length === 2;
}

/**
 * Compares two versions of an array. Shared subtrees are skipped, so the cost depends on the size of the change rather
 * than on the length of the arrays.
 */
export function sparseDifference<T>(before: SparseArray<T>, after: SparseArray<T>): SparseDifference<T> {
  const [old, current] = unshared(before, after);
  const known = new Map(itemsFrom(old).map(({ index, item }) => [index, item]));
  const set: Indexed<T>[] = [];
  for (const entry of itemsFrom(current)) {
    if (!known.has(entry.index) || known.get(entry.index) !== entry.item) set.push(entry);
    known.delete(entry.index);
  }
  return { set, gone: [...known.keys()] };
}

/** Removes the subtrees that the two arrays share. */
function unshared<T>(
  before: SparseArray<T>,
  after: SparseArray<T>,
): readonly [SparseArray<T>, SparseArray<T>] {
  const height = Math.max(before.height, after.height);
  const [old, current] = withoutShared(growTo(before, height), growTo(after, height));
  return [asArray(height, old), asArray(height, current)];
}

function growTo<T>({ height, root }: SparseArray<T>, to: number): Tree<T> | null {
  let tree = root;
  for (let level = height; level < to && tree !== null; level++) tree = { trees: [tree] };
  return tree;
}

function withoutShared<T>(
  old: Tree<T> | null,
  current: Tree<T> | null,
): readonly [Tree<T> | null, Tree<T> | null] {
  if (old === current) return [null, null];
  if (old === null || current === null || "items" in old || "items" in current) return [old, current];
  const length = Math.max(old.trees.length, current.trees.length);
  const pairs = Array.from({ length }, (_, at) =>
    withoutShared(old.trees[at] ?? null, current.trees[at] ?? null),
  );
  return [{ trees: pairs.map(([tree]) => tree) }, { trees: pairs.map(([, tree]) => tree) }];
}

function asArray<T>(height: number, root: Tree<T> | null): SparseArray<T> {
  return root === null ? emptyArray : { height, root };
}
