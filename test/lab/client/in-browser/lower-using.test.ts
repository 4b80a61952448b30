import { parse } from "acorn";
import { expect, test } from "vitest";
import { lowerUsing } from "../../../../src/lab/client/in-browser/kernel/lower-using.ts";

const prelude = `const open = (name, fails) => ({
  name,
  [Symbol.dispose]() { log("close " + name); if (fails) throw name; },
  async [Symbol.asyncDispose]() { await null; log("close later " + name); if (fails) throw name; },
});`;

const describeError = (error: unknown): unknown =>
  error instanceof SuppressedError
    ? [describeError(error.error), describeError(error.suppressed)]
    : error instanceof Error
      ? error.name
      : error;

/** What a program logs, and how it ends. */
async function behaviourOf(code: string): Promise<readonly unknown[]> {
  const events: unknown[] = [];
  // oxlint-disable-next-line no-eval -- the programs below are the subject of the test.
  const run = (0, eval)(code) as (log: (event: unknown) => void) => Promise<unknown>;
  events.push(await run((event) => events.push(event)).catch((error) => ({ thrown: describeError(error) })));
  return events;
}

test.for([
  `{ using a = open("a"), b = open("b"); log(a.name + b.name) } log("after")`,
  `using a = open("a"); await using b = open("b"), c = null; return b.name`,
  `await using a = { [Symbol.dispose]: () => log("sync") }`,
  `using a = open("a", true), b = open("b", true); throw "body"`,
  `await using a = open("a", true), b = open("b", true); throw undefined`,
  `using a = open("a"), b = 5; log("not reached")`,
  `using a = open("a"); a = null`,
  `{using a=open("a");{using b=open("b")}}`,
  `const f = () => { using a = (log("first"), open("a")); return g(); function g() { return 1 } }; return f()`,
  `for (using a of [open("a"), open("b")]) log(a.name)`,
  `for (await using a of [open("a"), open("b")]) { using b = open("inner"); continue }`,
  `for (using a of [open("a")]) for (using b of [open("b")]) log(a.name + b.name)`,
  `let n = 0; outer: for (using a = open("a"); n < 2; n++) { log(n); continue outer } log("after")`,
  `class A { static { using a = open("a"); log("static") } }`,
  `function* g() { using a = open("a"); yield 1; yield 2 } for (const n of g()) break; log("after")`,
])("lowerUsing's output behaves like V8's native `using`: %s", async (body) => {
  const code = `(async (log) => {\n${prelude}\n${body}\n})`;
  const lowered = lowerUsing(code).code;
  expect(() => parse(lowered, { ecmaVersion: 2024 })).not.toThrow();
  expect(lowered.split("\n")).toHaveLength(code.split("\n").length);
  expect(await behaviourOf(lowered)).toEqual(await behaviourOf(code));
});
