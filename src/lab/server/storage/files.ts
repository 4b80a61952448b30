/** Maps the paths of a learner's work to files on disk. */
import { existsSync } from "node:fs";
import { constants, copyFile, readdir, rm, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { catalogue } from "../../../judge/core/index.ts";
import { handedOut, isUntouched, layOut } from "../../../judge/study/index.ts";
import {
  asAccessError,
  makeFolder,
  readStored,
  retryWhileLocked,
  SerialQueue,
  writeAtomically,
} from "../../../platform/files/index.ts";
import { lastSavedFolder, type Snapshot, type Write } from "../../shared/storage/change.ts";
import { isWorkPath, limitOf, ownNotebookPath } from "../../shared/storage/paths.ts";
import type { Files, Scope } from "../../shared/storage/store.ts";
import { typedIn } from "../../shared/storage/typed-text.ts";
import { versionsPath } from "../../shared/storage/versions.ts";
import { isAsHandedOut } from "../lessons/jupyter-copy.ts";
import type { NotebookList } from "./notebook-list.ts";

/** The folders that hold a learner's work. */
export interface WorkFolders {
  /** Working copies, backups, saved failures and progress. */
  readonly work: string;
  /** Solutions. */
  readonly exercises: string;
}

export class FilesOnDisk implements Files {
  readonly isShared = true;
  readonly #folders: WorkFolders;
  readonly #notebooks: NotebookList;
  /** Reads wait too, so that none sees a change that is half done. */
  readonly #queue = new SerialQueue();

  constructor(folders: WorkFolders, notebooks: NotebookList) {
    this.#folders = folders;
    this.#notebooks = notebooks;
  }

  place(path: string): string {
    const [, folder, rest = path] = /^(lessons|exercises)\/(.*)$/s.exec(path) ?? [];
    if (folder === "exercises") return join(this.#folders.exercises, rest);
    return path.startsWith("own/") ? this.#notebooks.fileAt(path) : join(this.#folders.work, rest);
  }

  async list(prefix: string): Promise<ReadonlyMap<string, string>> {
    const files = (await this.#paths(prefix)).map(async (path): Promise<readonly [string, string][]> => {
      // Skip dangling symlinks.
      const found = await stat(this.place(path)).catch(() => null);
      return found?.isFile() ? [[path, found.mtime.toISOString()]] : [];
    });
    return new Map((await Promise.all(files)).flat());
  }

  async read(scope: Scope): Promise<Snapshot> {
    return this.#queue.run(async () => this.#read(scope));
  }

  readonly change: Files["change"] = async (scope, decide) =>
    this.#queue.run(async () => {
      const before = await this.#read(scope);
      const { kept, written } = decide(before);
      for (const [path, write] of kept) await this.#write(path, write, before);
      const failures = new Map<string, Error>();
      for (const [path, write] of written)
        await this.#write(path, write, before).catch((error: Error) => failures.set(path, error));
      return failures;
    });

  async isHandedOut(path: string, text: string): Promise<boolean> {
    if (path.startsWith("notebooks/")) {
      const { notebook } = typedIn(path, text);
      return notebook !== null && !(notebook instanceof Error) && isAsHandedOut(notebook);
    }
    const [, slug] = /^exercises\/([^/]+)\/\1(?:\.test)?\.ts$/.exec(path) ?? [];
    return isExercise(slug) && isUntouched(slug, this.place(path));
  }

  /** The files that the learner has put among their work, but that a work file cannot hold. */
  async others(): Promise<readonly string[]> {
    const isOther = (path: string): boolean => {
      if (isWorkPath(path) || /\/(?:\.[^/]*|node_modules)$/.test(path)) return false;
      const [, slug, name = ""] = /^exercises\/([^/]+)\/(.*)$/s.exec(path) ?? [];
      return isExercise(slug)
        ? !existsSync(join(handedOut(slug), name))
        : /^(?:lessons|notebooks)\//.test(path);
    };
    return (await this.#candidates("")).filter(isOther).map((path) => this.place(path));
  }

  async #read(scope: Scope): Promise<Snapshot> {
    const files = new Map<string, string | Error>();
    for (const wanted of scope) {
      for (const path of wanted.endsWith("*") ? await this.#paths(wanted.slice(0, -1)) : [wanted]) {
        const text = await readStored(this.place(path), limitOf(path)).catch((error: Error) => error);
        if (text !== null) files.set(path, text);
      }
    }
    return files;
  }

  async #write(path: string, write: Write, before: Snapshot): Promise<void> {
    const file = this.place(path);
    try {
      if (write === null) return await retryWhileLocked(() => rm(file, { force: true }));
      const slug = /^exercises\/([^/]+)\//.exec(path)?.[1];
      // The work may come from a version of the course with exercises that this one lacks.
      if (isExercise(slug)) await layOut(slug, this.#folders.exercises);
      // On Windows and macOS, another spelling of a name is the same file.
      else if (!before.has(path) && isWorkPath(path) && existsSync(file))
        throw new Error(`${file} was not written, because a file with that name already exists.`);
      makeFolder(dirname(file));
      if (typeof write === "string") await writeAtomically(file, write);
      else await retryWhileLocked(() => copyFile(this.place(write.copyOf), file, constants.COPYFILE_EXCL));
    } catch (error) {
      throw asAccessError(file, "written", error);
    }
  }

  async #paths(prefix: string): Promise<readonly string[]> {
    // A lesson of `--notebooks` may have a name that a work file cannot hold, and its backups are still needed.
    const isStored = (path: string): boolean =>
      path === versionsPath ||
      isWorkPath(path.replace(lastSavedFolder, "")) ||
      /^backups\/.*\.ipynb$/s.test(path);
    return (await this.#candidates(prefix)).filter(isStored);
  }

  /** All entries that begin with this prefix, in the folders that hold work. */
  async #candidates(prefix: string): Promise<readonly string[]> {
    const { work, exercises } = this.#folders;
    const overlaps = (folder: string): boolean => folder.startsWith(prefix) || prefix.startsWith(folder);
    const inFolder = async (folder: string): Promise<readonly string[]> =>
      overlaps(folder) ? (await listFolder(this.place(folder))).map((name) => folder + name) : [];
    const slugs = overlaps("exercises/") ? await listFolder(exercises) : [];
    const folders = ["backups/", "failures/", "notebooks/", ...slugs.map((slug) => `exercises/${slug}/`)];
    const copies = overlaps(lastSavedFolder) ? await listFolder(join(work, lastSavedFolder), true) : [];
    return [
      ...(await listFolder(work)).map((name) => (name.endsWith(".ipynb") ? `lessons/${name}` : name)),
      ...(await Promise.all(folders.map(inFolder))).flat(),
      ...(overlaps("own/") ? this.#notebooks.existing().map(({ name }) => ownNotebookPath(name)) : []),
      ...copies.map((path) => lastSavedFolder + path.replaceAll("\\", "/")),
    ].filter((path) => path.startsWith(prefix));
  }
}

const isExercise = (slug: string | undefined): slug is string => catalogue.some((one) => one.slug === slug);

/** The sorted entries of a folder, or none if it does not exist. */
async function listFolder(folder: string, recursive = false): Promise<readonly string[]> {
  if (!existsSync(folder) || !(await stat(folder)).isDirectory()) return [];
  return (await readdir(folder, { recursive })).sort();
}
