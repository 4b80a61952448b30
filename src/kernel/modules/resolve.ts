import { existsSync, realpathSync } from "node:fs";
import { createRequire, type ResolveFnOutput, type ResolveHookContext } from "node:module";
import { dirname, isAbsolute, join, resolve as resolvePath } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import type { ProjectConfigs } from "../project/config.ts";
import { fileStamp, findFile, firstFound, isFile } from "../project/find-file.ts";
import { missingEntryPoint } from "../../text/index.ts";
import { isInstalled, missingPackage, ownPackage, packageName } from "../project/packages.ts";

type NextResolve = (specifier: string, context?: Partial<ResolveHookContext>) => ResolveFnOutput;

/**
 * Resolves imports in the user's files as the type checker does: first by tsconfig.json and TypeScript's rules, then by
 * Node's.
 */
export class Resolver {
  readonly #configs: ProjectConfigs;

  constructor(configs: ProjectConfigs) {
    this.#configs = configs;
  }

  /** @param context its `parentURL` is one of the user's files, or the virtual file of the cells. */
  resolve(specifier: string, context: ResolveHookContext, nextResolve: NextResolve): ResolveFnOutput {
    const parent = fileURLToPath(context.parentURL ?? "");
    const file = this.findFile(specifier, parent);
    if (file !== undefined) return { url: pathToFileURL(realpathSync(file)).href, shortCircuit: true };
    const { customConditions = [] } = this.#configs.for(dirname(parent))?.options ?? {};
    const conditions = [...context.conditions, ...customConditions];
    try {
      // Fail before Node looks for the package. Node would cache the absence of its package.json, and then not find the
      // package even after it is installed.
      if (isMissing(specifier, parent)) throw missingModule(specifier, context);
      return nextResolve(specifier, { ...context, conditions });
    } catch (error) {
      const substitute = this.#substituteFor(error);
      if (substitute !== undefined) return { url: pathToFileURL(substitute).href, shortCircuit: true };
      return this.#explain(error, specifier, parent, () =>
        nextResolve(specifier, { ...context, parentURL: import.meta.url }),
      );
    }
  }

  /** The file for a path, or for a specifier that tsconfig.json maps to a path. */
  findFile(specifier: string, parent: string): string | undefined {
    if (specifier.startsWith("file:"))
      return specifier.includes("?") ? undefined : findFile(fileURLToPath(specifier));
    const isJavaScript = /\.[mc]?jsx?$/.test(parent);
    if (/^\.{0,2}(?:\/|$)/.test(specifier))
      return findFile(resolvePath(dirname(parent), specifier), !isJavaScript);
    if (specifier.startsWith("node:")) return undefined;
    const candidates = this.#configs.for(dirname(parent))?.pathsFor(specifier) ?? [];
    return firstFound(candidates, (candidate) => findFile(candidate));
  }

  /** If a package.json points to JavaScript that has not been built, finds the TypeScript source instead. */
  #substituteFor(error: unknown): string | undefined {
    const path = missingFileIn(error as Error & { readonly url?: unknown });
    if (path === undefined) return undefined;
    const found = findFile(path);
    if (found !== undefined) return found;
    const config = this.#configs.for(dirname(path));
    if (config?.options.outDir === undefined) return undefined;
    const folder = dirname(config.path);
    const out = join(folder, config.options.outDir);
    if (!path.startsWith(out)) return undefined;
    return firstFound([config.options.rootDir ?? "src", "."], (root) =>
      findFile(join(folder, root, path.slice(out.length))),
    );
  }

  /**
   * Handles a package that was not found. The kernel's own package is resolved from this module instead, and for any
   * other package the error gains the install command.
   */
  #explain(
    error: unknown,
    specifier: string,
    parent: string,
    fromHere: () => ResolveFnOutput,
  ): ResolveFnOutput {
    const name = packageName(specifier);
    if (name === undefined || !isNotFound(error)) throw error;
    if (name === ownPackage) {
      try {
        return fromHere();
      } catch {
        error.message = missingEntryPoint(specifier);
        throw error;
      }
    }
    if (error.message.includes(`'${name}'`) || error.message.includes(`'${specifier}'`)) {
      error.message = missingPackage(name, dirname(parent));
    }
    throw error;
  }
}

/** Resolves by Node's rules, and then as a bundler would, since some packages omit extensions and `/index.js`. */
export function resolveInPackage(
  specifier: string,
  context: ResolveHookContext,
  nextResolve: NextResolve,
): ResolveFnOutput {
  try {
    return nextResolve(specifier, context);
  } catch (error) {
    // `require` has tried the extensions already.
    const path = context.conditions.includes("import") ? missingFileIn(error as Error) : undefined;
    const file =
      path === undefined
        ? undefined
        : ([".js", ".mjs", "/index.js", "/index.mjs"].map((suffix) => path + suffix).find(isFile) ??
          findFile(path));
    if (file === undefined) throw error;
    return nextResolve(pathToFileURL(file).href, context);
  }
}

