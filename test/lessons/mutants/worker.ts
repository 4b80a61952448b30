// Runs the modules that checker.ts writes. They import `verifyInStages` or a harness from here, which supplies the seed and keeps the result.
import { parentPort } from "node:worker_threads";
import * as listings from "../../../src/course/listings/index.ts";
import { headline, verifyInStages as original, type Stage } from "../../../src/tools/verify/index.ts";
import { ModelFault } from "../../../src/engine/check/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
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
  for (const stage of opening) {
    const result = await check([stage], seed);
    if (result.verdict === "violated") return result;
  }
  return check(stages, seed);
};

/** A harness has a fixed seed and runs all its stages, so other options need the stages alone. */
const checking = (harness: listings.Harness): Pick<listings.Harness, "check"> => ({
  async check(Class) {
    // Only the harness itself survives a step that never returns, so nothing else runs a mutant by default.
    if (options.only !== undefined || (options.seed ?? 1) !== 1) {
      const { stages, quorums, steps } = harness.subject.checksOf(Class);
      // The trials do not depend on the seed either.
      const isTried =
        options.only === "exhaustive" && [quorums, ...steps].some((trial) => typeof trial() !== "string");
      if (!isTried) return verifyInStages(stages(Class));
    }
    const result = await harness.check(Class);
    finding = { verdict: result.verdict, detail: headline(result.results.at(-1)!) };
    return result;
  },
});
export const paxosHarness = checking(listings.paxosHarness);
export const durablePaxosHarness = checking(listings.durablePaxosHarness);
export const multiPaxosHarness = checking(listings.multiPaxosHarness);
export const ledgerHarness = checking(listings.ledgerHarness);
export const fastPaxosHarness = checking(listings.fastPaxosHarness);
export const pbftHarness = checking(listings.pbftHarness);

async function check<V extends ProtocolTypes>(stages: readonly Stage<V>[], seed: number) {
  const result = await original(stages, { seed });
  const { verdict, results } = result;
  const details = results.map((one, index) => `${stages[index]!.name}: ${headline(one)}`);
  finding = { verdict, detail: verdict === "violated" ? details.at(-1)! : details.join("\n") };
  return result;
}

async function run(job: Options & { url: string }) {
  [options, finding] = [job, undefined];
  try {
    await import(job.url);
  } catch (error) {
    // A fault of the checker or the model must not count as a mutant that was caught, unless a property rejects the mutant's data
    // or its step never returns.
    const isFault = error instanceof ModelFault && !/^The property |`step` never ends/.test(error.message);
    finding = {
      verdict: isFault ? "fault" : "error",
      detail: String(error).split("\n")[0]!,
    };
  }
  parentPort!.postMessage(finding);
}

// A check yields several times a second, and ends an endless step itself, so these messages stop only if it hangs.
setInterval(() => parentPort!.postMessage("alive"), 1_000);
console.log = () => undefined;
parentPort!.on("message", (job: Parameters<typeof run>[0]) => void run(job));
