import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { expect, it } from "vitest";
import { explainExit } from "../../../src/grader/judging/exit-reasons.ts";
import { Mailbox } from "../../../src/grader/judging/mailbox.ts";
import { defaultLimits } from "../../../src/judge/submission/limits.ts";
import { Spawner } from "../../../src/grader/linux/spawner.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { folderOfTest } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";

it(
  "Spawner reports a child that exceeds its CPU limit as out of time, not out of memory",
  needs(whyNoBubblewrap()),
  async () => {
    const spawner = new Spawner();
    try {
      const child = await spawner.start({
        script: "for (;;);",
        heap: 48,
        sandbox: "bubblewrap",
        processorTime: 1,
      });
      const ending = await child.ended;
      await child.dismiss();
      expect(ending).toEqual({ kind: "no processor time", detail: 1 });
      const mailbox = new Mailbox();
      mailbox.reportExit(ending);
      expect(explainExit(mailbox.awaitExit(), "onPrepare", defaultLimits).message).toMatchInlineSnapshot(
        `"onPrepare uses more than 1 seconds of processor time. Is there an endless loop?"`,
      );
    } finally {
      spawner.close();
    }
  },
);

it("Spawner leaves no temporary folder when the judge is killed", needs(whyNoBubblewrap()), async () => {
  const folder = folderOfTest();
  const spawner = new URL("../../../src/grader/linux/spawner.ts", import.meta.url);
  const judge = `const { Spawner } = await import("${spawner.href}");
    await new Spawner().start({ script: "", heap: 48, sandbox: "bubblewrap" });
    process.kill(process.pid, "SIGKILL");`;
  const env = { ...process.env, TMPDIR: folder };
  const child = spawn(process.execPath, ["--input-type=module", "--eval", judge], { env, stdio: "ignore" });
  expect(await once(child, "exit")).toEqual([null, "SIGKILL"]);
  await expect.poll(() => readdirSync(folder), { timeout: 60_000 }).toEqual([]);
});
