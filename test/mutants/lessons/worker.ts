// Runs the modules that checker.ts writes. They import `verifyInStages` from here, which supplies the seed and keeps the result.
import { parentPort } from "node:worker_threads";
import { headline, verifyInStages as original } from "../../../src/course/verify/index.ts";
import type { Finding } from "./checker.ts";

let seed = 1;
let finding: Finding | undefined;

export const verifyInStages: typeof original = async (stages) => {
  // The check itself begins its random stages with these very runs. Taking them first saves most of a campaign's time.
  const opening = stages.flatMap((stage) =>
    stage.runs ? [{ ...stage, runs: Math.ceil(stage.runs / 50) }] : [],
  );
  let result;
  for (const stage of [...opening, ...stages]) {
    result = await original([stage], { seed });
    const last = result.results[0]!;
    if (result.verdict !== "passed" || finding === undefined)
      finding = { verdict: result.verdict, detail: `${stage.name}: ${headline(last)}` };
    if (result.verdict === "violated") break;
  }
  return result!;
};

async function run(job: { url: string; seed: number }) {
  [seed, finding] = [job.seed, undefined];
  try {
    await import(job.url);
  } catch (error) {
    finding = { verdict: "error", detail: String(error).split("\n")[0]! };
  }
  parentPort!.postMessage(finding);
}

console.log = () => undefined;
parentPort!.on("message", (job: Parameters<typeof run>[0]) => void run(job));
