/**
 * Arbitrary data, such as a node's state, as a tree of strings. A playback stores each distinct subtree once, and for
 * each step only the subtrees that changed.
 */

/** A primitive, formatted as it would be written in code, or a container. */
export type Tree = string | Branch<Tree>;

/** A tree whose children are indices into the table that holds it. */
export type StoredTree = string | Branch<number>;

interface Branch<Child> {
  readonly type: "Array" | "Object" | "Map" | "Set";
  /** The key of each child. Arrays have none, because their keys are the indices. */
  readonly keys?: readonly string[];
  readonly children: readonly Child[];
}

/** Replaces the subtree at a path of keys by a stored tree, or removes it if none is given. */
export type TreeChange = readonly [path: readonly string[], tree?: number];

/** The children of a tree by key, in order. A primitive has none. */
export const childrenOf = (tree: Tree | undefined): ReadonlyMap<string, Tree> =>
  new Map(
    typeof tree === "object" ? tree.children.map((child, at) => [tree.keys?.[at] ?? `${at}`, child]) : [],
  );

export function isSameTree(one: Tree | undefined, other: Tree | undefined): boolean {
  if (one === other) return true;
  if (typeof one !== "object" || typeof other !== "object") return false;
  return (
    one.type === other.type &&
    one.children.length === other.children.length &&
    one.children.every(
      (child, at) => one.keys?.[at] === other.keys?.[at] && isSameTree(child, other.children[at]),
    )
  );
}

/** Formats a tree on one line. It stops early, with an ellipsis, once the line is longer than `maxLength`. */
export function formatTree(tree: Tree, maxLength = Infinity): string {
  if (typeof tree === "string") return tree.length > maxLength ? `${tree.slice(0, maxLength)}…` : tree;
  let line = "";
  for (const [at, child] of tree.children.entries()) {
    if (at > 0) line += ", ";
    if (line.length >= maxLength) {
      line += "…";
      break;
    }
    if (tree.keys !== undefined && tree.type !== "Set") line += `${tree.keys[at]}: `;
    line += formatTree(child, Math.max(8, maxLength - line.length));
  }
  return tree.type === "Array" ? `[${line}]` : `${tree.type === "Object" ? "" : `${tree.type} `}{${line}}`;
}

/** Expands a table of stored trees. Invariant: in the table, children come before their parents. */
export function expandTrees(table: readonly StoredTree[]): readonly Tree[] {
  const trees: Tree[] = [];
  for (const stored of table)
    trees.push(
      typeof stored === "string" ? stored : { ...stored, children: stored.children.map((at) => trees[at]!) },
    );
  return trees;
}

/** Applies changes, whose indices refer to `trees`, without modifying the given tree. */
export const applyChanges = (tree: Tree, changes: readonly TreeChange[], trees: readonly Tree[]): Tree =>
  changes.reduce((whole, [path, at]) => withSubtree(whole, path, at === undefined ? at : trees[at]), tree);

/** A copy of the tree with the subtree at `path` replaced, or removed if there is no replacement. */
function withSubtree(tree: Tree, [key, ...rest]: readonly string[], subtree: Tree | undefined): Tree {
  if (key === undefined) return subtree!;
  const { type, keys, children } = tree as Branch<Tree>;
  const found = keys === undefined ? Number(key) : keys.indexOf(key);
  const at = found === -1 ? children.length : found;
  const isRemoved = rest.length === 0 && subtree === undefined;
  return {
    type,
    ...(keys && { keys: isRemoved ? keys.toSpliced(at, 1) : keys.toSpliced(at, 1, key) }),
    children: isRemoved
      ? children.toSpliced(at, 1)
      : children.toSpliced(at, 1, withSubtree(children[at]!, rest, subtree)),
  };
}
