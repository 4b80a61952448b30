import { dirname, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { installImports } from "./modules/imports.ts";

// Runs a program with the same module resolution and compilation as the files that cells import: `node script.js FILE
// [ARGUMENT...]`, or `node --import script.js FILE`.
if (import.meta.main) {
  const file = resolve(process.argv[2] ?? "");
  process.argv.splice(1, 2, file);
  await installImports(dirname(file)).import(pathToFileURL(file).href);
} else installImports(process.cwd());
