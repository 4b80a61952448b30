import { expect, it } from "vitest";
import { usesLegacyDecorators } from "../../../src/kernel/language/decorators.ts";

it.each([
  ["function d(target, key, descriptor) {}", true],
  ["const d = (options) => (target: object, member: string) => {}", true],
  ["const d: MethodDecorator = (a, b) => {}", true],
  [`import { d } from "a-package"`, true],
  ["function d(method, c: ClassMethodDecoratorContext) { log(method, name) }", false],
  ["function d(method, context) { const { name } = context; log(method, name) }", false],
  ["function d(method, { name }) { log(method, name) }", false],
  ["function other(target, key) {} function d(method) {}", false],
])("usesLegacyDecorators for %s is %s", (definition, isLegacy) => {
  const use = "class A { @d go() {} }";
  expect(usesLegacyDecorators(`${definition}\n${use}`, import.meta.dirname)).toBe(isLegacy);
  expect(usesLegacyDecorators(use, import.meta.dirname, () => definition)).toBe(isLegacy);
  expect(usesLegacyDecorators(`${definition} // @d`, import.meta.dirname)).toBeUndefined();
});
