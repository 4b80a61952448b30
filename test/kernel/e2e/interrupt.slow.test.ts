import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { beforeAll, beforeEach, describe, expect, it } from "vitest";
import { ownSpec } from "../../../src/kernel/client/index.ts";
import { typed } from "../../support/typed.ts";
import { newSession, printed, sharedSession } from "./session.ts";
import { newGate } from "../../support/gate.ts";

const message = "Interrupted: The cell was interrupted.";

describe("an interrupt stops the cell and keeps the variables", () => {
  const session = sharedSession();
  const { run, resultOf } = session;

  beforeAll(async () => {
    await run(
      "let kept = 'still here'; import tp from 'node:timers/promises'; import fsp from 'node:fs/promises'; import { execFileSync } from 'node:child_process';",
    );
  });

  it.each([
    ["a loop", "ready(); while (true) {}"],
    ["a loop after an await", "await null; ready(); while (true) {}"],
    ["a loop of awaits", "for (;;) { await null; ready(); }"],
    [
      "a loop of an async generator",
      "for await (const _ of (async function* () { for (;;) yield 1; })()) ready();",
    ],
    ["a loop of timers", "for (;;) { await tp.setTimeout(5); ready(); }"],
    ["a loop of reads", "for (;;) { await fsp.stat('/'); ready(); }"],
    ["a loop over an interval", "for await (const _ of tp.setInterval(5)) ready();"],
    ["a loop in a timer", "setTimeout(() => { ready(); while (true) {} }); await new Promise(() => {})"],
    ["a loop in an interval", "setInterval(() => { ready(); while (true) {} }); await new Promise(() => {})"],
    ["a loop after a promise", "await Promise.resolve().then(() => { ready(); while (true) {} })"],
    [
      "an endless nextTick chain",
      "process.nextTick(function f() { ready(); process.nextTick(f); }); await new Promise(() => {})",
    ],
    [
      "microtasks without end",
      "queueMicrotask(function f() { ready(); queueMicrotask(f); }); await new Promise(() => {})",
    ],
    ["a promise that never settles", "ready(); await new Promise(() => {})"],
    [
      "a loop that catches everything",
      "while (true) { try { ready(); while (true) {} } catch {} finally {} }",
    ],
    [
      "a loop that V8 optimizes",
      "let a; for (let i = 0; ; i++) { a = new Array(1000); if (i === 50_000) ready(); }",
    ],
    ["a catastrophic regular expression", "ready(); /(a+)+$/.test('a'.repeat(60) + 'b')"],
    ["Atomics.wait", "ready(); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)"],
    [
      "a wait for another process",
      "execFileSync('sh', ['-c', 'echo ready; exec sleep 600'], { stdio: 'inherit' })",
    ],
  ])("%s", async (_, code) => {
    expect((await session.interrupted(code)).error).toBe(message);
    expect(await resultOf("kept")).toBe("'still here'");
    expect(await resultOf("await new Promise((r) => setTimeout(r, 5, 'timers go on'))")).toBe(
      "'timers go on'",
    );
  });
});

