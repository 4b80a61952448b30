/** Lessons link to the package's sources and manual by relative path. The lab and the site serve those files as plain text. */

/** Neither form allows a dot in a folder name, so a path cannot leave the package. */
const sourcePath =
  /^(?:docs|src\/(?:protocols|course\/(?:scenarios|systems|trial))(?:\/[\w-]+)*)\/[\w-]+\.(?:md|ts)$/;

export const isLinkableSource = (path: string): boolean => sourcePath.test(path);

/** The path within the package of the file that a lesson's link refers to, or null for any other link. */
export function linkedSource(href: string): string | null {
  const path = /^\.\.\/([^#]*)/.exec(href)?.[1] ?? "";
  return isLinkableSource(path) ? path : null;
}

/** Where a source is served, relative to the start page. Static hosts take `.ts` for a video, hence the added extension. */
export const sourceRoute = (path: string): string => `source/${path}.txt`;
