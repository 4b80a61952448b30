import { useMemo, useState } from "preact/hooks";
import {
  isComplete,
  movesOf,
  positionsAlong,
  progressIn,
  solutionFrom,
  type Game,
  type Position,
  type Round,
  type Tap,
} from "../../../course/games/index.ts";
import { savedGames, saveLevel, shortenedGame } from "./results.ts";

interface Played {
  readonly round: Round;
  readonly taps: readonly string[];
  /** The start, and the position after each tap. */
  readonly positions: readonly Position[];
}

export type Rounds = ReturnType<typeof useRounds>;

/** A game's current round and position, which are saved after every change. Completing the last round wins the level. */
export function useRounds(level: number, game: Game, onWin: (() => void) | undefined) {
  const [saved] = useState(() => progressIn(game, savedGames()[level]?.moves ?? []));
  const [restored] = useState((): Played => {
    const positions = positionsAlong(saved.round.start, saved.taps);
    return { round: saved.round, taps: saved.taps.slice(0, positions.length - 1), positions };
  });
  const [played, setPlayed] = useState(restored);
  const { round, taps, positions } = played;
  const position = positions.at(-1)!;
  const change = (changed: Played): void => {
    setPlayed(changed);
    const wins = changed.round === game.rounds.at(-1) && isComplete(changed.positions.at(-1)!);
    saveLevel(level, { moves: movesOf(changed), best: wins ? changed.taps.length : null });
    if (wins) onWin?.();
  };
  /** @param count negative to count from the end. */
  const keep = (count: number): void => {
    const kept = taps.slice(0, count);
    if (taps.length > 0) change({ round, taps: kept, positions: positions.slice(0, kept.length + 1) });
  };
  const help = useHints(played, keep);
  const isShortened = played === restored && taps.length < saved.taps.length;
  return {
    round,
    taps,
    position,
    keep,
    index: Math.max(0, game.rounds.indexOf(round)),
    help: { ...help, text: help.text ?? (isShortened ? shortenedGame : undefined) },
    play: (id: string): void => {
      const next = position.taps.find((tap) => tap.id === id)!.next();
      change({ round, taps: [...taps, id], positions: [...positions, next] });
    },
    open: (index: number): void => {
      const opened = game.rounds[index]!;
      if (opened !== round) change({ round: opened, taps: [], positions: [opened.start] });
    },
  };
}

interface Hints {
  readonly label: string;
  readonly act: () => void;
  /** It takes the place of the caption. */
  readonly text?: string | undefined;
  readonly tap?: Tap | undefined;
}

/** A round's first hint gives its idea, and each later one points at the next tap. A lost position is told once the player is stuck. */
function useHints({ round, positions }: Played, keep: (count: number) => void): Hints {
  const position = positions.at(-1)!;
  const [asked, setAsked] = useState<{
    readonly round: Round;
    readonly at: Position;
    readonly isFirst: boolean;
  }>();
  const isAsked = asked?.at === position;
  const isSearched = isAsked || position.isRefusal === true || position.taps.length === 0;
  const solution = useMemo(() => (isSearched ? solutionFrom(position) : undefined), [position, isSearched]);
  if (solution === null) {
    const words = `${position.caption} You cannot complete the round from here.`;
    return {
      label: "Take it back",
      act: () => keep(positions.findLastIndex((earlier) => solutionFrom(earlier) !== null)),
      text: position.ending ? undefined : words,
    };
  }
  const hasNudged = asked?.round === round;
  const tap = isAsked && !asked.isFirst ? solution?.[0] : undefined;
  return {
    label: hasNudged ? "Show a move" : "Hint",
    act: () => setAsked({ round, at: position, isFirst: !hasNudged }),
    text: isAsked ? (tap ? `${tap.label}.` : round.nudge) : undefined,
    tap,
  };
}
