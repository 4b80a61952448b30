import { childrenOf, formatTree, type StoredTree, type Tree, type TreeChange } from "../playback/trees.ts";

/** Converts data to trees, and stores each distinct subtree once. */
export class TreeTable {
  readonly table: StoredTree[] = [];
  readonly #indexByText = new Map<string, number>();
  /** Successive states share most of their objects, and these caches keep a step from visiting those again. */
  readonly #indexByTree = new WeakMap<object, number>();
  readonly #trees = new WeakMap<object, Tree>();

  treeOf(data: unknown): Tree {
    if (typeof data !== "object" || data === null) return formatPrimitive(data);
    let tree = this.#trees.get(data);
    if (tree === undefined) {
      this.#trees.set(data, "(circular reference)");
      tree = this.#branchOf(data);
      this.#trees.set(data, tree);
    }
    return tree;
  }

  /** Adds a tree to the table, unless an equal one is there, and returns its index. */
  store(tree: Tree): number {
    if (typeof tree === "string") return this.#intern(tree);
    let index = this.#indexByTree.get(tree);
    if (index === undefined) {
      index = this.#intern({ ...tree, children: tree.children.map((child) => this.store(child)) });
      this.#indexByTree.set(tree, index);
    }
    return index;
  }

  /** The changes that turn one tree into another when they are applied in order. */
  changes(before: Tree, after: Tree): readonly TreeChange[] {
    return differences(before, after, []).map(([path, tree]) =>
      tree === undefined ? [path] : [path, this.store(tree)],
    );
  }

  #branchOf(data: object): Tree {
    if (Array.isArray(data))
      return { type: "Array", children: Array.from(data, (item) => this.treeOf(item)) };
    if (data instanceof Map || data instanceof Set)
      return {
        type: data instanceof Map ? "Map" : "Set",
        keys: numberRepeats([...data.keys()].map((key) => formatTree(this.treeOf(key)))),
        children: [...data.values()].map((value) => this.treeOf(value)),
      };
    return {
      type: "Object",
      keys: Object.keys(data),
      children: Object.values(data).map((value) => this.treeOf(value)),
    };
  }

  #intern(stored: StoredTree): number {
    const text = JSON.stringify(stored);
    let index = this.#indexByText.get(text);
    if (index === undefined) this.#indexByText.set(text, (index = this.table.push(stored) - 1));
    return index;
  }
}

function formatPrimitive(data: unknown): string {
  if (typeof data === "string") return JSON.stringify(data);
  if (typeof data === "function") return "(function)";
  return typeof data === "bigint" ? `${data}n` : String(data);
}

/** Keeps keys distinct, since a Map or Set can hold several objects that look the same. */
function numberRepeats(keys: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  return keys.map((key) => {
    const count = (counts.get(key) ?? 0) + 1;
    counts.set(key, count);
    return count === 1 ? key : `${key} (${count})`;
  });
}

type Difference = readonly [path: readonly string[], tree?: Tree];

function differences(before: Tree | undefined, after: Tree, path: readonly string[]): readonly Difference[] {
  if (before === after) return [];
  if (typeof before !== "object" || typeof after !== "object" || before.type !== after.type)
    return [[path, after]];
  const [old, current] = [childrenOf(before), childrenOf(after)];
  // A change can only append a key, so it cannot express a new order.
  const kept = before.keys?.filter((key) => current.has(key)) ?? [];
  if (kept.some((key, at) => key !== after.keys![at])) return [[path, after]];
  // Remove from the end, so that the indices of an array's other items stay valid.
  const removed = [...old.keys()].filter((key) => !current.has(key)).toReversed();
  const all = [
    ...removed.map((key): Difference => [[...path, key]]),
    ...[...current].flatMap(([key, child]) => {
      const previous = old.get(key);
      return previous === child ? [] : differences(previous, child, [...path, key]);
    }),
  ];
  // When much has changed, as in a log whose entries have shifted, the whole subtree is smaller than its differences.
  return all.length > Math.max(8, current.size / 4) ? [[path, after]] : all;
}
