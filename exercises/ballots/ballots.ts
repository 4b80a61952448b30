import type { Ballot, NodeId } from "paxoslab/core";

/**
 * Compares two ballots: negative if `a` is lower than `b`, positive if it is higher, and 0 if they are equal. Rounds are
 * compared first, then nodes.
 *
 * Comparing strings, as below, is a common mistake. The tests show where it goes wrong.
 */
export function compareBallots(a: Ballot, b: Ballot): number {
  const [left, right] = [`${a.round}_${a.node}`, `${b.round}_${b.node}`];
  return left < right ? -1 : left > right ? 1 : 0;
}

/** A ballot of node `self` that is higher than `seen`. If `seen` is null, its round is at least 1. */
export function nextBallot(self: NodeId, seen: Ballot | null): Ballot {
  // TODO: this ballot is not always higher, and another node may be using it.
  return seen ?? { round: 1, node: self };
}

/**
 * Parses a ballot: `"10_3"` is round 10 of node 3.
 *
 * @throws RangeError unless the string consists of digits, one underscore, and digits.
 */
export function parseBallot(text: string): Ballot {
  // TODO: parse the two numbers.
  return { round: text.length, node: 0 };
}
