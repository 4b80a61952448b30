import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { inspect } from "node:util";
import { expect, it } from "vitest";
import { typed } from "../../support/typed.ts";
import { ownPackages, sharedSession } from "./session.ts";

const session = sharedSession({ env: typed });
const { run, resultOf, errorOf, write } = session;
/** Where types are not checked, only what happens counts. */
const untyped = sharedSession();

const inOneLine = (text: string | undefined): string | undefined => text?.replaceAll(/\s+/g, " ");

it("a cell imports Node built-ins and TypeScript, JSON and CommonJS files, also dynamically", async () => {
  await write({
    "shape.ts": "export interface Shape { n: number }\nexport const n: number = 7;\nexport default 'd';",
    "data.json": `{ "value": 8 }`,
    "old.cjs": "exports.age = 9;",
  });
  const { result, error } = await run(`
    import { basename } from "node:path";
    import word, { n, type Shape } from "./shape.ts";
    import * as all from "./shape.ts";
    import data from "./data.json";
    import same from "./data.json" with { type: "json" };
    import { age } from "./old.cjs";
    const dynamic = await import("./shape.ts");
    [basename("a/b"), word, n, all.n, data.value, same.value, age, dynamic.n]
  `);
  expect(error).toBeUndefined();
  expect(inOneLine(result)).toBe("[ 'b', 'd', 7, 7, 8, 8, 9, 7 ]");
});

it("import.meta is that of a file beside the notebook", async () => {
  const { result } = await run(
    "[import.meta.dirname, import.meta.filename, import.meta.url, import.meta.resolve('./x.ts')]",
  );
  const { folder } = session;
  const { href } = pathToFileURL(join(folder, "cell.ts"));
  expect(inOneLine(result)).toBe(
    inOneLine(inspect([folder, join(folder, "cell.ts"), href, href.replace("cell.ts", "x.ts")])),
  );
});

it("a cell imports ESM packages with top-level await, and named exports of CommonJS packages", async () => {
  const manifest = (name: string, type: string): string =>
    JSON.stringify({ name, type, exports: "./index.js" });
  await untyped.write({
    "node_modules/own/package.json": manifest("own", "module"),
    "node_modules/own/index.js": "export const who = await Promise.resolve('beside the notebook');",
    "node_modules/older/package.json": manifest("older", "commonjs"),
    "node_modules/older/index.js": "const all = { a: 1 }; all.b = 2; module.exports = all;",
  });
  expect(await untyped.resultOf(`import { who } from "own"; who`)).toBe("'beside the notebook'");
  const { result } = await untyped.run(
    `import older, { a, b } from "older"; [older, a, b, require("older").b]`,
  );
  expect(result).toBe("[ { a: 1, b: 2 }, 1, 2, 2 ]");
});

it("a cell can import paxoslab, but not the kernel's own dependencies", async () => {
  await write({ "helper.ts": `export { majority } from "paxoslab/core";` });
  const cell = `import { majority } from "paxoslab/core"; import { majority as same } from "./helper.ts"; majority === same`;
  expect(await resultOf(cell)).toBe("true");
  const complaint = /Cannot find package 'magic-string'; to install it, run: npm install magic-string /;
  expect(await errorOf(`import { MagicString } from "magic-string"`)).toMatch(complaint);
  expect(await errorOf(`require("magic-string")`)).toMatch(complaint);
});

it("a cell imports local files with circular imports or non-erasable TypeScript syntax", async () => {
  await write({
    "even.ts":
      "import { odd } from './odd.ts'; export const even = (n: number): boolean => n === 0 || odd(n - 1);",
    "odd.ts":
      "import { even } from './even.ts'; export const odd = (n: number): boolean => n !== 0 && even(n - 1);",
    "more.ts": `import { Kind, Unit } from "./kinds.ts";
      const loud = (method: () => string, _: unknown) => function (this: unknown) { return method.call(this) + "!"; };
      export class Thing { constructor(readonly kind: Kind) {} @loud say(): string { return "kind " + this.kind; } }
      export const unit: Unit = "m";`,
    "kinds.ts": "export enum Kind { Small = 1, Large }\nexport type Unit = 'm';",
  });
  expect(await resultOf(`import { even } from "./even.ts"; even(10)`)).toBe("true");
  const { result, error } = await run(
    `import { Thing, unit } from "./more.ts"; import { Kind } from "./kinds.ts"; [new Thing(Kind.Large).say(), unit]`,
  );
  expect(error).toBeUndefined();
  expect(result).toBe("[ 'kind 2!', 'm' ]");
});

