import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, onTestFinished, test } from "vitest";
import { stepLimits } from "../../../src/engine/check/index.ts";

const source = (path: string): string => JSON.stringify(new URL(`../../../src/${path}`, import.meta.url));

/** Runs a check twice. The second time, it suspends itself in the first step that runs under a time limit. */
const script = `
  import { writeSync } from "node:fs";
  import { verifyInStages } from ${source("tools/verify/index.ts")};
  import { forkingLeaderModel } from ${source("protocols/hotstuff/index.ts")};
  Error.stackTraceLimit = Infinity;
  const findings = [];
  for (let suspends of [false, true]) {
    const mayVote = ({ vheight }, block) => {
      if (suspends && new Error().stack.includes("withTimeLimit")) {
        suspends = false;
        writeSync(3, "suspending");
        process.kill(process.pid, "SIGSTOP");
      }
      return block.view > vheight;
    };
    const model = forkingLeaderModel({ mayVote }, { blocks: 6 });
    const { verdict, results: [{ report }] } = await verifyInStages([{ name: "six blocks", model }]);
    findings.push({ verdict, states: report.states, warning: report.warning });
  }
  console.log(JSON.stringify(findings));`;

test.skipIf(process.platform === "win32")(
  "a check that is suspended for longer than a step may take gives the same result",
  async () => {
    const child = spawn(process.execPath, ["--input-type=module", "--eval", script], {
      stdio: ["ignore", "pipe", "inherit", "pipe"],
    });
    onTestFinished(() => void child.kill("SIGKILL"));
    const output = text(child.stdout!);
    await once(child.stdio[3]!, "data");
    await sleep(1000 * (stepLimits.seconds + 1));
    child.kill("SIGCONT");
    const [undisturbed, suspended] = JSON.parse(await output) as unknown[];
    expect(undisturbed).toMatchObject({ verdict: "passed" });
    expect(suspended).toEqual(undisturbed);
  },
  90_000,
);
