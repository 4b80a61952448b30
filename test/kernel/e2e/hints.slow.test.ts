import { expect, it } from "vitest";
import { causedBy, checkersOf, printed, sharedSession } from "./session.ts";

/** Types as they are treated without any setting: a cell runs at once, and a line of advice follows. */
const session = sharedSession({ env: { PAXOSLAB_KERNEL_TYPES: "hint" } });
const { run, resultOf, errorOf, write } = session;

interface Exploring {
  readonly cell: string;
  readonly result?: string;
  /** How the cell fails when it runs. */
  readonly error?: string;
  /** The line about types. */
  readonly hint?: string;
}

/** Ordinary cells of people who look at data. Each one is right, or runs anyway. */
const exploring: readonly Exploring[] = [
  {
    cell: "function mean(xs) { return xs.reduce((a, b) => a + b, 0) / xs.length; }\nmean([1, 2, 3])",
    result: "2",
  },
  {
    cell: 'const users = [{ id: 1, nick: "a" }, { id: 2 }];\nusers.map(u => u.nick.toUpperCase())',
    error: "TypeError: Cannot read properties of undefined (reading 'toUpperCase')",
    hint: "Line 2: `u.nick` may be undefined: write `?.` after it to allow that, or `!.` if it never is.",
  },
  {
    cell: 'const words = "to be or not to be".split(" ");\nwords.reduce((acc, w) => { acc[w] = (acc[w] || 0) + 1; return acc; }, {})',
    result: "{ to: 2, be: 2, or: 1, not: 1 }",
    hint: "Line 2: `acc` starts as an empty object; initialise it with `{} as Record<string, number>`.",
  },
  {
    cell: "const tally = {};\nfor (const w of words) tally[w] = (tally[w] ?? 0) + 1;\ntally.to",
    result: "2",
    hint: "Line 2: `tally` starts as an empty object; initialise it with `{} as Record<string, number>`. (1 more: %types warn shows all)",
  },
  {
    cell: "Object.entries(tally).sort((a, b) => b[1] - a[1])[0]",
    result: "[ 'to', 2 ]",
    hint: "Line 1: TypeScript does not know what `b[1]` is; `(b[1] as any)` leaves it unchecked.",
  },
  {
    cell: 'const start = new Date("2024-01-01"), end = new Date("2024-03-01");\n(end - start) / 86400000',
    result: "60",
    hint: "Line 2: To calculate with `end`, write `Number(end)`.",
  },
  {
    cell: 'const prices = new Map([["tea", 3], ["milk", 2]]);\nprices.get("tea") * 2',
    result: "6",
    hint: 'Line 2: `prices.get("tea")` may be undefined: write `!` after it if it never is.',
  },
  {
    cell: 'const m = "order 42".match(/order (?<id>\\d+)/);\nm.groups.id',
    result: "'42'",
    hint: "Line 2: `m` may be null: write `?.` after it to allow that, or `!.` if it never is.",
  },
  { cell: "let x = 5; x", result: "5" },
  {
    cell: 'x = "five"',
    result: "'five'",
    hint: "Line 1: TypeScript expects a value of type number here, not string.",
  },
  { cell: "const out = [];\nfor (let i = 0; i < 3; i++) out.push({ i });\nout.length", result: "3" },
  {
    cell: 'const config = {};\nconfig.url = "http://x"; config.n = 3;\nconfig',
    result: "{ url: 'http://x', n: 3 }",
    hint: "Line 2: `config` starts as an empty object; initialise it with `{} as Record<string, any>`.",
  },
  {
    cell: "const row = { a: 1, b: 2 };\nfor (const k in row) console.log(row[k]);",
    hint: "Line 2: TypeScript does not know whether `row` has this key; it accepts `row[k as keyof typeof row]`.",
  },
  {
    cell: "class Point { constructor(x) { this.x = x; } }\nnew Point(3).x",
    result: "3",
    hint: "Line 1: The class does not declare `x`; add the line `x;` to it.",
  },
  { cell: "globalThis.shared = 3", result: "3" },
  { cell: "shared + 1", result: "4", hint: "Line 1: No cell declares `shared`." },
  {
    cell: "const later = Promise.resolve([1]);\nlater.length",
    hint: "Line 2: This is a promise; write `await` in front of it.",
  },
  {
    cell: "users.map(({ id }) => id).lenght",
    hint: "Line 1: There is no `lenght` here. Did you mean `length`?",
  },
  {
    cell: "parseInt(3.7)",
    result: "3",
    hint: "Line 1: TypeScript expects a value of type string here, and `3.7` is of type number.",
  },
  {
    cell: "mean()",
    error: "TypeError: Cannot read properties of undefined (reading 'reduce')",
    hint: "Line 1: Expected 1 arguments, but got 0.",
  },
];

