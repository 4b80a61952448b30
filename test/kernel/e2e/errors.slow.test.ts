import { expect, it } from "vitest";
import { causedBy, printed, sharedSession, type Ran } from "./session.ts";

const session = sharedSession();
const { run, resultOf, errorOf, write } = session;

const framesOf = ({ traceback }: Ran): readonly string[] =>
  traceback.split("\n").filter((line) => line.startsWith("    at "));

/** How tracebacks call the cell. */
const labelOf = ({ reply }: Ran): string => `In [${reply.execution_count}]`;

it("a traceback gives the cell, source line and column, and omits the kernel's frames", async () => {
  const ran = await run(
    `interface Shape { sides: number }\n\nfunction fail(shape: Shape): never {\n  throw new RangeError("bad " + shape.sides);\n}\nfail({ sides: 3 });`,
  );
  expect(ran.error).toBe("RangeError: bad 3");
  expect(ran.reply).toMatchObject({ status: "error", ename: "RangeError", evalue: "bad 3" });
  expect(ran.traceback).toContain(`> 4 |   throw new RangeError("bad " + shape.sides);`);
  expect(framesOf(ran)).toEqual([`    at fail (${labelOf(ran)}:4:9)`, `    at ${labelOf(ran)}:6:1`]);
});

it("an error in a function from an earlier cell shows that cell's source", async () => {
  const first = await run("class Odd extends Error {}\nfunction odd() {\n  throw new Odd('one');\n}");
  const ran = await run("\n  odd()");
  expect(ran.error).toBe("Odd: one");
  expect(ran.traceback).toContain("> 3 |   throw new Odd('one');");
  expect(framesOf(ran)).toEqual([`    at odd (${labelOf(first)}:3:9)`, `    at ${labelOf(ran)}:2:3`]);
  const later = await run("await (async () => { await null;\n odd() })()");
  expect(framesOf(later)).toEqual([
    `    at odd (${labelOf(first)}:3:9)`,
    `    at ${labelOf(later)}:2:2`,
    `    at async ${labelOf(later)}:1:1`,
  ]);
});

it("an error in a local module gives its file and source line, even if it was compiled", async () => {
  await write({
    "plain.ts": "export function fail(): never {\n  throw new Error('in');\n}",
    "more.ts": "enum E { A }\n\nexport const more = () => {\n  throw new Error('in ' + E.A);\n}",
  });
  const plain = await run(`import { fail } from "./plain.ts";\nfail();`);
  expect(framesOf(plain)).toEqual(["    at fail (plain.ts:2:9)", `    at ${labelOf(plain)}:2:1`]);
  const more = await run(`import { more } from "./more.ts";\nmore();`);
  expect(framesOf(more)).toEqual(["    at more (more.ts:4:9)", `    at ${labelOf(more)}:2:1`]);
  await write({
    "old one.cjs": "\n\n\n\n\nexports.old = function old() { try { throw new Error('in') } finally { 1 } }",
  });
  const old = await run(`require("./old one.cjs").old()`);
  expect(framesOf(old)[0]).toMatch(/old \(old one\.cjs:6:44\)$/);
});

it("a traceback shows causes and the errors of an AggregateError with their locations", async () => {
  const caused = await run("throw new Error('outer', {\n  cause: new TypeError('inner') })");
  expect(caused.traceback).toMatch(/\[cause\]: TypeError: inner\n +at In \[\d+\]:2:10/);
  const several = await run(
    "await Promise.any([Promise.reject(new Error('p1')),\n Promise.reject(new Error('p2'))])",
  );
  expect(several.error).toBe("AggregateError: All promises were rejected");
  expect(several.traceback).toMatch(/\[errors\]: \[\n +Error: p1\n +at In \[\d+\]:1:35,\n +Error: p2/);
});

it.each([
  ["throw { code: 7 }", "Thrown: { code: 7 }"],
  ["throw 'text'", "Thrown: 'text'"],
  ["throw null", "Thrown: null"],
  ["throw undefined", "Thrown: undefined"],
  ["await Promise.reject(new TypeError('no'))", "TypeError: no"],
  [
    "throw { name: 1, message: 2, get stack() { throw 'its own' } }",
    "Thrown: The thrown value cannot be shown, because inspecting it throws its own.",
  ],
  ["const f = () => f(); f()", "RangeError: Maximum call stack size exceeded"],
])("the kernel reports any thrown value: %s", async (code, error) => {
  expect(await errorOf(code)).toBe(error);
});

it("a syntax error is shown and nothing of the cell runs", async () => {
  const { error, traceback, stdout } = await run("console.log('ran');\nconst = 4;");
  expect(error).toMatch(/^SyntaxError: /);
  expect(traceback).toContain("> 2 | const = 4;");
  expect(stdout).toBe("");
});

it("uncaught errors are shown in the cell that caused them, and are not fatal", async () => {
  const { kernel } = session;
  const heard = session.listen();
  await run("let kept = 1");
  const timer = kernel.execute("setTimeout(() => {\n  throw new Error('in a timer') }, 20)");
  const promise = kernel.execute("void Promise.reject(new Error('in a promise'))");
  await Promise.all([timer.reply, promise.reply]);
  const textBy = (id: string): string => printed(causedBy(id, heard), "stderr");
  await expect
    .poll(() => textBy(timer.id))
    .toMatch(/Uncaught Error: in a timer\n {4}at Timeout\.<anonymous> \(In \[\d+\]:2:9\)/);
  expect(textBy(promise.id)).toContain("Uncaught Error: in a promise");
  expect(await resultOf("kept")).toBe("1");
});
