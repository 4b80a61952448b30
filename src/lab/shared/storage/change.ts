/**
 * The rule for changing a learner's files: a text is replaced only once it is stored somewhere else.
 *
 * A `WorkChange` plans writes against a snapshot, and does no I/O. It offers two ways to change a file that exists:
 *
 * - `edit`, for the next version from someone who has seen the current one. What they removed, they removed on purpose.
 * - `replace`, for everything else, such as a reset, an update or an import. The current version is backed up first.
 *
 * Other programs that write to a disk obey no rule, so each edit there also leaves a copy in `.last-saved`. If the file
 * later lacks a line of that copy, the copy becomes a backup, and the learner is offered it.
 *
 * Invariant: a store that writes all of `kept` before any of `written` loses no text, wherever it stops.
 */
import { serializeNotebook, type Notebook } from "../../../kernel/ipynb/browser.ts";
import { withUnixLineEnds } from "../../../platform/files/browser.ts";
import { backupPrefix, backupsAmong, isBackup, isDocument, nextBackup } from "./paths.ts";
import { hasAllLines, typedIn, typedInNotebook, withoutOutputs, type TypedText } from "./typed-text.ts";
import { parseVersions, versionsPath, withIdsOf, type Versions } from "./versions.ts";

/** Files by path, with an error in place of each that cannot be read. */
export type Snapshot = ReadonlyMap<string, string | Error>;

/** A file's new text, null to delete it, or the path of a file whose bytes it gets. */
export type Write = string | null | { readonly copyOf: string };

export interface Writes {
  readonly kept: ReadonlyMap<string, Write>;
  readonly written: ReadonlyMap<string, Write>;
}

/** A version that was set aside, and that the learner has yet to take or dismiss. */
export interface OtherVersion {
  readonly id: string;
  readonly text: string;
}

export const lastSavedFolder = ".last-saved/";

export class WorkChange implements Writes {
  readonly kept = new Map<string, Write>();
  readonly written = new Map<string, Write>();
  /** Whether the plan depends on a file's backups, which the snapshot must then include. */
  usesBackups = false;
  readonly before: Snapshot;
  /** The files as they will be. */
  readonly #files: Map<string, string | Error>;
  readonly #isShared: boolean;
  readonly now: Date;
  /** The paths of the backups, by their prefix. */
  readonly #backups: Map<string, string[]>;
  readonly #typed = new Map<string, TypedText>();
  #versions: Versions;

  /** @param isShared whether other programs may write the files. */
  constructor(before: Snapshot, now: Date, isShared = false) {
    this.before = before;
    this.#files = new Map(before);
    this.#isShared = isShared;
    this.now = now;
    this.#backups = Map.groupBy([...before.keys()].filter(isBackup), backupPrefix);
    const record = before.get(versionsPath);
    this.#versions = parseVersions(typeof record === "string" ? record : null);
    for (const path of before.keys())
      if (path.startsWith(lastSavedFolder)) this.#rescue(path.slice(lastSavedFolder.length));
  }

  get files(): Snapshot {
    return this.#files;
  }

  get versions(): Versions {
    return this.#versions;
  }

  /** Null if there is no such file. @throws Error if it cannot be read. */
  text(path: string): string | null {
    const text = this.#files.get(path) ?? null;
    if (text instanceof Error) throw text;
    return text;
  }

