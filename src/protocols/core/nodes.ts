/**
 * Identifies a node, counting from 0. Ids are totally ordered, which breaks ties between ballots of the same round.
 * Display names are given separately, in the `nodes` of a simulation or model.
 */
export type NodeId = number;

/**
 * Returns the node ids from 0 to `count - 1`.
 *
 * @throws RangeError unless `count` is a positive integer.
 */
export function nodes(count: number): readonly NodeId[] {
  if (!Number.isInteger(count) || count < 1) {
    throw new RangeError(`The number of nodes must be a positive integer; got ${count}.`);
  }
  const all: NodeId[] = [];
  for (let node = 0; node < count; node++) all.push(node);
  return all;
}

/**
 * A set of nodes, represented as a sorted array without duplicates. Sorting makes equal sets equal as data, so the
 * model checker does not distinguish states that differ only in the order in which replies arrived.
 */
export type NodeSet = readonly NodeId[];

/**
 * Adds a node to a set without modifying it. Returns the same array if the node is already a member.
 *
 * @example
 * withNode([0, 2], 1); // [0, 1, 2]
 */
export function withNode(set: NodeSet, node: NodeId): NodeSet {
  let position = set.length;
  while (position > 0 && set[position - 1]! > node) position--;
  if (set[position - 1] === node) return set;
  return set.toSpliced(position, 0, node);
}

/** Returns the display name of a node. */
export type Name = (node: NodeId) => string;
