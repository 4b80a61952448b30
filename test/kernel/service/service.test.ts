import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { CheckerSession } from "../../../src/kernel/service/checker-session.ts";
import type { CellDiagnostic } from "../../../src/kernel/service/diagnostics.ts";
import { complete } from "../../../src/kernel/service/completion.ts";
import { inspect } from "../../../src/kernel/service/inspection.ts";
import { LanguageService } from "../../../src/kernel/service/service.ts";
import { folderOfSuite, writeFiles } from "../../support/folders.ts";

const folder = writeFiles(join(folderOfSuite(), "service (ünï) & '1' x"), { "data.json": '{ "n": 1 }' });
const service = new LanguageService(folder, (problem) => {
  throw new Error(String(problem));
});
afterAll(() => service.stop());
let count = 0;

/** Checks a cell, and keeps it if it has no errors. */
async function diagnosticsOf(source: string): Promise<readonly CellDiagnostic[]> {
  count += 1;
  const { diagnostics, outage, keep } = await service.check({ source, label: `In [${count}]` });
  if (outage !== undefined) throw new Error("There is no compiler.");
  if (diagnostics.every(({ isWarning }) => isWarning)) keep();
  return diagnostics;
}

/** Checks cells one after the other; the messages about the last one. */
async function checkCells(...sources: readonly string[]): Promise<readonly string[]> {
  service.clear();
  let last: readonly CellDiagnostic[] = [];
  for (const source of sources) last = await diagnosticsOf(source);
  return last.map(({ position, code, message, isWarning }) => {
    const place = `${position.line}:${position.column} TS${code}`;
    return `${isWarning ? "warning " : ""}${place} ${message.split("\n")[0]}`;
  });
}

describe("the type checker reports no diagnostics for", () => {
  it.each([
    ["top-level await", ["for await (const x of [1]) console.log(x); await Promise.resolve(1)"]],
    [
      "enums, namespaces, decorators, using",
      [
        "enum E { A } namespace N { export const q = 1 } declare const r: Disposable; using u = r",
        "function d(v: unknown, c: ClassFieldDecoratorContext) {} class D { @d x = E.A + N.q }",
      ],
    ],
    [
      "exports",
      ["export const a = 1; export default 2; export { a as b }; export type T = 1", "const t: T = a"],
    ],
    [
      "a name declared again, as anything",
      ["const x = 1", "const x = 'a'; x.length", "function x() {}; x()", "x()"],
    ],
    [
      "an interface replaced",
      ["interface I { a: number }", "interface I { b: string }\nconst i: I = { b: '' }"],
    ],
    [
      "the same cell again",
      ["class A { private q = 1 } const a = new A()", "class A { private q = 1 } const a = new A()"],
    ],
    ["assignments to variables of other cells", ["let n: number | null = null", "n = 5", "n = null"]],
    ["arrays that are filled later", ["const found = []; let any", "found.push(1); any = 5; any = 'a'"]],
    [
      "functions of later cells, once they are there",
      ["function f() { return g() }", "function g() { return 1 }", "f()"],
    ],
    [
      "assertions",
      ["import assert from 'node:assert'", "const x = JSON.parse('1') as number | null; assert(x); x + 1"],
    ],
    [
      "Node, and what the kernel gives",
      ["import.meta.dirname; process.pid; display(html`<b>`).update(1); new URL('a:b')"],
    ],
    ["JSON", ["import d, { n } from './data.json'; d.n + n"]],
    ["generics and casts as in any .ts file", ["const same = <T>(x: T) => x; (<any>same(3)).anything"]],
    [
      "what is read as JSON, by whatever way",
      [
        "const data = await (await fetch('')).json(); data.items[0]",
        "(await new Response('1').json()).x; JSON.parse('1').x",
        "import { json } from 'node:stream/consumers'; (await json(process.stdin)).x",
      ],
    ],
    ["an error that is caught", ["try { null } catch (error) { error.message }"]],
    ["parameters without a type", ["function f(x, [y], ...z) { return x + y + z }; f(1, [2], 3)"]],
    ["an object at the end", ["const x = 1\n{ a: x, b: [1, 2] } // as in a console"]],
    ["a line for the shell", ["#!/usr/bin/env node\nconst x: number = 5"]],
    ["what its author wants unchecked", ["/* as is */\n// @ts-nocheck\nconst x: number = 'a'"]],
    [
      "types of earlier imports",
      ["import { type Stats, statSync } from 'node:fs'", "const s: Stats = statSync('.')"],
    ],
    [
      "global types",
      ["declare global { interface Array<T> { extra(): T } }", "const n: number = [1].extra()"],
    ],
  ])("%s", async (_, sources) => {
    expect(await checkCells(...sources)).toEqual([]);
  });
});

