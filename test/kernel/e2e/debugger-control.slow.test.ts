import { utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { DebugClient, newDebuggedSession } from "./debug-client.ts";
import { newSession, ofType } from "./session.ts";
import type { Message } from "../../../src/kernel/client/index.ts";

it("a breakpoint set before a local module loads is hit, also after the module is edited", async () => {
  const { debug, start, run, folder } = await newDebuggedSession();
  const path = join(folder, "quorum.ts");
  const module = (size: number): string => `type Size = number;
export const size: Size = ${size};
export function majority(of: Size): number {
  const half = Math.floor(of / 2);
  return half + 1;
}
`;
  await writeFile(path, module(5));
  expect(await debug.breakpointsIn(path, 2, 4)).toMatchObject([{ verified: false }, { verified: false }]);
  const first = start(`import { majority, size } from "./quorum.ts";\nmajority(size)`);
  expect((await debug.stopped()).at).toEqual(["quorum.ts:2", "In [1] (awaiting):1"]);
  const { at, frames } = await debug.step("continue");
  expect(at).toEqual(["majority:4", "In [1]:2"]);
  expect(frames[0]?.source).toEqual({ name: "quorum.ts", path });
  await debug.get("continue");
  expect((await first.ran).result).toBe("3");
  expect((await debug.get("modules")) as object).toMatchObject({ modules: [{ name: "quorum.ts", path }] });
  expect(await debug.get("source", { source: { path } })).toMatchObject({ content: module(5) });
  await writeFile(path, `// moved by a line\n${module(7)}`);
  // File times are coarse, and the kernel knows a changed module by its time.
  await utimes(path, new Date(), new Date(Date.now() + 5_000));
  const second = start(`import { majority as again } from "./quorum.ts";\nagain(7)`);
  expect((await debug.stopped()).at).toEqual(["quorum.ts:3", "In [2] (awaiting):1"]);
  await debug.get("continue");
  await debug.stopped();
  await debug.get("continue");
  expect((await second.ran).result).toBe("4");
  expect((await run("1")).result).toBe("1");
});

it("breakpoints in a compiled module are hit at their source lines, including top-level code", async () => {
  const { debug, start, folder } = await newDebuggedSession();
  const path = join(folder, "phase.ts");
  await writeFile(
    path,
    `// A comment that the compiler drops.
// Another.
interface Unused {
  a: number;
}
export enum Phase {
  Prepare,
  Accept,
}
const first = Phase.Accept;
export function next(phase: Phase): Phase {
  return phase === Phase.Prepare ? first : Phase.Prepare;
}
`,
  );
  await debug.breakpointsIn(path, 10, 12);
  const { ran } = start(`import { next, Phase } from "./phase.ts";\nnext(Phase.Prepare)`);
  expect((await debug.stopped()).at[0]).toBe("phase.ts:10");
  expect((await debug.step("continue")).at).toEqual(["next:12", "In [1]:2"]);
  await debug.get("continue");
  expect((await ran).result).toBe("1");
});

it("an interrupt stops a cell that is paused, and keeps its variables", async () => {
  const { debug, start, kernel, run } = await newDebuggedSession();
  const code = "let kept = 1;\nfor (;;) {\n  kept += 1;\n}";
  await debug.breakpoints(code, 3);
  const { ran } = start(code);
  await debug.stopped();
  await kernel.interrupt();
  expect((await ran).error).toContain("Interrupted");
  await debug.event("continued");
  expect((await run("kept")).result).toBe("1");
});

it("while the debugger is paused, the control channel replies and earlier output is delivered", async () => {
  const { debug, start, kernel } = await newDebuggedSession();
  let printed = "";
  kernel.onMessage((_, { header, content }) => {
    if (header.msg_type === "stream") printed += String(content["text"]);
  });
  const code = "console.log('before');\ndebugger;\nconsole.log('after');";
  const { ran } = start(code);
  expect(await debug.stopped()).toMatchObject({ reason: "breakpoint", at: ["In [1]:2"] });
  await expect.poll(() => printed).toBe("before\n");
  expect((await kernel.request("control", "kernel_info_request")).content).toMatchObject({
    debugger: true,
    supported_features: expect.arrayContaining(["debugger"]) as string[],
  });
  await debug.get("continue");
  expect((await ran).stdout).toBe("before\nafter\n");
});

it("the debugger's pause request suspends a running loop", async () => {
  const { debug, start, kernel } = await newDebuggedSession();
  const heard: Message[] = [];
  kernel.onMessage((_, message) => heard.push(message));
  const { ran } = start("let n = 0;\nfor (console.log('looping'); ; ) n += 1;");
  await expect.poll(() => ofType("stream", heard)).toHaveLength(1);
  await debug.get("pause", { threadId: 1 });
  expect(await debug.stopped()).toMatchObject({ reason: "pause", at: ["In [1]:2"] });
  await kernel.interrupt();
  await ran;
});

it("disconnect resumes a paused cell, clears the breakpoints and allows a new debug session", async () => {
  const { debug, start, run } = await newDebuggedSession();
  const code = "const a = 1;\na + 1";
  await debug.breakpoints(code, 1);
  const { ran } = start(code);
  await debug.stopped();
  expect(await debug.get("debugInfo")).toMatchObject({ isStarted: true, stoppedThreads: [1] });
  await debug.get("disconnect", { restart: false, terminateDebuggee: false });
  expect((await ran).result).toBe("2");
  expect(await debug.get("debugInfo")).toMatchObject({
    isStarted: false,
    stoppedThreads: [],
    breakpoints: [],
  });
  expect((await run(code)).result).toBe("2");
  await debug.attach();
  await debug.breakpoints(code, 2);
  const again = start(code);
  expect((await debug.stopped()).at).toEqual(["In [3]:2"]);
  await debug.get("terminate");
  await debug.event("terminated");
  expect((await again.ran).error).toContain("Interrupted");
});

it("breakpoints survive a restart of the cell process", async () => {
  const { debug, start, run } = await newDebuggedSession();
  const code = "const b = 1;\nb + 1";
  await debug.breakpoints(code, 2);
  const exit = "debugger;\nprocess.exit(3)";
  const exiting = start(exit);
  await debug.stopped();
  await debug.get("continue");
  expect((await exiting.ran).reply.status).toBe("error");
  const { ran } = start(code);
  expect((await debug.stopped()).at).toEqual(["In [2]:2"]);
  await debug.get("continue");
  expect((await ran).result).toBe("2");
  expect((await run("1")).result).toBe("1");
});

it("exception breakpoints pause on uncaught errors, or on all errors", async () => {
  const { debug, start, run } = await newDebuggedSession();
  await debug.get("setExceptionBreakpoints", { filters: ["uncaught"] });
  expect(
    (
      await run(
        "try { throw new Error('caught') } catch {}\nawait (async () => { throw 1 })().catch(() => 2)",
      )
    ).reply.status,
  ).toBe("ok");
  const cases: readonly (readonly [string, string])[] = [
    ["function fail() {\n  throw new RangeError('no');\n}\nfail()", "fail:2"],
    ["await null;\nthrow new Error('after an await')", ":2"],
    ["async function later() {\n  await null;\n  throw new Error('deep');\n}\nawait later()", "later:3"],
    ["JSON.parse('{');", ":1"],
  ];
  for (const [code, place] of cases) {
    const { ran } = start(code);
    const { reason, at } = await debug.stopped();
    expect(reason, code).toBe("exception");
    expect(at[0], code).toContain(place);
    await debug.get("continue");
    expect((await ran).reply.status).toBe("error");
  }
  await debug.get("setExceptionBreakpoints", { filters: ["all"] });
  const { ran } = start("try {\n  throw new TypeError('caught');\n} catch {}");
  const { reason, at } = await debug.stopped();
  expect({ reason, at }).toEqual({ reason: "exception", at: [expect.stringContaining(":2") as string] });
  expect(await debug.get("exceptionInfo", { threadId: 1 })).toMatchObject({ exceptionId: "TypeError" });
  expect((await debug.variables("Locals"))[0]).toBe("(exception): TypeError: caught");
  await debug.get("continue");
  await ran;
});

it("a kernel that is paused shuts down", async () => {
  const { kernel, run } = await newSession();
  const debug = new DebugClient(kernel);
  await debug.attach();
  const ran = run("debugger").catch(() => undefined);
  await debug.stopped();
  await kernel.shutdown();
  await ran;
  expect(kernel.isAlive).toBe(false);
});

it("invalid debug requests are rejected with a message", async () => {
  const { kernel } = await newSession();
  const debug = new DebugClient(kernel);
  expect(await debug.ask("dance")).toMatchObject({
    success: false,
    message: 'The debugger does not support the request "dance".',
  });
  expect(await debug.ask("setBreakpoints", { source: { path: "/x.ts" }, breakpoints: [] })).toMatchObject({
    success: false,
    message: "The debugger is not attached.",
  });
  await debug.attach();
  expect(await debug.ask("next")).toMatchObject({ success: false, message: "No cell is paused." });
  expect(await debug.ask("variables", { variablesReference: "x" })).toMatchObject({
    success: false,
    message: 'variables: "variablesReference" must be an integer, but is "x".',
  });
  expect(await debug.ask("scopes", { frameId: 7 })).toMatchObject({ success: false });
  expect((await kernel.request("control", "debug_request", {})).content["status"]).toBe("error");
});

it("a cell can tell whether a debugger is attached", async () => {
  const { debug, run } = await newDebuggedSession();
  const code = `Symbol.for("paxoslab.debugging") in globalThis`;
  expect((await run(code)).result).toBe("true");
  await debug.get("disconnect");
  await expect.poll(async () => (await run(code)).result).toBe("false");
});
