import { existsSync, readdirSync, realpathSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import {
  AccessError,
  describeFileError,
  makeFolder,
  readTextSync,
  SerialQueue,
  textDigest,
  writeAtomically,
} from "../../../platform/files/index.ts";
import { isRecord } from "../../../text/index.ts";
import { safeName } from "../../shared/own-notebooks.ts";
import { ownNotebookPath, ownPrefix, stemOf } from "../../shared/storage/paths.ts";

interface Entry {
  readonly file: string;
  /** Its name in a work file. No two entries have the same, even if their files do. */
  readonly name: string;
}

/**
 * The user's own notebooks: those that they have opened or created in any folder, and those that an import has put in the
 * work folder's `own`. Requests name them by slug, so a path in a URL never reaches the file system.
 */
export class NotebookList {
  readonly #work: string;
  /** By slug, most recently opened last. */
  #entries = new Map<string, Entry>();
  #isLoaded = false;
  readonly #writing = new SerialQueue();

  constructor(work: string) {
    this.#work = work;
    this.#refresh();
  }

  has(slug: string): boolean {
    return this.#entries.has(slug);
  }

  fileOf(slug: string): string | undefined {
    return this.#entries.get(slug)?.file;
  }

  /** The notebook's folder, which is its kernel's working directory and the base for its images. Undefined for a lesson. */
  folderOf(slug: string): string | undefined {
    const file = this.fileOf(slug);
    return file && dirname(file);
  }

  /** The notebook's path within the learner's work. */
  pathOf(slug: string): string | undefined {
    const entry = this.#entries.get(slug);
    return entry && ownNotebookPath(entry.name);
  }

  /** The file for a path within the learner's work. A notebook from elsewhere goes in the work folder. */
  fileAt(path: string): string {
    const entry = this.#entries.values().find(({ name }) => name === stemOf(path));
    return entry?.file ?? join(this.#work, path);
  }

  /** The notebooks whose files exist, most recently opened last. */
  existing(): readonly (Entry & { readonly slug: string })[] {
    this.#refresh();
    return [...this.#entries]
      .map(([slug, entry]) => ({ slug, ...entry }))
      .filter(({ file }) => existsSync(file));
  }

  /** The files whose folders are gone, as on a drive that has been unplugged. */
  outOfReach(): readonly string[] {
    return [...this.#entries.values()].map(({ file }) => file).filter((file) => !existsSync(dirname(file)));
  }

  /** Lists a notebook as the most recent. @returns its slug. */
  async add(file: string): Promise<string> {
    this.#refresh();
    const slug = this.#enter(file);
    if (!this.#isLoaded) return slug;
    makeFolder(this.#work);
    await this.#writing.run(async () =>
      writeAtomically(this.#list, JSON.stringify([...this.#entries.values()], null, 1)),
    );
    return slug;
  }

  get #list(): string {
    return join(this.#work, "own-notebooks.json");
  }

  #enter(file: string, wanted = basename(file, ".ipynb")): string {
    const slug = slugOf(file);
    const name = this.#entries.get(slug)?.name ?? this.#freeName(wanted);
    this.#entries.delete(slug);
    this.#entries.set(slug, { file, name });
    return slug;
  }

  /** Ignores case, because the name may become that of a file on Windows or macOS. */
  #freeName(wanted: string): string {
    const taken = new Set(this.#entries.values().map(({ name }) => name.toLowerCase()));
    const stem = safeName(wanted);
    let name = stem;
    for (let nth = 2; taken.has(name.toLowerCase()); nth++) name = `${stem} (${nth})`;
    return name;
  }

  /** Reads the stored list unless an earlier call has succeeded, and adds the notebooks that imports have brought. */
  #refresh(): void {
    const stored = this.#isLoaded ? null : readList(this.#list);
    if (stored !== null) {
      const newer = [...this.#entries.values()];
      this.#entries = new Map();
      for (const { file, name } of [...stored, ...newer]) this.#enter(file, name);
      this.#isLoaded = true;
    }
    const folder = join(this.#work, "own");
    for (const name of existsSync(folder) ? readdirSync(folder) : []) {
      const file = join(realpathSync(folder), name);
      if (name.endsWith(".ipynb") && !this.has(slugOf(file))) this.#enter(file);
    }
  }
}

const slugOf = (file: string): string =>
  `${ownPrefix}${textDigest(file).slice(0, 10)}-${basename(file, ".ipynb").slice(0, 40).toWellFormed()}`;

/**
 * A damaged list is treated as empty. No work is lost, since each notebook can be opened again by its path. Releases up to
 * 0.6.0 stored only the paths.
 *
 * @returns null if the file cannot be read just now.
 */
function readList(list: string): readonly (Partial<Entry> & Pick<Entry, "file">)[] | null {
  if (!existsSync(list)) return [];
  try {
    return (JSON.parse(readTextSync(list)) as readonly unknown[]).flatMap((entry) => {
      const { file, name } = isRecord(entry) ? entry : { file: entry, name: undefined };
      return typeof file === "string" ? [{ file, ...(typeof name === "string" && { name }) }] : [];
    });
  } catch (error) {
    process.emitWarning(
      `${list} cannot be read, so the start page lists no notebooks: ${describeFileError(error)}`,
    );
    return error instanceof AccessError ? null : [];
  }
}
