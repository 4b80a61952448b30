/** The learner's games and best results in the levels, which levels-file.ts stores with their work. */

import * as v from "valibot";
import { isDeeperThan } from "../../platform/files/browser.ts";

/** The maximum length of a line that the learner types. */
export const maxLineLength = 300;

const lineSchema = v.pipe(v.string(), v.maxLength(maxLineLength));

/** A rule that has passed. Only its table is ever used, so a line from a stored or imported file is never run. */
const repairSchema = v.object({
  line: lineSchema,
  table: v.pipe(v.string(), v.regex(/^\d{1,2000}$/)),
  /** The number of states that the checker has searched. */
  states: v.pipe(v.number(), v.integer(), v.minValue(1)),
});

export type SavedRepair = v.InferOutput<typeof repairSchema>;

/** A rule that another has replaced, or that was cleared. `round` is its place in the list of rules, from 0. */
const replacedSchema = v.object({ round: v.pipe(v.number(), v.integer(), v.minValue(0)), line: lineSchema });

/** A level keeps this many of them, and then drops the oldest. */
const maxReplaced = 1000;
const maxActionDepth = 50;

const actionSchema = v.pipe(
  v.custom<unknown>((action) => v.is(v.object({ kind: v.string() }), action), "An action needs a kind"),
  v.check(
    (action) => !isDeeperThan(maxActionDepth, action),
    `An action may be nested ${maxActionDepth} levels deep`,
  ),
);

export const levelResultSchema = v.object({
  /** The game in progress. The board checks each move against the level when it replays them. */
  moves: v.pipe(v.array(v.pipe(v.array(actionSchema), v.readonly())), v.readonly()),
  /** The fewest moves in which the level has been won. */
  best: v.nullable(v.pipe(v.number(), v.integer(), v.minValue(1))),
  /** The rules that the learner has supplied, in order. */
  repairs: v.exactOptional(v.pipe(v.array(repairSchema), v.maxLength(10), v.readonly())),
  replaced: v.exactOptional(v.pipe(v.array(replacedSchema), v.maxLength(maxReplaced), v.readonly())),
  /** When the learner last cleared those rules. */
  clearedAt: v.exactOptional(v.pipe(v.string(), v.isoTimestamp())),
  /** The time of the last move. Earlier releases, which kept the results in the browser, did not record it. */
  playedAt: v.exactOptional(v.pipe(v.string(), v.isoTimestamp())),
});

/** Level 0 is "Beat the checker". Its moves are those of the current round, and its best result is its number of rounds. */
export const levelNumber = /^[1-9]?\d$/;

export const levelResultsSchema = v.record(v.pipe(v.string(), v.regex(levelNumber)), levelResultSchema);

export type LevelResult = v.InferOutput<typeof levelResultSchema>;

/** By the level's number. */
export type LevelResults = Readonly<Record<string, LevelResult>>;

/** The time of the last move, or 0 if it is unknown. */
export const playedAtMs = (result: LevelResult | undefined): number =>
  Date.parse(result?.playedAt ?? "") || 0;

/** A move in a stale tab or on another device must not cost any rules, so only clearing them makes their list shorter. */
function rulesToKeep(later: LevelResult, earlier: LevelResult): Pick<LevelResult, "repairs" | "clearedAt"> {
  const clearedMs = ({ clearedAt = "" }: LevelResult): number => Date.parse(clearedAt) || 0;
  const lead =
    clearedMs(earlier) - clearedMs(later) || (earlier.repairs?.length ?? 0) - (later.repairs?.length ?? 0);
  const { repairs, clearedAt } = lead > 0 ? earlier : later;
  return { ...(repairs && { repairs }), ...(clearedAt !== undefined && { clearedAt }) };
}

/** Every line that these results have ever had, except those that are kept. */
function replacedRules(
  results: readonly LevelResult[],
  kept: LevelResult["repairs"] = [],
): NonNullable<LevelResult["replaced"]> {
  const all = [
    ...results.flatMap(({ replaced = [] }) => replaced),
    ...results.flatMap(({ repairs = [] }) => repairs.map(({ line }, round) => ({ round, line }))),
  ];
  const distinct = new Map(all.map((rule) => [`${rule.round} ${rule.line}`, rule]));
  return [...distinct.values()].filter(({ round, line }) => kept[round]?.line !== line).slice(-maxReplaced);
}

/** Keeps the better result and the later game of each level. If neither game is later, `other` wins. */
export function mergeLevels(one: LevelResults, other: LevelResults): LevelResults {
  const merged = { ...one };
  for (const [level, theirs] of Object.entries(other)) {
    const own = one[level] ?? theirs;
    const wins = [own.best, theirs.best].filter((best) => best !== null);
    const [later, earlier] = playedAtMs(own) > playedAtMs(theirs) ? [own, theirs] : [theirs, own];
    const rules = rulesToKeep(later, earlier);
    const replaced = replacedRules([earlier, later], rules.repairs);
    merged[level] = {
      ...later,
      ...rules,
      ...(replaced.length > 0 && { replaced }),
      best: wins.length === 0 ? null : Math.min(...wins),
    };
  }
  return merged;
}

export const isLevelWon = (results: LevelResults, level: number): boolean =>
  (results[level]?.best ?? null) !== null;

/**
 * The level to play next: the one played last if it has not been won, or else the next that has not, wrapping around.
 * Undefined if all have been won.
 */
export function nextLevel<Level extends { readonly number: number }>(
  levels: readonly Level[],
  results: LevelResults,
): Level | undefined {
  const timeOf = ({ number }: Level): number => playedAtMs(results[number]);
  const played = levels.filter(({ number }) => number in results);
  const last = played.findLast((level) => played.every((other) => timeOf(other) <= timeOf(level)));
  const start = last ? levels.indexOf(last) : 0;
  return [...levels.slice(start), ...levels].find(({ number }) => !isLevelWon(results, number));
}
