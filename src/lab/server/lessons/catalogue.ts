import { open, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import {
  prepareForLearners,
  NotebookFileError,
  NotebookFormatError,
  readNotebook,
  readTranslation,
  storedOutputsOf,
  type Notebook,
  type StoredOutputs,
  type Translation,
} from "../../../kernel/ipynb/index.ts";
import { notFound, HttpError } from "../http.ts";
import { cachedByFile } from "./file-cache.ts";
import { notebookDigest } from "../../shared/merge.ts";
import { describeLesson, plainTitle, type Description } from "../../shared/course-texts.ts";
import { findLesson } from "../../shared/former-names.ts";
import { originsOf } from "../../shared/moved.ts";
import { reviewableQuestions, type ReviewableQuestion } from "../../shared/recall.ts";

/** The metadata of a lesson, without its cells. */
export interface ListedLesson extends Omit<Description, "minutes"> {
  readonly minutes: number | null;
  /** The notebook's file name without its extension. It can be any name that the file system allows. */
  readonly slug: string;

  /** A hash that identifies this version of the lesson. */
  readonly digest: string;
  /** The slugs of the lessons that this one took sections from. */
  readonly origins: readonly string[];
  /** The questions that are eligible for review. */
  readonly lasting: readonly ReviewableQuestion[];
  /** The file is too large to parse for the list, so only its title is known. */
  readonly isLarge?: true;
}

/** A lesson as the course ships it. */
export interface LessonFile extends ListedLesson {
  readonly notebook: Notebook;
}

/** A notebook in the folder that cannot be opened, and why. */
export interface BrokenLesson {
  readonly slug: string;
  readonly problem: string;
}

const extension = ".ipynb";
/** Parsing a larger notebook would block the start page, and every other request, for a second or more. */
const maxListedBytes = 5_000_000;

/** The notebooks in a folder. Those whose names start with a number come first, in order, then the others by name. */
export class Catalogue {
  readonly folder: string;
  /** Repair warnings already printed, so that reopening a notebook does not repeat them. */
  readonly #reportedRepairs = new Set<string>();
  /** Keeps each lesson until its file changes, so that a large notebook does not slow down every page. */
  readonly #parsed = cachedByFile(async (file) => this.#parse(file));

  constructor(folder: string) {
    this.folder = folder;
  }

  /** A notebook that cannot be opened is listed with its error, and does not affect the others. */
  async list(): Promise<readonly (ListedLesson | BrokenLesson)[]> {
    const lessons: (ListedLesson | BrokenLesson)[] = [];
    // Read sequentially, since each file may be large.
    for (const slug of await this.#slugs()) lessons.push(await this.#readOrExplain(slug));
    return lessons;
  }

  /** @param name a current or former slug. @throws HttpError 404 for an unknown lesson, 500 for a broken one. */
  async read(name: string): Promise<LessonFile> {
    return this.#read(await this.#slugOf(name));
  }

  /** The outputs that are stored in a lesson's file, which `read` leaves out. @throws HttpError as `read` does. */
  async storedOutputs(name: string): Promise<StoredOutputs> {
    return storedOutputsOf(await this.#open(this.fileOf(await this.#slugOf(name))));
  }

  async #slugOf(name: string): Promise<string> {
    const lessons = (await this.#slugs()).map((slug) => ({ slug }));
    // A URL may use a different Unicode normalisation form than the file system.
    const found = findLesson(name, lessons) ?? lessons.find(({ slug }) => isSameName(slug, name));
    if (found === undefined) throw notFound(`The lesson "${name}"`);
    return found.slug;
  }

  /** Unlike `read`, ignores former slugs, and returns null for an unknown lesson. @throws HttpError for a broken one. */
  async find(slug: string): Promise<LessonFile | null> {
    return (await this.#slugs()).includes(slug) ? this.#read(slug) : null;
  }

  fileOf(slug: string): string {
    return join(this.folder, `${slug}${extension}`);
  }

  /** Returns an empty translation if the file is missing or unreadable, so that the lesson appears in English. */
  async hinglishOf(slug: string): Promise<Translation> {
    return readTranslation(this.fileOf(slug), "hinglish").catch(() => new Map());
  }

  async #slugs(): Promise<readonly string[]> {
    const names = await readdir(this.folder).catch((cause: Error) => {
      throw new HttpError(500, `The lessons folder cannot be read: ${cause.message}`);
    });
    return names
      .filter((name) => name.endsWith(extension) && !name.startsWith("."))
      .map((name) => name.slice(0, -extension.length))
      .sort(byNumberThenName);
  }

  async #readOrExplain(slug: string): Promise<ListedLesson | BrokenLesson> {
    try {
      const stamp = await fileStamp(this.fileOf(slug));
      const { size } = await stat(this.fileOf(slug));
      if (size > maxListedBytes) return await this.#readTitleOnly(slug, size, stamp);
      const { notebook: _, ...lesson } = await this.#read(slug);
      return lesson;
    } catch (error) {
      return { slug, problem: (error as Error).message };
    }
  }

  async #readTitleOnly(slug: string, size: number, digest: string): Promise<ListedLesson> {
    await using file = await open(this.fileOf(slug));
    const { buffer, bytesRead } = await file.read();
    const heading = /"# ([^"\\]{1,300})(?:\\n|")/.exec(buffer.toString("utf8", 0, bytesRead))?.[1];
    const about = {
      title: plainTitle(heading ?? slug),
      summary: `A notebook of ${Math.round(size / 1e6)} MB.`,
      minutes: null,
    };
    return { slug, digest, origins: [], lasting: [], isLarge: true, ...about };
  }

  async #read(slug: string): Promise<LessonFile> {
    return this.#parsed(this.fileOf(slug));
  }

  async #parse(file: string): Promise<LessonFile> {
    const slug = basename(file, extension);
    const notebook = prepareForLearners(await this.#open(file));
    return {
      slug,
      notebook,
      digest: notebookDigest(notebook),
      origins: originsOf(slug, notebook),
      lasting: reviewableQuestions(notebook),
      ...describeLesson(notebook, slug),
    };
  }

  async #open(path: string): Promise<Notebook> {
    await fileStamp(path);
    return readForPage(path, (repair) => this.#reportRepair(repair));
  }

  #reportRepair(repair: string): void {
    if (this.#reportedRepairs.has(repair)) return;
    this.#reportedRepairs.add(repair);
    process.emitWarning(repair);
  }
}

