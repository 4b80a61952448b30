import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, describe, expect, it } from "vitest";
import { ownSpec } from "../../../src/notebook/kernel/client/index.ts";
import { typed } from "../typed.ts";
import { newSession, printed, sharedSession, type Ran, type Session } from "./session.ts";

const message = "Interrupted: The cell was interrupted.";

/** Longer than the grace of every step but the last, which ends the process. In milliseconds. */
const soon = 3_000;

/** Stops the cell when it has begun, and has had the time to get to where it stays. */
async function interrupted({ run, kernel }: Session, code: string, limitMs = soon): Promise<Ran> {
  const begun = Promise.withResolvers<void>();
  const stop = kernel.onMessage((_, { content }) => {
    if (String(content["text"]).startsWith("begun")) begun.resolve();
  });
  const ran = run(`console.log("begun"); ${code}`);
  await begun.promise;
  stop();
  await sleep(60);
  const start = performance.now();
  await kernel.interrupt();
  const result = await ran;
  expect(performance.now() - start).toBeLessThan(limitMs);
  return result;
}

describe("stops, and variables are kept", () => {
  const session = sharedSession();
  const { run, resultOf } = session;

  beforeAll(async () => {
    await run(
      "let kept = 'still here'; import tp from 'node:timers/promises'; import fsp from 'node:fs/promises'; import { execFileSync } from 'node:child_process';",
    );
  });

  it.each([
    ["a loop", "while (true) {}"],
    ["a loop after an await", "await null; while (true) {}"],
    ["a loop of awaits", "for (;;) await null"],
    [
      "a loop of an async generator",
      "for await (const x of (async function* () { for (;;) yield 1; })()) x;",
    ],
    ["a loop of timers", "for (;;) await tp.setTimeout(5)"],
    ["a loop of reads", "for (;;) await fsp.stat('/')"],
    ["a loop over an interval", "for await (const x of tp.setInterval(5)) x;"],
    ["a loop in a timer", "setTimeout(() => { while (true) {} }, 20); await new Promise(() => {})"],
    ["a loop in an interval", "setInterval(() => { while (true) {} }, 20); await new Promise(() => {})"],
    ["a loop after a promise", "await Promise.resolve().then(() => { while (true) {} })"],
    [
      "ticks without end",
      "process.nextTick(function f() { process.nextTick(f); }); await new Promise(() => {})",
    ],
    [
      "microtasks without end",
      "queueMicrotask(function f() { queueMicrotask(f); }); await new Promise(() => {})",
    ],
    ["a promise that never settles", "await new Promise(() => {})"],
    ["a loop that catches everything", "while (true) { try { while (true) {} } catch {} finally {} }"],
    ["a loop that V8 optimizes", "let a; while (true) a = new Array(1000)"],
    ["a catastrophic regular expression", "/(a+)+$/.test('a'.repeat(60) + 'b')"],
    ["a flood of prints", "for (;;) console.log('flood')"],
    ["a wait of the thread", "Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)"],
    ["a wait for another process", "execFileSync('sleep', ['60'])"],
  ])("%s", async (_, code) => {
    expect((await interrupted(session, code)).error).toBe(message);
    expect(await resultOf("kept")).toBe("'still here'");
    expect(await resultOf("await new Promise((r) => setTimeout(r, 5, 'timers go on'))")).toBe(
      "'timers go on'",
    );
  });
});

