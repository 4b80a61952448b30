import { stripTypeScriptTypes } from "node:module";
import { runInNewContext } from "node:vm";
import { expect, test } from "vitest";
import { withoutPrivateNames } from "../../../src/kernel/language/private-names.ts";

const run = (source: string): string => JSON.stringify(runInNewContext(stripTypeScriptTypes(source)));

test.each([
  ["a field", "class A { readonly #n: number = 1; get() { return this.#n; } } new A().get()"],
  [
    "methods",
    "class A { static #one = 1; get #two() { return 2; } #sum() { return A.#one + this.#two; } get() { return this.#sum(); } } new A().get()",
  ],
  [
    "a chain",
    "class A { #next: A | null = null; #n = 1; get() { return [this.#next?.#n ?? 0, (this) /* a. */\n .#n++, this.#n]; } } new A().get()",
  ],
  [
    "a brand check",
    "class A { #n = 1; static has(x: object) { return #n in x; } } [A.has(new A()), A.has({})]",
  ],
  [
    "one name in two classes",
    "class A { #n = 1; a() { return this.#n; } } class B extends A { #n = 2; b() { return [this.a(), this.#n]; } } new B().b()",
  ],
  [
    "a nested class",
    "class A { #n = 1; get() { const a = this; return new (class extends Object { #m = 2; sum = a.#n + this.#m; })().sum; } } new A().get()",
  ],
  ["a string", "class A { #n = 'é.#n'; get() { return `${this.#n}.#n`; } } new A().get()"],
])("code with %s does the same, on the same lines", (_, source) => {
  const rewritten = withoutPrivateNames(source, "ts");
  expect(rewritten).toContain('"#');
  expect(run(rewritten)).toBe(run(source));
  expect(rewritten.split("\n")).toHaveLength(source.split("\n").length);
});

test("the fields become visible", () => {
  expect(run(withoutPrivateNames("class A { #n = 1; } new A()", "ts"))).toBe('{"#n":1}');
});
