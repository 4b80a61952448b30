import { join } from "node:path";
import { runInContext } from "node:vm";
import { transform } from "esbuild";
import type { CourseExercise, PackedExercise } from "../judge/core/index.ts";
import { createRandom } from "../protocols/core/index.ts";
import { browserTargets } from "../platform/browsers/index.ts";
import { browserContext, bundleForBrowsers } from "../tools/protocol-file/bundle.ts";
import { SiteError } from "./address.ts";

/**
 * Bundles a custom exercise's `judge.ts` into one module, because a browser has no packages to import from.
 *
 * @throws SiteError if the judge depends on something that browsers lack.
 */
export async function judgeForBrowsers({ slug, folder }: PackedExercise): Promise<string> {
  const script = await bundleJudge(slug, join(folder, "judge.ts"));
  const failure = await failureInBrowser(script);
  if (failure !== null)
    throw new SiteError(`${slug}/judge.ts does not run in a browser: ${failure}. ${whyInBrowser}`);
  return script;
}

const whyInBrowser = "On a site and in a workshop, the judge runs in each learner’s browser.";

async function bundleJudge(slug: string, file: string): Promise<string> {
  const { script, missing } = await bundleForBrowsers({
    entryPoints: [file],
    // The bundle contains the reference solution, whose comments and names learners should not see.
    minify: true,
    target: [...browserTargets],
  }).catch((cause: Error) => {
    throw new SiteError(`${slug}/judge.ts cannot be bundled for browsers: ${cause.message}`, { cause });
  });
  if (missing !== undefined)
    throw new SiteError(
      `${slug}/judge.ts needs “${missing}”, which a browser does not have. ${whyInBrowser}`,
    );
  return script;
}

/** Runs every check on the reference solution without Node's globals. Returns the error message, or null on success. */
async function failureInBrowser(script: string): Promise<string | null> {
  try {
    const { code } = await transform(script, { format: "iife", globalName: "judge" });
    const { cases, solution } = runInContext(`${code};judge.default`, browserContext()) as CourseExercise;
    for (const { run } of cases) for (let seed = 1; seed <= 10; seed++) run(solution, createRandom(seed));
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}