  /** Like `typedIn`, but parses each text only once. */
  typed(path: string, text: string): TypedText {
    if (!this.#typed.has(text)) this.#typed.set(text, typedIn(path, text));
    return this.#typed.get(text)!;
  }

  /** Null if there is no such file. @throws Error if it is damaged or cannot be read. */
  notebook(path: string): Notebook | null {
    const text = this.text(path);
    const notebook = text === null ? null : this.typed(path, text).notebook;
    if (notebook instanceof Error) throw notebook;
    return notebook;
  }

  /** Writes a record, or a file on behalf of another program. */
  write(path: string, text: string | null): void {
    if (text !== (this.#files.get(path) ?? null)) this.#set(this.written, path, text);
  }

  /** @param isTyped false for a text that the course hands out, which needs no protection. */
  edit(path: string, content: string | Notebook, isTyped = true): void {
    const text = this.#textOf(content);
    this.write(path, text);
    if (!isDocument(path)) return;
    const { id } = this.typed(path, text);
    this.#list("undecided", path, (ids) => ids.filter((other) => other !== id));
    this.#protect(path, isTyped ? text : null);
  }

  /** @returns the path of the backup, or null if there was no file. */
  replace(path: string, content: string | Notebook | null): string | null {
    const current = this.#files.get(path);
    const source = this.written.has(path) ? undefined : { copyOf: path };
    const backup = current === undefined ? null : this.#backUp(path, current, source);
    if (content !== null) this.edit(path, content);
    else {
      this.write(path, null);
      this.#protect(path, null);
    }
    return backup;
  }

  /** Stores a text as a backup of this file, unless one has it already. @returns the backup's path. */
  keep(path: string, content: string | Notebook): string {
    return this.#backUp(path, this.#textOf(content));
  }

  /** Like `keep`, but the file's page will also show the difference, and let the learner choose. */
  offer(path: string, content: string | Notebook): string {
    const text = this.#textOf(content);
    const { id } = this.typed(path, text);
    this.ask(path, [id]);
    return this.#backupWith(path, id) ?? this.keep(path, text);
  }

  /** Offers versions that are in backups already. */
  ask(path: string, ids: readonly string[]): void {
    const current = this.#idOf(path, path);
    const others = ids.filter((id) => id !== current);
    this.#list("undecided", path, (before) => [...before, ...others]);
  }

  /** The latest version on offer, or null if there is none. */
  otherVersion(path: string): OtherVersion | null {
    for (const id of this.#versions.undecided[path]?.toReversed() ?? []) {
      const backup = id === this.#idOf(path, path) ? undefined : this.#backupWith(path, id);
      if (backup !== undefined) return { id, text: this.text(backup)! };
    }
    return null;
  }

  /** Like `otherVersion`. A damaged notebook cannot be shown, so it only stays in its backup. */
  otherNotebook(path: string): { readonly id: string; readonly notebook: Notebook } | null {
    const other = this.otherVersion(path);
    const notebook = other && this.typed(path, other.text).notebook;
    return other === null || notebook === null || notebook instanceof Error
      ? null
      : { id: other.id, notebook };
  }

  /** Records that the learner has seen this version, and moved on from it. It stays in its backup. */
  settle(path: string, id: string): void {
    this.#list("undecided", path, (ids) => ids.filter((other) => other !== id));
    this.addAncestors(path, [id]);
  }

  addAncestors(path: string, ids: readonly string[]): void {
    this.#list("ancestors", path, (before) => [...before, ...ids]);
  }

  /** Gives a notebook and its backups another name, which must be free. */
  rename(from: string, to: string): void {
    const text = this.text(from)!;
    this.#set(this.kept, to, text, { copyOf: from });
    this.#protect(to, text);
    for (const backup of this.backups(from)) {
      const kept = this.#files.get(backup);
      if (typeof kept !== "string") continue;
      this.keep(backupPrefix(to) + backup.slice(backupPrefix(from).length), kept);
      this.write(backup, null);
    }
    this.ask(to, this.#versions.undecided[from] ?? []);
    this.#list("undecided", from, () => []);
    this.write(from, null);
    this.#protect(from, null);
  }

  /** The paths of a file's backups, oldest first. */
  backups(path: string): readonly string[] {
    this.usesBackups = true;
    return backupsAmong(this.#backups.get(backupPrefix(path)) ?? [], path);
  }

  /** @param path the original, or the path that a backup had elsewhere, which it keeps if that is free. */
  #backUp(path: string, text: string | Error, source?: Write): string {
    const backups = this.backups(path);
    // A file from disk is read with LF line endings.
    const texts = typeof text === "string" ? [text, withUnixLineEnds(text)] : [];
    const same = backups.find((backup) => texts.includes(this.#files.get(backup) as string));
    if (same !== undefined) return same;
    const backup = isBackup(path) && !this.#files.has(path) ? path : nextBackup(path, backups, this.now);
    this.#backups.set(backupPrefix(path), [...backups, backup]);
    this.#set(this.kept, backup, text, source);
    return backup;
  }

  #backupWith(path: string, id: string): string | undefined {
    return this.backups(path).findLast((backup) => this.#idOf(path, backup) === id);
  }

  #idOf(path: string, version: string): string | null {
    const text = this.#files.get(version);
    return typeof text === "string" ? this.typed(path, text).id : null;
  }

  /** Keeps the copy in `.last-saved` up to date. It is written first, so that no saved text is ever without one. */
  #protect(path: string, text: string | null): void {
    if (!this.#isShared) return;
    const copy = lastSavedFolder + path;
    const typed = text === null ? null : this.typed(path, text);
    if (text === null || !typed?.parts.length) this.write(copy, null);
    else if (this.#idOf(path, copy) !== typed.id) {
      this.written.delete(copy);
      // The old copy may be about to become a backup, so the new one must come after that.
      this.#set(this.kept, copy, withoutOutputs(text, typed));
    }
  }

  /** Offers the last saved text if another program has since dropped some of it. */
  #rescue(path: string): void {
    const [saved, current = ""] = [this.#files.get(lastSavedFolder + path), this.#files.get(path)];
    if (typeof saved !== "string" || current instanceof Error) return;
    if (hasAllLines(this.typed(path, current), this.typed(path, saved))) return;
    // A reset on the command line makes its own backup.
    if (this.#files.get(this.backups(path).at(-1) ?? "") !== saved) this.offer(path, saved);
    this.write(lastSavedFolder + path, null);
  }

  #list(list: keyof Versions, path: string, change: (ids: readonly string[]) => readonly string[]): void {
    const versions = withIdsOf(this.#versions, list, path, change);
    if (versions === this.#versions) return;
    this.#versions = versions;
    // A record that could not be read must not be overwritten.
    if (!(this.before.get(versionsPath) instanceof Error))
      this.#set(this.written, versionsPath, JSON.stringify({ version: 1, ...versions }));
  }

  #textOf(content: string | Notebook): string {
    if (typeof content === "string") return content;
    const text = serializeNotebook(content);
    this.#typed.set(text, typedInNotebook(content));
    return text;
  }

  #set(phase: Map<string, Write>, path: string, text: string | Error | null, source?: Write): void {
    if (text === null) this.#files.delete(path);
    else this.#files.set(path, text);
    phase.set(path, source ?? (text as string | null));
  }
}
