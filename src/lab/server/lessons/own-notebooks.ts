import { existsSync } from "node:fs";
import { readdir, realpath, stat, writeFile } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, dirname, join, resolve, sep } from "node:path";
import {
  notFoundMessage,
  makeFolder,
  readTextSync,
  describeFileError,
  SerialQueue,
  writeAtomically,
  textDigest,
  AccessError,
} from "../../../platform/files/index.ts";
import {
  serializeNotebook,
  withIds,
  writeNotebook,
  type Notebook,
  isLearnersId,
  learnerPrefix,
} from "../../../kernel/ipynb/index.ts";
import type { Calls } from "../../host/calls.ts";
import type { SaveOutcome } from "../../host/host.ts";
import type { Lesson, LessonCell, SaveRequest } from "../../host/lessons.ts";
import { lessonCells, withCells } from "../../shared/cells.ts";
import { notebookDigest } from "../../shared/merge.ts";
import { HttpError } from "../http.ts";
import { readForPage, fileStamp } from "./catalogue.ts";
import type { CopiesOnDisk } from "../work-folder.ts";

const extension = ".ipynb";
/** How many recent notebooks the start page lists, and how many completions of a path are offered. */
const [maxRecent, maxCompletions] = [12, 200];

/**
 * The user's own notebooks, which may be in any folder and are saved in place. Reads and writes go through slugs, which
 * are only issued for notebooks that the user has opened or created, so a path in a URL never reaches the file system.
 * The list of these notebooks is stored in the work folder.
 */
export class OwnNotebooks {
  readonly #work: CopiesOnDisk;
  readonly #lessons: string;
  /** Paths by slug, most recently opened last. */
  #paths = new Map<string, string>();
  #isListLoaded = false;
  readonly #writing = new SerialQueue();

