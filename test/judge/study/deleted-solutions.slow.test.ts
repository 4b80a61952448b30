import { cp, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { catalogue } from "../../../src/judge/core/index.ts";

const root = join(import.meta.dirname, "../../..");

/** An installation from which the instructor has deleted the folder `solutions`. */
const installation = vi.hoisted(() => ({ packageRoot: "" }));
vi.mock("../../../src/judge/study/package-root.ts", () => installation);

beforeAll(async () => {
  installation.packageRoot = await mkdtemp(join(tmpdir(), "no-solutions-"));
  await cp(join(root, "exercises"), join(installation.packageRoot, "exercises"), { recursive: true });
});
afterAll(() => rm(installation.packageRoot, { recursive: true }));

// No lesson goes on with the schedules of find-the-bug or with a project, and their judges have no reference.
it.each(catalogue.filter(({ slug, isProject }) => slug !== "find-the-bug" && isProject !== true))(
  "$slug: ownModule provides the same exports when the solution is deleted",
  async ({ slug }) => {
    // These modules read the root of the package when they are loaded.
    const { ownModule } = await import("../../../src/judge/study/own-module.ts");
    const { solutionText } = await import("../../../src/judge/study/reference-solutions.ts");
    await expect(solutionText(slug)).rejects.toThrow("does not show the solution");
    const solution = (await import(`${root}/solutions/${slug}/${slug}.ts`)) as object;
    const { module } = await ownModule(slug);
    expect(Object.keys(module)).toEqual(expect.arrayContaining(Object.keys(solution)));
  },
);
