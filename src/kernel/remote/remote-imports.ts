import type { ResolveFnOutput, ResolveHookContext } from "node:module";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { readModule } from "../../platform/files/read-sync.ts";
import type { JsxOptions } from "../language/compile.ts";
import { dynamicSpecifiers, staticSpecifiers } from "../language/declarations.ts";
import { readCell, parse } from "../language/parse.ts";
import { findFile, isFile } from "../project/find-file.ts";
import { readManifest, typesPackageName } from "../project/packages.ts";
import { FetchedModules } from "./fetched.ts";
import { ImportMap } from "./import-map.ts";
import { RemotePackages } from "./packages.ts";
import { RemoteError, isHttpUrl, isRemote, parsePackageSpecifier, type RemotePackage } from "./specifier.ts";

export interface PrepareOptions {
  readonly signal?: AbortSignal;
  /** Called with the missing specifiers before they are fetched or installed. */
  readonly onStart?: (specifiers: readonly string[]) => void;
}

/** Manages a notebook's remote imports: `npm:` and `jsr:` specifiers, and URLs. */
export class RemoteImports {
  readonly packages: RemotePackages;
  readonly modules: FetchedModules;
  readonly map: ImportMap;
  readonly #folder: string;
  readonly #types = new Map<string, TypeFile>();

  constructor(folder: string, packages = new RemotePackages(folder), modules = new FetchedModules()) {
    this.#folder = folder;
    this.map = new ImportMap(folder);
    this.packages = packages;
    this.modules = modules;
  }

  /** The declaration file for each specifier. */
  get types(): ReadonlyMap<string, TypeFile> {
    return this.#types;
  }

