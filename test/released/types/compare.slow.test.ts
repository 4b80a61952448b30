import { expect, it } from "vitest";
import { breaksBetween } from "./compare.ts";

/** Each example declares X before and after a change. */
type Examples = Readonly<Record<string, readonly [before: string, after: string]>>;

/** A generic type that the compiler cannot evaluate until it knows P. */
const keysOfType = (field: string, condition = "P[Key] extends Field"): string => `type Field = ${field};
export type Only<P> = { [Key in keyof P as ${condition} ? Key : never]: P[Key] };
export interface X<P> { a: Only<P> }`;

/** The examples in which the comparison finds a break. */
function broken(examples: Examples): readonly string[] {
  const side = (nth: 0 | 1) => ({
    entryPoints: Object.fromEntries(Object.keys(examples).map((name, file) => [name, `${file}.d.ts`])),
    files: Object.fromEntries(
      Object.values(examples).map((texts, file) => [`${file}.d.ts`, `export ${texts[nth]}`]),
    ),
  });
  const found = new Set(breaksBetween(side(0), side(1)).map(({ entryPoint }) => entryPoint));
  return Object.keys(examples).filter((name) => found.has(name));
}

it("the API type comparison reports each change that stops a program from compiling", () => {
  const examples: Examples = {
    renamed: ["type X = 1;", "type Y = 1;"],
    "a class becomes an interface": ["declare class X {}", "interface X {}"],
    "a required field is added": ["interface X { a: 1 }", "interface X { a: 1; b: 1 }"],
    "a field becomes optional": ["interface X { a: 1 }", "interface X { a?: 1 }"],
    "an optional field is removed": ["interface X { a: 1; b?: 1 }", "interface X { a: 1 }"],
    "an optional field is removed from a member of a union in a list": [
      "type X = ({ kind: 'a'; c?: 1 } | { kind: 'b'; c?: 1 })[];",
      "type X = ({ kind: 'a'; c?: 1 } | { kind: 'b' })[];",
    ],
    "a union gains a value": ["type X = 1 | 2;", "type X = 1 | 2 | 3;"],
    "a union loses a value": ["type X = 1 | 2;", "type X = 1;"],
    "a generic field changes": [
      "interface X<T extends { a: 1; b: 2 }> { c: T['a'] }",
      "interface X<T extends { a: 1; b: 2 }> { c: T['b'] }",
    ],
    "a condition changes": [keysOfType("1"), keysOfType("1", "Field extends P[Key]")],
    "a type to which a condition refers changes": [keysOfType("1"), keysOfType("2")],
    "a parameter is narrowed": ["declare function X(a: number): void;", "declare function X(a: 1): void;"],
    "a parameter of a method is narrowed": [
      "declare class X { m(a: number): void; }",
      "declare class X { m(a: 1): void; }",
    ],
    "a required parameter is added": ["declare function X(): void;", "declare function X(a: 1): void;"],
    "the last parameter is removed": [
      "declare function X(a: 1, b?: 1): void;",
      "declare function X(a: 1): void;",
    ],
    "an option is removed": [
      "declare function X(o: { a?: 1; b?: 1 }): void;",
      "declare function X(o: { a?: 1 }): void;",
    ],
    "a result is widened": ["declare function X(): number;", "declare function X(): number | null;"],
    "a constructor needs more": [
      "declare class X { constructor(); }",
      "declare class X { constructor(a: 1); }",
    ],
  };
  expect(broken(examples)).toEqual(Object.keys(examples));
});

it("the API type comparison accepts backward-compatible additions", () => {
  expect(
    broken({
      "an optional field": ["interface X { a: 1 }", "interface X { a: 1; b?: 1 }"],
      "an optional parameter": ["declare function X(): void;", "declare function X(a?: 1): void;"],
      "a type beside an unchanged condition": [keysOfType("1"), `${keysOfType("1")}\nexport type Y = 1;`],
      "a wider parameter": ["declare function X(a: 1): void;", "declare function X(a: number): void;"],
      "a field of a result": ["declare function X(): { a: 1 };", "declare function X(): { a: 1; b: 1 };"],
      "a new name with an alias": [
        "interface X<T> { a: T }",
        "interface Y<T> { a: T }\nexport type X<T> = Y<T>;",
      ],
      "members of a class": [
        "declare class X {\n#private;\na: 1; }",
        "declare class X {\n#private;\na: 1; b(): 1; }",
      ],
    }),
  ).toEqual([]);
});
