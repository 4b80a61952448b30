// Bundles a user's code for a browser, which has no packages to import from.
import { isBuiltin } from "node:module";
import { resolve } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { createContext, type Context, type CreateContextOptions } from "node:vm";
import { build, type BuildOptions, type Plugin } from "esbuild";
import { exposePrivateNames } from "../../kernel/modules/index.ts";
import { decodeText, fileLimits, licenceComment, readBytesSync } from "../../platform/files/index.ts";
import { isUsersFile } from "./import.ts";

interface Bundle {
  /** One ES module. */
  readonly script: string;
  /** The absolute paths of the files of which some code is in the script. */
  readonly files: readonly string[];
  /** A built-in module of Node that it still imports. */
  readonly missing: string | undefined;
}

export async function bundleForBrowsers(options: BuildOptions): Promise<Bundle> {
  const { outputFiles, metafile } = await build({
    ...options,
    bundle: true,
    write: false,
    metafile: true,
    format: "esm",
    platform: "browser",
    logLevel: "silent",
    tsconfigRaw: "{}",
    plugins: [resolvePaxoslab, decodeSources],
  });
  return {
    // The code may import third-party packages that our own licence notices do not cover.
    script: licenceComment(Object.keys(metafile.inputs)) + outputFiles[0]!.text,
    files: Object.values(metafile.outputs)
      .flatMap(({ inputs }) => Object.entries(inputs))
      .flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? resolve(file) : [])),
    missing: Object.values(metafile.outputs).flatMap(({ imports }) => imports)[0]?.path,
  };
}

const resolvePaxoslab: Plugin = {
  name: "resolve-paxoslab",
  setup(builder) {
    builder.onResolve({ filter: /^paxoslab(\/|$)/ }, ({ path }) => ({
      path: fileURLToPath(import.meta.resolve(path)),
    }));
    // Mark Node built-ins as free of side effects, so that unused imports of them are dropped.
    builder.onResolve({ filter: /./ }, ({ path }) =>
      isBuiltin(path) ? { path, external: true, sideEffects: false } : undefined,
    );
  },
};

/** Accepts the files that `importFile` accepts: esbuild itself reads neither UTF-16 nor an extension in upper case. */
const decodeSources: Plugin = {
  name: "decode-sources",
  setup(builder) {
    builder.onLoad({ filter: /\.m?ts$/i }, ({ path }) => {
      const { text } = decodeText(readBytesSync(path, fileLimits.source));
      const contents = isUsersFile(pathToFileURL(path).href) ? exposePrivateNames(text, "ts") : text;
      return { contents, loader: "ts" };
    });
  },
};

/** The globals that both Node and web workers provide. */
const browserGlobals = Object.fromEntries(
  [
    "console",
    "structuredClone",
    "TextEncoder",
    "TextDecoder",
    "URL",
    "atob",
    "btoa",
    "performance",
    "crypto",
  ].map((name) => [name, Reflect.get(globalThis, name) as unknown]),
);

/** A context in which to try a bundle without Node's globals. */
export const browserContext = (options?: CreateContextOptions): Context =>
  createContext({ ...browserGlobals }, options);
