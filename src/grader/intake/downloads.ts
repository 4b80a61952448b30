/** Tells a later download of the submissions from an earlier one that is still beside it. */
import { stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { contentsOf, type Copy, type Part } from "./contents.ts";
import { asUnreadable } from "./entry.ts";
import { canvasUploadOf, isZip, withoutExtension } from "./naming.ts";

/** The folder or archive that contains a part. */
export const downloadOf = ({ path, within }: Part): string =>
  within === undefined ? dirname(path) : join(path, dirname(within));

/** `name (1)` and `name(1)`, or `name-2` and `name 2`, which could also be a name of its own. */
const numbered = /^(?<base>.+?) ?\((?<number>\d+)\)$|^(?<bare>.+)[ -](?<digits>\d\d?)$/;

const stemsOf = (path: string): readonly string[] =>
  path
    .split(/[\\/]/)
    .flatMap((name) => (name === "." ? [] : withoutExtension(name).replace(/\.[ct]sv$/i, "")));

/**
 * Finds the paths that are numbered copies of one another.
 *
 * @param onDisk the file or folder that holds what a path names.
 */
export async function copiesAmong(
  paths: readonly string[],
  onDisk = (path: string): string => path,
): Promise<ReadonlyMap<string, Copy>> {
  const stems = new Set(paths.flatMap(stemsOf));
  const parse = (stem: string): readonly [base: string, number: number] => {
    const { base, number, bare = "", digits } = numbered.exec(stem)?.groups ?? {};
    if (base !== undefined) return [base, Number(number)];
    return digits !== undefined && stems.has(bare) ? [bare, Number(digits)] : [stem, 0];
  };
  const named = paths.map((path) => {
    const parsed = stemsOf(path).map(parse);
    // Unpacking a download may add a folder with the archive's name.
    const series = [...new Set(parsed.map(([base]) => base))].join("/");
    return { path, series, number: parsed.reduce((sum, [, number]) => sum + number, 0) };
  });
  const copies = new Map<string, Copy>();
  for (const group of Map.groupBy(named, ({ series }) => series).values())
    for (const { path, ...copy } of group.length > 1 ? group : [])
      copies.set(path, { ...copy, modified: await timeOf(onDisk(path)) });
  return copies;
}

/** The times inside a zip file are preferred, because they survive copying. */
async function timeOf(path: string): Promise<number> {
  const entries = isZip(path) ? await contentsOf({ path }, { isFlat: true }).catch(asUnreadable) : null;
  const newest = (entries ?? []).reduce((last, { modified = 0 }) => Math.max(last, modified), 0);
  return newest || (await stat(path)).mtimeMs;
}

/** Files that are copied together get their times in any order. */
const tolerance = 60_000;

/** A browser reuses the name of a download that was moved away, so the number counts only if the times do not contradict it. */
export const isLaterCopy = (a: Copy | undefined, b: Copy | undefined): boolean =>
  a !== undefined && a.series === b?.series && a.number > b.number && a.modified > b.modified - tolerance;

/** Sets `copy` on the parts whose download is one of several numbered copies. */
export async function withCopies(parts: readonly Part[]): Promise<readonly Part[]> {
  const onDisk = new Map(
    parts.map((part) => [downloadOf(part), part.within === undefined ? dirname(part.path) : part.path]),
  );
  const copies = await copiesAmong([...onDisk.keys()], (download) => onDisk.get(download)!);
  return parts.map((part) => {
    const copy = copies.get(downloadOf(part));
    return copy === undefined ? part : { ...part, copy };
  });
}

/** Returns a test of whether one of a student's parts is known to come from a later download than another. */
export function downloadOrder(parts: readonly Part[]): (a: Part, b: Part) => boolean {
  // Canvas numbers all uploads in order, which is better evidence than a download's name.
  const lastUploads = new Map<string, number>();
  for (const part of parts) {
    const upload = canvasUploadOf(basename(part.within ?? part.path));
    if (upload !== null)
      lastUploads.set(downloadOf(part), Math.max(upload, lastUploads.get(downloadOf(part)) ?? 0));
  }
  return (a, b) => {
    const [ofA, ofB] = [lastUploads.get(downloadOf(a)), lastUploads.get(downloadOf(b))];
    return ofA === undefined || ofB === undefined || ofA === ofB ? isLaterCopy(a.copy, b.copy) : ofA > ofB;
  };
}