describe("an interrupt cancels the cell's background work", () => {
  const session = sharedSession();
  const { run, resultOf, write } = session;

  /** What any cell prints while a new one completes ten rounds of the work that the stopped cells were doing. */
  async function printedInTenRounds(): Promise<string> {
    const heard = session.listen();
    await run(
      "isStopped = true; for (let i = 0; i < 10; i++) { await tp.setTimeout(5); await fsp.stat('/'); }",
    );
    return printed(heard);
  }

  beforeEach(async () => {
    await run(`
      import tp from "node:timers/promises";
      import fsp from "node:fs/promises";
      var count = 0, isStopped = false;
      function tick() { count++; ready(); if (isStopped) console.log("tick"); }`);
  });

  it.each([
    ["timers", "const next = () => { setTimeout(next, 5); tick(); }; next(); await new Promise(() => {})"],
    ["intervals", "setInterval(tick, 5); await new Promise(() => {})"],
    [
      "immediates",
      "const again = () => { setImmediate(again); tick(); }; again(); await new Promise(() => {})",
    ],
    ["loops of timers", "for (;;) { await tp.setTimeout(5); tick(); }"],
    ["loops over intervals", "for await (const _ of tp.setInterval(5)) tick();"],
    ["loops of reads", "for (;;) { await fsp.stat('/'); tick(); }"],
    [
      "loops that nobody awaits",
      "void (async () => { for (;;) { await fsp.stat('/'); tick(); } })(); await new Promise(() => {})",
    ],
    [
      "errors in timers",
      "setInterval(() => { if (isStopped) throw new Error('late'); }, 5); tick(); await new Promise(() => {})",
    ],
  ])("%s stop running and printing", async (_, code) => {
    expect((await session.interrupted(code)).error).toBe(message);
    const count = Number(await resultOf("count"));
    expect(count).toBeGreaterThan(0);
    expect(await printedInTenRounds()).toBe("");
    // A loop may have been in the middle of a round.
    expect(Number(await resultOf("count"))).toBeLessThanOrEqual(count + 1);
  });

  it("the background work of other cells continues", async () => {
    await run(`
      let beats = 0, rounds = 0;
      setInterval(() => beats++, 5);
      void (async () => { for (;;) { await tp.setTimeout(5); rounds++; } })()`);
    expect((await session.interrupted("ready(); await new Promise(() => {})")).error).toBe(message);
    await run("beats = rounds = 0");
    await expect.poll(async () => resultOf("[beats > 1, rounds > 1]")).toBe("[ true, true ]");
  });

  it("a module that the cell was importing can still be loaded", async () => {
    await write({
      "slow.mjs":
        "console.log('ready'); while (!globalThis.mayLoad) await new Promise((r) => setTimeout(r, 5)); export const slow = 'loaded';",
    });
    expect((await session.interrupted("import { slow } from './slow.mjs'")).error).toBe(message);
    await run("globalThis.mayLoad = true");
    expect(await resultOf("import { slow } from './slow.mjs'; slow")).toBe("'loaded'");
  });
});

