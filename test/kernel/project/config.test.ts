import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { languageOf, ProjectConfigs } from "../../../src/kernel/project/config.ts";
import { missingPackage, packageName } from "../../../src/kernel/project/packages.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";

const folderWith = (files: Readonly<Record<string, string>>): string => writeFiles(folderOfTest(), files);

it("ProjectConfigs reads the nearest tsconfig.json, with comments and `extends`", () => {
  const folder = folderWith({
    "base/tsconfig.json": `{ "compilerOptions": { "strict": false, "paths": { "@/*": ["./lib/*"] } } }`,
    "tsconfig.json": `{ "extends": ["./base/tsconfig.json"], /* ours */ "compilerOptions": { "jsx": "react", }, }`,
    "inner/x.ts": "",
  });
  const config = new ProjectConfigs().for(join(folder, "inner"));
  expect(config?.options).toMatchObject({ strict: false, jsx: "react" });
  expect(config?.pathsFor("@/math")).toEqual([join(folder, "base/lib/math")]);
  expect(languageOf(config, folder)).toMatchObject({ jsx: { runtime: "classic" }, strictNullChecks: false });
});

it("ProjectConfigs does not apply a project's tsconfig.json inside node_modules", () => {
  const folder = folderWith({ "tsconfig.json": "{}", "node_modules/a/x.ts": "" });
  expect(new ProjectConfigs().for(join(folder, "node_modules/a"))).toBeUndefined();
});

it("a solution-style tsconfig defers to the project that includes the files", () => {
  const folder = folderWith({
    "tsconfig.json": `{ "files": [], "references": [{ "path": "./tsconfig.node.json" }, { "path": "./tsconfig.app.json" }] }`,
    "tsconfig.node.json": `{ "include": ["vite.config.ts"] }`,
    "tsconfig.app.json": `{ "include": ["src"], "compilerOptions": { "jsxImportSource": "preact", "jsx": "preserve" } }`,
  });
  const config = new ProjectConfigs().for(join(folder, "src"));
  expect(languageOf(config, folder).jsx).toEqual({ runtime: "automatic", importSource: "preact" });
});

it("ProjectConfigs reports an invalid tsconfig.json, and reloads it after an edit", async () => {
  const folder = folderWith({ "tsconfig.json": `{ "extends": "./gone.json" }` });
  const configs = new ProjectConfigs();
  expect(configs.for(folder)?.problem).toMatch(/tsconfig\.json cannot be used: .*gone\.json/);
  expect(configs.refresh()).toBe(false);
  await writeFile(join(folder, "tsconfig.json"), "{}");
  expect(configs.refresh()).toBe(true);
  expect(configs.for(folder)?.problem).toBeUndefined();
});

it.each([
  ["lodash/fp", "lodash"],
  ["@scope/name/deep.js", "@scope/name"],
  ["./lib", undefined],
  ["#lib", undefined],
  ["@/components", undefined],
  ["node:fs", undefined],
  ["https://example.org/x.js", undefined],
])("packageName of %s is %s", (specifier, name) => {
  expect(packageName(specifier)).toBe(name);
});

it.each([
  ["pnpm-lock.yaml", "pnpm add x"],
  ["yarn.lock", "yarn add x"],
  ["bun.lock", "bun add x"],
  ["package-lock.json", "npm install x"],
])("in a project with %s, missingPackage suggests %s", (lock, command) => {
  const folder = folderWith({ [lock]: "", "inner/x.ts": "" });
  expect(missingPackage("x", join(folder, "inner"))).toBe(
    `Cannot find package 'x'; to install it, run: ${command} (in a cell: %${command})`,
  );
});
