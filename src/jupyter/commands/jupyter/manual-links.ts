/** Adapts the links of the manual to a place that has only some of the repository's files. */
import { posix } from "node:path";

/**
 * @param page its path in the repository.
 * @param locate for a path in the repository, returns the relative link from the page to that file, or null if the file is
 * not there. Such a link is replaced by the path.
 */
export function rewriteLinks(page: string, text: string, locate: (path: string) => string | null): string {
  const link = /\[((?:[^[\]]|\[[^[\]]*\])*)\]\((?![a-z]+:|#)([^)#\s]+)([^)\s]*)\)/g;
  const replace = (_: string, label: string, target: string, fragment: string): string => {
    const path = posix.join(posix.dirname(page), target).replace(/\/$/, "");
    // A link that leaves the repository leads to one of its pages on GitHub, such as the releases.
    if (path.startsWith("..")) return label;
    const found = locate(path);
    if (found !== null) return `[${label}](${found}${fragment})`;
    const isFileName = path.endsWith(label.replaceAll("`", ""));
    return isFileName ? `\`${path}\` in the repository` : `${label} (\`${path}\` in the repository)`;
  };
  // Odd parts are blocks of code.
  return text
    .split(/(^```[^]*?^```)/m)
    .map((part, index) => (index % 2 === 1 ? part : part.replaceAll(link, replace)))
    .join("");
}
