import { expect, it } from "vitest";
import { typed } from "../../support/typed.ts";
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

it("the functions of earlier cells use a global that a later cell declares", async () => {
  const session = await newSession();
  await session.run(`
    function isEvent(value: unknown) { return value instanceof Event; }
    class Client { first = new Request("put x"); kinds = () => ({ Map, kind: typeof Node }); }
    function advance() { performance += 1; [fetch] = [() => {}]; }
    const makeNode = () => new Node();`);
  expect(await session.resultOf("isEvent(new Event('crash'))")).toBe("true");
  expect(await session.errorOf("makeNode()")).toBe("ReferenceError: Node is not defined");

  await session.run(`
    class Event {}; class Node {}; class Request { constructor(public operation: string) {} }
    let Map; let performance = 1; const fetch = 0;`);
  expect(await session.resultOf("[isEvent(new Event()), makeNode(), new Client().first]")).toBe(
    "[ true, Node {}, Request { operation: 'put x' } ]",
  );
  expect(await session.resultOf("new Client().kinds()")).toBe("{ Map: undefined, kind: 'function' }");
  expect(await session.errorOf("advance()")).toBe("TypeError: Assignment to constant variable.");
  expect(await session.resultOf("[performance, typeof globalThis.performance]")).toBe("[ 2, 'object' ]");
});

it("a function follows a global that is replaced or added after its cell has run", async () => {
  const session = await newSession();
  await session.run("const load = () => [fetch(), document]");
  await session.run("globalThis.fetch = () => 1; globalThis.document = 2");
  expect(await session.resultOf("load()")).toBe("[ 1, 2 ]");
});

it.each([
  "function depth(n) { return n < 1 ? 0 : 1 + depth(n - 1); }",
  "async function* URL() { yield [await import(process.platform), import.meta.url, Deno]; }",
  "() => [{ process, Math }, typeof window, typeof process]",
  "() => elsewhere = Blob = () => counter++",
  "class Queue extends Array { size = Math.max(1, 2); }",
  "function close() { try { eval(code).catch(report); } catch ({ message }) {} finally { new Set(); } }",
  "() => { using lock = take(); try { run().then(null, () => total += 1); } catch (error) {} }",
])("the text of a function is as it was written: %s", async (source) => {
  await run('import process from "node:process"');
  const name = /^(?:async )?(?:function\*?|class) (\w+)/.exec(source)?.[1];
  const { stdout } = await run(
    name ? `${source}\nconsole.log(\`\${${name}}\`)` : `console.log(String(${source}))`,
  );
  expect(stdout.replaceAll(/\s/g, "")).toBe(source.replaceAll(/\s/g, ""));
});

it.each([
  "try { fail() } catch (error) { error.message }",
  "try { fail() } catch ({ message }) { message }",
  "await (async () => fail())().catch(({ message }) => message)",
  "await (async () => fail())().then(null, (error) => error.stack.match(/: (.*)/)[1])",
])("a caught error has the names that the user wrote: %s", async (cell) => {
  const session = await newSession();
  await session.run("const early = () => Node.of(1); const builtIn = () => JSON.of(1)");
  await session.run("class Node {}; const late = () => Node.of(1)");
  for (const [fail, name] of Object.entries({ early: "Node", late: "Node", builtIn: "JSON" }))
    expect(await session.resultOf(cell.replace("fail", fail))).toBe(`'${name}.of is not a function'`);
});

it("eval reads and assigns a shadowed global, unless a local variable has its name", async () => {
  await run("const evaluate = (code: string, self = 'local') => eval(code)");
  await run("class Node {}; let location = 1; const self = 'cell'");
  expect(await resultOf(`[eval("new Node()"), evaluate("[++location, self]"), location]`)).toBe(
    "[ Node {}, [ 2, 'local' ], 2 ]",
  );
});