describe("what a stopped cell has left", () => {
  const session = sharedSession();
  const { run, resultOf, write } = session;

  /** What is heard on the streams meanwhile, whoever it is from. */
  async function heardIn(ms: number): Promise<string> {
    const heard = session.listen();
    await run(`await new Promise((resolve) => setTimeout(resolve, ${ms}))`);
    return printed(heard);
  }

  it.each([
    [
      "timers",
      "const next = () => { count++; console.log('tick'); setTimeout(next, 5); }; next(); await new Promise(() => {})",
    ],
    ["intervals", "setInterval(() => { count++; console.log('tick'); }, 5); await new Promise(() => {})"],
    [
      "immediates",
      "const again = () => { count++; setImmediate(again); }; again(); await new Promise(() => {})",
    ],
    ["loops of timers", "for (;;) { count++; await tp.setTimeout(5); console.log('tick'); }"],
    ["loops over intervals", "for await (const _ of tp.setInterval(5)) { count++; console.log('tick'); }"],
    [
      "loops of reads",
      "for (;;) { await fsp.stat('/'); count++; if (count % 100 === 0) console.log('tick'); }",
    ],
    [
      "loops that nobody awaits",
      "void (async () => { for (;;) { await fsp.stat('/'); count++; } })(); await new Promise(() => {})",
    ],
    [
      "errors in timers",
      "count++; setTimeout(() => { throw new Error('late'); }, 300); await new Promise(() => {})",
    ],
  ])("%s: runs no more and prints no more", async (_, code) => {
    await run("let count = 0; import tp from 'node:timers/promises'; import fsp from 'node:fs/promises'");
    expect((await interrupted(session, code)).error).toBe(message);
    const count = Number(await resultOf("count"));
    expect(count).toBeGreaterThan(0);
    expect(await heardIn(250)).toBe("");
    // A loop may have been in the middle of a round.
    expect(Number(await resultOf("count"))).toBeLessThanOrEqual(count + 1);
  });

  it("does not touch what other cells have left", async () => {
    await run(
      "let alive = 0; const beat = setInterval(() => alive++, 5); void (async () => { for (;;) { await tp.setTimeout(5); alive += 1000; } })()",
    );
    expect((await interrupted(session, "await new Promise(() => {})")).error).toBe(message);
    const before = Number(await resultOf("alive"));
    await heardIn(100);
    const after = Number(await resultOf("clearInterval(beat); alive"));
    expect(after - before).toBeGreaterThan(1_000);
    expect((after - before) % 1_000).toBeGreaterThan(0);
  });

  it("does not keep a module from loading that it was waiting for", async () => {
    await write({
      "slow.mjs":
        "while (!globalThis.mayLoad) await new Promise((r) => setTimeout(r, 5)); export const slow = 'loaded';",
    });
    expect((await interrupted(session, "import { slow } from './slow.mjs'")).error).toBe(message);
    await run("globalThis.mayLoad = true");
    expect(await resultOf("import { slow } from './slow.mjs'; slow")).toBe("'loaded'");
  });
});

describe("what a stopped cell cleans up", () => {
  const session = sharedSession();
  const { run, write } = session;

  beforeAll(async () => {
    await write({
      "lock.ts":
        "export async function locked(task: () => unknown) { try { await task(); } finally { console.log(`un\nlocked`); } }",
    });
    // JavaScript, without semicolons: as a module, and as CommonJS that is strict or is not.
    const hold = `async function hold(task) {\ntry { await task() } finally {\nconst said = [!this]\nconsole.log(...said)\n} }\n`;
    await write({
      "module.mjs": `export ${hold}`,
      "strict.js": `"use strict"\n${hold}module.exports = hold`,
      "sloppy.cjs": `${hold}module.exports = hold`,
    });
    await run(`
      import fsp from "node:fs/promises";
      import { locked } from "./lock.ts";
      const { log } = console, never = new Promise(() => {});
      const resource = (name) => ({ [Symbol.dispose]: () => log(name) });
      function* rows() { try { for (;;) yield 1; } finally { log("rows"); yield 2; } }`);
  });

  it.each([
    ["after a wait", "try { await never } catch { log('caught') } finally { log('a') }", "a"],
    ["after a loop without await", "try { for (;;); } finally { // why\n log('a') }", "a"],
    [
      "once, though the code goes on",
      "try { for (;;) await fsp.stat('.') } finally { await fsp.stat('.'); log('a') }",
      "a",
    ],
    [
      "from the inside",
      "try { try { for (let i = 7; ; ) try { await never } finally { log(i); continue } } finally { log('b') } } finally { log('c') }",
      "7 b c",
    ],
    [
      "nothing that is over or not begun",
      "try {} finally { log('a') } await never; try {} finally { log('b') }",
      "a",
    ],
    [
      "resources",
      "using a = resource('a'); { await using b = resource('b'); try { await never } finally { log('c') } }",
      "c b a",
    ],
    [
      "in a file and in an earlier cell",
      "await locked(() => { for (const row of rows()); })",
      "rows un locked",
    ],
    ["in a module of JavaScript", 'import { hold } from "./module.mjs"; await hold(() => never)', "true"],
    ["in strict CommonJS", 'await require("./strict.js")(() => { for (;;); })', "true"],
    ["in other CommonJS", 'import hold from "./sloppy.cjs"; await hold(() => never)', "false"],
    [
      "though it wakes the code",
      "let wake; try { try { await new Promise((r) => (wake = r)); for (;;) await 1 } finally { wake() } } finally { log('a') }",
      "a",
    ],
  ])("%s", async (_, code, words) => {
    const { error, stdout, stderr } = await interrupted(session, code);
    expect([error, stdout.split(/\s/).join(" "), stderr]).toEqual([message, `begun ${words} `, ""]);
  });

  it("goes on after a block that fails or never ends, and says so", async () => {
    const code =
      "try { try { try { await never } finally { throw new Error('stuck') } } finally { for (;;); } } finally { log('a') }";
    const { error, stdout, stderr } = await interrupted(session, code, 10 * soon);
    expect([error, stdout]).toEqual([message, "begun\na\n"]);
    expect(stderr).toMatch(
      /^A cleanup of the stopped cell failed[^]*Error: stuck[^]*did not end, and was stopped too/,
    );
  });

  it("the cells that waited say why they did not run", async () => {
    const [running, waiting] = [run("await never"), run("1")];
    await session.kernel.kernelInfo();
    await session.kernel.interrupt();
    expect((await running).error).toBe(message);
    expect((await waiting).error).toBe("NotRun: The cell did not run: a cell before it was interrupted.");
  });
});

