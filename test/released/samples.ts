/** The samples of a release are kept in one archive, so that git and the project's tools leave their bytes alone. */
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync, gzipSync } from "node:zlib";
import { extract, pack } from "tar-stream";

const archiveOf = (release: string): string => join(import.meta.dirname, "stored", `${release}.tar.gz`);

export const hasSamples = (release: string): boolean => existsSync(archiveOf(release));

export async function packSamples(release: string, folder: string): Promise<void> {
  const archive = pack();
  for (const entry of readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  )) {
    const path = join(entry.parentPath, entry.name);
    archive.entry(
      { name: relative(folder, path).replaceAll("\\", "/"), mtime: new Date(0) },
      readFileSync(path),
    );
  }
  archive.finalize();
  writeFileSync(archiveOf(release), gzipSync(await buffer(archive), { level: 9 }));
}

export async function unpackSamples(release: string, folder: string): Promise<void> {
  const archive = extract();
  archive.end(gunzipSync(readFileSync(archiveOf(release))));
  for await (const entry of archive) {
    const path = join(folder, entry.header.name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, await buffer(entry));
  }
}
