// npm run test:part -- PART
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { partsAndSuites } from "../../../dev/parts.ts";
import { root } from "../../../dev/places.ts";
import { runInstead } from "../../../src/platform/runtime/index.ts";
import { runTests } from "./vitest.ts";

const [part = "", ...others] = process.argv.slice(2);
if (!Object.hasOwn(partsAndSuites, part) || others.length > 0) {
  console.error(
    `Name one part, as in: npm run test:part -- engine\nThe parts are: ${Object.keys(partsAndSuites).join(", ")}.`,
  );
  process.exit(2);
}

const folder = join(root, "node_modules/.cache/parts", part);
const fromThere = (path: string): string => `../../../../${path}`;
const include = [
  `src/${part}`,
  `test/${part}`,
  // These declare types for other modules, which do not import them.
  "src/**/*.d.ts",
  "test/support/needs.ts",
  ...(part === "judge" ? ["exercises", "solutions"] : []),
];
const config = {
  extends: fromThere("tsconfig.json"),
  compilerOptions: { tsBuildInfoFile: "types.tsbuildinfo" },
  include: include.map(fromThere),
};
mkdirSync(folder, { recursive: true });
writeFileSync(join(folder, "tsconfig.json"), JSON.stringify(config));

const checkTypes = (project: string): readonly string[] => ["node_modules/typescript/bin/tsc", "-p", project];
const commands = [
  ...(part === "lessons" ? [["test/lessons/support/write-types.ts"]] : []),
  checkTypes(folder),
  // The web UI has other globals, and therefore its own configuration.
  ...(part === "lab" ? [checkTypes("src/lab/client")] : []),
];
console.log(`Checking the types of ${part} …`);
for (const args of commands) {
  const code = await runInstead(process.execPath, args);
  if (code !== 0) process.exit(code);
}
process.exitCode = await runTests({ parts: [part], tests: [] });
