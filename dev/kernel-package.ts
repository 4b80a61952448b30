/** Fills packages/kernel with the kernel's share of `dist`. Both packages ship the very same files. */
import { cpSync, existsSync, globSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { parseSync } from "oxc-parser";
import { build } from "./build.ts";
import { root } from "./places.ts";

/** The kernel finds some of its files by their paths while it runs, so all of them count as imported. */
const entries = ["dist/kernel/**/*.js"];

const command = join("dist/kernel/commands/kernel-bin.js");

/** The package has only those modules of these folders that the others import. */
const exclude = ["dist/kernel/{ipynb,commands}/**"];

/** What no module imports. */
const others = [
  "LICENSE",
  "dist/libraries/LICENSES.txt",
  "dist/node_modules/esbuild",
  "dist/kernel/declarations",
  // The types of what cells see begin in these.
  "dist/kernel/**/*.d.ts",
];

/** The files of `dist` that a module imports, at once or later. */
function importsOf(file: string): readonly string[] {
  const source = readFileSync(join(root, file), "utf8");
  const { staticImports, staticExports, dynamicImports } = parseSync(file, source).module;
  const specifiers = [
    ...staticImports.map(({ moduleRequest }) => moduleRequest.value),
    ...staticExports.flatMap(({ entries }) => entries.flatMap((one) => one.moduleRequest?.value ?? [])),
    ...dynamicImports.map(({ moduleRequest: { start, end } }) => source.slice(start + 1, end - 1)),
  ];
  return specifiers.flatMap((specifier) => {
    if (specifier.startsWith("#library/"))
      return join(`${specifier.replace("#library", "dist/libraries")}.js`);
    const path = join(dirname(file), specifier);
    return specifier.startsWith(".") && existsSync(join(root, path)) ? path : [];
  });
}

/** @param folder gets `dist` and the license; its package.json and README are in the repository. */
export function fillKernelPackage(folder: string): void {
  const modules = new Set([command, ...globSync(entries, { cwd: root, exclude })]);
  for (const file of modules) for (const imported of importsOf(file)) modules.add(imported);
  rmSync(join(folder, "dist"), { recursive: true, force: true });
  for (const file of [...modules, ...globSync(others, { cwd: root, exclude })])
    cpSync(join(root, file), join(folder, file), { recursive: true });
}

if (import.meta.main) {
  await build(["programs"]);
  fillKernelPackage(join(root, "packages/kernel"));
}
