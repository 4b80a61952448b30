import { existsSync } from "node:fs";
import { mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import * as v from "valibot";
import { readText, AccessError } from "../platform/files/index.ts";
import { SiteError } from "./address.ts";

export type FileContent = string | Buffer;

/** All files of a site, by path. */
export type SiteFiles = ReadonlyMap<string, FileContent>;

/** The manifest of generated files, which lets the next build remove stale ones without touching anything else. */
const fileListName = "site-files.json";

/**
 * Writes the files into a folder and removes those left over from the previous build.
 *
 * @throws SiteError if the folder is neither empty nor the output of an earlier build.
 */
export async function writeFiles(folder: string, files: SiteFiles): Promise<void> {
  const before = await earlierFiles(folder);
  for (const path of before) if (!files.has(path)) await rm(join(folder, path), { force: true });
  for (const [path, content] of files) {
    const file = join(folder, path);
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, content);
  }
  await writeFile(join(folder, fileListName), `${JSON.stringify([...files.keys()].sort(), null, 1)}\n`);
}

async function earlierFiles(folder: string): Promise<readonly string[]> {
  if (!existsSync(folder)) return [];
  const list = join(folder, fileListName);
  if (existsSync(list)) return listedIn(list);
  const names = (await readdir(folder)).filter((name) => !name.startsWith(".") && name !== "CNAME");
  if (names.length === 0) return [];
  throw new SiteError(
    `${folder} contains other files, such as ${names[0]}. Choose an empty folder with --out.`,
  );
}

/** Listed files may be deleted, so paths that escape the folder are rejected. */
const fileList = v.array(
  v.pipe(
    v.string(),
    v.check((path) => path !== "" && !path.split(/[\\/]/).includes("..")),
  ),
);

async function listedIn(list: string): Promise<readonly string[]> {
  try {
    return v.parse(fileList, JSON.parse(await readText(list)));
  } catch (error) {
    if (error instanceof AccessError) throw new SiteError(error.message);
    process.stderr.write(
      `paxoslab: ${list} is damaged, so it will be regenerated. Files left over from the previous build will not be removed.\n`,
    );
    return [];
  }
}
