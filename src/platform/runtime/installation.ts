/** Recognises an installation whose native packages were left out, for example by `npm install --omit=optional`. */
import { readFileSync, realpathSync } from "node:fs";
import { findPackageJSON } from "node:module";
import { pathToFileURL } from "node:url";
import { ownManifest } from "./own-manifest.ts";

/** The path of a package's manifest as seen from the file `from`, or undefined if the package is not installed. */
export function findManifest(name: string, from: string = import.meta.filename): string | undefined {
  try {
    // pnpm links packages, and keeps their dependencies beside the link's target.
    return findPackageJSON(name, pathToFileURL(realpathSync(from)));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ERR_MODULE_NOT_FOUND") return undefined;
    throw error;
  }
}

/**
 * Finds a native package for this platform that the compilers need, but that is not installed.
 *
 * @param tools further packages whose native code is an optional dependency.
 * @returns a sentence that names the package and the remedy, or undefined if nothing is missing.
 */
export function incompleteInstallation(tools: readonly string[] = []): string | undefined {
  // Yarn's Plug'n'Play has no node_modules folder in which to look.
  if (process.versions["pnp"] !== undefined) return undefined;
  const owners = ["oxc-parser", "oxc-transform", "typescript", ...tools].map((name) => findManifest(name));
  // Our own manifest lists the binaries of esbuild.
  for (const manifest of [...owners, ownManifest]) {
    const missing = manifest === undefined ? undefined : missingNativePackage(manifest);
    if (missing === undefined) continue;
    return (
      `The installation is incomplete, because the optional package ${missing} is missing: ` +
      "install again with npm's option --include=optional."
    );
  }
  return undefined;
}

function missingNativePackage(manifest: string): string | undefined {
  const { optionalDependencies = {} } = JSON.parse(readFileSync(manifest, "utf8")) as {
    readonly optionalDependencies?: Readonly<Record<string, string>>;
  };
  // On Linux there is one candidate for glibc and one for musl.
  const candidates = Object.keys(optionalDependencies).filter((name) =>
    name.includes(`${process.platform}-${process.arch}`),
  );
  return candidates.some((name) => findManifest(name, manifest)) ? undefined : candidates[0];
}
