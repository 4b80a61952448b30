import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { folderOfSuite } from "../../support/folders.ts";
import { serve, serveRegistry } from "./registry.ts";
import { newSession, sharedSession } from "./session.ts";

const manifest = (name: string, version: string, more: object = {}): string =>
  JSON.stringify({
    name,
    version,
    type: "module",
    exports: { ".": "./index.js", "./sub": "./sub.js" },
    ...more,
  });

const registry = await serveRegistry([
  {
    "package.json": manifest("two", "2.1.0"),
    "index.js": "export default 2;",
    "sub.js": "export const half = 1;",
  },
  { "package.json": manifest("@me/three", "3.0.0"), "index.js": "export const three = 3;" },
  {
    "package.json": manifest("@jsr/me__four", "4.0.0"),
    "index.js": "export const four = 4;",
    "index.d.ts": "export declare const four: number;",
  },
]);
const files: Readonly<Record<string, string>> = {
  "/lib/mod.ts": `import { seven } from "./deep/seven.ts"; import two from "npm:two@2";
      export interface Shape { readonly sides: number } export const nine: number = seven + two;`,
  "/lib/deep/seven.ts": `export const seven: number = Deno.cwd() === "" ? 0 : 7;`,
  "/chart.js": `export const load = (part) => import("./chart.js/" + part);`,
  "/lib/map.json": `{ "imports": { "seven": "./deep/seven.ts" } }`,
  "/chart.js/auto.js": "export default 'auto';",
};
const web = await serve((path) => files[path]);

afterAll(() => {
  registry.close();
  web.close();
});

const store = folderOfSuite();
const session = sharedSession({
  env: {
    PAXOSLAB_KERNEL_IMPORTS: store,
    npm_config_registry: registry.address,
    "npm_config_@jsr:registry": registry.address,
    npm_config_cache: join(store, "npm"),
  },
});
const { run, resultOf, errorOf, write } = session;

it("cells import from npm and JSR without writing to the notebook's folder", async () => {
  const { result, error } = await run(`
    import two from "npm:two@^2.0";
    import { half } from "npm:two/sub";
    import { three } from "npm:@me/three@3";
    import type { Anything } from "npm:@me/three";
    import { four } from "jsr:@me/four@4";
    const { default: again } = await import("npm:two");
    [two, half, three, four, again]`);
  expect([error, result]).toEqual([undefined, "[ 2, 1, 3, 4, 2 ]"]);
  expect(await readdir(session.folder)).toEqual([]);
  await write({ "lib.ts": `export { three } from "npm:@me/three@3";` });
  const asked = registry.asked.length;
  expect(await resultOf(`import { three as same } from "./lib.ts"; same === three`)).toBe("true");
  expect(registry.asked.length).toBe(asked);
});

it("the `imports` of deno.json are resolved, including subpaths and folders", async () => {
  await run("import { join } from 'node:path'; import 'chalk'");
  await write({
    "tools/five.ts": "export const five: number = 5;",
    "deno.json": `{ // a comment
      "imports": { "pair": "npm:two@2", "four": "jsr:@me/four@4", "tools/": "./tools/" } }`,
  });
  const { result, error } = await run(`
    import two from "pair"; import { half } from "pair/sub"; import { four } from "four"; import { five } from "tools/five.ts";
    [two, half, four, five, (await import("pair")).default]`);
  expect([error, result]).toEqual([undefined, "[ 2, 1, 4, 5, 2 ]"]);
});

it("a module imported by URL is fetched only once", async () => {
  const cell = `import { nine, type Shape } from "${web.address}/lib/mod.ts"; const square: Shape = { sides: 4 }; [nine, square.sides]`;
  const first = await run(cell);
  expect([first.error, first.result]).toEqual([undefined, "[ 9, 4 ]"]);
  expect(web.asked).toEqual(["/lib/mod.ts", "/lib/deep/seven.ts"]);
  await run(cell);
  expect(web.asked.length).toBe(2);
});

it("an npm: import with a >= range is installed only once", async () => {
  const cell = `import { three } from "npm:@me/three@>=2"; three`;
  expect(await run(cell)).toMatchObject({ error: undefined, result: "3" });
  const asked = registry.asked.length;
  expect(await resultOf(cell)).toBe("3");
  expect(registry.asked.length).toBe(asked);
});

it("a version that is newer than npm's cached list of versions is imported", async () => {
  await registry.publish({ "package.json": manifest("moving", "1.0.0"), "index.js": "export default 1;" });
  expect(await resultOf(`(await import("npm:moving@1")).default`)).toBe("1");
  await registry.publish({ "package.json": manifest("moving", "2.0.0"), "index.js": "export default 2;" });
  expect(await resultOf(`(await import("npm:moving@2")).default`)).toBe("2");
});

it("a module imported by URL can fetch further modules dynamically", async () => {
  const ran = await run(`import { load } from "${web.address}/chart.js"; (await load("auto.js")).default`);
  expect(ran).toMatchObject({ error: undefined, result: "'auto'" });
});

it("the importMap of deno.json is applied, including its scopes", async () => {
  await write({
    "deno.json": `{ "importMap": "./map.json" }`,
    "map.json": `{ "imports": { "n": "./1.ts" }, "scopes": { "./old/": { "n": "./2.ts" } } }`,
    "1.ts": "export default 1",
    "2.ts": "export default 2",
    "old/a.ts": `export { default } from "n"`,
  });
  expect(await resultOf(`import n from "n"; import old from "./old/a.ts"; [n, old]`)).toBe("[ 1, 2 ]");
  await write({ "deno.json": JSON.stringify({ importMap: `${web.address}/lib/map.json` }) });
  expect(await resultOf(`import { seven } from "seven"; seven`)).toBe("7");
});

it("an unusable import cache is reported as the cell's error", async () => {
  const { run } = await newSession({ env: { PAXOSLAB_KERNEL_IMPORTS: join(import.meta.filename, "below") } });
  const { error, reply } = await run(`import "${web.address}/chart.js"`);
  expect([error, reply.execution_count]).toEqual([expect.stringContaining(import.meta.filename), 1]);
});

it("ImportError identifies the missing package or URL", async () => {
  expect(await errorOf(`import x from "npm:tvo"`)).toMatch(
    /^ImportError: "npm:tvo" cannot be installed: http:\/\/127\.0\.0\.1:\d+ has no such package\. Check /,
  );
  expect(await errorOf(`import x from "${web.address}/gone.ts"`)).toMatch(
    /^ImportError: http:.*\/gone\.ts cannot be fetched: 127\.0\.0\.1:\d+ responded with status 404\. Check the URL\.$/,
  );
  expect(await errorOf(`await import("npm:" + "tvo")`)).toMatch(
    /^ImportError: "npm:tvo" cannot be installed/,
  );
});
