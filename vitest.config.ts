import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { defaultServerConditions } from "vite";
import { defineConfig, type TestProjectInlineConfiguration } from "vitest/config";
import { parseCLI } from "vitest/node";
import { partsAndSuites, pureFolders, usableBy } from "./dev/parts.ts";
import type * as Folders from "./src/judge/study/folders.ts";
import { kindsOfMode, leftOut, testFiles } from "./test/support/kinds.ts";
import { Reporter } from "./test/support/reporter.ts";
import { sources } from "./test/support/source-of.ts";

// Kernels and commands are started from the sources hundreds of times: each would compile all of them again.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/node");

/** Tests that add to the catalogue of exercises. Each needs a process of its own. */
const ownCatalogue = [
  "test/grader/commands/grade/bundled-course",
  "test/judge/commands/new/run",
  "test/grader/solutions",
  "test/grader/course/own-exercise",
  "test/lab/server/course-exercise",
  "test/judge/study/check",
].map((name) => `${name}{,.integration,.slow}.test.ts`);

/** Tests that replace the package's folder with `vi.mock`, which has no effect on built modules. */
const ownRoot = "test/judge/study/{deleted-solutions.slow,installed-work,line-ends}.test.ts";

const endToEnd = "test/*/e2e/**/*.test.ts";

/** Tests of the judge and of what builds on it. Only these load the catalogue of exercises before they start. */
const withJudge = Object.keys(partsAndSuites)
  .filter((part) => usableBy(part).has("judge"))
  .map((part) => `test/${part}/**/*.test.ts`);

const campaigns = "test/**/*.campaign.test.ts";

/** For tests of the package's programs and pages: a source that they import is replaced by its built module. */
const built = {
  alias: [{ find: /^(?:\.\.\/)+src\/(.+)\.ts$/, replacement: `${import.meta.dirname}/dist/$1.js` }],
  server: { deps: { external: [/\/dist\//] } },
};

/**
 * Node itself loads the pure code. Vite would transform a thousand files and turn each use of an import into the call
 * of a getter, which slows searches and simulations. In watch mode Vite must load them, to see changes.
 */
const pureParts = process.argv.includes("run")
  ? [new RegExp(`/src/(?:api(?!/study|/vitest)|${pureFolders.join("|")})/`)]
  : [];

/** Projects say how a file is run, not when: test/support/kinds.ts decides that. */
const projects = (excluded: readonly string[]): TestProjectInlineConfiguration[] =>
  [
    // These files leave nothing behind, and sharing processes saves hundreds of starts.
    {
      name: "unit",
      server: { deps: { external: pureParts } },
      include: ["test/**/*.test.ts"],
      exclude: [endToEnd, campaigns, ...withJudge],
      isolate: false,
    },
    {
      name: "judge",
      server: { deps: { external: pureParts } },
      setupFiles: ["test/judge/shared-catalogue.ts"],
      include: [...withJudge, "exercises/**/*.test.ts"],
      exclude: [endToEnd, campaigns, ownRoot, ...ownCatalogue],
      isolate: false,
    },
    { ...built, name: "catalogue", include: ownCatalogue, exclude: [] },
    { name: "own root", server: { deps: { external: pureParts } }, include: [ownRoot], exclude: [] },
    {
      ...built,
      name: "e2e",
      include: [endToEnd],
      exclude: [campaigns],
      isolate: false,
      // They spend much of their time waiting for the programs and pages that they start.
      maxWorkers: 3,
      sequence: { groupOrder: 1 },
    },
    { name: "campaign", server: { deps: { external: pureParts } }, include: [campaigns], exclude: [] },
  ].map((test) => ({
    extends: true,
    test: { ...test, globalSetup: "test/support/build.ts", exclude: [...test.exclude, ...excluded] },
  }));

/** The learner's copies of the exercises' tests take the place of the course's. */
async function learnerProjects(excluded: readonly string[]): Promise<TestProjectInlineConfiguration[]> {
  // Node loads it. Vite would first bundle each exercise of the catalogue, which takes seconds.
  const folders = new URL("src/judge/study/folders.ts", import.meta.url).href;
  const own = ((await import(folders)) as typeof Folders).exercisesHere();
  const begun = existsSync(own) ? readdirSync(own).map((slug) => `exercises/${slug}/**`) : [];
  const include = [`${basename(own)}/*/*.test.ts`];
  const setupFiles = [join(import.meta.dirname, "dev/name-tested-copy.ts")];
  return [
    ...projects([...excluded, ...begun]),
    { extends: true, test: { name: "yours", dir: dirname(own), include, setupFiles } },
  ];
}

/** An editor that loads this file has no command line, and lists every test. */
const commandLine = /vitest(?:\.mjs)?$/.test(process.argv[1] ?? "")
  ? parseCLI(["vitest", ...process.argv.slice(2)], { allowUnknownOptions: true })
  : undefined;

/**
 * In the modes of the `test` scripts, the tests of the exercises import the reference solutions. In any other mode, as
 * in `npx vitest run exercises/ballots`, they test what the learner has written.
 */
export default defineConfig(async ({ mode }) => {
  const kinds = kindsOfMode[mode];
  const excluded = commandLine
    ? leftOut(testFiles(), kinds ?? ["quick", "journey", "slow"], commandLine.filter)
    : [];
  return {
    // The sources, so that no test ever passes or fails because of an old build.
    resolve: { alias: sources },
    ssr: { resolve: { conditions: [...(kinds ? ["solution"] : []), ...defaultServerConditions] } },
    test: {
      globalSetup: "test/support/temporary-folder.ts",
      setupFiles: ["test/support/environment.ts", ...(kinds ? ["test/support/cost/meter.ts"] : [])],
      projects: kinds ? projects(excluded) : await learnerProjects(excluded),
      ...(kinds && { reporters: [new Reporter(excluded)], silent: "passed-only" as const }),
      env: {
        NODE_ENV: "test",
        // Tests must not touch their user's solutions or kernel history.
        PAXOSLAB_WORK: join(import.meta.dirname, "node_modules/.cache/work"),
        PAXOSLAB_KERNEL_HISTORY: "off",
        // Only tests about types start a compiler beside each kernel (see test/support/typed.ts): it costs two seconds.
        PAXOSLAB_KERNEL_TYPES: "off",
      },
      // A third worker on two cores makes the whole run slower.
      maxWorkers: 2,
      // These only end a test that hangs. They are generous, because programs start slowly on a busy machine.
      testTimeout: 300_000,
      hookTimeout: 300_000,
      expect: { poll: { timeout: 90_000 } },
    },
  };
});
