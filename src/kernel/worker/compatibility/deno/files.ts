// Deno's file system API for whole files and folders, implemented with `node:fs`.
import { randomUUID } from "node:crypto";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { denoErrors, asAsync } from "./wrappers.ts";

type Path = string | URL;

export interface WriteFileOptions {
  /** Appends to the file instead of overwriting it. */
  readonly append?: boolean;
  /** Whether to create the file if it does not exist. Default: true. */
  readonly create?: boolean;
  /** Fails if the file exists. */
  readonly createNew?: boolean;
  readonly mode?: number;
  readonly signal?: AbortSignal;
}

export interface ReadFileOptions {
  readonly signal?: AbortSignal;
}

export const readTextFile = denoErrors(async (path: Path, options: ReadFileOptions = {}) =>
  fs.promises.readFile(path, { ...options, encoding: "utf8" }),
);
export const readTextFileSync = denoErrors((path: Path) => fs.readFileSync(path, "utf8"));
export const readFile = denoErrors(
  async (path: Path, options: ReadFileOptions = {}) =>
    new Uint8Array(await fs.promises.readFile(path, options)),
);
export const readFileSync = denoErrors((path: Path) => new Uint8Array(fs.readFileSync(path)));

export const writeTextFile = denoErrors(writeData<string>);
export const writeTextFileSync = denoErrors(writeDataSync);
export const writeFile = denoErrors(writeData<Uint8Array>);
export const writeFileSync = denoErrors(writeDataSync);

async function writeData<Data extends string | Uint8Array>(
  path: Path,
  data: Data | ReadableStream<Data>,
  options: WriteFileOptions = {},
): Promise<void> {
  await fs.promises.writeFile(path, data, { ...writeFlags(options), signal: options.signal });
}

function writeDataSync(path: Path, data: string | Uint8Array, options: WriteFileOptions = {}): void {
  fs.writeFileSync(path, data, writeFlags(options));
}

function writeFlags({ append = false, create = true, createNew = false, mode = 0o666 }: WriteFileOptions) {
  const { O_WRONLY, O_APPEND, O_TRUNC, O_CREAT, O_EXCL } = fs.constants;
  const creation = createNew ? O_CREAT | O_EXCL : create ? O_CREAT : 0;
  // Node also accepts numeric flags, although its types do not say so.
  return { flag: (O_WRONLY | (append ? O_APPEND : O_TRUNC) | creation) as unknown as string, mode };
}

export interface RemoveOptions {
  /** Also removes folders that are not empty. */
  readonly recursive?: boolean;
}

export const remove = denoErrors(async (path: Path, { recursive = false }: RemoveOptions = {}) => {
  const isEmptyFolder = !recursive && fs.lstatSync(path).isDirectory();
  await (isEmptyFolder ? fs.promises.rmdir(path) : fs.promises.rm(path, { recursive }));
});
export const removeSync = denoErrors((path: Path, { recursive = false }: RemoveOptions = {}) => {
  if (!recursive && fs.lstatSync(path).isDirectory()) fs.rmdirSync(path);
  else fs.rmSync(path, { recursive });
});

export const copyFile = denoErrors(async (from: Path, to: Path) => fs.promises.copyFile(from, to));
export const copyFileSync = denoErrors((from: Path, to: Path) => fs.copyFileSync(from, to));
export const renameSync = denoErrors(fs.renameSync);
export const rename = asAsync(renameSync);
export const truncateSync = denoErrors(fs.truncateSync);
export const truncate = asAsync(truncateSync);
export const chmodSync = denoErrors(fs.chmodSync);
export const chmod = asAsync(chmodSync);
/** Null leaves the owner or the group as it is. */
export const chownSync = denoErrors((path: Path, uid: number | null, gid: number | null) =>
  fs.chownSync(path, uid ?? -1, gid ?? -1),
);
export const chown = asAsync(chownSync);
/** Sets a file's access and modification times. Numbers are in seconds. */
export const utimeSync = denoErrors(fs.utimesSync);
export const utime = asAsync(utimeSync);

