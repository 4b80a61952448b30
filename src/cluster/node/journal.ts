import {
  closeSync,
  fdatasync,
  fdatasyncSync,
  fsyncSync,
  openSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";
import { promisify } from "node:util";
import { crc32 } from "node:zlib";
import { deltaBetween, withDelta, type Delta } from "../../engine/wire/index.ts";
import { withRetries } from "../../platform/runtime/index.ts";
import type { DiskFault } from "./messages.ts";

const syncData = promisify(fdatasync);

/** A node must stop when its disk is full, because it can no longer make durable promises. */
export class JournalFull extends Error {
  override readonly name = "JournalFull";
}

export interface JournalOptions {
  /** Called when the first `writes` writes are durable. */
  readonly onSynced: (writes: number) => void;
  /** Called when a write is blocked by a stalled disk. */
  readonly onStalled?: () => void;
  readonly onError: (error: unknown) => void;
}

/** The journal is compacted once it exceeds both this size and four times the size of its current value. */
const rewriteAfterBytes = 8 * 2 ** 20;

/**
 * A node's write-ahead log. Each record holds the changes since the previous one, with a length and a checksum.
 *
 * While one record is being synced, the changes of all later steps accumulate for the next, so that a single sync makes
 * them all durable. (Group commit: DeWitt and others, *Implementation Techniques for Main Memory Database Systems*,
 * 1984.)
 *
 * Invariant: `synced <= writes`, and recovery yields the value of write number `synced` or of a later one.
 */
export class Journal {
  readonly #path: string;
  readonly #options: JournalOptions;
  #fault: DiskFault | null = null;
  #file: number;
  #size: number;
  #contentSize = 0;
  #onDisk: unknown = null;
  #latest: unknown;
  #writes = 0;
  #synced = 0;
  #isBusy = false;

  /** Recovers the stored value. A record truncated by a crash was never acknowledged, so it is dropped. */
  constructor(path: string, options: JournalOptions) {
    this.#path = path;
    this.#options = options;
    this.#latest = read(path);
    this.#file = -1;
    this.#size = 0;
    this.#rewrite(this.#latest);
  }

  /** Null for an empty disk. */
  get value(): unknown {
    return this.#latest;
  }

  /** The number of writes so far, of which the first `synced` are durable. */
  get writes(): number {
    return this.#writes;
  }

  get synced(): number {
    return this.#synced;
  }

  /** Injects a disk fault for the rest of this process's life. */
  set fault(fault: DiskFault) {
    this.#fault = fault;
  }

  write(value: unknown): void {
    this.#latest = value;
    this.#writes++;
    if (this.#isBusy) return;
    this.#isBusy = true;
    // Defer the flush, so that messages which have already arrived share the same sync.
    setImmediate(() => void this.#flush().catch(this.#options.onError));
  }

  async #flush(): Promise<void> {
    while (this.#synced < this.#writes) {
      const [value, writes] = [this.#latest, this.#writes];
      const delta = deltaBetween(this.#onDisk, value);
      if (delta !== null) await this.#append(recordOf(delta), value);
      this.#onDisk = value;
      this.#synced = writes;
      this.#options.onSynced(writes);
    }
    this.#isBusy = false;
  }

  async #append(record: Buffer, value: unknown): Promise<void> {
    if (this.#fault === "is full") throw new JournalFull("The journal has reached its quota.");
    if (this.#fault === "stalls") {
      this.#options.onStalled?.();
      return new Promise(() => {});
    }
    if (this.#size > Math.max(rewriteAfterBytes, 4 * this.#contentSize)) return this.#rewrite(value);
    // Only the sync needs to be asynchronous. Unlike `writeSync`, `writeFileSync` retries after a partial write.
    writeFileSync(this.#file, record);
    await syncData(this.#file);
    this.#size += record.length;
  }

  /**
   * Compacts the journal into a single record. The replacement is atomic, so a crash leaves either the old file or the
   * new one.
   */
  #rewrite(value: unknown): void {
    const record = recordOf({ to: value });
    const next = openSync(`${this.#path}.next`, "w");
    writeFileSync(next, record);
    fdatasyncSync(next);
    if (this.#file >= 0) closeSync(this.#file);
    // Windows cannot rename an open file.
    closeSync(next);
    withRetries(() => renameSync(`${this.#path}.next`, this.#path));
    syncFolder(dirname(this.#path));
    this.#file = openSync(this.#path, "a");
    this.#onDisk = value;
    this.#contentSize = record.length;
    this.#size = record.length;
  }
}

/** Makes a rename durable. Windows cannot sync folders, and relies on the file system's own journal instead. */
function syncFolder(path: string): void {
  if (process.platform === "win32") return;
  const folder = openSync(path, "r");
  fsyncSync(folder);
  closeSync(folder);
}

function recordOf(delta: Delta): Buffer {
  const text = Buffer.from(JSON.stringify(delta));
  const header = Buffer.allocUnsafe(8);
  header.writeUInt32BE(text.length);
  header.writeUInt32BE(crc32(text), 4);
  return Buffer.concat([header, text]);
}

function read(path: string): unknown {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
  let value: unknown = null;
  for (let at = 0; at + 8 <= bytes.length;) {
    const text = bytes.subarray(at + 8, at + 8 + bytes.readUInt32BE(at));
    if (text.length < bytes.readUInt32BE(at) || crc32(text) !== bytes.readUInt32BE(at + 4)) break;
    value = withDelta(value, JSON.parse(text.toString()) as Delta);
    at += 8 + text.length;
  }
  return value;
}
