import { mkdir, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { expect, it } from "vitest";
import { styleOf } from "../../../../src/tools/commands/new/run.ts";
import { folderOfSuite } from "../../../support/folders.ts";

const folder = folderOfSuite();

it.each([
  ["an empty folder", {}, { extension: ".ts", importedAs: ".ts", lacksConfig: true }],
  [
    "what npm init writes",
    { "package.json": '{ "type": "commonjs" }' },
    { extension: ".ts", lacksConfig: true },
  ],
  [
    "what tsc --init writes, beside CommonJS",
    { "package.json": "{}", "tsconfig.json": '{ "compilerOptions": { "module": "nodenext" } }' },
    { extension: ".mts", importedAs: ".mjs", lacksConfig: false },
  ],
  [
    "ES modules for Node",
    {
      "package.json": '{ "type": "module" }',
      "tsconfig.json": '{ "compilerOptions": { "module": "nodenext" } }',
    },
    { extension: ".ts", importedAs: ".js", lacksConfig: false },
  ],
  [
    "a bundler's project",
    {
      "tsconfig.json": '{ "compilerOptions": { "module": "preserve", "allowImportingTsExtensions": true } }',
    },
    { extension: ".ts", importedAs: ".ts", lacksConfig: false },
  ],
  [
    "CommonJS in JavaScript",
    { "package.json": "{}", "src/index.js": "" },
    { extension: ".mjs", importedAs: ".mjs", lacksConfig: false },
  ],
  [
    "ES modules in JavaScript",
    { "package.json": '{ "type": "module" }', "index.js": "" },
    { extension: ".js", importedAs: ".js", lacksConfig: false },
  ],
] as readonly (readonly [string, Readonly<Record<string, string>>, object])[])(
  "styleOf detects the module style of %s",
  async (name, files, style) => {
    const project = join(folder, name);
    await mkdir(project);
    for (const [file, text] of Object.entries(files)) {
      await mkdir(dirname(join(project, file)), { recursive: true });
      await writeFile(join(project, file), text);
    }
    expect(styleOf(project)).toMatchObject(style);
  },
);
