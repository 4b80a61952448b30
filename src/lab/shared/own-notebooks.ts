/** The learner's own notebooks, for both the local lab and the static site. They are saved in place, and never merged. */
import {
  isLearnersId,
  learnerPrefix,
  NotebookFormatError,
  serializeNotebook,
  withIds,
  type Notebook,
} from "../../kernel/ipynb/browser.ts";
import { notFoundMessage, textDigest } from "../../platform/files/browser.ts";
import type { NotebookFiles, PageHost } from "../host/host.ts";
import type { Lesson, LessonCell } from "../host/lessons.ts";
import { lessonCells, withCells } from "./cells.ts";
import { notebookDigest } from "./merge.ts";
import type { WorkChange } from "./storage/change.ts";
import { isWorkPath, latestCopy, ownNotebookPath, stemOf } from "./storage/paths.ts";
import type { WorkStore } from "./storage/store.ts";

/** A request that the learner can correct, such as for a name that is taken. */
class NotebookRefused extends Error {
  override readonly name = "NotebookRefused";
  readonly statusCode = 400;
}

/** Where a host keeps its notebooks. */
export interface NotebookPlaces {
  /** The notebook's path within the learner's work. */
  pathOf(slug: string): string;
  /** The notebook's location, for display. */
  fileOf(slug: string): string;
  /** @returns the slug for a notebook of this name in the same folder. @throws NotebookRefused if it is taken. */
  beside(slug: string, name: string): Promise<string>;
}

type NotebookCalls = Pick<
  PageHost,
  "lesson" | "saveLesson" | "keepCells" | "offerCells" | "settleLesson" | "earlierCopy"
>;

/** Sends each call about a notebook's cells to the lessons or to the learner's own notebooks. */
export function lessonsOrOwn(
  lessons: NotebookCalls,
  own: NotebookCalls,
  isOwn: (slug: string) => boolean,
): NotebookCalls {
  const of = (slug: string): NotebookCalls => (isOwn(slug) ? own : lessons);
  return {
    lesson: async (slug) => of(slug).lesson(slug),
    saveLesson: async (slug, save) => of(slug).saveLesson(slug, save),
    keepCells: async (slug, cells) => of(slug).keepCells(slug, cells),
    offerCells: async (slug, cells) => of(slug).offerCells(slug, cells),
    settleLesson: async (slug, id) => of(slug).settleLesson(slug, id),
    earlierCopy: async (slug, name) => of(slug).earlierCopy(slug, name),
  };
}

export class OwnNotebooks {
  readonly #work: WorkStore;
  readonly #places: NotebookPlaces;

  constructor(work: WorkStore, places: NotebookPlaces) {
    this.#work = work;
    this.#places = places;
  }

