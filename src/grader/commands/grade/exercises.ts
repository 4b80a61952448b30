/** Decides which exercises a run of `paxoslab grade` covers. */
import { catalogue } from "../../../judge/core/index.ts";
import { findSubmissions, readParts, type Course } from "../../index.ts";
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
 * The exercises to grade without `--exercise`. A project counts only if the course file assigns it, or if the class has submitted
 * nothing but projects. Otherwise a project's stub in a forked repository, or one eager student, would raise everybody's maximum.
 *
 * @throws NoSuchPath
 */
export async function defaultExercises(
  paths: readonly string[],
  isSingle: boolean,
  course: Course | null,
): Promise<readonly string[]> {
  const all = catalogue.map(({ slug }) => slug);
  const projects = catalogue.flatMap(({ slug, isProject }) => (isProject ? slug : []));
  const defaults = all.filter((slug) => !projects.includes(slug) || assigns(course, slug));
  const { submissions } = await findSubmissions(paths, { slugs: all, isSingle });
  const attempted = new Set<string>();
  for (const { parts } of submissions) {
    for (const found of await readParts(parts, projects))
      if (found.kind === "text" && !defaults.includes(found.exercise) && !isOfCourse(found.text))
        attempted.add(found.exercise);
  }
  if (attempted.size === 0) return defaults;
  for (const { parts } of submissions) {
    if (!(await readParts(parts, defaults)).some(({ kind }) => kind === "text")) continue;
    for (const slug of attempted)
      warn(
        `${slug} was submitted but not graded. To grade this project, name it with --exercise, or under "points" in the course file.`,
      );
    return defaults;
  }
  return all.filter((slug) => defaults.includes(slug) || attempted.has(slug));
}

const assigns = (course: Course | null, slug: string): boolean =>
  course !== null &&
  (course.points.has(slug) ||
    course.weights.has(slug) ||
    course.homework.some(({ exercises }) => exercises.includes(slug)));
