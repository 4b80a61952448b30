import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { isPass } from "../../../src/judge/core/index.ts";

const root = join(import.meta.dirname, "../../..");
const slug = "ballots";

/** A clone as Git for Windows makes it by default. What its build laid aside is git's own text, with LF. */
const clone = vi.hoisted(() => ({ packageRoot: "" }));
vi.mock("../../../src/judge/study/package-root.ts", () => clone);

beforeAll(async () => {
  clone.packageRoot = await mkdtemp(join(tmpdir(), "crlf-"));
  for (const path of [
    `exercises/${slug}/${slug}.ts`,
    `exercises/${slug}/README.md`,
    `solutions/${slug}/${slug}.ts`,
  ]) {
    const text = await readFile(join(root, path), "utf8");
    await write(path, text.replaceAll("\n", "\r\n"));
    if (path.startsWith("exercises")) await write(`dist/${path}`, text);
  }
});
afterAll(() => rm(clone.packageRoot, { recursive: true }));

async function write(path: string, text: string): Promise<void> {
  const file = join(clone.packageRoot, path);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, text);
}

it("a clone with CRLF gives the hints, the solution, the stub and the verdict of one with LF", async () => {
  // Imported here: they ask for the root of the package when they are loaded.
  const { hintsIn, hintsOf } = await import("../../../src/judge/study/hints.ts");
  const { solutionPath, solutionText } = await import("../../../src/judge/study/reference-solutions.ts");
  const { isUntouched } = await import("../../../src/judge/study/stubs.ts");
  const { checkFile } = await import("../../../src/judge/study/check-exercise.ts");
  const text = (path: string): Promise<string> => readFile(join(root, path), "utf8");

  expect(await readFile(solutionPath(slug), "utf8")).toContain("\r\n");
  expect(await hintsOf(slug)).toEqual(hintsIn(await text(`exercises/${slug}/README.md`)));
  expect(await solutionText(slug)).toBe(await text(`solutions/${slug}/${slug}.ts`));
  expect(await isUntouched(slug, join(clone.packageRoot, `exercises/${slug}/${slug}.ts`))).toBe(true);
  const checked = await checkFile(slug, join(clone.packageRoot, `solutions/${slug}/${slug}.ts`));
  expect(checked.kind === "judged" && isPass(checked.verdict)).toBe(true);
});
