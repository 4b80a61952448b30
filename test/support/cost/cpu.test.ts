import { spawn } from "node:child_process";
import { once } from "node:events";
import { describe, expect, test } from "vitest";
import { needsLinux } from "../needs.ts";
import { cpuSeconds } from "./cpu.ts";

const work = "while (process.cpuUsage().user < 400_000); console.log(); process.stdin.resume();";

describe("cpuSeconds", needsLinux, () => {
  test("counts a child process that has ended", async () => {
    const before = cpuSeconds();
    await once(spawn(process.execPath, ["--eval", work], { stdio: "ignore" }), "close");
    expect(cpuSeconds() - before).toBeGreaterThan(0.3);
  });

  test("counts a running grandchild, and keeps its time when its parent is killed", async () => {
    const before = cpuSeconds();
    const shell = spawn("sh", ["-c", '"$0" --eval "$1"; exit', process.execPath, work]);
    await once(shell.stdout, "data");
    const whileRunning = cpuSeconds();
    shell.kill("SIGKILL");
    shell.stdin.end();
    await once(shell, "close");
    expect(whileRunning - before).toBeGreaterThan(0.3);
    expect(cpuSeconds()).toBeGreaterThanOrEqual(whileRunning);
  });
});