export interface FileInfo extends Omit<DirEntry, "name"> {
  /** In bytes. */
  readonly size: number;
  readonly mtime: Date | null;
  readonly atime: Date | null;
  readonly birthtime: Date | null;
  readonly ctime: Date | null;
  readonly mode: number | null;
  readonly dev: number;
  readonly ino: number | null;
  readonly nlink: number | null;
  readonly uid: number | null;
  readonly gid: number | null;
}

export const statSync = denoErrors((path: Path) => infoOf(fs.statSync(path)));
export const stat = asAsync(statSync);
/** Like `stat`, but does not follow a link. */
export const lstatSync = denoErrors((path: Path) => infoOf(fs.lstatSync(path)));
export const lstat = asAsync(lstatSync);

export function infoOf(stats: fs.Stats): FileInfo {
  const { size, mtime, atime, birthtime, ctime, mode, dev, ino, nlink, uid, gid } = stats;
  return { ...kindOf(stats), size, mtime, atime, birthtime, ctime, mode, dev, ino, nlink, uid, gid };
}

function kindOf(entry: fs.Dirent | fs.Stats): Omit<DirEntry, "name"> {
  return { isFile: entry.isFile(), isDirectory: entry.isDirectory(), isSymlink: entry.isSymbolicLink() };
}

export interface DirEntry {
  readonly name: string;
  readonly isFile: boolean;
  readonly isDirectory: boolean;
  readonly isSymlink: boolean;
}

export const readDirSync = denoErrors((path: Path): IteratorObject<DirEntry> =>
  fs
    .readdirSync(path, { withFileTypes: true })
    .map((entry) => ({ name: entry.name, ...kindOf(entry) }))
    .values(),
);

export async function* readDir(path: Path): AsyncGenerator<DirEntry, void> {
  yield* readDirSync(path);
}

export interface MkdirOptions {
  /** Also creates missing parent folders, and does not fail if the folder exists. */
  readonly recursive?: boolean;
  readonly mode?: number;
}

export const mkdirSync = denoErrors(
  (path: Path, options?: MkdirOptions): void => void fs.mkdirSync(path, options),
);
export const mkdir = asAsync(mkdirSync);

export interface MakeTempOptions {
  /** The parent folder. Default: the system's temporary folder. */
  readonly dir?: string;
  readonly prefix?: string;
  readonly suffix?: string;
}

export const makeTempDirSync = temporary((path) => fs.mkdirSync(path, { mode: 0o700 }));
export const makeTempDir = asAsync(makeTempDirSync);
export const makeTempFileSync = temporary((path) => fs.writeFileSync(path, "", { flag: "wx", mode: 0o600 }));
export const makeTempFile = asAsync(makeTempFileSync);

function temporary(make: (path: string) => void): (options?: MakeTempOptions) => string {
  return denoErrors(({ dir = tmpdir(), prefix = "", suffix = "" } = {}) => {
    const path = join(dir, `${prefix}${randomUUID().slice(0, 8)}${suffix}`);
    make(path);
    return path;
  });
}

export const realPathSync = denoErrors((path: Path) => fs.realpathSync(path));
export const realPath = denoErrors(async (path: Path) => fs.promises.realpath(path));
export const readLinkSync = denoErrors((path: Path) => fs.readlinkSync(path));
export const readLink = asAsync(readLinkSync);
export const linkSync = denoErrors(fs.linkSync);
export const link = asAsync(linkSync);

/** Windows needs to know the type of the link's target. */
export interface SymlinkOptions {
  readonly type: "file" | "dir" | "junction";
}

export const symlinkSync = denoErrors((from: Path, to: Path, options?: SymlinkOptions) =>
  fs.symlinkSync(from, to, options?.type),
);
export const symlink = asAsync(symlinkSync);
