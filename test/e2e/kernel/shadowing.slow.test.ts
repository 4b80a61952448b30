import { expect, it } from "vitest";
import { typed } from "../typed.ts";
import { newSession, sharedSession } from "./session.ts";

const { run, resultOf, errorOf, write } = sharedSession();

it.each([
  ["const", (name: string) => `const ${name} = () => {};`],
  ["var", (name: string) => `{ var ${name} = class {}; }`],
  ["function", (name: string) => `function ${name}() {}`],
  [
    "class",
    (name: string) => (name === "undefined" ? "let undefined = class {}" : `export class ${name} {}`),
  ],
  ["import", (name: string) => `import { ${name} } from "./own.mjs";`],
])("a cell declares every global by %s, and only cells see it", async (_, declare) => {
  const session = await newSession();
  const { stdout } = await session.run("console.log(Object.getOwnPropertyNames(globalThis).join())");
  // No module can declare `eval`.
  const names = stdout
    .trim()
    .split(",")
    .filter((name) => name !== "eval");
  expect(names).toEqual(expect.arrayContaining(["Promise", "undefined", "display", "__kernel__"]));
  await session.write({
    "own.mjs": names.map((name) => `export function ${name}() {}`).join("\n"),
    "node_modules/observer/index.js": `exports.changed = Object.entries({ ${names.join()} })
      .filter(([name, value]) => name !== "require" && !/^__(dir|file)name$/.test(name) && !Object.is(value, globalThis[name]));`,
  });
  await session.run("const real = globalThis");
  expect(await session.errorOf(names.map(declare).join("\n"))).toBeUndefined();

  const later = await session.run(`
    import { changed } from "observer";
    const own = [${names.join()}].filter((value) => value !== real[value.name]);
    try { real.console.log(own.map(({ name }) => name).join()); } finally { real.display([{ votes: 3 }]); }
    changed`);
  expect(later).toMatchObject({ error: undefined, stdout: `${names.join()}\n`, result: "[]" });
  expect(later.shown[0]?.[1]["text/html"]).toContain("votes");
});

it("Paxos's messages can be classes, with types checked", async () => {
  const session = await newSession({ env: typed });
  await session.run(
    "class Promise { constructor(readonly ballot: number) {} static first = new Promise(1) }",
  );
  expect(await session.resultOf("[new Promise(2), Promise.first]")).toBe(
    "[ Promise { ballot: 2 }, Promise { ballot: 1 } ]",
  );
});

it("a package does not mistake a cell's window for a browser's", async () => {
  await write({ "node_modules/where/index.js": "exports.found = [typeof window, typeof define];" });
  await run("function doubled() { return typeof window === 'undefined' ? 0 : 2 * window }");
  expect(await resultOf("doubled()")).toBe("0");
  await run("const window = 8; function define() {}");
  expect(await resultOf("import { found } from 'where'; found")).toBe("[ 'undefined', 'undefined' ]");
  expect(await resultOf("doubled()")).toBe("16");
});

it("a shadowed global is a variable like any other", async () => {
  await run(
    "let { crypto = 1, ...URL } = { a: 2 }; const fetch = 3; enum Event { Crash } namespace Intl { export const a = 1 }",
  );
  await run("({ crypto } = { crypto: crypto + 1 }); crypto++; namespace Intl { export const b = 2 }");
  expect(await resultOf("({ crypto, URL, Intl })")).toBe(
    "{ crypto: 3, URL: { a: 2 }, Intl: { a: 1, b: 2 } }",
  );
  expect(await resultOf("[Event[0], ((fetch) => fetch)(4)]")).toBe("[ 'Crash', 4 ]");
  expect(await errorOf("fetch = 5")).toBe("TypeError: Assignment to constant variable.");
  const { error, traceback } = await run("crypto + crypto + fetch()");
  expect(error).toBe("TypeError: fetch is not a function");
  expect(traceback).toMatch(/fetch is not a function\n +at In \[\d+\]:1:19/);
});

it("decorators work after a cell has shadowed the built-ins that they are compiled to", async () => {
  await run("class Symbol {}; class WeakMap {}; class Object {}");
  const cell =
    "const same = (value) => value; @same class Request { @same accessor n = 1; #m = 2 }; [new Request().n, Request.name]";
  expect(await run(cell)).toMatchObject({ error: undefined, result: "[ 1, 'Request' ]" });
});

it("a global stays if its declaration was not run, and returns when the cell process restarts", async () => {
  const session = await newSession({ env: { PAXOSLAB_KERNEL_TYPES: "hint" } });
  expect((await session.run("const Map = misspelt")).traceback).toContain("The cell was not run.");
  expect(await session.resultOf("new Map().size")).toBe("0");
  await session.run("const Map = 1");
  await session.run("process.exit(1)");
  expect(await session.resultOf("new Map().size")).toBe("0");
});
