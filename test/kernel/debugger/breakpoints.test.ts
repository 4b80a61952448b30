import { expect, it } from "vitest";
import { versionedUrlPattern } from "../../../src/kernel/debugger/breakpoints.ts";
import { compileCondition, matchesHitCondition } from "../../../src/kernel/debugger/condition.ts";
import { DebugRequestError } from "../../../src/kernel/debugger/dap.ts";
import { cellPaths, pathOfCell } from "../../../src/kernel/debugger/scripts.ts";

/** What a condition comes to in a frame with these variables; what it prints is the second part. */
function evaluate(condition: string | undefined, variables: Readonly<Record<string, unknown>>): unknown[] {
  const printed: unknown[] = [];
  const console = { log: (...parts: readonly unknown[]) => printed.push(parts) };
  const names = Object.keys(variables);
  // oxlint-disable-next-line typescript/no-implied-eval -- V8 evaluates conditions from text, and so must this.
  const run = new Function("console", ...names, `return ${condition}`) as (...values: unknown[]) => unknown;
  return [run(console, ...Object.values(variables)), ...printed];
}

it("compileCondition accepts TypeScript and ignores a blank condition", () => {
  expect(evaluate(compileCondition({ line: 1, condition: "(n as number) > 2 // enough" }), { n: 3 })).toEqual(
    [true],
  );
  expect(compileCondition({ line: 1, condition: "  " })).toBeUndefined();
});

it("a logpoint prints and never pauses", () => {
  const logpoint = compileCondition({ line: 1, logMessage: "n is {n}, half of {n * 2}: 100%" });
  expect(evaluate(logpoint, { n: 3 })).toEqual([false, ["n is %s, half of %s: 100%%", 3, 6]]);
});

it("a conditional logpoint prints only when its condition holds", () => {
  const logpoint = compileCondition({ line: 1, condition: "n > 2", logMessage: "big" });
  expect(evaluate(logpoint, { n: 3 })).toEqual([false, ["big"]]);
  expect(evaluate(logpoint, { n: 1 })).toEqual([false]);
});

it("compileCondition rejects code that is not an expression", () => {
  expect(() => compileCondition({ line: 1, condition: "n ==" })).toThrow(DebugRequestError);
  expect(() => compileCondition({ line: 1, condition: "const n = 1" })).toThrow(DebugRequestError);
  expect(() => compileCondition({ line: 1, logMessage: "{)}" })).toThrow(DebugRequestError);
});

it.each([
  ["3", [3]],
  ["== 3", [3]],
  [">= 5", [5, 6]],
  ["> 5", [6]],
  ["<2", [1]],
  ["<= 2", [1, 2]],
  ["% 2", [2, 4, 6]],
])("the hit condition %j holds at hits %j", (condition, wanted) => {
  expect([1, 2, 3, 4, 5, 6].filter((hits) => matchesHitCondition(condition, hits))).toEqual(wanted);
});

/** What ipykernel's murmur2_x86 and JupyterLab's murmur2 make of them with the same seed. */
it.each([
  ["", 3_990_065_800],
  ["a", 2_167_009_006],
  ["ab", 2_805_137_849],
  ["abc", 3_350_977_461],
  ["abcd", 804_720_481],
  ["x = 1", 3_427_300_630],
  ["const s = 'Grüße 🦊';\n", 4_287_672_137],
])("pathOfCell(%j) uses the same hash as other Jupyter software", (code, hash) => {
  expect(pathOfCell(code)).toBe(`${cellPaths.tmpFilePrefix}${hash}.ts`);
});

it.each([
  ["file:///c:/course/own.ts", "file:///C:/course/own.ts", true],
  ["file:///C:/course/own.ts", "file:///c:/course/own.ts?v=2", true],
  ["file:///C:/course/own.ts", "file:///D:/course/own.ts", false],
  ["file:///home/a/own.ts", "file:///home/a/own.ts?v=1", true],
  ["file:///home/a/own.ts", "file:///home/a/own_ts", false],
])("versionedUrlPattern of %s matches %s: %s", (asked, loaded, holds) => {
  expect(new RegExp(versionedUrlPattern(asked)).test(loaded)).toBe(holds);
});
