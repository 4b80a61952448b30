import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, it } from "vitest";
import { loadedExercise } from "../../../src/judge/core/index.ts";

const root = join(import.meta.dirname, "../../..");

/** Paths below `src/` of the modules that a program loads, in a process of its own. */
async function loadedBy(program: string): Promise<readonly string[]> {
  const script = `
    import { registerHooks } from "node:module";
    const loaded = [];
    registerHooks({ load: (url, context, next) => (loaded.push(url), next(url, context)) });
    ${program}
    console.log(JSON.stringify(loaded));`;
  const options = ["--disable-warning=ExperimentalWarning", "--input-type=module", "--eval", script];
  const { stdout } = await promisify(execFile)(process.execPath, options, { cwd: root });
  const urls = JSON.parse(stdout) as readonly string[];
  return urls.flatMap((url) => url.split("/src/")[1] ?? []);
}

/** The exercises of which a module is loaded. */
const exercisesAmong = (paths: readonly string[]): readonly string[] => [
  ...new Set(paths.flatMap((path) => /^judge\/exercises\/([^/]+)\//.exec(path)?.[1] ?? [])),
];

describe("lazy loading of exercises", () => {
  it("loadExercise imports only the requested exercise and part of the library", async () => {
    const paths = await loadedBy(`
      const { loadExercise } = await import("./src/judge/core/index.ts");
      await loadExercise("quorum");`);
    expect(exercisesAmong(paths)).toEqual(["quorum"]);
    expect(paths.length).toBeLessThan(450);
  });

  it("importing paxoslab/study loads no exercise", async () => {
    const paths = await loadedBy(`await import("./src/judge/study/index.ts");`);
    expect(exercisesAmong(paths)).toEqual([]);
    // It would bring fast-check with it.
    expect(paths).not.toContain("judge/core/generated.ts");
    expect(paths).toContain("judge/core/catalogue.ts");
  });

  it("loadedExercise throws for an unknown exercise", () => {
    expect(() => loadedExercise("no-such")).toThrow(/There is no exercise "no-such"/);
  });
});
