import { spawn } from "node:child_process";
import { existsSync } from "node:fs";
import { appendFile, writeFile } from "node:fs/promises";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { readModule } from "../../platform/files/read-sync.ts";
import { makeFolder } from "../../platform/files/disk.ts";
import { npmCommand, parseFailure, type NpmFailure } from "../../platform/runtime/npm.ts";
import { folderOfPackage, readManifest, typesPackageName } from "../project/packages.ts";
import { connectionProblem, RemoteError, offlineError, type RemotePackage } from "./specifier.ts";
import { shortHash, storeFolder } from "./fetched.ts";

/** The maximum number of prefixes per notebook folder, and hence of versions of one package. */
const maxPrefixes = 20;
/** The file in each prefix that lists every `NAME@RANGE` which npm has installed there. */
const rangesFile = "ranges.txt";
const jsrRegistry = "--@jsr:registry=https://npm.jsr.io";

/**
 * Installs the packages that the notebooks in one folder import with `npm:` and `jsr:`. They share an installation
 * folder (a *prefix*, in npm's terms), so that react-dom finds the same react as the cells do. A second version of a
 * package goes into a second prefix.
 */
export class RemotePackages {
  readonly #folder: string;
  readonly #prefixes: readonly string[];
  readonly #npm: Npm;

  /** @param folder the notebook's folder. */
  constructor(folder: string, { run = npm, store = storeFolder() } = {}) {
    this.#folder = folder;
    const own = join(store, "packages", `${basename(folder)}-${shortHash(folder)}`);
    this.#prefixes = Array.from({ length: maxPrefixes }, (_, index) => join(own, String(index)));
    this.#npm = run;
  }

  /**
   * The folder from which to resolve the package. The notebook's own project is preferred if it has a matching version.
   */
  find({ name, range }: RemotePackage): string | undefined {
    const own = folderOfPackage(name, this.#folder);
    const project = own?.slice(0, -join("/node_modules", name).length);
    return [...(project === undefined ? [] : [project]), ...this.#prefixes].find((prefix) =>
      hasMatchingVersion(prefix, name, range),
    );
  }

  /**
   * Installs any of the packages that are missing.
   *
   * @throws RemoteError
   */
  async install(packages: readonly RemotePackage[], signal?: AbortSignal): Promise<void> {
    const missing = packages.filter((pkg) => this.find(pkg) === undefined);
    // Installing them together is faster, but one bad package fails them all, so the rest are then tried one by one.
    const [first] = missing;
    if (first && missing.length > 1) {
      const { failure } = await this.#installInto(this.#freePrefix(missing), missing, signal);
      if (failure && connectionProblem(failure.summary) !== undefined) throw toRemoteError(first, failure);
    }
    for (const pkg of missing) if (this.find(pkg) === undefined) await this.#installOne(pkg, signal);
    await this.#installTypes(missing, signal);
  }

  async #installOne(wanted: RemotePackage, signal: AbortSignal | undefined): Promise<void> {
    for (const prefix of this.#prefixes) {
      if (existsSync(join(prefix, "node_modules", wanted.name))) continue;
      const { failure } = await this.#installInto(prefix, [wanted], signal);
      signal?.throwIfAborted();
      if (!failure) return;
      // ERESOLVE means a version conflict with the packages in this prefix, so try the next one.
      if (failure.code !== "ERESOLVE") throw toRemoteError(wanted, failure);
    }
    throw new RemoteError(
      `"${wanted.specifier}" conflicts with the packages in ${this.#prefixes[0]}. Delete that folder.`,
    );
  }

  async #installInto(
    prefix: string,
    packages: readonly RemotePackage[],
    signal: AbortSignal | undefined,
  ): Promise<NpmResult> {
    if (!existsSync(join(prefix, "package.json"))) {
      makeFolder(prefix);
      await writeFile(join(prefix, "package.json"), `{ "private": true }\n`);
    }
    const usesJsr = packages.some(({ registry }) => registry === "jsr");
    const settings = usesJsr && !(await this.#hasJsrRegistry(prefix)) ? [jsrRegistry] : [];
    const names = packages.map(({ name, range }) => (range === "" ? name : `${name}@${range}`));
    const result = await this.#npm(["install", ...settings, ...names], prefix, signal);
    // Record the requested ranges, so that a later import of the same range counts as installed. The range that npm saves
    // in package.json may differ, and `isInRange` cannot evaluate every form of range.
    if (!result.failure) await appendFile(join(prefix, rangesFile), `${names.join("\n")}\n`);
    return result;
  }

  #freePrefix(packages: readonly RemotePackage[]): string {
    const isFree = (prefix: string): boolean =>
      packages.every(({ name }) => !existsSync(join(prefix, "node_modules", name)));
    return this.#prefixes.find(isFree) ?? this.#prefixes[0] ?? "";
  }

  /** Whether npm's own settings name a registry for JSR. */
  async #hasJsrRegistry(prefix: string): Promise<boolean> {
    const { output } = await this.#npm(["config", "get", "@jsr:registry"], prefix);
    return /https?:/.test(output);
  }

  /** Installs `@types` packages for packages that have no declarations. They are optional, so failures are ignored. */
  async #installTypes(packages: readonly RemotePackage[], signal: AbortSignal | undefined): Promise<void> {
    for (const pkg of packages) {
      const prefix = this.find(pkg);
      if (prefix === undefined || !this.#prefixes.includes(prefix) || pkg.registry === "jsr") continue;
      const folder = join(prefix, "node_modules", pkg.name);
      if (hasTypes(folder) || pkg.name.startsWith("@types/")) continue;
      const [major = ""] = (readManifest(folder)?.version ?? "").split(".");
      const { failure } = await this.#npm(
        ["install", `${typesPackageName(pkg.name)}@${major}`],
        prefix,
        signal,
      );
      if (failure?.code === "ETARGET")
        await this.#npm(["install", typesPackageName(pkg.name)], prefix, signal);
    }
  }
}

