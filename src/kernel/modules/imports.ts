import { existsSync } from "node:fs";
import { createRequire, registerHooks, type ResolveFnOutput } from "node:module";
import { basename, extname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { readModule } from "../../platform/files/read-sync.ts";
import { ProjectConfigs } from "../project/config.ts";
import { asNoCell } from "../worker/current-cell.ts";
import type { RemoteImports } from "../remote/remote-imports.ts";
import { ImportMap } from "../remote/import-map.ts";
import { isHttpUrl, isRemote } from "../remote/specifier.ts";
import { modulesGlobal } from "../worker/protocol.ts";
import { withUpgradeHint } from "../../text/index.ts";
import { missingExport, need } from "../worker/missing-export.ts";
import { commonJs, Loader, isEditable, isUserModule } from "./load.ts";
import { LocalModules, resolveInPackage, Resolver } from "./resolve.ts";
import type { Libraries } from "../worker/display/libraries.ts";
import { lazyRequire } from "./lazy-require.ts";

/** The implementations of `import()` and `import.meta` that rewritten cells call. */
export interface Imports {
  readonly import: (specifier: string, options?: ImportCallOptions) => Promise<unknown>;
  /**
   * Checks that a module has the imported names.
   *
   * @param unused maps the local name of each import that the cell does not use as a value to its exported name.
   */
  readonly need: (...args: [...Parameters<typeof need>, unused?: Readonly<Record<string, string>>]) => object;
  /** Gives access to the chart libraries that the notebook's project has installed. */
  readonly libraries: () => Libraries;
  readonly meta: {
    readonly url: string;
    readonly dirname: string;
    readonly filename: string;
    /** A notebook always counts as the main module. */
    readonly main: true;
    readonly resolve: (specifier: string) => string;
  };
}

const tslabUrl = new URL(`../worker/compatibility/tslab${extname(import.meta.url)}`, import.meta.url).href;

/**
 * Lets cells import modules as if they were a file in `folder`.
 *
 * @param missing receives an error message for each imported name that has no value and so might be a type.
 */
export function installImports(folder: string, missing = new Map<string, string>()): Imports {
  const cellFile = join(folder, "cell.ts");
  const cellUrl = pathToFileURL(cellFile).href;
  // Jupyter Server passes the notebook's name in this variable.
  const notebook = join(folder, basename(process.env["JPY_SESSION_NAME"] ?? ""));
  const filename = notebook.endsWith(".ipynb") && existsSync(notebook) ? notebook : cellFile;
  const importMap = new ImportMap(folder);
  let remoteImports: RemoteImports | undefined;
  const remote = (): RemoteImports =>
    (remoteImports ??= new (
      lazyRequire("remote/remote-imports") as { RemoteImports: typeof RemoteImports }
    ).RemoteImports(folder));
  const { load, loader } = installHooks(cellUrl, importMap, remote);
  let loaded: Libraries | undefined;
  const libraries = (): Libraries =>
    (loaded ??= new (lazyRequire("worker/display/libraries").Libraries)(folder, async (name) =>
      importFrom(cellUrl, name),
    ));
  const importFrom = async (
    base: string,
    specifier: string,
    options?: ImportCallOptions,
  ): Promise<object> => {
    // Use a full URL, because our build would rewrite the extension of a relative path in `import()`.
    const isRelative = (isHttpUrl(base) ? /^\.{0,2}\// : /^\.{1,2}(?:\/|$)/).test(specifier);
    const resolved = isRelative ? new URL(specifier, base).href : specifier;
    const target = importMap.targetOf(resolved) ?? resolved;
    if (isRemote(target)) await remote().prepare([target]);
    const loading = load(resolved);
    // Modules are shared by all cells, so an interrupt must not stop one halfway through loading.
    try {
      const namespace = await asNoCell(async () => import(resolved, options) as Promise<object>);
      loading.succeed();
      if (needsDocument.test(specifier)) return libraries().withDocument(namespace);
      if (specifier !== "node:test") return commonJs(namespace);
      const { nodeTest } = lazyRequire("worker/tests");
      return { ...nodeTest, default: nodeTest };
    } catch (error) {
      loading.fail();
      throw hinted(error);
    }
  };
  installDecoratorHelpers();
  Object.defineProperty(globalThis, modulesGlobal, {
    value: Object.freeze({ commonJs, need, import: importFrom }),
  });
  installCommonJs(createRequire(cellUrl), folder, filename, load);
  return {
    import: async (specifier, options) => importFrom(cellUrl, specifier, options),
    need: (namespace, specifier, names, unused = {}) => {
      need(namespace, specifier, names);
      for (const [local, name] of Object.entries(unused)) {
        if (name in namespace) continue;
        if (loader.lacksExport(specifier, name, cellFile)) need(namespace, specifier, [name]);
        missing.set(local, missingExport(namespace, specifier, name));
      }
      return namespace;
    },
    libraries,
    meta: {
      url: pathToFileURL(filename).href,
      dirname: folder,
      filename,
      main: true,
      resolve: (specifier) => import.meta.resolve(specifier),
    },
  };
}

/** Node itself reports a missing export in a file that a cell imports, so its message lacks our hint. */
function hinted(error: unknown): unknown {
  if (error instanceof SyntaxError) error.message = withUpgradeHint(error.message);
  return error;
}

const needsDocument = /^(?:npm:)?(?:@observablehq\/plot|d3|d3-selection)(?:@[^/]*)?$/;

/** Starts an import by checking for edited files, and returns callbacks that record whether it succeeded. */
type Load = (specifier: string) => { readonly succeed: () => void; readonly fail: () => void };

/** Registers the module hooks that resolve and load whatever cells and their modules import. */
function installHooks(
  cellUrl: string,
  importMap: ImportMap,
  remote: () => RemoteImports,
): { readonly load: Load; readonly loader: Loader } {
  const configs = new ProjectConfigs();
  const local = new LocalModules();
  const resolver = new Resolver(configs);
  /** The URL for each specifier that cells have imported. */
  const entries = new Map<string, string>();
  /** Set while an import is resolved only to find out its format. */
  let probe: { readonly parentUrl: string; answer?: ResolveFnOutput } | undefined;
  const isCommonJs = (specifier: string, parentUrl: string): boolean => {
    probe = { parentUrl };
    try {
      import.meta.resolve(specifier);
      return probe.answer !== undefined && isCommonJsFile(probe.answer);
    } catch {
      // The import itself will report the error.
      return false;
    } finally {
      probe = undefined;
    }
  };
  const loader = new Loader({
    configs,
    isCommonJs,
    findFile: (specifier, parent) => resolver.findFile(specifier, parent),
  });
  registerHooks({
    resolve(specifier, context, nextResolve) {
      // The real tslab package cannot display anything in this kernel, so substitute our shim even if it is installed.
      if (specifier === "tslab") return { url: tslabUrl, shortCircuit: true };
      const isFromCell = context.parentURL === import.meta.url && probe === undefined;
      const parentURL = isFromCell ? cellUrl : (probe?.parentUrl ?? context.parentURL);
      const isUserFile = parentURL !== undefined && isUserModule(parentURL);
      const name = (isUserFile ? importMap.targetOf(specifier, parentURL) : undefined) ?? specifier;
      if (isRemote(name) || isHttpUrl(parentURL)) {
        const found = remote().resolve(name, { ...context, parentURL }, (dependency, from) =>
          resolver.resolve(dependency, from, nextResolve),
        );
        if (probe) probe.answer = found;
        return found;
      }
      if (parentURL === undefined || !isEditable(parentURL))
        return resolveInPackage(specifier, context, nextResolve);
      if (!isUserFile) return local.track(nextResolve(specifier, context), parentURL);
      const resolved = resolver.resolve(name, { ...context, parentURL }, nextResolve);
      if (probe) {
        probe.answer = resolved;
        return resolved;
      }
      if (isFromCell) entries.set(specifier, resolved.url);
      return local.track(resolved, parentURL);
    },
    load: (url, context, nextLoad) =>
      (isHttpUrl(url) ? loader.loadFetched(url, remote().modules.find(url)) : loader.load(url, context)) ??
      nextLoad(url, context),
  });
  const load: Load = (specifier) => {
    configs.refresh();
    loader.refresh();
    local.detectEdits();
    return {
      succeed: () => local.succeed(entries.get(specifier) ?? specifier),
      fail: () => local.fail(entries.get(specifier) ?? specifier),
    };
  };
  return { load, loader };
}

/** Defines the CommonJS globals, since Node's type declarations say that they exist everywhere. */
function installCommonJs(native: NodeJS.Require, folder: string, filename: string, load: Load): void {
  const require = (specifier: string): unknown => {
    const loading = load(specifier);
    try {
      const exports: unknown = native(specifier);
      loading.succeed();
      return exports;
    } catch (error) {
      loading.fail();
      throw hinted(error);
    }
  };
  Object.assign(globalThis, {
    require: Object.assign(require, native),
    __dirname: folder,
    __filename: filename,
  });
}

/** Whether a module is CommonJS, judging by its location, extension and source. */
function isCommonJsFile({ url, format }: ResolveFnOutput): boolean {
  if (!url.startsWith("file:") || format === "module") return false;
  if (url.includes("/node_modules/")) return format === "commonjs" || format === undefined || format === null;
  if (url.endsWith(".cjs")) return true;
  return /\.c?[jt]sx?$/.test(url) && !/^\s*(?:import|export)\b(?!\s*=)/m.test(readModule(fileURLToPath(url)));
}

/** Defines the helpers that code compiled with `experimentalDecorators` calls. */
function installDecoratorHelpers(): void {
  const value = { decorate, decorateParam, decorateMetadata };
  Object.defineProperty(globalThis, "babelHelpers", { value, configurable: true, writable: true });
}

type Decorator = (target: unknown, key?: PropertyKey, last?: unknown) => unknown;

/**
 * Applies decorators, the last one first.
 *
 * @param descriptor null for a method, whose own descriptor is used; undefined for a field.
 */
function decorate(
  decorators: readonly Decorator[],
  target: object,
  key?: PropertyKey,
  descriptor?: PropertyDescriptor | null,
): unknown {
  const isClass = key === undefined;
  const initial = descriptor === null && !isClass ? Object.getOwnPropertyDescriptor(target, key) : descriptor;
  let result: unknown = isClass ? target : initial;
  for (const decorator of decorators.toReversed()) {
    result = (isClass ? decorator(target) : decorator(target, key, result)) ?? result;
  }
  if (!isClass && result !== undefined && result !== null) {
    Object.defineProperty(target, key, result as PropertyDescriptor);
  }
  return result;
}

function decorateParam(index: number, decorator: Decorator): Decorator {
  return (target, key) => void decorator(target, key, index);
}

/** Has an effect only with a library such as reflect-metadata. */
function decorateMetadata(name: string, value: unknown): Decorator {
  const { metadata } = Reflect as { readonly metadata?: (name: string, value: unknown) => Decorator };
  return metadata?.(name, value) ?? (() => undefined);
}
