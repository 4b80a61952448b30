import "./dev/new-node.js";
import { existsSync, readdirSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { defaultServerConditions } from "vite";
import { defineConfig } from "vitest/config";
import type * as Folders from "./src/programs/study/folders.ts";
import { sources } from "./test/source-of.ts";

// Kernels and commands are started from the sources hundreds of times: each would compile all of them again.
process.env["NODE_COMPILE_CACHE"] ??= join(import.meta.dirname, "node_modules/.cache/node");

/** What takes minutes runs only when it is asked for: `npm run thorough`, or a path or tag with this word. */
const isThorough = process.argv.some((word) => word.includes("thorough"));

/** Tests that add to the catalogue of exercises, or put another folder in the place of the package. */
const ownCatalogue = [
  "test/programs/cli/new/run.test.ts",
  "test/programs/grader/solutions.test.ts",
  "test/programs/grader/course/own-exercise.test.ts",
  "test/programs/lab/server/course-exercise.test.ts",
  "test/programs/study/check.test.ts",
  "test/programs/study/line-ends.test.ts",
];

/** Tests of the programs of this package, and of its pages. */
const realParts = {
  globalSetup: "test/build.ts",
  // What they import of the sources is the built module too, which Node loads as it is.
  alias: [{ find: /^(?:\.\.\/)+src\/(.+)\.ts$/, replacement: `${import.meta.dirname}/dist/$1.js` }],
  server: { deps: { external: [/\/dist\//] } },
  // On CI a landing shall not hang on one message among thousands of processes; vitest tells what it tried again.
  // Everywhere else the first failure is one: that is how races are found.
  retry: process.env["CI"] === "true" ? 1 : 0,
};

/**
 * Node itself loads the pure wings. Vite would transform a thousand files, and make each use of an import the call of a
 * getter, which slows searches and simulations. In watch mode Vite must load them, to see changes.
 */
const pureWings = process.argv.includes("run") ? [/\/src\/(?:protocols|engine|course)\//] : [];

async function exercisesOfLearner(): Promise<string> {
  // Node loads it. Vite would first bundle each exercise of the catalogue, which takes seconds.
  const folders = new URL("src/programs/study/folders.ts", import.meta.url).href;
  return ((await import(folders)) as typeof Folders).exercisesHere();
}

/** Where the learner solves exercises: their copies of the tests take the place of the course's. */
const own = await exercisesOfLearner();
const begun = existsSync(own) ? readdirSync(own).map((slug) => `exercises/${slug}/**`) : [];
const yours = {
  extends: true as const,
  test: { name: "yours", dir: dirname(own), include: [`${basename(own)}/*/*.test.ts`] },
};

const thorough = {
  extends: true as const,
  test: {
    name: "thorough",
    globalSetup: "test/build.ts",
    include: ["test/**/*.thorough.ts"],
    retry: realParts.retry,
    testTimeout: 300_000,
  },
};

/**
 * `npm test` runs in mode "solution": the tests of the exercises then import the reference solutions.
 * In any other mode, as in `npx vitest run exercises/ballots`, the learner's own tests run beside what they have written.
 */
export default defineConfig(({ mode }) => ({
  resolve: {
    // The sources, so that no test ever passes or fails because of an old build.
    alias: sources,
  },
  ssr: {
    resolve: { conditions: [...(mode === "solution" ? ["solution"] : []), ...defaultServerConditions] },
  },
  test: {
    globalSetup: "test/temporary-folder.ts",
    setupFiles: ["test/environment.ts"],
    tags: [{ name: "thorough", description: "Runs in `npm run thorough`, and not in `npm test`." }],
    ...(isThorough ? {} : { tagsFilter: ["!thorough"] }),
    projects: [
      // Most of the work of these tests is that of the programs and pages that they start.
      {
        extends: true,
        test: {
          ...realParts,
          name: "e2e",
          include: ["test/e2e/**/*.test.ts"],
          isolate: false,
          // They mostly wait.
          maxWorkers: 3,
          sequence: { groupOrder: 1 },
        },
      },
      // Each file has a process of its own.
      { extends: true, test: { ...realParts, name: "catalogue", include: ownCatalogue } },
      // The others leave nothing behind: files that share a process spare it hundreds of starts.
      {
        extends: true,
        test: {
          name: "unit",
          server: { deps: { external: pureWings } },
          globalSetup: "test/build.ts",
          setupFiles: ["test/shared-catalogue.ts"],
          include: ["test/**/*.test.ts", "exercises/**/*.test.ts"],
          exclude: ["test/e2e/**", ...ownCatalogue, ...(mode === "solution" ? [] : begun)],
          isolate: false,
        },
      },
      ...(mode === "solution" ? [] : [yours]),
      ...(isThorough ? [thorough] : []),
    ],
    env: {
      NODE_ENV: "test",
      // What tests solve is not what their user has solved.
      PAXOSLAB_WORK: join(import.meta.dirname, "node_modules/.cache/work"),
      // What kernels run in tests is not what their user has typed.
      PAXOSLAB_KERNEL_HISTORY: "off",
      // Only tests about types start a compiler beside each kernel (see test/e2e/typed.ts): it costs two seconds.
      PAXOSLAB_KERNEL_TYPES: "off",
    },
    // A third one on two cores makes the whole slower.
    maxWorkers: 2,
    // They end what hangs. Programs start as slowly as the machine is busy, and some tests start several.
    testTimeout: 120_000,
    hookTimeout: 300_000,
    expect: { poll: { timeout: 90_000 } },
  },
}));
