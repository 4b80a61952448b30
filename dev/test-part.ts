// npm run test:part -- PART
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { partsAndSuites } from "./parts.ts";
import { root } from "./places.ts";
import { runInstead } from "../src/platform/runtime/index.ts";

const [part = "", ...others] = process.argv.slice(2);
if (!Object.hasOwn(partsAndSuites, part) || others.length > 0) {
  process.stderr.write(
    `Name one part, as in: npm run test:part -- engine\nThe parts are: ${Object.keys(partsAndSuites).join(", ")}.\n`,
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
process.stdout.write(`Checking the types of ${part} …\n`);
for (const args of commands) {
  const code = await runInstead(process.execPath, args);
  if (code !== 0) process.exit(code);
}
// The exercises' own tests are beside the exercises.
const tests = [`test/${part}/`, ...(part === "judge" ? ["exercises/"] : [])];
process.exitCode = await runInstead(process.execPath, [
  "dev/launch.js",
  "vitest",
  "run",
  "--mode",
  "all",
  ...tests,
]);
