import { expect, it } from "vitest";
import { asFunction } from "../../../src/kernel/language/as-function.ts";

it.each([
  ['import { a } from "b";\nconst c: number = a // why\nc + 1;', "const c: number = a;\nreturn (c + 1)"],
  ["export const नाम = 1;\nexport { नाम };\nif (नाम) f()", "const नाम = 1;;\nif (नाम) f()"],
])("asFunction wraps %j", (source, body) => {
  expect(asFunction(source)).toBe(`async () => {\n${body}\n}`);
});

it("asFunction refuses a cell with a magic", () => {
  expect(asFunction("%time f()")).toBeNull();
});
