import { join, resolve } from "node:path";
import envPaths from "env-paths";
import { SerialQueue } from "../../platform/files/serial-queue.ts";
import { type JsonObject, RequestError } from "../messaging/message.ts";
import { SessionFiles, type HistoryEntry, type HistoryRecord, type SessionFile } from "./history-files.ts";
import { log } from "./log.ts";
import { compileGlob } from "./glob.ts";

export interface HistoryOptions {
  /** The persistent store. If undefined, the history lasts only for this session. */
  readonly files: SessionFiles | undefined;
  readonly log: (problem: string) => void;
}

export interface Range {
  /** 0 means the current session, and a negative number counts back from it. */
  readonly session: number;
  readonly start: number;
  /** The exclusive end of the range, or undefined for no end. */
  readonly stop: number | undefined;
}

export interface Search {
  /** A glob: `*` matches any string, `?` any character, and `[ab]` one of the listed characters. */
  readonly pattern: string;
  /** The maximum number of entries, taken from the newest, or undefined for all. */
  readonly count: number | undefined;
  /** Whether to deduplicate equal inputs, keeping the last. */
  readonly unique: boolean;
}

/** How many cells of this session are kept in memory. Older ones are read from its file. */
const cellsInMemory = 1_000;
/** The longest result that is stored, in characters. */
const outputLimit = 10_000;
/** How long writes are batched, in milliseconds, so that cells never wait for the disk. */
const writeDelayMs = 100;

