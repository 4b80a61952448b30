/** Decides which exercises a run of `paxoslab grade` covers. */
import { catalogue, catalogued } from "../../../judge/core/index.ts";
import { findSubmissions, readParts, type Course } from "../../index.ts";
import { downloadOf } from "../../intake/downloads.ts";
import { isOfCourse } from "../../../judge/study/stubs.ts";
import { badUsage, warn } from "../../../platform/command/index.ts";

/** The exercises of `--exercise`, in the order of the course. */
export function namedExercises(names: readonly string[]): readonly string[] {
  const slugs = catalogue.map(({ slug }) => slug);
  const unknown = names.find((slug) => !slugs.includes(slug));
  if (unknown !== undefined) {
    throw badUsage(`Unknown exercise "${unknown}". The exercises are ${slugs.join(", ")}.`);
  }
  return slugs.filter((slug) => names.includes(slug));
}

/**
 * The exercises to grade without `--exercise`, so that no eager student and no stub in a forked repository raises everybody's maximum.
 * Unless the course file assigns it, an exercise does not count if few have submitted it, and a project counts only if the class has
 * submitted nothing but projects.
 *
 * @throws NoSuchPath
 */
export async function defaultExercises(
  paths: readonly string[],
  isSingle: boolean,
  course: Course | null,
): Promise<readonly string[]> {
  const all = catalogue.map(({ slug }) => slug);
  const isOptional = (slug: string): boolean => catalogued(slug).isProject === true && !assigns(course, slug);
  const { submissions } = await findSubmissions(paths, { slugs: all, isSingle });
  const submitted: { readonly download: string; readonly slug: string }[] = [];
  for (const { parts } of submissions)
    for (const found of await readParts(parts, all))
      if (found.kind === "text" && !(isOptional(found.exercise) && isOfCourse(found.text)))
        submitted.push({ download: isSingle ? "" : downloadOf(parts[0]!), slug: found.exercise });
  const hasOthers = submitted.some(({ slug }) => !isOptional(slug));
  const eligible = submitted.filter(({ slug }) => !hasOthers || !isOptional(slug));
  // Each download may be another homework.
  const common = [...Map.groupBy(eligible, ({ download }) => download).values()].flatMap(commonIn);
  const extra = new Set(
    submitted.map(({ slug }) => slug).filter((slug) => !common.includes(slug) && !assigns(course, slug)),
  );
  for (const slug of extra)
    warn(
      `${slug} was submitted but not graded. To grade it, name it with --exercise, or under "points" in the course file.`,
    );
  return all.filter((slug) => common.includes(slug) || !(extra.has(slug) || isOptional(slug)));
}

/** The most submitted exercises, and any other with at least two submissions and at least a quarter as many as those. */
function commonIn(submitted: readonly { readonly slug: string }[]): readonly string[] {
  const groups = [...Map.groupBy(submitted, ({ slug }) => slug)];
  const max = Math.max(...groups.map(([, { length }]) => length));
  return groups.flatMap(([slug, { length }]) => (length >= Math.min(max, Math.max(2, max / 4)) ? slug : []));
}

const assigns = (course: Course | null, slug: string): boolean =>
  course !== null &&
  (course.points.has(slug) ||
    course.weights.has(slug) ||
    course.homework.some(({ exercises }) => exercises.includes(slug)));