it("by default, a cell with type errors runs and gets a one-line hint afterwards", async () => {
  const heard = session.listen();
  const hintOf = (id: unknown): string => printed(causedBy(id, heard), "stderr");
  const ids: unknown[] = [];
  for (const { cell, result, error } of exploring) {
    const ran = await run(cell, { stopOnError: false });
    expect({ cell, result: ran.result, error: ran.error, stderr: ran.stderr }).toEqual({
      cell,
      result,
      error,
      stderr: "",
    });
    ids.push(ran.messages[0]?.parent_header.msg_id);
  }
  // They come in the order of the cells.
  await expect.poll(() => hintOf(ids.at(-1))).not.toBe("");
  expect(ids.map((id, index) => [exploring[index]?.cell, hintOf(id)])).toEqual(
    exploring.map(({ cell, hint }) => [cell, hint === undefined ? "" : `${hint}\n`]),
  );
});

it("a cell with an undefined name, a syntax error or a bad import is not run at all", async () => {
  await run("const members = 5");
  for (const [cell, error] of [
    ['console.log("ran"); membres + 1', "ReferenceError: membres is not defined. Did you mean members?"],
    ['console.log("ran"); const a = ;', "SyntaxError: Unexpected token"],
    ['console.log("ran");\nimport { a } from "./nowhere.ts"', "Error: Cannot find module './nowhere.ts'."],
    [
      'import { readFil } from "node:fs"; console.log("ran", readFil)',
      'SyntaxError: The module "node:fs" does not provide an export named "readFil". Did you mean "readFile"?',
    ],
  ] as const) {
    expect(await run(cell)).toMatchObject({ error, stdout: "" });
  }
  expect(await errorOf('import x from "no-such-package"')).toMatchInlineSnapshot(
    `"Error: Cannot find package 'no-such-package'; to install it, run: npm install no-such-package (in a cell: %npm install no-such-package)"`,
  );
});

it("the error for a missing name says that its cell was not run", async () => {
  const refused = await run("const evening = mornin; const night = 1");
  const cell = `In [${refused.reply.execution_count}]`;
  expect(await errorOf("night + 1")).toBe(`ReferenceError: ${cell} defines \`night\`, but was not run.`);
  const failed = await run("const early = 1; throw new Error('stop'); const late = 2");
  expect(await resultOf("early")).toBe("1");
  expect(await errorOf("late")).toBe(
    `ReferenceError: In [${failed.reply.execution_count}] defines \`late\`, but did not get that far.`,
  );
});

it("the kernel explains errors caused by an instance of a redefined class or a missing export", async () => {
  const heard = session.listen();
  const { reply } = await run("class Dog {}");
  await run("const rex = new Dog()");
  await run("class Dog { fetch() {} }");
  await run("rex.fetch()");
  const hint = `Line 1: \`rex\` is an instance of the \`Dog\` from In [${reply.execution_count}], which has no \`fetch\`; create it again.\n`;
  await expect.poll(() => heard.map(({ content }) => content["text"])).toContain(hint);
  await write({ "shapes.ts": "export interface Shape {}\nfunction area() {}" });
  expect(
    await errorOf(`import { Shape } from "./shapes.ts"; import { nope } from "node:fs"`),
  ).toBeUndefined();
  expect(await errorOf(`import { area } from "./shapes.ts"`)).toMatchInlineSnapshot(
    `"SyntaxError: The module "./shapes.ts" does not provide an export named "area"."`,
  );
  expect(await errorOf("nope()")).toMatchInlineSnapshot(
    `"SyntaxError: The module "node:fs" does not provide an export named "nope"."`,
  );
  await run("const nope = 1");
  expect(await resultOf("nope")).toBe("1");
});

it("a global that is defined at run time is not rejected as an undefined name", async () => {
  await run("function connect() { globalThis.database = 'ready'; }");
  expect(await resultOf("connect(); database")).toBe("'ready'");
  expect(await resultOf("typeof Bun === 'undefined' ? 'Node' : Bun.version")).toBe("'Node'");
});

it("cells still run after the type checker is killed, and the kernel reports that it stopped", async () => {
  const { kernel } = session;
  await run("const kept: number = 1");
  await expect.poll(() => checkersOf(kernel.pid).length).toBe(1);
  const heard = session.listen();
  for (const pid of checkersOf(kernel.pid)) process.kill(pid, "SIGKILL");
  expect(await resultOf("kept.length")).toBeUndefined();
  await expect
    .poll(() => printed(heard))
    .toContain("The type checker has stopped: it was terminated by SIGKILL.");
});
