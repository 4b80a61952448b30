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
 * The `judge.ts` of an exercise that a course has added, as one module for browsers: a page has no package to import from.
 *
 * @throws SiteError in a sentence if it needs what a browser does not have.
 */
export async function judgeForBrowsers({ slug, folder }: PackedExercise): Promise<string> {
  const script = await bundled(slug, join(folder, "judge.ts"));
  const trouble = await failureInBrowser(script);
  if (trouble !== null)
    throw new SiteError(`${slug}/judge.ts does not run in a browser: ${trouble}. ${whyInBrowser}`);
  return script;
}

const whyInBrowser = "On a site and in a workshop, the browser of each learner judges.";

async function bundled(slug: string, file: string): Promise<string> {
  const { outputFiles, metafile } = await build({
    entryPoints: [file],
    bundle: true,
    write: false,
    metafile: true,
    // It holds the solution, whose comments and names are not for learners.
    minify: true,
    format: "esm",
    platform: "browser",
    target: [...browserTargets],
    logLevel: "silent",
    tsconfigRaw: "{}",
    plugins: [resolvePaxoslab],
  }).catch((cause: Error) => {
    throw new SiteError(`${slug}/judge.ts cannot be prepared for browsers: ${cause.message}`, { cause });
  });
  const [missing] = Object.values(metafile.outputs).flatMap(({ imports }) => imports);
  if (missing !== undefined)
    throw new SiteError(
      `${slug}/judge.ts needs “${missing.path}”, which a browser does not have. ${whyInBrowser}`,
    );
  // The judge may import packages of its own, which the notices of the site do not cover.
  return licenceComment(Object.keys(metafile.inputs)) + outputFiles[0]!.text;
}

const resolvePaxoslab: Plugin = {
  name: "with the package",
  setup(building) {
    building.onResolve({ filter: /^paxoslab\// }, ({ path }) => ({
      path: fileURLToPath(import.meta.resolve(path)),
    }));
    // Modules of Node stay only if something uses them.
    building.onResolve({ filter: /./ }, ({ path }) =>
      isBuiltin(path) ? { path, external: true, sideEffects: false } : undefined,
    );
  },
};

/** What Node and the workers of a page have beside the language itself. */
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

/** Asks the solution all questions with nothing of Node around. @returns what has gone wrong; null if nothing has */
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
