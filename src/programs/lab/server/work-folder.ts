/** What a learner keeps on a disk: copies of lessons, solutions, and all of it as one file. */
import { existsSync } from "node:fs";
import { readdir, stat, copyFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import {
  fileLimits,
  readBytes,
  readText,
  reasonOf,
  SerialQueue,
  writeAtomically,
  makeFolder,
  moveFile,
} from "../../../notebook/files/index.ts";
import { catalogue } from "../../../course/judge/catalogue.ts";
import { isUntouched, layOut, solutionFile, stubText } from "../../study/index.ts";
import { shownPath } from "../../study/folders.ts";
import type { SolutionFiles, Written } from "../shared/solutions.ts";
import { HttpError } from "./http.ts";
import type { OpenedWork, SavedWork } from "../host/host.ts";
import {
  damagedIn,
  isWork,
  limitOf,
  openWorkFile,
  workFile,
  type Work,
  backupFile,
  isBackupOf,
} from "../shared/work-file.ts";
import { writeNotebook, type Notebook } from "../../../notebook/ipynb/index.ts";
import { readForPage } from "./lessons/catalogue.ts";
import type { CopyStore } from "../shared/working-copies.ts";

/** Where a learner's work is on a disk. */
export interface WorkFolders {
  /** Copies of lessons, and progress. */
  readonly work: string;
  /** Solutions. */
  readonly exercises: string;
}

/** All work as one file. What is damaged or cannot be read is named, and does not keep the rest from being saved. */
export async function saveWork(folders: WorkFolders): Promise<SavedWork & { readonly count: number }> {
  const { work, problems } = await workIn(folders);
  return { text: workFile(work), count: work.size, problems: [...problems.values(), ...damagedIn(work)] };
}

/** Takes in the work of such a file, and keeps what it replaces. @throws Error in a sentence. */
export async function openWork(folders: WorkFolders, text: string, name?: string): Promise<OpenedWork> {
  const { work, problems: unreadable } = await workIn(folders);
  const { kept, written, problems } = openWorkFile(work, text, new Date(), name);
  // Nothing is replaced before it is kept.
  for (const [path, own] of kept) await write(path, own, folders);
  const changed: string[] = [];
  const failures: string[] = [];
  for (const [path, brought] of written) {
    if (unreadable.has(path)) {
      failures.push(`${unreadable.get(path)} It was not replaced, because no backup could be made.`);
      continue;
    }
    try {
      await write(path, brought, folders);
      changed.push(path);
    } catch (error) {
      failures.push((error as Error).message);
    }
  }
  return { changed, problems: [...problems, ...failures] };
}

async function write(path: string, text: string, folders: WorkFolders): Promise<void> {
  const target = placeOf(path, folders);
  try {
    const slug = /^exercises\/([^/]+)\//.exec(path)?.[1];
    // A later version of the course may have other exercises.
    if (catalogue.some((one) => one.slug === slug)) await layOut(slug!, folders.exercises);
    makeFolder(dirname(target));
    await writeAtomically(target, text);
  } catch (error) {
    throw new Error(`${target} cannot be written: ${(error as Error).message}.`, { cause: error });
  }
}

function placeOf(path: string, { work, exercises }: WorkFolders): string {
  const [, folder, rest = path] = /^(lessons|exercises)\/(.*)$/.exec(path) ?? [];
  return folder === "exercises" ? join(exercises, rest) : join(work, rest);
}

interface WorkOnDisk {
  readonly work: Work;
  /** Why a file cannot be read, by its path in the work. */
  readonly problems: ReadonlyMap<string, string>;
}

async function workIn(folders: WorkFolders): Promise<WorkOnDisk> {
  const work = new Map<string, string>();
  const problems = new Map<string, string>();
  for (const path of await pathsIn(folders)) {
    const file = placeOf(path, folders);
    try {
      // A pipe would keep its reader waiting for ever.
      if (!(await stat(file)).isFile()) throw new Error("it is not a file");
      if (!(await isStub(path, file))) work.set(path, await readText(file, limitOf(path)));
    } catch (error) {
      problems.set(path, `${file} cannot be read: ${reasonOf(error)}.`);
    }
  }
  return { work, problems };
}

async function pathsIn({ work, exercises }: WorkFolders): Promise<readonly string[]> {
  const paths = (await namesIn(work)).map((name) => (name.endsWith(".ipynb") ? `lessons/${name}` : name));
  paths.push(...(await namesIn(join(work, "backups"))).map((name) => `backups/${name}`));
  for (const slug of await namesIn(exercises)) {
    paths.push(...(await namesIn(join(exercises, slug))).map((name) => `exercises/${slug}/${name}`));
  }
  return paths.filter(isWork);
}

/** To have looked at an exercise is not to have begun it. */
async function isStub(path: string, file: string): Promise<boolean> {
  const [, slug] = /^exercises\/([^/]+)\/\1(?:\.test)?\.ts$/.exec(path) ?? [];
  return slug !== undefined && (await isUntouched(slug, file));
}

/** None where there is no folder. */
async function namesIn(folder: string): Promise<readonly string[]> {
  if (!existsSync(folder) || !(await stat(folder)).isDirectory()) return [];
  return (await readdir(folder)).sort();
}

/** The learner's copies of the lessons as files in their work folder. */
export class CopiesOnDisk implements CopyStore {
  readonly folder: string;
  /** One write at a time: reading the revision and writing must not interleave. */
  readonly writing = new SerialQueue();

  constructor(folder: string) {
    this.folder = folder;
  }

  /** Where the copy of a lesson is, or would be. */
  fileOf(slug: string): string {
    return join(this.folder, `${slug}.ipynb`);
  }

  /** Empty for a file that cannot be read: `read` says why. */
  async text(slug: string): Promise<string | null> {
    const file = this.fileOf(slug);
    return existsSync(file) ? readBytes(file, fileLimits.notebook).then(String, () => "") : null;
  }

  async read(slug: string): Promise<Notebook | null> {
    return existsSync(this.fileOf(slug)) ? readForPage(this.fileOf(slug)) : null;
  }

  readonly change: CopyStore["change"] = async (slug, decide) =>
    this.writing.run(async () => {
      const file = this.fileOf(slug);
      const stored = await this.read(slug).catch((error: Error) => error);
      const { write, backUp, result } = decide(() => {
        if (stored instanceof Error) throw stored;
        return stored;
      });
      const backup = backUp && stored !== null ? this.#newBackup(slug) : null;
      // A copy that is whole stays in its place until the next one is written.
      if (backup !== null)
        await (write === null || stored instanceof Error ? moveFile : copyFile)(file, backup);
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

/** The files of exercises that `paxoslab learn` and editors know, too. */
export function filesIn(exercises: string): SolutionFiles {
  const writing = new SerialQueue();
  const folderOf = (slug: string): string => dirname(solutionFile(slug, exercises));
  const read = async (slug: string, name: string): Promise<string | null> =>
    readText(join(folderOf(slug), name)).catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT" || error.code === "ENOTDIR") return null;
      throw new HttpError(500, `${join(folderOf(slug), name)} cannot be read: ${reasonOf(error)}.`);
    });
  return {
    place: (slug) => shownPath(solutionFile(slug, exercises)),
    stub: stubText,
    read,
    list: async (slug) => {
      const folder = folderOf(slug);
      const names = existsSync(folder) ? await readdir(folder) : [];
      const files = names.map(async (name) => {
        // A link may lead nowhere.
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

/** The solutions in which the learner has written, whether or not the judge has seen them. */
export async function writtenIn(exercises: string): Promise<Written> {
  const found = catalogue.map(async ({ slug }): Promise<readonly [string, string][]> => {
    const file = solutionFile(slug, exercises);
    if (!existsSync(file)) return [];
    try {
      return (await isUntouched(slug, file)) ? [] : [[slug, (await stat(file)).mtime.toISOString()]];
    } catch {
      // The page of the exercise says what is wrong with it.
      return [];
    }
  });
  return new Map((await Promise.all(found)).flat());
}
