import { existsSync } from "node:fs";
import { join } from "node:path";
import { fileStamp } from "../project/find-file.ts";
import type { Mapping } from "./read-import-map.ts";
import { lazyRequire } from "../modules/lazy-require.ts";
import { findUpwards } from "../project/packages.ts";

/** The import map from the nearest deno.json. */
export class ImportMap {
  readonly #folder: string;
  #path: string | undefined;
  #unfetched: string | undefined;
  #stamp = "";
  #files: readonly string[] = [];
  #mappings: readonly Mapping[] = [];

  /** @param folder the notebook's folder. */
  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Resolves a bare specifier to a package, a URL or a file URL. Returns undefined if the map has no entry for it. */
  targetOf(specifier: string, importerUrl = ""): string | undefined {
    if (/^[./]|^\w+:/.test(specifier)) return undefined;
    this.#refresh();
    for (const { scope, name, target } of this.#mappings) {
      if (!importerUrl.startsWith(scope)) continue;
      if (specifier === name) return target;
      // An entry for a package also covers its subpaths.
      const coversSubpaths = name.endsWith("/") || /^(?:npm|jsr):/.test(target);
      const prefix = name.replace(/\/?$/, "/");
      if (coversSubpaths && specifier.startsWith(prefix)) {
        return target.replace(/\/?$/, "/") + specifier.slice(prefix.length);
      }
    }
    return undefined;
  }

  /** The URL of the import map, if deno.json refers to a remote one that has not been fetched yet. */
  get unfetched(): string | undefined {
    this.#refresh();
    return this.#unfetched;
  }

  #refresh(): void {
    // The file may be created or edited while the kernel runs.
    const path = (this.#path ??= findUpwards(this.#folder, findDenoJson));
    if (path === undefined) return;
    if (this.#files.length > 0 && this.#files.map(fileStamp).join() === this.#stamp) return;
    const { mappings, files, unfetched } = lazyRequire("remote/read-import-map").readImportMap(path);
    this.#unfetched = unfetched;
    this.#files = files;
    this.#stamp = files.map(fileStamp).join();
    // The narrowest scope wins, and within a scope the longest name.
    this.#mappings = mappings.toSorted(
      (a, b) => b.scope.length - a.scope.length || b.name.length - a.name.length,
    );
  }
}

const findDenoJson = (folder: string): string | undefined =>
  ["deno.json", "deno.jsonc"].map((name) => join(folder, name)).find((path) => existsSync(path));