it("a local module may import a type without the `type` modifier", async () => {
  await write({
    "types.ts": "export interface Point { x: number }\nexport const origin = { x: 0 };",
    "user.ts":
      "import { origin, Point } from './types.ts';\nimport { Point as P } from './types.ts';\nexport const at: Point & P = origin;",
  });
  expect(await resultOf(`import { at } from "./user.ts"; at`)).toBe("{ x: 0 }");
});

it("import reloads edited files, including transitive imports", async () => {
  await write({
    "inner.ts": "export const word: string = 'before';",
    "outer.ts": "export { word } from './inner.ts';",
    "other.ts": "export const loadedAt = process.hrtime.bigint();",
    "some.json": `{ "value": 1 }`,
    "deep.cjs": "exports.value = 1;",
    "shallow.cjs": "exports.value = require('./deep.cjs').value;",
  });
  const cell = `import { word } from "./outer.ts"; import { loadedAt } from "./other.ts"; import some from "./some.json"; import { value } from "./shallow.cjs"; [word, some.value, value]`;
  expect(await resultOf(cell)).toBe("[ 'before', 1, 1 ]");
  const loadedAt = await resultOf("loadedAt");
  await write({
    "inner.ts": "export const word: string = 'after the edit';",
    "some.json": `{ "value": 22 }`,
    "deep.cjs": "exports.value = 333;",
  });
  expect(await resultOf(cell)).toBe("[ 'after the edit', 22, 333 ]");
  expect(await resultOf("loadedAt")).toBe(loadedAt);
});

it("require reloads edited files, even if another module has already required them", async () => {
  await write({
    "some.json": `{ "value": 1 }`,
    "reads.cjs": "exports.value = require('./some.json').value;",
  });
  await write({ "typed.ts": "import { value } from './some.json'; export default value;" });
  const cell = "[require('./some.json').value, require('./reads.cjs').value, require('./typed').default]";
  expect(await resultOf(cell)).toBe("[ 1, 1, 1 ]");
  await write({ "some.json": `{ "value": 22 }` });
  expect(await resultOf(cell)).toBe("[ 22, 22, 22 ]");
});

it("a cell imports TypeScript files from a CommonJS project", async () => {
  await write({
    "old/package.json": `{ "type": "commonjs" }`,
    "old/lib.ts": `import { basename } from "path"; import { dyn } from "./dyn.js"; export const here = [basename(__dirname), dyn];`,
    "old/dyn.js": "for (const name of ['dyn']) exports[name] = name;",
    "old/all.ts":
      "export { Props, here } from './props'; import lib = require('./assigned'); export const five = lib();",
    "old/props.ts": "export interface Props { a: number }\nexport { here } from './lib';",
    "old/assigned.ts": "import os from 'os'; function five() { return os.EOL ? 5 : 0; }\nexport = five;",
  });
  const { result, error } = await run(
    `import { here, five, Props } from "./old/all"; const p: Props = { a: five }; [here, p]`,
  );
  expect(error).toBeUndefined();
  expect(inOneLine(result)).toBe("[ [ 'old', 'dyn' ], { a: 5 } ]");
});

it("CommonJS packages are imported with esModuleInterop semantics, in cells and in files", async () => {
  await write({
    "node_modules/made/package.json": `{ "name": "made", "types": "index.d.ts" }`,
    "node_modules/made/index.d.ts": "export default function make(): string; export const extra: number;",
    "node_modules/made/index.js":
      "exports.__esModule = true; exports.default = () => 'made'; for (const name of ['extra']) exports[name] = 1;",
    "takes.ts":
      "import make, { extra } from 'made'; export { extra as more } from 'made'; export const taken = [make(), extra];",
  });
  const cell = `import make, { extra } from "made"; import * as all from "made"; import { taken, more } from "./takes";`;
  const { result, error } = await run(`${cell} [make(), extra, all.extra, taken, more]`);
  expect(error).toBeUndefined();
  expect(inOneLine(result)).toBe("[ 'made', 1, 1, [ 'made', 1 ], 1 ]");
});

it("a failed import succeeds once the broken or missing file is fixed", async () => {
  const attempt = async (name: string): Promise<string | undefined> => {
    const { result, error } = await untyped.run(`import { x } from "./${name}.ts"; x`);
    return error ?? result;
  };
  await untyped.write({ "broken.ts": "export const x = ;", "lacks.ts": "export * from './lacking.ts';" });
  await untyped.write({
    "fussy.ts": "if (!('ready' in globalThis)) throw new Error('not ready');\nexport const x = 3;",
  });
  await untyped.write({ "behind.ts": "export * from './fussy.ts';" });
  expect(await attempt("broken")).toMatch(/SyntaxError/);
  expect(await attempt("lacks")).toMatch(/Cannot find module .*lacking\.ts/);
  expect(await attempt("behind")).toBe("Error: not ready");
  await untyped.write({ "broken.ts": "export const x = 1;", "lacking.ts": "export const x = 2;" });
  await untyped.run("globalThis.ready = true");
  expect([await attempt("broken"), await attempt("lacks"), await attempt("behind")]).toEqual(["1", "2", "3"]);
});

