/** Every file that a user can choose or edit is read through this module or read-sync.ts, which enforce its limits. */
import { open, stat, type FileHandle } from "node:fs/promises";
import { asAccessError, retryWhileLocked } from "./access.ts";
import { fileLimits, isNotFound, requireJsonLimits, tooLarge, type FileLimit } from "./limits.ts";
import { checkFileSize } from "./read-sync.ts";
import { decodeText, withUnixLineEnds } from "./text.ts";

/**
 * Reads a text file, detecting its encoding and normalising line breaks to `\n`.
 *
 * @throws LimitError, AccessError
 */
export async function readText(path: string, limit: FileLimit = fileLimits.text): Promise<string> {
  return withUnixLineEnds(decodeText(await readBytes(path, limit)).text);
}

/**
 * Reads a text file that we keep between runs, or returns null if there is none yet. A caller that replaces damaged files
 * must let an AccessError through, because nothing is known about a file that has not been read.
 *
 * @throws LimitError, AccessError
 */
export async function readStored(path: string, limit?: FileLimit): Promise<string | null> {
  return readText(path, limit).catch((error: unknown) => {
    if (isNotFound(error)) return null;
    throw error;
  });
}

/**
 * Reads a text file and checks that it is safe to parse as JSON.
 *
 * @throws LimitError, AccessError
 */
export async function readJsonText(path: string, limit: FileLimit = fileLimits.text): Promise<string> {
  const text = await readText(path, limit);
  requireJsonLimits(path, text, limit);
  return text;
}

/**
 * Reads a file unless it exceeds the limit. Retries briefly if another program has locked it.
 *
 * @param checkStart receives the first bytes, and may throw to avoid reading the rest of a large file of the wrong
 * type.
 * @throws LimitError, AccessError
 */
export async function readBytes(
  path: string,
  limit: FileLimit,
  checkStart?: (start: Buffer) => void,
): Promise<Buffer> {
  return retryWhileLocked(() => readOnce(path, limit, checkStart)).catch((error: unknown) => {
    throw asAccessError(path, "read", error);
  });
}

async function readOnce(
  path: string,
  limit: FileLimit,
  checkStart?: (start: Buffer) => void,
): Promise<Buffer> {
  // Check before opening, because opening a pipe blocks until there is a writer.
  const size = checkFileSize(path, await stat(path), limit);
  await using file = await open(path);
  // Allocate one byte more than the expected size, so that a partly filled buffer signals the end of the file. A pipe has
  // no size and a file may grow, so we also count the bytes against the limit as we read them.
  let buffer = Buffer.allocUnsafe(size + 1);
  let length = 0;
  if (checkStart !== undefined) {
    buffer = Buffer.allocUnsafe(Math.max(buffer.length, startBytes));
    length = await fill(file, buffer.subarray(0, startBytes));
    checkStart(buffer.subarray(0, length));
  }
  const chunks: Buffer[] = [];
  for (let total = 0; ; total += length, length = 0) {
    length += await fill(file, buffer.subarray(length));
    if (total + length > limit.bytes) throw tooLarge(path, limit);
    if (length < buffer.length) {
      const last = buffer.subarray(0, length);
      return chunks.length === 0 ? last : Buffer.concat([...chunks, last]);
    }
    chunks.push(buffer);
    buffer = Buffer.allocUnsafe(chunkBytes);
  }
}

const startBytes = 4_096;
const chunkBytes = 2 ** 20;

/** Reads until the buffer is full or the file ends, and returns the number of bytes. */
async function fill(file: FileHandle, buffer: Buffer): Promise<number> {
  let length = 0;
  while (length < buffer.length) {
    const { bytesRead } = await file.read(buffer.subarray(length));
    if (bytesRead === 0) break;
    length += bytesRead;
  }
  return length;
}
