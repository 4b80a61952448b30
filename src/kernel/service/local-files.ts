import { lstatSync, statSync } from "node:fs";
import { createRequire, isBuiltin } from "node:module";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { readModule, isLocked } from "../../platform/files/read-sync.ts";
import { dynamicSpecifiers, staticSpecifiers } from "../language/declarations.ts";
import { findFile, firstFound, fileStamp } from "../project/find-file.ts";
import type { Project } from "./project.ts";
import { parse } from "../language/parse.ts";
import type { Diagnostic } from "vscode-languageserver-types";
import { folderOfPackage, packageName, typesPackageName } from "../project/packages.ts";
import { isMissingModuleDiagnostic, isMissingTypesDiagnostic, specifierIn } from "./diagnostics.ts";
import { AccessError } from "../../platform/files/access.ts";

/** A file event of the Language Server Protocol. */
export interface FileEvent {
  readonly uri: string;
  readonly type: (typeof changeType)[keyof typeof changeType];
}

const changeType = { created: 1, changed: 2, deleted: 3 } as const;

/** Differs from every real stamp, so the file counts as changed once it can be read. */
const unread = "unread";

interface LocalFile {
  /** Modification time and size; empty if the file does not exist, and {@link unread} while it cannot be read. */
  readonly stamp: string;
  readonly specifiers: readonly string[];
}

/**
 * Tracks the local files that cells import, directly or indirectly. The kernel reloads edited files at every import, so
 * the language server must be told about those edits too.
 */
export class LocalFiles {
  readonly #cellPath: string;
  readonly #project: Pick<Project, "settings">;
  readonly #files = new Map<string, LocalFile>();
  readonly #roots = new Set<string>();
  /** Imports that could not be resolved so far. */
  readonly #missing = new Set<string>();

  constructor(project: Pick<Project, "folder" | "settings">) {
    this.#project = project;
    this.#cellPath = join(project.folder, "cell.mts");
  }

  /** The file changes since the last cell with imports. Empty if this cell imports nothing. */
  changesFor(source: string): readonly FileEvent[] {
    const specifiers = findSpecifiers(source);
    if (specifiers.length === 0) return [];
    for (const specifier of specifiers) this.#roots.add(specifier);
    const events: FileEvent[] = [];
    const seen = new Set<string>();
    for (const specifier of this.#roots) this.#visit(specifier, this.#cellPath, seen, events);
    for (const [path, { stamp }] of this.#files) {
      if (stamp === "" || seen.has(path) || fileStamp(path) !== "") continue;
      this.#files.set(path, { stamp: "", specifiers: [] });
      events.push(event(path, "deleted"));
    }
    return events;
  }

  /** The files that have been found so far. */
  get paths(): readonly string[] {
    return [...this.#files.keys()];
  }

  /** Makes each file that is locked at this moment count as changed once it is free, for a reader that may have missed it. */
  noteLocks(): void {
    for (const [path, file] of this.#files)
      if (isLocked(path)) this.#files.set(path, { ...file, stamp: unread });
  }

  #visit(specifier: string, importer: string, seen: Set<string>, events: FileEvent[]): void {
    const path = this.#resolve(specifier, importer, events);
    if (path === undefined || seen.has(path)) return;
    seen.add(path);
    const before = this.#files.get(path);
    const file = currentVersion(path, before);
    this.#files.set(path, file);
    if (before && file !== before && file.stamp !== unread)
      events.push(event(path, before.stamp === "" ? "created" : "changed"));
    for (const next of file.specifiers) this.#visit(next, path, seen, events);
  }

  /** Resolves an import to a local file. */
  #resolve(specifier: string, importer: string, events: FileEvent[]): string | undefined {
    if (isBuiltin(specifier)) return undefined;
    const key = `${specifier}\n${importer}`;
    const candidates = isPath(specifier)
      ? [resolve(dirname(importer), specifier)]
      : (this.#project.settings?.pathsFor(specifier) ?? []);
    const path =
      firstFound(candidates, (candidate) => findFile(candidate)) ?? resolveWithNode(specifier, importer);
    if (path === undefined) {
      this.#missing.add(key);
      return undefined;
    }
    if (path.includes("node_modules")) return undefined;
    if (this.#missing.delete(key)) events.push(event(path, "created"));
    return path;
  }
}

function isPath(specifier: string): boolean {
  return /^\.{0,2}(?:\/|$)/.test(specifier);
}

function resolveWithNode(specifier: string, importer: string): string | undefined {
  try {
    const path = createRequire(importer).resolve(specifier);
    // Node caches resolved paths even after the file is deleted.
    return fileStamp(path) === "" ? undefined : path;
  } catch {
    // The module does not exist, or is a package that exports nothing to `require`.
    return undefined;
  }
}

function event(path: string, type: keyof typeof changeType): FileEvent {
  return { uri: pathToFileURL(path).href, type: changeType[type] };
}

/** Returns `before` itself if the file is unchanged. */
function currentVersion(path: string, before: LocalFile | undefined): LocalFile {
  const stamp = fileStamp(path);
  if (before?.stamp === stamp) return before;
  const notYet = { stamp: unread, specifiers: before?.specifiers ?? [] };
  // The next call tries again, so this one need not wait for the lock.
  if (isLocked(path)) return notYet;
  try {
    return { stamp, specifiers: readSpecifiers(path) };
  } catch (error) {
    if (error instanceof AccessError) return notYet;
    throw error;
  }
}

function readSpecifiers(path: string): readonly string[] {
  return /\.[mc]?[jt]sx?$/.test(path) ? findSpecifiers(readModule(path)) : [];
}

/** The specifiers of all imports and exports that are string literals. */
function findSpecifiers(source: string): readonly string[] {
  const required = Array.from(
    source.matchAll(/\brequire\(\s*(["'])([^"'\\]+)\1\s*\)/g),
    ([, , path = ""]) => path,
  );
  if (!/\b(?:import|from)\b/.test(source)) return required;
  const parsed = parse(source);
  // Retry as TSX, since JSX is a syntax error in plain TypeScript.
  const { module } = parsed.errors.length === 0 ? parsed : parse(source, "tsx");
  return [...staticSpecifiers(module), ...dynamicSpecifiers(module, source), ...required];
}

/** Detects packages that were installed after the language server started, since it does not watch their folders. */
export class NewPackages {
  readonly #folder: string;
  /** The installation time of each package that the server has been told about. */
  readonly #known = new Map<string, number>();
  readonly #start = Date.now();

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns file events for the packages that the server reported as missing although they are now installed. */
  changesFor(diagnostics: readonly Diagnostic[]): readonly FileEvent[] {
    const missed = diagnostics.flatMap((diagnostic) => {
      if (!isMissingModuleDiagnostic(diagnostic) && !isMissingTypesDiagnostic(diagnostic)) return [];
      const name = packageName(specifierIn(diagnostic));
      return name === undefined ? [] : [name, typesPackageName(name)];
    });
    return [...new Set(missed)].flatMap((name) => {
      const folder = folderOfPackage(name, this.#folder);
      if (folder === undefined || !this.#isNew(folder)) return [];
      return event(join(folder, "package.json"), "created");
    });
  }

  #isNew(folder: string): boolean {
    // Use ctime, which unpacking an archive cannot backdate. A symbolic link may be newer than its target.
    const time = Math.max(lstatSync(folder).ctimeMs, statSync(join(folder, "package.json")).ctimeMs);
    const isNew = time > (this.#known.get(folder) ?? this.#start);
    this.#known.set(folder, time);
    return isNew;
  }
}
