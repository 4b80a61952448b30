import { cp, mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { basename, dirname, join, relative } from "node:path";
import { findCompiler, joinedDeclarations, moduleList } from "./compiler.ts";

/**
 * A build step that concatenates the roughly 150 declaration files of TypeScript and Node into two.
 *
 * After every change to a cell, the compiler merges the global declarations of all files again, whereas those within
 * one file are merged only once. Concatenating them makes a check a third faster.
 */
const nodeTypes = dirname(createRequire(import.meta.url).resolve("@types/node/package.json"));
const library = dirname(findCompiler());
const licenses = ["LICENSE", "NOTICE.txt"];

await rm(joinedDeclarations, { recursive: true, force: true });
await joinFiles({
  entry: join(library, "lib.esnext.d.ts"),
  licenses: licenses.map((name) => join(library, "..", name)),
  folder: join(joinedDeclarations, "typescript"),
  find: (kind, name) => (kind === "lib" ? join(library, `lib.${name}.d.ts`) : undefined),
});
const node = await joinFiles({
  entry: join(nodeTypes, "index.d.ts"),
  licenses: [join(nodeTypes, "LICENSE")],
  folder: join(joinedDeclarations, "node"),
  find: (kind, name, from) => (kind === "path" ? join(dirname(from), name) : undefined),
});
const modules = new Set(Array.from(node.matchAll(/^declare module "([^"]+)"/gm), ([, name]) => name));
await writeFile(moduleList, JSON.stringify([...modules]));

interface Joining {
  readonly entry: string;
  readonly licenses: readonly string[];
  /** The output folder, for the concatenated `index.d.ts` and for the files that must stay separate. */
  readonly folder: string;
  /** Resolves a triple-slash reference to a file, if that file is to be included. */
  readonly find: (kind: string, name: string, from: string) => string | undefined;
}

/** Concatenates a file and everything that it references, in the compiler's order, and returns the result. */
async function joinFiles({ entry, licenses, folder, find }: Joining): Promise<string> {
  const references = new Set<string>();
  const texts = new Map<string, string>();
  const add = async (path: string): Promise<void> => {
    if (texts.has(path)) return;
    const text = await readFile(path, "utf8");
    texts.set(path, "");
    if (isModule(text)) {
      // A module's declarations are not global and could clash with others, so it stays a separate file.
      const name = relative(dirname(entry), path).replaceAll("\\", "/");
      references.add(`/// <reference path="${name}" />`);
      await cp(path, join(folder, name));
      return;
    }
    for (const [line, kind = "", name = ""] of text.matchAll(/^\/\/\/ *<reference +(\w+)="([^"]+)".*/gm)) {
      const found = find(kind, name, path);
      if (found === undefined) references.add(line);
      else await add(found);
    }
    texts.delete(path);
    texts.set(path, text.replaceAll(/^\/\/\/ *<.*\n/gm, ""));
  };
  await mkdir(folder, { recursive: true });
  await add(entry);
  const joined = [...references, ...texts.values()].join("\n");
  await writeFile(join(folder, "index.d.ts"), joined);
  for (const license of licenses) await cp(license, join(folder, basename(license)));
  return joined;
}

function isModule(text: string): boolean {
  return /^(?:import|export)\b/m.test(text);
}
