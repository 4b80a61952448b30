/** A learner's work on disk. */
import { existsSync } from "node:fs";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { catalogue } from "../../../judge/core/index.ts";
import { isUntouched, solutionFile } from "../../../judge/study/index.ts";
import type { Notebook } from "../../../kernel/ipynb/index.ts";
import { fileLimits, readBytes } from "../../../platform/files/index.ts";
import type { SavedWork } from "../../host/host.ts";
import type { EditTimes } from "../../shared/solutions.ts";
import { WorkStore } from "../../shared/storage/store.ts";
import { exportWork } from "../../shared/storage/transfer.ts";
import type { CopyStore } from "../../shared/working-copies.ts";
import { readForPage } from "../lessons/catalogue.ts";
import { cachedByFile } from "../lessons/file-cache.ts";
import { FilesOnDisk } from "./files.ts";
import { NotebookList } from "./notebook-list.ts";

export class WorkFolder implements CopyStore {
  readonly folder: string;
  readonly notebooks: NotebookList;
  readonly work: WorkStore;
  readonly #files: FilesOnDisk;
  readonly #readCopy = cachedByFile(readForPage);

  /** @param exercises the folder of the solutions, which `paxoslab learn` and external editors also use. */
  constructor(folder: string, exercises = join(folder, "exercises")) {
    this.folder = folder;
    this.notebooks = new NotebookList(folder);
    this.#files = new FilesOnDisk({ work: folder, exercises }, this.notebooks);
    this.work = new WorkStore(this.#files);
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

  /** Exports all work, and names the files that the export lacks. */
  async export(): Promise<SavedWork> {
    const saved = await exportWork(this.work);
    const lacking = [
      ...this.notebooks.outOfReach().map((file) => `${file} is left out, because its folder was not found.`),
      ...(await this.#files.others()).map(
        (file) => `${file} is left out, because a work file cannot hold it.`,
      ),
    ];
    return { ...saved, problems: [...saved.problems, ...lacking] };
  }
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
