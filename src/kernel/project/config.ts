import { basename, dirname, join } from "node:path";
import type { JsxOptions, LanguageOptions } from "../language/compile.ts";
import { fileStamp } from "./find-file.ts";
import { isInstalled } from "./packages.ts";
import type { ProjectConfig } from "./read-config.ts";
import { lazyRequire } from "../modules/lazy-require.ts";
import { isLocked } from "../../platform/files/read-sync.ts";

const fileNames = ["tsconfig.json", "jsconfig.json"] as const;

/** Caches configurations until one of their files changes. */
export class ProjectConfigs {
  /** The configuration of each folder that has been looked up. */
  readonly #found = new Map<string, ProjectConfig | undefined>();
  #stamps = new Map<string, string>();

  /** The configuration that applies to the files of a folder. */
  for(folder: string): ProjectConfig | undefined {
    if (this.#found.has(folder)) return this.#found.get(folder);
    const path = this.#find(folder);
    const config = path === undefined ? undefined : this.#read(path, folder);
    this.#found.set(folder, config);
    return config;
  }

  /**
   * Clears the cache if a configuration file has changed.
   *
   * @returns whether it was cleared.
   */
  refresh(): boolean {
    if ([...this.#stamps].every(([path, stamp]) => fileStamp(path) === stamp)) return false;
    this.#found.clear();
    this.#stamps = new Map();
    return true;
  }

  /**
   * Finds the nearest configuration file in a folder or its ancestors. The search stops at node_modules, because a
   * package does not use the enclosing project's configuration.
   */
  #find(folder: string): string | undefined {
    for (const name of fileNames) {
      const path = join(folder, name);
      this.#stamps.set(path, fileStamp(path));
      if (this.#stamps.get(path) !== "") return path;
    }
    const parent = dirname(folder);
    return parent === folder || basename(parent) === "node_modules" ? undefined : this.#find(parent);
  }

  #read(path: string, folder: string): ProjectConfig {
    const config = lazyRequire("project/read-config").readConfig(path, folder);
    // Releasing a lock changes no timestamp, so a locked file gets a stamp that makes `refresh` try again.
    const wasLocked = config.problem !== undefined && isLocked(config.path);
    this.#stamps.set(config.path, wasLocked ? "locked" : fileStamp(config.path));
    return config;
  }
}

/** The language options for the code of a folder. */
export function languageOf(config: ProjectConfig | undefined, folder: string): LanguageOptions {
  const options = config?.options ?? {};
  const { target = "esnext", strict = true } = options;
  // Class fields have been part of JavaScript since ES2022.
  const predatesClassFields = /^es(3|5|6|20(1\d|2[01]))$/i.test(target);
  return {
    // A getter, since packages may be installed while the kernel runs.
    get jsx() {
      return jsxOptions(options, folder);
    },
    hasLegacyDecorators: options.experimentalDecorators ?? false,
    emitsMetadata: options.emitDecoratorMetadata ?? false,
    definesFields: options.useDefineForClassFields ?? !predatesClassFields,
    strictNullChecks: options.strictNullChecks ?? strict,
  };
}

function jsxOptions(options: ProjectConfig["options"], folder: string): JsxOptions | undefined {
  const { jsx, jsxImportSource, jsxFactory, jsxFragmentFactory, reactNamespace } = options;
  if (jsx === "react") {
    const pragma =
      jsxFactory ?? (reactNamespace === undefined ? undefined : `${reactNamespace}.createElement`);
    return {
      runtime: "classic",
      ...(pragma !== undefined && { pragma }),
      ...(jsxFragmentFactory !== undefined && { pragmaFrag: jsxFragmentFactory }),
    };
  }
  const importSource =
    jsxImportSource ??
    ["react", "preact"].find((name) => isInstalled(name, folder)) ??
    (jsx === undefined ? undefined : "react");
  return importSource === undefined ? undefined : { runtime: "automatic", importSource };
}
