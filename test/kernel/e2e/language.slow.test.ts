import { expect, it } from "vitest";
import { notErasable } from "../../support/not-erasable.ts";
import { sharedSession } from "./session.ts";

/** What TypeScript becomes when it runs; that its types are right is told elsewhere. */
const { run, resultOf, errorOf } = sharedSession();

it("a later cell can redeclare a name with any kind of declaration", async () => {
  const declarations = [
    "const it = 'const'",
    "let it = 'let'",
    "class it { static toString() { return 'class' } }",
    "function it() {}; it.toString = () => 'function'",
    "var it: any = 'var'",
    "enum it { enum }",
    "import { delimiter as it } from 'node:path'",
    "import { sep as it } from 'node:path'",
  ];
  const seen: (string | undefined)[] = [];
  for (const declaration of [...declarations, ...declarations]) {
    await run(declaration);
    seen.push(await resultOf("typeof it === 'object' ? it[0] : String(it).slice(0, 8)"));
  }
  const once = ["'const'", "'let'", "'class'", "'function'", "'var'", "'enum'", "':'", "'/'"];
  expect(seen).toEqual([...once, ...once]);
});

it("a function sees variables and functions that later cells declare or redeclare", async () => {
  await run("let n = 1; function f() { return n + g(); }");
  await run("function g() { return 10; }");
  expect(await resultOf("f()")).toBe("11");
  await run("n = 5");
  expect(await resultOf("f()")).toBe("15");
  await run("const n = 2; function g() { return 20; }");
  expect(await resultOf("f()")).toBe("22");
});

it("assigning to a constant throws, until a later cell redeclares it with let", async () => {
  const complaint = "TypeError: Assignment to constant variable.";
  await run("const limit = 1; import { sep } from 'node:path'; function raise() { limit++; } ");
  for (const code of [
    "const own = 1; own = 2",
    "limit = 2",
    "limit += 1",
    "--limit",
    "[limit] = [2]",
    "raise()",
    "sep = 1",
    "for (limit of [3]);",
  ]) {
    expect(await errorOf(code), code).toBe(complaint);
  }
  expect(await resultOf("limit")).toBe("1");
  await run("let limit = 10");
  expect(await resultOf("raise(); limit = limit * 2; limit")).toBe("22");
});

it("var is hoisted to the whole cell, and may redeclare an earlier cell's let", async () => {
  await run("let i = 'before'");
  const { result } = await run(
    "for (var i = 0, seen = []; i < 3; i++) { var last = i; seen.push(i); } [i, last, seen]",
  );
  expect(result).toBe("[ 3, 2, [ 0, 1, 2 ] ]");
  expect(await resultOf("for (var i of ['x', 'y']); if (true) { var [i, j] = [i + '!', 1]; } [i, j]")).toBe(
    "[ 'y!', 1 ]",
  );
  expect(await resultOf("early = 1; var early; early")).toBe("1");
});

it("exported declarations in a cell behave like ordinary ones", async () => {
  await run(
    "export const a = 1; export function b() { return a; } export default class C {}; export { a as z };",
  );
  expect(await resultOf("[a, b(), typeof C]")).toBe("[ 1, 1, 'function' ]");
});

it("a declaration of a namespace sees what an earlier one in the cell exports", async () => {
  expect(await resultOf(`${notErasable}majorityOfThree`)).toBe("2");
});

it("cells support enums, namespaces, parameter properties and abstract classes", async () => {
  await run(`
    enum Colour { Red, Green = 5 }
    namespace Geo { export const pi = 3; export namespace Deep { export const e = 2; } }
    abstract class Shape { constructor(readonly name: string, private n = 4) {} abstract area(): number; }
    class Square extends Shape { area() { return 16; } }`);
  expect(await resultOf("[Colour.Green, Colour[0], Geo.pi, Geo.Deep.e, new Square('sq').name]")).toBe(
    "[ 5, 'Red', 3, 2, 'sq' ]",
  );
  expect(await resultOf("enum Colour { Blue }\nColour")).toBe("{ '0': 'Blue', Blue: 0 }");
});

it("standard decorators work within a cell and across cells", async () => {
  await run(`
    const log: string[] = [];
    const note = (value: any, context: any) => { log.push(context.kind + " " + String(context.name)); };
    const twice = (method: any, context: any) => function (this: any) { return 2 * method.call(this); };
    @note class First { @note accessor x = 1; @note y = 2; @twice three() { return 3; } }`);
  await run("class Second { @twice four() { return 4; } }");
  expect(await resultOf("[new First().x, new First().three(), new Second().four(), log]")).toBe(
    "[ 1, 6, 8, [ 'accessor x', 'field y', 'class First' ] ]",
  );
});

it("using and await using dispose at the end of the cell in reverse order, even after an error", async () => {
  await run(`const resource = (name: string) => ({
    name,
    [Symbol.dispose]() { console.log("closed " + name); },
    async [Symbol.asyncDispose]() { await null; console.log("closed " + name + " later"); },
  });`);
  const { stdout, result } = await run(
    "using a = resource('a'); await using b = resource('b'); console.log('body'); a.name",
  );
  expect(stdout).toBe("body\nclosed b later\nclosed a\n");
  expect(result).toBe("'a'");
  const failed = await run("using c = resource('c'); throw new Error('body')");
  expect(failed).toMatchObject({ error: "Error: body", stdout: "closed c\n" });
  expect((await run("{ using d = resource('d'); } console.log('after')")).stdout).toBe("closed d\nafter\n");
  expect(await errorOf("using e = { [Symbol.dispose]() { throw new Error('at the end'); } }; 1")).toBe(
    "Error: at the end",
  );
  expect(await errorOf("using f = 5 as any")).toBe("TypeError: Property [Symbol.dispose] is not a function.");
});

it("cells support top-level await and for await", async () => {
  const { stdout } = await run(
    "for await (const x of (async function* () { yield 1; yield 2; })()) console.log(x);",
  );
  expect(stdout).toBe("1\n2\n");
  expect(await resultOf("const later = await new Promise((r) => setTimeout(r, 5, 'later')); later")).toBe(
    "'later'",
  );
});

it("cells run on a main thread, so process.chdir works", async () => {
  expect(
    await resultOf(
      "const before = process.cwd(); process.chdir('/'); const there = process.cwd(); process.chdir(before); there",
    ),
  ).toBe("'/'");
});

it.each([
  ['if (3 > 2) { "chosen" } else { "open" }', "'chosen'"],
  ['1; if (3 < 2) "chosen"', undefined],
  ['try { JSON.parse("{") } catch { await Promise.resolve("invalid") } finally { "done" }', "'invalid'"],
  ['switch (1 + 1) { case 2: "two"; break; default: "many" }', "'two'"],
  ["{ const half = 2; half * 2 }", "4"],
  ["for (const n of [1, 2]) n", undefined],
])("the result of %s is %s", async (code, result) => {
  expect(await run(code)).toMatchObject({ result, error: undefined });
});
