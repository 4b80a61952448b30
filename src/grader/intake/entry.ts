/** The files of a submission: which ones count, what type they are, and how their text is read. */
import { createHash } from "node:crypto";
import { extname } from "node:path";
import { decodeText, decodingNote } from "../../platform/files/index.ts";
import type { SubmittedFile } from "../class/schema.ts";
import type { NotebookProgram } from "../prepare/notebook-program.ts";

/** A file in a folder or an archive, not read yet. */
export interface Entry {
  /** Relative to the root of the folder or archive, with `/` as separator. */
  readonly path: string;
  readonly kind: "file" | "link" | "other";
  /** In a zip file, when the file was last changed, in milliseconds. */
  readonly modified?: number;
  /** Returns up to `maxBytes` + 1 bytes; the additional byte shows that the file is too large. */
  read(maxBytes: number): Promise<Uint8Array>;
}

/** A problem with a submission, as a sentence for the report. Other submissions are still graded. */
export class IntakeProblem extends Error {
  override readonly name = "IntakeProblem";
}

/** Files of tools and operating systems, which are often large and never part of a submission; in lower case. */
const skipped: ReadonlySet<string> = new Set([
  "node_modules",
  ".git",
  ".github",
  "dist",
  "__macosx",
  ".ds_store",
  ".appledouble",
  ".trashes",
  ".spotlight-v100",
  ".fseventsd",
  "icon\r",
  "thumbs.db",
  "ehthumbs.db",
  "desktop.ini",
  "$recycle.bin",
  "system volume information",
  ".ipynb_checkpoints",
]);

/** Office and LibreOffice lock files, macOS resource forks, and Windows alternate data streams. */
const skippedForms = /^(?:\._|~\$|\.~lock\.)|^(?:eh)?thumbs\.db:|:zone\.identifier$/i;

const isToolFile = (name: string): boolean => skipped.has(name.toLowerCase()) || skippedForms.test(name);

/** Whether a path is skipped, because of its own name or that of a folder above it. */
export const isSkipped = (path: string): boolean => path.split("/").some(isToolFile);

/** The maximum number of entries for one student, not counting skipped ones. No real submission comes close. */
export const maxEntries = 5_000;

export const tooMany = (): IntakeProblem =>
  new IntakeProblem(`It contains more than ${maxEntries} files and folders. Submit only the exercises.`);

/** Returns up to `maxBytes` + 1 bytes of a stream, and does not unpack the rest. */
export async function firstBytes(stream: AsyncIterable<Uint8Array>, maxBytes: number): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let length = 0;
  for await (const chunk of stream) {
    chunks.push(chunk);
    length += chunk.length;
    if (length > maxBytes) break;
  }
  return Buffer.concat(chunks).subarray(0, maxBytes + 1);
}

type ArchiveFormat = "zip" | "tar" | "gzip" | "other";

const signatures: readonly (readonly [start: string, name: string, format: ArchiveFormat])[] = [
  ["PK\u0003\u0004", "a zip file", "zip"],
  ["PK\u0005\u0006", "a zip file", "zip"],
  ["\u001F\u008B", "a gzip file", "gzip"],
  ["Rar!", "a RAR archive", "other"],
  ["7z\u00BC\u00AF", "a 7z archive", "other"],
  ["BZh", "a bzip2 file", "other"],
  ["\u00FD7zXZ", "an xz file", "other"],
  ["(\u00B5/\u00FD", "a zstd file", "other"],
];

const latin = (bytes: Uint8Array): string => Buffer.from(bytes.subarray(0, 512)).toString("latin1");

/** Identifies an archive by its magic number, because people rename archives. Returns null for any other file. */
export function archiveFormat(
  bytes: Uint8Array,
): { readonly name: string; readonly format: ArchiveFormat } | null {
  const start = latin(bytes);
  const [, name, format] = signatures.find(([signature]) => start.startsWith(signature)) ?? [];
  if (name !== undefined && format !== undefined) return { name, format };
  return start.slice(257, 262) === "ustar" ? { name: "a tar file", format: "tar" } : null;
}

