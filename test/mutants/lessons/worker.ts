// Runs the modules that checker.ts writes. They import `verifyInStages` from here, which supplies the seed and keeps the result.
import { parentPort } from "node:worker_threads";
import { headline, verifyInStages as original } from "../../../src/course/verify/index.ts";
import { ModelFault } from "../../../src/engine/check/index.ts";
import type { Finding, Options } from "./checker.ts";

let options: Options = {};
let finding: Finding | undefined;

export const verifyInStages: typeof original = async (all) => {
  const { seed = 1, only } = options;
  const stages = all.filter(({ runs }) => only !== (runs === undefined ? "random" : "exhaustive"));
  // The check itself begins its random stages with these very runs. Taking them first saves most of a campaign's time.
  const opening = stages.flatMap((stage) =>
    stage.runs ? [{ ...stage, runs: Math.ceil(stage.runs / 50) }] : [],
  );
  const results = [];
  for (const stage of [...opening, ...stages]) {
    const result = await original([stage], { seed });
    results.push(result);
    const last = result.results[0]!;
    if (result.verdict !== "passed" || finding === undefined)
      finding = { verdict: result.verdict, detail: `${stage.name}: ${headline(last)}` };
    if (result.verdict === "violated") break;
  }
  return results.at(-1)!;
};

async function run(job: Options & { url: string }) {
  [options, finding] = [job, undefined];
  try {
    await import(job.url);
  } catch (error) {
    // A fault of the checker or the model must not count as a mutant that was caught, unless a property rejects the mutant's data.
    const isFault = error instanceof ModelFault && !error.message.startsWith("The property ");
    finding = {
      verdict: isFault ? "fault" : "error",
      detail: String(error).split("\n")[0]!,
    };
  }
  parentPort!.postMessage(finding);
}

// A check yields several times a second, so only an endless step stops these messages.
setInterval(() => parentPort!.postMessage("alive"), 1_000);
console.log = () => undefined;
parentPort!.on("message", (job: Parameters<typeof run>[0]) => void run(job));
