import * as fs from "node:fs";
import { infoOf, type FileInfo } from "./files.ts";
import { denoErrors, asAsync } from "./wrappers.ts";

export interface OpenOptions {
  /** Default: true, unless the file is opened for writing. */
  readonly read?: boolean;
  readonly write?: boolean;
  /** Writes at the end of the file. */
  readonly append?: boolean;
  /** Truncates the file to length 0. */
  readonly truncate?: boolean;
  /** Creates the file if it does not exist. */
  readonly create?: boolean;
  /** Fails if the file exists. */
  readonly createNew?: boolean;
  readonly mode?: number;
}

export const SeekMode = { Start: 0, Current: 1, End: 2 } as const;

/** `Deno.FsFile`: an open file with a current position for reads and writes. */
export class FsFile implements Disposable {
  readonly #descriptor: number;
  readonly #isAppending: boolean;
  #position = 0;
  #isOpen = true;

  constructor(descriptor: number, isAppending: boolean) {
    this.#descriptor = descriptor;
    this.#isAppending = isAppending;
  }

  /** Reads into `bytes`. Returns the number of bytes read, or null at the end of the file. */
  readSync(bytes: Uint8Array): number | null {
    const count = fs.readSync(this.#descriptor, bytes, 0, bytes.length, this.#position);
    this.#position += count;
    return count === 0 && bytes.length > 0 ? null : count;
  }

  async read(bytes: Uint8Array): Promise<number | null> {
    return this.readSync(bytes);
  }

  /** Returns the number of bytes written. */
  writeSync(bytes: Uint8Array): number {
    const position = this.#isAppending ? null : this.#position;
    const count = fs.writeSync(this.#descriptor, bytes, 0, bytes.length, position);
    this.#position += count;
    return count;
  }

  async write(bytes: Uint8Array): Promise<number> {
    return this.writeSync(bytes);
  }

  /** Moves the current position, and returns the new one. */
  seekSync(offset: number | bigint, whence: number = SeekMode.Start): number {
    const starts = [0, this.#position, whence === SeekMode.End ? this.statSync().size : 0];
    this.#position = (starts[whence] ?? 0) + Number(offset);
    return this.#position;
  }

  async seek(offset: number | bigint, whence?: number): Promise<number> {
    return this.seekSync(offset, whence);
  }

  statSync(): FileInfo {
    return infoOf(fs.fstatSync(this.#descriptor));
  }

  async stat(): Promise<FileInfo> {
    return this.statSync();
  }

  truncateSync(length = 0): void {
    fs.ftruncateSync(this.#descriptor, length);
  }

  async truncate(length?: number): Promise<void> {
    this.truncateSync(length);
  }

  /** A stream of the rest of the file, which closes the file when it ends. */
  get readable(): ReadableStream<Uint8Array<ArrayBuffer>> {
    return new ReadableStream({
      pull: (controller) => {
        const bytes = new Uint8Array(chunkBytes);
        const count = this.readSync(bytes);
        if (count !== null) controller.enqueue(bytes.subarray(0, count));
        else {
          this.close();
          controller.close();
        }
      },
      cancel: () => this.close(),
    });
  }

  /** A stream that writes to the file. Closing the stream closes the file. */
  get writable(): WritableStream<Uint8Array> {
    return new WritableStream({
      write: (bytes) => {
        for (let position = 0; position < bytes.length;) position += this.writeSync(bytes.subarray(position));
      },
      close: () => this.close(),
      abort: () => this.close(),
    });
  }

  isTerminal(): boolean {
    return false;
  }

  close(): void {
    if (this.#isOpen) fs.closeSync(this.#descriptor);
    this.#isOpen = false;
  }

  [Symbol.dispose](): void {
    this.close();
  }
}

const chunkBytes = 64 * 1024;

export const openSync = denoErrors((path: string | URL, options: OpenOptions = {}): FsFile => {
  const { write = false, append = false, truncate = false, create = false, createNew = false } = options;
  const isWritable = write || append;
  const { read = !isWritable, mode } = options;
  const { O_RDONLY, O_WRONLY, O_RDWR, O_APPEND, O_TRUNC, O_CREAT, O_EXCL } = fs.constants;
  const access = isWritable ? (read ? O_RDWR : O_WRONLY) : O_RDONLY;
  const creation = createNew ? O_CREAT | O_EXCL : create ? O_CREAT : 0;
  const flags = access | creation | (append ? O_APPEND : 0) | (truncate ? O_TRUNC : 0);
  return new FsFile(fs.openSync(path, flags, mode), append);
});
export const open = asAsync(openSync);

/** Creates or truncates a file, and opens it for reading and writing. */
export const createSync = (path: string | URL): FsFile =>
  openSync(path, { read: true, write: true, truncate: true, create: true });
export const create = asAsync(createSync);
