// Loaded lazily, when a folder has a deno.json.
import { existsSync } from "node:fs";
import { fileURLToPath, pathToFileURL } from "node:url";
import { parse } from "jsonc-parser";
import { readTextSync } from "../../platform/files/read-sync.ts";
import { FetchedModules } from "./fetched.ts";
import { isHttpUrl } from "./specifier.ts";

/** An import map entry, which applies to the files whose URL begins with `scope`. */
export interface Mapping {
  readonly scope: string;
  readonly name: string;
  readonly target: string;
}

type Names = Readonly<Record<string, unknown>>;

interface ImportMapFile {
  readonly mappings: readonly Mapping[];
  /** The files that were read; none if the map must be fetched first. */
  readonly files: readonly string[];
  readonly unfetched?: string;
}

/**
 * Reads the import map of a deno.json, following its `importMap` field if need be. The files may contain comments.
 *
 * @param url the URL of the file, if it was reached through `importMap`.
 */
export function readImportMap(path: string, url?: string): ImportMapFile {
  const text = existsSync(path) ? readTextSync(path) : "";
  const { imports, scopes, importMap } = (parse(text, [], { allowTrailingComma: true }) ?? {}) as {
    readonly imports?: Names;
    readonly scopes?: Readonly<Record<string, Names | undefined>>;
    readonly importMap?: unknown;
  };
  const base = url ?? pathToFileURL(path);
  const absolute = (specifier: string): string =>
    /^[./]/.test(specifier) ? new URL(specifier, base).href : specifier;
  if (url === undefined && typeof importMap === "string" && !imports && !scopes) {
    const { href } = new URL(importMap, base);
    const file = isHttpUrl(href) ? new FetchedModules().find(href)?.path : fileURLToPath(href);
    if (file === undefined) return { mappings: [], files: [], unfetched: href };
    return { mappings: readImportMap(file, href).mappings, files: [path, file] };
  }
  const mappings = Object.entries({ ...scopes, "": imports }).flatMap(([scope, names]) =>
    Object.entries(names ?? {}).flatMap(([name, target]) =>
      typeof target === "string" ? [{ scope: absolute(scope), name, target: absolute(target) }] : [],
    ),
  );
  return { mappings, files: [path] };
}
