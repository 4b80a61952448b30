import { expect, it } from "vitest";
import { typed } from "../../support/typed.ts";
import { checkersOf, newSession, sharedSession } from "./session.ts";

const { run, resultOf, errorOf } = sharedSession({ env: typed });

it("a type error is reported with its location, and the cell does not run", async () => {
  const { error, traceback, stdout, reply } = await run(
    'console.log("ran");\nconst limit: number = "many";\nlimit.nonsense',
  );
  expect(stdout).toBe("");
  expect(error).toBe("TypeScriptError: Type 'string' is not assignable to type 'number'. (and 1 more)");
  const cell = `In [${reply.execution_count}]`;
  expect(traceback).toContain(`${cell}:2:7 TS2322: Type 'string' is not assignable to type 'number'.`);
  expect(traceback).toContain('> 2 | const limit: number = "many";\n    |       ^');
  expect(traceback).toContain(`${cell}:3:7 TS2339`);
  expect(traceback).toContain("2 type errors: the cell was not run.");
  expect(reply).toMatchObject({ status: "error", ename: "TypeScriptError" });
});

it("types carry over to later cells, and a rejected cell declares nothing", async () => {
  await run("import { join } from 'node:path'\nlet where = 'here'; interface Place { name: string }");
  expect(await resultOf("const p: Place = { name: join(where) }; p.name")).toBe("'here'");
  expect(await errorOf("where = 5")).toContain("Type 'number' is not assignable to type 'string'.");
  expect((await run("const steps: number = join('a')")).reply.status).toBe("error");
  expect(await errorOf("steps")).toBe("TypeScriptError: Cannot find name 'steps'.");
});

it("a declaration made before a cell threw is usable in later cells", async () => {
  expect(await errorOf("const before: string = 'kept'; throw new Error('stop'); const after = 1;")).toBe(
    "Error: stop",
  );
  expect(await resultOf("before.length")).toBe("4");
});

it("a rerun cell may change the types of its declarations", async () => {
  for (const value of ["1", "2", "'text'"]) {
    const cell = `interface I { v: typeof x }; const x = ${value}; class A { private i: I = { v: x } }`;
    expect(await errorOf(cell)).toBeUndefined();
  }
  expect(await resultOf("x.length")).toBe("4");
});

it("a function that calls one from a later cell gets only a warning", async () => {
  const early = await run("function isEven(n: number): boolean { return n === 0 || isOdd(n - 1) }");
  expect(early.error).toBeUndefined();
  expect(early.stderr).toContain("Cannot find name 'isOdd'.");
  await run("function isOdd(n: number): boolean { return n !== 0 && isEven(n - 1) }");
  expect(await resultOf("isEven(10)")).toBe("true");
});

it("%types sets the type-checking mode for its own cell and later ones", async () => {
  const wrong = "const n: number = 'one'; console.log(n)";
  const warned = await run(`%types warn\n${wrong}`);
  expect(warned.stdout).toBe("one\n");
  expect(warned.stderr).toContain(`In [${warned.reply.execution_count}]:2:7 TS2322`);
  expect((await run(wrong)).stdout).toBe("one\n");
  expect((await run("%types off")).reply.status).toBe("ok");
  expect(await run(wrong)).toMatchObject({ stdout: "one\n", stderr: "" });
  expect((await run("%types")).stdout).toBe("%types off\n");
  expect(await errorOf(`%types error\n${wrong}`)).toContain("TypeScriptError");
  expect(await errorOf("%types maybe")).toMatchInlineSnapshot(
    `"MagicError: %types takes one of hint, error, warn, off, not "maybe"."`,
  );
});

it("PAXOSLAB_KERNEL_TYPES sets the initial type-checking mode", async () => {
  const { run } = await newSession({ env: { PAXOSLAB_KERNEL_TYPES: "off" } });
  expect((await run("const n: number = 'one'; n")).result).toBe("'one'");
});

it("a silent execute_request runs despite type errors", async () => {
  expect((await run("const hidden: number = 'one'", { silent: true })).reply.status).toBe("ok");
  expect(await resultOf("hidden")).toBe("'one'");
});

it("changes to tsconfig.json apply from the next cell on", async () => {
  const { run, write } = await newSession({ env: typed });
  const cell = "function f(x) { return x }; const n: number = null; n";
  expect((await run(cell)).error).toContain("Type 'null' is not assignable");
  await write({ "tsconfig.json": '{ "compilerOptions": { "strict": false, "noLib": true } }' });
  expect((await run(cell)).result).toBe("null");
  await write({ "tsconfig.json": '{ "compilerOptions": { "strict": true } } // at last' });
  expect((await run(cell)).error).toContain("implicitly has an 'any' type");
});

it("the type checker forgets declarations when the cell process exits", async () => {
  await run("const gone = 1");
  await run("process.exit(0)");
  expect(await errorOf("gone")).toBe("TypeScriptError: Cannot find name 'gone'.");
});

it("the kernel keeps running cells when its type checker is killed, and restarts the checker", async () => {
  const { run, kernel } = await newSession({ env: typed });
  await run("const n: number = 1");
  for (let time = 0; time < 3; time += 1) {
    for (const pid of checkersOf(kernel.pid)) process.kill(pid, "SIGKILL");
    // Either it is back already, or this cell runs unchecked and says so.
    const { result, stderr } = await run("n * 1");
    expect(result).toBe("1");
    expect(stderr).toMatch(/^(The type checker has stopped: it was terminated by SIGKILL\.\n)?$/);
    expect((await run("n.length")).error).toContain("Property 'length' does not exist");
  }
});