  readonly calls: NotebookCalls = {
    lesson: async (slug) => {
      const lesson = await this.#peek(slug, (change, path) => this.#forClient(slug, change, path));
      if (lesson.revision === null) throw this.#missing(slug);
      return lesson;
    },
    saveLesson: async (slug, { revision, cells }) =>
      this.#change(slug, (change, path) => {
        const current = change.notebook(path);
        const next = withPageCells(current, cells);
        const [before, after] = [current && notebookDigest(current), notebookDigest(next)];
        if (before !== after && before !== revision)
          return { kind: "conflict", current: this.#forClient(slug, change, path) };
        if (before !== after) change.edit(path, next);
        return { kind: "saved", revision: after, backup: null };
      }),
    keepCells: async (slug, cells) =>
      this.#work.files.place(
        await this.#change(slug, (change, path) => change.keep(path, withPageCells(null, cells))),
      ),
    offerCells: async (slug, cells) =>
      void (await this.#change(slug, (change, path) => change.offer(path, withPageCells(null, cells)))),
    settleLesson: async (slug, id) => this.#change(slug, (change, path) => change.settle(path, id)),
    earlierCopy: async (slug, wanted) =>
      this.#peek(slug, (change, path) => {
        const backups = change.backups(path).toReversed();
        const backup = wanted === latestCopy ? backups[0] : backups.find((one) => stemOf(one) === wanted);
        if (backup === undefined) return null;
        return {
          name: stemOf(backup),
          names: backups.map(stemOf),
          cells: lessonCells(change.notebook(backup)!),
        };
      }),
  };

  readonly files: Pick<NotebookFiles, "rename" | "duplicate" | "text"> = {
    rename: async (slug, typed) => {
      const renamed = await this.#places.beside(slug, notebookName(typed));
      const [from, to] = [this.#places.pathOf(slug), this.#places.pathOf(renamed)];
      await this.#work.change([from, to], (change) => {
        if (change.text(from) === null) throw this.#missing(slug);
        this.#requireFree(change, renamed);
        change.rename(from, to);
      });
      return renamed;
    },
    duplicate: async (slug, typed, cells) => {
      const copy = await this.#places.beside(slug, notebookName(typed));
      await this.create(copy, await this.#withCells(slug, cells));
      return copy;
    },
    text: async (slug, cells) => serializeNotebook(await this.#withCells(slug, cells)),
  };

  /** Never replaces a file. */
  async create(slug: string, notebook = emptyNotebook()): Promise<void> {
    await this.#change(slug, (change, path) => {
      this.#requireFree(change, slug);
      change.edit(path, notebook);
      // These belong to a notebook of the same name that has been deleted.
      for (const id of change.versions.undecided[path] ?? []) change.settle(path, id);
    });
  }

  async #withCells(slug: string, cells: readonly LessonCell[]): Promise<Notebook> {
    return this.#peek(slug, (change, path) => withPageCells(change.notebook(path), cells));
  }

  #requireFree(change: WorkChange, slug: string): void {
    if (change.files.has(this.#places.pathOf(slug))) throw alreadyExists(this.#places.fileOf(slug));
  }

  #missing(slug: string): Error {
    return Object.assign(new Error(notFoundMessage("File", this.#places.fileOf(slug))), { statusCode: 404 });
  }

  async #peek<T>(slug: string, plan: (change: WorkChange, path: string) => T): Promise<T> {
    const path = this.#places.pathOf(slug);
    return this.#work.peek(path, (change) => plan(change, path)).catch(this.#namingFile(slug));
  }

  async #change<T>(slug: string, plan: (change: WorkChange, path: string) => T): Promise<T> {
    const path = this.#places.pathOf(slug);
    return this.#work.change(path, (change) => plan(change, path)).catch(this.#namingFile(slug));
  }

  /** The learner knows a damaged notebook by its location, and not by its path within the work. */
  #namingFile(slug: string): (error: unknown) => never {
    return (error) => {
      if (!(error instanceof NotebookFormatError)) throw error;
      throw new NotebookRefused(this.#places.fileOf(slug) + error.message.slice(error.path.length));
    };
  }

  /** A notebook whose file is gone has no cells and no revision. */
  #forClient(slug: string, change: WorkChange, path: string): Lesson {
    const [file, notebook, other] = [
      this.#places.fileOf(slug),
      change.notebook(path),
      change.otherNotebook(path),
    ];
    return {
      slug,
      file,
      title: file.replace(/^.*[/\\]/, ""),
      cells: notebook === null ? [] : pageCells(notebook),
      revision: notebook && notebookDigest(notebook),
      lessonChanged: false,
      ...(other && { other: { id: other.id, cells: pageCells(other.notebook) } }),
    };
  }
}

export const alreadyExists = (file: string): Error =>
  new NotebookRefused(`${file} already exists: open it, or choose another name.`);

/** The longest name, in characters. A backup adds the time to it, and must still fit in a file name. */
const maxNameLength = 60;

/** Turns any file name into one that a work file can hold, with room for a number. */
export const safeName = (name: string): string =>
  name
    .replaceAll(/^\.|^$|[/\\:*?"<>|\p{Cc}]/gu, "_")
    .slice(0, maxNameLength + 5)
    .toWellFormed();

/** A typed name without its extension. @throws NotebookRefused if some operating system could not store it. */
export function notebookName(typed: string): string {
  const name = typed.trim().replace(/\.ipynb$/, "");
  if (isWorkPath(ownNotebookPath(name)) && name.length <= maxNameLength && name.isWellFormed()) return name;
  throw new NotebookRefused(
    `A notebook’s name needs 1 to ${maxNameLength} characters. It cannot begin with a dot, or contain any of / \\ : * ? " < > |.`,
  );
}

const pageCells = (notebook: Notebook): readonly LessonCell[] =>
  lessonCells(notebook).map((cell) => ({ ...cell, id: pageId(cell.id), lessonText: null }));

/**
 * The id under which the client sees a cell. The client only allows a cell to be deleted if its id has `learnerPrefix`,
 * which marks cells that the learner added. All cells of the user's own notebook should be deletable, so any id without
 * the prefix is mapped to one with it.
 */
const pageId = (id: string): string => (isLearnersId(id) ? id : learnerPrefix + textDigest(id).slice(0, 16));

function withPageCells(stored: Notebook | null, cells: readonly LessonCell[]): Notebook {
  const notebook = stored ?? emptyNotebook();
  const ids = new Map(withIds(notebook.cells).map(({ id }) => [pageId(id), id]));
  return withCells(
    notebook,
    cells.map((cell) => ({ ...cell, id: ids.get(cell.id) ?? cell.id })),
  );
}

/** The id is random, because a notebook that has been renamed is recognised by the ids of its cells. */
export function emptyNotebook(): Notebook {
  const id = `${learnerPrefix}${crypto.getRandomValues(new Uint32Array(2)).join("-")}`;
  return {
    nbformat: 4,
    nbformat_minor: 5,
    metadata: {
      kernelspec: { name: "paxoslab", display_name: "TypeScript (Paxos Lab)", language: "typescript" },
    },
    cells: [{ cell_type: "code", id, metadata: {}, source: "", execution_count: null, outputs: [] }],
  };
}
