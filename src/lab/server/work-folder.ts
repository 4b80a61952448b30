/** Stores a learner's working copies and solutions on disk, and exports and imports them as a work file. */
import { existsSync } from "node:fs";
import { readdir, stat, copyFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  fileLimits,
  readBytes,
  readText,
  describeFileError,
  SerialQueue,
  writeAtomically,
  makeFolder,
  moveFile,
  AccessError,
  readStored,
  retryWhileLocked,
} from "../../platform/files/index.ts";
import { catalogue } from "../../judge/core/index.ts";
import { isUntouched, layOut, solutionFile, stubText } from "../../judge/study/index.ts";
import { recordedDigestOf } from "../../judge/study/stubs.ts";
import { shownPath } from "../../judge/study/folders.ts";
import type { SolutionFiles, EditTimes } from "../shared/solutions.ts";
import type { OpenedWork, SavedWork } from "../host/host.ts";
import {
  findDamaged,
  isWorkPath,
  limitOf,
  openWorkFile,
  workFile,
  type Work,
  backupFile,
  isBackupOf,
} from "../shared/work-file.ts";
import { writeNotebook, type Notebook } from "../../kernel/ipynb/index.ts";
import { isAsHandedOut } from "./lessons/by-cells.ts";
import { readForPage } from "./lessons/catalogue.ts";
import { cachedByFile } from "./lessons/file-cache.ts";
import type { CopyStore } from "../shared/working-copies.ts";

/** The folders that hold a learner's work. */
export interface WorkFolders {
  /** Working copies, backups, saved failures and progress. */
  readonly work: string;
  /** Solutions. */
  readonly exercises: string;
}

/** Exports all work as one file. Damaged or unreadable files are reported, and do not stop the export. */
export async function saveWork(folders: WorkFolders): Promise<SavedWork & { readonly count: number }> {
  const { work, problems } = await readWork(folders);
  return { text: workFile(work), count: work.size, problems: [...problems.values(), ...findDamaged(work)] };
}

/** Imports a work file, backing up whatever it replaces. @throws Error with a message for the user. */
export async function openWork(folders: WorkFolders, text: string, name?: string): Promise<OpenedWork> {
  const { work, problems: unreadable } = await readWork(folders);
  const { kept, written, problems } = openWorkFile(work, text, new Date(), name);
  // Write the backups before replacing anything.
  for (const [path, own] of kept) await write(path, own, folders);
  const changed: string[] = [];
  const failures: string[] = [];
  for (const [path, imported] of written) {
    if (unreadable.has(path)) {
      failures.push(`${unreadable.get(path)} It was not replaced, because no backup could be made.`);
      continue;
    }
    try {
      await write(path, imported, folders);
      changed.push(path);
    } catch (error) {
      failures.push((error as Error).message);
    }
  }
  return { changed, problems: [...problems, ...failures] };
}

async function write(path: string, text: string, folders: WorkFolders): Promise<void> {
  const target = diskPath(path, folders);
  try {
    const slug = /^exercises\/([^/]+)\//.exec(path)?.[1];
    // The work may come from a version of the course with exercises that this one lacks.
    if (catalogue.some((one) => one.slug === slug)) await layOut(slug!, folders.exercises);
    makeFolder(dirname(target));
    await writeAtomically(target, text);
  } catch (error) {
    throw new Error(`${target} cannot be written: ${describeFileError(error)}.`, { cause: error });
  }
}

function diskPath(path: string, { work, exercises }: WorkFolders): string {
  const [, folder, rest = path] = /^(lessons|exercises)\/(.*)$/.exec(path) ?? [];
  return folder === "exercises" ? join(exercises, rest) : join(work, rest);
}

interface WorkOnDisk {
  readonly work: Work;
  /** An error message for each unreadable file, by its path in the work. */
  readonly problems: ReadonlyMap<string, string>;
}

async function readWork(folders: WorkFolders): Promise<WorkOnDisk> {
  const work = new Map<string, string>();
  const problems = new Map<string, string>();
  for (const path of await listWorkPaths(folders)) {
    const file = diskPath(path, folders);
    try {
      // Reading a named pipe would block forever.
      if (!(await stat(file)).isFile()) throw new Error("it is not a file");
      if (!(await isUnmodified(path, file))) work.set(path, await readText(file, limitOf(path)));
    } catch (error) {
      problems.set(path, `${file} cannot be read: ${describeFileError(error)}.`);
    }
  }
  return { work, problems };
}

/** The files that an export reads. */
export const listWorkFiles = async (folders: WorkFolders): Promise<readonly string[]> =>
  (await listWorkPaths(folders)).map((path) => diskPath(path, folders));

async function listWorkPaths({ work, exercises }: WorkFolders): Promise<readonly string[]> {
  const paths = (await listFolder(work)).map((name) => (name.endsWith(".ipynb") ? `lessons/${name}` : name));
  for (const folder of ["backups", "failures", "notebooks"])
    paths.push(...(await listFolder(join(work, folder))).map((name) => `${folder}/${name}`));
  for (const slug of await listFolder(exercises)) {
    paths.push(...(await listFolder(join(exercises, slug))).map((name) => `exercises/${slug}/${name}`));
  }
  return paths.filter(isWorkPath);
}

