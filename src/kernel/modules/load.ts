import { existsSync } from "node:fs";
import type { LoadFnOutput, LoadHookContext } from "node:module";
import { dirname, extname } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { ownManifest } from "../../platform/runtime/own-manifest.ts";
import { readModule } from "../../platform/files/read-sync.ts";
import type { CompiledModule, SourceFile } from "../language/module.ts";
import { languageOf, type ProjectConfigs } from "../project/config.ts";
import { isModulePackage } from "../project/packages.ts";
import type { FetchedModule } from "../remote/fetched.ts";
import { pathOf, scripts } from "../worker/stack.ts";
import { withInlineSourceMap } from "./compile-file.ts";
import { lazyRequire } from "./lazy-require.ts";
import type { TypeExports } from "./type-exports.ts";
import { isKernelCode, kernelFolders } from "./own-code.ts";

export interface LoaderOptions {
  readonly configs: ProjectConfigs;
  /** Whether an imported module is CommonJS. */
  readonly isCommonJs: (specifier: string, parentUrl: string) => boolean;
  /** Resolves an import to one of the user's files, or returns undefined. */
  readonly findFile: (specifier: string, parent: string) => string | undefined;
}

const langs = {
  ".ts": "ts",
  ".mts": "ts",
  ".cts": "ts",
  ".tsx": "tsx",
  ".jsx": "jsx",
  ".js": "js",
  ".mjs": "js",
  ".cjs": "js",
} as const;

/**
 * Patterns that detect JavaScript which needs compiling, one for ES modules and one for scripts. Node loads a file that
 * does not match as it is, which saves loading the compiler.
 */
const needsCompiler = {
  module: /<\/|\/>|\b(?:Deno|finally|using)\b|\bimport\(.(?:npm|jsr|https?):/,
  script: /<\/|\/>|\b(?:import|export|await|finally|using)\b/,
};

/** Files that a bundler would replace by their URL. */
const assets = /\.(?:css|s[ac]ss|less|svg|png|jpe?g|gif|webp|avif|ico|woff2?)$/;

/** Compiles local files for Node. */
export class Loader {
  readonly #options: LoaderOptions;
  #types: TypeExports | undefined;
  /** For each folder, whether its files are ES modules by default. */
  readonly #packages = new Map<string, boolean>();

  constructor(options: LoaderOptions) {
    this.#options = options;
  }

  /** @returns undefined if Node can load the file without help. */
  load(url: string, { conditions }: LoadHookContext): LoadFnOutput | undefined {
    const isPackage = url.includes("/node_modules/");
    if (!url.startsWith("file:") || !(isPackage || isUserModule(url))) return undefined;
    const path = fileURLToPath(url.replace(/[?#].*$/, ""));
    const extension = extname(path);
    const isRequired = conditions.includes("require");
    // Packages are compiled only if they contain TypeScript.
    if (isPackage && !/^\.[mc]?tsx?$/.test(extension)) return undefined;
    if (extension === ".json" && !isRequired)
      return module(lazyRequire("modules/json-module").jsonModule(path));
    if (assets.test(path)) return module(`export default ${JSON.stringify(path)};`);
    if (!(extension in langs)) return undefined;
    return this.#compile(url, path, isRequired);
  }

  /** Compiles a module that was fetched from a URL. */
  loadFetched(url: string, file: FetchedModule | undefined): LoadFnOutput | undefined {
    if (!file) return undefined;
    if (file.lang === "json") return module(lazyRequire("modules/json-module").jsonModule(file.path));
    const source = readModule(file.path);
    const found = this.#tryCompile(url, {
      source,
      address: url,
      lang: file.lang,
      // Deno also defaults to the classic JSX runtime.
      language: { ...languageOf(undefined, dirname(file.path)), jsx: { runtime: "classic" } },
      isModule: true,
      isRequired: false,
      isCommonJs: (specifier) => this.#options.isCommonJs(specifier, url),
      isNodeStyle: true,
      isType: () => false,
    });
    if (!found) return module(source);
    scripts.remember(url, { label: url, source, maps: found.maps });
    return module(withInlineSourceMap(found, url));
  }

  #compile(url: string, path: string, isRequired: boolean): LoadFnOutput | undefined {
    const extension = extname(path) as keyof typeof langs;
    const lang = langs[extension];
    const source = readModule(path);
    const isModule =
      extension.startsWith(".m") || (!extension.startsWith(".c") && this.#isInModulePackage(dirname(path)));
    if (lang === "js" && !(isModule ? needsCompiler.module : needsCompiler.script).test(source))
      return undefined;
    const { configs, isCommonJs } = this.#options;
    const config = configs.for(dirname(path));
    const { module: target = "nodenext" } = config?.options ?? {};
    const { usesLegacyDecorators, legacyDecorators } = lazyRequire("language/module");
    const isLegacy =
      config?.options.experimentalDecorators === undefined && usesLegacyDecorators(source, dirname(path));
    const language = languageOf(config, dirname(path));
    const found = this.#tryCompile(url, {
      source,
      lang,
      language: isLegacy === true ? { ...language, ...legacyDecorators } : language,
      isModule,
      // Node never reloads an ES module that was loaded by `require`, so an edited one is compiled to CommonJS.
      isRequired: isRequired && url.includes("?v="),
      isCommonJs: (specifier) => isCommonJs(specifier, url),
      isNodeStyle: isModule && /^node/i.test(target),
      isType: (specifier, name) => this.#typeExports().isType(specifier, name, path),
    });
    if (!found) return undefined;
    const { maps, format } = found;
    if (maps.length > 0)
      scripts.remember(format === "commonjs" ? path : url, { label: pathOf(url), source, maps });
    return { format, source: withInlineSourceMap(found, url), shortCircuit: true };
  }

  #tryCompile(url: string, file: SourceFile): CompiledModule | undefined {
    const { compileModule, CellSyntaxError } = lazyRequire("language/module");
    try {
      return compileModule(file);
    } catch (error) {
      if (!(error instanceof CellSyntaxError)) throw error;
      const { message, position, frame } = error;
      const location = `${file.address ?? pathOf(url)}:${position.line}:${position.column}`;
      const located = new SyntaxError(`${message} (${location})`);
      located.stack = `SyntaxError: ${located.message}\n${frame}\n    at ${location}`;
      throw located;
    }
  }

  /** Whether the import refers to a user's file that exports neither a value nor a type with this name. */
  lacksExport(specifier: string, name: string, parent: string): boolean {
    const path = this.#options.findFile(specifier, parent);
    if (path === undefined || !isUserModule(pathToFileURL(path).href)) return false;
    if (/\.[mc]?tsx?$/.test(path)) return !this.#typeExports().mayExport(specifier, name, parent);
    const declarations = path.replace(/\.([mc]?)jsx?$/, ".d.$1ts");
    return path.endsWith(".json") || !(existsSync(declarations) || readModule(path).includes("@typedef"));
  }

  /** Call this before a cell imports something, since a package.json may have changed. */
  refresh(): void {
    this.#packages.clear();
  }

  #isInModulePackage(folder: string): boolean {
    const isModule = this.#packages.get(folder) ?? isModulePackage(folder);
    this.#packages.set(folder, isModule);
    return isModule;
  }

  #typeExports(): TypeExports {
    const { TypeExports } = lazyRequire("modules/type-exports");
    return (this.#types ??= new TypeExports((specifier, parent) => {
      const path = this.#options.findFile(specifier, parent);
      return path !== undefined && /\.[mc]?tsx?$/.test(path) ? path : undefined;
    }));
  }
}

