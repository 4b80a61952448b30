import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { start } from "../../support/cli.ts";
import { folderOfTest, writeFiles } from "../../support/folders.ts";
import { lockReason, needsLocks, whileLocked } from "../../support/locks.ts";

const model = readFileSync(new URL("../../../docs/examples/lock.ts", import.meta.url), "utf8");

it("verify --watch reports a locked import, and verifies as soon as it is free", needsLocks, async () => {
  const folder = writeFiles(folderOfTest(), {
    "lock.ts": `import "./helper.ts";\n${model}`,
    "helper.ts": "",
  });
  const [file, helper] = [join(folder, "lock.ts"), join(folder, "helper.ts")];
  const watching = start("verify", file, "--watch", "--no-types");
  onTestFinished(async () => {
    watching.process.kill();
    await watching.outcome;
  });
  let output = "";
  for (const stream of [watching.process.stdout!, watching.process.stderr!])
    stream.on("data", (text: string) => (output += text));
  const prints = async (pattern: RegExp): Promise<void> => {
    await expect.poll(() => output, { timeout: 60_000 }).toMatch(pattern);
    output = "";
  };
  await prints(/Waiting for lock\.ts/);

  await whileLocked(helper, async () => {
    appendFileSync(file, "// saved\n");
    await prints(new RegExp(`helper\\.ts cannot be read: .*${lockReason}[^]*Waiting`));
  });
  await prints(/^Violated/m);
});
