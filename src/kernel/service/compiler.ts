import { existsSync, realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, extname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { ownManifest } from "../../platform/runtime/own-manifest.ts";
import { readModule } from "../../platform/files/read-sync.ts";
import type { LanguageOptions } from "../language/compile.ts";
import type { ProjectConfig } from "../project/read-config.ts";
import type { TypeFile } from "../remote/remote-imports.ts";

/**
 * The path of TypeScript's native compiler, which is also the language server. The npm package is only a script that
 * launches a platform-specific binary, so starting the binary directly saves a process and 200 ms.
 *
 * @throws Error that says how to install it.
 */
export function findCompiler(): string {
  const platform = `${process.platform}-${process.arch}`;
  try {
    const typescript = createRequire(import.meta.url).resolve("typescript/package.json");
    const native = createRequire(typescript).resolve(`@typescript/typescript-${platform}/package.json`);
    return join(dirname(native), "lib", process.platform === "win32" ? "tsc.exe" : "tsc");
  } catch (cause) {
    const message = `TypeScript's compiler for ${platform} is not installed; install without --omit=optional.`;
    throw new Error(message, { cause });
  }
}

/**
 * The folder in which the build concatenates the declaration files of TypeScript and Node (see join-declarations.ts).
 * If it is missing, the compiler reads the original files, which is slower.
 */
export const joinedDeclarations = join(dirname(ownManifest ?? ""), "dist", "kernel", "declarations");

/** A JSON file with the names of Node's built-in modules. */
export const moduleList = join(joinedDeclarations, "modules.json");

/**
 * The compiler options that select the concatenated declarations. Listing Node's modules in `paths` stops the compiler
 * from searching every parent folder for packages of those names whenever an import changes.
 */
function joinedOptions(): { readonly typeRoots: readonly string[]; readonly paths: Paths } {
  if (!existsSync(moduleList)) return { typeRoots: [], paths: {} };
  // Resolve links, or the compiler would read the same file twice under different names.
  const folder = realpathSync(joinedDeclarations);
  const language = [join(folder, "typescript", "index.d.ts")];
  const node = [join(folder, "node", "index.d.ts")];
  const modules = JSON.parse(readModule(moduleList)) as readonly string[];
  return {
    typeRoots: [folder],
    paths: {
      "@typescript/lib-es*": language,
      "@typescript/lib-decorators*": language,
      ...Object.fromEntries(modules.map((name) => [name, node])),
    },
  };
}

type Paths = Readonly<Record<string, readonly string[]>>;

/**
 * The options that cells inherit from the project. The checks for unused names are excluded, since a later cell may use
 * a name.
 */
const inheritedOptions = [
  "strict",
  "noImplicitAny",
  "noImplicitThis",
  "strictBindCallApply",
  "strictBuiltinIteratorReturn",
  "strictFunctionTypes",
  "strictNullChecks",
  "strictPropertyInitialization",
  "useUnknownInCatchVariables",
  "experimentalDecorators",
  "emitDecoratorMetadata",
] as const;

/** The compiler options for cells and the files they import. */
export function compilerOptions(
  folder: string,
  config: ProjectConfig | undefined,
  language: LanguageOptions,
  remote: ReadonlyMap<string, TypeFile> = new Map(),
): object {
  const require = createRequire(import.meta.url);
  const nodeTypes = require.resolve("@types/node/package.json");
  const fetchTypes = createRequire(nodeTypes).resolve("undici-types/package.json");
  const joined = joinedOptions();
  const options = config?.options ?? {};
  return {
    strict: true,
    // Let cells read `error.message` in a catch block without narrowing its type, unless the project turns this option on.
    useUnknownInCatchVariables: false,
    ...Object.fromEntries(
      inheritedOptions.flatMap((name) => (name in options ? [[name, options[name]]] : [])),
    ),
    useDefineForClassFields: language.definesFields,
    ...jsx(language),
    target: "esnext",
    // Node's version determines the language features, but a project may add other libraries, such as `dom`.
    lib: ["esnext", ...(options.lib ?? []).filter((name) => !/^es\d|^es(next)?$|^esnext\./i.test(name))],
    types: ["node", ...(options.types ?? []).filter((name) => name !== "node")],
    typeRoots: [
      ...joined.typeRoots,
      dirname(dirname(nodeTypes)),
      ...(options.typeRoots ?? []).map((root) => resolve(dirname(config?.path ?? folder), root)),
    ],
    // Bundler resolution behaves like Node's, except where Node inspects a file's contents to decide.
    module: "preserve",
    moduleResolution: "bundler",
    customConditions: ["node", ...conditions(), ...(options.customConditions ?? [])],
    // Use the concatenated file instead of TypeScript's separate lib files.
    libReplacement: true,
    paths: {
      ...absolutePaths(config),
      ...joined.paths,
      ...pathsOfOwnPackage(folder),
      tslab: [
        fileURLToPath(
          new URL(
            `../worker/compatibility/tslab${extname(import.meta.url) === ".js" ? ".d.ts" : ".ts"}`,
            import.meta.url,
          ),
        ),
      ],
      ...Object.fromEntries(Array.from(remote, ([specifier, { path }]) => [specifier, [path]])),
      "undici-types": [join(dirname(fetchTypes), "index.d.ts")],
    },
    allowImportingTsExtensions: true,
    allowJs: true,
    resolveJsonModule: true,
    noEmit: true,
    skipLibCheck: true,
    disableSolutionSearching: true,
  };
}

function jsx({ jsx }: LanguageOptions): object {
  if (jsx?.runtime !== "classic") return { jsx: "react-jsx", jsxImportSource: jsx?.importSource ?? "react" };
  const { pragma, pragmaFrag } = jsx;
  return {
    jsx: "react",
    ...(pragma !== undefined && { jsxFactory: pragma }),
    ...(pragmaFrag !== undefined && { jsxFragmentFactory: pragmaFrag }),
  };
}

/**
 * Converts the project's `paths` to absolute paths, since this compiler does not support `baseUrl` and would resolve
 * relative ones against our virtual tsconfig.
 */
function absolutePaths(config: ProjectConfig | undefined): Readonly<Record<string, readonly string[]>> {
  if (!config) return {};
  const { paths = {}, baseUrl } = config.options;
  const patterns = new Set([...Object.keys(paths), ...(baseUrl === undefined ? [] : ["*"])]);
  const entries = Array.from(patterns, (pattern) => [pattern, config.pathsFor(pattern)] as const);
  return Object.fromEntries(entries.filter(([, targets]) => targets.length > 0));
}

/** The export conditions from flags such as `node --conditions=development`, which the cell process inherits. */
function conditions(): readonly string[] {
  const options = [...process.execArgv, ...(process.env["NODE_OPTIONS"] ?? "").split(/\s+/)];
  return options.flatMap((option, index) => {
    if (option.startsWith("--conditions=")) return [option.slice("--conditions=".length)];
    const next = options[index + 1];
    return (option === "-C" || option === "--conditions") && next !== undefined ? [next] : [];
  });
}

interface Manifest {
  readonly name: string;
  readonly exports?: Readonly<Record<string, string | { readonly types?: string }>>;
}

/**
 * The `paths` entries for the package that contains the kernel, which cells can import from any folder (see
 * modules/resolve.ts). Empty if the package can already be resolved from `folder`.
 */
function pathsOfOwnPackage(folder: string): Readonly<Record<string, readonly string[]>> {
  if (ownManifest === undefined) return {};
  const root = dirname(ownManifest);
  const { name, exports = {} } = JSON.parse(readModule(ownManifest)) as Manifest;
  try {
    createRequire(join(folder, "cell.mts")).resolve(`${name}/package.json`);
    return {};
  } catch {
    const entries = Object.entries(exports).flatMap(([key, target]) => {
      const types = typeof target === "string" ? target : target.types;
      return types === undefined ? [] : [[key.replace(/^\./, name), [resolve(root, types)]]];
    });
    return Object.fromEntries(entries) as Record<string, readonly string[]>;
  }
}
