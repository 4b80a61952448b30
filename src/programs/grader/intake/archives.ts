import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { extract, type Header } from "tar-stream";
import { fromBufferPromise, openPromise, type Entry as ZipEntry, type ZipFile } from "yauzl";
import {
  firstBytes,
  IntakeProblem,
  isSkipped,
  maxEntries,
  tooMany,
  type Entry,
  type Contents,
} from "./entry.ts";

/** The maximum unpacked size, which guards against decompression bombs. */
const maxUnpackedBytes = 64 * 2 ** 20;

export interface TarOptions {
  readonly isZipped: boolean;
  /** The number of bytes to keep from each file. */
  readonly keep: number;
}

/**
 * Reads a tar file. It has no table of contents, so all entries are read in one pass and the start of each file is
 * kept.
 *
 * @param tar its path, or its contents if it is nested in another archive.
 */
export async function entriesOfTar(
  tar: string | Uint8Array,
  { isZipped, keep }: TarOptions,
): Promise<readonly Entry[]> {
  const found: Entry[] = [];
  const archive = extract();
  const read = async (): Promise<void> => {
    for await (const entry of archive) {
      if (found.length >= maxEntries) throw tooMany();
      const { name: path, type } = entry.header;
      const isListed = !isSkipped(path) && type !== "directory";
      const kind = kindOf(type);
      const isKept = isListed && kind === "file";
      const bytes = isKept ? await firstBytes(entry as AsyncIterable<Uint8Array>, keep) : new Uint8Array();
      entry.resume();
      if (isListed) found.push({ path, kind, read: async (maxBytes) => bytes.subarray(0, maxBytes + 1) });
    }
  };
  let unpacked = 0;
  async function* limitSize(chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
    for await (const chunk of chunks) {
      unpacked += chunk.length;
      if (unpacked > maxUnpackedBytes)
        throw new IntakeProblem(
          `It unpacks to more than ${maxUnpackedBytes / 2 ** 20} MB. Submit only the exercises.`,
        );
      yield chunk;
    }
  }
  const unzip = isZipped ? [createGunzip()] : [];
  const source = typeof tar === "string" ? createReadStream(tar) : Readable.from([tar]);
  await orIntakeProblem("tar", () =>
    Promise.all([read(), pipeline([source, ...unzip, limitSize, archive] as never)]),
  );
  return found;
}

function kindOf(type: Header["type"]): Entry["kind"] {
  if (type === "symlink" || type === "link") return "link";
  return type === "file" || type === "contiguous-file" ? "file" : "other";
}

/**
 * Reads the table of contents of a zip file. Files are unpacked on request.
 *
 * @throws IntakeProblem if it is damaged, or if it contains an absolute path or `..`, which the library checks.
 */
export async function openZip(archive: string | Buffer): Promise<Contents> {
  return orIntakeProblem("zip", async () => {
    const options = { autoClose: false, lazyEntries: true };
    const zip = await (typeof archive === "string"
      ? openPromise(archive, options)
      : fromBufferPromise(archive, options));
    try {
      return { entries: await contents(zip), close: () => zip.close() };
    } catch (error) {
      zip.close();
      throw error;
    }
  });
}

/** The limit on entries including skipped ones, of which a zip of a whole checkout has tens of thousands. */
const maxListedEntries = 200_000;

async function contents(zip: ZipFile): Promise<readonly Entry[]> {
  const found: Entry[] = [];
  let count = 0;
  for await (const entry of zip.eachEntry()) {
    if (++count > maxListedEntries) throw tooMany();
    const path = nameOf(entry);
    if (isSkipped(path)) continue;
    if (found.length >= maxEntries) throw tooMany();
    if (!path.endsWith("/")) found.push(asEntry(zip, entry, path));
  }
  return found;
}

/** macOS writes UTF-8 names without setting the flag for that, so the library would decode them as code page 437. */
function nameOf({ fileName, fileNameRaw }: ZipEntry): string {
  if (/^\p{ASCII}*$/u.test(fileName)) return fileName;
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(fileNameRaw).replaceAll("\\", "/");
  } catch {
    return fileName;
  }
}

function asEntry(zip: ZipFile, entry: ZipEntry, path: string): Entry {
  return {
    path,
    kind: zipKindOf(entry),
    read: (maxBytes) => {
      if (entry.isEncrypted()) throw new IntakeProblem(`${path} is encrypted.`);
      return orIntakeProblem("zip", async () => firstBytes(await zip.openReadStreamPromise(entry), maxBytes));
    },
  };
}

/** On Unix, the upper half of the attributes holds the file mode. */
function zipKindOf({ externalFileAttributes, versionMadeBy }: ZipEntry): Entry["kind"] {
  const isUnix = versionMadeBy >>> 8 === 3;
  const type = (externalFileAttributes >>> 16) & 0o170000;
  if (!isUnix || type === 0 || type === 0o100000) return "file";
  return type === 0o120000 ? "link" : "other";
}

/** Converts the archive library's errors into an IntakeProblem. */
async function orIntakeProblem<T>(format: "tar" | "zip", work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof IntakeProblem || !(error instanceof Error)) throw error;
    const message = `The ${format} file is damaged, or not a ${format} file: ${error.message}.`;
    throw new IntakeProblem(message, { cause: error });
  }
}
