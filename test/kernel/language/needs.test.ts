import { describe, expect, it } from "vitest";
import { transpile } from "../../../src/kernel/language/transpile.ts";

describe("transpile lists the names that a cell is certain to need", () => {
  it.each([
    ["console.log(1); words.length", "console words"],
    ["const a = b + 1; c(a)", "b c"],
    ["let n: Foo = bar as Baz; enum E { A = seven }", "bar"],
    ["class A extends B { x = y }", "B"],
    ["total = 5; [first] = rest", "total first rest"],
    ["`${a}`; ({ b, c: d, [e]: 1 })", "a b d e"],
    ["for (const word of words) count(word)", "words"],
  ])("%s", (source, names) => {
    expect(namesNeededBy(source)).toBe(names);
  });
});

describe("transpile does not list a name as needed", () => {
  it.each([
    ["in a function, which may run later", "const f = () => a; function g() { return b }"],
    ["in conditional code", "true ? 1 : a; false && b; if (false) c; ({})?.d(e)"],
    ["in try/catch", "try { a } catch { b }"],
    ["after typeof", "typeof Deno"],
    ["in a type", "const x: Foo = 1 as unknown as Bar; type T = Baz"],
    ["if the cell declares it, even by var in a block", "if (x1()) { var a = 1 } a; function x1() {}"],
    ["after code that may define globals", "globalThis.a = 1; a"],
    ["after a side-effect import", "import 'jsdom-global/register'; doc.title"],
    ["after a throw", "throw 1; a"],
  ])("%s", (_, source) => {
    expect(namesNeededBy(source)).toMatch(/^(?:globalThis)?$/);
  });
});

it("transpile lists imported modules as needed, except files that the cell may create first", () => {
  const { modules } = transpile('import a from "a"; b();\nimport c from "c";').needs;
  expect(modules).toMatchObject([
    { specifier: "a", isFirst: true },
    { specifier: "c", isFirst: false },
  ]);
  expect(transpile('writeFileSync("c.ts", "");\nimport c from "./c.ts";').needs.modules).toEqual([]);
});

function namesNeededBy(source: string): string {
  return transpile(source)
    .needs.names.map(({ name }) => name)
    .join(" ");
}
