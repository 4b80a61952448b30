import { constants, type Dirent } from "node:fs";
import { open, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { entriesOfTar, entriesOfZip } from "./archives.ts";
import { IntakeProblem, isSkipped, maxEntries, tooMany, archiveFormat, type Entry } from "./entry.ts";
import { isArchive, isTar, isWorkFile, isZip } from "./naming.ts";
import { holdsWork, solutionsInWorkFile } from "./work-file.ts";
import type { SubmissionTime } from "../class/schema.ts";
import { retryWhileLocked } from "../../platform/files/index.ts";

/** A submission: a folder, an archive or a file. */
export interface Part {
  readonly path: string;
  /** A path within the archive. Nested archives count as folders: `moodle/Asha Rao_4711_assignsubmission_file`. */
  readonly within?: string;
  readonly handedIn?: SubmissionTime;
  /** The student, if the platform's metadata names them. */
  readonly student?: string;
  readonly email?: string;
  /** Set if its download is one of several numbered copies. */
  readonly copy?: Copy;
}

/** One of several downloads whose names differ only in the number that a browser adds. */
export interface Copy {
  /** The path without such numbers. */
  readonly series: string;
  /** 0 for the download without a number. */
  readonly number: number;
  /** When it was made, in milliseconds. */
  readonly modified: number;
}

/** Larger than for programs, since a notebook contains text and may contain images. */
export const maxNotebookBytes = 8 * 2 ** 20;

/** A nested archive has to be read into memory, so its size is limited. */
const maxArchiveBytes = 32 * 2 ** 20;
const maxArchiveDepth = 2;

/** A tar file is unpacked into memory. */
const maxTarBytes = { student: 64 * 2 ** 20, download: 512 * 2 ** 20 };

/**
 * All files of a submission.
 *
 * @param options - `isFlat` lists what may be a whole class: it does not open nested archives, or limit an archive to one
 * student's size.
 * @throws IntakeProblem
 */
export async function contentsOf(
  { path, within }: Part,
  { isFlat = false }: { readonly isFlat?: boolean } = {},
): Promise<readonly Entry[]> {
  const entries =
    within === undefined
      ? await openPath(path, isFlat ? maxTarBytes.download : maxTarBytes.student)
      : await entriesWithin(path, within);
  return isFlat ? entries : unpackNested(entries, 1);
}

/** The entries under a path in an archive. Only the nested archives that contain that path are unpacked. */
async function entriesWithin(archive: string, within: string): Promise<readonly Entry[]> {
  const { size, ctimeMs, ino } = await stat(archive);
  let key = [archive, size, ctimeMs, ino].join("\n");
  let entries = await listedOnce(key, () => openPath(archive, maxTarBytes.download));
  for (;;) {
    const found = entriesUnder(within, entries);
    if (found.length > 0) return found;
    const around = entries.find(
      ({ path, kind }) =>
        kind === "file" && isArchive(path) && `${within}/`.startsWith(`${unpackedName(path)}/`),
    );
    if (around === undefined) return [];
    key += `\n${around.path}`;
    entries = await listedOnce(key, () => unpackEntries(around));
  }
}

/** The entries of recent archives, least recently used first. Listing a download for each student would take quadratic time. */
const listings = new Map<string, Promise<readonly Entry[]>>();
const maxListings = 4;

function listedOnce(key: string, list: () => Promise<readonly Entry[]>): Promise<readonly Entry[]> {
  const entries = listings.get(key) ?? list();
  listings.delete(key);
  listings.set(key, entries);
  if (listings.size > maxListings) listings.delete(listings.keys().next().value!);
  return entries;
}

async function openPath(path: string, maxUnpackedBytes: number): Promise<readonly Entry[]> {
  const info = await stat(path);
  if (info.isDirectory()) return entriesOfFolder(path);
  if (!info.isFile()) throw new IntakeProblem(`${basename(path)} is not a regular file.`);
  if (isArchive(path)) return openArchive(path, basename(path), await readFirst(path, 512), maxUnpackedBytes);
  return [{ path: basename(path), kind: "file", read: (maxBytes) => readFirst(path, maxBytes) }];
}

/** @param first the first bytes, which determine the format regardless of the file's name. */
async function openArchive(
  archive: string | Buffer,
  name: string,
  first: Uint8Array,
  maxUnpackedBytes: number,
): Promise<readonly Entry[]> {
  if (first.length === 0) throw new IntakeProblem(`${name} is empty.`);
  const found = archiveFormat(first);
  if (found?.format === "zip" || (found === null && isZip(name))) return entriesOfZip(archive);
  if (found?.format === "other" || (found === null && !isTar(name))) {
    const kind = found === null ? "" : `is ${found.name}, which `;
    throw new IntakeProblem(`${name} ${kind}cannot be opened. Submit a zip file.`);
  }
  const options = { isZipped: found?.format === "gzip", keep: maxArchiveBytes, maxUnpackedBytes };
  try {
    return await entriesOfTar(archive, options);
  } catch (error) {
    if (isTar(name) || !(error instanceof IntakeProblem)) throw error;
    throw new IntakeProblem(`${name} does not contain a tar file. Submit a zip file.`, { cause: error });
  }
}

/** Selects the entries under the path `within` and makes their paths relative to it. If it is a file, selects only that file. */
function entriesUnder(within: string, entries: readonly Entry[]): readonly Entry[] {
  return entries.flatMap((entry) => {
    if (entry.path === within) return [{ ...entry, path: basename(within) }];
    return entry.path.startsWith(`${within}/`)
      ? [{ ...entry, path: entry.path.slice(within.length + 1) }]
      : [];
  });
}

/** The name of the folder into which an archive is unpacked. */
export const unpackedName = (path: string): string =>
  isArchive(path) ? path.replace(/\.(?:tar\.)?[^/.]*$/i, "") : path;

/** Opens work files and nested archives: students zip a folder, and platforms zip it again. */
async function unpackNested(entries: readonly Entry[], depth: number): Promise<readonly Entry[]> {
  const found: Entry[] = [];
  for (const entry of entries) {
    const isPacked = entry.kind === "file" && (isArchive(entry.path) || (await holdsWork(entry)));
    found.push(...(isPacked ? await unpackArchive(entry, depth) : [entry]));
    if (found.length > maxEntries) throw tooMany();
  }
  return found;
}

async function unpackArchive(archive: Entry, depth: number): Promise<readonly Entry[]> {
  const { path } = archive;
  if (depth > maxArchiveDepth)
    return [brokenEntry(archive, `${path} is nested in too many archives. Submit a single archive.`)];
  try {
    const entries = await unpackEntries(archive);
    return isArchive(path) ? await unpackNested(entries, depth + 1) : entries;
  } catch (error) {
    if (!(error instanceof IntakeProblem)) throw error;
    return [
      brokenEntry(archive, error.message.startsWith(path) ? error.message : `${path}: ${error.message}`),
    ];
  }
}

/** The files in a nested archive, with the name of the archive as their folder. @throws IntakeProblem */
async function unpackEntries(archive: Entry): Promise<readonly Entry[]> {
  const { path } = archive;
  const content = Buffer.from(await archive.read(maxArchiveBytes));
  if (content.length > maxArchiveBytes)
    throw new IntakeProblem(`${path} is larger than ${maxArchiveBytes / 2 ** 20} MB.`);
  if (!isArchive(path)) return solutionsInWorkFile(archive, content);
  const entries = await openArchive(content, path, content, maxTarBytes.student);
  return entries
    .filter((entry) => !isSkipped(entry.path))
    .map((entry) => ({ ...entry, path: `${unpackedName(path)}/${entry.path}` }));
}

/** An entry for an unreadable archive, which is reported only if there is no solution beside it. */
const brokenEntry = (archive: Entry, message: string): Entry => ({
  ...archive,
  kind: "other",
  read: () => Promise.reject(new IntakeProblem(message)),
});

/** Why a submitted archive cannot be read; null if there is no such archive. */
export async function findArchiveProblem(entries: readonly Entry[]): Promise<string | null> {
  const archive = entries.find(({ path }) => isArchive(path) || isWorkFile(path));
  if (archive === undefined) return null;
  try {
    await archive.read(1);
    return null;
  } catch (error) {
    if (error instanceof IntakeProblem) return error.message;
    throw error;
  }
}

/** All files in a folder and its subfolders. Links are listed but not followed. */
async function entriesOfFolder(root: string): Promise<readonly Entry[]> {
  const found: Entry[] = [];
  let folders = 0;
  const visit = async (folder: string, entriesUnder: string): Promise<void> => {
    if (++folders > maxEntries) throw tooMany();
    const entries = await readdir(folder, { withFileTypes: true });
    // The order of readdir depends on the file system; the report must not.
    for (const entry of entries.sort((a, b) => (a.name < b.name ? -1 : 1))) {
      if (found.length >= maxEntries) throw tooMany();
      const path = entriesUnder === "" ? entry.name : `${entriesUnder}/${entry.name}`;
      const fullPath = join(folder, entry.name);
      if (!entry.isDirectory())
        found.push({ path, kind: kindOf(entry), read: (maxBytes) => readFirst(fullPath, maxBytes) });
      else if (!isSkipped(entry.name)) await visit(fullPath, path);
    }
  };
  await visit(root, "");
  return found;
}

function kindOf(entry: Dirent): Entry["kind"] {
  if (entry.isSymbolicLink()) return "link";
  return entry.isFile() ? "file" : "other";
}

/** Reads only regular files: a pipe could block forever, and a link could lead out of the submission. */
async function readFirst(path: string, maxBytes: number): Promise<Uint8Array> {
  const { O_RDONLY, O_NOFOLLOW, O_NONBLOCK } = constants;
  await using file = await retryWhileLocked(() =>
    open(path, O_RDONLY | (O_NOFOLLOW ?? 0) | (O_NONBLOCK ?? 0)),
  );
  const info = await file.stat();
  if (!info.isFile()) throw new IntakeProblem(`${basename(path)} is not a regular file.`);
  const length = Math.min(info.size, maxBytes) + 1;
  const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, 0);
  return buffer.subarray(0, bytesRead);
}
