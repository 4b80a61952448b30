import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { createServer, type AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { Request } from "zeromq";
import { newConnection } from "../../../src/kernel/client/channels.ts";
import { KernelDiedError, KernelStartError, ownSpec, startKernel } from "../../../src/kernel/client/index.ts";
import { isRunning, newSession } from "./session.ts";
import { newWireKernel } from "./wire-client.ts";
import { folderOfTest } from "../../support/folders.ts";
import { typed } from "../../support/typed.ts";
import { needsLinux, needsPosix } from "../../support/needs.ts";

/** Where the connection file is: the kernel's own argument tells. */
async function connectionFileOf(pid: number | undefined): Promise<string> {
  const words = (await readFile(`/proc/${pid}/cmdline`, "utf8")).split("\0");
  return words.find((word) => word.endsWith(".json")) ?? "";
}

it("shutdown leaves no process and no connection file, even while a cell spins", needsLinux, async () => {
  const { kernel } = await newSession();
  const { pid } = kernel;
  const connectionFile = await connectionFileOf(pid);
  expect(existsSync(connectionFile)).toBe(true);
  const spinning = kernel.execute("while (true) {}");
  await kernel.shutdown();
  expect(isRunning(pid)).toBe(false);
  expect(existsSync(connectionFile)).toBe(false);
  await expect(spinning.reply).rejects.toBeInstanceOf(KernelDiedError);
  expect(await kernel.whenDead).toEqual({ kind: "shut-down" });
  expect(() => kernel.execute("1")).toThrow(KernelDiedError);
});

it("a restart gives a fresh process to the same client", async () => {
  const { kernel, run } = await newSession();
  await run("let x = 1");
  const { pid } = kernel;
  await kernel.restart();
  expect(isRunning(pid)).toBe(false);
  expect((await run("typeof x")).result).toBe("'undefined'");
});

it("the kernel still runs cells after two concurrent restarts", async () => {
  const { kernel, run } = await newSession();
  await Promise.all([kernel.restart(), kernel.restart()]);
  expect((await run("1")).result).toBe("1");
});

it("the client detects a killed kernel, and can restart it", async () => {
  const { kernel, run } = await newSession();
  const waiting = kernel.execute("await new Promise(() => {})");
  process.kill(kernel.pid ?? 0, "SIGKILL");
  expect(await kernel.whenDead).toMatchObject({ kind: "died", signal: "SIGKILL" });
  await expect(waiting.reply).rejects.toThrow(`The kernel "paxoslab" died from signal SIGKILL`);
  expect(kernel.isAlive).toBe(false);
  await kernel.restart();
  expect((await run("1")).result).toBe("1");
});

it("on Windows, interrupting a signal-mode kernel throws and leaves the kernel running", async () => {
  const kernel = await startKernel({ ...ownSpec(), interruptMode: "signal" }, { cwd: process.cwd() });
  onTestFinished(() => kernel.shutdown());
  const here = Object.getOwnPropertyDescriptor(process, "platform")!;
  Object.defineProperty(process, "platform", { ...here, value: "win32" });
  try {
    await expect(kernel.interrupt()).rejects.toThrowErrorMatchingInlineSnapshot(
      `[KernelInterruptError: The kernel "paxoslab" cannot be interrupted on Windows. Restart it instead, which clears its variables.]`,
    );
  } finally {
    Object.defineProperty(process, "platform", here);
  }
  expect(await kernel.execute("1").reply).toMatchObject({ status: "ok" });
});

it("the error says why a kernel exited at once, never replied or could not be spawned", async () => {
  const start = async (argv: readonly string[], startTimeout = 30_000): Promise<unknown> =>
    startKernel({ ...ownSpec(), argv }, { cwd: process.cwd(), startTimeout });
  const script = "console.error('no licence'); process.exit(4)";
  await expect(start([process.execPath, "-e", script])).rejects.toThrow(/exited with code 4.*no licence/s);
  await expect(start([process.execPath, "-e", "setInterval(() => {}, 1000)"], 500)).rejects.toThrow(
    /within 0.5 s/,
  );
  await expect(start(["no-such-program"])).rejects.toBeInstanceOf(KernelStartError);
});

it.each([
  ["no argument", undefined, "The kernel needs the path of a Jupyter connection file as its argument."],
  ["a file that is not there", "nowhere.json", "File not found: nowhere.json"],
  ["a folder", tmpdir(), `Cannot use the connection file ${tmpdir()}: it is a folder.`],
])("given %s, the kernel prints a one-line error", (_, argument, sentence) => {
  const { stderr, status } = runKernel(argument);
  expect(stderr).toBe(`${sentence}\n`);
  expect(status).toBe(2);
});

it("the kernel exits with 2 and a one-line error for an invalid connection file", async () => {
  const path = await newFile("{");
  expect(runKernel(path)).toMatchObject({
    stderr: `Cannot use the connection file ${path}: it is not valid JSON.\n`,
    status: 2,
  });
});

it("the kernel exits with 1 and a one-line error if a port is in use", async () => {
  const other = createServer().listen(0, "127.0.0.1");
  await once(other, "listening");
  onTestFinished(() => void other.close());
  const { port } = other.address() as AddressInfo;
  const { stderr, status } = runKernel(
    await newFile(JSON.stringify({ ...(await newConnection()), control_port: port })),
  );
  expect(stderr).toBe(`Cannot bind the control socket to tcp://127.0.0.1:${port}: address already in use.\n`);
  expect(status).toBe(1);
});

it.each(["control", "shell"] as const)(
  "on shutdown_request over %s, the kernel replies, broadcasts, exits and frees its ports",
  async (channel) => {
    const first = await newWireKernel();
    await first.client.start("while (true) {}");
    const farewell = await first.client.ask(channel, "shutdown_request", { restart: true });
    expect(farewell.reply).toEqual({ status: "ok", restart: true });
    expect(farewell.published("shutdown_reply")).toEqual([farewell.reply]);
    expect(await first.whenExited).toBe(0);
    expect(first.log()).toBe("");
    const next = await newWireKernel({ connection: first.connection });
    expect((await next.client.execute("1")).reply?.["status"]).toBe("ok");
  },
);

it("SIGTERM shuts down the kernel and all its child processes", needsLinux, async () => {
  const { client, process: kernel, whenExited } = await newWireKernel({ env: typed });
  await client.execute(`import { spawn } from "node:child_process"; spawn("sleep", ["1000"])`);
  const started = await descendantsOf(kernel.pid);
  // The process of the cells, the compiler, and what the cell has started.
  expect(started.length).toBeGreaterThanOrEqual(3);
  kernel.kill("SIGTERM");
  expect(await whenExited).toBe(0);
  await expect.poll(() => started.filter(isLiveProcess)).toEqual([]);
});

it("the kernel exits when its parent process dies", async () => {
  // Stands for a Jupyter server that was killed.
  const parent = spawn(process.execPath, ["-e", "process.stdin.resume()"], {
    stdio: ["pipe", "ignore", "ignore"],
  });
  const { client, whenExited } = await newWireKernel({ env: { JPY_PARENT_PID: String(parent.pid) } });
  await client.start("while (true) {}");
  parent.kill("SIGKILL");
  expect(await whenExited).toBe(0);
});

it("the kernel supports the ipc transport", needsPosix, async () => {
  const folder = folderOfTest();
  const { client } = await newWireKernel({
    connection: { ...(await newConnection()), transport: "ipc", ip: join(folder, "kernel") },
  });
  expect((await client.execute("6 * 7")).result).toBe("42");
});

it("the heartbeat replies while a cell is in a busy loop", async () => {
  const { client, connection } = await newWireKernel();
  await client.start("while (true) {}");
  const heart = new Request({ linger: 0, receiveTimeout: 5_000 });
  onTestFinished(() => heart.close());
  heart.connect(`tcp://127.0.0.1:${connection.hb_port}`);
  for (const beat of ["one", "two"]) {
    await heart.send(beat);
    expect((await heart.receive()).map(String)).toEqual([beat]);
  }
});

/** Orphans that have ended keep their ids until their new parent takes notice. */
function isLiveProcess(pid: number): boolean {
  const stat = `/proc/${pid}/stat`;
  return existsSync(stat) && !readFileSync(stat, "utf8").includes(") Z ");
}

async function descendantsOf(pid: number | undefined): Promise<readonly number[]> {
  const text = await readFile(`/proc/${pid}/task/${pid}/children`, "utf8");
  const children = text.trim().split(" ").filter(Boolean).map(Number);
  return [...children, ...(await Promise.all(children.map(descendantsOf))).flat()];
}

function runKernel(argument: string | undefined) {
  const [node = "", main = ""] = ownSpec().argv;
  return spawnSync(node, argument === undefined ? [main] : [main, argument], { encoding: "utf8" });
}

async function newFile(text: string): Promise<string> {
  const path = join(folderOfTest(), "connection.json");
  await writeFile(path, text);
  return path;
}