/** Whether the file is an unmodified stub, or a lesson as JupyterLab was given it. Neither counts as work. */
async function isUnmodified(path: string, file: string): Promise<boolean> {
  if (path.startsWith("notebooks/"))
    return isAsHandedOut(await readText(file, limitOf(path)), await recordedDigestOf(file));
  const [, slug] = /^exercises\/([^/]+)\/\1(?:\.test)?\.ts$/.exec(path) ?? [];
  return slug !== undefined && (await isUntouched(slug, file));
}

/** The sorted entries of a folder, or none if it does not exist. */
async function listFolder(folder: string): Promise<readonly string[]> {
  if (!existsSync(folder) || !(await stat(folder)).isDirectory()) return [];
  return (await readdir(folder)).sort();
}

/** Stores working copies as files in the work folder. */
export class CopiesOnDisk implements CopyStore {
  readonly folder: string;
  /** Serialises writes, so that checking the revision and writing are atomic. */
  readonly writing = new SerialQueue();
  readonly #readCopy = cachedByFile(readForPage);

  constructor(folder: string) {
    this.folder = folder;
  }

  /** The path of a lesson's working copy, whether or not it exists. */
  fileOf(slug: string): string {
    return join(this.folder, `${slug}.ipynb`);
  }

  /** The raw text of a copy, or null if there is none. An unreadable file gives an empty string; `read` reports the error. */
  async text(slug: string): Promise<string | null> {
    const file = this.fileOf(slug);
    return existsSync(file) ? readBytes(file, fileLimits.notebook).then(String, () => "") : null;
  }

  async read(slug: string): Promise<Notebook | null> {
    return existsSync(this.fileOf(slug)) ? this.#readCopy(this.fileOf(slug)) : null;
  }

  readonly change: CopyStore["change"] = async (slug, decide) =>
    this.writing.run(async () => {
      const file = this.fileOf(slug);
      const stored = await this.read(slug).catch((error: Error) => error);
      // Only a copy that has been read can count as damaged. This one may hold newer work from another tab.
      if (stored instanceof Error && stored.cause instanceof AccessError) throw stored;
      const { write, backUp, result } = decide(() => {
        if (stored instanceof Error) throw stored;
        return stored;
      });
      const backup = backUp && stored !== null ? this.#newBackup(slug) : null;
      // An intact copy is copied rather than moved, so that it stays in place until its replacement is written.
      if (backup !== null) {
        if (write === null || stored instanceof Error) await moveFile(file, backup);
        else await retryWhileLocked(() => copyFile(file, backup));
      }
      if (write) {
        makeFolder(this.folder);
        await writeNotebook(file, write);
      }
      return { result, backup };
    });

  async keep(slug: string, notebook: Notebook): Promise<string> {
    return this.writing.run(async () => {
      const backup = this.#newBackup(slug);
      await writeNotebook(backup, notebook);
      return backup;
    });
  }

  async backups(slug: string): Promise<readonly string[]> {
    const folder = join(this.folder, "backups");
    const files = (await readdir(folder).catch(() => [])).filter(isBackupOf(slug));
    return files.toSorted().map((file) => join(folder, file));
  }

  readonly readBackup = readForPage;

  #newBackup(slug: string): string {
    makeFolder(join(this.folder, "backups"));
    return join(this.folder, backupFile(slug));
  }
}

/** Stores solutions in the exercises folder, which `paxoslab learn` and external editors also use. */
export function solutionFilesOnDisk(exercises: string): SolutionFiles {
  const writing = new SerialQueue();
  const folderOf = (slug: string): string => dirname(solutionFile(slug, exercises));
  const read = async (slug: string, name: string): Promise<string | null> =>
    readStored(join(folderOf(slug), name));
  return {
    place: (slug) => shownPath(solutionFile(slug, exercises)),
    stub: stubText,
    read,
    list: async (slug) => {
      const folder = folderOf(slug);
      const names = existsSync(folder) ? await readdir(folder) : [];
      const files = names.map(async (name) => {
        // Skip dangling symlinks.
        const found = await stat(join(folder, name)).catch(() => null);
        return found?.isFile() ? [{ name, keptAt: found.mtime.toISOString() }] : [];
      });
      return (await Promise.all(files)).flat();
    },
    write: async (slug, name, decide) =>
      writing.run(async () => {
        const before = await read(slug, name);
        const text = decide(before);
        if (text === null) return;
        await layOut(slug, exercises);
        if (text !== before) await writeAtomically(join(folderOf(slug), name), text);
      }),
  };
}

/** The modification times of the solutions that the learner has edited, whether or not they have been judged. */
export async function readEditTimes(exercises: string): Promise<EditTimes> {
  const found = catalogue.map(async ({ slug }): Promise<readonly [string, string][]> => {
    const file = solutionFile(slug, exercises);
    if (!existsSync(file)) return [];
    try {
      return (await isUntouched(slug, file)) ? [] : [[slug, (await stat(file)).mtime.toISOString()]];
    } catch {
      // The exercise's own page reports the error.
      return [];
    }
  });
  return new Map((await Promise.all(found)).flat());
}
