import { existsSync, readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { parseSync } from "oxc-parser";
import { root } from "../../dev/places.ts";
import { entryFiles } from "../support/source-of.ts";

const known = new Map<string, readonly string[]>();

/** The file itself and every file of the repository that it can load, directly or not. Types load nothing. */
export function loadedBy(file: string): ReadonlySet<string> {
  const files = new Set([file]);
  for (const one of files) {
    if (!known.has(one)) known.set(one, importsOf(one));
    for (const imported of known.get(one)!) files.add(imported);
  }
  return files;
}

function importsOf(file: string): readonly string[] {
  // The judge needs only the names of `paxoslab/core`.
  if (file === "src/judge/core/public-core.ts") return [];
  if (!/\.(?:tsx?|m?js)$/.test(file) || !existsSync(join(root, file))) return [];
  const text = readFileSync(join(root, file), "utf8");
  const { staticImports, staticExports, dynamicImports } = parseSync(file, text).module;
  const isValue = ({ start }: { start: number }): boolean =>
    !/^(?:im|ex)port type\b/.test(text.slice(start, start + 12));
  const specifiers = [
    ...staticImports.filter(isValue).map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports
      .filter(isValue)
      .flatMap(({ entries }) => entries.flatMap((one) => one.moduleRequest?.value ?? [])),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => text.slice(start + 1, end - 1)),
    // Workers and child processes, whose extension may be computed.
    ...Array.from(
      text.matchAll(/new URL\(\s*["`](\.[\w./-]+?)(?:\.ts"|\$\{ext)/g),
      ([, path]) => `${path}.ts`,
    ),
  ];
  return specifiers.flatMap((specifier) => {
    if (specifier.startsWith(".")) return posix.join(posix.dirname(file), specifier);
    return (
      entryFiles
        .get(specifier)
        ?.slice(root.length + 1)
        .replaceAll("\\", "/") ?? []
    );
  });
}
