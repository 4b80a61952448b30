import { createHash, randomUUID } from "node:crypto";
import { closeSync, openSync, readdirSync, writeFileSync } from "node:fs";
import { createRequire, findPackageJSON, isBuiltin } from "node:module";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { parseSync } from "oxc-parser";
import {
  type Code,
  type Measured,
  type Measures,
  type RunResult,
  isMeasured,
  keyOf,
  type PlannedRun,
} from "../../sweeps/index.ts";
import {
  fileLimits,
  LimitError,
  makeFolder,
  readBytesSync,
  readTextSync,
  withUnixLineEnds,
} from "../../../platform/files/index.ts";
import { dynamicSpecifiers } from "../../../kernel/language/index.ts";
import { version } from "../../../platform/runtime/index.ts";

/** The cache cannot be read or written. */
export class CacheError extends Error {
  override readonly name = "CacheError";
}

interface Line {
  readonly key: string;
  readonly measures: Measured<Measures>;
}

/**
 * Caches the results of runs by parameters and seed.
 *
 * Each version of the code has its own folder, in which each process writes its own file. Concurrent processes
 * therefore never interleave their lines, even on different machines that share a disk.
 */
export class Cache {
  readonly #folder: string;
  readonly #known: ReadonlyMap<string, Line["measures"]>;
  /** One warning for each damaged file. The runs that were lost with it are computed again. */
  readonly warnings: string[] = [];
  #file: number | null = null;

  /**
   * Creates the folder, so that an unusable cache is reported before any run.
   *
   * @throws CacheError, as does {@link keep}.
   */
  constructor(folder: string, experiment: string, { sha256 }: Code) {
    this.#folder = join(folder, `${experiment}-${sha256.slice(0, 32)}`);
    this.#known = withCacheError(() => {
      makeFolder(this.#folder);
      return new Map(this.#lines().map(({ key, measures }) => [key, measures]));
    });
  }

  find(run: PlannedRun): RunResult | null {
    const measures = this.#known.get(keyOf(run));
    return measures === undefined ? null : { ...run, measures };
  }

  /** Writes a result immediately. A failed run is not kept, because it may succeed the next time. */
  keep(result: RunResult): void {
    if ("error" in result) return;
    const line: Line = { key: keyOf(result), measures: result.measures };
    withCacheError(() => {
      this.#file ??= openSync(join(this.#folder, `${randomUUID()}.jsonl`), "ax");
      writeFileSync(this.#file, `${JSON.stringify(line)}\n`);
    });
  }

  close(): void {
    if (this.#file !== null) closeSync(this.#file);
    this.#file = null;
  }

  #lines(): readonly Line[] {
    return readdirSync(this.#folder)
      .filter((name) => name.endsWith(".jsonl"))
      .flatMap((name) => this.#linesIn(join(this.#folder, name)));
  }

  #linesIn(file: string): readonly Line[] {
    try {
      const texts =
        readBytesSync(file, fileLimits.cache)
          .toString()
          .match(/[^\n]+/g) ?? [];
      const lines = texts.flatMap((text) => tryParse(text) ?? []);
      if (lines.length < texts.length)
        this.warnings.push(`${file} is damaged, so the runs that were lost are computed again.`);
      return lines;
    } catch (error) {
      if (!(error instanceof LimitError)) throw error;
      this.warnings.push(`${error.message} Its runs are computed again.`);
      return [];
    }
  }
}

function withCacheError<T>(work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw new CacheError(`The cache cannot be used: ${(error as Error).message.replace(/\.$/, "")}.`, {
      cause: error,
    });
  }
}

/** Null for a line that is damaged, or was not completely written. */
function tryParse(text: string): Line | null {
  try {
    const line = JSON.parse(text) as Partial<Line> | null;
    return typeof line?.key === "string" && isMeasured(line.measures) ? (line as Line) : null;
  } catch {
    return null;
  }
}

/** The fields of a package.json that identify a dependency. */
interface Manifest {
  readonly name: string;
  readonly version: string;
}

/**
 * Identifies what an experiment computes: a hash of its module and all that it imports, directly or
 * indirectly.
 */
export function fingerprintCode(file: string): Code {
  const hash = createHash("sha256");
  // Hash the files in import order, so that their location does not affect the result.
  for (const part of partsOf(file, new Set())) hash.update(createHash("sha256").update(part).digest());
  return { paxoslab: version, sha256: hash.digest("hex") };
}

/** Yields what the hash covers: the contents of local files and of this package, and the versions of other packages. */
function* partsOf(file: string, seen: Set<string>): Generator<string | Buffer> {
  if (seen.has(file)) return;
  seen.add(file);
  const bytes = readBytesSync(file, fileLimits.module);
  if (!/\.(?:[mc]?[jt]s|json)$/.test(file)) return yield bytes;
  // A checkout on Windows may have different line endings for the same code.
  const source = withUnixLineEnds(bytes.toString());
  yield source;
  if (file.endsWith(".json")) return;
  for (const specifier of importedSpecifiers(file, source)) {
    const found = resolveImport(specifier, file);
    if (typeof found === "string") yield* partsOf(found, seen);
    else if (found !== null) yield `${found.name}@${found.version}`;
  }
}

/** The specifiers that a module imports at run time, excluding type-only imports. */
function importedSpecifiers(file: string, source: string): readonly string[] {
  const { module } = parseSync(file, source);
  const { staticImports, staticExports } = module;
  const reexported = staticExports
    .flatMap(({ entries }) => entries)
    .flatMap(({ moduleRequest, isType }) => (moduleRequest === null || isType ? [] : moduleRequest.value));
  const imported = staticImports
    .filter(({ entries }) => entries.length === 0 || entries.some(({ isType }) => !isType))
    .map(({ moduleRequest }) => moduleRequest.value);
  return [...new Set([...imported, ...reexported, ...dynamicSpecifiers(module, source)])];
}

/** Returns a file path, another package's manifest, or null for Node's built-in modules and unresolvable imports. */
function resolveImport(specifier: string, importer: string): string | Manifest | null {
  if (isBuiltin(specifier)) return null;
  const require = createRequire(importer);
  try {
    if (/^[./#]/.test(specifier)) return require.resolve(specifier);
    const path = findPackageJSON(specifier, pathToFileURL(importer));
    const manifest = path === undefined ? null : (JSON.parse(readTextSync(path)) as Manifest);
    return manifest?.name === "paxoslab" ? require.resolve(specifier) : manifest;
  } catch {
    // The experiment has already loaded, so an import that cannot be resolved was not executed and can be ignored.
    return null;
  }
}
