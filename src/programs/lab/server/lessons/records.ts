import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  LimitError,
  makeFolder,
  moveFile,
  readText,
  SerialQueue,
  writeAtomically,
} from "../../../../notebook/files/index.ts";
import { levelsFile, parseLevels, serialiseLevels, type LevelResults } from "../../shared/level-results.ts";
import {
  emptyHistory,
  historyFile,
  parseHistory,
  serialiseHistory,
  type ReviewHistory,
} from "../../shared/review-history.ts";

interface Format<Data> {
  readonly empty: Data;
  /** Returns null if the text is invalid. */
  readonly parse: (text: string) => Data | null;
  readonly serialise: (data: Data) => string;
  /** What it means for the learner if the file has to be started afresh. */
  readonly consequence: string;
}

/** A small JSON file in the work folder. One that cannot be read is renamed, and treated as empty. */
class RecordFile<Data> {
  readonly #file: string;
  readonly #format: Format<Data>;
  /** Reads are queued too, since they may rename the file. */
  readonly #queue = new SerialQueue();

  constructor(file: string, format: Format<Data>) {
    this.#file = file;
    this.#format = format;
  }

  async read(): Promise<Data> {
    return this.#queue.run(async () => this.#read());
  }

  async update(change: (data: Data) => Data): Promise<void> {
    return this.#queue.run(async () => {
      const text = this.#format.serialise(change(await this.#read()));
      makeFolder(dirname(this.#file));
      await writeAtomically(this.#file, text);
    });
  }

  async #read(): Promise<Data> {
    const [file, { empty, parse, consequence }] = [this.#file, this.#format];
    if (!existsSync(file)) return empty;
    const data = await readText(file).then(parse, (error: unknown) =>
      error instanceof LimitError ? error : null,
    );
    if (data !== null && !(data instanceof LimitError)) return data;
    await moveFile(file, `${file}.unreadable`);
    const reason = data instanceof LimitError ? ` (${data.reason})` : "";
    process.emitWarning(
      `${file} could not be read${reason}, so it was renamed to ${file}.unreadable. ${consequence}`,
    );
    return empty;
  }
}

export const reviewHistoryIn = (folder: string): RecordFile<ReviewHistory> =>
  new RecordFile(join(folder, historyFile), {
    empty: emptyHistory,
    parse: parseHistory,
    serialise: serialiseHistory,
    // The answers themselves are stored in the working copies.
    consequence: "The review schedule starts again.",
  });

export const levelResultsIn = (folder: string): RecordFile<LevelResults> =>
  new RecordFile(join(folder, levelsFile), {
    empty: {},
    parse: parseLevels,
    serialise: serialiseLevels,
    consequence: "The levels start again.",
  });
