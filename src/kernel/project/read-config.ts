// Loaded lazily, when a folder has a tsconfig.json.
import { dirname, join, normalize, resolve } from "node:path";
import {
  createFilesMatcher,
  createPathsMatcher,
  parseTsconfig,
  type TsConfigJson,
  type TsConfigResult,
} from "get-tsconfig";
import { fileLimits } from "../../platform/files/limits.ts";
import { readBytesSync } from "../../platform/files/read-sync.ts";
import { ownPackage, packageName } from "./packages.ts";
import { formatList, pluralise } from "../../text/index.ts";
import { describeFileError } from "../../platform/files/access.ts";

/** Reads the tsconfig.json that applies to the files of a folder. */
export function readConfig(path: string, folder: string): ProjectConfig {
  try {
    const config = parseChecked(path);
    const chosen = findReferencedProject(join(folder, "cell.tsx"), { path, config }) ?? { path, config };
    const matcher = createPathsMatcher(chosen);
    // The matcher writes forward slashes even on Windows, where a file would then have two names.
    const match = (specifier: string) => (matcher?.(specifier) ?? []).map((target) => normalize(target));
    return {
      path: chosen.path,
      options: chosen.config.compilerOptions ?? {},
      // The kernel's own package is already loaded, and mapping it to its source would load a second copy.
      pathsFor: (specifier) => (packageName(specifier) === ownPackage ? [] : match(specifier)),
      ...findUnsupportedOptions(chosen),
    };
  } catch (error) {
    const problem = `${path} cannot be used: ${describeFileError(error)}`;
    return { path, options: {}, pathsFor: () => [], problem };
  }
}

/** The library has no size limit, does not wait for a lock, and does not say why it cannot read a file. */
function parseChecked(path: string): TsConfigResult["config"] {
  readBytesSync(path, fileLimits.text);
  return parseTsconfig(path);
}

/**
 * For a solution-style tsconfig.json, which has only `references`, picks the referenced project that includes the file,
 * or else the first one.
 */
function findReferencedProject(file: string, { path, config }: TsConfigResult): TsConfigResult | undefined {
  if (config.files?.length !== 0 || config.include || !config.references) return undefined;
  const others = config.references.map((reference) => {
    const target = resolve(dirname(path), reference.path);
    const other = target.endsWith(".json") ? target : join(target, "tsconfig.json");
    return { path: other, config: parseChecked(other) };
  });
  return others.find((other) => createFilesMatcher(other)(file) !== undefined) ?? others[0];
}

/** The options with which TypeScript resolves imports that Node would not find. */
const unsupported = ["rootDirs", "moduleSuffixes"] as const;

function findUnsupportedOptions({
  path,
  config: { compilerOptions = {} },
}: TsConfigResult): Pick<ProjectConfig, "problem"> {
  const names = unsupported.filter((name) => name in compilerOptions);
  if (names.length === 0) return {};
  return {
    problem: `${path}: ${formatList(names)} ${pluralise(names.length, "is", "are")} not supported when cells run.`,
  };
}

/** A project's tsconfig.json, with everything that it extends. */
export interface ProjectConfig {
  readonly path: string;
  readonly options: Readonly<TsConfigJson.CompilerOptions>;
  /** The candidate paths that `paths` and `baseUrl` give for a specifier, or for one of the patterns in `paths`. */
  readonly pathsFor: (specifier: string) => readonly string[];
  /** A message for the user if the file is invalid or has an unsupported setting. */
  readonly problem?: string;
}
