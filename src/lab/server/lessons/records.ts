/** The small JSON files in the work folder. Reads are queued like writes, since they may rename a damaged file. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  makeFolder,
  moveFile,
  SerialQueue,
  setAside,
  writeAtomically,
  AccessError,
  LimitError,
  readStored,
} from "../../../platform/files/index.ts";
import type { Course } from "../../host/lessons.ts";
import type { LevelResults } from "../../shared/level-results.ts";
import { levelsFile, updateLevels } from "../../shared/levels-file.ts";
import {
  emptyHistory,
  historyFile,
  parseHistory,
  serialiseHistory,
  type ReviewHistory,
} from "../../shared/review-history.ts";

/** A file beyond the limits has an empty text, which no format accepts, and a reason. @throws AccessError */
async function readRecord(file: string): Promise<{ readonly text: string | null; readonly reason?: string }> {
  try {
    return { text: await readStored(file) };
  } catch (error) {
    if (error instanceof LimitError) return { text: "", reason: error.reason };
    throw error;
  }
}

export function reviewHistoryIn(folder: string) {
  const [file, queue] = [join(folder, historyFile), new SerialQueue()];
  const read = async (): Promise<ReviewHistory> => {
    const { text, reason } = await readRecord(file);
    const history = text === null ? emptyHistory : parseHistory(text);
    if (history !== null) return history;
    // The answers themselves are stored in the working copies.
    process.emitWarning(
      `${file} could not be read${reason ? ` (${reason})` : ""}, so it was renamed to ${await setAside(file)}. The review schedule starts again.`,
    );
    return emptyHistory;
  };
  return {
    read: async () => queue.run(read),
    update: async (change: (history: ReviewHistory) => ReviewHistory) =>
      queue.run(async () => {
        const text = serialiseHistory(change(await read()));
        makeFolder(folder);
        await writeAtomically(file, text);
      }),
  };
}

export function levelResultsIn(folder: string) {
  const [file, queue] = [join(folder, levelsFile), new SerialQueue()];
  /** What was lost when the file was set aside. Every page says so until the learner has played on. */
  let loss: string | null = null;
  const update = async (added: LevelResults): Promise<Pick<Course, "levels" | "levelsProblem">> => {
    const { text: stored, reason } = await readRecord(file);
    const { levels, problem, aside, text } = updateLevels(stored, added, (name) =>
      existsSync(join(folder, name)),
    );
    if (aside !== undefined) {
      await moveFile(file, join(folder, aside));
      loss = `${reason ? `${levelsFile} cannot be read: ${reason}. ` : ""}${problem}`;
      process.emitWarning(`${folder}: ${loss}`);
    } else if (text !== undefined) loss = null;
    if (text !== undefined) {
      makeFolder(folder);
      await writeAtomically(file, text);
    }
    const levelsProblem = loss ?? problem;
    return { levels, ...(levelsProblem !== null && { levelsProblem }) };
  };
  return {
    read: async () =>
      queue
        .run(async () => update({}))
        .catch((error: unknown) => {
          if (!(error instanceof AccessError)) throw error;
          return { levels: {}, levelsProblem: `Your levels are not shown, because ${error.message}` };
        }),
    /** @throws LevelsRefused, AccessError */
    add: async (added: LevelResults): Promise<void> => void (await queue.run(async () => update(added))),
  };
}
