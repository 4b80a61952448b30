import { globSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gzipSync } from "node:zlib";
import { pack } from "tar-stream";

/**
 * Packs a built package into a tarball that npm can install. `npm pack` is of no use here, because npm 10 runs the
 * `prepare` script even with `--ignore-scripts`, and an installed package has no sources to build.
 */
export async function packPackage(root: string): Promise<Uint8Array> {
  const archive = pack();
  for (const file of packageFiles(root)) {
    // With a fixed time, the same files give the same tarball.
    archive.entry({ name: `package/${file}`, mtime: new Date(0) }, readFileSync(join(root, file)));
  }
  archive.finalize();
  return gzipSync(await buffer(archive));
}

/** The files that `files` in package.json selects, and those that npm always adds. */
function packageFiles(root: string): readonly string[] {
  const { files } = JSON.parse(readFileSync(join(root, "package.json"), "utf8")) as { files: string[] };
  const selected = new Set(["package.json", "README.md", "LICENSE"]);
  for (const entry of files) {
    const pattern = entry.replace(/^!/, "");
    for (const match of globSync([pattern, `${pattern}/**`], { cwd: root })) {
      const file = match.replaceAll("\\", "/");
      if (entry.startsWith("!")) selected.delete(file);
      else if (statSync(join(root, file)).isFile()) selected.add(file);
    }
  }
  return [...selected].sort();
}
