import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };

const root = join(import.meta.dirname, "../..");

/** The source file of each entry point in package.json, by its specifier. */
export const entryFiles: ReadonlyMap<string, string> = new Map(
  Object.entries(manifest.exports).flatMap(([name, target]): [string, string][] =>
    typeof target === "string"
      ? []
      : [
          [
            `paxoslab${name.slice(1)}`,
            join(root, target.default.replace("./dist/", "src/").replace(/js$/, "ts")),
          ],
        ],
  ),
);

/** The same, as aliases for Vite. */
export const sources = [...entryFiles].map(([name, file]) => ({
  find: new RegExp(`^${name}$`),
  replacement: file,
}));

/** The path of the source of `paxoslab/core`, for instance. */
export function sourceOf(specifier: string): string {
  const file = entryFiles.get(specifier);
  if (file === undefined) throw new Error(`package.json does not export ${specifier}.`);
  return file;
}