function module(source: string): LoadFnOutput {
  return { format: "module", source, shortCircuit: true };
}

/** The folder for built files in a clone of the repository. */
const builtFolder =
  ownManifest === undefined ? kernelFolders[0]! : new URL("dist/", pathToFileURL(ownManifest)).href;

/** Whether a file belongs to the user. Only such files are resolved and loaded by TypeScript's rules. */
export function isUserModule(url: string): boolean {
  return isEditable(url) && !url.startsWith(builtFolder);
}

/** Whether a file may change while the kernel runs. */
export function isEditable(url: string): boolean {
  return url.startsWith("file:") && !url.includes("/node_modules/") && !isKernelCode(url);
}

/**
 * Caches namespaces, so that every import returns the same object: one cache for Node's rules, one for
 * `esModuleInterop`.
 */
const namespaces = { node: new WeakMap<object, object>(), interop: new WeakMap<object, object>() };

/**
 * Gives a CommonJS module the namespace that TypeScript expects. Node only exports the names that it detects in the
 * source text, whereas this exports all of them.
 *
 * @param isNodeStyle whether the default export is always `module.exports`, even if the module was compiled from an ES
 * module with its own default export.
 */
export function commonJs(namespace: object, isNodeStyle = false): object {
  const exports: unknown = Reflect.get(namespace, "module.exports");
  if ((typeof exports !== "object" && typeof exports !== "function") || exports === null) return namespace;
  // An ES module inherits that export if it uses `export *` on a CommonJS module, but does not inherit the default.
  if (Reflect.get(namespace, "default") !== exports) return namespace;
  const known = namespaces[isNodeStyle ? "node" : "interop"];
  const found = known.get(exports) ?? createNamespace(exports, isNodeStyle);
  known.set(exports, found);
  return found;
}

function createNamespace(exports: object, isNodeStyle: boolean): object {
  // Copy the descriptors rather than the values, since a getter may load a large part of a library.
  const trimmed = Object.entries(Object.getOwnPropertyDescriptors(exports)).filter(
    ([, { enumerable }]) => enumerable,
  );
  const hasDefault = !isNodeStyle && Reflect.get(exports, "__esModule") === true && "default" in exports;
  const value: unknown = hasDefault ? exports.default : exports;
  // Properties that are not enumerable or are added later are inherited from the module.
  return Object.create(exports, {
    ...Object.fromEntries(trimmed),
    default: { value, enumerable: true, configurable: true, writable: true },
  }) as object;
}
