/**
 * The page's view of the learner's games and results in the levels.
 *
 * A result stays in `localStorage` from the move until the host has stored it, and every page sends what it finds there.
 * Earlier releases stored results only under these keys, so the same step takes them over. A notebook's output has no host, and
 * its results stay there for good.
 */

import { computed, signal } from "@preact/signals";
import { SerialQueue } from "../../../platform/files/browser.ts";
import type { PageHost } from "../../host/host.ts";
import type { Course } from "../../host/lessons.ts";
import {
  levelNumber,
  levelResultSchema,
  mergeLevels,
  playedAtMs,
  type LevelResult,
  type LevelResults,
} from "../../shared/level-results.ts";
import { loadJson, removeStored, storedKeys, storeJson } from "../model/browser-store.ts";

type Host = Pick<PageHost, "saveLevels">;

const prefix = "paxoslab:level:";

const current = signal<LevelResults>({});

const bests = computed(() =>
  JSON.stringify(
    Object.entries(current.value).flatMap(([level, { best }]) => (best === null ? [] : [level, best])),
  ),
);

/** The results as of the latest win. Progress is computed from these, so that an ordinary move redraws only its board. */
export const levelResults = computed(() => {
  void bests.value;
  return current.peek();
});

/** The results with the latest moves. */
export const savedGames = (): LevelResults => current.peek();

export const shortenedGame =
  "Your saved game no longer fits this level, so it resumes after its last possible move.";

/** Why the latest results have not reached the host, or null if they have. */
export const levelSaveProblem = signal<string | null>(null);

/** Why some of the stored results could not be read. It stays until the learner closes it. */
export const levelReadProblem = signal<string | null>(null);

/** The results that the host has not acknowledged. */
const unsaved = new Map<string, LevelResult>();
const saving = new SerialQueue();
let host: Host | null = null;

/** Combines the host's results with those that only this browser has, and sends it the latter. */
export async function adoptLevels(
  pageHost: Host | null,
  { levels: stored, levelsProblem }: Pick<Course, "levels" | "levelsProblem">,
): Promise<void> {
  host = pageHost;
  if (levelsProblem !== undefined) levelReadProblem.value = levelsProblem;
  for (const key of storedKeys(prefix)) {
    const [level, result] = [key.slice(prefix.length), loadJson(key, levelResultSchema)];
    if (result && levelNumber.test(level) && !unsaved.has(level)) unsaved.set(level, result);
  }
  current.value = [stored, Object.fromEntries(unsaved)].reduce(mergeLevels, current.peek());
  return save();
}

/** Records a change to a game. @param change `best` is the result of a game that has just been won. */
export function saveLevel(level: number, change: Partial<LevelResult>): void {
  const before = current.peek()[level];
  // The game may come from a device whose clock is ahead, and this move must still count as later.
  const time = Math.max(Date.now(), playedAtMs(before) + 1);
  const playedAt = new Date(time).toISOString();
  const cleared = change.repairs?.length === 0 && { clearedAt: playedAt };
  const played = { moves: [], best: null, ...before, ...change, ...cleared, playedAt };
  current.value = mergeLevels(current.peek(), { [level]: played });
  const result = current.peek()[level]!;
  unsaved.set(String(level), result);
  storeJson(prefix + level, result);
  // The request waits until the board has answered the tap.
  setTimeout(() => void save());
}

/** Sends one request at a time, each with everything that is unsaved by then. */
async function save(): Promise<void> {
  return saving.run(async () => {
    if (host === null || unsaved.size === 0) return;
    const sent = new Map(unsaved);
    try {
      await host.saveLevels(Object.fromEntries(sent));
    } catch (error) {
      levelSaveProblem.value = (error as Error).message;
      return;
    }
    levelSaveProblem.value = null;
    for (const [level, result] of sent) {
      if (unsaved.get(level) !== result) continue;
      unsaved.delete(level);
      removeStored(prefix + level);
    }
  });
}