it("the type checker accepts an untyped package, and suggests its @types only once", async () => {
  writeFiles(join(folder, "node_modules/no-types"), {
    "package.json": '{ "name": "no-types", "main": "i.js" }',
    "i.js": "module.exports = {}",
  });
  const cell = "import o from 'no-types'; o.anything";
  expect(await checkCells(cell)).toEqual([expect.stringContaining("npm install @types/no-types")]);
  expect(await checkCells(cell)).toEqual([]);
});

describe("type errors", () => {
  it.each([
    [["const x: number = 'a'"], "1:7 TS2322 Type 'string' is not assignable to type 'number'."],
    [["const a = 1;\n\n  a.length"], "3:5 TS2339 Property 'length' does not exist on type '1'."],
    [["const o = { a: 1 }", "o.b"], "1:3 TS2339 Property 'b' does not exist on type '{ a: number; }'."],
    [["let w: string | null = null", "w.length"], "1:1 TS18047 'w' is possibly 'null'."],
    [["const x = 1", "x = 2"], "1:1 TS2632 Cannot assign to 'x' because it is a constant."],
    [["nowhere()"], "1:1 TS2304 Cannot find name 'nowhere'."],
    [["(() => nowhere())()"], "1:8 TS2304 Cannot find name 'nowhere'."],
    [["const f = (a: Nothing) => a"], "1:15 TS2304 Cannot find name 'Nothing'."],
    [["const x = 1\n{ a: x.length, b: 1 }"], "2:8 TS2339 Property 'length' does not exist on type '1'."],
    [["{ a: nope, b: 1 }"], "1:6 TS2304 Cannot find name 'nope'."],
    [
      ["import { chunk } from 'not-there/array'"],
      "1:23 TS2307 Cannot find package 'not-there'; to install it, run: npm install not-there (in a cell: %npm install not-there)",
    ],
    [
      ["document.title"],
      "1:1 TS2584 Cannot find name 'document'. Do you need to change your target library? Try changing the 'lib' compiler option to include 'dom'.",
    ],
    [
      ["import { jion } from 'node:path'"],
      "1:10 TS2305 Module '\"node:path\"' has no exported member 'jion'.",
    ],
    [
      ["import './nope.ts'"],
      "1:8 TS2882 Cannot find module or type declarations for side-effect import of './nope.ts'.",
    ],
  ])("%j: %s", async (sources, message) => {
    expect(await checkCells(...sources)).toEqual([message]);
  });

  it("are only warnings for an undefined name in a function body", async () => {
    expect(await checkCells("const f = () => later()")).toEqual([
      "warning 1:17 TS2304 Cannot find name 'later'.",
    ]);
  });

  it("distinguish classes of the same name from two cells", async () => {
    const [message] = await checkCells(
      "class A { private q = 1 } const a = new A()",
      "class A { private q = 1 } const b: A = a",
    );
    expect(message).toMatch(/Type 'A of In \[\d+\]' is not assignable to type 'A of In \[\d+\]'/);
  });

  it("include related information with its location", async () => {
    await checkCells("interface Point { x: number; y: number }");
    const [finding] = await diagnosticsOf("const p: Point = { x: 1 }");
    expect(finding?.related).toEqual([`In [${count - 1}]:1:30: 'y' is declared here.`]);
  });

  it("in an imported module are not reported for the cell", async () => {
    await writeFile(join(folder, "half.ts"), "export const good = 1;\nexport const bad: number = 'a';\n");
    expect(await checkCells("import { good } from './half.ts'; good + 1")).toEqual([]);
  });

  it("reflect changes to imported files", async () => {
    await writeFile(join(folder, "inner.ts"), "export const value: number = 1;");
    await writeFile(join(folder, "outer.ts"), "export * from './inner.ts';");
    const cell = "import { value } from './outer.ts'; value.toFixed()";
    expect(await checkCells(cell)).toEqual([]);
    await writeFile(join(folder, "inner.ts"), "export const value: string = 'edited';");
    expect(await checkCells(cell)).toHaveLength(1);
    const missing = "import { late } from './late.ts'; late + 1";
    expect(await checkCells(missing)).toHaveLength(1);
    await writeFile(join(folder, "late.ts"), "export const late = 1;");
    expect(await checkCells(missing)).toEqual([]);
    await rm(join(folder, "late.ts"));
    expect(await checkCells(missing)).toHaveLength(1);
  });
});

