/**
 * Small domains that several exercises draw from.
 *
 * Invariant: any two labels compare in the same way for every seed. A seeded number would meet some boundary with some seeds
 * only, such as that of `round * 1000 + node`, so the seed chooses the values and never a ballot.
 */
import { formatBallot, type Ballot, type Random } from "../../protocols/core/index.ts";

/** The words of each row have the same initial, so that the rows sort alike whichever are drawn. */
const words = [
  ["drains", "depots", "drills"],
  ["bridge", "boards", "barges"],
  ["school", "sewers", "stalls"],
  ["clinic", "canals", "cables"],
  ["market", "meters", "motors"],
  ["garden", "gutter", "gauges"],
];

/** Different values for proposers to propose, all of the same length and in no alphabetical order. */
export const valueLabels = (random: Random): readonly string[] => words.map((row) => random.pick(row));

/**
 * Families of five ballots, each in ascending order. A history uses one family, so that its ballots collide. The first is the
 * easiest to read, and each of the others defeats a wrong way to compare or store ballots.
 */
export const ballotFamilies: readonly (readonly Ballot[])[] = [
  // Ballots of one round, and a higher round with a lower node.
  "2:3 2:4 3:3 4:5 5:4",
  // Round 0 and node 0 are falsy.
  "0:0 0:3 2:0 2:3 3:0",
  // As text, 9 sorts after 10; as decimal numbers, 9.1 and 9.10 are equal.
  "9:1 9:9 9:10 10:2 100:1",
  // These defeat packing the round and the node into one number, because one of the two overflows.
  "1:99 1:226 2:0 2147483647:1003 2147483648:2",
].map(ballotsOf);

/** Reads ballots that are written as `round:node`. */
export function ballotsOf(text: string): readonly Ballot[] {
  return text
    .split(" ")
    .map((one) => ({ round: Number(one.split(":")[0]), node: Number(one.split(":")[1]) }));
}

/**
 * A further family, for fixed inputs. The first three ballots are equal if the node is cut to 8 or 16 bits and the round to 32,
 * and the last two rounds are timestamps.
 */
export const hugeBallots: readonly Ballot[] = [
  { round: 1, node: 1 },
  { round: 1, node: 2 ** 16 + 1 },
  { round: 2 ** 32 + 1, node: 1 },
  { round: 1_700_000_000_000, node: 2 },
  { round: 1_700_000_000_001, node: 1 },
];

export const ballotText = (ballot: Ballot): string => `ballot ${formatBallot(ballot)}`;

export const proposalText = (proposal: { readonly ballot: Ballot; readonly value: unknown } | null): string =>
  proposal === null ? "no proposal" : `${JSON.stringify(proposal.value)} at ${ballotText(proposal.ballot)}`;

/** The positions 0 to `length - 1`. */
export const range = (length: number): readonly number[] => Array.from({ length }, (_, nth) => nth);

/** Every way to pick one item from each list, in order. */
export const product = <Item>(...lists: readonly (readonly Item[])[]): readonly (readonly Item[])[] =>
  lists.reduce<readonly (readonly Item[])[]>(
    (starts, list) => starts.flatMap((start) => list.map((item) => [...start, item])),
    [[]],
  );
