import { chmodSync, closeSync, existsSync, openSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { requireCount, requireSize, inUseReason } from "../platform/files/index.ts";
import type { SequencedAction } from "../lab/host/room.ts";
import type { Move, RoomEvent } from "./room/state.ts";

interface StoredEvent {
  readonly kind: RoomEvent["kind"];
  readonly at: number;
  readonly participant: number | null;
  readonly data: string;
}

/** The path of the room's database. */
export const databasePath = (folder: string): string => join(folder, "room.sqlite");

/**
 * Limits on the event log, which is replayed in memory on startup. Participants' work stays on disk and is not counted.
 */
const eventLimit = { kind: "the events of a room", bytes: 2 ** 30, count: 1_000_000 } as const;

/** The fraction of those limits that reports may use. The rest is reserved for joins and the instructor's actions. */
const shareOfReports = 0.9;

/** SQLite's result code for a database that another connection has locked. */
const sqliteBusy = 5;

/**
 * The room's SQLite database. The event log is append-only and determines the state, so a room survives being killed.
 * Writes made in {@link transaction} are durable when it returns.
 */
export class RoomStore {
  readonly #database: DatabaseSync;
  readonly #events: { count: number; bytes: number };

  /** @throws RangeError if the file is damaged or exceeds the limits. */
  constructor(file: string) {
    makePrivate(file);
    this.#database = new DatabaseSync(file);
    try {
      this.#createTables();
      this.#events = {
        ...this.#database
          .prepare("SELECT count(*) AS count, total(octet_length(data)) AS bytes FROM events")
          .get(),
      } as { count: number; bytes: number };
      requireCount(file, this.#events.count, eventLimit.count, "events");
      requireSize(file, this.#events.bytes, eventLimit);
    } catch (cause) {
      this.#database.close();
      if (cause instanceof RangeError) throw cause;
      if ((cause as { readonly errcode?: number }).errcode === sqliteBusy)
        throw new RangeError(`${file} cannot be opened: ${inUseReason}.`, { cause });
      const advice = "Restore it from a backup, or start a new room in another folder with --data";
      throw new RangeError(`${file} cannot be opened: ${(cause as Error).message}. ${advice}.`, { cause });
    }
  }

  /** Whether these reports fit within the share of the limits that reports may use. */
  hasSpaceFor(reports: readonly SequencedAction[]): boolean {
    return (
      this.#events.count + reports.length <= shareOfReports * eventLimit.count &&
      this.#events.bytes + Buffer.byteLength(JSON.stringify(reports)) <= shareOfReports * eventLimit.bytes
    );
  }

  #createTables(): void {
    this.#database.exec(`
      PRAGMA journal_mode = WAL;
      PRAGMA synchronous = FULL;
      CREATE TABLE IF NOT EXISTS settings (name TEXT PRIMARY KEY, value TEXT NOT NULL) STRICT;
      CREATE TABLE IF NOT EXISTS events (
        number INTEGER PRIMARY KEY, kind TEXT NOT NULL, at INTEGER NOT NULL, participant INTEGER, data TEXT NOT NULL
      ) STRICT;
      CREATE TABLE IF NOT EXISTS keys (digest TEXT PRIMARY KEY, participant INTEGER NOT NULL) STRICT;
      CREATE TABLE IF NOT EXISTS work (
        participant INTEGER NOT NULL, path TEXT NOT NULL, text TEXT NOT NULL, PRIMARY KEY (participant, path)
      ) STRICT;
    `);
  }

  /** Reads a setting, or returns undefined if it has never been stored. */
  getSetting(name: string): string | undefined {
    return this.#pairs<string, string>("SELECT name, value FROM settings WHERE name = ?", name).get(name);
  }

  setSetting(name: string, value: string): void {
    this.#database.prepare("INSERT OR REPLACE INTO settings VALUES (?, ?)").run(name, value);
  }

  /** Reads a setting, initialising it to `fresh` if it has never been stored. */
  getOrInitSetting(name: string, fresh: string): string {
    this.#database.prepare("INSERT OR IGNORE INTO settings VALUES (?, ?)").run(name, fresh);
    return this.getSetting(name)!;
  }

  events(): readonly RoomEvent[] {
    const rows = this.#database
      .prepare("SELECT kind, at, participant, data FROM events ORDER BY number")
      .all();
    return (rows as unknown as readonly StoredEvent[]).map(parsedEvent);
  }

  /** How many bytes of events each participant has caused. */
  eventSizes(): ReadonlyMap<number, number> {
    return this.#pairs("SELECT participant, sum(octet_length(data)) FROM events GROUP BY participant");
  }

  append(event: RoomEvent): void {
    const { kind, at } = event;
    const participant = event.kind === "moved" ? null : event.participant;
    const data = event.kind === "joined" ? event.name : event.kind === "reported" ? event.report : event.move;
    const text = JSON.stringify(data);
    this.#database
      .prepare("INSERT INTO events (kind, at, participant, data) VALUES (?, ?, ?, ?)")
      .run(kind, at, participant, text);
    this.#events.count += 1;
    this.#events.bytes += Buffer.byteLength(text);
  }

  /** Maps the hash of each access key to its participant. The keys themselves are not stored. */
  keys(): ReadonlyMap<string, number> {
    return this.#pairs("SELECT digest, participant FROM keys");
  }

  ownerOfKey(digest: string): number | undefined {
    return this.#pairs<string, number>("SELECT digest, participant FROM keys WHERE digest = ?", digest).get(
      digest,
    );
  }

  addKey(digest: string, participant: number): void {
    this.#database.prepare("INSERT OR REPLACE INTO keys VALUES (?, ?)").run(digest, participant);
  }

  /** Reassigns all of a participant's keys to another participant. */
  giveKeys(from: number, to: number): void {
    this.#database.prepare("UPDATE keys SET participant = ? WHERE participant = ?").run(to, from);
  }

  /** All files of a participant's work, by path. */
  work(participant: number): ReadonlyMap<string, string> {
    return this.#pairs("SELECT path, text FROM work WHERE participant = ?", participant);
  }

  workFile(participant: number, path: string): string | undefined {
    const query = "SELECT path, text FROM work WHERE participant = ? AND path = ?";
    return this.#pairs<string, string>(query, participant, path).get(path);
  }

  /** How many bytes each file of a participant's work has, by path. */
  workSizes(participant: number): ReadonlyMap<string, number> {
    return this.#pairs("SELECT path, octet_length(text) FROM work WHERE participant = ?", participant);
  }

  /** Writes files by path. A null value deletes the file. */
  changeWork(participant: number, changes: Readonly<Record<string, string | null>>): void {
    const write = this.#database.prepare("INSERT OR REPLACE INTO work VALUES (?, ?, ?)");
    const remove = this.#database.prepare("DELETE FROM work WHERE participant = ? AND path = ?");
    for (const [path, text] of Object.entries(changes)) {
      if (text === null) remove.run(participant, path);
      else write.run(participant, path, text);
    }
  }

  /** Runs `write` atomically. */
  transaction(write: () => void): void {
    this.#database.exec("BEGIN IMMEDIATE");
    try {
      write();
      this.#database.exec("COMMIT");
    } catch (error) {
      // After some errors, such as a full disk, SQLite has already rolled back.
      if (this.#database.isTransaction) this.#database.exec("ROLLBACK");
      throw error;
    }
  }

  close(): void {
    this.#database.close();
  }

  /** The rows of a query with two columns. */
  #pairs<Key, Value>(query: string, ...values: readonly (string | number)[]): ReadonlyMap<Key, Value> {
    const rows = this.#database.prepare(query).all(...values);
    return new Map(rows.map((row) => Object.values(row) as [Key, Value]));
  }
}

/** Reads a setting without starting the room. Returns undefined if the room or the setting does not exist. */
export function readSetting(folder: string, name: string): string | undefined {
  const file = databasePath(folder);
  if (!existsSync(file)) return undefined;
  const store = new RoomStore(file);
  try {
    return store.getSetting(name);
  } finally {
    store.close();
  }
}

/**
 * Makes the database private, as it holds the instructor's key. SQLite creates its WAL files with the same permissions.
 */
function makePrivate(file: string): void {
  closeSync(openSync(file, "a", 0o600));
  for (const name of [file, `${file}-wal`, `${file}-shm`]) if (existsSync(name)) chmodSync(name, 0o600);
}

function parsedEvent({ kind, at, participant, data }: StoredEvent): RoomEvent {
  const value: unknown = JSON.parse(data);
  switch (kind) {
    case "joined":
      return { kind, at, participant: participant!, name: value as string };
    case "reported":
      return { kind, at, participant: participant!, report: value as SequencedAction };
    case "moved":
      return { kind, at, move: value as Move };
  }
}

interface PendingWrite {
  readonly change: () => void;
  readonly fail: (error: unknown) => void;
  readonly succeed: () => void;
}

/**
 * Group commit: writes all pending changes in one transaction. An fsync can take tens of milliseconds, so committing
 * changes one by one could not keep up with hundreds of participants.
 */
export class WriteBatches {
  readonly #transaction: (write: () => void) => void;
  #waiting: PendingWrite[] = [];

  /** @param transaction - Runs its argument atomically. */
  constructor(transaction: (write: () => void) => void) {
    this.#transaction = transaction;
  }

  /** Queues a change. Changes are applied in order, and the promise resolves once this one is durable. */
  async write<Result>(change: () => Result): Promise<Result> {
    return new Promise((resolve, reject) => {
      let result: Result;
      this.#waiting.push({
        change: () => (result = change()),
        succeed: () => resolve(result),
        fail: reject,
      });
      // Defer the flush so that requests which have already arrived join the batch.
      if (this.#waiting.length === 1) setImmediate(() => this.flush());
    });
  }

  flush(): void {
    const batch = this.#waiting;
    this.#waiting = [];
    if (batch.length === 0) return;
    try {
      this.#transaction(() => batch.forEach(({ change }) => change()));
    } catch (error) {
      batch.forEach(({ fail }) => fail(error));
      return;
    }
    batch.forEach(({ succeed }) => succeed());
  }
}
