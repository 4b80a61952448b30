import { build, type BuildOptions, type Plugin } from "esbuild";

/** Bundles a file with its imports into one JavaScript module for Node. */
export async function bundleModule(
  file: string,
  options: Pick<BuildOptions, "logLevel" | "tsconfigRaw"> = {},
): Promise<string> {
  const { outputFiles } = await build({
    ...options,
    entryPoints: [file],
    bundle: true,
    write: false,
    format: "esm",
    platform: "node",
    plugins: [externalCoursePlugin],
  });
  return outputFiles[0]!.text;
}

/** Leaves imports of this package external. Bundling them would duplicate its classes, which breaks `instanceof`. */
const externalCoursePlugin: Plugin = {
  name: "the package as it is",
  setup(building) {
    building.onResolve({ filter: /^paxoslab\// }, ({ path }) => ({
      path: import.meta.resolve(path),
      external: true,
    }));
  },
};