  /** How to compile JSX if cells import react or preact from the network. */
  get jsx(): JsxOptions | undefined {
    const importSource = [...this.#types.keys()].find((item) => /^npm:\/?p?react(?:@[^/]*)?$/.test(item));
    return importSource === undefined ? undefined : { runtime: "automatic", importSource };
  }

  /**
   * Fetches everything that a cell imports, directly or through local files.
   *
   * @throws RemoteError
   */
  async prepareCell(source: string, options: PrepareOptions = {}): Promise<void> {
    if (!mayImport.test(source)) return;
    const { unfetched } = this.map;
    if (unfetched !== undefined && /\bimport\b/.test(source))
      await this.modules.fetch([unfetched], options.signal);
    const { needed, possible, named } = this.#needsOf(source, readCell(source).lang, this.#folder);
    await this.prepare([...needed], options);
    for (const [name, target] of named) {
      const types = target.startsWith("file:") ? { path: fileURLToPath(target) } : this.#types.get(target);
      if (types) this.#types.set(name, types);
    }
    for (const item of possible) {
      // The cell may never reach this `import()`, and if it does, it reports the failure itself.
      await this.prepare([item], options).catch((error: unknown) => {
        if (!(error instanceof RemoteError)) throw error;
      });
    }
  }

  /**
   * Fetches or installs these imports. This is fast if they are already cached.
   *
   * @throws RemoteError
   */
  async prepare(specifiers: readonly string[], { signal, onStart }: PrepareOptions = {}): Promise<void> {
    const missing = specifiers.filter((item) => !this.#isReady(item));
    if (missing.length > 0) {
      onStart?.(missing);
      const others = await this.modules.fetch(missing.filter(isHttpUrl), signal);
      const packages = [...missing, ...others].filter((item) => !isHttpUrl(item));
      await this.packages.install(packages.map(requirePackage), signal);
    }
    for (const item of specifiers) {
      const types = this.#types.get(item) ?? this.#typesOf(item);
      if (types) this.#types.set(item, types);
    }
  }

  /**
   * Resolves an import to its cached copy.
   *
   * @param resolveFile resolves a specifier relative to a local file.
   */
  resolve(specifier: string, context: ResolveHookContext, resolveFile: Resolve): ResolveFnOutput {
    const isRelative = /^\.{0,2}\//.test(specifier) && isHttpUrl(context.parentURL);
    const resolved = isRelative ? new URL(specifier, context.parentURL).href : specifier;
    if (isHttpUrl(resolved)) {
      const found = this.modules.find(resolved);
      if (found) return { url: found.url, format: "module", shortCircuit: true };
      throw notFetched(resolved);
    }
    const from = (folder: string): ResolveHookContext => ({
      ...context,
      parentURL: pathToFileURL(join(folder, "cell.mjs")).href,
    });
    // A remote module resolves bare specifiers as the cells do.
    if (!isRemote(resolved)) return resolveFile(resolved, from(this.#folder));
    const wanted = parsePackageSpecifier(resolved);
    const folder = wanted && this.packages.find(wanted);
    if (!wanted || folder === undefined) throw notFetched(resolved);
    return resolveFile(wanted.installed, from(folder));
  }

  /** @param seen the local files that have been read. */
  #needsOf(source: string, lang: "ts" | "tsx", folder: string, seen = new Set<string>()): Needs {
    const { module } = parse(source, lang);
    const needed = new Set<string>();
    const named = new Map<string, string>();
    for (const specifier of staticSpecifiers(module)) {
      const target = this.map.targetOf(specifier, pathToFileURL(join(folder, "/")).href) ?? specifier;
      if (target !== specifier) named.set(specifier, target);
      if (isRemote(target)) needed.add(target);
      for (const item of this.#needsOfFile(target, folder, seen)) needed.add(item);
    }
    return { needed, named, possible: new Set(dynamicSpecifiers(module, source).filter(isRemote)) };
  }

  #needsOfFile(specifier: string, folder: string, seen: Set<string>): ReadonlySet<string> {
    if (!/^(?:\.|file:)/.test(specifier)) return new Set();
    const unresolvedPath = specifier.startsWith(".") ? resolve(folder, specifier) : fileURLToPath(specifier);
    const path = findFile(unresolvedPath);
    if (path === undefined || seen.has(path) || !/\.[mc]?[jt]sx?$/.test(path)) return new Set();
    seen.add(path);
    const source = readModule(path);
    if (!mayImport.test(source)) return new Set();
    return this.#needsOf(source, path.endsWith("x") ? "tsx" : "ts", dirname(path), seen).needed;
  }

  #isReady(specifier: string): boolean {
    if (!isHttpUrl(specifier)) return this.packages.find(requirePackage(specifier)) !== undefined;
    // A module's imports are fetched along with it, but that may have been interrupted.
    const seen = new Set([specifier]);
    for (const item of seen) {
      const module = this.modules.find(item);
      if (!module?.imports.every((imported) => isHttpUrl(imported) || this.#isReady(imported))) return false;
      for (const imported of module.imports) if (isHttpUrl(imported)) seen.add(imported);
    }
    return true;
  }

  #typesOf(specifier: string): TypeFile | undefined {
    if (isHttpUrl(specifier)) {
      const module = this.modules.find(specifier);
      return module?.lang.startsWith("ts") ? { path: module.path } : undefined;
    }
    const wanted = requirePackage(specifier);
    const folder = this.packages.find(wanted);
    return folder === undefined ? undefined : typesOfPackage(wanted, folder);
  }
}

type Resolve = (specifier: string, context: ResolveHookContext) => ResolveFnOutput;

function notFetched(specifier: string): RemoteError {
  return new RemoteError(`"${specifier}" has not been downloaded yet. Import it in a cell to fetch it.`);
}

/** Matches every import and re-export, as a cheap test before parsing. */
const mayImport = /\b(?:import|from)\b/;

function requirePackage(specifier: string): RemotePackage {
  const found = parsePackageSpecifier(specifier);
  if (found) return found;
  throw new RemoteError(
    `"${specifier}" is not a valid package specifier. Use npm:NAME@VERSION or jsr:@SCOPE/NAME@VERSION.`,
  );
}

interface Needs {
  readonly needed: ReadonlySet<string>;
  /** The targets of the specifiers that the import map rewrites. */
  readonly named: ReadonlyMap<string, string>;
  /** The specifiers of `import()` calls, which may never be reached. */
  readonly possible: ReadonlySet<string>;
}

/** The declaration file for an import. `text` is set if the file is virtual and exists only for the type checker. */
export interface TypeFile {
  readonly path: string;
  readonly text?: string;
}

/**
 * Creates a virtual declaration file that re-exports a package. It is placed next to the package, because the compiler
 * only follows `exports` and finds `@types` for a package name, not for a path. Returns undefined if the module has no
 * types.
 */
export function typesOfPackage({ installed, name }: RemotePackage, folder: string): TypeFile | undefined {
  const subpath = installed.slice(name.length + 1);
  const declaration = [name, typesPackageName(name)]
    .flatMap((item) => declarationCandidates(join(folder, "node_modules", item), subpath))
    .find(isFile);
  if (declaration === undefined) return undefined;
  const file = `.types-${installed.replaceAll(/[^\w.-]/g, "_")}.d.ts`;
  const module = JSON.stringify(installed);
  // `export *` does not re-export an `export =` assignment.
  const text = /(?:^|;)\s*export\s*=/m.test(readModule(declaration))
    ? `import all = require(${module}); export = all;`
    : `export * from ${module}; export { default } from ${module};`;
  return { path: join(folder, file), text };
}

/** The paths at which a package may keep the declarations of a subpath. */
function declarationCandidates(folder: string, subpath: string): readonly string[] {
  const manifest = readManifest(folder);
  if (!manifest) return [];
  const { types, typings, main, exports } = manifest;
  const exported = exportTargets(exportsEntry(exports, subpath));
  const own = subpath === "" ? [types, typings, main, "index"] : [subpath, `${subpath}/index`];
  return [...exported, ...own].flatMap((path) => {
    if (path === undefined) return [];
    const isDeclaration = /\.d\.[mc]?ts$/.test(path);
    return [join(folder, isDeclaration ? path : `${path.replace(/\.[mc]?js$/, "")}.d.ts`)];
  });
}

/** The entry for a subpath in a package's `exports`, which may consist of just the main entry. */
function exportsEntry(exports: unknown, subpath: string): unknown {
  const key = subpath === "" ? "." : `./${subpath}`;
  if (typeof exports === "object" && exports !== null && key in exports) return Reflect.get(exports, key);
  return subpath === "" ? exports : undefined;
}

function exportTargets(target: unknown): readonly string[] {
  if (typeof target === "string") return [target];
  return typeof target === "object" && target !== null ? Object.values(target).flatMap(exportTargets) : [];
}