/** Describes a file's format if its first bytes show that it is not plain text, and otherwise returns null. */
function formatOtherThanText(bytes: Uint8Array): string | null {
  const start = latin(bytes);
  if (start.startsWith("{\\rtf")) return "a rich text document (RTF)";
  if (start.startsWith("%PDF-")) return "a PDF document";
  if (start.startsWith("PK\u0003\u0004")) return "a zip file or an Office document";
  return archiveFormat(bytes)?.name ?? null;
}

type Kinds = readonly (readonly [endings: string, name: string])[];

const documents: Kinds = [
  ["doc docx docm", "a Word document"],
  ["rtf rtfd", "a rich text document (RTF)"],
  ["odt", "an OpenDocument text"],
  ["pages", "a Pages document"],
  ["pdf", "a PDF document"],
  ["xls xlsx csv ods numbers", "a spreadsheet"],
  ["ppt pptx odp key", "a presentation"],
  ["png jpg jpeg gif heic webp bmp tif tiff svg", "a picture"],
  ["mp3 m4a wav mp4 mov webm", "a recording"],
];

/** These may lead to a solution elsewhere. */
const pointers: Kinds = [
  ["gdoc gslides gsheet", "a link to Google Drive"],
  ["lnk url webloc desktop", "a link"],
  ["html htm", "a web page without a program"],
];

/** Describes a file's type from its extension, or returns null if the extension is unknown. */
export const describeByExtension = (path: string): string | null =>
  kindAmong([...documents, ...pointers], path);

/** Whether the extension is that of a file for people to read, watch or hear. */
export const isDocument = (path: string): boolean => kindAmong(documents, path) !== null;

function kindAmong(kinds: Kinds, path: string): string | null {
  const extension = extname(path).slice(1).toLowerCase();
  return kinds.find(([endings]) => endings.split(" ").includes(extension))?.[1] ?? null;
}

/** The largest accepted file, in bytes; several times the largest solution. */
export const maxSourceBytes = 64 * 1024;

export interface Text {
  readonly text: string;
  /** How it was found or decoded, if that needed a guess. */
  readonly note?: string;
  readonly file?: SubmittedFile;
  /** If the file is a notebook, how the program was assembled from its cells. */
  readonly notebook?: Pick<NotebookProgram, "lines" | "choices">;
}

/**
 * Reads a text file in the encodings of common editors. @throws IntakeProblem if it is not a small text
 * file.
 */
export async function textOf(entry: Entry, maxBytes = maxSourceBytes): Promise<Text> {
  const { path, kind } = entry;
  if (kind === "link") throw new IntakeProblem(`${path} is a link. Submit the file itself.`);
  if (kind === "other") throw new IntakeProblem(`${path} is not a regular file.`);
  const bytes = await entry.read(2 * maxBytes);
  const format = formatOtherThanText(bytes);
  if (format !== null)
    throw new IntakeProblem(`${path} is ${format}, not a text file. Save the program as plain text.`);
  const decoded = decodeText(bytes);
  if (bytes.length > maxBytes && (bytes.length > 2 * maxBytes || decoded.text.length > maxBytes))
    throw new IntakeProblem(`${path} is larger than ${maxBytes / 1024} KB.`);
  const text = decoded.text.replace(endMarks, "");
  if (text.trim() === "") throw new IntakeProblem(`${path} is empty.`);
  if (controls.test(text)) throw new IntakeProblem(`${path} is not a text file.`);
  const note = decodingNote(decoded, path);
  const sha256 = createHash("sha256").update(bytes).digest("hex");
  return { text, ...(note !== null && { note }), file: { path, size: bytes.length, sha256 } };
}

/** Catches a problem with a file that need not be readable, because the inventory reports it if it stays unused. */
export function asUnreadable(error: unknown): null {
  if (error instanceof IntakeProblem || (error as NodeJS.ErrnoException).code === "EACCES") return null;
  throw error;
}

/** Control characters other than white space, which text files do not contain. */
const controls = /[^\P{Cc}\t\n\v\f\r]/u;

/** NUL bytes and the DOS end-of-file mark, which old editors and damaged disks append to a text file. */
const endMarks = /[^\P{Cc}\t\n\v\f\r]+$/u;
