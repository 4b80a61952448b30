import { expect, it } from "vitest";
import { breaksCalls } from "../../../src/lab/shared/signatures.ts";

it.each([
  ["a new required parameter", "function f(a) {}", "function f(a, b: number) {}"],
  ["a new first parameter", "function f(rule: Rule) {}", "function f(sites: Sites, rule = majority) {}"],
  ["a removed first parameter", "const f = (sites, rule) => 1", "const f = (rule) => 1"],
  ["swapped parameters", "const f = async (a, b) => 1", "function f<T>(b: T, a: T) {}"],
  ["a lost default", "const f = (a = 1) => a", "const f = a => a"],
  ["a parameter after a pattern", "function f({ a, b }: Write) {}", "function f({ a, b }: Write, sites) {}"],
])("%s breaks the calls of a function", (_, before, now) => {
  expect(breaksCalls(before, now)).toBe(true);
});

it.each([
  ["a renamed parameter", "function f(n) {}", "function f(count) {}"],
  ["optional parameters", "function f(a) {}", "function f(a, b?: number, c = (x, y) => 1, ...rest) {}"],
  ["a new default", "const f = (a, b) => 1", "const f = (a, b = 2) => 1"],
  ["another type of callback", "function f(g: (a: A) => void) {}", "function f(g: (b: B, a: A) => void) {}"],
  ["a value that is no function", "const f = list.map((a) => 1)", "const f = list.map((a, b) => 1)"],
  ["a missing declaration", "function f(a) {}", ""],
])("%s breaks none", (_, before, now) => {
  expect(breaksCalls(before, now)).toBe(false);
});