/**
 * A string that changes whenever the file does.
 *
 * @throws HttpError if the path is not a regular file. Reading a named pipe, for example, would block forever.
 */
export async function fileStamp(path: string): Promise<string> {
  const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code === "ENOENT") throw new HttpError(500, `${path} is a link to a file that does not exist.`);
    return null;
  });
  if (found?.isDirectory()) throw new HttpError(500, `${path} is a folder, not a notebook.`);
  if (found && !found.isFile()) throw new HttpError(500, `${path} is not a file, so it is not a notebook.`);
  return `${found?.ino} ${found?.size} ${found?.mtimeMs}`;
}

/** The slug's leading number, or Infinity if it has none. */
const numberOf = (slug: string): number => Number(/^\d+/.exec(slug)?.[0] ?? Infinity);

const byNumberThenName = (a: string, b: string): number =>
  numberOf(a) - numberOf(b) || a.localeCompare(b, "en", { numeric: true });

const isSameName = (a: string, b: string): boolean => a.normalize() === b.normalize();

/** Reads a notebook, converting format and file errors to an HttpError that the page can display. */
export async function readForPage(path: string, onRepair?: (repair: string) => void): Promise<Notebook> {
  try {
    return await readNotebook(path, onRepair);
  } catch (error) {
    if (error instanceof NotebookFormatError || error instanceof NotebookFileError)
      throw new HttpError(500, error.message, { cause: error.cause });
    throw error;
  }
}