describe("completions", () => {
  it.each([
    ["const numbers = [1]", "numb¦", "numbers"],
    ["const numbers = [1]", "numbers.toSp¦", "toSpliced"],
    ["const numbers = [1]", "numbers.fla¦tten(1) + 1", "flat"],
    ["const numbers = [1]", "numbers.fl¦\nconst next = 1", "flat"],
    ["const numbers = [1]", "Math.max(...numb¦)", "numbers"],
    ["", "class Ward { #name = ''; hi() { return this.#na¦ } }", "#name"],
    ["const point: { x?: { y: 1 } } = {}", "point.x.¦", "point.x?.y".slice("point.x".length)],
    ["", "import { joi¦ } from 'node:path'", "join"],
    ["", "import { join } from 'node:pa¦'", "node:path"],
    ["", "disp¦", "display"],
    ["", "console.lo¦\nfunction (", "log"],
    ["const numbers = [1]", "'😀'; numb¦", "numbers"],
    ["", "JSON.¦", "isRawJSON"],
  ])("after %j, %s: %s", async (before, marked, expected) => {
    await checkCells(before);
    const { proposals } = await complete(service, marked.replace("¦", ""), marked.indexOf("¦"));
    expect(proposals[0]?.text).toBe(expected);
  });

  it("after a dot reuse one draft file while the member name is typed", async () => {
    service.clear();
    const asked = vi.spyOn(CheckerSession.prototype, "request");
    const drafted = vi.spyOn(CheckerSession.prototype, "draft");
    onTestFinished(() => void vi.restoreAllMocks());
    await diagnosticsOf("const numbers = [1]");
    await expect.poll(() => asked.mock.calls.at(-1)?.[0]).toBe("textDocument/completion");
    for (const code of ["numbers.", "numbers.f", "numbers.fl"]) await complete(service, code, code.length);
    expect(new Set(drafted.mock.calls.map(([{ text }]) => text)).size).toBe(1);
  });

  it("include the kind, the signature and the range to replace", async () => {
    await checkCells("/** Doubles. */ function twice(n: number) { return 2 * n }");
    expect(await complete(service, "1 + twi", 7)).toEqual({
      proposals: [{ text: "twice", type: "variable", signature: "function twice(n: number): number" }],
      start: 4,
      end: 7,
    });
  });

  it("do not mention the kernel's virtual files and names", async () => {
    await checkCells("const x = 1");
    const { proposals } = await complete(service, "", 0);
    expect(proposals.length).toBeGreaterThan(50);
    expect(proposals.filter(({ text }) => /^__cell|cells-/.test(text))).toEqual([]);
  });
});

