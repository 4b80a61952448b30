import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { blocksIn } from "../../docs/guide.ts";
import { commandsIn, expectExcerpt, expectOutput, type Shown } from "../../docs/transcript.ts";
import { program } from "../../support/program.ts";

const page = "docs/guides/first-workshop.md";

/** Opens a room on a free port, closes it with Ctrl-C, and expects the output that the page shows. */
async function expectRoom({ args, output }: Shown, cwd: string): Promise<void> {
  const child = spawn(process.execPath, [program, ...args, "--port", "0"], {
    cwd,
    stdio: ["ignore", "pipe", "inherit"],
  });
  let printed = "";
  child.stdout.setEncoding("utf8").on("data", (part: string) => {
    printed += part;
    if (printed.includes("Press Ctrl-C") && !child.killed) child.kill("SIGINT");
  });
  await once(child, "close");
  // The port and the join code differ from room to room.
  expectExcerpt(printed, output.replaceAll(/8270|[A-Z]+-\d{4}/g, "…"));
}

it(`the commands in ${page} print the documented output`, async ({ onTestFinished }) => {
  const folder = mkdtempSync(join(tmpdir(), "first-workshop-"));
  onTestFinished(() => rmSync(folder, { recursive: true, maxRetries: 5 }));
  const [list, rehearse, forget, ownPlan, ...others] = commandsIn(page);
  expect(others).toEqual([]);

  expect(expectOutput(list!, folder)).toBe(0);
  await expectRoom(rehearse!, folder);
  expect(expectOutput(forget!, folder)).toBe(0);
  writeFileSync(join(folder, "plan.yaml"), blocksIn(page, "yaml")[0]!);
  await expectRoom(ownPlan!, folder);
}, 300_000);
