import { isBuiltin } from "node:module";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { createContext, runInContext } from "node:vm";
import { build, transform, type Plugin } from "esbuild";
import type { CourseExercise, PackedExercise } from "../../course/judge/index.ts";
import { licenceComment } from "../../notebook/files/index.ts";
import { createRandom } from "../../protocols/core/index.ts";
import { browserTargets } from "../lab/host/browsers.ts";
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
  const { outputFiles, metafile } = await build({
    entryPoints: [file],
    bundle: true,
    write: false,
    metafile: true,
    // The bundle contains the reference solution, whose comments and names learners should not see.
    minify: true,
    format: "esm",
    platform: "browser",
    target: [...browserTargets],
    logLevel: "silent",
    tsconfigRaw: "{}",
    plugins: [resolvePaxoslab],
  }).catch((cause: Error) => {
    throw new SiteError(`${slug}/judge.ts cannot be bundled for browsers: ${cause.message}`, { cause });
  });
  const [missing] = Object.values(metafile.outputs).flatMap(({ imports }) => imports);
  if (missing !== undefined)
    throw new SiteError(
      `${slug}/judge.ts needs “${missing.path}”, which a browser does not have. ${whyInBrowser}`,
    );
  // The judge may import third-party packages that the site's licence notices do not cover.
  return licenceComment(Object.keys(metafile.inputs)) + outputFiles[0]!.text;
}

const resolvePaxoslab: Plugin = {
  name: "resolve-paxoslab",
  setup(builder) {
    builder.onResolve({ filter: /^paxoslab\// }, ({ path }) => ({
      path: fileURLToPath(import.meta.resolve(path)),
    }));
    // Mark Node built-ins as free of side effects, so that unused imports of them are dropped.
    builder.onResolve({ filter: /./ }, ({ path }) =>
      isBuiltin(path) ? { path, external: true, sideEffects: false } : undefined,
    );
  },
};

/** The globals that both Node and web workers provide. */
const browserGlobals = Object.fromEntries(
  [
    "console",
    "structuredClone",
    "TextEncoder",
    "TextDecoder",
    "URL",
    "atob",
    "btoa",
    "performance",
    "crypto",
  ].map((name) => [name, Reflect.get(globalThis, name) as unknown]),
);

/** Runs every check on the reference solution without Node's globals. Returns the error message, or null on success. */
async function failureInBrowser(script: string): Promise<string | null> {
  try {
    const { code } = await transform(script, { format: "iife", globalName: "judge" });
    const { cases, solution } = runInContext(
      `${code};judge.default`,
      createContext({ ...browserGlobals }),
    ) as CourseExercise;
    for (const { run } of cases) for (let seed = 1; seed <= 10; seed++) run(solution, createRandom(seed));
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}
