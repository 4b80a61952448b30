/** What comes after an exercise in the terminal, which knows the learner's exercises but not their lessons. */
import { catalogue, catalogued } from "../core/index.ts";
import { formatList } from "../../text/index.ts";
import { coreSteps } from "./core-steps.ts";
import { untouched, type Progress } from "./progress-record.ts";

export const isOnPath = (slug: string): boolean => coreSteps.includes(slug);

/**
 * The first exercise that has not been passed, in the order of the course; null if all have. Those of the path come before the
 * optional ones, and extra practice comes last.
 */
export function nextToDo({ exercises }: Progress, after?: string): string | null {
  const start = catalogue.findIndex(({ slug }) => slug === after) + 1;
  const inTurn = [...catalogue.slice(start), ...catalogue.slice(0, start)];
  const open = inTurn.filter(({ slug }) => (exercises[slug]?.passedAt ?? null) === null);
  return (
    (open.find(({ slug }) => isOnPath(slug)) ?? open.find(({ isExtra }) => !isExtra) ?? open[0])?.slug ?? null
  );
}

/** The step after an exercise that has just passed, with the lessons to read first. Null if nothing is left. */
export function nextStepAfter(
  passed: string,
  progress: Progress,
): { readonly slug: string; readonly sentence: string } | null {
  const done = { ...untouched, passedAt: "" };
  const slug = nextToDo({ ...progress, exercises: { ...progress.exercises, [passed]: done } }, passed);
  if (slug === null) return null;
  const { title, lesson, isProject } = catalogued(slug);
  const between =
    isOnPath(passed) && isOnPath(slug)
      ? coreSteps.slice(coreSteps.indexOf(passed), coreSteps.indexOf(slug))
      : [lesson].filter((one) => one !== catalogued(passed).lesson);
  const numbers = between.flatMap((step) => /^\d+[a-z]?(?=-)/.exec(step) ?? []);
  const lessons =
    numbers.length === 0 ? "" : `lesson${numbers.length > 1 ? "s" : ""} ${formatList(numbers)}, and then `;
  const step = `${lessons}the ${isProject ? "project" : "exercise"} “${title}”`;
  return {
    slug,
    sentence: isOnPath(slug)
      ? `Next: ${step}.`
      : `You have passed every exercise on the path. An optional next step: ${step}.`,
  };
}