/** Whether a specifier names a package that is in none of Node's search folders. */
function isMissing(specifier: string, parent: string): boolean {
  const name = packageName(specifier);
  if (name === undefined || process.versions["pnp"] !== undefined || isInstalled(name, dirname(parent))) {
    return false;
  }
  const folders = createRequire(parent).resolve.paths(specifier) ?? [];
  return !folders.some((folder) =>
    ["", ".js", ".json", ".node"].some((extension) => existsSync(join(folder, name + extension))),
  );
}

/** Creates an error with the same `code` as Node's own, since programs check it. */
function missingModule(specifier: string, { conditions }: ResolveHookContext): Error {
  const code = conditions.includes("require") ? "MODULE_NOT_FOUND" : "ERR_MODULE_NOT_FOUND";
  return Object.assign(new Error(`Cannot find package '${specifier}'`), { code });
}

/** Extracts the missing file from Node's error, which has it either as a URL or only in the message. */
function missingFileIn({ url, message }: Error & { readonly url?: unknown }): string | undefined {
  if (typeof url === "string" && url.startsWith("file:")) return fileURLToPath(url);
  const path = /^Cannot find \w+ '([^']+)'/.exec(message)?.[1] ?? "";
  return isAbsolute(path) ? path : undefined;
}

function isNotFound(error: unknown): error is NodeJS.ErrnoException {
  const code = (error as NodeJS.ErrnoException).code ?? "";
  return (
    code === "ERR_MODULE_NOT_FOUND" || code === "MODULE_NOT_FOUND" || code === "ERR_PACKAGE_PATH_NOT_EXPORTED"
  );
}

const require = createRequire(import.meta.url);

interface LocalModule {
  readonly path: string;
  /** The modules that import this one, by URL without version. */
  readonly importers: Set<string>;
  /** Modification time and size, which change with an edit. */
  stamp: string;
  version: number;
  /** Whether it has been evaluated without an error. */
  isLoaded: boolean;
}

/**
 * Reloads edited local files at the next import. Node loads each URL only once, so an edited file and all its direct
 * and indirect importers get a URL with a new version (`?v=2`). Files in node_modules are not tracked.
 */
export class LocalModules {
  readonly #modules = new Map<string, LocalModule>();

  /** Records the importer, and returns the URL of the current version. */
  track(resolved: ResolveFnOutput, parentUrl: string | undefined): ResolveFnOutput {
    const { url } = resolved;
    if (!url.startsWith("file:") || url.includes("/node_modules/") || !/\.(?:[mc]?[jt]sx?|json)$/.test(url)) {
      return resolved;
    }
    const path = fileURLToPath(url);
    const module = this.#modules.get(url) ?? newModule(path);
    this.#modules.set(url, module);
    if (parentUrl !== undefined) module.importers.add(withoutVersion(parentUrl));
    return module.version === 0 ? resolved : { ...resolved, url: `${url}?v=${module.version}` };
  }

  /** Gives new versions to the files that have changed since they were loaded. */
  detectEdits(): void {
    const edited = new Set<string>();
    for (const [url, module] of this.#modules) {
      const stamp = fileStamp(module.path);
      if (stamp === module.stamp) continue;
      module.stamp = stamp;
      this.#withImporters(url, edited);
    }
    for (const url of edited) this.#bumpVersion(url);
  }

  /** Records that an imported module has been evaluated. */
  succeed(url: string): void {
    for (const moduleUrl of this.#withImports(url)) {
      const module = this.#modules.get(moduleUrl);
      if (module) module.isLoaded = true;
    }
  }

  /**
   * Records a failed import. The modules that may have caused it get a new version, since Node caches the error
   * forever.
   */
  fail(url: string): void {
    for (const moduleUrl of this.#withImports(url)) {
      if (this.#modules.get(moduleUrl)?.isLoaded === false) this.#bumpVersion(moduleUrl);
    }
  }

  #bumpVersion(url: string): void {
    const module = this.#modules.get(url);
    if (!module) return;
    module.version += 1;
    module.isLoaded = false;
    // CommonJS caches modules by path.
    delete require.cache[module.path];
  }

  #withImports(url: string): ReadonlySet<string> {
    const found = new Set([url]);
    for (const importer of found) {
      for (const [moduleUrl, { importers }] of this.#modules)
        if (importers.has(importer)) found.add(moduleUrl);
    }
    return found;
  }

  #withImporters(url: string, found: Set<string>): void {
    if (found.has(url)) return;
    found.add(url);
    const module = this.#modules.get(url);
    if (!module) return;
    for (const importer of [...module.importers, ...commonJsImporters(module.path)])
      this.#withImporters(importer, found);
  }
}

/**
 * The CommonJS modules that have required a file. Node caches resolved paths by folder, so the resolve hook does not see
 * every importer.
 */
function commonJsImporters(path: string): readonly string[] {
  return Object.values(require.cache).flatMap((module) =>
    module?.children.some(({ filename }) => filename === path) === true
      ? [pathToFileURL(module.filename).href]
      : [],
  );
}

function newModule(path: string): LocalModule {
  return { path, importers: new Set(), stamp: fileStamp(path), version: 0, isLoaded: false };
}

function withoutVersion(url: string): string {
  return url.replace(/\?v=\d+$/, "");
}
