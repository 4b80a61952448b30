/** A game in progress, in the form in which a level's moves are stored: its round, and then one move for each tap. */
import type { Game, Round } from "./game.ts";

interface Progress {
  readonly round: Round;
  readonly taps: readonly string[];
}

type Action = { readonly kind?: unknown; readonly id?: unknown };

export const movesOf = ({
  round,
  taps,
}: Progress): readonly (readonly { readonly kind: string; readonly id: string }[])[] => [
  [{ kind: "round", id: round.id }],
  ...taps.map((id) => [{ kind: "tap", id }]),
];

/** The moves come from a file, so some of the taps may be impossible. */
export function progressIn({ rounds, former }: Game, moves: readonly (readonly unknown[])[]): Progress {
  const actions = moves.flat() as readonly Action[];
  const [first, ...rest] = actions;
  if (former && first?.kind === "deliver") return { round: former.round, taps: former.tapsOf(actions) };
  const round = [...rounds, ...(former ? [former.round] : [])].find(({ id }) => id === first?.id);
  return round ? { round, taps: rest.map(({ id }) => String(id)) } : { round: rounds[0]!, taps: [] };
}
