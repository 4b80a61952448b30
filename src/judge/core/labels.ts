/** Small domains that several exercises draw from. The seed chooses among labels that no plausible bug can tell apart. */
import { formatBallot, type Ballot, type Random } from "../../protocols/core/index.ts";

/** Different values for proposers to propose, all of the same length. */
export const valueLabels = (random: Random): readonly string[] =>
  random.shuffle(["drains", "bridge", "school", "clinic", "canals", "sewers"]);

/**
 * Families of five ballots, each in ascending order. A history uses one family, so that its ballots collide. The first is the
 * easiest to read, and each of the others defeats a wrong way to compare or store ballots.
 */
export function ballotFamilies(random: Random): readonly (readonly Ballot[])[] {
  const r = random.integer(1, 5);
  const n = random.integer(1, 6);
  const families: readonly (readonly (readonly [round: number, node: number])[])[] = [
    // Ballots of one round, and a higher round with a lower node.
    [
      [r, n],
      [r, n + 1],
      [r + 1, n],
      [r + 2, n + 2],
      [r + 3, n + 1],
    ],
    // Round 0 and node 0 are falsy.
    [
      [0, 0],
      [0, n],
      [r, 0],
      [r, n],
      [r + 1, 0],
    ],
    // As text, 9 sorts after 10; as decimal numbers, 9.1 and 9.10 are equal.
    [
      [9, 1],
      [9, 9],
      [9, 10],
      [10, 2],
      [100, 1],
    ],
    // These defeat packing the round and the node into one number, because one of the two overflows.
    [
      [1, 99],
      [1, 226],
      [2, 0],
      [2 ** 31 - 1, 1_000 + n],
      [2 ** 31, 2],
    ],
  ];
  return families.map((family) => family.map(([round, node]) => ({ round, node })));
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
