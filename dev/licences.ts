/** Bundler plugins that ship the licence notices of whatever ends up in a bundle. */
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Plugin, Rolldown } from "vite";
import { licenceComment, licenceNotices } from "../src/platform/files/licences.ts";
import { licenceFiles } from "../src/lab/host/licence-files.ts";

const root = join(import.meta.dirname, "..");

/** The model checker's WebAssembly contains parts of this compiler's standard library, which no bundler sees. */
export const assemblyScript = join(root, "node_modules/assemblyscript");

/** A site ships the declarations of the standard library from this package, for checking the types of cells. */
const typeDeclarations = join(root, "node_modules/typescript");

/** The folders of a package and of everything that it depends on, which its prebuilt script may contain. */
function withDependencies(name: string): ReadonlySet<string> {
  const folders = new Set([join(root, "node_modules", name)]);
  for (const folder of folders) {
    const manifest = readFileSync(join(folder, "package.json"), "utf8");
    const { dependencies = {} } = JSON.parse(manifest) as { readonly dependencies?: object };
    for (const dependency of Object.keys(dependencies)) {
      const nested = join(folder, "node_modules", dependency);
      folders.add(existsSync(nested) ? nested : join(root, "node_modules", dependency));
    }
  }
  return folders;
}

/** The files of all modules that a bundler has loaded. The ids of modules that plugins generate start with a null byte. */
export const loadedFiles = (context: Pick<Rolldown.PluginContext, "getModuleIds">): readonly string[] =>
  [...context.getModuleIds()].map((id) => id.replace("\0", ""));

/**
 * Writes our licence and the third-party notices beside the page. Vite bundles each worker separately, before it
 * finishes the page, so `inWorkers` has to be among the plugins of workers.
 */
export function pageLicences(): { readonly inWorkers: Plugin; readonly inPage: Plugin } {
  const files = new Set([
    assemblyScript,
    typeDeclarations,
    ...withDependencies("vega"),
    ...withDependencies("vega-lite"),
  ]);
  let pageRoot = "";
  function collect(context: Rolldown.PluginContext, bundle: Rolldown.OutputBundle): void {
    for (const file of loadedFiles(context)) files.add(file);
    // Fonts and other assets are not modules.
    for (const output of Object.values(bundle))
      if (output.type === "asset")
        for (const file of output.originalFileNames) files.add(resolve(pageRoot, file));
  }
  return {
    inWorkers: {
      name: "licences of workers",
      generateBundle(_, bundle) {
        collect(this, bundle);
      },
    },
    inPage: {
      name: "licences of the page",
      configResolved: (config) => void (pageRoot = config.root),
      generateBundle(_, bundle) {
        collect(this, bundle);
        const own = readFileSync(join(root, "LICENSE"));
        this.emitFile({ type: "asset", fileName: licenceFiles.own, source: own });
        this.emitFile({ type: "asset", fileName: licenceFiles.thirdParty, source: licenceNotices(files) });
      },
    },
  };
}

/** Puts the notices at the start of a script that is copied into other documents, where no file can accompany it. */
export const inlineLicences: Plugin = {
  name: "inline licences",
  generateBundle(_, bundle) {
    for (const output of Object.values(bundle))
      if (output.type === "chunk") output.code = licenceComment(loadedFiles(this)) + output.code;
  },
};