/** The input history, in IPython's model: the cells executed in this kernel session and in earlier ones. */
export class History {
  readonly #options: HistoryOptions;
  readonly #current = new Map<number, HistoryEntry>();
  #file: SessionFile | undefined;
  #isWritable: boolean;
  /** The session's provisional number, used until its file exists. */
  #provisional = 1;
  readonly #writes = new SerialQueue();
  #unwritten: HistoryRecord[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(options: HistoryOptions) {
    this.#options = options;
    this.#isWritable = options.files !== undefined;
  }

  begin(line: number, input: string): void {
    this.#current.set(line, { session: 0, line, input });
    const [oldest] = this.#current.keys();
    if (this.#current.size > cellsInMemory && oldest !== undefined) this.#current.delete(oldest);
    this.#write({ line, input });
  }

  end(line: number, result: string): void {
    const entry = this.#current.get(line);
    if (!entry) return;
    const output = result.slice(0, outputLimit);
    this.#current.set(line, { ...entry, output });
    this.#write({ line, output });
  }

  /** The last `count` cells, oldest first. */
  async tail(count: number): Promise<readonly HistoryEntry[]> {
    return this.#newest(count, () => true);
  }

  async search({ pattern, count, unique }: Search): Promise<readonly HistoryEntry[]> {
    const matches = compileGlob(pattern);
    const seen = new Set<string>();
    return this.#newest(count, ({ input }) => {
      if (!matches(input) || (unique && seen.has(input))) return false;
      seen.add(input);
      return true;
    });
  }

  async range({ session, start, stop }: Range): Promise<readonly HistoryEntry[]> {
    const current = await this.#session();
    const wanted = session > 0 ? session : current + session;
    const entries = await this.#entriesOf(wanted, current);
    return entries.filter(({ line }) => line >= start && (stop === undefined || line < stop));
  }

  /** Writes any pending records and closes the file. */
  async close(): Promise<void> {
    await this.#flush();
    await this.#file?.handle.close();
    this.#file = undefined;
    this.#isWritable = false;
  }

  async #newest(
    count: number | undefined,
    predicate: (entry: HistoryEntry) => boolean,
  ): Promise<readonly HistoryEntry[]> {
    const current = await this.#session();
    const others = (await this.#options.files?.numbers().catch(() => [])) ?? [];
    const sessions = [...others.filter((number) => number !== current), current].sort((a, b) => b - a);
    const found: HistoryEntry[] = [];
    for (const session of sessions) {
      for (const entry of (await this.#entriesOf(session, current)).toReversed()) {
        if (found.length >= (count ?? Number.POSITIVE_INFINITY)) return found.reverse();
        if (predicate(entry)) found.push(entry);
      }
    }
    return found.reverse();
  }

  async #entriesOf(session: number, current: number): Promise<readonly HistoryEntry[]> {
    const inMemory =
      session === current ? [...this.#current.values()].map((entry) => ({ ...entry, session })) : [];
    const [{ line: first } = { line: 1 }] = inMemory;
    if (session === current && (first === 1 || !this.#file)) return inMemory;
    const written = (await this.#options.files?.read(session).catch(() => [])) ?? [];
    return [...written.filter(({ line }) => inMemory.length === 0 || line < first), ...inMemory];
  }

  async #session(): Promise<number> {
    await this.#flush();
    if (this.#file) return this.#file.session;
    const numbers = (await this.#options.files?.numbers().catch(() => [])) ?? [];
    this.#provisional = Math.max(this.#provisional, (numbers.at(-1) ?? 0) + 1);
    return this.#provisional;
  }

  #write(record: HistoryRecord): void {
    this.#unwritten.push(record);
    this.#timer ??= setTimeout(() => void this.#flush(), writeDelayMs);
  }

  /** Resolves when all records are written. */
  async #flush(): Promise<void> {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const records = this.#unwritten;
    this.#unwritten = [];
    await this.#writes.run(async () => this.#append(records));
  }

  /** Logs errors instead of throwing, because a failure of the history must not stop cells from running. */
  async #append(records: readonly HistoryRecord[]): Promise<void> {
    if (!this.#isWritable || records.length === 0) return;
    try {
      this.#file ??= await this.#options.files?.claim();
      await this.#file?.handle.appendFile(records.map((record) => `${JSON.stringify(record)}\n`).join(""));
    } catch (error) {
      this.#isWritable = false;
      this.#options.log(`The history cannot be saved beyond this session: ${(error as Error).message}.`);
    }
  }
}

/** This environment variable sets the history folder; `off` turns the history off. */
const folderVariable = "PAXOSLAB_KERNEL_HISTORY";

const limits = { size: 4 * 2 ** 20, sessions: 500 } as const;

/** Opens the history of the current user. */
export function openHistory(env: NodeJS.ProcessEnv = process.env): History {
  const folder = historyFolder(env[folderVariable]);
  return new History({ files: folder === undefined ? undefined : new SessionFiles(folder, limits), log });
}

function historyFolder(setting: string | undefined): string | undefined {
  if (setting === "off") return undefined;
  // On Linux this is $XDG_STATE_HOME, which the XDG specification names for logs and histories.
  return setting ? resolve(setting) : join(envPaths("paxoslab", { suffix: "" }).log, "history");
}

/** The default `n` of a "tail" request, as in IPython. */
const defaultTail = 10;

/**
 * Handles a history_request. Each entry is a tuple of session, line, and either the input or an input–output pair.
 *
 * @throws RequestError
 */
export async function answerHistoryRequest(history: History, content: JsonObject): Promise<JsonObject> {
  const entries = await find(history, content["hist_access_type"] ?? "tail", content);
  const tuples = entries.map(({ session, line, input, output = null }) => [
    session,
    line,
    content["output"] === true ? [input, output] : input,
  ]);
  return { status: "ok", history: tuples };
}

async function find(
  history: History,
  access: unknown,
  content: JsonObject,
): Promise<readonly HistoryEntry[]> {
  switch (access) {
    case "tail":
      return history.tail(optionalInteger(content, "n") ?? defaultTail);
    case "range":
      return history.range({
        session: optionalInteger(content, "session") ?? 0,
        start: optionalInteger(content, "start") ?? 1,
        stop: optionalInteger(content, "stop"),
      });
    case "search": {
      const pattern = typeof content["pattern"] === "string" ? content["pattern"] : "*";
      return history.search({
        pattern,
        count: optionalInteger(content, "n"),
        unique: content["unique"] === true,
      });
    }
    default:
      throw new RequestError(
        `history_request: hist_access_type must be "tail", "range" or "search", but is ${JSON.stringify(access)}.`,
      );
  }
}

function optionalInteger(content: JsonObject, name: string): number | undefined {
  const value = content[name];
  if (value === undefined || value === null) return undefined;
  if (typeof value === "number" && Number.isInteger(value)) return value;
  throw new RequestError(
    `history_request: ${name} must be an integer, but is ${JSON.stringify(value).slice(0, 40)}.`,
  );
}
