import { signal } from "@preact/signals";
import { array, nullable, number, object, unknown } from "valibot";
import { loadJson, storeJson } from "../model/browser-store.ts";
import type { Moves } from "./props.ts";

export interface SavedLevel {
  /** The game in progress. */
  readonly moves: Moves;
  /** The fewest moves in which the level has been won. */
  readonly best: number | null;
}

const schema = object({ moves: array(array(unknown())), best: nullable(number()) });
const keyOf = (level: number): string => `paxoslab:level:${level}`;

/** What this page has saved. It redraws the list of levels, and stands in if the browser's storage is unavailable. */
const savedHere = signal<Readonly<Record<number, SavedLevel>>>({});

export function loadLevel(level: number): SavedLevel {
  const fallback = savedHere.value[level] ?? { moves: [], best: null };
  return (loadJson(keyOf(level), schema) as SavedLevel | null) ?? fallback;
}

export function saveLevel(level: number, moves: Moves, isWon: boolean): void {
  const { best } = loadLevel(level);
  const saved = { moves, best: isWon ? Math.min(best ?? Infinity, moves.length) : best };
  storeJson(keyOf(level), saved);
  savedHere.value = { ...savedHere.value, [level]: saved };
}