describe("cleanup after an interrupt", () => {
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
      const { log } = console;
      const never = () => { ready(); return new Promise(() => {}); };
      const spin = () => { ready(); for (;;); };
      const resource = (name) => ({ [Symbol.dispose]: () => log(name) });
      function* rows() { try { for (;;) yield 1; } finally { log("rows"); yield 2; } }`);
  });

  it.each([
    [
      "runs finally after an await",
      "try { await never() } catch { log('caught') } finally { log('a') }",
      "a",
    ],
    ["runs finally after a synchronous loop", "try { spin() } finally { // why\n log('a') }", "a"],
    [
      "runs finally only once in an asynchronous loop",
      "try { for (;;) { await fsp.stat('.'); ready() } } finally { await fsp.stat('.'); log('a') }",
      "a",
    ],
    [
      "runs nested finally blocks innermost first",
      "try { try { for (let i = 7; ; ) try { await never() } finally { log(i); continue } } finally { log('b') } } finally { log('c') }",
      "7 b c",
    ],
    [
      "skips try blocks that have finished or not begun",
      "try { try {} finally { if (isOver) log('b') } var isOver = true; await never(); try {} finally { log('c') } } finally { log('a') }",
      "a",
    ],
    [
      "disposes `using` resources",
      "using a = resource('a'); { await using b = resource('b'); try { await never() } finally { log('c') } }",
      "c b a",
    ],
    [
      "in a file and in an earlier cell",
      "await locked(() => { for (const row of rows()) spin(); })",
      "rows un locked",
    ],
    ["in a module of JavaScript", 'import { hold } from "./module.mjs"; await hold(never)', "true"],
    ["in strict CommonJS", 'await require("./strict.js")(spin)', "true"],
    ["in other CommonJS", 'import hold from "./sloppy.cjs"; await hold(never)', "false"],
    [
      "though it wakes the code",
      "let wake; try { try { await new Promise((r) => { wake = r; ready() }); for (;;) await 1 } finally { wake() } } finally { log('a') }",
      "a",
    ],
  ])("%s", async (_, code, words) => {
    const { error, stdout, stderr } = await session.interrupted(code);
    expect([error, stdout.split(/\s/).join(" "), stderr]).toEqual([message, `ready ${words} `, ""]);
  });

  it("continues after a finally block that throws or hangs, and reports both", async () => {
    const code =
      "try { try { try { await never() } finally { throw new Error('stuck') } } finally { for (;;); } } finally { log('a') }";
    const { error, stdout, stderr } = await session.interrupted(code);
    expect([error, stdout]).toEqual([message, "ready\na\n"]);
    expect(stderr).toMatch(
      /^A cleanup in the interrupted cell failed[^]*Error: stuck[^]*did not finish, so it was interrupted too/,
    );
  });

  it("queued cells fail with NotRun and the reason", async () => {
    const [running, waiting] = [run("await new Promise(() => {})"), run("1")];
    await session.kernel.kernelInfo();
    await session.kernel.interrupt();
    expect((await running).error).toBe(message);
    expect((await waiting).error).toMatchInlineSnapshot(
      `"NotRun: The cell did not run: an earlier cell was interrupted."`,
    );
  });
});

describe("an interrupt while no cell runs", () => {
  const session = sharedSession();
  const { run, resultOf } = session;

  it("does nothing if nothing is busy", async () => {
    await run("let ticks = 0; setInterval(() => ticks++, 5)");
    await session.kernel.interrupt();
    await run("ticks = 0");
    await expect.poll(async () => resultOf("ticks > 3")).toBe("true");
  });

  it.each([
    ["a timer", "setTimeout(function check() { if (isOpen()) spin(); else setTimeout(check, 5); })"],
    ["an interval", "setInterval(() => { if (isOpen()) spin(); }, 5)"],
    [
      "a promise",
      "void (async () => { while (!isOpen()) await new Promise((r) => setTimeout(r, 5)); })().then(spin)",
    ],
  ])("stops %s that an earlier cell has left spinning", async (_, code) => {
    const gate = newGate();
    const heard = session.listen();
    await run(`
      let kept = 1;
      const isOpen = () => ${gate.isOpen};
      const spin = () => { console.log("spinning"); while (true) {} };
      ${code}`);
    gate.open();
    await expect.poll(() => printed(heard)).toContain("spinning");
    await session.kernel.interrupt();
    expect(await resultOf("await new Promise((r) => setTimeout(r, 30)); kept")).toBe("1");
  });
});

it("a flood of output loses no line and repeats none, wherever in a write the interrupt arrives", async () => {
  const session = await newSession();
  for (let round = 0; round < 10; round++) {
    const { error, stdout } = await session.interrupted("ready(); for (let i = 0; ; i++) console.log(i)");
    expect(error).toBe(message);
    const lines = stdout.trimEnd().split("\n").slice(1);
    expect(lines.filter((line, index) => line !== String(index))).toEqual([]);
  }
});

it("SIGINT interrupts both a busy loop and a pending await", async () => {
  const session = await newSession({ spec: { ...ownSpec(), interruptMode: "signal" } });
  expect((await session.interrupted("ready(); while (true) {}")).error).toBe(message);
  expect((await session.interrupted("ready(); await new Promise(() => {})")).error).toBe(message);
  expect(await session.resultOf("1")).toBe("1");
});

it("an interrupt stops its cell even if it overtakes the execute_request", async () => {
  const [node = "", ownKernel = "", connectionFile = ""] = ownSpec().argv;
  const argv = [node, join(import.meta.dirname, "late-cells.mjs"), ownKernel, connectionFile];
  const session = await newSession({ spec: { ...ownSpec(), argv } });
  const ran = session.run("await new Promise(() => {})");
  await session.kernel.interrupt();
  expect((await ran).error).toBe(message);
  expect(await session.resultOf("1")).toBe("1");
});

it("an interrupt does not abort queued cells if stop_on_error is false", async () => {
  const { run, kernel } = await newSession();
  const [running, waiting] = [run("await new Promise(() => {})", { stopOnError: false }), run("1")];
  // Requests on one socket arrive in order, so both cells are there when this one is answered.
  await kernel.kernelInfo();
  await kernel.interrupt();
  expect((await running).error).toBe(message);
  expect((await waiting).result).toBe("1");
});

it("an interrupt stops a cell however early it arrives, with or without type checking", async () => {
  const session = await newSession({ env: typed });
  for (let delay = 0; delay < 30; delay++) {
    const ran = session.run(delay % 2 === 0 ? "while (true) {}" : "await new Promise(() => {})");
    // The delay is the input here: every one of them must give the same result.
    await sleep(delay);
    await session.kernel.interrupt();
    expect((await ran).error, `interrupted after ${delay} ms`).toBe(message);
    if (delay === 15) await session.run("%types off");
  }
  expect(await session.resultOf("1")).toBe("1");
});
