/** The rules of `scoring: own-work` for each exercise of a course. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  anyPort,
  catalogue,
  inProcess,
  judge,
  loadExercise,
  setOwnWorkRules,
  thrown,
  unsafeShare,
  type OwnWorkRules,
  type PackedExercise,
  type Verdict,
} from "../../judge/core/index.ts";
import { bundleModule } from "../../judge/submission/bundle-module.ts";
import { positionsOf, weightsFor, weightsIn } from "./checks.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";
import table from "./stub-checks.json" with { type: "json" };

/** The positions of the checks that each exercise's stub passes. A test keeps the table of the package's exercises current. */
const passedByStub = new Map<string, readonly number[]>(Object.entries(table));

/**
 * Makes every check in this process give the course's points.
 *
 * @throws RangeError if an exercise leaves nothing to earn, or if the stub of a custom one does not load.
 */
export async function applyScoring(course: Course): Promise<void> {
  // The course's weights refer to checks by name, so these exercises have to be loaded.
  await Promise.all([...course.weights.keys()].map(loadExercise));
  for (const { slug, packed } of catalogue) {
    if (course.isOwnWork && packed !== undefined) passedByStub.set(slug, await judgeStub(packed));
    setOwnWorkRules(slug, course.isOwnWork ? inFile(course.file, () => rulesOf(course, slug)) : undefined);
  }
}

function rulesOf({ points, unsafe, weights: written }: Course, slug: string): OwnWorkRules {
  const stub = passedByStub.get(slug) ?? [];
  const weights = written.has(slug) ? weightsFor(slug, written.get(slug)!) : undefined;
  if (weights?.every((weight, index) => weight === 0 || stub.includes(index)))
    throw new RangeError(
      `weights of ${slug}: only checks that the stub passes count, so with "scoring: own-work" there is nothing to earn.`,
    );
  const of = points.get(slug);
  return { stub, unsafe: unsafe.get(slug) ?? unsafeShare, ...(of && { of }), ...(weights && { weights }) };
}

/** The rules for a verdict, which may come from a release with other checks. */
export function rulesFor(course: Course, verdict: Verdict): OwnWorkRules {
  const { exercise, cases } = verdict;
  const { stub, weights, ...others } = inFile(course.file, () => rulesOf(course, exercise));
  return {
    ...others,
    stub: positionsOf(exercise, cases).flatMap((position, index) => (stub.includes(position) ? index : [])),
    ...(weights && { weights: weightsIn(verdict, weights) }),
  };
}

/** A custom check may draw its inputs from the seed. It counts as the stub's if the stub passes it with all of these. */
const seeds = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];

async function judgeStub({ slug, folder }: PackedExercise): Promise<readonly number[]> {
  const file = join(folder, `${slug}.ts`);
  if (!existsSync(file)) return [];
  const [exercise, stub] = [await loadExercise(slug), await moduleOf(file)];
  const verdicts = seeds.map((seed) =>
    judge(exercise, inProcess(anyPort(exercise.port), stub), { seed, isScoreOnly: true }),
  );
  const passed = [...exercise.cases.keys()].filter((index) =>
    verdicts.every(({ cases }) => cases[index]!.outcome.kind === "passed"),
  );
  if (passed.length < exercise.cases.length) return passed;
  throw new RangeError(
    `${file} passes every check, so with "scoring: own-work" there is nothing to earn. It must be the stub that students start from.`,
  );
}

async function moduleOf(file: string): Promise<object> {
  try {
    const script = await bundleModule(file, { logLevel: "silent", tsconfigRaw: "{}" });
    return (await import(`data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`)) as object;
  } catch (error) {
    throw new RangeError(`${file} does not load, so its points are unknown: ${thrown(error)}`, {
      cause: error,
    });
  }
}
