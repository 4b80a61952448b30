/**
 * Reads and updates `levels.json`, on disk or in the browser.
 *
 * Invariant: a file that cannot be read whole is set aside before it is replaced, and a newer version's is never written.
 */

import * as v from "valibot";
import { asidePath, fileLimits, formatMegabytes } from "../../platform/files/browser.ts";
import { formatList, isRecord, pluralise } from "../../text/index.ts";
import { levelNumber, levelResultSchema, mergeLevels, type LevelResults } from "./level-results.ts";

export const levelsFile = "levels.json";

const header = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({ version: v.number(), levels: v.optional(v.unknown()) }),
);

interface ParsedLevels {
  /** The entries that are valid. */
  readonly levels: LevelResults;
  /** What could not be read, as a sentence. */
  readonly problem: string | null;
  readonly isNewer?: true;
}

export function parseLevels(text: string): ParsedLevels {
  const parsed = v.safeParse(header, text);
  const { version = 0, levels } = parsed.success ? parsed.output : {};
  if (version > 1) {
    const problem = `${levelsFile} was written by a newer version of Paxos Lab, which you need in order to open it.`;
    return { levels: {}, problem, isNewer: true };
  }
  if (version !== 1 || !isRecord(levels))
    return { levels: {}, problem: `${levelsFile} is not a valid file of level results.` };
  const entries = Object.entries(levels).map(([level, entry]) => {
    const { success, output } = v.safeParse(levelResultSchema, entry);
    return { level, result: success && levelNumber.test(level) ? output : null };
  });
  const invalid = entries.filter(({ result }) => result === null).map(({ level }) => level);
  return {
    levels: Object.fromEntries(entries.flatMap(({ level, result }) => (result ? [[level, result]] : []))),
    problem: invalid.length === 0 ? null : `${levelsFile} has ${describeInvalid(invalid)}.`,
  };
}

function describeInvalid(keys: readonly string[]): string {
  const entries = pluralise(keys.length, "an invalid entry", "invalid entries");
  if (!keys.every((key) => levelNumber.test(key))) return entries;
  return `${entries} for ${pluralise(keys.length, "level", "levels")} ${formatList(keys)}`;
}

export const serialiseLevels = (levels: LevelResults): string =>
  `${JSON.stringify({ version: 1, levels })}\n`;

/** The file cannot take these results. */
export class LevelsRefused extends Error {
  override readonly name = "LevelsRefused";
}

export interface LevelsUpdate extends Pick<ParsedLevels, "levels" | "problem"> {
  /** The name under which the stored file has to be kept before it is replaced. */
  readonly aside?: string;
  /** The file's new text, if it changes. */
  readonly text?: string;
}

/**
 * Adds results to the stored file, and repairs it if it is damaged.
 *
 * @param stored null if there is no file.
 * @throws LevelsRefused if there are results to add, and the file is of a newer version or would become too large.
 */
export function updateLevels(
  stored: string | null,
  added: LevelResults,
  isTaken: (path: string) => boolean,
): LevelsUpdate {
  const before: ParsedLevels = stored === null ? { levels: {}, problem: null } : parseLevels(stored);
  const isRead = Object.keys(added).length === 0;
  if (isRead && (before.problem === null || before.isNewer)) return before;
  if (before.isNewer) throw new LevelsRefused(before.problem!);
  const levels = mergeLevels(before.levels, added);
  const text = serialiseLevels(levels);
  if (new Blob([text]).size > fileLimits.text.bytes)
    throw new LevelsRefused(
      `${levelsFile} would exceed its limit of ${formatMegabytes(fileLimits.text.bytes)}.`,
    );
  if (before.problem === null) return { levels, text, problem: null };
  const aside = asidePath(levelsFile, isTaken);
  const loss =
    Object.keys(before.levels).length > 0 ? "Your other levels are kept" : "The levels start again";
  return { levels, text, aside, problem: `${before.problem} ${loss}, and the old file is now ${aside}.` };
}

/** The files that an update writes, by their paths in the learner's work. */
export const filesOfUpdate = (
  stored: string | null,
  { aside, text }: LevelsUpdate,
): Readonly<Record<string, string>> => ({
  ...(aside !== undefined && { [aside]: stored! }),
  ...(text !== undefined && { [levelsFile]: text }),
});