it("importing a missing package, file or export gives a clear error", async () => {
  expect(await untyped.errorOf(`import x from "no-such-package"`)).toMatch(
    /^Error: Cannot find package 'no-such-package'/,
  );
  expect(await untyped.errorOf(`import "./nope.ts"`)).toMatch(/Cannot find module .*nope\.ts/);
  expect(await untyped.errorOf(`import { jion } from "node:path"; jion("a", "b")`)).toMatchInlineSnapshot(
    `"SyntaxError: The module "node:path" does not provide an export named "jion". Did you mean "join"?"`,
  );
  const { result } = await untyped.run(
    `import { ParsedPath, parse } from "node:path"; const p: ParsedPath = parse("a.b"); p.ext`,
  );
  expect(result).toBe("'.b'");
});

it("importing a missing export is a type error even if the name is unused", async () => {
  expect(await errorOf(`import { jion } from "node:path"`)).toMatch(/has no exported member.*jion/);
});

/** A package that Node finds by its package.json alone. */
const greeter = (folder: string): Readonly<Record<string, string>> => ({
  [`${folder}/package.json`]: `{ "name": "greeter", "version": "1.0.0", "main": "i.js", "types": "i.d.ts" }`,
  [`${folder}/i.js`]: "exports.greet = (name) => 'hello ' + name;",
  [`${folder}/i.d.ts`]: "export function greet(name: string): string;",
});

it.for([
  ["import", "import { greet } from 'late'"],
  ["require", "const { greet } = require('tardy')"],
] as const)("%s finds a previously missing package once it is installed", async ([, line]) => {
  const [, name = ""] = /'(.+)'/.exec(line) ?? [];
  expect(await untyped.errorOf(line)).toMatch(`npm install ${name}`);
  await untyped.write(greeter(`node_modules/${name}`));
  expect(await untyped.resultOf(`${line}\ngreet("you")`)).toBe("'hello you'");
});

it("the type checker finds the types of a previously missing package once it is installed", async () => {
  expect(await errorOf("import { greet } from 'late'")).toMatch(/npm install late/);
  await write(greeter("node_modules/late"));
  expect(await errorOf("import { greet } from 'late'\ngreet(1)")).toMatch(/not assignable/);
});

it("a cell imports a package, with its types, that %npm installs in the same cell", async () => {
  await write({ ...ownPackages, ...greeter("greeter") });
  expect(await errorOf("import { greet } from 'greeter'")).toMatch(/npm install greeter/);
  const install = "%npm install ./greeter --offline --no-audit --no-fund --loglevel=notice";
  const { result, stdout } = await run(`${install}\nimport { greet } from "greeter"\ngreet("you")`);
  expect(stdout).toContain("added 1 package");
  expect(result).toBe("'hello you'");
  expect(await errorOf("greet(1)")).toMatchInlineSnapshot(
    `"TypeScriptError: Argument of type 'number' is not assignable to parameter of type 'string'."`,
  );
});

it("a package's modules may omit extensions and index files, as bundlers allow", async () => {
  await untyped.write({
    "node_modules/bundled/package.json": `{ "name": "bundled", "type": "module", "main": "main.js" }`,
    "node_modules/bundled/main.js": `export * from "./a.min"; export * from "./b"; export * from "./c"; export * from "other/d";`,
    "node_modules/bundled/a.min.js": "export const a = 1;",
    "node_modules/bundled/a.min.ts": "export const a = 'the source';",
    "node_modules/bundled/b/index.js": "export const b = 2;",
    "node_modules/bundled/c.mjs": "export const c = 3;",
    "node_modules/bundled/broken.js": `import "./gone";`,
    "node_modules/other/d.js": "exports.d = 4;",
  });
  expect(await untyped.run(`import { a, b, c, d } from "bundled"; [a, b, c, d]`)).toMatchObject({
    error: undefined,
    result: "[ 1, 2, 3, 4 ]",
  });
  expect(await untyped.errorOf(`import "bundled/broken.js"`)).toMatch(/Cannot find module .*gone/);
});

it("an import ignores what an ES module exports for `require`, as in Node", async () => {
  await untyped.write({
    "node_modules/dual/package.json": `{ "name": "dual", "type": "module", "main": "main.js" }`,
    "node_modules/dual/main.js": `const old = { one: 0 }; export { old as "module.exports" }; export const one = 1; export default 2;`,
  });
  expect((await untyped.run(`import two, { one } from "dual"; [one, two]`)).result).toBe("[ 1, 2 ]");
});
