import { lastSavedFolder, WorkChange, type Snapshot, type Writes } from "./change.ts";
import { backupPrefix, backupsAmong } from "./paths.ts";
import { versionsPath } from "./versions.ts";

/** Paths of files. One that ends in `*` stands for all paths that begin with the rest. */
export type Scope = readonly string[];

export const isInScope = (path: string, scope: Scope): boolean =>
  scope.some((wanted) => (wanted.endsWith("*") ? path.startsWith(wanted.slice(0, -1)) : path === wanted));

/** Storage for a learner's files, on disk or in a browser. It only stores: change.ts decides what may be written. */
export interface Files {
  /** Whether other programs may write these files. */
  readonly isShared: boolean;
  /** Where the learner finds a file. */
  place(path: string): string;
  /** The modification times (ISO 8601) of the files whose paths begin with this prefix. */
  list(prefix: string): Promise<ReadonlyMap<string, string>>;
  read(scope: Scope): Promise<Snapshot>;
  /**
   * An atomic read-modify-write. The writes of `kept` come first and in order, and a failure among them is thrown.
   *
   * @returns the errors of those in `written` that failed, by path.
   */
  change(scope: Scope, decide: (before: Snapshot) => Writes): Promise<ReadonlyMap<string, Error>>;
  /** Whether a file holds only what the course handed out, such as a stub. */
  isHandedOut(path: string, text: string): Promise<boolean>;
}

const noWrites: Writes = { kept: new Map(), written: new Map() };

/** Carries out changes to a learner's files. A plan is a synchronous function. It may first be tried without the backups. */
export class WorkStore {
  readonly files: Files;

  constructor(files: Files) {
    this.files = files;
  }

  /** Plans a change to a file without carrying it out. */
  async peek<T>(path: string, plan: (change: WorkChange) => T): Promise<T> {
    const change = this.#begin(await this.files.read(scopeOf([path])));
    const result = plan(change);
    return change.usesBackups ? plan(this.#begin(await this.files.read(withBackups([path])))) : result;
  }

  /** Changes a few files. Their backups are read only if the plan needs them, since an ordinary save does not. */
  async change<T>(paths: string | readonly string[], plan: (change: WorkChange) => T): Promise<T> {
    const all = [paths].flat();
    const quick = await this.#run(scopeOf(all), plan, false);
    const { result, failures } = quick.isDone ? quick : await this.#run(withBackups(all), plan);
    const [failure] = failures.values();
    if (failure) throw failure;
    return result;
  }

  /** Like `peek`, for all files. */
  async peekAll(): Promise<WorkChange> {
    return this.#begin(await this.files.read(["*"]));
  }

  /** Changes any files. One that cannot be written does not stop the others, and is listed in `failures`. */
  async changeAll<T>(plan: (change: WorkChange) => T) {
    return this.#run(["*"], plan);
  }

  /** The paths of a file's backups with their modification times, oldest first. */
  async backups(path: string): Promise<ReadonlyMap<string, string>> {
    const times = await this.files.list(backupPrefix(path));
    return new Map(backupsAmong(times.keys(), path).map((backup) => [backup, times.get(backup)!]));
  }

  /** Null if there is no such file. @throws Error if it cannot be read. */
  async text(path: string): Promise<string | null> {
    return this.#begin(await this.files.read([path])).text(path);
  }

  #begin(before: Snapshot): WorkChange {
    return new WorkChange(before, new Date(), this.files.isShared);
  }

  async #run<T>(scope: Scope, plan: (change: WorkChange) => T, hasBackups = true) {
    const mayWrite = ({ usesBackups }: WorkChange): boolean => hasBackups || !usesBackups;
    let change!: WorkChange;
    let result!: T;
    const failures = await this.files.change(scope, (before) => {
      change = this.#begin(before);
      result = plan(change);
      return mayWrite(change) ? change : noWrites;
    });
    await this.#restoreLastSaved(change, [...failures.keys()]);
    return { result, failures, isDone: mayWrite(change) };
  }

  /** Without this, a file that could not be written would look as if another program had undone the save. */
  async #restoreLastSaved({ before, kept }: WorkChange, failed: readonly string[]): Promise<void> {
    const copies = failed.map((path) => lastSavedFolder + path).filter((copy) => kept.has(copy));
    const written = new Map(
      copies.map((copy) => {
        const text = before.get(copy);
        return [copy, typeof text === "string" ? text : null];
      }),
    );
    if (written.size > 0) await this.files.change(copies, () => ({ ...noWrites, written }));
  }
}

const scopeOf = (paths: readonly string[]): Scope => [
  versionsPath,
  ...paths.flatMap((path) => [path, lastSavedFolder + path]),
];

const withBackups = (paths: readonly string[]): Scope => [
  ...scopeOf(paths),
  ...paths.map((path) => `${backupPrefix(path)}*`),
];
