import type { Ballot, Random } from "../../../protocols/core/index.ts";

/** In an input, this number is a placeholder for a three-digit number that the seed chooses. */
export const seeded = 500;

export type Label = (ballot: Ballot) => Ballot;

export function labels(random: Random): Label {
  const chosen = random.integer(520, 599);
  const label = (number: number): number => (number === seeded ? chosen : number);
  return ({ round, node }) => ({ round: label(round), node: label(node) });
}

/** A round that is a timestamp in milliseconds. */
export const timestamp = 1_700_000_000_000;

/** The first numbers that do not fit into a given number of digits or bits. */
export const overflows: readonly number[] = [
  ...Array.from({ length: 15 }, (_, digits) => 10 ** (digits + 1)),
  ...[8, 10, 16, 20, 24, 31, 32].map((bits) => 2 ** bits),
].toSorted((a, b) => a - b);

export const numbers: readonly number[] = [
  1,
  2,
  0,
  3,
  9,
  10,
  11,
  100,
  226,
  seeded,
  70_000,
  2 ** 32,
  timestamp,
  timestamp + 1,
  10 ** 15,
];
