import { expect, it } from "vitest";
import { runShellCommand } from "../../../src/kernel/host/cell-types.ts";

const node = (code: string): string => `"${process.execPath}" -e "${code}"`;

it("runShellCommand captures a command's output and failure", async () => {
  const printed: string[] = [];
  const print = (stream: string, text: string): void => void printed.push(`${stream}: ${text}`);
  const { signal } = new AbortController();
  expect(await runShellCommand(node("console.log(1)"), { signal, print })).toBeUndefined();
  expect(printed).toEqual(["stdout: 1\n"]);
  const command = node("process.exit(3)");
  expect((await runShellCommand(command, { signal, print }))?.evalue).toBe(
    `"${command}" failed with exit code 3.`,
  );
});

it("runShellCommand stops an aborted command and returns Interrupted", async () => {
  const stop = new AbortController();
  const options = { signal: stop.signal, print: () => stop.abort() };
  // Resolves when nobody is left who could print.
  const error = await runShellCommand(node("console.log(1); setInterval(() => 0, 1000)"), options);
  expect(error?.ename).toBe("Interrupted");
});