describe("inspection", () => {
  const plain = async (marked: string, withSource = false): Promise<string | undefined> =>
    (await inspect(service, marked.replace("¦", ""), marked.indexOf("¦"), { withSource }))?.plain;

  it("shows type and documentation wherever the cursor is in the word", async () => {
    await checkCells("/** Doubles.\n * @param n a number */\nfunction twice(n: number) { return 2 * n }");
    for (const marked of ["¦twice", "tw¦ice", "twice¦", "twice¦;"]) {
      expect(await plain(marked)).toMatch(/^function twice\(n: number\): number\nDoubles\./);
    }
  });

  it("shows the signature and current parameter inside a call", async () => {
    expect(await plain("twice(¦")).toContain("twice(n: number): number\n\nn: number a number");
  });

  it("reports the call and the name inside it separately", async () => {
    const within = await inspect(service, "twice(Math)", "twice(Ma".length, { withSource: false });
    expect(within?.parts.symbol).toContain("Math");
    expect(within?.parts.call).toMatch(/^```typescript\ntwice\(n: number\): number/);
    expect((await inspect(service, "twice(1)", 2, { withSource: false }))?.parts).toEqual({
      symbol: expect.stringMatching(/^```typescript\nfunction twice\(n: number\): number/) as string,
    });
  });

  it("includes the declaration's source with `withSource`", async () => {
    expect(await plain("twice¦", true)).toContain(`Declared at In [${count}]:3:\n\nfunction twice`);
  });

  it("finds a name in the same cell if the folder's letter case differs, as on Windows", async () => {
    const { notebook, project } = service;
    const asOnWindows = {
      notebook,
      project: {
        folder: project.folder.toUpperCase(),
        draft: project.draft,
        slotOf: project.slotOf.bind(project),
      },
      withDraft: service.withDraft.bind(service),
    } as unknown as LanguageService;
    const told = await inspect(asOnWindows, "const half = 1 / 2; half", 21, { withSource: true });
    expect(told?.plain).toBe("const half: number");
  });

  it.each([
    [
      "an interface, with the inherited ones",
      "Vote¦",
      "interface Vote<V extends Id = Id> {\n  value: V;\n  id: Id;\n}\nA vote.",
    ],
    ["each member of a union", "Rep¦ly", 'type Reply =\n  | { id: Id }\n  | { kind: "a | b;" }'],
    [
      "a local interface that shadows another",
      "{ interface Vote¦ { mine: 1 } }",
      "interface Vote {\n  mine: 1;\n}",
    ],
    ["an interface in a namespace", "Inner.¦Part", "interface Inner.Part {\n  id: Id;\n}"],
  ])("shows the fields of %s", async (_, marked, expected) => {
    await checkCells(`type Id = string | number;
      interface Named { readonly id: Id }
      /** A vote. */
      interface Vote<V extends Id = Id> extends Named { readonly value: V }
      type Reply = Named | { kind: "a | b;" };
      namespace Inner { export interface Part extends Named {} }`);
    expect(await plain(marked.startsWith("{") ? marked : `let x: ${marked}`)).toBe(expected);
  });

  it("shortens a long interface, and shows only the names of a large union's members", async () => {
    const names = Array.from({ length: 14 }, (_, index) => `K${index + 10}`);
    const interfaces = names.map((name) => `interface ${name} { kind: "${name}" }`);
    await checkCells(`${interfaces.join("\n")}
      type Large = ${names.join(" | ")};
      interface Long { ${names.map((name) => `${name}: 1`).join("; ")} }`);
    expect(await plain("let x: Large¦")).toBe(`type Large = ${names.join(" | ")}`);
    expect((await plain("let x: Long¦"))?.split("\n").slice(11)).toEqual(["  K20: 1;", "  // …", "}"]);
  });

  it("does not expand variables, function types or the standard library", async () => {
    await checkCells(
      "interface Point { x: 1 }\ntype Move = (from: Point) => Point | null;\nconst origin: Point = { x: 1 }",
    );
    expect(await plain("origin¦")).toBe("const origin: Point");
    expect(await plain("let x: Move¦")).toBe("type Move = (from: Point) => Point | null");
    expect(await plain("let x: Date¦")).toMatch(/^interface Date\n/);
  });

  it("finds nothing where there is no name", async () => {
    expect(await plain("¦")).toBeUndefined();
  });
});
