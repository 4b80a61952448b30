import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { extract, type Header } from "tar-stream";
import { fromBufferPromise, openPromise, type Entry as ZipEntry, type ZipFile } from "yauzl";
import { firstBytes, IntakeProblem, isSkipped, type Entry } from "./entry.ts";
import { isSystemError } from "../../platform/files/index.ts";

/** The limit on an archive's entries, which may be those of a whole class. Skipped ones count too. */
const maxListedEntries = 200_000;

const advice = "Submit only the exercises or, if it holds a whole class, unpack it.";

const tooMany = (): IntakeProblem =>
  new IntakeProblem(`It contains more than ${maxListedEntries} files and folders. ${advice}`);

export interface TarOptions {
  /** Guards against decompression bombs. */
  readonly maxUnpackedBytes: number;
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
  { isZipped, keep, maxUnpackedBytes }: TarOptions,
): Promise<readonly Entry[]> {
  const found: Entry[] = [];
  const archive = extract();
  const read = async (): Promise<void> => {
    let count = 0;
    for await (const entry of archive) {
      if (++count > maxListedEntries) throw tooMany();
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
        throw new IntakeProblem(`It unpacks to more than ${maxUnpackedBytes / 2 ** 20} MB. ${advice}`);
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
export function entriesOfZip(archive: string | Buffer): Promise<readonly Entry[]> {
  return withZip(archive, async (zip) => {
    if (zip.entryCount > maxListedEntries) throw tooMany();
    const found: Entry[] = [];
    for await (const entry of zip.eachEntry()) {
      const path = nameOf(entry);
      if (!isSkipped(path) && !path.endsWith("/")) found.push(asEntry(archive, entry, path));
    }
    return found;
  });
}

/** Opening a zip file reads only its end, so it is opened for each use, and its entries hold no file descriptor. */
function withZip<T>(archive: string | Buffer, use: (zip: ZipFile) => Promise<T>): Promise<T> {
  return orIntakeProblem("zip", async () => {
    const options = { autoClose: false, lazyEntries: true };
    const zip = await (typeof archive === "string"
      ? openPromise(archive, options)
      : fromBufferPromise(archive, options));
    return use(zip).finally(() => zip.close());
  });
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

function asEntry(archive: string | Buffer, entry: ZipEntry, path: string): Entry {
  return {
    path,
    kind: zipKindOf(entry),
    modified: entry.getLastModDate().getTime(),
    read: async (maxBytes) => {
      if (entry.isEncrypted()) throw new IntakeProblem(`${path} is encrypted.`);
      return withZip(archive, async (zip) => firstBytes(await zip.openReadStreamPromise(entry), maxBytes));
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
    if (error instanceof IntakeProblem || isSystemError(error) || !(error instanceof Error)) throw error;
    const message = `The ${format} file is damaged, or not a ${format} file: ${error.message}.`;
    throw new IntakeProblem(message, { cause: error });
  }
}
