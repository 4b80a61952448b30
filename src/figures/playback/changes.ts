/** Describes a node's card, and how a step changes it, in the same words for the terminal and the player. */
import type { Fact, Move, Playback, PlayerCard } from "./data.ts";

const onDisk = (key: string): string => `${key} (disk)`;

const factsOn = ({ role, memory, disk }: PlayerCard): readonly Fact[] => [
  ...(role === "" ? [] : [["", role] as const]),
  ...memory,
  ...disk.map(([key, value]) => [onDisk(key), value] as const),
];

/** A field that has the same value in memory and on disk is listed once. */
function formatFacts(facts: readonly Fact[]): string {
  const values = new Map(facts);
  const copies = facts.flatMap(([key, value]) => (values.get(onDisk(key)) === value ? [onDisk(key)] : []));
  return facts
    .filter(([key]) => !copies.includes(key))
    .map(([key, value]) => `${key} ${value}${copies.includes(onDisk(key)) ? " (also on disk)" : ""}`.trim())
    .join(", ");
}

export const formatCard = (card: PlayerCard): string => formatFacts(factsOn(card));

/** The node's name and its fields that have new values; null if there are none, or if the node has crashed. */
export function describeChange(name: string, before: PlayerCard, after: PlayerCard): string | null {
  const old = new Map(factsOn(before));
  const changed = factsOn(after).filter(([key, value]) => old.get(key) !== value);
  return changed.length === 0 || !after.isUp ? null : `${name}: ${formatFacts(changed)}`;
}

/** For each move, what it changes at the node that takes it. */
export function changesIn(
  { lanes, cards, beginning }: Playback,
  moves: readonly Move[],
): readonly (string | null)[] {
  // A run on a vote sheet has no cards.
  if (cards.length === 0) return [];
  const current = [...beginning];
  return moves.map(({ lane, cards: updates = [] }) => {
    const before = [...current];
    for (const [of, card] of updates) current[of] = card;
    return lane === null ? null : describeChange(lanes[lane]!, cards[before[lane]!]!, cards[current[lane]!]!);
  });
}
