import { open, readdir, rm, stat, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { makeFolder } from "../../platform/files/disk.ts";
import { fileLimits } from "../../platform/files/limits.ts";
import { readBytes } from "../../platform/files/read.ts";

/** One line of a history file: a cell's input or its result. `line` is the execution count, as in IPython. */
export type HistoryRecord =
  | { readonly line: number; readonly input: string }
  | { readonly line: number; readonly output: string };

export interface SessionFile {
  readonly session: number;
  readonly handle: FileHandle;
}

export interface Limits {
  /** The maximum total size of all files, in bytes. */
  readonly size: number;
  readonly sessions: number;
}

const suffix = ".jsonl";

/**
 * Stores the input history as one JSON Lines file per kernel session, named by session number. Each file has a single
 * writer, so any number of kernels can run at once. The oldest files are deleted when a limit is exceeded.
 */
export class SessionFiles {
  readonly #folder: string;
  readonly #limits: Limits;

  constructor(folder: string, limits: Limits) {
    this.#folder = folder;
    this.#limits = limits;
  }

  /** The numbers of all sessions that have a file, ascending. */
  async numbers(): Promise<readonly number[]> {
    const names = await readdir(this.#folder).catch(emptyIfMissing);
    return names
      .filter((name) => /^\d+\.jsonl$/.test(name))
      .map((name) => Number(name.slice(0, -suffix.length)))
      .sort((a, b) => a - b);
  }

  /**
   * Creates the file for the next free session number. Exclusive creation ensures that no two kernels get the same
   * number.
   */
  async claim(): Promise<SessionFile> {
    // The history is private to the user.
    makeFolder(this.#folder, { mode: 0o700 });
    const numbers = await this.numbers();
    await this.#prune(numbers);
    for (let session = (numbers.at(-1) ?? 0) + 1; ; session += 1) {
      try {
        return { session, handle: await open(this.#path(session), "ax", 0o600) };
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
      }
    }
  }

  /** The cells of a session; none if its file has been deleted. */
  async read(session: number): Promise<readonly HistoryEntry[]> {
    const text = await readBytes(this.#path(session), fileLimits.cache).catch(emptyIfMissing);
    const entries = new Map<number, HistoryEntry>();
    for (const record of parseRecords(String(text))) {
      const before = entries.get(record.line);
      if ("input" in record) entries.set(record.line, { session, ...record });
      else if (before) entries.set(record.line, { ...before, output: record.output });
    }
    return [...entries.values()];
  }

  async #prune(numbers: readonly number[]): Promise<void> {
    let size = 0;
    let count = 0;
    for (const session of numbers.toReversed()) {
      const path = this.#path(session);
      size += (await stat(path).catch(() => undefined))?.size ?? 0;
      count += 1;
      if (size > this.#limits.size || count > this.#limits.sessions) await rm(path, { force: true });
    }
  }

  #path(session: number): string {
    return join(this.#folder, `${session}${suffix}`);
  }
}

function emptyIfMissing(error: unknown): [] {
  if ((error as NodeJS.ErrnoException).code === "ENOENT") return [];
  throw error;
}

/** Parses a history file, skipping malformed lines, since a killed kernel may have left half a line. */
function parseRecords(text: string): readonly HistoryRecord[] {
  return text.split("\n").flatMap((line) => {
    try {
      const record = JSON.parse(line) as Readonly<Record<string, unknown>>;
      const isRecord =
        Number.isInteger(record["line"]) &&
        (typeof record["input"] === "string" || typeof record["output"] === "string");
      return isRecord ? [record as unknown as HistoryRecord] : [];
    } catch {
      return [];
    }
  });
}

export interface HistoryEntry {
  /** The number of the kernel session; later sessions have higher numbers. */
  readonly session: number;
  /** The cell's execution count. */
  readonly line: number;
  readonly input: string;
  /** The result as text, if there was one. */
  readonly output?: string;
}
