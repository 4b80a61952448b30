import { extname, resolve } from "node:path";
import { fileLimits, formatMegabytes, LimitError } from "../../../platform/files/limits.ts";
import { readBytes } from "../../../platform/files/read.ts";
import { pictureTypes } from "../types.ts";

/** Matches a `src` that has no scheme and does not start with a slash. */
const relativeImage = /<img\b[^>]*?\bsrc="((?![a-z][a-z+.-]*:|[/#])[^"]+)"/gi;

/** The maximum total size of the images embedded in one page. An image counts once for each use. */
const maxEmbedded = 192 * 2 ** 20;

/**
 * Embeds images that have relative paths as data URIs. An image that is unreadable or exceeds a limit keeps its path.
 */
export async function inlineImages(html: string, folder: string | undefined): Promise<string> {
  if (folder === undefined) return html;
  const uses = new Map<string, number>();
  for (const [, path] of html.matchAll(relativeImage)) uses.set(path!, (uses.get(path!) ?? 0) + 1);
  const found = new Map<string, string>();
  let embedded = 0;
  for (const [path, count] of uses) {
    const data = await dataUri(folder, path);
    if (data === undefined) continue;
    if (embedded + count * data.length > maxEmbedded) {
      process.emitWarning(
        `The page links to ${path} and the images after it, because it embeds at most ${formatMegabytes(maxEmbedded)}.`,
      );
      break;
    }
    embedded += count * data.length;
    found.set(path, data);
  }
  return html.replaceAll(relativeImage, (tag, path: string) =>
    tag.replace(path, () => found.get(path) ?? path),
  );
}

async function dataUri(folder: string, path: string): Promise<string | undefined> {
  const mime = pictureTypes[extname(path).toLowerCase()];
  if (mime === undefined) return undefined;
  try {
    // `decodeURI` throws on a malformed escape in a hand-typed path.
    const bytes = await readBytes(resolve(folder, decodeURI(path)), fileLimits.picture);
    return `data:${mime};base64,${bytes.toString("base64")}`;
  } catch (error) {
    if (error instanceof LimitError) process.emitWarning(`${error.message} The page links to it instead.`);
    return undefined;
  }
}
