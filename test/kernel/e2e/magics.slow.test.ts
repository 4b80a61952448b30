import { expect, it } from "vitest";
import { sharedSession } from "./session.ts";
import { needsPosix } from "../../support/needs.ts";

const session = sharedSession();
const { run } = session;

it("!command runs in the shell and prints into the cell, which continues if it fails", async () => {
  const failing = "!echo out && echo err >&2 && exit 3";
  for (const code of [`${failing}\nconst kept = 1\nkept`, `const later = 1\n${failing}\nlater`]) {
    const ran = await run(code);
    expect([ran.stdout.trim(), ran.result]).toEqual(["out", "1"]);
    expect(ran.stderr).toMatch(/err\s+".*" failed with exit code 3\.\n$/);
  }
});

it("an interrupt kills a !command and its child processes", needsPosix, async () => {
  const { error } = await session.interrupted("!sleep 60 | (echo ready; sleep 61); echo survived");
  expect(error).toMatch(/^Interrupted/);
  const { stdout } = await run("!ps -eo args | grep 'sleep 6[01]' | grep -v grep | wc -l");
  expect(stdout.trim()).toBe("0");
});

it("%%time reports a cell's duration, even if the cell fails", async () => {
  const pause = "await new Promise((done) => setTimeout(done, 20))";
  const time = /^CPU times: user .*, sys: .*, total: .*\nWall time: \d+(\.\d+)? ms\n$/;
  const timed = await run(`%%time\n${pause}; 2`);
  expect([timed.result, timed.stdout]).toEqual(["2", expect.stringMatching(time)]);
  const failed = await run(`%%time\n${pause}; throw new Error("no")`);
  expect([failed.error, failed.stdout]).toEqual(["Error: no", expect.stringMatching(time)]);
});

it("!command and child processes find the kernel's version of Node on the PATH", async () => {
  const { stdout, result } = await run(`!node --version
import { execFileSync } from "node:child_process";
execFileSync("node", ["--version"]).toString().trim() === process.version && process.version`);
  expect(result).toBe(`'${stdout.trim()}'`);
});
