import { describe, expect, it } from "vitest";
import { CellSyntaxError } from "../../../src/kernel/language/position.ts";
import { transpile } from "../../../src/kernel/language/transpile.ts";
import { defaultOptions, type LanguageOptions } from "../../../src/kernel/language/compile.ts";

/** The script that a cell becomes, without its prologue and without the marks of generated code. */
function scriptOf(source: string, language: Partial<LanguageOptions> = {}): string {
  const [first = "", ...lines] = transpile(source, { ...defaultOptions, ...language }).code.split("\n");
  expect(first.startsWith(`"use strict";`)).toBe(true);
  return lines
    .join("\n")
    .replaceAll(/\/\*~.*?\*\//g, "")
    .trim();
}

const inOneLine = (...args: Parameters<typeof scriptOf>): string => scriptOf(...args).replaceAll(/\s+/g, " ");

/** The first line itself. */
function firstLineOf(source: string): string {
  return transpile(source).code.split("\n")[0] ?? "";
}

describe("transpile turns imports into awaited calls", () => {
  it.each([
    [
      `import { a, b as c } from "m";`,
      `let { "a": a, "b": c } = __kernel__.need(await __kernel__.import("m"), "m", [], {"a":"a","c":"b"});`,
    ],
    [
      `import d from "m";`,
      `let { "default": d } = __kernel__.need(await __kernel__.import("m"), "m", [], {"d":"default"});`,
    ],
    [`import * as n from "m";`, `let n = await __kernel__.import("m");`],
    [
      `import d, * as n from "m";`,
      `let n = __kernel__.need(await __kernel__.import("m"), "m", [], {"d":"default"}), { "default": d } = n;`,
    ],
    [
      `import { "odd name" as x } from "m";`,
      `let { "odd name": x } = __kernel__.need(await __kernel__.import("m"), "m", [], {"x":"odd name"});`,
    ],
    [`import "m";`, `await __kernel__.import("m");`],
    [
      `import j from "./j.json" with { type: "json" };`,
      `let { "default": j } = __kernel__.need(await __kernel__.import("./j.json", { with: { "type": "json" } }), "./j.json", [], {"j":"default"});`,
    ],
    [
      `import { type T, v } from "m";`,
      `let { "v": v } = __kernel__.need(await __kernel__.import("m"), "m", [], {"v":"v"});`,
    ],
    [`import type { T } from "m";`, ""],
    [`const m = await import("m");`, `let m = await __kernel__.import("m");`],
    [
      `import { f, type T, U } from "m"; const x: U = f();`,
      `let { "f": f, "U": U } = __kernel__.need(await __kernel__.import("m"), "m", ["f"], {"U":"U"});\nlet x = f();`,
    ],
    [`import.meta.url;`, `__kernel__.meta.url;`],
  ])("%s", (source, script) => {
    expect(scriptOf(source)).toBe(script);
  });
});

describe("transpile turns top-level declarations into let, so that later cells can redeclare them", () => {
  it.each([
    [`const x: number = 1;`, `let x = 1;`],
    [`export const x = 1;`, `let x = 1;`],
    [`var x = 1, y;`, `void (x = 1, 0);`],
    [`class A {}`, `let A = class A {};`],
    [`interface I { a: number }`, ""],
    [`export { x };`, ""],
  ])("%s", (source, script) => {
    expect(scriptOf(source)).toBe(script);
  });

  it("hoists functions to the top", () => {
    const script = scriptOf(`f();\nfunction f() {}\nasync function* g() {}`);
    expect(script.indexOf("let f = function () {}")).toBeLessThan(script.indexOf("f();"));
    expect(script).toContain("let g = async function* () {}");
  });

  it("leaves declarations inside blocks unchanged", () => {
    expect(scriptOf("{\n\tconst x = 1;\n}")).toBe("{\n\tconst x = 1;\n}");
  });

  it("hoists var out of blocks, but not out of functions", () => {
    expect(firstLineOf("for (var i = 0; ; ) { var { j } = i }")).toContain("let i, j;");
    expect(scriptOf("for (var i = 0; ; ) { var { j } = i; }")).toBe(
      "for (void (i = 0);;) {\n\tvoid ({ j } = i);\n}",
    );
    expect(scriptOf("for (var x of xs) {}")).toBe("for (x of xs) {}");
    expect(scriptOf("() => { var own; };")).toBe("() => {\n\tvar own;\n};");
  });
});

describe("transpile guards constants and imports against assignment", () => {
  it("declares the cell's constants and variables to the kernel", () => {
    expect(firstLineOf("import a from 'a'; const { b, ...c } = a; let d; class e {} function f() {}")).toBe(
      `"use strict"; __kernel__.declare({"constants":["a","b","c"],"variables":["d","e","f"]});`,
    );
  });

  it.each([
    [`const x = 1; x = 2;`, `let x = 1;\n(__kernel__.assign.x, x = 2);`],
    [`elsewhere += 1;`, `(__kernel__.assign.elsewhere, elsewhere += 1);`],
    [`elsewhere++;`, `(__kernel__.assign.elsewhere, elsewhere++);`],
    [`[a, b.c] = [b, a];`, `(__kernel__.assign.a, [a, b.c] = [b, a]);`],
    [`for (a of b);`, `for (a of (__kernel__.assign.a, b));`],
    [`let own; own = 1;`, `let own;\nown = 1;`],
    [`(a) => { a = 1; };`, `(a) => {\n\ta = 1;\n};`],
  ])("%s", (source, script) => {
    expect(scriptOf(source)).toBe(script);
  });
});

describe("transpile rewrites only top-level `using` declarations", () => {
  it.each([
    [`using a = f(), b = g();`, `let a = __kernel__.use(f()), b = __kernel__.use(g());`],
    [`await using a = f();`, `let a = __kernel__.useAsync(f());`],
    [`{ using a = f(); }`, `{\n\tusing a = f();\n}`],
  ])("%s", (source, script) => {
    expect(scriptOf(source)).toBe(script);
  });
});

describe("transpile with decorators", () => {
  it("gives each cell its own helper names", () => {
    const helpers = [1, 2].map(() => /_init\$\d+/.exec(scriptOf("class A { @log m() {} }"))?.[0]);
    expect(helpers[0]).toBeDefined();
    expect(helpers[0]).not.toBe(helpers[1]);
  });

  it("ignores decorator syntax inside strings", () => {
    expect(scriptOf("'a@b accessor';")).toBe(`"a@b accessor";`);
  });
});

describe("transpile sets endsInExpression", () => {
  it.each([
    ["1 + 1", true],
    ["x;", true],
    ["export default 5", true],
    ["const x = 1", false],
    ["1; const x = 1", false],
    ["function f() {}", false],
    ["", false],
    ["import type { Stats } from 'node:fs'; 7", true],
    ["7;\nexport type Id = string;;", true],
    ["import 'node:fs'", false],
  ])("%s: %s", (source, expected) => {
    expect(transpile(source).endsInExpression).toBe(expected);
  });
});

describe("transpile with a syntax error", () => {
  it("reports the position with a code frame", () => {
    const error = thrownBy(() => transpile("const a = 1;\nconst b = ];\n"));
    expect(error).toBeInstanceOf(CellSyntaxError);
    const { position, frame } = error as CellSyntaxError;
    expect(position).toEqual({ line: 2, column: 11 });
    expect(frame).toBe("  1 | const a = 1;\n> 2 | const b = ];\n    |           ^\n  3 |");
  });
});

function thrownBy(task: () => unknown): unknown {
  try {
    task();
  } catch (error) {
    return error;
  }
  throw new Error("It did not throw.");
}

describe("transpile with trailing braces", () => {
  it.each([
    ["{ a: 1, b: [1, 2] }", "({ a: 1, b: [1, 2] });"],
    ["{ a: 1 }", "({ a: 1 });"],
    ["{}", "({});"],
    ["{ [key]() { return 1 }, ...rest } // comment", "({ [key]() { return 1; }, ...rest }); // comment"],
    ["const x = 1 // comment\n{ a: x, b: 2 }", "let x = 1; ( // comment { a: x, b: 2 });"],
    ["{ a: 1 }.a", "({ a: 1 }).a;"],
  ])("reads %j as an object literal: %s", (source, script) => {
    expect(inOneLine(source)).toBe(script);
  });

  it.each([
    ["{ a: 1 };", "{ a: 1; } ;"],
    ["{ f(); }", "{ f(); }"],
    ["{ const x = 1; x }", "{ const x = 1; x; }"],
    ["{ a: for (;;) break a; }", "{ a: for (;;) break a; }"],
    ["a: 1", "a: 1;"],
    ["if (a)\n{ b }", "if (a) { b; }"],
  ])("keeps %j as a statement", (source, script) => {
    expect(inOneLine(source)).toBe(script);
  });
});

describe("transpile with JSX", () => {
  it("uses the configured runtime or pragma", () => {
    const automatic = { jsx: { runtime: "automatic", importSource: "preact" } } as const;
    expect(inOneLine("<b>1</b>", automatic)).toContain(`__kernel__.import("preact/jsx-runtime")`);
    const classic = { jsx: { runtime: "classic", pragma: "h" } } as const;
    expect(inOneLine("<b>1</b>", classic)).toBe(`/* @__PURE__ */ h("b", null, "1");`);
    expect(inOneLine("/** @jsx make */ <b>1</b>", automatic)).toContain(`make("b", null, "1")`);
  });

  it("does not mistake generics or strings for JSX", () => {
    expect(inOneLine("const f = <T>(x: T) => x; '</b>'")).toBe(`let f = (x) => x; "</b>";`);
  });

  it("explains how to enable JSX if it is not configured", () => {
    expect(() => transpile("const x = <b>1</b>")).toThrowErrorMatchingInlineSnapshot(
      `[SyntaxError: JSX is not enabled. Install react or preact, or set "jsx" and "jsxImportSource" in tsconfig.json.]`,
    );
  });
});

it("transpile emits legacy decorators if the project uses them", () => {
  expect(inOneLine("class A { @d x?: string }", { hasLegacyDecorators: true })).toContain(
    `babelHelpers.decorate([d], A.prototype, "x", void 0)`,
  );
});

it("transpile supports a namespace that exports variables", () => {
  expect(inOneLine("namespace N { export let x = 1 }")).toContain("N2.x = 1");
});

describe("transpile looks up a global in its scope object only inside functions", () => {
  it.each([
    ["Math.max(); () => Math.max(a.Math);", "Math.max(); () => Math$scope.Math.max(a.Math);"],
    ["class A { b = new Map(); }", "let A = class A { b = new Map$scope.Map(); };"],
    ["(Map) => new Map(Number(1));", "(Map) => new Map(Number$scope.Number(1));"],
    ["() => { function URL() {} URL(); };", "() => { function URL() {} URL(); };"],
    ["() => class URL { a = new URL(); };", "() => class URL { a = new URL(); };"],
    ["() => { try {} catch ({ Event }) { Event.a; } };", expect.not.stringContaining("$scope")],
  ])("%s", (source, script) => {
    expect(inOneLine(source)).toEqual(script);
  });
});
