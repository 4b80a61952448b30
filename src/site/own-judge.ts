import { realpath } from "node:fs/promises";
import { join } from "node:path";
import { runInContext } from "node:vm";
import { transform, type BuildOptions } from "esbuild";
import { loadExercise, type CourseExercise, type PackedExercise } from "../judge/core/index.ts";
import { readText } from "../platform/files/index.ts";
import { createRandom } from "../protocols/core/index.ts";
import { browserTargets } from "../platform/browsers/index.ts";
import { browserContext, bundleForBrowsers } from "../tools/protocol-file/bundle.ts";
import { SiteError } from "./address.ts";
import { withoutSolution } from "./without-solution.ts";

/**
 * Bundles a custom exercise's `judge.ts` into one module, because a browser has no packages to import from.
 *
 * @returns the empty string if the solution is hidden, and the checks need it.
 * @throws SiteError if the judge depends on something that browsers lack.
 */
export async function judgeForBrowsers({ slug, folder }: PackedExercise, isHidden = false): Promise<string> {
  const file = join(folder, "judge.ts");
  const { script } = await bundleJudge(slug, { entryPoints: [file] });
  const failure = await failureInBrowser(script);
  if (failure !== null)
    throw new SiteError(`${slug}/judge.ts does not run in a browser: ${failure}. ${whyInBrowser}`);
  if (!isHidden) return script;
  const contents = withoutSolution(await readText(file), (await loadExercise(slug)).port.exports);
  if (contents === null) return "";
  const checks = await bundleJudge(slug, { stdin: { contents, resolveDir: folder, loader: "ts" } });
  return checks.files.includes(await realpath(join(folder, "solution.ts"))) ? "" : checks.script;
}

const whyInBrowser = "On a site and in a workshop, the judge runs in each learner’s browser.";

async function bundleJudge(slug: string, entry: BuildOptions): ReturnType<typeof bundleForBrowsers> {
  const bundle = await bundleForBrowsers({
    ...entry,
    // The bundle may contain the reference solution, whose comments and names learners should not see.
    minify: true,
    target: [...browserTargets],
  }).catch((cause: Error) => {
    throw new SiteError(`${slug}/judge.ts cannot be bundled for browsers: ${cause.message}`, { cause });
  });
  const { missing } = bundle;
  if (missing !== undefined)
    throw new SiteError(
      `${slug}/judge.ts needs “${missing}”, which a browser does not have. ${whyInBrowser}`,
    );
  return bundle;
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