describe("an interrupt while no cell runs", () => {
  const session = sharedSession();
  const { run, resultOf } = session;

  it("does nothing if nothing is busy", async () => {
    await run("let ticks = 0; setInterval(() => ticks++, 5)");
    await session.kernel.interrupt();
    expect(await resultOf("await new Promise((r) => setTimeout(r, 50)); ticks > 3")).toBe("true");
  });

  it.each([
    ["a timer", "setTimeout(() => { while (true) {} }, 10)"],
    ["an interval", "setInterval(() => { while (true) {} }, 10)"],
    ["a promise", "void new Promise((r) => setTimeout(r, 10)).then(() => { while (true) {} })"],
  ])("stops %s that an earlier cell has left spinning", async (_, code) => {
    await run(`let kept = 1; ${code}`);
    await sleep(60);
    await session.kernel.interrupt();
    const start = performance.now();
    expect(await resultOf("await new Promise((r) => setTimeout(r, 30)); kept")).toBe("1");
    expect(performance.now() - start).toBeLessThan(soon);
  });
});

it("by SIGINT too, which also reaches what the cell waits for", async () => {
  const session = await newSession({ spec: { ...ownSpec(), interruptMode: "signal" } });
  expect((await interrupted(session, "while (true) {}")).error).toBe(message);
  expect((await interrupted(session, "await new Promise(() => {})")).error).toBe(message);
  expect(await session.resultOf("1")).toBe("1");
});

it("stops a cell that arrives later than its interrupt, since each has its own socket", async () => {
  const [node = "", ownKernel = "", connectionFile = ""] = ownSpec().argv;
  const argv = [node, join(import.meta.dirname, "late-cells.mjs"), ownKernel, connectionFile];
  const session = await newSession({ spec: { ...ownSpec(), argv } });
  const ran = session.run("await new Promise(() => {})");
  await session.kernel.interrupt();
  expect((await ran).error).toBe(message);
  expect(await session.resultOf("1")).toBe("1");
});

it("does not stop a cell that waits for its turn and may run after errors", async () => {
  const { run, kernel } = await newSession();
  const [running, waiting] = [run("await new Promise(() => {})", { stopOnError: false }), run("1")];
  // Requests on one socket arrive in order, so both cells are there when this one is answered.
  await kernel.kernelInfo();
  await kernel.interrupt();
  expect((await running).error).toBe(message);
  expect((await waiting).result).toBe("1");
});

it("at whatever moment it comes, from a cell's first microsecond on, with or without types", async () => {
  const session = await newSession({ env: typed });
  for (let delay = 0; delay < 30; delay++) {
    const ran = session.run(delay % 2 === 0 ? "while (true) {}" : "await new Promise(() => {})");
    await sleep(delay);
    await session.kernel.interrupt();
    expect((await ran).error, `interrupted after ${delay} ms`).toBe(message);
    if (delay === 15) await session.run("%types off");
  }
  expect(await session.resultOf("1")).toBe("1");
});
