/** Finds, opens and creates the user's own notebooks, which may be in any folder. */
import { existsSync } from "node:fs";
import { readdir, realpath, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { basename, dirname, join, resolve, sep } from "node:path";
import { notFoundMessage } from "../../../platform/files/index.ts";
import type { Calls } from "../../host/calls.ts";
import { alreadyExists, OwnNotebooks } from "../../shared/own-notebooks.ts";
import { HttpError, notFound } from "../http.ts";
import type { WorkFolder } from "../storage/folder.ts";
import { readForPage, fileStamp } from "./catalogue.ts";

const extension = ".ipynb";
/** How many completions of a path are offered. */
const maxCompletions = 200;

/** @param lessons the folder of the course's notebooks. */
export function notebooksOnDisk({ folder: work, notebooks, work: store }: WorkFolder, lessons: string) {
  const isCourseFolder = async (folder: string): Promise<boolean> => {
    const real = async (path: string): Promise<string> => (existsSync(path) ? realpath(path) : path);
    return [await real(lessons), await real(work)].includes(await real(folder));
  };
  const known = <T>(slug: string, value: T | undefined): T => {
    if (value === undefined) throw notFound(`The notebook "${slug}"`);
    return value;
  };
  const addNew = async (file: string): Promise<string> => {
    if (existsSync(file)) throw alreadyExists(file);
    return notebooks.add(file);
  };
  const fileOf = (slug: string): string => known(slug, notebooks.fileOf(slug));
  const own = new OwnNotebooks(store, {
    pathOf: (slug) => known(slug, notebooks.pathOf(slug)),
    fileOf,
    beside: async (slug, name) => addNew(join(dirname(fileOf(slug)), name + extension)),
  });
  const calls = {
    recentNotebooks: async () =>
      notebooks
        .existing()
        .map(({ file, ...names }) => ({ ...names, path: file }))
        .toReversed(),
    completePath,
    async openNotebook(typed) {
      const path = notebookPath(typed);
      if (!existsSync(path)) throw new HttpError(404, notFoundMessage("File", path));
      const real = await realpath(path);
      // A lesson's file, or its working copy, opens as that lesson, so that the original is never overwritten.
      if (await isCourseFolder(dirname(real))) return basename(real, extension);
      await requireRunnable(real);
      return notebooks.add(real);
    },
    async createNotebook(typed) {
      const path = notebookPath(typed);
      const folder = dirname(path);
      if (await isCourseFolder(folder))
        throw new HttpError(
          400,
          `${folder} holds the lessons or your copies of them: choose another folder.`,
        );
      if (!(await stat(folder).catch(() => null))?.isDirectory())
        throw new HttpError(404, notFoundMessage("Folder", folder));
      const slug = await addNew(join(await realpath(folder), basename(path)));
      await own.create(slug);
      return slug;
    },
    renameNotebook: own.files.rename,
    duplicateNotebook: own.files.duplicate,
    notebookText: own.files.text,
  } satisfies Partial<Calls>;
  return { own, calls };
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

async function requireRunnable(path: string): Promise<void> {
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
}
