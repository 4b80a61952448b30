import { mkdir } from "node:fs/promises";
import { describe, expect, it } from "vitest";
import { isRunning, newSession, printed, sharedSession } from "./session.ts";
import { needsPosix } from "../../support/needs.ts";
import { newGate } from "../../support/gate.ts";

const advice = "All variables are lost. The kernel has restarted;";
const session = sharedSession({ env: { PAXOSLAB_KERNEL_MEMORY_MB: "200" } });
const { run, resultOf } = session;
const isPosix = process.platform !== "win32";

describe("when the cell process dies, the cell fails and variables are lost, but the kernel survives", () => {
  it.each([
    ["process.exit(3)", "ProcessExit: The code called process.exit(3)."],
    ["await null; process.exit()", "ProcessExit: The code called process.exit(0)."],
    ...(isPosix
      ? [
          ["process.abort()", "NativeCrash: The process that runs the cells crashed (signal SIGABRT)."],
          [
            "process.kill(process.pid, 'SIGSEGV'); for (;;);",
            "NativeCrash: The process that runs the cells crashed (signal SIGSEGV).",
          ],
          [
            "process.kill(process.pid); for (;;);",
            "ProcessKilled: The process that runs the cells was terminated by signal SIGTERM.",
          ],
          [
            "process.kill(process.pid, 'SIGKILL'); for (;;);",
            "ProcessKilled: The process that runs the cells was killed (signal SIGKILL), perhaps because the system ran out of memory.",
          ],
        ]
      : []),
  ])("%s", async (code, message) => {
    await run("let gone = 1");
    const { error, traceback, stdout, stderr } = await run(`console.log("last words"); ${code}`);
    expect(error).toBe(message);
    expect(traceback).toContain(advice);
    expect(stdout).toBe("last words\n");
    // The engine's own report is for the log of the kernel.
    expect(stderr).toBe("");
    expect(await resultOf("typeof gone")).toBe("'undefined'");
  });
});

it.each([
  ["objects", "const all: unknown[] = []; while (true) all.push({ a: [1] })"],
  ["arrays", "const all: unknown[] = []; while (true) all.push(new Array(1000).fill(0))"],
  ["buffers", "const all: unknown[] = []; while (true) all.push(Buffer.alloc(1e6, 1))"],
  ["bytes at once", "new Uint8Array(3e9).fill(1)"],
])("allocating too many %s fails the cell with OutOfMemory, and the kernel survives", async (_, code) => {
  const { error, traceback } = await run(code);
  expect(error).toBe("OutOfMemory: The cell exceeded the memory limit of 200 MB.");
  expect(traceback).toContain(advice);
  expect(await resultOf("1 + 1")).toBe("2");
});

it.each([
  ["process.exit()", "process.exit(0)"],
  ["a crash", "process.abort()"],
])("%s between two cells is also reported", async (_, code) => {
  const heard = session.listen();
  const gate = newGate();
  await run(`setInterval(() => { if (${gate.isOpen}) ${code}; }, 5)`);
  gate.open();
  await expect.poll(() => printed(heard, "stderr")).toContain(advice);
  expect(await resultOf("1")).toBe("1");
});

it("without stop_on_error, a cell queued behind process.exit runs in the new process", async () => {
  const sent = ["process.exit(1)", "2"].map((code) => session.kernel.execute(code, { stopOnError: false }));
  const replies = await Promise.all(sent.map(async ({ reply }) => reply));
  expect(replies.map(({ status }) => status)).toEqual(["error", "ok"]);
});

it("child processes die with the cell process, which dies with the kernel", needsPosix, async () => {
  const pid = Number(
    await resultOf(
      "import { spawn } from 'node:child_process'; spawn('sleep', ['60'], { stdio: 'ignore' }).pid",
    ),
  );
  expect(isRunning(pid)).toBe(true);
  await run("process.exit(0)");
  await untilGone(pid);
  const cells = Number(await resultOf("process.pid"));
  process.kill(session.kernel.pid ?? 0, "SIGKILL");
  await session.kernel.whenDead;
  await untilGone(cells);
});

const untilGone = async (pid: number): Promise<void> => expect.poll(() => isRunning(pid)).toBe(false);

it("the kernel explains a name lost in a restart, and a cell process that cannot start", async () => {
  const { run, folder } = await newSession();
  await run("const fine = 1");
  await run("const early = 1; throw new Error('stop')");
  await run("process.exit()");
  const reason = "but the kernel has restarted since. Run that cell again.";
  expect((await run("fine")).error).toBe(`ReferenceError: In [1] defines \`fine\`, ${reason}`);
  expect((await run("early")).error).toBe(`ReferenceError: In [2] defines \`early\`, ${reason}`);
  await run("require('node:fs').rmdirSync(process.cwd()); process.exit()");
  await expect.poll(async () => (await run("1")).error).toMatch(/cannot be started: .* no longer exists/);
  await mkdir(folder);
  expect((await run("1")).result).toBe("1");
});
