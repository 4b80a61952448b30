/** Collects the licence notices that must accompany copies of third-party packages. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

interface Manifest {
  readonly name: string;
  readonly version: string;
  readonly license?: string;
  readonly author?: string | { readonly name: string };
}

/**
 * Returns the licence notices of the installed packages that contain these files, sorted by package name. Each notice
 * begins with a line such as `preact 11.2.0: MIT`. Files outside `node_modules` are ignored.
 */
export function licenceNotices(files: Iterable<string>): string {
  const folders = new Set([...files].flatMap((file) => packageFolder.exec(file)?.[0] ?? []));
  return [...new Set([...folders].map(readNotice))].sort().join(`\n\n${"-".repeat(72)}\n\n`);
}

/** The same notices as a JavaScript or CSS comment that is safe to embed in an HTML element. */
export function licenceComment(files: Iterable<string>): string {
  const notices = licenceNotices(files);
  return notices === "" ? "" : `/*!\n${notices.replaceAll("*/", "* /").replaceAll(/<(?=[/!])/g, "< ")}\n*/\n`;
}

const packageFolder = /^(?:.*[\\/])?node_modules[\\/](?:@[^\\/]+[\\/])?[^\\/]+/;
const licenceFile = /^(?:(?:un)?licen[cs]e|copying|notice|third-?party-?notice)/i;

function readNotice(folder: string): string {
  const read = (file: string): string =>
    readFileSync(join(folder, file), "utf8").replaceAll("\r\n", "\n").trim();
  const { name, version, license, author } = JSON.parse(read("package.json")) as Manifest;
  const files = readdirSync(folder, { withFileTypes: true }).flatMap((entry) =>
    entry.isDirectory() ? [] : entry.name,
  );
  const texts = files.filter((file) => licenceFile.test(file)).map(read);
  if (texts.length === 0) {
    // A package without a licence file states its terms in its README, or only names the licence in its manifest.
    if (author !== undefined) texts.push(`By ${typeof author === "string" ? author : author.name}`);
    const readme = files.find((file) => /^readme/i.test(file));
    texts.push(...(/^#+ *licen[cs]e[^]*/im.exec(readme === undefined ? "" : read(readme)) ?? []));
  }
  return [`${name} ${version}${license === undefined ? "" : `: ${license}`}`, ...texts].join("\n\n");
}