/**
 * Whether a prefix has the package in a matching version. A dist-tag such as `latest` matches any installed version.
 */
function hasMatchingVersion(prefix: string, name: string, range: string): boolean {
  const version = readManifest(join(prefix, "node_modules", name))?.version;
  if (version === undefined) return false;
  if (range === "" || /^[a-z][\w-]*$/i.test(range)) return true;
  if (version === range || readManifest(prefix)?.dependencies?.[name] === range)
    return isInRange(version, range) ?? true;
  const path = join(prefix, rangesFile);
  return (
    isInRange(version, range) ??
    (existsSync(path) && readModule(path).split("\n").includes(`${name}@${range}`))
  );
}

function hasTypes(folder: string): boolean {
  const { types, typings, exports } = readManifest(folder) ?? {};
  return (
    (types ?? typings) !== undefined ||
    /"types"|\.d\.[mc]?ts"/.test(JSON.stringify(exports ?? "")) ||
    existsSync(join(folder, "index.d.ts"))
  );
}

function toRemoteError({ specifier, registry }: RemotePackage, failure: NpmFailure): RemoteError {
  const { code, summary } = failure;
  const server =
    /https?:\/\/[\w.:-]+/.exec(summary)?.[0] ?? `the ${registry === "jsr" ? "JSR" : "npm"} registry`;
  const problem = connectionProblem(`${code} ${summary}`);
  if (problem !== undefined) return offlineError(specifier, server, problem);
  if (code === "E404" || code === "ETARGET") {
    const missingPart = code === "E404" ? "no such package" : "no such version";
    return new RemoteError(
      `"${specifier}" cannot be installed: ${server} has ${missingPart}. Check the name and the version.`,
    );
  }
  return new RemoteError(`"${specifier}" cannot be installed: ${summary}`);
}

/**
 * Whether a version satisfies a simple range such as `18`, `18.2`, `^18.2.1` or `~18.2`. Returns undefined for other
 * forms of range, which are left to npm.
 */
export function isInRange(version: string, range: string): boolean | undefined {
  const [, sign = "", ...wanted] = /^([~^=v]?)(\d+)(?:\.(\d+))?(?:\.(\d+))?$/.exec(range.trim()) ?? [];
  const [, ...found] = /^(\d+)\.(\d+)\.(\d+)$/.exec(version) ?? [];
  if (wanted[0] === undefined || found.length === 0) return undefined;
  const actual = found.map(Number);
  const given = wanted.filter((part) => part !== undefined).map(Number);
  const differs = given.findIndex((part, index) => part !== actual[index]);
  if (differs < 0) return true;
  return differs >= fixedParts(sign, given) && actual[differs]! > given[differs]!;
}

/**
 * How many leading parts of the version must match exactly. With `^`, these are the parts up to and including the first
 * non-zero one.
 */
function fixedParts(sign: string, given: readonly number[]): number {
  if (sign === "~") return Math.min(given.length, 2);
  if (sign !== "^") return given.length;
  const first = given.findIndex((part) => part > 0);
  return first < 0 ? given.length : first + 1;
}

export interface NpmResult {
  readonly output: string;
  /** Absent if npm has succeeded. */
  readonly failure?: NpmFailure;
}

/** Runs npm in a folder. */
export type Npm = (args: readonly string[], folder: string, signal?: AbortSignal) => Promise<NpmResult>;

const settings = [
  "--json",
  "--no-audit",
  "--no-fund",
  "--no-update-notifier",
  // By default, npm keeps retrying for more than a minute when it is offline.
  "--fetch-retries=1",
  "--fetch-retry-mintimeout=1000",
];

/** Prefers npm's cache, but asks the registry if a version is missing, because the cached list of versions may be stale. */
const npm: Npm = async (args, folder, signal) => {
  const cached = await runNpm([...args, "--prefer-offline"], folder, signal);
  if (cached.failure?.code !== "ETARGET") return cached;
  return runNpm([...args, "--prefer-offline=false", "--prefer-online"], folder, signal);
};

const runNpm: Npm = async (args, folder, signal) => {
  const [program, ...before] = npmCommand();
  const child = spawn(program, [...before, ...args, ...settings], {
    cwd: folder,
    stdio: ["ignore", "pipe", "pipe"],
    windowsHide: true,
    ...(signal && { signal }),
  });
  const ended = new Promise<number | null>((resolve, reject) => {
    child.on("error", reject);
    child.on("close", resolve);
  });
  try {
    const [code, output, problems] = await Promise.all([ended, text(child.stdout), text(child.stderr)]);
    return code === 0
      ? { output: output.trim() }
      : { output, failure: parseFailure(output, problems.trim()) };
  } catch (error) {
    const { code = "", message } = error as NodeJS.ErrnoException;
    const summary = code === "ENOENT" ? "npm is not installed, or not in PATH" : message;
    return { output: "", failure: { code: "", summary } };
  }
};
