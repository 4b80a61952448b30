import { globSync, readdirSync, readFileSync, statSync } from "node:fs";
import { join, posix, relative } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";

/** Files that only the lab, editors and learners need. Declarations and hints would also give away the solutions. */
const notForGrading =
  /\.(?:d\.ts|test\.ts)$|README\.md$|^dist\/(?:lab\/(?:page|player)|kernel\/declarations)\//;

/**
 * Packs only what grading needs: no lessons, manual, pages or solutions.
 * @param unneeded exercises whose judges, each with a correct program, are left out unless another module imports them.
 */
export function packGrader(root: string, unneeded: readonly string[]): Promise<Uint8Array> {
  const isUnneeded = (file: string): boolean =>
    unneeded.includes(
      /^dist\/(?:chunks\/(.+)\.js$|judge\/exercises\/([^/]+)\/)/.exec(file)?.slice(1).join("") ?? "",
    );
  const built = packageFiles(root).filter((file) => file.startsWith("dist/") && !notForGrading.test(file));
  const included = new Set(built.filter((file) => !isUnneeded(file)));
  for (const file of included) {
    if (!file.endsWith(".js")) continue;
    for (const [, path] of readFileSync(join(root, file), "utf8").matchAll(/(?:from|import) ?"(\.[^"]+)"/g)) {
      const imported = posix.join(posix.dirname(file), path!);
      if (isUnneeded(imported)) included.add(imported);
    }
  }
  return packPackage(root, (file) => included.has(file) || ["package.json", "LICENSE"].includes(file));
}

/**
 * Packs a built package into a tarball that npm can install. It does without `npm pack`, whose `prepack` and `prepare`
 * scripts need sources that an installed package lacks.
 */
export async function packPackage(root: string, isIncluded = (_file: string) => true): Promise<Uint8Array> {
  const archive = pack();
  for (const file of packageFiles(root).filter(isIncluded)) {
    // With a fixed time, the same files give the same tarball.
    archive.entry({ name: `package/${file}`, mtime: new Date(0) }, readFileSync(join(root, file)));
  }
  archive.finalize();
  return gzipSync(await buffer(archive));
}

/** The files that `files` in package.json selects, and those that npm always adds. */
export function packageFiles(root: string): readonly string[] {
  const { files } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { files: string[] };
  const selected = new Set(["package.json", "README.md", "LICENSE"]);
  for (const entry of files) {
    for (const match of globSync(entry.replace(/^!/, ""), { cwd: root })) {
      for (const path of filesAt(join(root, match))) {
        const file = relative(root, path).replaceAll("\\", "/");
        if (entry.startsWith("!")) selected.delete(file);
        else selected.add(file);
      }
    }
  }
  return [...selected].sort();
}

/** The file itself, or all files below a folder, including the hidden ones that a glob would skip. */
function filesAt(path: string): readonly string[] {
  if (statSync(path).isFile()) return [path];
  return readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name));
}
