import { describe, expect, it } from "vitest";
import { namesOf, isPlain } from "../../../src/kernel/service/names.ts";
import type { NameKind } from "../../../src/kernel/language/declarations.ts";
import { findDeferredCode } from "../../../src/kernel/service/cell-diagnostics.ts";

describe("namesOf", () => {
  it.each([
    ["const a = 1, [b, { c, d: [e = 2] }, ...f] = x", "a b c e f"],
    ["let a; var b", "a b"],
    ["function f() { var inner } class C {} enum E { A } namespace N { export const q = 1 }", "f C E N"],
    ["interface I {} type T = 1; declare const ambient: number", "I T ambient"],
    [`import d, { a as b, type T } from "m"; import * as n from "m"; import q = n.q`, "b d T n q"],
    ["export const a = 1; export default function f() {}; export { a as z }", "a f"],
    ["for (var i of []) { var j; const k = 1 } (() => { var hidden })()", "i j"],
    ["const broken = ;", ""],
  ])("%s declares: %s", (source, names) => {
    const declared = [...namesOf(source).declared.keys()];
    expect(declared.sort()).toEqual(names.split(" ").filter(Boolean).sort());
  });

  it("lists exported names separately", () => {
    expect([...namesOf("export const a = 1; const b = 2; export { b as c }").exported]).toEqual(["a", "c"]);
  });

  it("treats `declare global` as an augmentation that declares no names", () => {
    const { declared, isAugmenting } = namesOf("declare global { var g: number }");
    expect([declared.size, isAugmenting]).toEqual([0, true]);
  });
});

const kinds = new Map<string, NameKind>([
  ["count", "variable"],
  ["Ledger", "class"],
  ["Row", "type"],
  ["Color", "enum"],
  ["maybeType", "import"],
]);
const isPlainCell = (source: string): boolean => isPlain(source, (name) => kinds.get(name));

it.each(["1 + 1", "2 * (3.5 - 1) % 4;", "count", " Ledger\n"])(
  "isPlain lets %j skip the type check",
  (source) => {
    expect(isPlainCell(source)).toBe(true);
  },
);

it.each([
  ["a name that may not be a value", "Row"],
  ["a const enum on its own", "Color"],
  ["an import that may be a type", "maybeType"],
  ["a name that nobody declared", "other"],
  ["arithmetic on a variable", "count * 2"],
  ["a property", "count.size"],
  ["a call", "count()"],
  ["a compiler directive", "// @ts-expect-error\n1"],
  ["a legacy octal literal", "010"],
  ["a syntax error", "1 +"],
  ["two statements", "1\n2"],
  ["an empty cell", ""],
])("isPlain requires a type check for %s", (_, source) => {
  expect(isPlainCell(source)).toBe(false);
});

it.each([
  ["f(¦x)", false],
  ["function f() { return ¦x }", true],
  ["const f = () => ¦x", true],
  ["class A { m() { ¦x } }", true],
  ["class A { field = ¦x }", true],
  ["class A { static field = ¦x }", false],
  ["class A { static { ¦x } }", false],
  ["class A extends ¦x {}", false],
  ["(() => ¦x)()", false],
  ["await (async function () { ¦x })()", false],
  ["new (class { constructor() { ¦x } })()", true],
  ["(() => () => ¦x)()", true],
  ["const f = (a: ¦T) => a", false],
  ["function f() { const a: ¦T = 1 }", false],
  ["if (true) { ¦x }", false],
])("findDeferredCode treats the marked position in %s as deferred: %s", (marked, expected) => {
  const offset = marked.indexOf("¦");
  expect(findDeferredCode(marked.replace("¦", ""))(offset)).toBe(expected);
});
