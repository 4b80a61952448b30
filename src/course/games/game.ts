/** A game is a level with several rounds, in which one tap on the vote sheet stands for several deliveries. */
import { withBox, withColumn, type Sheet } from "../../figures/sheet/index.ts";

export interface Game {
  readonly rounds: readonly Round[];
  /** The values that can appear on the sheet. */
  readonly values: readonly string[];
  /** If earlier releases had another puzzle under this number, their saved moves continue in this version of the first round. */
  readonly former?: {
    readonly round: Round;
    readonly tapsOf: (actions: readonly unknown[]) => readonly string[];
  };
}

export interface Round {
  /** Saved games refer to it, so it must not change. */
  readonly id: string;
  readonly title: string;
  readonly goal: string;
  /** The situation, and what a tap does. */
  readonly briefing: string;
  /** The line of the lesson's listing that the nodes lack. */
  readonly struck?: { readonly letter: string; readonly line: string };
  /** The first hint, which gives the idea but no tap. */
  readonly nudge: string;
  readonly start: Position;
}

export interface Position {
  /** Positions with the same key offer the same taps and have the same endings, so a search visits only one of them. */
  readonly key: string;
  /** A search never draws, so the sheet is read on demand. It marks the taps. */
  readonly sheet: () => Sheet;
  /** What the last tap did, or how to begin. */
  readonly caption: string;
  /** The last tap had no effect on the nodes. */
  readonly isRefusal?: boolean;
  readonly taps: readonly Tap[];
  readonly ending?: Ending;
}

export interface Tap {
  /** Saved games refer to it, so it must not change. */
  readonly id: string;
  /** The name of its button, as a command. */
  readonly label: string;
  /** Null if the button covers the whole column. */
  readonly row: number | null;
  readonly column: number;
  readonly next: () => Position;
}

/** A round that nobody can win is `foiled` once the player has met the reason. That completes it, as a win does. */
export interface Ending {
  readonly kind: "won" | "foiled" | "lost";
  /** A few words, and then why it has ended so. */
  readonly headline: string;
  readonly text: string;
}

export const isComplete = ({ ending }: Position): boolean => ending !== undefined && ending.kind !== "lost";

/** The positions from this one on, one more for each tap, up to the first tap that is not offered. */
export function positionsAlong(start: Position, taps: readonly string[]): readonly Position[] {
  const positions = [start];
  for (const id of taps) {
    const tap = positions.at(-1)!.taps.find((offered) => offered.id === id);
    if (tap === undefined) break;
    positions.push(tap.next());
  }
  return positions;
}

/** A position's sheet, with a ring around this tap if there is one. */
export function sheetWithHint({ sheet }: Position, tap: Tap | undefined): Sheet {
  if (tap === undefined) return sheet();
  const change = { ring: { text: "tap this" } };
  return tap.row === null
    ? withColumn(sheet(), tap.column, change)
    : withBox(sheet(), tap.row, tap.column, change);
}

interface Reached {
  readonly position: Position;
  readonly taps: readonly Tap[];
}

/** Every position that can be reached from this one, each by its fewest taps and the nearest first. */
export function* reachableFrom(start: Position): Generator<Reached> {
  const seen = new Set([start.key]);
  const queue: Reached[] = [{ position: start, taps: [] }];
  for (const reached of queue) {
    yield reached;
    for (const tap of reached.position.taps) {
      const position = tap.next();
      if (!seen.has(position.key)) queue.push({ position, taps: [...reached.taps, tap] });
      seen.add(position.key);
    }
  }
}

/** The fewest taps that complete the round, or null if none do. */
export function solutionFrom(start: Position): readonly Tap[] | null {
  for (const { position, taps } of reachableFrom(start)) if (isComplete(position)) return taps;
  return null;
}
