import { accessSync, constants, existsSync, globSync, statSync } from "node:fs";
import { readdir, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { homedir } from "node:os";
import { delimiter, dirname, extname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { makeFolder } from "../../platform/files/disk.ts";
import { readJsonText } from "../../platform/files/read.ts";
import { stableNodePath } from "../../platform/runtime/stable-node.ts";
import { typesVariable, type TypesMode } from "../service/types-mode.ts";
import { KernelNotFoundError } from "./errors.ts";
import { isNotFound } from "../../platform/files/limits.ts";

/** A kernelspec: the contents of a `kernel.json`. */
export interface KernelSpec {
  readonly name: string;
  readonly displayName: string;
  readonly language: string;
  /** The command line, in which `{connection_file}` and `{resource_dir}` are replaced. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly interruptMode: "signal" | "message";
  readonly resourceDir?: string;
}

/**
 * Finds all available kernels: this package's own, those installed in Jupyter, and tslab if its package is installed.
 *
 * @param onProblem receives a message for each unusable `kernel.json`.
 */
export async function findKernelSpecs(
  onProblem: (message: string) => void = () => undefined,
): Promise<readonly KernelSpec[]> {
  const specs = new Map<string, KernelSpec>([["paxoslab", ownSpec()]]);
  for (const dataDir of jupyterDataDirs()) {
    for (const spec of await readKernelSpecs(join(dataDir, "kernels"), onProblem)) {
      if (!specs.has(spec.name)) specs.set(spec.name, spec);
    }
  }
  const tslab = tslabSpec();
  if (tslab && !specs.has("tslab")) specs.set("tslab", tslab);
  return [...specs.values()];
}

/** @throws KernelNotFoundError with the names of all available kernels. */
export async function findKernelSpec(name: string): Promise<KernelSpec> {
  const problems: string[] = [];
  const specs = await findKernelSpecs((message) => problems.push(message));
  const found = specs.find((spec) => spec.name === name.toLowerCase());
  if (!found) {
    throw new KernelNotFoundError(
      name,
      specs.map((spec) => spec.name),
      problems,
    );
  }
  return found;
}

/** The kernelspec of this package's kernel, which works both from the TypeScript source and from a build. */
export function ownSpec(): KernelSpec {
  const main = fileURLToPath(new URL(`../main${extname(import.meta.url)}`, import.meta.url));
  return {
    name: "paxoslab",
    displayName: "TypeScript (Paxos Lab)",
    language: "typescript",
    argv: [process.execPath, main, "{connection_file}"],
    env: {},
    interruptMode: "message",
  };
}

/** A kernelspec for tslab, if its package can be resolved from the working directory or from this module. */
function tslabSpec(): KernelSpec | undefined {
  for (const from of [resolve("package.json"), import.meta.url]) {
    let manifest: string;
    try {
      manifest = createRequire(from).resolve("tslab/package.json");
    } catch {
      continue;
    }
    return {
      name: "tslab",
      displayName: "TypeScript (tslab)",
      language: "typescript",
      argv: [
        process.execPath,
        join(dirname(manifest), "bin", "tslab"),
        "kernel",
        "--config-path",
        "{connection_file}",
      ],
      env: {},
      interruptMode: "signal",
    };
  }
  return undefined;
}

/**
 * Expands `${NAME}` and `$NAME` in a kernelspec's `env`, and `$$` to a dollar sign. Unknown names are left unchanged.
 */
export function expandVariables(
  variables: KernelSpec["env"],
  valueOf: (name: string) => string | undefined,
): Readonly<Record<string, string>> {
  const fill = (text: string): string =>
    text.replaceAll(/\$(?:\$|([a-z_]\w*)|\{([a-z_]\w*)\})/gi, (whole, plain?: string, braced?: string) => {
      const name = plain ?? braced;
      return name === undefined ? "$" : (valueOf(name) ?? whole);
    });
  return Object.fromEntries(Object.entries(variables).map(([name, text]) => [name, fill(text)]));
}

async function readKernelSpecs(
  kernelsDir: string,
  onProblem: (message: string) => void,
): Promise<readonly KernelSpec[]> {
  const names = await readdir(kernelsDir).catch(() => []);
  const specs = await Promise.all(
    names.map(async (name) => {
      const resourceDir = join(kernelsDir, name);
      const path = join(resourceDir, "kernel.json");
      const text = await readJsonText(path).catch((error: unknown) => {
        if (!isNotFound(error)) onProblem((error as Error).message);
      });
      if (text === undefined) return undefined;
      try {
        return parseSpec(name.toLowerCase(), text, resourceDir);
      } catch (error) {
        onProblem(`${path} is not a valid kernelspec: ${String(error)}`);
        return undefined;
      }
    }),
  );
  return specs.filter((spec) => spec !== undefined);
}

function parseSpec(name: string, text: string, resourceDir: string): KernelSpec {
  const fields = JSON.parse(text) as Readonly<Record<string, unknown>>;
  const { argv, env = {}, display_name: displayName = name, language = "", interrupt_mode: mode } = fields;
  if (!Array.isArray(argv) || argv.length === 0 || !argv.every((word) => typeof word === "string")) {
    throw new TypeError("argv must be a list of strings");
  }
  return {
    name,
    displayName: String(displayName),
    language: String(language),
    argv,
    env: Object.fromEntries(Object.entries(env ?? {}).map(([key, value]) => [key, String(value)])),
    interruptMode: mode === "message" ? "message" : "signal",
    resourceDir,
  };
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Jupyter's data folders in the order of `jupyter --paths`: `JUPYTER_PATH`, the active Python environment,
 * the user, the system. The first match wins.
 */
export function jupyterDataDirs(
  env: Environment = process.env,
  platform = process.platform,
): readonly string[] {
  const prefixes = environmentPrefixes(env);
  const environmentDirs = prefixes.map((prefix) => join(prefix, "share", "jupyter"));
  const userDirs = [userDataDir(env), ...pipDataDirs(env, platform)];
  const ordered = prefersEnvironment(env, prefixes)
    ? [environmentDirs, userDirs]
    : [userDirs, environmentDirs];
  const given = (env["JUPYTER_PATH"] ?? "").split(delimiter).filter((path) => path !== "");
  return [...new Set([...given, ...ordered.flat(), ...systemDataDirs(env, platform)])];
}

/** The folder used by `jupyter kernelspec install --user`. An empty environment variable counts as unset. */
export function userDataDir(env: Environment = process.env): string {
  if (env["JUPYTER_DATA_DIR"]) return env["JUPYTER_DATA_DIR"];
  if (process.platform === "darwin") return join(homedir(), "Library", "Jupyter");
  if (process.platform === "win32") {
    return env["APPDATA"] ? join(env["APPDATA"], "jupyter") : join(homedir(), ".jupyter", "data");
  }
  return join(env["XDG_DATA_HOME"] || join(homedir(), ".local", "share"), "jupyter");
}

/** Where `pip install --user` puts kernels. On macOS, each Python version has its own folder. */
function pipDataDirs(env: Environment, platform: NodeJS.Platform): readonly string[] {
  const within = (base: string): string => join(base, "share", "jupyter");
  if (env["PYTHONUSERBASE"]) return [within(env["PYTHONUSERBASE"])];
  if (platform === "win32") return env["APPDATA"] ? [within(join(env["APPDATA"], "Python"))] : [];
  if (platform !== "darwin") return [];
  const cwd = join(homedir(), "Library", "Python");
  return globSync("*", { cwd }).map((version) => within(join(cwd, version)));
}

function systemDataDirs(env: Environment, platform: NodeJS.Platform): readonly string[] {
  if (platform !== "win32") return ["/usr/local/share/jupyter", "/usr/share/jupyter"];
  // Any user of the machine can write to PROGRAMDATA, so Jupyter only reads it on request.
  const isTrusted = isTruthy(env["JUPYTER_USE_PROGRAMDATA"] ?? "no");
  return isTrusted && env["PROGRAMDATA"] ? [join(env["PROGRAMDATA"], "jupyter")] : [];
}

/** Parses a boolean environment variable as Jupyter does. */
function isTruthy(value: string): boolean {
  return !/^(no?|false|off|0|0\.0)$/i.test(value);
}

/** The prefixes of the active Python environments, innermost first. */
function environmentPrefixes(env: Environment): readonly string[] {
  return [env["VIRTUAL_ENV"], env["CONDA_PREFIX"]].filter(
    (prefix) => prefix !== undefined && prefix !== "",
  ) as string[];
}

/**
 * Whether the Python environment takes precedence over the user's folder. As in jupyter_core 5, JUPYTER_PREFER_ENV_PATH
 * decides; by default it does if the user owns it and it is not conda's base environment.
 */
function prefersEnvironment(env: Environment, [active]: readonly string[]): boolean {
  const setting = env["JUPYTER_PREFER_ENV_PATH"];
  if (setting !== undefined) return isTruthy(setting);
  if (active === undefined) return false;
  const isBase = active === env["CONDA_PREFIX"] && (env["CONDA_DEFAULT_ENV"] ?? "base") === "base";
  return !isBase && isOwnedByUser(active);
}

function isOwnedByUser(folder: string): boolean {
  try {
    if (process.geteuid) return statSync(folder).uid === process.geteuid();
    accessSync(folder, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

/** Where to install the kernelspec: in the user's Jupyter folder, or under `prefix`. */
export type InstallTarget = { readonly kind: "user" } | { readonly kind: "prefix"; readonly prefix: string };

export interface InstallOptions {
  /** How the kernel treats type errors by default; a notebook can change it. */
  readonly types?: TypesMode;
}

/** Installs this package's kernel into Jupyter, and returns the kernelspec's folder. */
export async function installKernelSpec(
  target: InstallTarget,
  { types }: InstallOptions = {},
): Promise<string> {
  const folder = specFolder(target);
  const { argv, displayName, language, interruptMode, env } = ownSpec();
  makeFolder(folder);
  const kernelJson = {
    argv: [stableNodePath(), ...argv.slice(1)],
    display_name: displayName,
    language,
    interrupt_mode: interruptMode,
    env: { ...env, ...(types !== undefined && { [typesVariable]: types }) },
    metadata: { debugger: true },
  };
  await writeFile(join(folder, "kernel.json"), `${JSON.stringify(kernelJson, null, 2)}\n`);
  await writeFile(join(folder, "logo-svg.svg"), logo);
  return folder;
}

/** Removes this package's kernel from Jupyter. Returns the folder, or undefined if it was not installed. */
export async function uninstallKernelSpec(target: InstallTarget): Promise<string | undefined> {
  const folder = specFolder(target);
  if (!existsSync(join(folder, "kernel.json"))) return undefined;
  await rm(folder, { recursive: true });
  return folder;
}

function specFolder(target: InstallTarget): string {
  const dataDir = target.kind === "user" ? userDataDir() : join(resolve(target.prefix), "share", "jupyter");
  return join(dataDir, "kernels", ownSpec().name);
}

const logo = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 64 64">
  <rect width="64" height="64" rx="10" fill="#1f4e79"/>
  <path d="M18 44 L32 18 L46 44 Z" fill="none" stroke="#9ec5e8" stroke-width="3"/>
  <circle cx="32" cy="18" r="8" fill="#ffb000"/>
  <circle cx="18" cy="44" r="8" fill="#ffb000"/>
  <circle cx="46" cy="44" r="8" fill="#ffffff"/>
</svg>
`;