  constructor(work: CopiesOnDisk, lessons: string) {
    [this.#work, this.#lessons] = [work, lessons];
    this.#loadList();
  }

  readonly calls: Pick<Calls, "recentNotebooks" | "completePath" | "openNotebook" | "createNotebook"> = {
    recentNotebooks: async () => {
      this.#loadList();
      return [...this.#paths]
        .filter(([, path]) => existsSync(path))
        .map(([slug, path]) => ({ slug, path }))
        .toReversed()
        .slice(0, maxRecent);
    },
    completePath,
    openNotebook: async (typed) => {
      const path = notebookPath(typed);
      if (!existsSync(path)) throw new HttpError(404, notFoundMessage("File", path));
      const real = await realpath(path);
      // A lesson's file, or its working copy, opens as that lesson, so that the original is never overwritten.
      if (await this.#isCourseFolder(dirname(real))) return basename(real, extension);
      await readOwn(real);
      return this.#remember(real);
    },
    createNotebook: async (typed) => {
      const path = notebookPath(typed);
      if (await this.#isCourseFolder(dirname(path)))
        throw new HttpError(
          400,
          `${dirname(path)} holds the lessons or your copies of them: choose another folder.`,
        );
      await create(path);
      return this.#remember(await realpath(path));
    },
  };

  has(slug: string): boolean {
    return this.#paths.has(slug);
  }

  pathOf(slug: string): string | undefined {
    return this.#paths.get(slug);
  }

  /** The notebook's folder, which is its kernel's working directory and the base for its images. Undefined for a lesson. */
  folderOf(slug: string): string | undefined {
    const path = this.#paths.get(slug);
    return path && dirname(path);
  }

  async read(slug: string): Promise<Lesson> {
    return this.#model(slug, await readOwn(this.#paths.get(slug)!));
  }

  /** Writes the cells, unless another tab or program has written the file since `revision`. */
  async saveLesson(slug: string, { revision, cells }: SaveRequest): Promise<SaveOutcome> {
    return this.#writing.run(async () => {
      const path = this.#paths.get(slug)!;
      const current = await readOwn(path);
      const next = withPageCells(current, cells);
      const [before, after] = [notebookDigest(current), notebookDigest(next)];
      if (before !== after) {
        if (before !== revision) return { kind: "conflict", current: this.#model(slug, current) };
        await writeNotebook(path, next);
      }
      return { kind: "saved", revision: after, backup: null };
    });
  }

  /** Backs up cells that are about to be replaced, in the work folder. @returns the backup's path. */
  async keepCells(slug: string, cells: readonly LessonCell[]): Promise<string> {
    return this.#work.keep(slug, withPageCells(emptyNotebook, cells));
  }

  get #list(): string {
    return join(this.#work.folder, "own-notebooks.json");
  }

  async #isCourseFolder(folder: string): Promise<boolean> {
    const real = async (path: string): Promise<string> => (existsSync(path) ? realpath(path) : path);
    return [await real(this.#lessons), await real(this.#work.folder)].includes(await real(folder));
  }

  /** Reads the stored list, unless an earlier call has succeeded. */
  #loadList(): void {
    const stored = this.#isListLoaded ? null : readList(this.#list);
    if (stored === null) return;
    this.#paths = new Map([...stored.map((path) => [slugOf(path), path] as const), ...this.#paths]);
    this.#isListLoaded = true;
  }

  async #remember(path: string): Promise<string> {
    this.#loadList();
    const slug = slugOf(path);
    this.#paths.delete(slug);
    this.#paths.set(slug, path);
    if (!this.#isListLoaded) return slug;
    makeFolder(this.#work.folder);
    await this.#writing.run(async () =>
      writeAtomically(this.#list, JSON.stringify([...this.#paths.values()], null, 1)),
    );
    return slug;
  }

  #model(slug: string, notebook: Notebook): Lesson {
    const file = this.#paths.get(slug)!;
    return {
      slug,
      file,

      title: basename(file),

      cells: lessonCells(notebook).map((cell) => ({ ...cell, id: pageId(cell.id), lessonText: null })),
      revision: notebookDigest(notebook),
      lessonChanged: false,
    };
  }
}

/** The slug starts with `~` and a hash of the path, so that it cannot be mistaken for a numbered lesson. */
const slugOf = (path: string): string =>
  `~${textDigest(path).slice(0, 10)}-${basename(path, extension).slice(0, 40).toWellFormed()}`;

/**
 * The id under which the client sees a cell. The client only allows a cell to be deleted if its id has `learnerPrefix`,
 * which marks cells that the learner added. All cells of the user's own notebook should be deletable, so any id without
 * the prefix is mapped to one with it.
 */
const pageId = (id: string): string => (isLearnersId(id) ? id : learnerPrefix + textDigest(id).slice(0, 16));

function withPageCells(notebook: Notebook, cells: readonly LessonCell[]): Notebook {
  const ids = new Map(withIds(notebook.cells).map(({ id }) => [pageId(id), id]));
  return withCells(
    notebook,
    cells.map((cell) => ({ ...cell, id: ids.get(cell.id) ?? cell.id })),
  );
}

const absolute = (typed: string): string => resolve(typed.replace(/^~(?=[\\/]|$)/, () => homedir()));

/** Resolves typed input to the absolute path of a notebook. Strips the quotes that Windows adds to copied paths. */
function notebookPath(typed: string): string {
  const path = typed.trim().replace(/^"(.*)"$/, "$1");
  if (/(?:^|[\\/])(?:\.{0,2}|~)$/.test(path) || path.includes("\0"))
    throw new HttpError(400, "The path must end with a notebook's name, such as sales.ipynb.");
  return absolute(path.endsWith(extension) ? path : path + extension);
}

async function completePath(typed: string): Promise<readonly string[]> {
  const [, folder = "", start = ""] = /^(.*[\\/])?(.*)$/s.exec(typed)!;
  // A partly typed path may not name an existing folder.
  const entries = await readdir(absolute(folder), { withFileTypes: true }).catch(() => []);
  return entries
    .filter(
      ({ name }) => name.toLowerCase().startsWith(start.toLowerCase()) && !/^\.|^node_modules$/.test(name),
    )
    .filter((entry) => entry.isDirectory() || entry.name.endsWith(extension))
    .map((entry) => folder + entry.name + (entry.isDirectory() ? sep : ""))
    .slice(0, maxCompletions);
}

async function readOwn(path: string): Promise<Notebook> {
  if (!existsSync(path)) throw new HttpError(404, notFoundMessage("File", path));
  if (!path.endsWith(extension))
    throw new HttpError(
      400,
      `${path} does not have the extension ${extension}, so the lab will not open it.`,
    );
  await fileStamp(path);
  const notebook = await readForPage(path);
  const language = (notebook.metadata["kernelspec"] as { readonly language?: unknown } | undefined)?.language;
  if (typeof language === "string" && !/^(?:type|java)script$/i.test(language))
    throw new HttpError(
      400,
      `${path} is a notebook in ${language}, and the lab runs TypeScript: open it in Jupyter.`,
    );
  return notebook;
}

const emptyNotebook: Notebook = {
  nbformat: 4,
  nbformat_minor: 5,
  metadata: {
    kernelspec: { name: "paxoslab", display_name: "TypeScript (Paxos Lab)", language: "typescript" },
  },
  cells: [{ cell_type: "code", id: "first", metadata: {}, source: "", execution_count: null, outputs: [] }],
};

async function create(path: string): Promise<void> {
  if (!(await stat(dirname(path)).catch(() => null))?.isDirectory())
    throw new HttpError(404, notFoundMessage("Folder", dirname(path)));
  await writeFile(path, serializeNotebook(emptyNotebook), { flag: "wx" }).catch(
    (error: NodeJS.ErrnoException) => {
      const why =
        error.code === "EEXIST"
          ? "already exists: open it, or choose another name"
          : `cannot be written (${error.code})`;
      throw new HttpError(400, `${path} ${why}.`);
    },
  );
}

/**
 * A damaged list is treated as empty. No work is lost, since each notebook can be opened again by its path.
 *
 * @returns null if the file cannot be read just now.
 */
function readList(file: string): readonly string[] | null {
  if (!existsSync(file)) return [];
  try {
    return (JSON.parse(readTextSync(file)) as readonly unknown[]).filter((path) => typeof path === "string");
  } catch (error) {
    process.emitWarning(
      `${file} cannot be read, so the start page lists no notebooks: ${describeFileError(error)}`,
    );
    return error instanceof AccessError ? null : [];
  }
}
