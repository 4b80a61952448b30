/** The public type declarations of a build, as plain data that can be recorded and compared. */
import { globSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { gunzipSync } from "node:zlib";
import ts from "typescript-6";

export interface Declarations {
  /** For each entry point, such as `paxoslab/verify`, the path of its file. */
  readonly entryPoints: Readonly<Record<string, string>>;
  /** The text of each `.d.ts` file that the entry points reach, without comments. */
  readonly files: Readonly<Record<string, string>>;
}

/** The file of each entry point in package.json: its module or its declarations. */
function entryPointsOf(root: string, condition: "default" | "types"): Record<string, string> {
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as {
    readonly exports: Readonly<Record<string, string | Record<typeof condition, string>>>;
  };
  const found = Object.entries(exports).flatMap(([name, target]) => {
    if (typeof target === "string") return [];
    const pattern = target[condition].slice("./".length);
    const [before = "", after = ""] = pattern.split("*");
    return globSync(pattern, { cwd: root }).map((match): [string, string] => {
      const file = match.replaceAll("\\", "/");
      return [
        `paxoslab${name.slice(1).replace("*", file.slice(before.length, file.length - after.length))}`,
        file,
      ];
    });
  });
  return Object.fromEntries(found.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/** Reads the declarations from the `dist` folder of a built clone. */
export function declarationsOf(root: string): Declarations {
  const entryPoints = entryPointsOf(root, "types");
  const printer = ts.createPrinter({ removeComments: true });
  const files: Record<string, string> = {};
  const paths = new Set(Object.values(entryPoints));
  for (const path of paths) {
    const text = readFileSync(join(root, path), "utf8");
    files[path] = printer.printFile(ts.createSourceFile(path, text, ts.ScriptTarget.Latest));
    for (const { fileName } of ts.preProcessFile(text).importedFiles)
      if (fileName.startsWith("."))
        paths.add(posix.join(posix.dirname(path), fileName).replace(/\.[jt]s$/, ".d.ts"));
  }
  return { entryPoints, files };
}

const recordingOf = (release: string): string => join(import.meta.dirname, `${release}.json.gz`);

export const recordedDeclarations = (release: string): Declarations =>
  JSON.parse(gunzipSync(readFileSync(recordingOf(release))).toString()) as Declarations;
