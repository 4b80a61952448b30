/** A course's own maximum and weights for its exercises. */
import { catalogue, loadExercise, setScale, type Scale } from "../../judge/core/index.ts";
import { weightsFor } from "./checks.ts";
import type { Course } from "./course.ts";
import { inFile } from "./fields.ts";

/**
 * Makes every check in this process give the course's points.
 * @throws RangeError if the weights are invalid.
 */
export async function applyScales(course: Course): Promise<void> {
  // The course's weights refer to checks by name, so these exercises have to be loaded.
  await Promise.all([...course.weights.keys()].map(loadExercise));
  for (const { slug } of catalogue) setScale(slug, scaleOf(course, slug));
}

function scaleOf({ file, points, weights: written }: Course, slug: string): Scale | undefined {
  const of = points.get(slug);
  const weights = written.has(slug) && inFile(file, () => weightsFor(slug, written.get(slug)!));
  return of || weights ? { ...(of && { of }), ...(weights && { weights }) } : undefined;
}
