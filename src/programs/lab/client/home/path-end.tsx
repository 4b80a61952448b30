import { formatCount } from "../../../../text/index.ts";
import type { Course } from "../../host/lessons.ts";
import { availablePaths, coursePaths } from "../../shared/paths.ts";
import { Link } from "../ui/controls.tsx";
import { choosePath, chosenPath } from "./chosen-path.ts";
import { isOpen, stepsOn, stepUrl, subjectOf, type Step } from "./next-step.ts";

interface Props {
  readonly course: Course;
  /** The lesson or exercise on this page, whose progress is newer than that in `course`. Absent on the start page. */
  readonly here?: { readonly slug: string; readonly isDone: boolean };
}

/**
 * Marks the end of the chosen path with what it has taught and what comes next. It appears wherever the path is found to
 * be complete, and on its last lesson in any case.
 */
export function PathEnd({ course, here }: Props) {
  if (availablePaths(course.lessons).length === 0) return null;
  const path = chosenPath(course);
  const isHere = (step: Step | undefined): boolean =>
    step !== undefined && subjectOf(step).slug === here?.slug;
  const isLeft = (step: Step): boolean => (isHere(step) ? !here!.isDone : isOpen(step));
  const steps = stepsOn(path, course);
  const left = steps.filter(isLeft);
  const isLastLesson = isHere(steps.findLast(({ kind }) => kind === "lesson"));
  const isEnd = isLastLesson || isHere(steps.at(-1)) || steps.some((step) => isHere(step) && isOpen(step));
  if (left.length > 0 ? !isLastLesson : here && !isEnd) return null;
  const elsewhere = left.filter((step) => !isHere(step));
  const longer = coursePaths[coursePaths.indexOf(path) + 1];
  const next = longer && stepsOn(longer, course).find(isLeft);
  return (
    <section class="path-end" data-complete={left.length === 0} aria-labelledby="lab:path-end">
      <h2 id="lab:path-end">
        {left.length === 0
          ? `✓ You have completed the path “${path.time}”`
          : `The path “${path.time}” ends here`}
      </h2>
      <p>
        {left.length === 0 ? "You can now" : "Once you have completed it, you can"} {path.outcome}.{" "}
        {path.onward}
      </p>
      {elsewhere[0] && (
        <p>
          Still to do: <Link to={stepUrl(elsewhere[0])}>{subjectOf(elsewhere[0]).title}</Link>
          {elsewhere.length > 1 && `, and ${formatCount(elsewhere.length - 1, "more step")}`}.
        </p>
      )}
      {left.length === 0 && next && (
        <p onClickCapture={({ target }) => target instanceof HTMLAnchorElement && choosePath(longer)}>
          <Link to={stepUrl(next)} class="button strong">
            Take the path “{longer.time}”: {subjectOf(next).title}
          </Link>
        </p>
      )}
    </section>
  );
}
