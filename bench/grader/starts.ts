import { read } from "node:fs";
import { promisify } from "node:util";
import { runnerScript } from "../../src/grader/inside/bundle.ts";
import { defaultLimits } from "../../src/judge/submission/limits.ts";
import { Spawner, type StartChild } from "../../src/grader/linux/spawner.ts";

const spawner = new Spawner();
const script = await runnerScript();

/** Seconds until a new process writes its first output. */
export async function startOf(sandbox: StartChild["sandbox"]): Promise<number> {
  const began = performance.now();
  const child = await spawner.start({ script, heap: defaultLimits.heap, sandbox });
  await promisify(read)(child.answers, Buffer.alloc(16), 0, 16, null);
  const seconds = (performance.now() - began) / 1_000;
  await child.dismiss();
  return seconds;
}

export const closeSpawner = (): void => spawner.close();
